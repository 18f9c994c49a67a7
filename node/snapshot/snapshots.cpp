#include "node/snapshot/snapshots.h"

#include "ledger/erasure/erased_history.h"
#include "ledger/governance/membership.h"
#include "ledger/log/block.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/schema.h"
#include "node/replica/forwarding.h"

#include <algorithm>
#include <chrono>
#include <thread>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

constexpr std::size_t waiting_max = 64;
constexpr TimeMs offer_again_ms = 1'000;

}  // namespace

Snapshots::Snapshots(Dependencies parts)
    : dependencies_(std::move(parts)),
      folder_(dependencies_.folder),
      cosigner_set_(dependencies_.cosigner_set),
      fetch_({
          .self = dependencies_.self,
          .cosigner_set = cosigner_set_,
          .folder = folder_,
          .every_blocks = dependencies_.every_blocks,
          .send = dependencies_.send,
          .alarm =
              [this](consensus::NodeId peer, std::string_view event, const std::string& message) {
                  if (event == "snapshot.bad_chunk") {
                      dependencies_.metrics.add(Counter::snapshot_bad_chunks_total);
                  }
                  dependencies_.log(true, event, peer, message);
              },
          .took_chunk = [this] { dependencies_.metrics.add(Counter::snapshot_chunks_total); },
          .unknown_membership = [this](
                                    consensus::NodeId from, const ManifestReply& offer
                                ) { alliance_.offered(from, offer, dependencies_.clock.now_ms()); },
          .has_room = dependencies_.has_room,
      }),
      alliance_({
          .genesis = dependencies_.genesis,
          .send = dependencies_.send,
          .peers = dependencies_.peers,
          .alarm = [this](
                       consensus::NodeId peer, std::string_view event, const std::string& message
                   ) { dependencies_.log(true, event, peer, message); },
          .learned =
              [this](
                  consensus::NodeId from, const AllianceHistory& history, const ManifestReply& offer
              ) { learn(from, history, offer); },
          .pinned = &cosigner_set_.pinned,
          .confirmation = dependencies_.confirmation,
      }),
      shared_({
          .self = dependencies_.self,
          .cosigner_set = cosigner_set_,
          .send = dependencies_.send,
          .kept = [this] { return folder_.kept(); },
      }) {
    if (const auto kept = folder_.kept(); !kept.empty()) {
        dependencies_.metrics.set(Gauge::snapshot_block, static_cast<double>(kept.front().block));
        state_bytes_ = kept.front().bytes;
        writing_.post([this, newest = kept.front()] { dependencies_.made(newest); });
    }
}

PurgeCycle Snapshots::cycle() const {
    return {
        .is_large = is_large(),
        .is_alone = !are_shared(),
        .may_decline = fault().empty(),
    };
}

// A snapshot with an unreadable header counts as old, so the next request replaces it.
std::vector<SnapshotPoint> Snapshots::kept_points(TreeSize certified) const {
    std::vector<SnapshotPoint> points;
    for (const ledger::SnapshotManifest& manifest : folder_.kept()) {
        const auto header = ledger::decode_header(folder_.header(manifest.block).value_or(""));
        points.push_back({
            .block = manifest.block,
            .time = header ? header->time_ms : 0,
            .is_certified = manifest.size <= certified,
            .is_shared = manifest.block <= shared_.newest_confirmed(),
        });
    }
    return points;
}

bool Snapshots::skips_regular(const ledger::Reader& at) const {
    const auto head = ledger::load<ledger::Head>(at, ledger::schema::head());
    const auto before = ledger::load<ledger::BlockRow>(
        at, ledger::schema::block(head->block - dependencies_.every_blocks)
    );
    return before && schedule().skips(head->block, head->time, before->time) && fault().empty() &&
           are_shared();
}

bool Snapshots::wants(const ledger::Reader& at, SnapshotOccasion occasion) {
    std::vector<SnapshotPoint> own;
    {
        const std::lock_guard lock(mutex_);
        own = kept_points(0);
        if (pending_) {
            own.push_back(*pending_);
        }
    }
    const bool is_regular = occasion.is_regular;
    occasion.is_regular = is_regular && !skips_regular(at);
    const bool writes = cycle().writes(at, occasion, own);
    if (is_regular && !writes) {
        writing_.post([this] { allow_pruning(); });
    }
    return writes;
}

void Snapshots::due(std::shared_ptr<const ledger::Reader> at) {
    const std::uint64_t number = ++newest_due_;
    const auto head = ledger::load<ledger::Head>(*at, ledger::schema::head());
    {
        const std::lock_guard lock(mutex_);
        pending_ = SnapshotPoint{.block = head->block, .time = head->time};
    }
    writing_.post([this, number, at = std::move(at)]() mutable {
        if (!stopping_ && number == newest_due_) {  // otherwise a newer one is already waiting
            make(*at);
        }
        at.reset();
        if (const std::lock_guard lock(mutex_); number == newest_due_) {
            pending_.reset();
        }
        allow_pruning();
    });
}

