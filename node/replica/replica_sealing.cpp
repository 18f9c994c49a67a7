// When a leader makes the next block.
#include "node/replica/replica.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace tanji::node {
namespace {

constexpr ledger::TimeMs due_check_ms = 1'000;
constexpr ledger::TimeMs certificate_wait_ms = 50;
constexpr consensus::Index unapplied_blocks_max = 16;

}  // namespace

// Without new commands, empty blocks still let holds end and batches lapse. They also keep ledger
// time within max_step_ms of the clock. What was too much for the last block goes on at once.
bool Replica::is_time_for_empty_block(ledger::TimeMs now) const {
    if (holds_time_) {
        return false;
    }
    const bool is_late = next_due_ && *next_due_ <= last_block_time_;
    const bool due = next_due_ && *next_due_ <= now && now >= last_block_time_ + due_check_ms;
    return is_late || due || now >= last_block_time_ + settings_.max_step_ms;
}

// Whether clients wait for the certificate of the last block, and it should come soon. A negative
// difference means that this node's clock was set back.
bool Replica::expects_certificate(ledger::TimeMs now) const {
    const ledger::TimeMs since_block = now - last_block_time_;
    return since_block >= 0 && since_block < certificate_wait_ms &&
           waiters_.wants_certificate(certification_.certified_size());
}

// Seals a command at once if all blocks before it are applied, and certified if a client waits for
// that. Otherwise commands are collected for the next block, because a block costs all nodes as
// much as ten commands.
void Replica::seal_what_waits() {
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
    const ledger::TimeMs now = ports_.clock.now_ms();
    const bool is_quiet = disk_idle && caught_up;
    const bool commands =
        !sealer_.empty() && (sealer_.is_full() || (is_quiet && !expects_certificate(now)));
    const bool empty = is_quiet && is_time_for_empty_block(now);
    if (commands || empty) {
        seal({.slot = *slot, .kind = consensus::Kind::commands, .membership = {}});
    }
}

// After a long rest, ledger time goes on in steps. Until it has caught up, blocks have no commands,
// because a command is judged by the time of its block.
void Replica::seal(const consensus::SealRequest& request) {
    // Ledger time must not fall when this clock was set back or is behind the last leader's.
    const ledger::TimeMs last = tail_.last_time();
    // A joint block keeps the time, too. This process may have been paused since it began the step,
    // and a later block would abandon the decision that it carries out.
    const bool keeps_time = holds_time_ || (request.membership && request.membership->is_joint());
    const ledger::TimeMs now = keeps_time ? last : std::max(ports_.clock.now_ms(), last);
    const bool has_rested = now > last + due_check_ms;
    const ledger::TimeMs time = has_rested ? std::max(ports_.applier.time_of_next(now), last) : now;
    SealedBlockPtr block = sealer_.seal(
        request, time, claim_, time < now ? Sealer::Takes::nothing : Sealer::Takes::waiting
    );
    ports_.observer.sealed(block->decoded.commands.size(), block->bytes->size());
    const consensus::BlockRef ref = block->ref;
    // Stored before it is proposed, because the next step already sends it.
    tail_.offer(std::move(block));
    const bool proposed = raft_.propose(ref);
    assert(proposed);
    (void)proposed;
}

}  // namespace tanji::node
