#include "api/routes/long_poll.h"

#include "api/http/exchange.h"
#include "ledger/log/entry.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/entry_list.h"
#include "ledger/state/store/schema.h"

#include <chrono>
#include <utility>

namespace tanji::api {
namespace {

constexpr std::chrono::milliseconds pace(20);

std::int64_t now_ms() {
    return std::chrono::duration_cast<std::chrono::milliseconds>(
               std::chrono::steady_clock::now().time_since_epoch()
    )
        .count();
}

constexpr std::int64_t fresh_ms = 10;

}  // namespace

LongPoller::LongPoller() : thread_([this] { run(); }) {}

void LongPoller::stop() {
    {
        const std::scoped_lock lock(mutex_);
        stopping_ = true;
    }
    changed_.notify_all();
    if (thread_.joinable()) {
        thread_.join();
    }
}

void LongPoller::wait(
    std::uint32_t ms, std::function<bool()> ready, std::function<void()> done, ChangeCounter changes
) {
    {
        const std::scoped_lock lock(mutex_);
        if (!stopping_) {
            waiting_.push_back({
                .until = now_ms() + ms,
                .ready = std::move(ready),
                .done = std::move(done),
                .changes = std::move(changes),
            });
            changed_.notify_all();
            return;
        }
    }
    done();
}

void LongPoller::run() {
    std::unique_lock lock(mutex_);
    while (!stopping_ || !waiting_.empty()) {
        changed_.wait(lock, [this] { return stopping_ || !waiting_.empty(); });
        std::list<Waiter> asked;
        asked.swap(waiting_);
        const bool stopping = stopping_;
        lock.unlock();
        const std::int64_t now = now_ms();
        std::optional<std::uint64_t> count;
        const auto may_be_ready = [&](Waiter& waiter) {
            if (!waiter.changes) {
                return true;
            }
            if (!count) {
                count = waiter.changes();
            }
            return std::exchange(waiter.asked_at, count) != count;
        };
        for (auto one = asked.begin(); one != asked.end();) {
            if (stopping || one->until <= now || (may_be_ready(*one) && one->ready())) {
                one->done();
                one = asked.erase(one);
            } else {
                ++one;
            }
        }
        lock.lock();
        waiting_.splice(waiting_.begin(), asked);
        if (!stopping_ && !waiting_.empty()) {
            changed_.wait_for(lock, pace, [this] { return stopping_; });
        }
    }
}

LedgerPosition::Subscription::Subscription(
    std::shared_ptr<LedgerPosition> position, std::string account
)
    : position_(std::move(position)),
      account_(std::move(account)) {
    ++position_->subscribers_;
    if (!account_.empty()) {
        const std::scoped_lock lock(position_->mutex_);
        // Any of the leaves that were read before may name the account.
        const Followed unknown = {.size = position_->now_.size};
        ++position_->accounts_.try_emplace(account_, unknown).first->second.subscribers;
    }
}

LedgerPosition::Subscription::~Subscription() {
    --position_->subscribers_;
    if (!account_.empty()) {
        const std::scoped_lock lock(position_->mutex_);
        if (--position_->accounts_.at(account_).subscribers == 0) {
            position_->accounts_.erase(account_);
        }
    }
}

LedgerPosition::Current LedgerPosition::Subscription::now(Service& service) const {
    const std::scoped_lock lock(position_->mutex_);
    position_->refresh_if_stale(service);
    Current current = position_->now_;
    if (!account_.empty()) {
        current.size = position_->accounts_.at(account_).size;
    }
    return current;
}

std::function<void()> LedgerPosition::Subscription::canceller() const {
    return [position = position_, flag = std::weak_ptr(is_cancelled_)] {
        if (const auto is_cancelled = flag.lock()) {
            *is_cancelled = true;
            ++position->account_changes_;
        }
    };
}

std::uint64_t LedgerPosition::account_changes(Service& service) {
    const std::scoped_lock lock(mutex_);
    refresh_if_stale(service);
    return account_changes_;
}

void LedgerPosition::refresh_if_stale(Service& service) {
    if (steady_ms() - refreshed_at_ < fresh_ms) {
        return;
    }
    const auto view = service.local();
    if (!note_new_lines(*view)) {
        look_up_accounts(*view);
    }
    const bool draining = service.is_draining();
    if (draining != now_.draining) {
        ++account_changes_;
    }
    const auto& certificate = view->certificate();
    now_ = {
        .size = view->head().size,
        .certified = certificate ? certificate->size : 0,
        .draining = draining,
    };
    refreshed_at_ = steady_ms();
}

// Gives up and returns false once it has read as many leaves and lines as there are accounts in the
// table. Then looking up each account is cheaper.
bool LedgerPosition::note_new_lines(const ledger::View& view) {
    std::size_t read = 0;
    for (LeafIndex leaf = now_.size; leaf < view.head().size; ++leaf) {
        ledger::EntryList lines(view, ledger::schema::lines(leaf));
        for (std::size_t n = 0;; ++n) {
            if (++read > accounts_.size()) {
                return false;
            }
            const ByteView text = lines.at(n);
            if (text.empty()) {
                break;
            }
            const ledger::Line line = ledger::visible_line(text).value_or(ledger::Line{});
            for (const auto& account : {line.from_account, line.to_account}) {
                const auto found = account ? accounts_.find(account->text()) : accounts_.end();
                if (found != accounts_.end()) {
                    found->second.size = leaf + 1;
                    ++account_changes_;
                }
            }
        }
    }
    return true;
}

void LedgerPosition::look_up_accounts(const ledger::View& view) {
    for (auto& [account, followed] : accounts_) {
        if (const auto newest = view.newest_leaf_of(account); newest && *newest >= followed.size) {
            followed.size = *newest + 1;
            ++account_changes_;
        }
    }
}

}  // namespace tanji::api
