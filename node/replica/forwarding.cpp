#include "node/replica/forwarding.h"

#include "ledger/log/block.h"
#include "ledger/state/execution/parsed_command.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace tanji::node {
namespace {

constexpr std::size_t message_bytes_max = 1U << 20U;
constexpr std::size_t message_commands_max = 4'096;
constexpr TimeMs first_wait_ms = 1'000;
constexpr TimeMs soon_ms = 50;
constexpr TimeMs last_wait_ms = 4'000;
constexpr std::size_t many_in_flight = 16;
constexpr std::size_t collected_max = 128;
constexpr TimeMs collect_ms = 50;

std::uint64_t bytes_of(const ledger::ParsedCommand& command) {
    return ledger::stored_size(command.envelope) + command.attachment.size();
}

Result<Reply> unknown() {
    return refuse(
        ErrorCode::outcome_unknown,
        "the outcome is not known yet; sending the same bytes again is safe"
    );
}

}  // namespace

void DeadlineRange::add(TimeMs deadline) {
    first_ = std::min(first_, deadline);
    last_ = std::max(last_, deadline);
}

bool DeadlineRange::may_be_over(TimeMs now) const {
    return first_ <= last_ && (is_over(first_, now) || is_over(last_, now));
}

bool Forwarding::add(std::shared_ptr<const ledger::ParsedCommand> command, TimeMs until) {
    const Waiters::Key key = {.id = command->head.id, .digest = command->digest};
    const auto [entry, is_new] = taken_.try_emplace(key);
    entry->second.until = std::max(entry->second.until, until);
    entry->second.waited = entry->second.waited.value_or(0);
    deadlines_.add(until);
    if (is_new) {
        bytes_ += bytes_of(*command);
        entry->second.command = std::move(command);
        new_.push_back(key);
    }
    return is_new;
}

void Forwarding::expire(TimeMs now) {
    if (!deadlines_.may_be_over(now)) {
        return;
    }
    for (auto entry = taken_.begin(); entry != taken_.end();) {
        entry = is_over(entry->second.until, now) ? forget(entry) : std::next(entry);
    }
    deadlines_ = {};
    for (const auto& [key, entry] : taken_) {
        deadlines_.add(entry.until);
    }
}

void Forwarding::finished(const Waiters::Key& command) {
    if (const auto found = taken_.find(command); found != taken_.end()) {
        forget(found);
    }
}

Forwarding::Taken::iterator Forwarding::forget(Taken::iterator entry) {
    bytes_ -= bytes_of(*entry->second.command);
    return taken_.erase(entry);
}

std::size_t Forwarding::due_by(TimeMs until) const {
    return static_cast<std::size_t>(std::ranges::count_if(taken_, [&](const auto& entry) {
        return entry.second.until <= until;
    }));
}

bool Forwarding::should_collect(TimeMs now) const {
    return taken_.size() >= new_.size() + many_in_flight && new_.size() < collected_max &&
           !has_passed(sent_at_, collect_ms, now);
}

std::vector<Forward> Forwarding::due(consensus::Term term, TimeMs now) {
    if (term == looked_in_ && should_collect(now)) {
        return {};
    }
    std::vector<Waiters::Key> keys = std::exchange(new_, {});
    if (term != looked_in_ || is_over(next_retry_at_, now, last_wait_ms)) {
        looked_in_ = term;
        next_retry_at_ = now + first_wait_ms / 4;
        keys.clear();
        for (const auto& [key, entry] : taken_) {
            if (entry.sent_in != term || is_over(entry.retry_at, now, last_wait_ms)) {
                keys.push_back(key);
            }
        }
    }
    std::vector<Forward> messages;
    std::size_t bytes = message_bytes_max;
    for (const Waiters::Key& key : keys) {
        const auto found = taken_.find(key);
        if (found == taken_.end()) {
            continue;  // finished in the meantime
        }
        Entry& entry = found->second;
        Bytes stored = ledger::to_stored(
            {.envelope = entry.command->envelope, .attachment = entry.command->attachment}
        );
        if (messages.empty() || bytes + stored.size() > message_bytes_max ||
            messages.back().commands.size() >= message_commands_max) {
            messages.push_back({.request = ++request_, .commands = {}});
            bytes = 0;
            sent_at_ = now;
        }
        bytes += stored.size();
        messages.back().commands.push_back(std::move(stored));
        messages.back().parsed.push_back(entry.command);
        const bool again = entry.sent_in == term && entry.wait > 0;
        entry.wait = again ? std::min(2 * entry.wait, last_wait_ms) : first_wait_ms;
        entry.retry_at = now + entry.wait;
        if (std::exchange(entry.sent_in, term) != term) {
            entry.refused_since.reset();
        }
        entry.request = request_;
        entry.command_index = static_cast<std::uint32_t>(messages.back().commands.size() - 1);
        ++entry.maybe_taken;
    }
    return messages;
}

std::vector<std::shared_ptr<const ledger::ParsedCommand>> Forwarding::due_here(consensus::Term term
) {
    std::vector<std::shared_ptr<const ledger::ParsedCommand>> commands;
    const auto take = [&](Entry& entry) {
        if (entry.sent_in != term) {
            entry.sent_in = term;
            entry.request = 0;  // what the leader before says about it no longer counts
            ++entry.maybe_taken;
            commands.push_back(entry.command);
        }
    };
    if (std::exchange(looked_in_, term) != term) {
        new_.clear();
        for (auto& [key, entry] : taken_) {
            take(entry);
        }
        return commands;
    }
    for (const Waiters::Key& key : std::exchange(new_, {})) {
        if (const auto found = taken_.find(key); found != taken_.end()) {
            take(found->second);
        }
    }
    return commands;
}

