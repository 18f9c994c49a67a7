// The part of Replica (replica.h) that handles other nodes: it validates Raft messages, forwards
// commands and reads to the leader, and accepts or rejects forwarded commands. It also reacts to
// faulty peers. It fences one whose disk was rolled back, records evidence of equivocation, and
// quarantines this node when enough voters contradict it.

#include "ledger/base/json.h"
#include "ledger/state/execution/guards.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/verify/audit/leader_fault.h"
#include "node/replica/forwarding.h"
#include "node/replica/replica.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

template <typename... Handlers>
struct Overloaded : Handlers... {
    using Handlers::operator()...;
};

// The leader took all commands of the message but those that it lists.
constexpr std::string_view some_refused = "refused";
// It could not read or verify some, which may change with the next blocks.
constexpr std::string_view not_verified = "not_verified";
constexpr std::size_t refusals_max = 64;  // for one message; the others come again
// How long the client of a refused command waits where the refusal may end by itself: another node
// may take over from the leader, or send it missing records.
constexpr TimeMs refusal_may_end_ms = 2'000;

RefusedCommand refused_command(std::size_t command_index, const Error& why) {
    return {
        .command_index = static_cast<std::uint32_t>(command_index),
        .code = std::string(name_of(why.code)),
        .detail = why.detail,
        .pointer = why.pointer,
        .reason = why.reason,
        .pattern = why.pattern,
        .values = why.values,
    };
}

// The texts go into this node's own JSON reply.
bool is_unicode(const RefusedCommand& refused) {
    JsonWriter out;
    out.open_array().string(refused.detail).string(refused.pointer);
    out.string(refused.reason).string(refused.pattern);
    for (const std::string& value : refused.values) {
        out.string(value);
    }
    return parse_json(out.close_array().take()).has_value();
}

// Empty if the leader did not refuse this command, or for a reason that this program does not know.
std::optional<Error> refusal_at(const ForwardReply& reply, std::uint32_t command_index) {
    const auto found =
        std::ranges::find(reply.refused, command_index, &RefusedCommand::command_index);
    const auto code = found == reply.refused.end() ? std::nullopt : error_code_of(found->code);
    if (!code) {
        return std::nullopt;
    }
    Error why;
    why.code = *code;
    if (!is_unicode(*found)) {
        why.detail = "the leader refuses this command";
        return why;
    }
    why.detail = found->detail;
    why.pointer = found->pointer;
    why.reason = found->reason;
    why.pattern = found->pattern;
    why.values = found->values;
    return why;
}

bool is_about_differences(const PeerMessage& message) {
    return std::holds_alternative<RootQuery>(message) ||
           std::holds_alternative<LeafQuery>(message) ||
           std::holds_alternative<HistoryQuery>(message) ||
           std::holds_alternative<HistoryReply>(message) ||
           std::holds_alternative<ForkReport>(message);
}

// REQUIRES: the command came back.
bool may_still_end(const Forwarding& forwarding, const Waiters::Key& command, TimeMs now) {
    return !has_passed(forwarding.refused_since(command), refusal_may_end_ms, now);
}

}  // namespace

void Replica::joined(
    consensus::NodeId peer, consensus::Incarnation incarnation, consensus::Position marked
) {
    // A new process has a superblock below what the previous one acknowledged in this term. So an
    // older copy of its disk was restored, and a majority may depend on blocks that it lost.
    if (incarnation > met_[peer]) {
        const auto acknowledged = raft_.matches();
        const auto match = acknowledged.find(peer);
        const bool is_below = match != acknowledged.end() && marked.index < match->second;
        // A superblock of a newer term proves nothing, because a later leader may have truncated
        // those blocks.
        if (is_below && marked.term <= raft_.status().term) {
            ports_.observer.peer_event(
                peer,
                "rolled_back",
                fmt::format(
                    "its mark names block {}, but it acknowledged block {}",
                    marked.index,
                    match->second
                )
            );
            ports_.wire.fence_peer(peer, incarnation);
            return;
        }
        met_[peer] = incarnation;
    }
    raft_.peer_joined(peer, incarnation);
    certification_.greet(peer);
}

