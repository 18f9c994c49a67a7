#include "tools/cmd/demo/demo.h"

#include "ledger/state/execution/parsed_command.h"
#include "node/base/file.h"
#include "node/node.h"
#include "node/storage/directory.h"
#include "tools/cmd/demo/chain.h"
#include "tools/cmd/demo/city.h"
#include "tools/cmd/demo/console.h"
#include "tools/cmd/demo/history.h"
#include "tools/cmd/demo/lan.h"
#include "tools/cmd/demo/nodes.h"
#include "tools/cmd/demo/sender.h"
#include "tools/cmd/demo/story.h"
#include "tools/cmd/demo/waiting.h"

#include <array>
#include <functional>
#include <iostream>
#include <optional>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/steady_timer.hpp>
#include <fmt/format.h>
#include <termios.h>
#include <unistd.h>

namespace tanji::node {
namespace {

constexpr std::size_t demo_rides = 120;
constexpr std::uint16_t lan_port_max = 65'531;  // the first node then uses five ports

// Lets the terminal deliver each key at once and without showing it. Restores the terminal when
// destroyed.
class RawTerminal {
public:
    RawTerminal() {
        if (::tcgetattr(STDIN_FILENO, &before_) == 0) {
            termios keys = before_;
            keys.c_lflag &= ~static_cast<tcflag_t>(ICANON | ECHO);
            changed_ = ::tcsetattr(STDIN_FILENO, TCSANOW, &keys) == 0;
        }
    }
    ~RawTerminal() {
        if (changed_) {
            ::tcsetattr(STDIN_FILENO, TCSANOW, &before_);
        }
    }
    RawTerminal(const RawTerminal&) = delete;
    RawTerminal& operator=(const RawTerminal&) = delete;

private:
    termios before_{};
    bool changed_ = false;
};

// Checks the options and chooses the LAN address before there is any file.
DemoOptions checked(DemoOptions options) {
    if (options.city && options.rules < newest_rules) {
        throw StartError{.message = "--city needs the newest rules: leave out --rules"};
    }
    if (constexpr int max = UINT16_MAX - last_gateway_offset; options.city && options.port > max) {
        throw StartError{
            .message = fmt::format("--port {}: with --city, {} at most", options.port, max)
        };
    }
    if (!is_demo_port_free(options.port)) {
        throw StartError{
            .message = fmt::format(
                "port {} is in use: stop the demo that runs there, or choose another with --port",
                options.port
            )
        };
    }
    if (options.lan) {
        if (options.port > lan_port_max) {
            throw StartError{
                .message =
                    fmt::format("--port {}: with --lan, {} at most", options.port, lan_port_max)
            };
        }
        options.lan_address = must(choose_lan_address(options.lan_address, lan_addresses()));
    }
    return options;
}

class Demo {
public:
    explicit Demo(const DemoOptions& options) : options_(checked(options)), nodes_(options_) {
        if (options_.lan) {
            lan_.emplace(options_, nodes_);
        }
        if (options_.city) {
            city_.emplace(nodes_, options_.seed, options_.lan);
        }
    }

    int run();

private:
    bool reads_keys() const {
        return !options_.no_input && !options_.json && isatty(STDIN_FILENO) != 0;
    }
    const DemoCity* city() const { return city_ ? &*city_ : nullptr; }
    void start_chain();
    void start_city();
    void await_certificate();
    void write_facts() const;
    int play_story();
    void play_traffic(boost::asio::steady_timer& timer);
    void wait_for_end();

