// How the demo waits while it starts. With unoptimised programs on a busy machine, one step can
// take minutes. So the demo reports its progress, and its one timeout only ends a step that hangs.

#pragma once

#include "tools/cmd/demo/demo.h"

#include <chrono>
#include <functional>
#include <string>
#include <string_view>
#include <thread>

namespace tanji::node {

inline constexpr std::chrono::minutes demo_timeout(20);

// Polls until `is_done` returns true. Returns false after `demo_timeout`.
bool poll_demo(const std::function<bool()>& is_done);

// Like poll_demo(), but throws `failure` as a StartError after the timeout.
void await_demo(std::string_view failure, const std::function<bool()>& is_done);

// While it exists, prints the step and its elapsed time to stderr: after a second, and then every
// ten. Prints nothing with --json.
class DemoProgress {
public:
    DemoProgress(const DemoOptions& options, std::string step);

private:
    std::jthread printer_;
};

}  // namespace tanji::node