void Snapshots::make(const ledger::Reader& at) {
    const auto head = ledger::load<ledger::Head>(at, ledger::schema::head());
    const auto all = folder_.kept();
    const bool is_kept = std::ranges::any_of(all, [&](const ledger::SnapshotManifest& manifest) {
        return head && manifest.block == head->block;
    });
    if (is_kept) {
        return;  // the block was applied again after a crash
    }
    if (!dependencies_.has_room(all.empty() ? 0 : 2 * folder_.bytes_on_disk(all.front().block))) {
        note_fault("the disk has too little free space for it");
        return;
    }
    dependencies_.log(false, "snapshot.started", 0, fmt::format("block {}", head->block));
    const auto begun = std::chrono::steady_clock::now();
    const std::uint64_t membership = ledger::read_membership_history(at).newest().membership.number;
    // The flush comes after the writing. Until then, a crash lets the node apply this block again.
    const auto made = folder_.make(
        at,
        dependencies_.blocks,
        membership,
        [this] { return !stopping_; },
        [this] { return certified_on_disk(); }
    );
    if (!made) {
        note_fault(made.error().detail);
        return;
    }
    if (!*made) {
        if (!stopping_) {
            log_missing(at, *head);
        }
        return;
    }
    state_bytes_ = (*made)->bytes;
    exchange_.post([this] { shared_.ask_at_next_tick(); });
    note_fault({});
    dependencies_.note_missing({}, (*made)->block);
    const auto took = std::chrono::duration_cast<std::chrono::milliseconds>(
        std::chrono::steady_clock::now() - begun
    );
    dependencies_.metrics.set(Gauge::snapshot_block, static_cast<double>((*made)->block));
    dependencies_.log(
        false,
        "snapshot.written",
        0,
        fmt::format(
            "block {}, {} bytes in {} chunks, manifest {}, {} ms",
            (*made)->block,
            (*made)->bytes,
            (*made)->chunks,
            digest_of(**made).hex(),
            took.count()
        )
    );
    dependencies_.made(**made);
}

void Snapshots::log_missing(const ledger::Reader& at, const ledger::Head& head) {
    const auto missing =
        ledger::find_missing(at, dependencies_.blocks, ledger::batches_in_use(at, head.time));
    note_fault(
        missing.empty() ? "blocks that it needs were pruned meanwhile"
                        : "it needs " + to_message(missing.front())
    );
    dependencies_.note_missing(missing, head.block);
}

void Snapshots::scrub(const SnapshotFolder::Rest& rest) {
    for (std::string& damage : folder_.find_damage(rest)) {
        note_fault(std::move(damage), "snapshot.unreadable");
    }
}

void Snapshots::note_fault(std::string why, std::string_view event) {
    if (!why.empty()) {
        dependencies_.log(true, event, 0, why);
    }
    dependencies_.metrics.set(Gauge::snapshot_failed, why.empty() ? 0 : 1);
    const std::lock_guard lock(mutex_);
    fault_ = std::move(why);
}

std::string Snapshots::fault() const {
    const std::lock_guard lock(mutex_);
    return fault_;
}

