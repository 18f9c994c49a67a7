// The Raft consensus algorithm (Ongaro's thesis) as a deterministic state machine. It uses no
// clock, thread, disk or socket, so the node and the simulator run the same code. A log entry is a
// block, known here only by position and hash. docs/consensus.md has the rules.
//
// It implements leader election with pre-vote, CheckQuorum and leadership transfer (election.h),
// pipelined log replication with flow control (replication.h, follower.h, progress.h), membership
// changes by joint consensus with learners (membership.h), and linearizable reads by ReadIndex
// (read_index.h). Followers can learn of a commit before the leader (early_commit.h).
//
// The driver passes in ticks, messages and proposals, then calls take_ready() and carries out the
// result (ready.h). Writes are asynchronous and are reported with wrote(). Votes and
// acknowledgements are held back until what they vouch for is durable. A block is handed out to be
// applied only when it is committed and on the local disk. Messages may be lost, duplicated or
// reordered. Not thread-safe.
//
// Beyond the thesis: logs are compared by hash, not only by term. A committed or cosigned block is
// never truncated, whatever a leader sends. A node fences a term in which it saw two leaders or
// such a conflict. A node that lost acknowledged blocks votes as if it still had them, and does not
// campaign until it has recovered. This detects some faults of a leader, but is not Byzantine fault
// tolerance.

#pragma once

#include "consensus/ready.h"
#include "consensus/state.h"
#include "consensus/types.h"

#include <map>

namespace tanji::consensus {

class Raft {
public:
    // REQUIRES: restored.log is not empty and ends at the last durable block.
    Raft(const Settings& settings, const RestoredState& restored);

    // Called regularly. One call is one tick.
    void tick();
    // Handles a message of another node. Messages of an older incarnation are dropped. A newer
    // incarnation may have lost blocks that it had not acknowledged.
    void step(NodeId from, Incarnation incarnation, const Message& message);
    // There is a new connection to that incarnation of a node. Messages on the old connection may
    // be lost.
    void peer_joined(NodeId peer, Incarnation incarnation);

    // The slot for the next block. Empty unless this node leads, the first block of its term is
    // committed, and the number and size of uncommitted blocks are below their limits.
    std::optional<Slot> open_slot() const;
    // Adds a block that was built for the open slot, or that a BlockRequest asked for. Returns
    // false if it fits neither.
    bool propose(const BlockRef& block);

    // All writes up to `token` are durable, including the superblock.
    void wrote(Token token);
    void applied(Index index);
    // This node cosigned the tree after that block, so the block must never be truncated.
    void cosigned(Index block);
    // As leader, lets the followers commit that block early. Returns false if it has done so
    // before, the block is not durable here or not of this term, or the membership is changing.
    bool announce(Index block);
    // The last block that the current leader has announced; 0: none.
    Index announced() const;

    // Requests a read that sees every write acknowledged before. A later Ready grants or drops it.
    void request_read_index(ReadTicket ticket);

    // Begins a membership change that governance decided. Only voters and learners of `target` are
    // used. Returns false if that is not possible now (not the leader, another change is open, or
    // the first block of the term is not committed) or if `target` is invalid.
    bool change_membership(const Membership& target);
    // Transfers leadership to that voter, or with 0 to the one whose log is most complete. Returns
    // false if this node does not lead or `to` is not another voter.
    bool transfer_to(NodeId to);
    // The leader of that term broke a rule. This node acknowledges nothing more in that term, and
    // campaigns after its timeout. Does nothing if the term is over.
    void fence_term(Term term);
    // Messages of higher terms are dropped from now on, so that no peer can use up all terms. The
    // ceiling must grow alike on all nodes: then each soon accepts what another one has. The term
    // after the present one is always allowed, so a clock that is set back prevents no election.
    void set_term_ceiling(Term ceiling);
    // Moves on to the next term, in which an ordinary election follows. The old leader gets no
    // pre-votes for a while. REQUIRES: this node follows a leader.
    void depose_leader();
    // Whether this node may become leader. It may not if, for example, its clock is wrong or its
    // disk is full.
    void set_electable(bool electable);
    // The oldest block that is still on this node's disk.
    void set_first_index(Index first);
    // The size of the largest block that was just read from the disk for a follower. The next
    // messages with blocks from the disk are planned with it.
    void read_blocks(std::uint64_t largest);
    // A snapshot of the state at that block is installed and durable. `membership` is in force
    // there. It replaces the log, unless the log contains that block.
    void snapshot_installed(const BlockRef& block, const Membership& membership);

    // Returns everything that has to be done now. Each item is returned only once.
    Ready take_ready();
    Status status() const;
    // Whether this node leads, or has heard from the leader within an election timeout.
    bool in_leader_lease() const;
    // The last block known to be durable and equal on each other node. Empty unless this node
    // leads.
    std::map<NodeId, Index> matches() const;
    // A block that is still in memory; empty for older ones.
    std::optional<BlockRef> held(Index index) const;
    // The memberships from the committed one to the one in force after that block, in order. Empty
    // if the block is not in the log or is below the commit index.
    std::vector<Membership> memberships_until(const BlockId& block) const;

private:
    State state_;
};

}  // namespace tanji::consensus
