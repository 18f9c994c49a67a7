// `tanjid demo`: declares the options, and execs the separate program tanjid-demo with the same
// arguments, so that a production node contains no demo code.

#pragma once

#include "ledger/base/rules.h"

#include <cstdint>
#include <string>

namespace CLI {
class App;
}

namespace tanji::node {

struct DemoOptions {
    std::uint64_t nodes = 4;  // the smallest number that tolerates one dishonest node
    std::uint16_t port = 8460;
    std::string listen = "127.0.0.1";  // where APIs and offices bind; their URLs do not change
    std::uint64_t seed = 1;
    std::uint64_t rules = newest_rules;
    std::string keep;    // folder to keep; empty: a temporary one
    bool empty = false;  // members and keys, but no data
    bool city = false;   // with gateways, and by default the newest rules
    bool json = false;   // print the facts as JSON instead of the banner
    bool no_input = false;
    bool check = false;            // run all example commands, then print `demo: ok`
    bool lan = false;              // phones in the same network can open it, over HTTPS
    std::string lan_address = {};  // one of this machine; empty: the most likely one
    std::string chain = {};        // the program Anvil; empty: no anchors
};

// Both programs declare these options: tanjid for its help, manual page and completions.
void add_demo_options(CLI::App& command, DemoOptions& options);

}  // namespace tanji::node
