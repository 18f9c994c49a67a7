// Tracks a command from its acceptance to the client's answer. Forwarding retries it to the current
// leader with exponential backoff, until it is applied, rejected or expired. Duplicates are
// harmless, because the command id is an idempotency key. Waiters holds the clients' callbacks and
// deadlines.

#pragma once

#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/state/execution/command_outcome.h"
#include "node/replica/peer_message.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tanji::node {

// The outcome of a command: committed, and perhaps certified.
struct Reply {
    ledger::CommandOutcome outcome;
    bool certified = false;
};
using Done = std::function<void(Result<Reply>)>;

// The range of many deadlines, so that a tick need not visit each of them.
class DeadlineRange {
public:
    void add(TimeMs deadline);
    // False only if is_over() is false for all of them.
    bool may_be_over(TimeMs now) const;

private:
    TimeMs first_ = INT64_MAX;
    TimeMs last_ = 0;
};

// The clients that wait for a command or its certificate. Every `Done` is called exactly once.
class Waiters {
public:
    struct Waiter {
        Done done;
        bool until_certified = false;
        TimeMs deadline = 0;
    };

    // Identifies a command by id and bytes. Other bytes with the same id are another command.
    struct Key {
        CommandId id;
        Hash digest;

        auto operator<=>(const Key&) const = default;
    };

    void add(const Key& command, Waiter waiter);
    // The command has an outcome, or was refused without being executed.
    void finished(
        const Key& command, const Result<ledger::CommandOutcome>& outcome, TreeSize certified_size
    );
    // The outcome is known, and the client waits only for the certificate.
    void committed(ledger::CommandOutcome outcome, Waiter waiter, TreeSize certified_size);
    // Leaves below this size are certified now.
    void certified(TreeSize size);
    // Answers the clients whose deadline has passed: with the uncertified outcome if there is one,
    // otherwise with `outcome_unknown`. They may safely send the same bytes again.
    void expire(TimeMs now);
    // Answers all clients, because the node stops.
    void abandon();

    // Whether a client waits for a certificate beyond that size.
    bool wants_certificate(TreeSize certified_size) const;
    std::size_t size() const { return waiting_.size() + committed_.size(); }

private:
    struct Committed {
        ledger::CommandOutcome outcome;
        Waiter waiter;
    };

    std::multimap<Key, Waiter> waiting_;
    DeadlineRange deadlines_;                        // of `waiting_`
    std::multimap<LeafIndex, Committed> committed_;  // waiting for their certificate
};

// Commands that this node accepted and that are not applied here yet. They go to the current
// leader, which may be this node. They are sent again to every new leader, and after 1, 2 and 4
// seconds, because messages may get lost.
class Forwarding {
public:
    // Returns false if the same bytes are already here.
    bool add(std::shared_ptr<const ledger::ParsedCommand> command, TimeMs until);
    bool has(const Waiters::Key& command) const { return taken_.contains(command); }
    // Removes a command that has an outcome here or was finally refused.
    void finished(const Waiters::Key& command);
    void expire(TimeMs now);
    std::size_t size() const { return taken_.size(); }
    // The size of payloads, attachments and signatures.
    std::uint64_t bytes() const { return bytes_; }
    // How many commands expire at or before `until`.
    std::size_t due_by(TimeMs until) const;

    // The commands to send now to the leader of this term: new ones, and those that may have got
    // lost. A message has at most 1 MiB, or a single larger command. While many commands are in
    // flight, new ones wait briefly for their outcome, and then share a message and a block
    // (Nagle's algorithm).
    std::vector<Forward> due(consensus::Term term, TimeMs now);
    // The same when this node leads. Each command is returned once per term.
    std::vector<std::shared_ptr<const ledger::ParsedCommand>> due_here(consensus::Term term);
    // The commands whose last message that was, and their indexes in it.
    struct Sent {
        Waiters::Key command;
        std::uint32_t command_index = 0;
    };
    std::vector<Sent> of(std::uint64_t request) const;
    // The receiver of that last message did not take the command.
    void mark_returned(const Waiters::Key& command, TimeMs now);
    // Whether a leader may have the command, because it has not refused it.
    bool may_be_accepted(const Waiters::Key& command) const;
    // Since when the present leader has refused the command. REQUIRES: it came back.
    TimeMs refused_since(const Waiters::Key& command) const;
    // The leader could not accept the command yet. It is sent again soon.
    void retry_soon(const Waiters::Key& command, TimeMs now);

    // Null if the command is not here.
    std::shared_ptr<const ledger::ParsedCommand> find(const Waiters::Key& command) const;
    // These four require that the command is here. A shared command is forwarded by other nodes,
    // too, so no refusal of it is final.
    void prolong(const Waiters::Key& command, TimeMs until);
    void mark_shared(const Waiters::Key& command) { taken_.at(command).is_shared = true; }
    bool is_shared(const Waiters::Key& command) const { return taken_.at(command).is_shared; }
    void stop_timer(const Waiters::Key& command) { taken_.at(command).waited.reset(); }

    // add() starts a timer for each command, which LeaderWatch advances.
    void advance_timers(TimeMs by);
    void restart_timers();
    struct Timed {
        Waiters::Key command;
        TimeMs waited = 0;
    };
    // The command that has waited longest, if that is more than `least`. Stops the timers of those
    // that `counts` rejects.
    std::optional<Timed> oldest(
        TimeMs least, const std::function<bool(const ledger::ParsedCommand&)>& counts
    );

private:
    struct Entry {
        std::shared_ptr<const ledger::ParsedCommand> command;
        TimeMs until = 0;
        consensus::Term sent_in = 0;
        std::uint64_t request = 0;  // 0: its message came back
        std::uint32_t command_index = 0;
        TimeMs retry_at = 0;
        TimeMs wait = 0;
        std::uint64_t maybe_taken = 0;  // messages that did not come back
        std::optional<TimeMs> refused_since;
        std::optional<TimeMs> waited;  // empty: not timed
        bool is_shared = false;
    };

    using Taken = std::map<Waiters::Key, Entry>;
    Taken::iterator forget(Taken::iterator entry);
    bool should_collect(TimeMs now) const;

    Taken taken_;
    DeadlineRange deadlines_;
    std::uint64_t bytes_ = 0;  // size of all commands
    std::uint64_t request_ = 0;
    consensus::Term looked_in_ = 0;  // last term in which all older commands were sent
    TimeMs next_retry_at_ = 0;
    std::vector<Waiters::Key> new_;
    TimeMs sent_at_ = 0;  // of the last message
};

// No request waits longer than this for an answer.
inline constexpr TimeMs timeout_max_ms = 60'000;

// Whether `until` has passed. Also true if it is further away than the longest timeout, so that a
// clock that was set back does not prolong the wait.
constexpr bool is_over(TimeMs until, TimeMs now, TimeMs longest = timeout_max_ms) {
    return now >= until || until - now > longest;
}

// Whether `wait` has passed since `since`. Also true if the clock was set back.
constexpr bool has_passed(TimeMs since, TimeMs wait, TimeMs now) {
    return now < since || now - since >= wait;
}

}  // namespace tanji::node
