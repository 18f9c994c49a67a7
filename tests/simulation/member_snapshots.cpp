#include "ledger/erasure/erased_history.h"
#include "ledger/governance/membership.h"
#include "ledger/log/checkpoint.h"
#include "ledger/snapshot/stored_records.h"
#include "ledger/state/store/schema.h"
#include "node/snapshot/alliance_history.h"
#include "node/snapshot/offer.h"
#include "node/snapshot/purge_cycle.h"
#include "tests/simulation/member.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

// Snapshots from the view of the event loop and the log: states appear after some time, blocks are
// pruned, and a process starts again after both. With Weather::whole_snapshots the ledger writes
// and loads them, and the node checks what it is offered. How a node fetches chunks from several
// others is tested with the real folder (tests/node, snapshot.sh).
namespace tanji::simulation {

// Makes the snapshots that the node's own PurgeCycle chooses. Certificates
// are left out, because they differ between nodes. Blocks that are applied again after a crash make
// no second snapshot.
void Member::keep_snapshot(const ledger::Applied& applied, TimeMs time_before) {
    const Index block = applied.block;
    const std::uint64_t every = world_.weather.snapshot_every;
    const auto is_it = [block](const SnapshotPtr& each) { return each->block == block; };
    const node::SnapshotOccasion occasion = {
        .is_requested = applied.erased.wants_snapshot,
        .is_regular = every != 0 && block % every == 0,
        .begins_day = head().time / ms_per_day != time_before / ms_per_day,
    };
    std::vector<node::SnapshotPoint> own;
    for (const SnapshotPtr& each : snapshots_) {
        own.push_back({.block = each->block, .time = each->time});
    }
    const node::PurgeCycle cycle = {.is_large = world_.weather.purge_cycle};
    const bool is_due = every != 0 && cycle.writes(store_, occasion, own);
    if (!is_due || std::ranges::any_of(snapshots_, is_it)) {
        if (occasion.begins_day) {
            drop_erased();
        }
        return;
    }
    if (const SnapshotPtr taken = take_snapshot()) {
        snapshots_.push_back(taken);
        std::ranges::sort(snapshots_, {}, [](const SnapshotPtr& each) { return each->block; });
        drop_old_snapshots();
        trace(snapshots_text());
    } else {
        complaint_ = fmt::format("no snapshot of block {}: blocks that it needs are pruned", block);
        ask_for_records();
    }
    if (may_prune()) {
        prune();
    }
}

void Member::ask_for_records() {
    const auto blocks = [this](BlockIndex index) { return block(index); };
    give_back(ledger::find_missing(store_, blocks, ledger::batches_in_use(store_, head().time)));
}

// As Snapshots::certified_on_disk: a snapshot goes only for a certificate that outlasts a crash.
void Member::flush_certificate() {
    if (world_.weather.whole_snapshots) {
        store_.flush();
    }
}

// As SnapshotFolder::drop_old.
void Member::drop_old_snapshots() {
    const auto certificate = ledger_->view()->certificate();
    const auto can_be_offered = [&](const SnapshotPtr& each) {
        return !world_.weather.whole_snapshots ||
               (certificate && each->manifest.size <= certificate->size);
    };
    while (snapshots_.size() > 2) {
        if (can_be_offered(snapshots_.at(1))) {
            flush_certificate();
            snapshots_.pop_front();
        } else if (snapshots_.size() > 3) {
            snapshots_.erase(snapshots_.begin() + 1);
        } else {
            return;
        }
    }
}

Index Member::purge_cutoff() const {
    if (!world_.weather.whole_snapshots) {
        return 0;
    }
    const std::set<Index> certified = certified_snapshots();
    std::vector<node::SnapshotPoint> kept;
    for (const SnapshotPtr& each : snapshots_) {
        kept.insert(kept.begin(), {each->block, each->time, certified.contains(each->block)});
    }
    const node::PurgeCycle cycle = {.is_large = world_.weather.purge_cycle};
    return cycle.cutoff(store_, kept, head().time);
}

// As Snapshots::drop_erased.
void Member::drop_erased() {
    const Index cutoff = purge_cutoff();
    if (cutoff == 0 || oldest_state() > cutoff) {
        return;
    }
    if (std::erase_if(snapshots_, [&](const auto& each) { return each->block <= cutoff; }) > 0) {
        flush_certificate();
    }
    if (may_prune()) {
        prune();
    }
}

std::string Member::snapshots_text() const {
    const auto certificate = ledger_->view()->certificate();
    std::string text =
        fmt::format("certified: {} leaves, snapshots:", certificate ? certificate->size : 0);
    for (const SnapshotPtr& each : snapshots_) {
        text += fmt::format(" block {} ({} leaves)", each->block, each->manifest.size);
    }
    return text;
}

Index Member::oldest_state() const {
    return snapshots_.empty() ? disk_.first() : std::min(disk_.first(), snapshots_.front()->block);
}

std::set<Index> Member::certified_snapshots() const {
    const auto certificate = ledger_->view()->certificate();
    std::set<Index> blocks;
    for (const SnapshotPtr& each : snapshots_) {
        if (certificate && each->manifest.size <= certificate->size) {
            blocks.insert(each->block);
        }
    }
    return blocks;
}

SnapshotPtr Member::take_snapshot() const {
    auto taken = std::make_shared<SimSnapshot>();
    taken->block = head().block;
    taken->time = head().time;
    if (world_.weather.whole_snapshots) {
        const auto manifest = ledger::write_snapshot(
            store_,
            [this](BlockIndex index) { return block(index); },
            ledger::read_membership_history(store_).newest().membership.number,
            [&](ByteView chunk) {
                taken->chunks.emplace_back(chunk);
                return true;
            }
        );
        if (!manifest) {
            return nullptr;
        }
        taken->manifest = *manifest;
    } else {
        taken->values = store_.values();
        std::erase_if(taken->values, [](const auto& row) {
            return row.first.starts_with(ledger::schema::all_certificates);
        });
    }
    const auto& blocks = disk_.blocks();
    taken->blocks.assign(
        blocks.begin(), blocks.begin() + static_cast<std::ptrdiff_t>(taken->block)
    );
    return taken;
}

// Like Snapshots::allow_pruning.
bool Member::may_prune() const {
    if (snapshots_.empty()) {
        return false;
    }
    const SimSnapshot& oldest = *snapshots_.front();
    const bool is_certified =
        !world_.weather.whole_snapshots || replica_->certified_size() >= oldest.manifest.size;
    // A purge may leave only one.
    const bool are_enough = snapshots_.size() > 1 || purge_cutoff() > 0;
    return are_enough && oldest.block < head().block && is_certified && can_be_joined();
}

// Like Node::Parts::prune: without block 1, new nodes need the decisions to follow from genesis.
bool Member::can_be_joined() const {
    return !world_.weather.whole_snapshots || disk_.first() > 1 ||
           node::alliance_history(*ledger_->view(), head().size, world_.alliance.genesis());
}

// Deletes old blocks by the rule of Node::Parts::prune.
void Member::prune() {
    post(0, [this] {
        in_loop([this](node::Replica& replica) {
            const std::uint64_t keep = world_.weather.keep_blocks;
            const Index last = replica.status().durable;
            const auto behind_end = [&](std::uint64_t count) {
                return last > count ? last - count + 1 : 1;
            };
            Index from = std::min(snapshots_.front()->block + 1, behind_end(keep));
            for (const auto& [node, match] : replica.matches()) {
                from = std::min(from, std::max(match + 1, behind_end(2 * keep)));
            }
            // Blocks with what people have erased go in any case.
            if (world_.weather.whole_snapshots) {
                const Index erased = ledger::erased_until(store_);
                from = std::max(from, std::min(snapshots_.front()->block, erased) + 1);
            }
            if (from > disk_.first()) {
                const auto missing = ledger::retain_records(
                    store_, [this](BlockIndex index) { return block(index); }, from, head().time
                );
                if (!missing.empty()) {  // they are pruned after the next snapshot instead
                    give_back(ledger::batches_at(store_, missing));
                    return;
                }
                store_.flush();
                disk_.prune(from);
                replica.set_first_index(from);
                trace(fmt::format("keeps blocks from {} on", from));
            }
        });
    });
}

void Member::needs_snapshot(NodeId node) {
    if (snapshots_.empty() || !world_.offer) {
        return;
    }
    if (!world_.weather.whole_snapshots) {
        world_.offer(node_, node, snapshots_.back());
        return;
    }
    const Micros now = world_.timeline.now();
    if (offered_[node] > 0 && now < offered_[node] + 3 * second) {
        return;
    }
    offered_[node] = now;
    // The newest one that a certificate covers, as Snapshots::offer.
    const auto view = ledger_->view();
    trace(fmt::format("n{} needs a snapshot; {}", node, snapshots_text()));
    for (auto each = snapshots_.rbegin(); each != snapshots_.rend(); ++each) {
        const Bytes header = (*each)->blocks.back()->substr(0, ledger::header_bytes);
        if (const auto reply = node::offer_of((*each)->manifest, header, *view)) {
            auto offer = std::make_shared<SimSnapshot>(**each);
            offer->reply = *reply;
            offer->view = view;
            world_.offer(node_, node, offer);
            return;
        }
    }
}

bool Member::checks(const SnapshotPtr& offered) {
    const Status checked = world_.weather.whole_snapshots ? check(*offered) : Status();
    complaint_ = checked ? std::string() : "a snapshot is refused: " + checked.error().detail;
    return checked.has_value();
}

// Checks the offer as SnapshotFetch does. If this node does not know its voters, the other one has
// to prove them.
Status Member::check(const SimSnapshot& offered) {
    if (!node::is_of_unknown_voters(offered.reply, *cosigner_set_)) {
        auto manifest = node::check_offer(offered.reply, *cosigner_set_);
        return manifest ? Status() : tanji::refusal(manifest);
    }
    return follow_voters(offered);
}

// Like Snapshots::prove_voters.
void Member::prove_voters(NodeId from, const std::string& note) {
    post(1'000, [this, from, note] {
        SimSnapshot certificate;
        certificate.reply.note = note;
        certificate.view = world_.view_of ? world_.view_of(from, node_) : nullptr;
        const auto& known = proven_memberships() ? proven_cosigner_set_ : cosigner_set_;
        if (certificate.view && !node::is_certified_by(note, *known)) {
            static_cast<void>(follow_voters(certificate));  // the next certificate repeats this
        }
    });
}

