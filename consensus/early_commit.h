// Early commit: a follower counts a block's durable copies itself, instead of waiting a round trip
// for the leader's commit index. After its sync, the leader sends the voters a durability notice
// (Durable). With three voters, that copy and the follower's own are a majority. With more, each
// follower then sends its own notice to the others. A lost notice only costs time.
//
// Commits are safe because a node sends a notice, or counts itself, only when it could acknowledge
// the block: the block is durable there, and belongs to the node's current term. Notices count only
// if term, index and hash are equal, and never during a membership change, so leader and follower
// mean the same voters. The follower thus commits exactly what the leader would commit if those
// acknowledgements had reached it, and every later leader has the block (Leader Completeness).
//
// Reads stay linearizable although a follower may answer a client before the leader knows of the
// commit. The leader's notice is always required, and its read index covers its last notice. A
// later leader serves reads only after its first block has committed everything before it. A leader
// whose program lacks this rule sends no notice, so nothing commits early in its term.

#pragma once

#include "consensus/state.h"

namespace tanji::consensus {

// The block of the current leader's last notice; 0: none.
Index announced_index(const State& state);
// Sends the leader's notice for that block. False if it was sent before, or is not allowed now.
bool announce_durable(State& state, Index index);
// Only stores the notice, because it may overtake its block.
void step_durable(State& state, NodeId from, const Durable& message);
// On a follower: sends its own notice if others need it, and commits the block with a majority.
void commit_early(State& state);

}  // namespace tanji::consensus