// How many leaves are certified, also after a crash. An older snapshot goes only for such a
// certificate, or a crash of all nodes could leave none that they can offer. Flushes at most once
// for each snapshot.
TreeSize Snapshots::certified_on_disk() {
    const auto certificate = dependencies_.view()->certificate();
    const auto is_newly_covered = [&](const ledger::SnapshotManifest& manifest) {
        return certified_on_disk_ < manifest.size && manifest.size <= certificate->size;
    };
    if (!certificate || std::ranges::none_of(folder_.kept(), is_newly_covered)) {
        return certified_on_disk_;
    }
    const auto flushed = std::make_shared<std::atomic<bool>>(false);
    dependencies_.flush([flushed] { *flushed = true; });
    while (!*flushed && !stopping_) {
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    if (*flushed) {
        certified_on_disk_ = certificate->size;
    }
    return certified_on_disk_;
}

// Allows pruning up to the oldest retained snapshot, because a node that installs it continues with
// the next block.
void Snapshots::allow_pruning() {
    if (stopping_) {
        return;
    }
    const BlockIndex cutoff = drop_old_state();
    const auto view = dependencies_.view();
    const auto certificate = view->certificate();
    const auto kept = folder_.kept();
    // A purge may leave only one.
    const bool are_enough =
        kept.size() > 1 || (cutoff > 0 && !kept.empty() && kept.back().block > cutoff);
    const bool is_certified = are_enough && certificate && certificate->size >= kept.back().size;
    // A ledger that is being made again from older blocks still needs them.
    if (is_certified && view->head().block > kept.back().block) {
        // If only this node skips none, a new node takes an older snapshot from the others, and
        // needs the blocks after it.
        const BlockIndex last = kept.back().block;
        const bool is_alone = is_large() ? last > shared_.newest_confirmed()
                                         : schedule().stride() > 1 && !are_shared();
        const BlockIndex erased = is_large() ? cutoff : ledger::erased_until(*view);
        dependencies_.may_prune((is_alone ? std::min(last, erased) : last) + 1);
    }
}

// Deletes the snapshots up to the cut-off, and returns it.
BlockIndex Snapshots::drop_old_state() {
    const auto view = dependencies_.view();
    const auto certificate = view->certificate();
    const auto kept = kept_points(certificate ? certificate->size : 0);
    // Neither a halted ledger nor a clock that is behind may delay a purge.
    const TimeMs now = std::max(dependencies_.clock.now_ms(), view->head().time);
    const BlockIndex cutoff = cycle().cutoff(*view, kept, now);
    if (cutoff > 0 && kept.back().block <= cutoff) {
        if (const auto dropped = folder_.drop_until(cutoff, certified_on_disk()); !dropped) {
            dependencies_.log(true, "snapshot.not_dropped", 0, dropped.error().detail);
        }
    }
    return cutoff;
}

void Snapshots::drop_erased(BlockIndex gone) {
    if (writing_.waiting() >= waiting_max) {
        return;  // a snapshot can take hours, and the caller asks again
    }
    writing_.post([this, gone] {
        if (stopping_) {
            return;
        }
        drop_old_state();
        const BlockIndex block = oldest();
        if (block > 0 && ledger::erased_until(*dependencies_.view(), block - 1) > gone) {
            allow_pruning();
        }
    });
}

BlockIndex Snapshots::oldest() const {
    const auto kept = folder_.kept();
    return kept.empty() ? 0 : kept.back().block;
}

void Snapshots::wanted_by(consensus::NodeId node) {
    if (exchange_.waiting() < waiting_max) {
        exchange_.post([this, node] { offer(node); });
    }
}

void Snapshots::prove_voters(consensus::NodeId from, std::string note) {
    if (exchange_.waiting() < waiting_max) {
        exchange_.post([this, from, note = std::move(note)] {
            if (!is_certified_by(note, cosigner_set_)) {
                alliance_.certified(from, note, dependencies_.clock.now_ms());
            }
        });
    }
}

// Offers the newest snapshot that a certificate covers.
void Snapshots::offer(consensus::NodeId node) {
    const TimeMs now = dependencies_.clock.now_ms();
    if (!has_passed(offered_[node], offer_again_ms, now)) {
        return;
    }
    offered_[node] = now;
    const auto view = dependencies_.view();
    for (const ledger::SnapshotManifest& manifest : folder_.kept()) {
        if (auto offer = offer_of(folder_, manifest, *view)) {
            dependencies_.send(node, std::move(*offer));
            return;
        }
    }
    dependencies_.log(true, "snapshot.none_to_offer", node, "it needs blocks that are pruned here");
}

bool Snapshots::heard(consensus::NodeId from, PeerMessage message) {
    if (exchange_.waiting() >= waiting_max) {
        return false;
    }
    exchange_.post([this, from, message = std::move(message)] { take(from, message); });
    return true;
}

void Snapshots::take(consensus::NodeId from, const PeerMessage& message) {
    const TimeMs now = dependencies_.clock.now_ms();
    if (const auto* query = std::get_if<ManifestQuery>(&message)) {
        answer(from, *query);
    } else if (const auto* wanted = std::get_if<FetchChunk>(&message)) {
        answer(from, *wanted);
    } else if (const auto* offered = std::get_if<ManifestReply>(&message)) {
        shared_.received(from, *offered);
        fetch_.received(from, *offered, dependencies_.view()->head().block, now);
    } else if (const auto* chunk = std::get_if<Chunk>(&message)) {
        fetch_.received(from, *chunk, now);
    } else if (const auto* asked = std::get_if<AllianceQuery>(&message)) {
        dependencies_.send(from, alliance_page(*dependencies_.view(), *asked));
    } else if (const auto* page = std::get_if<AllianceReply>(&message)) {
        alliance_.received(from, *page, now);
        if (const auto view = dependencies_.view();
            page->size == handovers_only && view->certificate()) {
            if (const auto rows = missing_handovers(*view, *page); !rows.empty()) {
                dependencies_.store_handovers(rows);
            }
        }
    }
    note_wait();
    check_complete();
}

void Snapshots::answer(consensus::NodeId from, const ManifestQuery& query) {
    const auto view = dependencies_.view();
    const auto kept = folder_.kept();
    for (const ledger::SnapshotManifest& manifest : kept) {
        if (manifest.block == query.block) {
            if (auto offer = offer_of(folder_, manifest, *view)) {
                dependencies_.send(from, std::move(*offer));
                return;
            }
        }
    }
    dependencies_.send(
        from,
        ManifestReply{.block = query.block, .manifest = {}, .header = {}, .note = {}, .path = {}}
    );
    // The leader may offer a snapshot that most voters skipped, and their next one may be a week
    // away. So they name those that they have. A node that asks about its own ignores older ones.
    const bool may_differ = schedule().stride() > 1 || ledger::erased_until(*view) > 0;
    if (may_differ && !kept.empty() && kept.front().block < query.block) {
        for (const ledger::SnapshotManifest& manifest : kept) {
            if (auto offer = offer_of(folder_, manifest, *view)) {
                dependencies_.send(from, std::move(*offer));
            }
        }
    }
}

void Snapshots::answer(consensus::NodeId from, const FetchChunk& wanted) {
    Chunk chunk = {.digest = wanted.digest, .number = wanted.number, .bytes = {}, .path = {}};
    for (const ledger::SnapshotManifest& manifest : folder_.kept()) {
        if (digest_of(manifest) != wanted.digest) {
            continue;
        }
        auto piece = folder_.piece(manifest, wanted.number);
        if (piece) {
            // A frame of incompressible bytes is larger than a message may be.
            chunk.is_compressed =
                !piece->frame.empty() && piece->frame.size() < piece->bytes.size();
            chunk.bytes = std::move(chunk.is_compressed ? piece->frame : piece->bytes);
            chunk.path = std::move(piece->path);
        } else {
            dependencies_.log(true, "snapshot.unreadable", 0, piece.error().detail);
        }
    }
    dependencies_.send(from, std::move(chunk));
}

void Snapshots::follow(CosignerSet cosigner_set) {
    exchange_.post([this, cosigner_set = std::move(cosigner_set)]() mutable {
        if (cosigner_set.membership >= cosigner_set_.membership) {
            cosigner_set_ = std::move(cosigner_set);
        }
    });
}

void Snapshots::learn(
    consensus::NodeId from, const AllianceHistory& history, const ManifestReply& offer
) {
    // The ledger may have applied a newer membership meanwhile.
    if (CosignerSet proven = cosigner_set_of(history.membership_history());
        proven.membership > cosigner_set_.membership) {
        cosigner_set_ = std::move(proven);
    }
    dependencies_.learned(from, history);
    if (!offer.manifest.empty()) {
        const BlockIndex applied = dependencies_.view()->head().block;
        fetch_.received(from, offer, applied, dependencies_.clock.now_ms());
    }
}

bool Snapshots::can_offer() const {
    const auto certificate = dependencies_.view()->certificate();
    return std::ranges::any_of(folder_.kept(), [&](const ledger::SnapshotManifest& manifest) {
        return certificate && certificate->size >= manifest.size;
    });
}

std::string Snapshots::waits_for() const {
    const std::lock_guard lock(mutex_);
    return waits_for_;
}

void Snapshots::note_wait() {
    std::string now = fetch_.waits_for();
    if (now.empty()) {
        now = alliance_.waits_for();
    }
    const std::lock_guard lock(mutex_);
    waits_for_ = std::move(now);
}

void Snapshots::tick() {
    if (exchange_.waiting() < waiting_max) {
        exchange_.post([this] {
            const TimeMs now = dependencies_.clock.now_ms();
            fetch_.tick(dependencies_.view()->head().block, now);
            alliance_.tick(now);
            shared_.tick(now);
            if (const auto query =
                    handovers_.due(*dependencies_.view(), cosigner_set_.membership, now)) {
                for (const consensus::NodeId peer : dependencies_.peers()) {
                    dependencies_.send(peer, *query);
                }
            }
            note_wait();
            check_complete();
            dependencies_.every_second();
        });
    }
}

// With a small state, the blocks may have been applied here before the snapshot was complete.
void Snapshots::check_complete() {
    if (asked_for_restart_ || !fetch_.is_whole()) {
        return;
    }
    fetch_.passed(dependencies_.view()->head().block);
    if (fetch_.is_whole()) {
        asked_for_restart_ = true;
        dependencies_.log(
            false, "snapshot.whole", 0, "every chunk is here: the node restarts with it"
        );
        dependencies_.wants_restart();
    }
}

void Snapshots::stop() {
    stopping_ = true;
    exchange_.stop();
    writing_.stop();
}

}  // namespace tanji::node
