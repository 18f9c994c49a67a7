// All persistent and volatile Raft state of one node. It is internal to this folder; tests read it.
// State::send() enforces Raft's durability rule: a message is deferred until the hard state, and
// the blocks that it acknowledges, are on disk. Changes between two Readys share one write.

#pragma once

#include "consensus/election_timer.h"
#include "consensus/membership.h"
#include "consensus/message.h"
#include "consensus/progress.h"
#include "consensus/raft_log.h"
#include "consensus/read_index.h"
#include "consensus/ready.h"
#include "consensus/types.h"

#include <deque>
#include <map>
#include <optional>
#include <vector>

namespace tanji::consensus {

// A message that is sent once a write is durable, unless the term has changed by then.
struct DeferredSend {
    Token after;
    Send send;
};

struct State {
    State(const Settings& given, const RestoredState& restored);

    Settings settings;
    ElectionTimer election_timer;

    // Hard state, and what the superblock records
    Term term = 0;
    std::optional<NodeId> vote;
    BlockId marked;
    // The marked block is missing, and the log does not show that it was never committed.
    bool recovering = false;
    Token recovered_by;  // the write that ends the recovery; 0: not written yet
    Index floor = 0;     // block of the last cosigned checkpoint

    // The log
    Log log;
    DurableIndex durable;
    Memberships memberships;
    Index committed = 0;
    Index applied = 0;
    Index applying = 0;     // last block given out to be applied
    Index first_index = 1;  // oldest block on disk
    // The last durability notice of each voter, including this node.
    std::map<NodeId, Durable> durable_on;

    // Roles
    Role role = Role::follower;
    NodeId leader = 0;
    bool electable = true;
    Term term_ceiling = UINT64_MAX;
    // The last leader that this node deposed, while it should not lead again.
    struct Suspect {
        NodeId node = 0;
        std::uint32_t ticks = 0;
        std::uint32_t leaderless_ticks = 0;
    };
    Suspect suspect;
    // In this term there were two leaders, a conflict or another violation. This node acknowledges
    // nothing more in it.
    Term fenced_term = 0;
    // The last term in which a leader's blocks continued this log, and what its leader had
    // committed.
    Term in_step_term = 0;
    Index leader_committed = 0;
    VoteTracker votes;
    std::optional<TimeoutNow> transfer_order;  // the leader told this node to take over

    // Leadership
    std::map<NodeId, Progress> progress;
    Index first_of_term = 0;  // the empty first block; 0: not built yet
    std::uint64_t uncommitted_bytes = 0;
    std::uint64_t stored_block_bytes = 0;  // of the largest block last read for a follower, or 0
    std::optional<BlockRequest> sealing;
    NodeId transferee = 0;
    bool transfer_sent = false;
    std::uint32_t transfer_ticks = 0;
    std::uint32_t heartbeat_ticks = 0;
    std::uint32_t quorum_ticks = 0;
    bool commit_advanced = false;
    ReadIndexQueue reads;

    // Incarnations of other nodes, and unfinished writes
    std::map<NodeId, Incarnation> incarnations;
    std::uint64_t last_token = 0;
    bool writing = false;  // blocks can still be added to the write with last_token
    bool hard_state_changed = false;
    Token hard_state_token;  // the write that makes term and vote durable
    std::vector<BlockRef> to_write;
    Token durable_token;
    struct Issued {
        Token token;
        std::uint32_t ticks = 0;  // ticks since it was issued
    };
    std::deque<Issued> issued;
    std::vector<DeferredSend> deferred;

    Role noticed_role = Role::follower;
    Term noticed_term = 0;
    NodeId noticed_leader = 0;
    std::uint64_t noticed_membership = 0;
    bool was_member = false;  // whether it was in the committed membership at the last check
    Ready ready;

    const Membership& membership() const { return memberships.in_force(); }
    bool leads() const { return role == Role::leader; }
    // Whether the first block of this leader's term is committed. Then everything before it is
    // committed, too.
    bool has_committed_in_term() const {
        return leads() && first_of_term != 0 && committed >= first_of_term;
    }
    // The position that this node compares with candidates in elections.
    Position claim() const { return recovering ? marked.at : log.last().at; }
    // The last block that must never be truncated.
    Index fixed() const { return std::max(committed, floor); }

    // The write that collects changes until the next Ready.
    Token open_write();
    void set_hard_state(Term new_term, std::optional<NodeId> new_vote);
    // Sends the message when term, vote and the write `after` are durable.
    void send(NodeId to, Message message, Token after = {});
    // Sends the message at once, because it depends on no write.
    void send_now(NodeId to, Message message);
    void notice(
        NoticeKind what, NodeId from = 0, const BlockId& own = {}, const BlockId& other = {}
    );
    // Appends a block to the log and to the current write.
    void append(const BlockRef& block);
    void truncate_from(Index index);
};

// Makes this node a follower of `leader` in that term. 0: leader unknown.
void become_follower(State& state, Term term, NodeId leader);

}  // namespace tanji::consensus