void Replica::received(
    consensus::NodeId from,
    consensus::Incarnation incarnation,
    const RaftMessage& raft_message,
    const Admitted<std::vector<SealedBlockPtr>>& admitted
) {
    if (is_quarantined() || !elections_.admit(from, raft_message)) {
        return;
    }
    const TimeMs now = ports_.clock.now_ms();
    consensus::Message message = raft_message.message;
    if (auto* append = std::get_if<consensus::Append>(&message)) {
        if (!admit_blocks(from, *append, admitted, now)) {
            return;
        }
    } else if (!admitted) {
        ports_.observer.peer_event(from, admitted.error().code, admitted.error().message);
        return;
    }
    const bool is_heartbeat = std::holds_alternative<consensus::Heartbeat>(message);
    const bool has_clock =
        is_heartbeat || std::holds_alternative<consensus::HeartbeatReply>(message);
    if (has_clock) {
        compare_clock(from, raft_message.clock, now);
    }
    // Only after its clock was heard: the leader may be right, and this node may keep an old time.
    if (is_heartbeat && ignored_leader_.is(from, consensus::term_of(message), now)) {
        return;
    }
    const consensus::Term term = consensus::term_of(message);
    const bool is_higher = term > term_ && term > raft_.status().term;
    raft_.step(from, incarnation, message);
    if (is_higher && raft_.status().term == term) {
        ports_.observer.term_raised(from);
    }
}

// A follower normally hears only the leader's clock. If that differs, the other voters decide which
// of the two is wrong.
void Replica::compare_clock(consensus::NodeId from, TimeMs theirs, TimeMs now) {
    const consensus::Status status = raft_.status();
    if (from != status.leader && !consensus::is_member(status.membership, from)) {
        return;
    }
    clocks_.heard(from, theirs, now);
    if (status.role != consensus::Role::leader && clocks_.should_ask_others(from, now)) {
        leader_watch_.tell_voters(status, TimeQuery{});
    }
}

// Puts the blocks into the message that the consensus layer may see. False if it must not see the
// message at all.
bool Replica::admit_blocks(
    consensus::NodeId from,
    consensus::Append& append,
    const Admitted<std::vector<SealedBlockPtr>>& admitted,
    TimeMs now
) {
    if (append.count > 0 && !accepts_blocks(disk_.space())) {
        refuse(from, append);  // the leader is not at fault, so its heartbeats still count
        return false;
    }
    const auto before = tail_.time_of(append.prev.index, append.prev_hash);
    Admitted<void> good = {};
    if (admitted) {
        good = admission_.check(append, *admitted, before, raft_.status().term, now);
    } else {
        good = std::unexpected(admitted.error());
    }
    if (good) {
        good = membership_.check_numbers(append, *admitted);
    }
    if (good && before && !admitted->empty()) {
        // A learner has not checked the time of the previous block either.
        const bool is_checked = admitted->back()->decoded.header.time_ms == *before &&
                                consensus::is_voter(raft_.status().membership, settings_.raft.self);
        if (!is_checked) {
            good = check_time_quorum(from, *admitted, now);
        }
    }
    if (!good) {
        ports_.observer.peer_event(from, good.error().code, good.error().message);
        if (good.error().headers) {
            ports_.observer.evidence(*good.error().headers);
            raft_.fence_term(append.term);
        }
        refuse(from, append);
        ignored_leader_.ignore(from, append.term, now);
        return false;
    }
    // The time of the previous block is unknown here, so these blocks could not be compared with
    // it. The consensus layer gets none of them.
    if (!before) {
        return true;
    }
    for (std::size_t i = 0; i < admitted->size(); ++i) {
        const SealedBlockPtr& block = (*admitted)[i];
        if (!membership_.may_follow(*block, append, std::span(*admitted).first(i))) {
            // A new leader may need this node to commit the decision behind an older joint block.
            // That block's leader had applied the decision, and its header says how far.
            if (block->decoded.membership && block->ref.at.term < append.term) {
                append.commit = std::max(append.commit, block->decoded.header.claim_index);
            }
            break;
        }
        append.blocks.push_back(block->ref);
        tail_.offer(block);
    }
    // Blocks that cannot be checked yet come again after a later heartbeat. If the blocks before
    // them are not committed here, the node still acknowledges those.
    const consensus::Index covered = std::min(append.commit, append.prev.index);
    if (append.blocks.empty() && append.count > 0 && covered <= raft_.status().committed) {
        refuse(from, append);
        return false;
    }
    append.count = append.blocks.size();
    return true;
}

