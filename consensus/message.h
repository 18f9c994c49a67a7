// Raft's messages as plain values: PreVote, Vote (RequestVote), Append (AppendEntries), Heartbeat,
// their replies, TimeoutNow and Durable. The driver adds what this layer does not have: the blocks
// themselves, the candidate's last header, signatures and clocks.

#pragma once

#include "consensus/types.h"

#include <variant>
#include <vector>

namespace tanji::consensus {

// Asks whether a node would vote for the sender in that term. Changes no state.
struct PreVote {
    Term term = 0;  // the term of the planned election, one above the sender's term
    Position last;

    bool operator==(const PreVote&) const = default;
};

struct PreVoteReply {
    Term term = 0;  // if granted, the term of the request; if refused, the voter's own
    bool granted = false;

    bool operator==(const PreVoteReply&) const = default;
};

// The leader of `term` asks `to` to start an election at once. The driver signs the message when it
// is sent, and verifies the signature before step().
struct TimeoutNow {
    Term term = 0;
    NodeId from = 0;
    NodeId to = 0;
    std::array<std::uint8_t, 64> signature{};

    bool operator==(const TimeoutNow&) const = default;
};

struct Vote {
    Term term = 0;
    Position last;
    std::optional<TimeoutNow> transfer;  // allows a vote although the voter has a leader

    bool operator==(const Vote&) const = default;
};

struct VoteReply {
    Term term = 0;
    bool granted = false;

    bool operator==(const VoteReply&) const = default;
};

// Blocks that follow `prev`. When sending, `blocks` is empty, and `count` tells the driver how many
// blocks to take from the log. When receiving, `blocks` has the decoded and checked blocks.
struct Append {
    Term term = 0;
    Position prev;
    Hash prev_hash{};  // set by the driver if this layer no longer has that block
    std::uint64_t count = 0;
    Index commit = 0;
    std::vector<BlockRef> blocks;

    bool operator==(const Append&) const = default;
};

struct AppendReply {
    Term term = 0;
    bool accepted = false;
    // Accepted: durable and equal up to here; refused: index of the refused `prev`.
    Index index = 0;
    Position hint;  // refused: where to try next; 0/0: no hint
    // Refused for good, because it contradicts a block that must never be truncated.
    bool conflict = false;

    bool operator==(const AppendReply&) const = default;
};

struct Heartbeat {
    Term term = 0;
    Index commit = 0;  // never above what this follower has acknowledged
    std::uint64_t read = 0;

    bool operator==(const Heartbeat&) const = default;
};

struct HeartbeatReply {
    Term term = 0;
    std::uint64_t read = 0;
    Index commit = 0;  // the follower's own commit index

    bool operator==(const HeartbeatReply&) const = default;
};

// A durability notice: the sender is in `term`, and has synced this block of that term.
struct Durable {
    Term term = 0;
    Index index = 0;
    Hash hash{};

    bool operator==(const Durable&) const = default;
};

using Message = std::variant<
    PreVote,
    PreVoteReply,
    Vote,
    VoteReply,
    Append,
    AppendReply,
    Heartbeat,
    HeartbeatReply,
    TimeoutNow,
    Durable>;

// The term that a message is about.
inline Term term_of(const Message& message) {
    return std::visit([](const auto& one) { return one.term; }, message);
}

}  // namespace tanji::consensus
