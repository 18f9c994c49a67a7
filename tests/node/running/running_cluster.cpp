#include "tests/node/running/running_cluster.h"

#include "node/setup/config.h"
#include "tests/support/soon.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <thread>
#include <utility>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ip/udp.hpp>
#include <gtest/gtest.h>
#include <unistd.h>

namespace tanji::node::test {

TimeMs clock_ms() {
    return std::chrono::duration_cast<std::chrono::milliseconds>(
               std::chrono::system_clock::now().time_since_epoch()
    )
        .count();
}

namespace {

constexpr std::uint16_t ports_of_a_cluster = 50;

bool are_free(std::uint16_t first) {
    namespace ip = boost::asio::ip;
    boost::asio::io_context context;
    for (std::uint16_t port = first; port < first + ports_of_a_cluster; ++port) {
        ip::tcp::acceptor acceptor(context, ip::tcp::v4());
        boost::system::error_code failed;
        acceptor.set_option(ip::tcp::acceptor::reuse_address(true), failed);
        acceptor.bind({ip::address_v4::loopback(), port}, failed);
        if (failed) {
            return false;
        }
    }
    return true;
}

// Whether this process has the range for itself. Two test processes may find the same ports free at
// the same time, so a UDP socket, which no cluster uses, reserves the range until the process ends.
bool is_reserved(std::uint16_t first) {
    namespace ip = boost::asio::ip;
    static boost::asio::io_context context;
    static std::map<std::uint16_t, ip::udp::socket> reserved;
    if (reserved.contains(first)) {
        return true;
    }
    ip::udp::socket socket(context, ip::udp::v4());
    boost::system::error_code taken;
    socket.bind({ip::address_v4::loopback(), first}, taken);
    if (!taken) {
        reserved.emplace(first, std::move(socket));
    }
    return !taken;
}

}  // namespace

// From 11000 to 18999. The recorded ledgers of tests/released have fixed ports on both sides of
// this range, and stories use those from 20000 on.
std::uint16_t some_port() {
    constexpr int lowest_port = 11'000;
    constexpr int places = 8'000 / ports_of_a_cluster;
    static int round = 0;
    for (int tried = 0; tried < places; ++tried) {
        const int place = (2 * ::getpid() + round++) % places;
        const auto first = static_cast<std::uint16_t>(lowest_port + ports_of_a_cluster * place);
        if (is_reserved(first) && are_free(first)) {
            return first;
        }
    }
    ADD_FAILURE() << "no " << ports_of_a_cluster << " free ports from " << lowest_port << " on";
    return lowest_port;
}

RunningCluster::RunningCluster(std::vector<std::string> members) {
    auto made = new_cluster({
        .members = std::move(members),
        .origin = "log.example/test",
        .out = folder_ / "alliance",
        .loopback = true,
        .port = some_port(),
        .time = clock_ms(),
    });
    EXPECT_TRUE(made) << made.error().detail;
    done_ = std::move(*made);
    for (std::size_t i = 0; i < done_.nodes.size(); ++i) {
        loggers_.push_back(Logger::open({.level = LogLevel::info, .file = log_file(i)}).value());
        nodes_.emplace_back();
        start(i);
    }
    await_ready();
}

RunningCluster::~RunningCluster() = default;

void RunningCluster::start(std::size_t i) {
    // On a busy machine a leader may be silent for a second. It should not lose leadership for
    // that.
    const auto loaded =
        load_config(done_.nodes.at(i).folder + "/node.toml", {"consensus.election_ticks=40"});
    ASSERT_TRUE(loaded) << to_text(loaded.error());
    auto started = Node::start(loaded->config, {.quick_stop = true}, *loggers_.at(i));
    ASSERT_TRUE(started) << started.error().message;
    nodes_.at(i) = std::move(*started);
}

void RunningCluster::await_ready() {
    EXPECT_TRUE(tests::holds_soon([&] {
        return std::ranges::all_of(nodes_, [](const auto& node) {
            return node == nullptr || node->is_ready();
        });
    }));
}

bool RunningCluster::within(int timeout_ms, const std::function<bool()>& holds) {
    for (int waited = 0; waited < timeout_ms; waited += 10) {
        if (holds()) {
            return true;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    return holds();
}

std::size_t RunningCluster::leader() {
    std::size_t found = nodes_.size();
    EXPECT_TRUE(tests::holds_soon([&] {
        for (std::size_t i = 0; i < nodes_.size(); ++i) {
            if (nodes_[i] && nodes_[i]->service().cluster().role == "leader") {
                found = i;
                return true;
            }
        }
        return false;
    }));
    return found;
}

std::string RunningCluster::log_file(std::size_t i) const {
    return folder_ / ("node-" + std::to_string(i) + ".log");
}

}  // namespace tanji::node::test