// Asks the other voters if it refuses, so an honest leader's next attempt succeeds. A learner's
// copy commits nothing, and the voters that it knows may have left. So it checks only from the
// message on that makes it a voter.
Admitted<void> Replica::check_time_quorum(
    consensus::NodeId from, const std::vector<SealedBlockPtr>& blocks, TimeMs now
) {
    const consensus::NodeId self = settings_.raft.self;
    consensus::Membership membership = raft_.status().membership;
    // These blocks may replace the uncommitted ones that remove this node.
    if (!consensus::is_voter(membership, self)) {
        if (const auto committed = raft_.held(raft_.status().committed)) {
            const auto in_force = raft_.memberships_until(consensus::id_of(*committed));
            membership = in_force.empty() ? membership : in_force.back();
        }
    }
    for (const SealedBlockPtr& block : blocks) {
        if (block->ref.membership && !consensus::is_voter(membership, self)) {
            membership = *block->ref.membership;  // may_follow() refuses an undecided one
        }
    }
    // This node no longer talks to the voters that a proven membership has replaced.
    if (const auto proven = ports_.wire.proven_memberships();
        proven && proven->newest().membership.number > membership.number &&
        consensus::is_voter(membership, self)) {
        membership = to_consensus(proven->newest().membership);
    }
    const TimeMs time = blocks.back()->decoded.header.time_ms;
    if (!consensus::is_voter(membership, self) ||
        time_quorum_.allow(time, from, membership.voters, now)) {
        return {};
    }
    for (const consensus::NodeId voter : membership.voters) {
        if (voter != self && voter != from) {
            ports_.wire.send(voter, TimeQuery{});
        }
    }
    return std::unexpected(AdmissionError{
        .code = "time_ahead",
        .message = "its blocks are ahead of this node's clock, and too few other voters have "
                   "confirmed their time",
    });
}

// Refuses the append without a hint, so the leader probes again, at most once per tick.
void Replica::refuse(consensus::NodeId from, const consensus::Append& append) {
    const consensus::Status status = raft_.status();
    if (append.term != status.term) {
        return;
    }
    RaftMessage raft_message;
    raft_message.message = consensus::AppendReply{
        .term = status.term,
        .accepted = false,
        .index = append.prev.index,
        .hint = {},
        .conflict = false,
    };
    ports_.wire.send(from, std::move(raft_message));
}

void Replica::received(consensus::NodeId from, const PeerMessage& message) {
    if (is_quarantined() && !is_about_differences(message)) {
        return;
    }
    std::visit(
        Overloaded{
            [&](const ForwardReply& reply) {
                if (from == raft_.status().leader) {  // only the leader decides about commands
                    leader_refused(reply);
                }
            },
            [&](const Complaint& complaint) {
                certification_.greet(from);  // the leader may withhold certificates from that node
                leader_watch_.received(from, complaint);
            },
            [&](const TimeQuery&) {
                const consensus::Status status = raft_.status();
                if (!status.fit) {
                    return;  // it has lost blocks, so it cannot tell
                }
                TimeReply reply = {.clock = ports_.clock.now_ms()};
                // A learner has not checked that time. Raft names the block, because the tail may
                // still end with one that this burst has replaced.
                const auto last = raft_.held(status.last.index);
                if (last && consensus::is_voter(status.membership, settings_.raft.self)) {
                    reply.last_block = tail_.time_of(last->at.index, last->hash).value_or(0);
                }
                ports_.wire.send(from, reply);
            },
            [&](const TimeReply& reply) {
                const TimeMs now = ports_.clock.now_ms();
                time_quorum_.heard(from, reply, now);
                if (clocks_.expects_answers(now) &&
                    consensus::is_voter(raft_.status().membership, from)) {
                    clocks_.heard(from, reply.clock, now);
                }
            },
            [&](const ReadIndex& read) {
                if (raft_.status().role == consensus::Role::leader) {
                    raft_.request_read_index(reading_.remote(from, read.request));
                } else {
                    leader_watch_.adopt(from, read);
                }
            },
            [&](const ReadIndexReply& reply) {
                if (from == raft_.status().leader || reading_.is_overdue()) {
                    reading_.heard(reply);
                }
            },
            [&](const CosignRequest& request) {
                if (from == raft_.status().leader) {
                    certification_.received(from, request);
                } else {
                    early_cosign_requests_[from] = request;
                }
            },
            [&](const LeaderQuery& query) {
                elections_.received(from, query);
                certification_.greet(from);
            },
            // Other parts of the node handle the rest, outside the event loop.
            [&](const auto& other) {
                if constexpr (requires { certification_.received(from, other); }) {
                    certification_.received(from, other);
                }
                if constexpr (requires { elections_.received(from, other); }) {
                    elections_.received(from, other);
                }
                if constexpr (requires { forks_.received(from, other); }) {
                    forks_.received(from, other);
                }
            },
        },
        message
    );
}

