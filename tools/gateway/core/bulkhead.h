// Limits the threads that call one partner, such as the node or WeChat, and those that wait to call
// it. So a partner that hangs holds a known number of requests, and the others still find room.

#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <memory>
#include <mutex>

namespace tanji::gateway {

class Bulkhead {
public:
    // The right to make one call, until it is destroyed.
    using Permit = std::unique_ptr<Bulkhead, void (*)(Bulkhead*)>;

    // `callers_max` counts those that call and those that wait.
    Bulkhead(std::size_t calls_max, std::size_t callers_max)
        : calls_max_(calls_max),
          callers_max_(callers_max) {}

    // Null at once if there are too many callers, or after the longest wait.
    Permit enter(std::chrono::seconds wait_max = std::chrono::seconds(30)) {
        std::unique_lock guard(mutex_);
        const auto is_free = [&] { return calls_ < calls_max_; };
        const bool has_room = ++callers_ <= callers_max_;
        if (!has_room || !left_.wait_for(guard, wait_max, is_free)) {
            --callers_;
            return {nullptr, leave};
        }
        ++calls_;
        return {this, leave};
    }

private:
    static void leave(Bulkhead* self) {
        const std::scoped_lock guard(self->mutex_);
        --self->calls_;
        --self->callers_;
        self->left_.notify_one();
    }

    std::size_t calls_max_;
    std::size_t callers_max_;
    std::mutex mutex_;  // guards what follows
    std::size_t calls_ = 0;
    std::size_t callers_ = 0;
    std::condition_variable left_;
};

}  // namespace tanji::gateway
