// A serial executor: its tasks run one at a time and in FIFO order, so the state that they own
// needs no lock. The queue is unbounded, so backpressure is up to the caller, and stop() drains it.

#pragma once

#include <condition_variable>
#include <cstddef>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

namespace tanji::node {

// A thread that runs tasks in order. `after_burst` runs on it whenever no more tasks are waiting,
// so that several inputs are handled together.
class WorkThread {
public:
    using Task = std::function<void()>;

    explicit WorkThread(Task after_burst = {});
    // Calls stop().
    ~WorkThread();
    WorkThread(const WorkThread&) = delete;
    WorkThread& operator=(const WorkThread&) = delete;

    // Any thread may call. Tasks posted after stop() are dropped.
    void post(Task task);
    // Like post(), but if no task runs or waits, the caller runs this one and `after_burst` itself.
    // That is faster than waking the thread. Tasks still run one at a time and in order. REQUIRES:
    // the caller holds no lock that a task needs, and can spare the time.
    void run_or_post(Task task) noexcept;
    // Runs the waiting tasks, then ends the thread. Not to be called on the thread itself.
    void stop();
    std::size_t waiting() const;

private:
    void run();

    Task after_burst_;
    mutable std::mutex mutex_;
    std::condition_variable wake_;
    std::deque<Task> tasks_;
    bool is_busy_ = false;  // a task runs, on whichever thread
    bool stopping_ = false;
    std::thread thread_;
};

}  // namespace tanji::node
