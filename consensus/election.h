// Leader election and leadership transfer. Pre-vote keeps a partitioned node from raising the term.
// A voter that has heard from its leader recently ignores vote requests (leader stickiness), unless
// they carry that leader's TimeoutNow. With CheckQuorum, a leader that loses its majority steps
// down. A vote, including the candidate's own, counts only once it is durable.

#pragma once

#include "consensus/state.h"

namespace tanji::consensus {

// Whether this node leads, or has heard from the leader within an election timeout.
bool in_leader_lease(const State& state);
// Called when the election timeout is over. Does nothing if this node may not become leader.
void start_pre_vote(State& state);
// Starts an election without a pre-vote, because this node is the sole voter or its leader told it
// to take over.
void campaign(State& state);

void step_pre_vote(State& state, NodeId from, const PreVote& message);
void step_pre_vote_reply(State& state, NodeId from, const PreVoteReply& message);
void step_vote(State& state, NodeId from, const Vote& message);
void step_vote_reply(State& state, NodeId from, const VoteReply& message);

// The candidate's term and vote are durable, so its own vote counts.
void count_self_vote(State& state);
// Steps down if a majority was not heard from recently.
void check_quorum(State& state);

// --- Leadership transfer

// Transfers leadership to that voter. Returns false if this node does not lead or `to` is not
// another voter.
bool begin_transfer(State& state, NodeId to);
// Chooses the voter whose log is most complete.
bool begin_transfer_to_best(State& state);
// Tells the target to take over once its log is complete.
void continue_transfer(State& state);
void tick_transfer(State& state);
void step_timeout_now(State& state, NodeId from, const TimeoutNow& message);

// Forgets the deposed leader after 600 election timeouts. It may be the only node that can lead, so
// ten timeouts without a leader suffice, too.
void tick_suspect(State& state);

}  // namespace tanji::consensus
