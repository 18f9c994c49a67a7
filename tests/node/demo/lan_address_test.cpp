#include "tools/cmd/demo/lan.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::node {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

const LanAddress wifi{.address = "192.168.1.5", .interface = "wlan0", .has_default_route = true};
const LanAddress docker{.address = "172.17.0.1", .interface = "docker0"};
const LanAddress vpn{.address = "10.8.0.2", .interface = "tun0", .is_tunnel = true};
const LanAddress wifi_v6{.address = "2001:db8::5", .interface = "wlan0", .has_default_route = true};

TEST(LanAddress, TheInterfaceToTheInternetComesFirstAndTunnelsComeLast) {
    std::vector<LanAddress> found{wifi_v6, vpn, docker, wifi};
    sort_by_likelihood(found);
    EXPECT_THAT(found, ElementsAre(wifi, docker, vpn, wifi_v6));
    EXPECT_EQ(choose_lan_address("", found), "192.168.1.5");
}

TEST(LanAddress, TheDefaultRouteNamesItsInterface) {
    const std::string_view head = "Iface\tDestination\tGateway \tFlags\n";
    const std::string to_network = "docker0\t000011AC\t00000000\t0001\n";
    EXPECT_EQ(
        default_interface(std::string(head) + to_network + "wlan0\t00000000\t0101A8C0\t0003\n"),
        "wlan0"
    );
    EXPECT_EQ(default_interface(std::string(head) + to_network), "");
    EXPECT_EQ(default_interface(""), "");
}

TEST(LanAddress, AnotherAddressOfThisMachineCanBeChosen) {
    EXPECT_EQ(choose_lan_address("172.17.0.1", {wifi, docker}), "172.17.0.1");
    EXPECT_EQ(choose_lan_address("2001:DB8:0::5", {wifi, wifi_v6}), "2001:db8::5");
    EXPECT_EQ(choose_lan_address("127.0.0.2", {}), "127.0.0.2");
}

TEST(LanAddress, WhatCannotWorkIsRefusedWithTheReason) {
    const auto why = [](const std::string& wanted, const std::vector<LanAddress>& found) {
        const auto chosen = choose_lan_address(wanted, found);
        return chosen ? "chosen: " + *chosen : chosen.error().detail;
    };
    EXPECT_THAT(why("", {}), HasSubstr("in no network"));
    EXPECT_THAT(why("phone", {wifi}), HasSubstr("not an IP address"));
    EXPECT_THAT(why("192.168.1.05", {wifi}), HasSubstr("not an IP address"));
    EXPECT_THAT(why("192.168.1.6", {wifi}), HasSubstr("It has 192.168.1.5 (wlan0)"));
    EXPECT_THAT(why("192.168.1.6", {}), HasSubstr("in no network"));
}

TEST(LanAddress, AUrlHasBracketsAroundIPv6) {
    EXPECT_EQ(url_of("https", "192.168.1.5", 8463), "https://192.168.1.5:8463");
    EXPECT_EQ(url_of("http", "2001:db8::5", 80), "http://[2001:db8::5]:80");
}

}  // namespace
}  // namespace tanji::node
