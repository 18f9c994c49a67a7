#include "consensus/replication.h"

#include "consensus/election.h"

#include <algorithm>
#include <cassert>

namespace tanji::consensus {
namespace {

void need_snapshot(State& state, NodeId node, Progress& progress) {
    progress.needs_snapshot();
    state.ready.snapshots.push_back(node);
}

// How many blocks one message takes from `next` on. The sizes of blocks that are no longer in
// memory are estimated. If they are larger, the driver sends them in several messages. If they are
// much larger, it leaves some out, and the leader sends those again later.
struct Span {
    std::uint64_t count = 0;
    std::uint64_t bytes = 0;
};
Span span_from(const State& state, Index next) {
    const Limits& limits = state.settings.limits;
    const std::uint64_t stored_bytes = state.stored_block_bytes > 0
                                           ? state.stored_block_bytes
                                           : limits.bytes_per_append / limits.blocks_per_append;
    Span span;
    while (span.count < limits.blocks_per_append && next + span.count <= state.log.last().at.index
    ) {
        const BlockRef* block = state.log.held(next + span.count);
        if (block == nullptr && next + span.count >= state.log.first_cached()) {
            break;
        }
        const std::uint64_t bytes = block != nullptr ? block->bytes : stored_bytes;
        if (span.count > 0 && span.bytes + bytes > limits.bytes_per_append) {
            break;
        }
        span.bytes += bytes;
        ++span.count;
    }
    return span;
}

// Sends one message with the blocks from `next` on. It may be empty. Returns false if the follower
// needs a snapshot.
bool send_one(State& state, NodeId node, Progress& progress) {
    const Index next = progress.next();
    const auto prev = state.log.position(next - 1);
    if (!prev || (next < state.first_index && next <= state.log.last().at.index)) {
        need_snapshot(state, node, progress);
        return false;
    }
    const Span span = span_from(state, next);
    Append append = {
        .term = state.term,
        .prev = *prev,
        .prev_hash = {},
        .count = span.count,
        .commit = state.committed,
        .blocks = {},
    };
    if (const BlockRef* held = state.log.held(next - 1)) {
        append.prev_hash = held->hash;
    }
    progress.sent(next, span.count, span.bytes);
    state.send(node, std::move(append));
    return true;
}

void fill_window(State& state, NodeId node, Progress& progress) {
    while (progress.may_send(state.settings.limits)) {
        const bool has_more = progress.next() <= state.log.last().at.index;
        const bool must_probe = progress.mode() == Progress::Mode::probe;
        if ((!has_more && !must_probe) || !send_one(state, node, progress)) {
            return;
        }
    }
}

// Sends an empty append after everything that was sent. The follower refuses it if a message was
// lost. Sending all blocks again instead would overload a follower with a slow disk. For blocks
// that are no longer in memory there is no such probe, so they are sent again, but only after a
// while.
void probe_lost_block(State& state, NodeId node, Progress& progress) {
    if (progress.match() + 1 == progress.next()) {
        return;
    }
    const BlockRef* prev = state.log.held(progress.next() - 1);
    if (prev == nullptr) {
        progress.retry_window();
        return;
    }
    state.send(
        node,
        Append{
            .term = state.term,
            .prev = prev->at,
            .prev_hash = prev->hash,
            .count = 0,
            .commit = state.committed,
            .blocks = {},
        }
    );
}

void send_heartbeat(State& state, NodeId node, Progress& progress) {
    const Index commit = std::min(progress.match(), state.committed);
    progress.set_sent_commit(commit);
    state.send(node, Heartbeat{.term = state.term, .commit = commit, .read = state.reads.number()});
}

Index reached(const State& state, NodeId node) {
    if (node == state.settings.self) {
        return state.durable.index();
    }
    const auto progress = state.progress.find(node);
    return progress == state.progress.end() ? 0 : progress->second.match();
}

// The progress of the follower that answered. Null if the answer is from another term or from an
// unknown node. An answer with a later term ends this leadership.
Progress* progress_of(State& state, NodeId from, Term term) {
    if (term > state.term) {
        become_follower(state, term, 0);
        return nullptr;
    }
    const auto found = state.progress.find(from);
    if (!state.leads() || term < state.term || found == state.progress.end()) {
        return nullptr;
    }
    found->second.heard();
    return &found->second;
}

// Only a learner that is close behind the leader may become a voter. A majority must be able to
// continue as soon as the block is appended.
bool may_become_voter(const State& state, NodeId node) {
    if (node == state.settings.self || is_voter(state.membership(), node)) {
        return true;
    }
    const auto progress = state.progress.find(node);
    return progress != state.progress.end() && progress->second.is_caught_up();
}

void seal_membership(State& state, Membership next) {
    next.number = state.membership().number + 1;
    state.sealing = BlockRequest{
        .slot =
            {
                .at = {.term = state.term, .index = state.log.last().at.index + 1},
                .prev = state.log.last().hash,
                .membership = next.number,
            },
        .kind = Kind::membership,
        .membership = std::move(next),
    };
    state.ready.seal = state.sealing;
}

}  // namespace

void sync_progress(State& state) {
    // Keep sending to removed nodes until the change is committed, so that they learn of it and
    // stop campaigning.
    std::erase_if(state.progress, [&](const auto& entry) {
        return !is_member(state.membership(), entry.first) &&
               !is_member(state.memberships.committed(), entry.first);
    });
    for (const NodeId node : members_of(state.membership())) {
        if (node != state.settings.self) {
            state.progress.try_emplace(
                node, state.log.last().at.index + 1, state.incarnations[node]
            );
        }
    }
}

void send_appends(State& state) {
    for (auto& [node, progress] : state.progress) {
        fill_window(state, node, progress);
    }
}

void send_heartbeats(State& state) {
    for (auto& [node, progress] : state.progress) {
        send_heartbeat(state, node, progress);
    }
}

void append_as_leader(State& state, const BlockRef& block) {
    if (state.first_of_term == 0) {
        state.first_of_term = block.at.index;
    }
    state.append(block);
    state.uncommitted_bytes += block.bytes;
    if (block.membership) {
        sync_progress(state);
    }
    send_appends(state);
}

void commit_up_to(State& state, Index index) {
    const Index target = std::min(index, state.log.last().at.index);
    if (target <= state.committed) {
        return;
    }
    if (state.leads()) {
        for (Index i = state.committed + 1; i <= target; ++i) {
            const std::uint32_t bytes =
                // `uncommitted_bytes` counts only blocks of this term.
                i >= state.first_of_term ? state.log.held(i)->bytes : 0;
            state.uncommitted_bytes -= bytes;
        }
        state.commit_advanced = true;
    }
    state.committed = target;
    const std::uint64_t before = state.memberships.committed().number;
    state.memberships.commit(target);
    if (state.leads() && state.memberships.committed().number != before) {
        send_heartbeats(state);
        sync_progress(state);
    }
}

void advance_leader_commit(State& state) {
    if (!state.leads() || state.first_of_term == 0) {
        return;
    }
    const Index index =
        quorum_index(state.membership(), [&](NodeId node) { return reached(state, node); });
    // Blocks of older terms are not committed by counting copies. They are committed together with
    // a block of this term.
    if (index >= state.first_of_term && index > state.committed) {
        commit_up_to(state, index);
        advance_membership(state);
    }
}

void step_append_reply(State& state, NodeId from, const AppendReply& message) {
    Progress* of = progress_of(state, from, message.term);
    if (of == nullptr) {
        return;
    }
    Progress& progress = *of;
    if (!message.accepted) {
        if (message.hint == Position{}) {
            progress.deferred(message.index);
            return;
        }
        const Position meet = state.log.find_conflict_by_term(message.hint);
        if (!progress.refused(message.index, meet.index)) {
            return;
        }
    } else if (message.index > state.log.last().at.index) {
        state.notice(NoticeKind::absurd_message, from);
        return;
    } else if (progress.accepted(message.index)) {
        advance_leader_commit(state);
    }
    // The commit may have changed the membership.
    if (const auto still = state.progress.find(from); still != state.progress.end()) {
        fill_window(state, from, still->second);
        // Tells the follower about blocks that were committed before it had them.
        const bool is_news =
            std::min(still->second.match(), state.committed) > still->second.sent_commit();
        if (message.accepted && is_news && !state.commit_advanced) {
            send_heartbeat(state, from, still->second);
        }
        continue_transfer(state);
    }
}

void step_heartbeat_reply(State& state, NodeId from, const HeartbeatReply& message) {
    Progress* of = progress_of(state, from, message.term);
    if (of == nullptr) {
        return;
    }
    Progress& progress = *of;
    progress.ack_read(message.read);
    if (message.commit + 1 >= state.first_index) {
        progress.has_snapshot(message.commit);
    } else if (progress.mode() == Progress::Mode::snapshot) {
        state.ready.snapshots.push_back(from);  // the last offer may be lost
    }
    // A follower that cannot take blocks, for example because it waits for a snapshot, is not
    // close, however short the log is.
    const bool takes_blocks = progress.mode() == Progress::Mode::replicate;
    const Index behind = state.log.last().at.index - progress.match();
    progress.count_round(takes_blocks && behind <= caught_up_blocks);
    if (progress.mode() == Progress::Mode::probe) {
        progress.retry_probe();
    } else if (takes_blocks && progress.take_stalled()) {
        probe_lost_block(state, from, progress);
    }
    fill_window(state, from, progress);
}

bool enter_joint(State& state, const Membership& target) {
    const bool ready = state.has_committed_in_term() && !state.memberships.has_uncommitted() &&
                       !state.membership().is_joint() && !state.sealing && state.transferee == 0;
    const bool known = std::ranges::all_of(target.voters, [&](NodeId node) {
        return may_become_voter(state, node);
    });
    if (!ready || !known || target.is_joint() || !is_well_formed(target)) {
        return false;
    }
    Membership joint = target;
    joint.old_voters = state.membership().voters;
    seal_membership(state, std::move(joint));
    return true;
}

void advance_membership(State& state) {
    const bool settled = state.committed >= state.memberships.active_from();
    if (!state.has_committed_in_term() || !settled || state.sealing) {
        return;
    }
    if (state.membership().is_joint()) {
        Membership last = state.membership();
        last.old_voters.clear();
        seal_membership(state, std::move(last));
    } else if (!is_voter(state.membership(), state.settings.self)) {
        begin_transfer_to_best(state);
    }
}

}  // namespace tanji::consensus