void Replica::notice(const consensus::Notice& notice) {
    switch (notice.what) {
        case consensus::NoticeKind::role:
        case consensus::NoticeKind::membership:
            break;  // see on_role_change(); memberships are reported when the ledger applies them
        case consensus::NoticeKind::conflict:
            contradicted(notice);
            break;
        case consensus::NoticeKind::fork:
            break;  // already reported in carry_out()
        case consensus::NoticeKind::two_leaders:
            ports_.observer.peer_event(notice.from, "two_leaders", "two nodes lead one term");
            break;
        case consensus::NoticeKind::absurd_message:
            ports_.observer.peer_event(
                notice.from,
                "absurd_message",
                "a term, index or membership that no honest node sends"
            );
            ports_.wire.disconnect_peer(notice.from);
            break;
        case consensus::NoticeKind::term_too_high:
            ports_.observer.peer_event(
                notice.from, "term.too_high", "its term is above the Unix time in microseconds"
            );
            break;
        case consensus::NoticeKind::recovered:
            ports_.observer.peer_event(
                0, "storage.recovered", "the marked block was found again, or was never committed"
            );
            break;
        case consensus::NoticeKind::removed:
            quarantine(Quarantine::removed, "this node was removed");
            break;
    }
}

// Quarantines this node when enough voters contradict it. It counts distinct voters, not terms,
// because one member can claim any number of terms.
void Replica::contradicted(const consensus::Notice& notice) {
    const consensus::Status status = raft_.status();
    const std::vector<consensus::NodeId>& voters = status.membership.voters;
    if (std::ranges::find(voters, notice.from) == voters.end()) {
        return;
    }
    conflicts_.insert(notice.from);
    const std::size_t others = voters.size() - 1;
    const std::size_t liars_and_one = others / 3 + 1;
    const std::size_t needed = std::min(others, std::max<std::size_t>(2, liars_and_one));
    if (conflicts_.size() >= needed) {
        quarantine(
            Quarantine::conflict,
            fmt::format("{} voters contradict block {} of this node", needed, notice.own.at.index)
        );
    }
}

// The leader proposed a command that no honest leader proposes. This node acknowledges nothing more
// in that term and does not cosign that leader's tree heads.
void Replica::leader_fault(const ledger::BlockHeader& header, std::size_t command) {
    for (const CosignVoter& voter : certification_.cosigner_set().voters) {
        if (key_id(voter.log.key) == header.leader) {
            if (header.term == raft_.status().term) {  // a leader of an older term no longer leads
                certification_.fault_of(voter.log.key);
            }
            ports_.observer.peer_event(
                voter.node,
                "leader.fault",
                fmt::format(
                    "command {} of block {} is one that no honest leader seals",
                    command,
                    header.index
                )
            );
        }
    }
    raft_.fence_term(header.term);
    if (const BlockBytes block = tail_.bytes(header.index)) {
        // The keys of command signers are left out. A signature that only they can check is
        // refused, but it is no proof against the leader.
        const auto fault = ledger::find_leader_fault(
            *block,
            static_cast<std::uint32_t>(command),
            [](const KeyId&) -> std::optional<PublicKey> { return std::nullopt; }
        );
        if (fault) {
            ports_.observer.evidence(*fault);
        }
    }
}

