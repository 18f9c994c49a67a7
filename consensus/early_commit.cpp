#include "consensus/early_commit.h"

#include "consensus/replication.h"

namespace tanji::consensus {
namespace {

// Empty unless this node's copy of the block may be counted.
std::optional<Durable> own_notice(const State& state, Index index) {
    const BlockRef* block = state.log.held(index);
    const bool is_synced = index <= state.durable.index();
    const bool is_marked = !state.recovering && state.hard_state_token <= state.durable_token;
    const bool is_changing = state.memberships.has_uncommitted() || state.membership().is_joint();
    if (block == nullptr || block->at.term != state.term || !is_synced || !is_marked ||
        is_changing || !is_voter(state.membership(), state.settings.self)) {
        return std::nullopt;
    }
    return Durable{.term = state.term, .index = index, .hash = block->hash};
}

void send_to_followers(State& state, const Durable& notice) {
    for (const NodeId node : state.membership().voters) {
        if (node != state.settings.self && node != state.leader) {
            state.send(node, notice);
        }
    }
}

}  // namespace

Index announced_index(const State& state) {
    const auto found = state.durable_on.find(state.leader);
    const bool is_current = found != state.durable_on.end() && found->second.term == state.term;
    return is_current ? found->second.index : 0;
}

bool announce_durable(State& state, Index index) {
    const auto notice = own_notice(state, index);
    if (!state.leads() || !notice || index <= announced_index(state) ||
        is_alone(state.membership(), state.settings.self)) {
        return false;
    }
    state.durable_on[state.settings.self] = *notice;
    send_to_followers(state, *notice);
    return true;
}

void step_durable(State& state, NodeId from, const Durable& message) {
    if (message.term == state.term && is_voter(state.membership(), from)) {
        state.durable_on[from] = message;
    }
}

void commit_early(State& state) {
    const Index index = announced_index(state);
    if (state.role != Role::follower || index <= state.committed) {
        return;
    }
    const auto notice = own_notice(state, index);
    const auto has_block = [&](NodeId node) {
        const auto found = state.durable_on.find(node);
        return found != state.durable_on.end() && found->second == *notice;
    };
    if (!notice || !has_block(state.leader)) {
        return;
    }
    if (!has_block(state.settings.self)) {
        state.durable_on[state.settings.self] = *notice;
        if (state.membership().voters.size() > 3) {
            send_to_followers(state, *notice);
        }
    }
    if (is_quorum(state.membership(), has_block)) {
        commit_up_to(state, index);
    }
}

}  // namespace tanji::consensus
