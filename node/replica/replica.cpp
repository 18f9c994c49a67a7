#include "node/replica/replica.h"

#include "ledger/history/horizon.h"
#include "ledger/state/execution/parsed_command.h"

#include <algorithm>
#include <cassert>
#include <ranges>
#include <utility>

#include <fmt/ranges.h>

namespace tanji::node {
namespace {

constexpr std::uint64_t messages_per_read = 8;

constexpr TimeMs overdue_ms = 5'000;

// Larger blocks indicate load, under which durability notices would cost throughput.
constexpr std::size_t announced_commands_max = 8;

// These decide when a leader builds the next block.

constexpr TimeMs due_check_ms = 1'000;
constexpr TimeMs busy_ms = 100;
constexpr TimeMs certificate_wait_ms = 50;
constexpr consensus::Index unapplied_blocks_max = 16;

}  // namespace

Replica::Replica(
    ReplicaSettings settings,
    const consensus::RestoredState& restored,
    CosignerIdentity identity,
    const CosignedHead& last_cosigned,
    const Hash& ledger,
    const Ports& ports
)
    : settings_(std::move(settings)),
      ports_(ports),
      ledger_(ledger),
      log_key_(identity.log),
      raft_(settings_.raft, restored),
      tail_({
          .times = settings_.times,
          .last_header = settings_.last_header,
          .last_time = settings_.last_block_time,
      }),
      block_builder_(ledger, identity.log),
      admission_(settings_.max_skew_ms),
      ignored_leader_(settings_.ignore_leader_ms),
      certification_(settings_.certify, std::move(identity), last_cosigned, ports),
      membership_(settings_.membership_history, raft_, tail_, certification_.cosigner_set()),
      elections_({
          .self = settings_.raft.self,
          .ledger = ledger_,
          .log_key = log_key_,
          .raft = raft_,
          .tail = tail_,
          .cosigner_set = certification_.cosigner_set(),
          .ports = ports,
      }),
      forks_({
          .self = settings_.raft.self,
          .tick_ms = settings_.tick_ms,
          .raft = raft_,
          .tail = tail_,
          .cosigner_set = certification_.cosigner_set(),
          .elections = elections_,
          .ports = ports,
      }),
      known_rules_(settings_.raft.self, settings_.rules),
      clocks_(settings_.max_skew_ms),
      leader_watch_(
          {
              .self = settings_.raft.self,
              .tick_ms = settings_.tick_ms,
              .election_ms = settings_.tick_ms * settings_.raft.election_ticks,
          },
          raft_,
          forwarding_,
          reading_,
          certification_,
          ports
      ),
      last_block_time_(settings_.last_block_time),
      term_(restored.term),
      disk_(settings_.raft.election_ticks) {
    const consensus::Term ceiling = clocks_.term_ceiling(ports_.clock.now_ms());
    raft_.set_term_ceiling(ceiling);
    if (term_ > ceiling) {
        ports_.observer.peer_event(
            0,
            "term.too_high",
            "this node's term is above the Unix time in microseconds, so nodes with lower terms "
            "drop its messages. If the clock is right, replace this node, or found a successor "
            "if the others are not a majority"
        );
    }
    // The consensus layer forgets at a restart that this node was removed. The ledger remembers.
    if (membership_.has_removed(settings_.raft.self)) {
        quarantine(Quarantine::removed, "this node was removed");
    }
}

void Replica::tick() {
    const TimeMs now = ports_.clock.now_ms();
    waiters_.expire(now);
    forwarding_.expire(now);
    reading_.expire(now);
    watch_for_forks();
    if (is_quarantined()) {
        return;
    }
    if (clocks_.tick(now)) {
        on_clock_check(now);
    }
    if (clocks_.should_compare(now)) {
        ports_.clock.others_reached(now - clocks_.offset(now).value_or(0));
    }
    disk_.tick(raft_.status().role == consensus::Role::leader, raft_.in_leader_lease());
    const bool is_stopped = !blocked_.empty() && blocked_code_ == ErrorCode::stopped_at_block;
    const bool may_lead = may_lead_ && !draining_ && !is_stopped && disk_.may_lead(is_sole_voter());
    const consensus::Status status = raft_.status();
    const auto uncommitted =
        status.last.index > status.committed ? std::optional(tail_.last_time()) : std::nullopt;
    raft_.set_electable(may_lead && !clocks_.is_off() && !clocks_.is_behind_log(uncommitted, now));
    raft_.set_term_ceiling(clocks_.term_ceiling(now));
    raft_.tick();
    // Voters wait before they cosign a block that is ahead of their clocks.
    const bool is_ahead = last_block_time_ > now + settings_.max_skew_ms;
    leader_watch_.tick(
        accepts_blocks(disk_.space()),
        settings_.certify.interval_ms + (is_ahead ? FutureBlockWait::ahead_timeout_ms : 0)
    );
    if (!draining_) {
        membership_.begin_next_step(now);
    }
    certification_.tick(raft_.status().fit);
    if (!blocked_.empty()) {
        // The ledger will read them from the disk. Otherwise a long wait would fill the memory.
        tail_.applied(std::min(status.committed, status.durable));
    }
}

void Replica::watch_for_forks() {
    if (quarantine_ == Quarantine::removed || quarantine_ == Quarantine::succeeded) {
        return;
    }
    forks_.tick(certification_.floor(), certification_.certified_size());
    if (const auto& fork = forks_.fork(); fork && fork->repair == Fork::Repair::replace_this_node) {
        quarantine(
            Quarantine::conflict,
            fmt::format("most voters have other blocks after block {}", fork->last_common)
        );
    }
}

void Replica::set_blocked(std::string why, ErrorCode code) {
    if (why.empty() != blocked_.empty()) {
        disk_.set_waiting(!why.empty());
    }
    blocked_ = std::move(why);
    blocked_code_ = code;
}

void Replica::on_clock_check(TimeMs now) {
    if (!clocks_.is_off()) {
        ports_.observer.peer_event(0, "clock.right", "this node's clock agrees with the others'");
        return;
    }
    const TimeMs ahead = clocks_.offset(now).value_or(0);
    ports_.observer.peer_event(
        0,
        "clock.off",
        fmt::format(
            "this node's clock is {} ms {} those of the others, so the node does not lead and is "
            "not ready: repair time synchronisation",
            std::max(ahead, -ahead),
            ahead > 0 ? "ahead of" : "behind"
        )
    );
}

bool Replica::is_sole_voter() const {
    const consensus::Membership membership = raft_.status().membership;
    return membership.voters.size() == 1 && membership.old_voters.empty();
}

void Replica::set_disk_space(DiskSpace space) {
    if (!disk_.set(space)) {
        return;
    }
    switch (space) {
        case DiskSpace::enough:
            ports_.observer.peer_event(0, "storage.room_again", "there is enough free space again");
            break;
        case DiskSpace::low:
            ports_.observer.peer_event(
                0,
                "storage.little_room",
                "free space is below storage.min_free_mb: another node should lead"
            );
            break;
        case DiskSpace::full:
            ports_.observer.peer_event(
                0,
                "storage.no_room",
                "the disk is nearly full: the node accepts no blocks, but still votes"
            );
            break;
    }
}

void Replica::wrote(consensus::Token token) {
    raft_.wrote(token);
}

void Replica::head_persisted(const CosignedHead& head) {
    certification_.head_persisted(head);
}

void Replica::applied(
    const ledger::Applied& applied,
    const ledger::DecodedBlock& block,
    std::optional<TimeMs> next_due
) {
    raft_.applied(applied.block);
    if (applied.membership_history) {
        membership_.applied(applied.membership_history);
        certification_.set_cosigners(
            cosigner_set_of(*applied.membership_history),
            to_consensus(applied.membership_history->newest().membership)
        );
    }
    if (applied.unauthorised) {
        unauthorised(block.header);
    }
    claim_ = {.block = applied.block, .size = applied.size, .root = applied.root};
    next_due_ = next_due;
    if (applied.block == awaited_.block) {
        awaited_.size = applied.size;
    }
    last_block_time_ = block.header.time_ms;
    if (!block.commands.empty()) {
        last_command_time_ = last_block_time_;
        leader_watch_.commands_applied();
    }
    ports_.clock.ledger_reached(last_block_time_);
    serial_queue_.executed_block(block.header.term);
    bool is_reported = false;  // once per block, because the evidence hashes all of it
    for (std::size_t i = 0; i < block.commands.size(); ++i) {
        const auto& command = block.commands[i];
        const bool never_sealed =
            !command || (!applied.outcomes[i] &&
                         applied.outcomes[i].error().code == ErrorCode::signature_invalid);
        if (never_sealed) {
            // The command itself may be valid, so the next leader gets it.
            if (!std::exchange(is_reported, true)) {
                leader_fault(block.header, i);
            }
        } else {
            const Waiters::Key key = {command->head.id, command->digest};
            serial_queue_.executed(key);
            forwarding_.finished(key);
            waiters_.finished(key, applied.outcomes[i], certification_.certified_size());
        }
    }
    tail_.applied(applied.block);
    certification_.applied(
        {.block = applied.block, .size = applied.size, .root = applied.root, .time_s = 0},
        block.header
    );
}

void Replica::certified(TreeSize size) {
    ports_.observer.certified(size, certification_.stored(size));
    waiters_.certified(size);
}

void Replica::carry_out(consensus::Ready ready) {
    for (const consensus::Notice& each : ready.notices) {
        if (each.what == consensus::NoticeKind::conflict ||
            each.what == consensus::NoticeKind::fork) {
            report_fork(each);  // while the block that will be truncated is still available
        }
    }
    if (ready.write) {
        write(*ready.write);
    }
    for (const consensus::Send& each : ready.sends) {
        send(each);
    }
    if (ready.seal && !membership_.hold(*ready.seal)) {
        seal(*ready.seal);
    }
    apply(ready.apply);
    for (const consensus::ReadState& read : ready.reads) {
        answer_read(read.ticket, read.index);
    }
    for (const consensus::ReadTicket ticket : ready.reads_dropped) {
        answer_read(ticket, 0);
    }
    for (const consensus::NodeId node : ready.snapshots) {
        ports_.wire.needs_snapshot(node);
    }
    for (const consensus::Notice& each : ready.notices) {
        notice(each);
    }
}

void Replica::write(const consensus::Write& write) {
    DiskWrite disk = {
        .token = write.token,
        .blocks = tail_.append(write.blocks),
        .hard_state = write.hard_state,
        .superblock = write.superblock,
    };
    for (const SealedBlockPtr& block : disk.blocks) {
        admission_.remember_leader(block->decoded.header);
    }
    ports_.disk.write(std::move(disk));
}

void Replica::send(const consensus::Send& send) {
    if (is_quarantined()) {
        return;  // also drops messages that were waiting for the disk
    }
    if (const auto* append = std::get_if<consensus::Append>(&send.message)) {
        send_blocks(send.to, *append);
        return;
    }
    RaftMessage raft_message;
    raft_message.message = send.message;
    if (auto* order = std::get_if<consensus::TimeoutNow>(&raft_message.message)) {
        sign_transfer(*order, ledger_, log_key_);
    }
    if (const auto* asks = std::get_if<consensus::PreVote>(&send.message)) {
        raft_message.last_header = tail_.header_at(asks->last);
    } else if (const auto* stands = std::get_if<consensus::Vote>(&send.message)) {
        raft_message.last_header = tail_.header_at(stands->last);
    }
    raft_message.clock = ports_.clock.now_ms();
    elections_.attach(send.to, raft_message);
    ports_.wire.send(send.to, std::move(raft_message));
}

// A follower that is close behind gets its blocks from memory. For others they are read from disk.
void Replica::send_blocks(consensus::NodeId to, const consensus::Append& append) {
    if (append.term != raft_.status().term) {
        return;  // another leader may have replaced these blocks meanwhile
    }
    std::vector<BlockBytes> blocks;
    for (std::uint64_t i = 1; i <= append.count; ++i) {
        BlockBytes bytes = tail_.bytes(append.prev.index + i);
        if (!bytes) {
            break;
        }
        blocks.push_back(std::move(bytes));
    }
    if (append.count == 0) {
        send_with_blocks(to, append, {});
        return;
    }
    if (blocks.size() == append.count) {
        send_chunked(to, append, blocks);
        return;
    }
    // Blocks that are not durable yet are requested again later.
    const consensus::Index durable = raft_.status().durable;
    if (durable <= append.prev.index) {
        return;
    }
    ports_.disk.read(
        append.prev.index + 1,
        std::min<std::uint64_t>(append.count, durable - append.prev.index),
        messages_per_read * settings_.raft.limits.bytes_per_append,
        [this, to, append](const std::vector<BlockBytes>& found) {
            if (append.term == raft_.status().term && !found.empty() && !is_quarantined()) {
                const auto size_of = [](const BlockBytes& block) { return block->size(); };
                raft_.read_blocks(std::ranges::max(found | std::views::transform(size_of)));
                send_chunked(to, append, found);
            }
        }
    );
}

// The blocks may be larger than the consensus layer expected, because it only knows the sizes of
// new ones. Then they take several messages.
void Replica::send_chunked(
    consensus::NodeId to, consensus::Append append, std::span<const BlockBytes> found
) {
    while (!found.empty()) {
        std::uint64_t bytes = 0;
        std::vector<BlockBytes> taken;
        while (taken.size() < found.size() &&
               (taken.empty() ||
                bytes + found[taken.size()]->size() <= settings_.raft.limits.bytes_per_append)) {
            bytes += found[taken.size()]->size();
            taken.push_back(found[taken.size()]);
        }
        found = found.subspan(taken.size());
        const auto last = ledger::decode_header(taken.back()->substr(0, ledger::header_bytes));
        assert(last.has_value());  // checked on arrival or at the start
        send_with_blocks(to, append, std::move(taken));
        append.prev = {.term = last->term, .index = last->index};
    }
}

void Replica::send_with_blocks(
    consensus::NodeId to, const consensus::Append& append, std::vector<BlockBytes> blocks
) {
    RaftMessage raft_message;
    consensus::Append message = append;
    message.count = blocks.size();
    if (!blocks.empty()) {
        const auto first = ledger::decode_header(blocks.front()->substr(0, ledger::header_bytes));
        assert(first.has_value());  // checked on arrival or at the start
        message.prev_hash = first->prev_hash.bytes;
    }
    raft_message.message = std::move(message);
    raft_message.blocks = std::move(blocks);
    raft_message.clock = ports_.clock.now_ms();
    elections_.attach(to, raft_message);
    ports_.wire.send(to, std::move(raft_message));
}

void Replica::apply(const consensus::ApplyRange& range) {
    for (consensus::Index index = range.first; index <= range.last; ++index) {
        ports_.applier.apply(index, tail_.unapplied(index));
    }
}

void Replica::answer_read(consensus::ReadTicket ticket, consensus::Index index) {
    if (const auto answer = reading_.answered(ticket, index)) {
        ports_.wire.send(answer->to, answer->reply);
    }
}

void Replica::run() {
    const TreeSize certified = certification_.certified_size();
    if (const auto final_block = membership_.release(certified, ports_.clock.now_ms())) {
        seal(*final_block);
    }
    for (;;) {
        raft_.cosigned(certification_.floor());
        forward_pending();
        propose_pending();
        consensus::Ready ready = raft_.take_ready();
        if (ready.empty()) {
            break;
        }
        carry_out(std::move(ready));
    }
    tail_.forget_offered();
    on_role_change();
    reading_.applied(raft_.status().applied);
    certify();
    if (certification_.is_halted() && !is_quarantined()) {
        quarantine_ = Quarantine::divergent;
    }
}

// A block is announced only after the one before it could get its round, because an announcement
// delays rounds.
void Replica::certify() {
    const TreeSize size = certification_.certified_size();
    certification_.run(
        awaited_.size > size || waiters_.wants_certificate(size) || membership_.is_holding()
    );
    if (is_quarantined()) {
        return;
    }
    if (role_ != consensus::Role::leader) {
        certification_.announced(leader_, raft_.announced());
    } else if (awaited_.is_small && awaited_.block == claim_.block + 1 &&
               raft_.announce(awaited_.block)) {
        certification_.announced(leader_, awaited_.block);
        carry_out(raft_.take_ready());
    }
}

void Replica::on_role_change() {
    const consensus::Status status = raft_.status();
    if (status.role == role_ && status.term == term_ && status.leader == leader_) {
        return;
    }
    const bool leads = status.role == consensus::Role::leader;
    if (leads != (role_ == consensus::Role::leader) || status.term != term_) {
        certification_.lead(leads);
    }
    if (!leads) {
        block_builder_.clear(
        );  // the nodes that accepted these commands send them to the next leader
        serial_queue_.clear();
    }
    role_ = status.role;
    term_ = status.term;
    leader_ = status.leader;
    ports_.observer.role_changed(status);
    if (leader_ != 0) {
        const auto early = std::exchange(early_cosign_requests_, {});
        if (const auto request = early.find(leader_); request != early.end()) {
            certification_.received(leader_, request->second);
        }
    }
}

Result<void> Replica::may_take() const {
    if (draining_) {
        return tanji::refuse(ErrorCode::draining, "the node is shutting down");
    }
    if (is_quarantined()) {
        return tanji::refuse(ErrorCode::quarantined, "this node is quarantined");
    }
    if (certification_.is_uncertifiable()) {
        return tanji::refuse(
            ErrorCode::uncertifiable, "the members disagree about the tree, so nothing is certified"
        );
    }
    if (!blocked_.empty()) {
        return tanji::refuse(blocked_code_, "{}", blocked_);
    }
    const bool leads = role_ == consensus::Role::leader;
    const std::size_t waiting = leads ? backlog_commands() : forwarding_.size();
    // Without a leader here, accepted commands wait in Forwarding.
    const std::uint64_t bytes = std::max(backlog_bytes(), forwarding_.bytes());
    if (waiting >= settings_.backlog_commands || bytes >= settings_.backlog_bytes) {
        return tanji::refuse(ErrorCode::overloaded, "{} commands are already waiting", waiting);
    }
    return {};
}

// A node that is low on disk still passes commands on: it takes the leader's blocks anyway.
Result<void> Replica::has_room() const {
    const bool passes_on = role_ != consensus::Role::leader && accepts_blocks(disk_.space());
    if (accepts_writes(disk_.space()) || passes_on) {
        return {};
    }
    return tanji::refuse(ErrorCode::storage_full, "this node is low on disk space");
}

// A node that does not know the new rules would take the command for a fault of the leader.
Result<void> Replica::may_activate(const ledger::ParsedCommand& command) const {
    const std::uint64_t rules = ledger::rules_activated_by(command);
    const auto lacking = known_rules_.lacking(rules, raft_.status().membership);
    if (rules == 0 || lacking.empty()) {
        return {};
    }
    return tanji::refuse(
        ErrorCode::rules_not_known,
        "nodes that have not said that they know rules {}: {}. Upgrade them first",
        rules,
        fmt::format("{}", fmt::join(lacking, ", "))
    );
}

void Replica::submit(std::shared_ptr<const ledger::ParsedCommand> command, Waiters::Waiter waiter) {
    // A client may send the same bytes twice. The second request then waits for the first one, even
    // when the node is overloaded or low on disk, because the command may well be executed. Other
    // bytes with the same id are proposed, too, and the ledger refuses them.
    const Waiters::Key key = {command->head.id, command->digest};
    if (auto known = may_activate(*command); !known) {
        waiter.done(refusal(known));
        return;
    }
    auto may = may_take();
    if (may) {
        may = has_room();
    }
    const bool may_come_again = !may && (may.error().code == ErrorCode::overloaded ||
                                         may.error().code == ErrorCode::storage_full);
    const bool waits_already = may_come_again && forwarding_.has(key);
    if (!may && !waits_already) {
        waiter.done(std::unexpected(may.error()));
        return;
    }
    awaited_.is_queued = awaited_.is_queued || waiter.until_certified;
    waiters_.add(key, std::move(waiter));
    forwarding_.add(std::move(command), ports_.clock.now_ms() + settings_.forward_ms);
}

void Replica::await_certificate(ledger::CommandOutcome outcome, Waiters::Waiter waiter) {
    waiters_.committed(std::move(outcome), std::move(waiter), certification_.certified_size());
}

void Replica::read(
    LinearizableReads::Granted granted, TimeMs deadline, LinearizableReads::Wanted wanted
) {
    reading_.add(std::move(granted), deadline, wanted);
}

bool Replica::transfer_to(consensus::NodeId to) {
    return raft_.transfer_to(to);
}

std::size_t Replica::overdue() const {
    return forwarding_.due_by(ports_.clock.now_ms() + settings_.forward_ms - overdue_ms);
}

void Replica::abandon() {
    waiters_.abandon();
    reading_.expire(INT64_MAX);
}

// Without new commands, empty blocks still let holds end and batches lapse. They also keep ledger
// time within max_step_ms of the clock. What was too much for the last block goes on at once,
// or after the pause of pruning. While commands arrive, their blocks do the pruning.
bool Replica::is_time_for_empty_block(TimeMs now) const {
    if (time_frozen_) {
        return false;
    }
    const TimeMs pause = now < last_command_time_ + busy_ms ? 0 : ledger::pruning_pause_ms;
    const bool is_late =
        next_due_ && *next_due_ <= std::clamp(now, last_block_time_, last_block_time_ + pause);
    const bool due = next_due_ && *next_due_ <= now && now >= last_block_time_ + due_check_ms;
    return is_late || due || now >= last_block_time_ + settings_.max_step_ms;
}

// Whether clients wait for the certificate of the last block, and it should come soon. A negative
// difference means that this node's clock was set back.
bool Replica::expects_certificate(TimeMs now) const {
    const TimeMs since_block = now - last_block_time_;
    const TreeSize size = certification_.certified_size();
    const bool is_awaited = awaited_.block == claim_.block && awaited_.size > size;
    return since_block >= 0 && since_block < certificate_wait_ms &&
           (is_awaited || waiters_.wants_certificate(size));
}

// Proposes a command at once if all blocks before it are applied, and certified if a client waits
// for that. Otherwise commands are collected for the next block, because a block costs all nodes as
// much as ten commands.
void Replica::propose_pending() {
    const auto slot = raft_.open_slot();
    if (!slot || !accepts_blocks(disk_.space())) {
        return;
    }
    const consensus::Status status = raft_.status();
    if (status.last.index - status.applied >= unapplied_blocks_max) {
        // The ledger has to catch up first, so that the number of unapplied blocks stays limited.
        return;
    }
    const bool disk_idle = status.durable == status.last.index;
    const bool caught_up = status.applied == status.last.index;
    const TimeMs now = ports_.clock.now_ms();
    const bool is_quiet = disk_idle && caught_up;
    const bool commands = !block_builder_.empty() &&
                          (block_builder_.is_full() || (is_quiet && !expects_certificate(now)));
    const bool empty = is_quiet && is_time_for_empty_block(now);
    if (commands || empty) {
        seal({.slot = *slot, .kind = consensus::Kind::commands, .membership = {}});
    }
}

// After a long idle period, ledger time advances in steps. Until it has caught up, blocks have no
// commands, because a command is judged by the time of its block.
void Replica::seal(const consensus::BlockRequest& request) {
    // Ledger time must not fall when this clock was set back or is behind the last leader's.
    const TimeMs last = tail_.last_time();
    // A joint block keeps the time, too. This process may have been paused since it began the step,
    // and a later block would abandon the decision that it carries out.
    const bool keeps_time = time_frozen_ || (request.membership && request.membership->is_joint());
    const TimeMs now = keeps_time ? last : std::max(ports_.clock.now_ms(), last);
    const bool has_rested = now > last + due_check_ms;
    const TimeMs time = has_rested ? std::max(ports_.applier.time_of_next(now), last) : now;
    SealedBlockPtr block = block_builder_.seal(
        request,
        time,
        claim_,
        time < now ? BlockBuilder::Takes::nothing : BlockBuilder::Takes::waiting
    );
    ports_.observer.sealed(block->decoded.commands.size(), block->bytes->size());
    const consensus::BlockRef ref = block->ref;
    if (awaited_.is_queued && !block->decoded.commands.empty()) {
        awaited_.is_queued = backlog_commands() > 0;
        awaited_.block = ref.at.index;
        awaited_.is_small = block->decoded.commands.size() <= announced_commands_max;
    }
    // Stored before it is proposed, because the next step already sends it.
    tail_.offer(std::move(block));
    const bool proposed = raft_.propose(ref);
    assert(proposed);
    (void)proposed;
}

}  // namespace tanji::node
