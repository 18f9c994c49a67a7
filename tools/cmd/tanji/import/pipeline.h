// A pipeline of two stages. The producer runs on a thread of its own, at most one item ahead of the
// consumer, which runs on the caller's thread. The consumer sees what a plain loop would show it:
// the items in their order, and the producer's exception only after the items before it.

#pragma once

#include <condition_variable>
#include <exception>
#include <functional>
#include <mutex>
#include <optional>
#include <stop_token>
#include <thread>
#include <utility>

namespace tanji::tools {

template <typename Item>
using Emit = std::function<void(Item)>;

// If `consume` throws, the producer ends at its next item. Its thread has ended when this returns
// or throws. REQUIRES: neither stage changes what the other uses, and `produce` passes on the
// exceptions of its argument.
template <typename Item>
void run_pipeline(
    const std::function<void(const Emit<Item>&)>& produce, const std::function<void(Item&)>& consume
) {
    struct Cancelled : std::exception {};
    std::mutex mutex;
    std::condition_variable_any changed;
    std::optional<Item> ready;
    std::exception_ptr failure;
    bool has_ended = false;
    const std::jthread producer([&](const std::stop_token& stop) {
        try {
            produce([&](Item item) {
                std::unique_lock lock(mutex);
                ready = std::move(item);
                changed.notify_all();
                if (!changed.wait(lock, stop, [&] { return !ready; })) {
                    throw Cancelled();
                }
            });
        } catch (...) {
            failure = std::current_exception();
        }
        const std::scoped_lock lock(mutex);
        has_ended = true;
        changed.notify_all();
    });
    const auto next = [&] {
        std::unique_lock lock(mutex);
        changed.wait(lock, [&] { return ready || has_ended; });
        changed.notify_all();
        return std::exchange(ready, std::nullopt);
    };
    while (std::optional<Item> item = next()) {
        consume(*item);
    }
    if (failure) {
        std::rethrow_exception(failure);
    }
}

}  // namespace tanji::tools
