// `tanjid demo --check`: an end-to-end smoke test that runs the real `tanji` program against the
// demo's nodes and checks each exit status. It also expects a forged receipt and an excessive
// refund to be refused.

#pragma once

#include "ledger/base/amount.h"

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace tanji::node {

struct StorySetup {
    std::string folder;             // the demo's folder
    std::vector<std::string> urls;  // of the nodes; most commands go to the first
    std::uint64_t event_year = 0;
    Amount coffee_points = 0;
    bool is_anchored = false;  // the folder has an anchors.toml
    std::function<void(std::size_t)> stop;
    std::function<void(std::size_t)> start;
    std::function<void()> finish;  // the last check; throws StartError
};

// Beside this program, or where the packages put it.
std::string path_of_program(const std::string& name);

// Runs the commands of the banner without a terminal: import, attest, redeem, retire, verify
// offline, audit, and all that with a node stopped and started in between. With three or more
// nodes, the others write while one is stopped, and it then issues a receipt for that. Prints each
// command with its output, then `demo: ok` or the first failure. Returns the exit status.
int run_story(const StorySetup& setup);

}  // namespace tanji::node
