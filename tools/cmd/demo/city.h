// `tanjid demo --city`: runs real gateways for the wallet operator, two providers, a verifier and a
// shop, as child processes that end with the demo. They run their daily jobs every second.
//
// Every node relays /gateways/MEMBER/… to them, as a reverse proxy would. The pages therefore need
// only the node's origin, also over the HTTPS of --lan. /demo/metro/… stands in for the back end of
// the metro's app, which holds the API key. /demo/till/MERCHANT hands out a merchant's throwaway
// key, and /demo/roles those of all roles (work.h). Without --lan, both answer only requests that
// are addressed to the loopback address. Failures are thrown as StartError.

#pragma once

#include "ledger/base/json.h"
#include "tools/cmd/demo/child.h"
#include "tools/cmd/demo/nodes.h"
#include "tools/lib/base/json_builder.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <string>
#include <string_view>

namespace tanji::node {

// The gateways use the ports from the first node's + 5 up to this offset.
inline constexpr std::uint16_t last_gateway_offset = 9;

// By GET if there is no body. It has to succeed, and is retried while the gateway is unavailable.
JsonValue call_gateway(
    const std::string& url,
    const std::string& bearer,
    const std::string& target,
    std::string body = {}
);

// The number of the card with a wallet's secret name for it. As a digest, it names no other card.
std::string demo_card(std::string_view name);
std::string commuter_card(std::size_t number);

// Version 2 of the body that publishes the city's programme with the wallet's budget for grants.
tools::Json city_programme(int version, int points_a_gram, const tools::Json& earns_from);

class DemoCity {
public:
    // Lets the nodes relay from their next start on. REQUIRES: `nodes` outlives this object.
    DemoCity(DemoNodes& nodes, std::uint64_t seed, bool is_lan);

    // Adds a library, grants and the service keys to the ledger, writes each gateway's folder, and
    // returns when all are ready and work waits. Call it on the main thread. REQUIRES: the nodes
    // are running.
    void start();
    // Through the gateways, a counter's user signs up, links a card, rides, and spends the bonus.
    void check() const;
    // The next commuter rides the metro, and buys a coffee if the points suffice.
    // REQUIRES: on the main thread, at most every five seconds.
    void play_traffic(std::size_t turn) const;

    std::string banner() const;
    // Writes the member `gateways`.
    void write_facts(JsonWriter& out) const;

    // Calls a gateway with its API key.
    JsonValue call(std::string_view member, const std::string& target, std::string body = {}) const;
    // Opens an account at the wallet's counter, and links demo_card(user) at both providers, for
    // rides from `first_day` on.
    void enrol(const std::string& user, Day first_day) const;
    std::string api_key(std::string_view member) const;
    std::string url(std::string_view member) const;
    std::string office_url(std::string_view member) const;
    std::string folder(std::string_view member) const;

private:
    int port(std::string_view member) const;
    std::string settings(std::size_t gateway) const;
    void write_folder(std::size_t gateway) const;
    void wait_until_ready(std::size_t gateway);

    DemoNodes& nodes_;
    std::uint64_t seed_;
    std::deque<ReservedPort> office_ports_;  // in the order of the gateways
    std::deque<DemoChild> children_;         // likewise
};

}  // namespace tanji::node