    DemoOptions options_;
    DemoNodes nodes_;
    std::optional<DemoChain> chain_;
    std::optional<DemoLan> lan_;
    std::optional<DemoCity> city_;
    bool has_traffic_ = false;
    std::size_t traffic_turns_ = 0;
};

void Demo::start_chain() {
    try {
        const DemoProgress progress(options_, "Starting the chain");
        chain_.emplace(options_.chain, nodes_, options_.seed);
    } catch (const StartError& failed) {
        std::cerr << "tanjid demo: running without anchors: " << failed.message << "\n";
    }
}

void Demo::start_city() {
    const DemoProgress progress(options_, "Starting the gateways, with a task for each role");
    city_->start();
}

// Waits until everything can be proven.
void Demo::await_certificate() {
    api::Service& service = nodes_.node(0).service();
    const DemoProgress progress(options_, "Waiting for the cosignatures");
    await_demo("the ledger is not certified", [&] {
        const auto view = service.local();
        const auto certificate = view->certificate();
        return certificate && certificate->size == view->head().size;
    });
}

void Demo::write_facts() const {
    const std::string facts =
        demo_facts(nodes_, nodes_.data(), lan_ ? &*lan_ : nullptr, city()) + "\n";
    must(write_file(nodes_.file("demo.json"), facts, 0644, Existing::replace));
    if (options_.json) {
        std::cout << facts << std::flush;
    }
}

int Demo::play_story() {
    std::vector<std::string> urls;
    for (std::size_t node = 0; node < nodes_.size(); ++node) {
        urls.push_back(nodes_.url(node));
    }
    return run_story({
        .folder = nodes_.folder(),
        .urls = urls,
        .event_year = nodes_.alliance().event_keys.rbegin()->first,
        .coffee_points = nodes_.data().coffee_points,
        .is_anchored = chain_.has_value(),
        .stop = [this](std::size_t node) { nodes_.stop(node); },
        .start =
            [this](std::size_t node) {
                nodes_.start(node);
                nodes_.wait_until_ready();
            },
        // Only now, because the verifier's gateway would attest the story's batch first.
        .finish =
            [this] {
                if (city_) {
                    start_city();
                    city_->check();
                    std::cout << "(through the gateways, a newcomer rode and earned points)\n";
                }
            },
    });
}

// Pauses without a quorum of nodes.
void Demo::play_traffic(boost::asio::steady_timer& timer) {
    try {
        if (has_traffic_ && nodes_.up() >= nodes_.quorum()) {
            city_->play_traffic(traffic_turns_++);
        }
    } catch (const StartError& failed) {
        std::cout << "  live traffic: " << failed.message << std::endl;
    }
    timer.expires_after(std::chrono::seconds(5));
    timer.async_wait([this, &timer](const boost::system::error_code&) { play_traffic(timer); });
}

// Waits for SIGINT, SIGTERM, or `q` on a terminal.
void Demo::wait_for_end() {
    boost::asio::io_context io;
    const auto stop = [&] { io.stop(); };
    const Signals signals(io, {.stop = stop, .stop_again = stop, .reload = [] {}});
    boost::asio::posix::stream_descriptor terminal(io);
    DemoKeys keys(nodes_, options_.seed, nodes_.seeded());
    std::array<char, 1> key{};
    std::function<void()> read_key = [&] {
        terminal.async_read_some(
            boost::asio::buffer(key),
            [&](const boost::system::error_code& error, std::size_t) {
                if (error) {
                    return;
                }
                if (key[0] == 'q') {
                    io.stop();
                    return;
                }
                if (key[0] == 't' && city_) {
                    has_traffic_ = !has_traffic_;
                    std::cout << "  live traffic is " << (has_traffic_ ? "on" : "off") << std::endl;
                }
                if (const std::string changed = keys.press(key[0]); !changed.empty()) {
                    std::cout << "  " << changed << std::endl;
                }
                read_key();
            }
        );
    };
    boost::asio::steady_timer traffic(io);
    std::optional<RawTerminal> at_once;
    if (reads_keys()) {
        at_once.emplace();
        terminal.assign(dup(STDIN_FILENO));
        read_key();
        play_traffic(traffic);
    }
    const auto work = boost::asio::make_work_guard(io);
    io.run();
}

int Demo::run() {
    const std::string rides = demo_rides_csv(options_.seed, demo_rides, now_ms());
    must(write_file(nodes_.file("rides.csv"), rides, 0644, Existing::refuse));
    if (!options_.chain.empty()) {
        start_chain();
    }
    nodes_.start_all();
    nodes_.add_tokens();
    if (city_ && !options_.check) {
        start_city();
    }
    await_certificate();
    if (lan_) {
        lan_->start_guide(nodes_, nodes_.data());
    }
    write_facts();
    if (options_.check) {
        return play_story();
    }
    if (!options_.json) {
        std::cout << demo_banner(nodes_, nodes_.data(), reads_keys(), city());
        if (lan_) {
            std::cout << lan_->banner(isatty(STDOUT_FILENO) != 0);
        }
        std::cout << std::flush;
    }
    wait_for_end();
    return 0;
}

}  // namespace

int run_demo(const DemoOptions& options) {
    try {
        return Demo(options).run();
    } catch (const StartError& failed) {
        std::cerr << "tanjid demo: " << failed.message << "\n";
        return 1;
    }
}

}  // namespace tanji::node