std::shared_ptr<const ledger::MembershipHistory> Member::proven_memberships() const {
    return &newest_memberships(*membership_history_) == proven_.get() ? proven_ : nullptr;
}

Status Member::follow_voters(const SimSnapshot& offered) {
    Status proven = follow_voters(offered, {});
    if (!proven && proven.error().detail.contains("node.confirmed_policy")) {
        // A hand-over certificate is missing, so the operator asks other members for their policy.
        const ledger::MembershipHistory history = offered.view->membership_history();
        proven = follow_voters(offered, {.policy = sha256(history.policy(history.newest()))});
    }
    return proven;
}

Status Member::follow_voters(const SimSnapshot& offered, const ledger::Confirmation& confirmation) {
    std::deque<node::AllianceQuery> asked;
    std::string refusal = "it does not answer";
    bool is_proven = false;
    node::AllianceFetch follow({
        .genesis = world_.alliance.genesis(),
        .send = [&](NodeId, const node::PeerMessage& message
                ) { asked.push_back(std::get<node::AllianceQuery>(message)); },
        .peers = [] { return std::vector<NodeId>(); },
        .alarm = [&](NodeId, std::string_view, const std::string& why) { refusal = why; },
        .learned =
            [&](NodeId, const node::AllianceHistory& chain, const node::ManifestReply&) {
                is_proven = true;
                keep_alliance(
                    std::make_shared<const ledger::MembershipHistory>(chain.membership_history())
                );
                older_offers_ += chain.membership() > offered.manifest.membership ? 1U : 0U;
            },
        .confirmation = confirmation,
    });
    if (offered.reply.manifest.empty()) {
        follow.certified(node_, offered.reply.note, now_ms());
    } else {
        follow.offered(node_, offered.reply, now_ms());
    }
    for (; !asked.empty(); asked.pop_front()) {
        follow.received(node_, node::alliance_page(*offered.view, asked.front()), now_ms());
    }
    return is_proven ? Status() : refuse(ErrorCode::internal, "{}", refusal);
}

