// The output of the Raft state machine, like etcd's Ready: hard state and blocks to persist,
// messages to send, committed blocks to apply, and confirmed reads. It is a plain value without
// callbacks. The driver may send the messages while the write is still in progress, because those
// that depend on it appear only in a later Ready.

#pragma once

#include "consensus/message.h"
#include "consensus/types.h"

#include <optional>
#include <vector>

namespace tanji::consensus {

// Term and vote. They have to be durable before any message that depends on them is sent.
struct HardState {
    Term term = 0;
    std::optional<NodeId> vote;

    bool operator==(const HardState&) const = default;
};

// One atomic, synced write. Then the superblock is written and synced, and Raft::wrote(token) is
// called.
struct Write {
    Token token;
    std::optional<HardState> hard_state;
    std::vector<BlockRef> blocks;  // they replace all blocks from the first one's index on
    // The last durable block, which the superblock names after this write. Empty while the marked
    // block is missing from the log.
    std::optional<BlockId> superblock;
};

struct Send {
    NodeId to = 0;
    Message message;
};

// A block that the consensus layer needs, with a fixed kind and position.
struct BlockRequest {
    Slot slot;
    Kind kind = Kind::no_op;
    std::optional<Membership> membership;
};

// Committed and durable blocks, to be applied in order. Empty if last < first.
struct ApplyRange {
    Index first = 1;
    Index last = 0;

    bool empty() const { return last < first; }
};

// The read may be answered once `index` is applied.
struct ReadState {
    ReadTicket ticket = 0;
    Index index = 0;
};

enum class NoticeKind : std::uint8_t {
    role,            // this node's role, term or leader changed
    membership,      // the membership in force changed
    conflict,        // a leader's block contradicts a block that must never be truncated
    fork,            // two blocks have the same term and index: their author is dishonest
    two_leaders,     // two nodes lead one term
    absurd_message,  // a term, index or membership that no honest node sends
    term_too_high,   // above the ceiling; the sender may be honest
    recovered,       // the marked block was found again, or was never committed
    removed,         // this node is no longer in the membership
};

struct Notice {
    NoticeKind what = NoticeKind::role;
    NodeId from = 0;
    BlockId own;    // for conflicts and forks: this node's block
    BlockId other;  // for conflicts and forks: the other node's block
};

struct Ready {
    std::optional<Write> write;
    std::vector<Send> sends;  // in order; everything they depend on is durable
    std::optional<BlockRequest> seal;
    ApplyRange apply;
    std::vector<ReadState> reads;
    std::vector<ReadTicket> reads_dropped;
    std::vector<NodeId> snapshots;  // followers that need pruned blocks
    std::vector<Notice> notices;

    bool empty() const {
        return !write && sends.empty() && !seal && apply.empty() && reads.empty() &&
               reads_dropped.empty() && snapshots.empty() && notices.empty();
    }
};

}  // namespace tanji::consensus