// A committed block introduced a membership that no decision allows. All nodes apply the same
// blocks, so the leader lied and a majority accepted it.
void Replica::unauthorised(const ledger::BlockHeader& header) {
    for (const CosignVoter& voter : certification_.cosigner_set().voters) {
        if (key_id(voter.log.key) == header.leader) {
            certification_.fault_of(voter.log.key);
        }
    }
    raft_.fence_term(header.term);
    quarantine(
        Quarantine::unauthorised_membership,
        fmt::format(
            "block {} introduces membership {}, which nobody decided",
            header.index,
            header.membership
        )
    );
}

// Two different blocks have the same index. If one key signed both, the evidence proves it.
void Replica::report_fork(const consensus::Notice& notice) {
    ports_.observer.peer_event(
        notice.from,
        notice.what == consensus::NoticeKind::fork ? "block.fork" : "block.conflict",
        fmt::format(
            "block {} of term {} differs from this node's block",
            notice.other.at.index,
            notice.other.at.term
        )
    );
    const auto first = tail_.header_of(notice.own);
    const auto second = tail_.header_of(notice.other);
    if (!first || !second) {
        return;
    }
    ports_.observer.evidence(ledger::fork_between(*first, *second));
}

void Replica::quarantine(Quarantine reason, const std::string& message) {
    if (quarantine_ == Quarantine::none) {
        quarantine_ = reason;
        ports_.observer.quarantined(reason, message);
    }
}

void Replica::enqueue_command(std::shared_ptr<const ledger::ParsedCommand> command) {
    if (ledger::is_exclusive(*command)) {
        serial_queue_.add(std::move(command));
    } else {
        block_builder_.add(std::move(command));
    }
}

// Admits the next exclusive command. Another node that has taken a refused one sends it again, and
// its client gets the answer then.
void Replica::drain_serial_queue() {
    while (auto command = serial_queue_.take(raft_.status().term)) {
        const Waiters::Key key = {command->head.id, command->digest};
        auto good = ports_.applier.check_guards(*command, ports_.clock.now_ms());
        if (good) {
            serial_queue_.set_in_flight(key);
            block_builder_.add(std::move(command));
        } else if (forwarding_.has(key)) {
            reject_forwarded(key, good.error());
        }
    }
}

// Sends waiting commands and reads to the current leader, which may be this node.
void Replica::forward_pending() {
    const consensus::Status status = raft_.status();
    if (status.role == consensus::Role::leader) {
        for (auto& command : forwarding_.due_here(status.term)) {
            enqueue_command(std::move(command));
        }
        drain_serial_queue();
        for (const consensus::ReadTicket ticket : reading_.pending_local_reads()) {
            raft_.request_read_index(ticket);
        }
        return;
    }
    if (status.leader == 0) {
        return;
    }
    const TimeMs now = ports_.clock.now_ms();
    const bool is_awaited = awaited_.is_queued;
    for (Forward& forward : forwarding_.due(status.term, now)) {
        forward.awaited = is_awaited;
        awaited_.is_queued = false;
        ports_.wire.send(status.leader, std::move(forward));
    }
    if (const auto question = reading_.next_read_index_request(status.leader, now)) {
        ports_.wire.send(status.leader, *question);
        if (reading_.is_overdue()) {
            leader_watch_.tell_voters(status, *question);
        }
    }
}

void Replica::received(
    consensus::NodeId from, const Forward& forward, const std::vector<Forwarded>& commands
) {
    const consensus::Status status = raft_.status();
    ForwardReply reply = {.request = forward.request, .code = {}, .leader = status.leader};
    if (status.role != consensus::Role::leader) {
        reply.code = "not_leader";
    } else if (auto may = may_take(); !may) {
        reply.code = name_of(may.error().code);
    } else if (!accepts_writes(disk_.space())) {
        reply.code = name_of(ErrorCode::storage_full);
    } else {
        take(commands, reply);
        awaited_.is_queued = awaited_.is_queued || forward.awaited;
    }
    if (!reply.code.empty()) {
        ports_.wire.send(from, std::move(reply));
    }
}

void Replica::received_overdue(consensus::NodeId from, const Forwarded& overdue) {
    if (overdue.command && !overdue.refusal && may_take() && has_room()) {
        leader_watch_.adopt(from, overdue.command);
    }
}

