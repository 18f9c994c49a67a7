// Long polling without a thread for each request. One thread checks the conditions of all waiting
// requests every 20 ms, so no worker is blocked. Each waiter is completed exactly once: when its
// condition holds, on timeout, or at shutdown. Waiters for the events of one account are in a table
// by account, so a block wakes only those that it names.

#pragma once

#include "api/service/service.h"

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

namespace tanji::api {

class LongPoller {
public:
    LongPoller();
    ~LongPoller() { stop(); }
    LongPoller(const LongPoller&) = delete;
    LongPoller& operator=(const LongPoller&) = delete;

    using ChangeCounter = std::function<std::uint64_t()>;

    // Calls `done` when `ready` returns true, or after `ms` at the latest. With `changes`, it asks
    // `ready` once, and then only after that count has changed.
    // REQUIRES: all callers pass the same counter, because each round reads it only once.
    void wait(
        std::uint32_t ms,
        std::function<bool()> ready,
        std::function<void()> done,
        ChangeCounter changes = {}
    );

    // Calls `done` for all waiting requests. From now on, wait() calls `done` at once.
    void stop();

private:
    struct Waiter {
        std::int64_t until = 0;
        std::function<bool()> ready;
        std::function<void()> done;
        ChangeCounter changes;
        std::optional<std::uint64_t> asked_at = {};  // the count when `ready` was last asked
    };
    void run();

    std::mutex mutex_;
    std::condition_variable changed_;
    std::list<Waiter> waiting_;
    bool stopping_ = false;
    std::thread thread_;
};

// The ledger's current size and certificate, read at most every few milliseconds however many
// requests wait for a change. It also counts these requests. Thread-safe.
class LedgerPosition {
public:
    struct Current {
        TreeSize size = 0;
        TreeSize certified = 0;
        bool draining = false;
    };

    // One reader of events, counted for as long as the object lives.
    class Subscription {
    public:
        // `account` is empty for a reader of all leaves.
        Subscription(std::shared_ptr<LedgerPosition> position, std::string account);
        ~Subscription();
        Subscription(const Subscription&) = delete;
        Subscription& operator=(const Subscription&) = delete;

        // For an account, `size` grows only with leaves that have a line of it. No leaf from `size`
        // on has one, as far as the ledger was read.
        Current now(Service& service) const;

        // Returns a function that makes is_cancelled() true. Any thread may call it, also after
        // this object has gone.
        std::function<void()> canceller() const;
        bool is_cancelled() const { return *is_cancelled_; }

    private:
        const std::shared_ptr<LedgerPosition> position_;
        const std::string account_;
        const std::shared_ptr<std::atomic<bool>> is_cancelled_ =
            std::make_shared<std::atomic<bool>>(false);
    };
    std::size_t subscribers() const { return subscribers_; }

    // Grows whenever `size` changes for any followed account, `draining` changes, or a subscription
    // is cancelled.
    std::uint64_t account_changes(Service& service);

private:
    struct Followed {
        std::size_t subscribers = 0;
        TreeSize size = 0;
    };

    // Each REQUIRES: the mutex is locked.
    void refresh_if_stale(Service& service);
    bool note_new_lines(const ledger::View& view);
    void look_up_accounts(const ledger::View& view);

    std::mutex mutex_;
    Current now_;
    std::int64_t refreshed_at_ = 0;  // ms of the steady clock
    std::map<std::string, Followed> accounts_;
    std::atomic<std::uint64_t> account_changes_ = 0;
    std::atomic<std::size_t> subscribers_ = 0;
};

}  // namespace tanji::api
