#include "node/replica/replica.h"

#include <algorithm>
#include <utility>

#include <fmt/ranges.h>

// How requests of this node's clients are accepted.
namespace tanji::node {

namespace {

using ledger::ErrorCode;

constexpr ledger::TimeMs overdue_ms = 5'000;

}  // namespace

ledger::Result<void> Replica::may_take() const {
    if (draining_) {
        return ledger::refuse(ErrorCode::draining, "the node is shutting down");
    }
    if (is_quarantined()) {
        return ledger::refuse(ErrorCode::quarantined, "this node is quarantined");
    }
    if (certification_.is_uncertifiable()) {
        return ledger::refuse(
            ErrorCode::uncertifiable, "the members disagree about the tree, so nothing is certified"
        );
    }
    if (!blocked_.empty()) {
        return ledger::refuse(blocked_code_, "{}", blocked_);
    }
    const bool leads = role_ == consensus::Role::leader;
    const std::size_t waiting = leads ? backlog_commands() : forwarding_.size();
    // Without a leader here, accepted commands wait in Forwarding.
    const std::uint64_t bytes = std::max(backlog_bytes(), forwarding_.bytes());
    if (waiting >= settings_.backlog_commands || bytes >= settings_.backlog_bytes) {
        return ledger::refuse(ErrorCode::overloaded, "{} commands are already waiting", waiting);
    }
    return {};
}

// A node that is low on disk still passes commands on: it takes the leader's blocks anyway.
ledger::Result<void> Replica::has_room() const {
    const bool passes_on = role_ != consensus::Role::leader && accepts_blocks(disk_.space());
    if (accepts_writes(disk_.space()) || passes_on) {
        return {};
    }
    return ledger::refuse(ErrorCode::storage_full, "this node is low on disk space");
}

// A node that does not know the new rules would take the command for a fault of the leader.
ledger::Result<void> Replica::may_activate(const ledger::ParsedCommand& command) const {
    const std::uint64_t rules = ledger::rules_activated_by(command);
    if (ledger::are_open(rules) && rules > settings_.rules) {
        return ledger::refuse(
            ErrorCode::rules_not_known,
            "the results of rules {} may still change, so no ledger goes on under them before a "
            "release closes them",
            rules
        );
    }
    const auto lacking = known_rules_.lacking(rules, raft_.status().membership);
    if (rules == 0 || lacking.empty()) {
        return {};
    }
    return ledger::refuse(
        ErrorCode::rules_not_known,
        "nodes that have not said that they know rules {}: {}. Upgrade them first",
        rules,
        fmt::format("{}", fmt::join(lacking, ", "))
    );
}

void Replica::submit(std::shared_ptr<const ledger::ParsedCommand> command, Waiters::Waiter waiter) {
    // A client may send the same bytes twice. The second request then waits for the first one, even
    // when the node is overloaded or low on disk, because the command may well be executed. Other
    // bytes with the same id are sealed, too, and the ledger refuses them.
    const Waiters::Key key = {command->head.id, command->digest};
    if (auto known = may_activate(*command); !known) {
        waiter.done(ledger::refusal(known));
        return;
    }
    auto may = may_take();
    if (may) {
        may = has_room();
    }
    const bool may_come_again = !may && (may.error().code == ErrorCode::overloaded ||
                                         may.error().code == ErrorCode::storage_full);
    const bool waits_already = may_come_again && forwarding_.has(key);
    if (!may && !waits_already) {
        waiter.done(std::unexpected(may.error()));
        return;
    }
    waiters_.add(key, std::move(waiter));
    forwarding_.add(std::move(command), ports_.clock.now_ms() + settings_.forward_ms);
}

void Replica::await_certificate(ledger::CommandOutcome outcome, Waiters::Waiter waiter) {
    waiters_.committed(std::move(outcome), std::move(waiter), certification_.certified_size());
}

void Replica::read(
    LinearizableReads::Granted granted, ledger::TimeMs deadline, LinearizableReads::Wanted wanted
) {
    reading_.add(std::move(granted), deadline, wanted);
}

bool Replica::transfer_to(consensus::NodeId to) {
    return raft_.transfer_to(to);
}

std::size_t Replica::overdue() const {
    return forwarding_.due_by(ports_.clock.now_ms() + settings_.forward_ms - overdue_ms);
}

void Replica::abandon() {
    waiters_.abandon();
    reading_.expire(INT64_MAX);
}

}  // namespace tanji::node
