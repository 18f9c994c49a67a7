// Runs numbered tasks on several threads, and returns their results in order. The caller is one of
// the threads. At most eight more tasks than threads run ahead of it (backpressure), so memory
// stays bounded.

#pragma once

#include <algorithm>
#include <condition_variable>
#include <cstddef>
#include <functional>
#include <map>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

namespace tanji::tools {

template <typename Value>
class Prefetcher {
public:
    // `thread` is below `threads`, and no two tasks run with the same one at a time.
    using Work = std::function<Value(std::size_t task, unsigned thread)>;

    Prefetcher(std::size_t tasks, unsigned threads, Work work)
        : tasks_(tasks),
          ahead_(std::min(4UZ * threads, threads + 8UZ)),
          work_(std::move(work)) {
        for (unsigned thread = 1; thread < threads && thread < tasks; ++thread) {
            threads_.emplace_back([this, thread] { run(thread); });
        }
    }
    // Waits for the tasks that were begun.
    ~Prefetcher() {
        {
            const std::scoped_lock lock(mutex_);
            stopping_ = true;
        }
        changed_.notify_all();
    }
    Prefetcher(const Prefetcher&) = delete;
    Prefetcher& operator=(const Prefetcher&) = delete;

    // The result of the next task. REQUIRES: fewer calls than tasks so far.
    Value next() {
        std::unique_lock lock(mutex_);
        const std::size_t wanted = taken_++;
        changed_.notify_all();
        while (!done_.contains(wanted)) {
            if (!run_one(lock, 0)) {
                changed_.wait(lock);
            }
        }
        return std::move(done_.extract(wanted).mapped());
    }

private:
    // Returns false if no task may begin now.
    bool run_one(std::unique_lock<std::mutex>& lock, unsigned thread) {
        if (begun_ == tasks_ || begun_ >= taken_ + ahead_) {
            return false;
        }
        const std::size_t task = begun_++;
        lock.unlock();
        Value value = work_(task, thread);
        lock.lock();
        done_.emplace(task, std::move(value));
        changed_.notify_all();
        return true;
    }

    void run(unsigned thread) {
        std::unique_lock lock(mutex_);
        while (!stopping_ && begun_ < tasks_) {
            if (!run_one(lock, thread)) {
                changed_.wait(lock);
            }
        }
    }

    const std::size_t tasks_;
    const std::size_t ahead_;
    const Work work_;
    std::mutex mutex_;
    std::condition_variable changed_;
    std::map<std::size_t, Value> done_;
    std::size_t begun_ = 0;
    std::size_t taken_ = 0;
    bool stopping_ = false;
    std::vector<std::jthread> threads_;  // last, because they use all members above
};

}  // namespace tanji::tools
