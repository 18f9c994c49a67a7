#include "consensus/election.h"

#include "consensus/replication.h"

#include <cassert>

namespace tanji::consensus {
namespace {

constexpr std::uint32_t suspect_timeouts = 600;
constexpr std::uint32_t leaderless_timeouts = 10;

// A voter of the old list may campaign although the new membership no longer has it. It may be
// needed as leader until the new membership is committed (thesis §4.2.2).
bool may_campaign(const State& state) {
    return state.electable && !state.recovering &&
           (is_voter(state.membership(), state.settings.self) ||
            is_voter(state.memberships.committed(), state.settings.self));
}

void broadcast_vote_request(State& state, const Message& question, bool deferred) {
    for (const NodeId node : members_of(state.membership())) {
        if (node == state.settings.self || !is_voter(state.membership(), node)) {
            continue;
        }
        if (deferred) {
            state.send(node, question);
        } else {
            state.send_now(node, question);
        }
    }
}

void become_leader(State& state) {
    assert(state.leader == 0 && state.vote == state.settings.self);
    state.role = Role::leader;
    state.leader = state.settings.self;
    state.transfer_order.reset();
    state.heartbeat_ticks = 0;
    state.quorum_ticks = 0;
    state.first_of_term = 0;
    state.uncommitted_bytes = 0;
    sync_progress(state);
    // Builds an empty block first. Until it is committed, the leader proposes no commands, grants
    // no reads and changes no membership.
    state.sealing = BlockRequest{
        .slot =
            {
                .at = {.term = state.term, .index = state.log.last().at.index + 1},
                .prev = state.log.last().hash,
                .membership = state.membership().number,
            },
        .kind = Kind::no_op,
        .membership = {},
    };
    state.ready.seal = state.sealing;
}

// Refuses candidates whose last block is older than what this node may have acknowledged. Compares
// terms first, then indexes.
bool is_up_to_date(const State& state, const Position& candidate) {
    return candidate >= state.claim();
}

bool has_transfer_order(const State& state, NodeId from, const Vote& message) {
    return message.transfer && message.transfer->term == state.term &&
           message.term == state.term + 1 && message.transfer->from == state.leader &&
           message.transfer->to == from && state.leader != 0;
}

}  // namespace

bool in_leader_lease(const State& state) {
    return state.leads() || (state.leader != 0 && state.election_timer.in_leader_lease());
}

void start_pre_vote(State& state) {
    state.election_timer.reset();
    if (!may_campaign(state)) {
        return;
    }
    if (is_alone(state.membership(), state.settings.self)) {
        campaign(state);
        return;
    }
    become_follower(state, state.term, 0);
    state.role = Role::pre_candidate;
    state.votes.answer(state.settings.self, true);
    broadcast_vote_request(
        state, PreVote{.term = state.term + 1, .last = state.log.last().at}, false
    );
}

void campaign(State& state) {
    if (!may_campaign(state)) {
        return;
    }
    const auto order = state.transfer_order;
    become_follower(state, state.term + 1, 0);
    state.set_hard_state(state.term, state.settings.self);
    state.role = Role::candidate;
    state.election_timer.reset();
    // The requests wait until this node's own vote is durable, too.
    broadcast_vote_request(
        state, Vote{.term = state.term, .last = state.log.last().at, .transfer = order}, true
    );
}

void step_pre_vote(State& state, NodeId from, const PreVote& message) {
    const bool granted = message.term > state.term && is_up_to_date(state, message.last) &&
                         !in_leader_lease(state) && from != state.suspect.node;
    state.send_now(
        from, PreVoteReply{.term = granted ? message.term : state.term, .granted = granted}
    );
}

void step_pre_vote_reply(State& state, NodeId from, const PreVoteReply& message) {
    if (!message.granted && message.term > state.term) {
        become_follower(state, message.term, 0);
        return;
    }
    const bool answers = message.granted ? message.term == state.term + 1 : true;
    if (state.role != Role::pre_candidate || !answers) {
        return;
    }
    state.votes.answer(from, message.granted);
    if (state.votes.won(state.membership())) {
        campaign(state);
    } else if (state.votes.lost(state.membership())) {
        become_follower(state, state.term, 0);
    }
}

void step_vote(State& state, NodeId from, const Vote& message) {
    const bool told = has_transfer_order(state, from, message);
    if (message.term >= state.term && in_leader_lease(state) && !told) {
        return;  // ignores the request, including its higher term
    }
    if (message.term > state.term) {
        become_follower(state, message.term, 0);
    }
    const bool may_still_vote = !state.vote || *state.vote == from;
    const bool granted =
        message.term == state.term && may_still_vote && is_up_to_date(state, message.last);
    if (granted) {
        if (!state.vote) {
            state.set_hard_state(state.term, from);
        }
        state.election_timer.reset();
    }
    state.send(from, VoteReply{.term = state.term, .granted = granted});
}

void step_vote_reply(State& state, NodeId from, const VoteReply& message) {
    if (message.term > state.term) {
        become_follower(state, message.term, 0);
        return;
    }
    if (state.role != Role::candidate || message.term != state.term) {
        return;
    }
    state.votes.answer(from, message.granted);
    if (state.votes.won(state.membership())) {
        become_leader(state);
    } else if (state.votes.lost(state.membership())) {
        become_follower(state, state.term, 0);
    }
}

void count_self_vote(State& state) {
    state.votes.answer(state.settings.self, true);
    if (state.votes.won(state.membership())) {
        become_leader(state);
    }
}

void check_quorum(State& state) {
    std::map<NodeId, bool> heard;
    for (auto& [node, progress] : state.progress) {
        heard[node] = progress.take_recent_active();
    }
    const bool enough = is_quorum(state.membership(), [&](NodeId node) {
        return node == state.settings.self || heard[node];
    });
    if (!enough) {
        become_follower(state, state.term, 0);
    }
}

bool begin_transfer(State& state, NodeId to) {
    if (!state.leads() || to == state.settings.self || !is_voter(state.membership(), to) ||
        state.transferee != 0) {
        return false;
    }
    state.transferee = to;
    state.transfer_sent = false;
    state.transfer_ticks = 0;
    continue_transfer(state);
    return true;
}

bool begin_transfer_to_best(State& state) {
    NodeId best = 0;
    Index max = 0;
    for (const auto& [node, progress] : state.progress) {
        // Any voter is better than none: if it does not take over, this leader steps down.
        const Index match = node == state.suspect.node ? 0 : progress.match();
        const bool is_better = best == 0 || match > max;
        if (is_better && node != state.settings.self && is_voter(state.membership(), node)) {
            best = node;
            max = match;
        }
    }
    return best != 0 && begin_transfer(state, best);
}

void continue_transfer(State& state) {
    const auto target = state.progress.find(state.transferee);
    if (!state.leads() || state.transfer_sent || target == state.progress.end() ||
        target->second.match() != state.log.last().at.index) {
        return;
    }
    state.transfer_sent = true;
    state.send(
        state.transferee,
        TimeoutNow{
            .term = state.term,
            .from = state.settings.self,
            .to = state.transferee,
            .signature = {},
        }
    );
}

void tick_transfer(State& state) {
    if (state.transferee == 0 || ++state.transfer_ticks < state.settings.election_ticks) {
        return;
    }
    state.transferee = 0;
    // No other node took over in time, perhaps because none accepts this leader's blocks. A leader
    // that may no longer lead steps down anyway.
    if (!is_voter(state.membership(), state.settings.self) || !state.electable) {
        become_follower(state, state.term, 0);
    }
}

void step_timeout_now(State& state, NodeId from, const TimeoutNow& message) {
    if (message.term != state.term || message.from != from || state.leader != from ||
        message.to != state.settings.self || state.role != Role::follower) {
        return;
    }
    state.transfer_order = message;
    campaign(state);
}

void tick_suspect(State& state) {
    State::Suspect& suspect = state.suspect;
    const std::uint32_t timeout = state.settings.election_ticks;
    ++suspect.ticks;
    suspect.leaderless_ticks = in_leader_lease(state) ? 0 : suspect.leaderless_ticks + 1;
    if (suspect.ticks >= suspect_timeouts * timeout ||
        suspect.leaderless_ticks >= leaderless_timeouts * timeout) {
        suspect = {};
    }
}

}  // namespace tanji::consensus