void Member::fetch(const SnapshotPtr& snapshot) {
    if (fetching_ || !is_up() || snapshot->block <= head().block || !checks(snapshot)) {
        return;
    }
    fetching_ = snapshot;
    post(draw_.between(second / 20, 5 * second), [this] {
        const SnapshotPtr whole = std::exchange(fetching_, nullptr);
        if (whole->block > head().block) {
            install(whole);
        }
    });
}

// Ends the process in its current state. The next one finds the new ledger.
void Member::install(const SnapshotPtr& snapshot) {
    trace(fmt::format("installs the state after block {}", snapshot->block));
    ++installed_;
    crash();
    load(*snapshot);
    // As save_certificate in node/snapshot/install.cpp.
    if (const auto checkpoint = ledger::checkpoint_in(snapshot->reply.note);
        checkpoint && checkpoint->size == snapshot->manifest.size) {
        store_.write({{ledger::schema::certificate(checkpoint->size), snapshot->reply.note}});
        store_.flush();
    }
    disk_.begin_after(snapshot->blocks);
    snapshots_ = {snapshot};
    world_.timeline.after(draw_.between(1'000, 2 * second), [this] {
        if (!is_up() && !disk_.is_lost()) {
            world_.start(node_);
        }
    });
}

// Makes a ledger that was ahead of its log again: from genesis, or from one of this node's
// snapshots whose next block is in the log.
bool Member::restore_ledger(Index log_end) {
    store_.clear();
    if (disk_.first() == 1) {
        return true;
    }
    const auto leads_on = [&](const SnapshotPtr& each) {
        return each->block <= log_end && each->block + 1 >= disk_.first();
    };
    const auto found = std::ranges::find_if(snapshots_.rbegin(), snapshots_.rend(), leads_on);
    if (found == snapshots_.rend()) {
        return false;
    }
    load(**found);
    return true;
}

void Member::load(const SimSnapshot& snapshot) {
    if (!world_.weather.whole_snapshots) {
        store_.replace(snapshot.values);
        return;
    }
    store_.clear();
    ledger::SnapshotLoader loader(store_);
    Status loaded;
    for (const Bytes& chunk : snapshot.chunks) {
        loaded = loaded ? loader.take(chunk) : loaded;
    }
    loaded = loaded ? loader.finish(snapshot.manifest) : loaded;
    if (!loaded) {
        world_.judge.blame("snapshot", "it cannot be loaded: " + loaded.error().detail);
    }
}

}  // namespace tanji::simulation