void Replica::take(const std::vector<Forwarded>& commands, ForwardReply& reply) {
    // Earlier leaders may have proposed a refused command. This one has to know first.
    const bool knows = serial_queue_.has_seen_all(raft_.status().term);
    for (std::size_t command_index = 0; command_index < commands.size(); ++command_index) {
        const auto& [command, refusal] = commands[command_index];
        if (!command) {
            reply.code = not_verified;
            continue;
        }
        const Status may = refusal ? Status(std::unexpected(*refusal)) : may_activate(*command);
        if (may) {
            enqueue_command(command);
        } else if (!knows || reply.refused.size() == refusals_max) {
            reply.code = not_verified;
        } else if (!has_taken({command->head.id, command->digest})) {
            reply.refused.push_back(refused_command(command_index, may.error()));
        }
    }
    if (reply.code.empty() && !reply.refused.empty()) {
        reply.code = some_refused;
    }
}

// Whether the command came before and has no outcome yet.
bool Replica::has_taken(const Waiters::Key& command) const {
    if (block_builder_.has(command.id, command.digest) || serial_queue_.has(command)) {
        return true;
    }
    const auto is_it = [&](const auto& each) {
        return each && each->head.id == command.id && each->digest == command.digest;
    };
    const consensus::Index last = raft_.status().last.index;
    for (consensus::Index index = claim_.block + 1; index <= last; ++index) {
        const SealedBlockPtr block = tail_.unapplied(index);
        if (!block || std::ranges::any_of(block->decoded.commands, is_it)) {
            return true;
        }
    }
    return false;
}

void Replica::leader_refused(const ForwardReply& reply) {
    const TimeMs now = ports_.clock.now_ms();
    for (const auto& [command, command_index] : forwarding_.of(reply.request)) {
        const bool is_refused =
            error_code_of(reply.code) ||
            std::ranges::count(reply.refused, command_index, &RefusedCommand::command_index) > 0;
        // Another leader would not help if this node is low on disk, too.
        const bool is_common =
            reply.code == name_of(ErrorCode::storage_full) && !accepts_writes(disk_.space());
        const auto why = refusal_at(reply, command_index);
        const std::string_view code = why ? name_of(why->code) : std::string_view(reply.code);
        if (is_refused && !leader_watch_.accept_refusal(command, code) && (why || !is_common)) {
            forwarding_.mark_returned(command, now);
        } else if (why) {
            forwarding_.mark_returned(command, now);
            if (why->code == ErrorCode::records_missing &&
                may_still_end(forwarding_, command, now)) {
                forwarding_.retry_soon(command, now);
            } else {
                reject_forwarded(command, *why);
            }
        } else if (reply.code == not_verified) {
            forwarding_.retry_soon(command, now);
        } else if (reply.code != some_refused) {
            forwarding_.mark_returned(command, now);
            leader_refused(command, reply.code);
        }
    }
}

// The leader took none of the commands. The next one may, so the client hears of it only after a
// while, and only if no earlier leader may have the command.
void Replica::leader_refused(const Waiters::Key& command, std::string_view code) {
    const TimeMs now = ports_.clock.now_ms();
    const auto known = error_code_of(code);
    const bool is_final =
        known && (*known == ErrorCode::overloaded || !may_still_end(forwarding_, command, now));
    if (!is_final || forwarding_.may_be_accepted(command)) {
        forwarding_.retry_soon(command, now);
        return;
    }
    const std::string_view why =
        *known == ErrorCode::overloaded     ? "too many commands are waiting at the leader"
        : *known == ErrorCode::storage_full ? "the leader is low on disk space"
                                            : "the leader takes no commands now";
    Error refusal;
    refusal.code = *known;
    refusal.detail = why;
    reject_forwarded(command, refusal);
}

void Replica::reject_forwarded(const Waiters::Key& command, const Error& why) {
    if (forwarding_.is_shared(command)) {
        return;  // it may still be executed, so its client keeps waiting
    }
    forwarding_.finished(command);
    waiters_.finished(command, std::unexpected(why), certification_.certified_size());
}

}  // namespace tanji::node