std::vector<Forwarding::Sent> Forwarding::of(std::uint64_t request) const {
    std::vector<Sent> sent;
    for (const auto& [key, entry] : taken_) {
        if (request != 0 && entry.request == request) {
            sent.push_back({.command = key, .command_index = entry.command_index});
        }
    }
    return sent;
}

void Forwarding::mark_returned(const Waiters::Key& command, TimeMs now) {
    const auto found = taken_.find(command);
    if (found != taken_.end() && std::exchange(found->second.request, 0) != 0) {
        --found->second.maybe_taken;
        found->second.refused_since = found->second.refused_since.value_or(now);
    }
}

bool Forwarding::may_be_accepted(const Waiters::Key& command) const {
    const auto found = taken_.find(command);
    return found != taken_.end() && found->second.maybe_taken > 0;
}

TimeMs Forwarding::refused_since(const Waiters::Key& command) const {
    const auto found = taken_.find(command);
    assert(found != taken_.end() && found->second.refused_since);
    return *found->second.refused_since;
}

void Forwarding::retry_soon(const Waiters::Key& command, TimeMs now) {
    if (const auto found = taken_.find(command); found != taken_.end()) {
        found->second.retry_at = now + soon_ms;
        found->second.wait = 0;
        next_retry_at_ = std::min(next_retry_at_, now + soon_ms);
    }
}

std::shared_ptr<const ledger::ParsedCommand> Forwarding::find(const Waiters::Key& command) const {
    const auto found = taken_.find(command);
    return found == taken_.end() ? nullptr : found->second.command;
}

void Forwarding::prolong(const Waiters::Key& command, TimeMs until) {
    Entry& entry = taken_.at(command);
    entry.until = std::max(entry.until, until);
    deadlines_.add(entry.until);
}

void Forwarding::advance_timers(TimeMs by) {
    for (auto& [key, entry] : taken_) {
        if (entry.waited) {
            *entry.waited += by;
        }
    }
}

void Forwarding::restart_timers() {
    for (auto& [key, entry] : taken_) {
        if (entry.waited) {
            entry.waited = 0;
        }
    }
}

std::optional<Forwarding::Timed> Forwarding::oldest(
    TimeMs least, const std::function<bool(const ledger::ParsedCommand&)>& counts
) {
    std::optional<Timed> found;
    for (auto& [key, entry] : taken_) {
        if (entry.waited.value_or(0) <= (found ? found->waited : least)) {
            continue;
        }
        if (counts(*entry.command)) {
            found = Timed{.command = key, .waited = *entry.waited};
        } else {
            entry.waited.reset();
        }
    }
    return found;
}

void Waiters::add(const Key& command, Waiter waiter) {
    deadlines_.add(waiter.deadline);
    waiting_.emplace(command, std::move(waiter));
}

void Waiters::finished(
    const Key& command, const Result<ledger::CommandOutcome>& outcome, TreeSize certified_size
) {
    const auto [first, last] = waiting_.equal_range(command);
    for (auto at = first; at != last; ++at) {
        Waiter& waiter = at->second;
        if (outcome) {
            committed(*outcome, std::move(waiter), certified_size);
        } else {
            waiter.done(std::unexpected(outcome.error()));
        }
    }
    waiting_.erase(first, last);
}

void Waiters::committed(ledger::CommandOutcome outcome, Waiter waiter, TreeSize certified_size) {
    const bool is_certified = outcome.leaf < certified_size;
    if (is_certified || !waiter.until_certified) {
        waiter.done(Reply{.outcome = std::move(outcome), .certified = is_certified});
        return;
    }
    const LeafIndex leaf = outcome.leaf;
    committed_.emplace(leaf, Committed{.outcome = std::move(outcome), .waiter = std::move(waiter)});
}

void Waiters::certified(TreeSize size) {
    const auto end = committed_.lower_bound(size);
    for (auto at = committed_.begin(); at != end; ++at) {
        Committed& each = at->second;
        each.waiter.done(Reply{.outcome = std::move(each.outcome), .certified = true});
    }
    committed_.erase(committed_.begin(), end);
}

void Waiters::expire(TimeMs now) {
    if (deadlines_.may_be_over(now)) {
        deadlines_ = {};
        for (auto at = waiting_.begin(); at != waiting_.end();) {
            if (is_over(at->second.deadline, now)) {
                at->second.done(unknown());
                at = waiting_.erase(at);
            } else {
                deadlines_.add(at->second.deadline);
                ++at;
            }
        }
    }
    for (auto at = committed_.begin(); at != committed_.end();) {
        if (is_over(at->second.waiter.deadline, now)) {
            at->second.waiter.done(Reply{.outcome = at->second.outcome, .certified = false});
            at = committed_.erase(at);
        } else {
            ++at;
        }
    }
}

void Waiters::abandon() {
    expire(INT64_MAX);
}

bool Waiters::wants_certificate(TreeSize certified_size) const {
    return !committed_.empty() && committed_.rbegin()->first >= certified_size;
}

}  // namespace tanji::node
