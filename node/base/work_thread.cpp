#include "node/base/work_thread.h"

#include <utility>

namespace tanji::node {

WorkThread::WorkThread(Task after_burst)
    : after_burst_(std::move(after_burst)),
      thread_([this] { run(); }) {}

WorkThread::~WorkThread() {
    stop();
}

void WorkThread::post(Task task) {
    {
        const std::lock_guard lock(mutex_);
        if (stopping_) {
            return;
        }
        tasks_.push_back(std::move(task));
        if (is_busy_) {
            return;  // the end of that task looks for more
        }
    }
    wake_.notify_one();
}

void WorkThread::run_or_post(Task task) noexcept {
    std::unique_lock lock(mutex_);
    if (stopping_ || is_busy_ || !tasks_.empty()) {
        lock.unlock();
        post(std::move(task));
        return;
    }
    is_busy_ = true;
    lock.unlock();
    std::exchange(task, nullptr)();
    if (after_burst_) {
        after_burst_();
    }
    lock.lock();
    is_busy_ = false;
    if (stopping_ || !tasks_.empty()) {
        wake_.notify_one();  // with the lock, because stop() may return as soon as it is free
    }
}

void WorkThread::stop() {
    {
        const std::lock_guard lock(mutex_);
        stopping_ = true;
    }
    wake_.notify_one();
    if (thread_.joinable()) {
        thread_.join();
    }
}

std::size_t WorkThread::waiting() const {
    const std::lock_guard lock(mutex_);
    return tasks_.size();
}

void WorkThread::run() {
    std::deque<Task> burst;
    std::unique_lock lock(mutex_);
    for (;;) {
        wake_.wait(lock, [this] { return !is_busy_ && (stopping_ || !tasks_.empty()); });
        if (tasks_.empty()) {
            return;
        }
        burst.swap(tasks_);
        is_busy_ = true;
        lock.unlock();
        for (Task& task : burst) {
            task();
        }
        if (after_burst_) {
            after_burst_();
        }
        burst.clear();
        lock.lock();
        is_busy_ = false;
    }
}

}  // namespace tanji::node
