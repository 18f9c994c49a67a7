#include "tools/cmd/demo/waiting.h"

#include "node/storage/startup.h"

#include <algorithm>
#include <condition_variable>
#include <iostream>
#include <mutex>

#include <fmt/format.h>

namespace tanji::node {
namespace {

void print_step_until_stopped(const std::stop_token& stop, const std::string& step) {
    using std::chrono::seconds;
    const auto begin = std::chrono::steady_clock::now();
    const auto is_stopped = [&] { return stop.stop_requested(); };
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any timer;
    for (seconds delay(1); !timer.wait_for(lock, stop, delay, is_stopped); delay = seconds(10)) {
        const auto elapsed = std::chrono::round<seconds>(std::chrono::steady_clock::now() - begin);
        std::cerr << fmt::format("  {} ({} s)\n", step, elapsed.count());
    }
}

}  // namespace

bool poll_demo(const std::function<bool()>& is_done) {
    using std::chrono::milliseconds;
    const auto deadline = std::chrono::steady_clock::now() + demo_timeout;
    // Back off, so that polling does not take the processor from the awaited work.
    for (milliseconds delay(10); !is_done(); delay = std::min(delay * 5 / 4, milliseconds(500))) {
        if (std::chrono::steady_clock::now() > deadline) {
            return false;
        }
        std::this_thread::sleep_for(delay);
    }
    return true;
}

void await_demo(std::string_view failure, const std::function<bool()>& is_done) {
    if (!poll_demo(is_done)) {
        throw StartError{
            .message = fmt::format("{} after {} minutes", failure, demo_timeout.count())
        };
    }
}

DemoProgress::DemoProgress(const DemoOptions& options, std::string step) {
    if (!options.json) {
        printer_ = std::jthread(print_step_until_stopped, std::move(step));
    }
}

}  // namespace tanji::node
