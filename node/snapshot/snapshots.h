// Coordinates snapshots and log compaction. All nodes snapshot the state at the same blocks, so
// that their manifests can be compared; a large state skips some of them (schedule.h,
// purge_cycle.h). The log may be pruned only up to the oldest retained snapshot, once a cosigned
// checkpoint covers it. One thread writes snapshots; another serves peers and downloads what this
// node needs. Nothing else waits for them.

#pragma once

#include "ledger/snapshot/stored_records.h"
#include "node/base/work_thread.h"
#include "node/replica/ports.h"
#include "node/snapshot/alliance_history.h"
#include "node/snapshot/fetch.h"
#include "node/snapshot/handover_exchange.h"
#include "node/snapshot/offer.h"
#include "node/snapshot/purge_cycle.h"
#include "node/snapshot/schedule.h"
#include "node/telemetry/metrics.h"

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace tanji::node {

class Snapshots {
public:
    struct Dependencies {
        std::string folder;
        consensus::NodeId self = 0;
        const ledger::Genesis& genesis;
        CosignerSet cosigner_set;  // of the newest membership that is applied or proven here
        ledger::BlockReader blocks;
        std::uint64_t every_blocks = 1;               // from genesis
        std::uint64_t cycle_from_bytes = UINT64_MAX;  // storage.purge_cycle_from_mb
        Clock& clock;
        Metrics& metrics;
        std::function<std::shared_ptr<const ledger::View>()> view;
        // Whether this many bytes fit on the disk beside the space that must stay free.
        std::function<bool(std::uint64_t bytes)> has_room;
        std::function<void(consensus::NodeId to, PeerMessage message)> send;
        // Writes a line into the node's log.
        std::function<void(
            bool alarming, std::string_view event, consensus::NodeId peer, const std::string& what
        )>
            log;
        // Called after each attempt with the batches in use after that block whose records are
        // missing.
        std::function<void(const std::vector<ledger::MissingRecords>&, BlockIndex)> note_missing =
            [](const auto&, BlockIndex) {};
        // Writes the ledger's store to the disk, and then calls `done` on any thread.
        std::function<void(std::function<void()> done)> flush;
        // Called when snapshots no longer need the blocks below `first`.
        std::function<void(BlockIndex first)> may_prune;
        // All other nodes that this one accepts.
        std::function<std::vector<consensus::NodeId>()> peers;
        // Called when that node has proven a membership that is not applied here.
        std::function<void(consensus::NodeId from, const AllianceHistory& history)> learned;
        // Called when this node has written a snapshot, and at the start for the newest one.
        std::function<void(const ledger::SnapshotManifest& made)> made;
        // Called on each tick, on a thread where it may take long.
        std::function<void()> every_second = [] {};
        // Called once, when a fetched snapshot is complete. It is installed at the next start.
        std::function<void()> wants_restart;
        ledger::Confirmation confirmation = {};
        // Writes the rows of hand-over certificates to the ledger's store.
        std::function<void(const ledger::Changes&)> store_handovers = [](const auto&) {};
    };
    explicit Snapshots(Dependencies parts);

    // Whether this node writes a snapshot of that state. It skips none after it failed to write
    // one, or while too few voters share one with it.
    bool wants(const ledger::Reader& at, SnapshotOccasion occasion);
    // Writes a snapshot of that state. The reader must not outlive its store: stop() releases it.
    void due(std::shared_ptr<const ledger::Reader> at);
    // Calls `done` on another thread once the snapshots that are due now are written or dropped.
    // Until then, they may read any block. Any thread may call.
    void after_pending(std::function<void()> done) { writing_.post(std::move(done)); }
    // Deletes the snapshots and blocks with erased data whose purge is due. Those up to block
    // `gone` are already deleted. Any thread may call.
    void drop_erased(BlockIndex gone);
    // Whether the purge cycle is in force. Any thread may call.
    bool is_large() const { return state_bytes_ >= dependencies_.cycle_from_bytes; }
    // The block of the oldest retained snapshot. 0: there is none. Any thread may call.
    BlockIndex oldest() const;
    // That follower needs blocks that are pruned here.
    void wanted_by(consensus::NodeId node);
    // As Transport::prove_voters.
    void prove_voters(consensus::NodeId from, std::string note);
    // A message about snapshots. Returns false when too many are waiting.
    bool heard(consensus::NodeId from, PeerMessage message);
    // Replaces the voters whose answers count, unless newer ones are proven.
    void follow(CosignerSet cosigner_set);
    // Whether there is a snapshot that other nodes can check and install. Any thread may call.
    bool can_offer() const;
    // Whether enough voters have the same ones, so that a new node takes them. Any thread may call.
    bool are_shared() const { return shared_.are_shared(); }
    // What this node waits for to get a snapshot, as part of a sentence. Empty if it needs none.
    // Any thread may call.
    std::string waits_for() const;
    // Why the newest snapshot that was due could not be written, or which one was found damaged
    // since. Empty if neither. Any thread may call.
    std::string fault() const;
    // Reads all snapshots on the caller's thread. Only a new snapshot mends a damaged one, so that
    // is a fault(), and no reason to stop the node.
    void scrub(const SnapshotFolder::Rest& rest);
    void tick();
    // Stops the threads. A snapshot that is being written is dropped.
    void stop();

private:
    SnapshotSchedule schedule() const { return {dependencies_.every_blocks, state_bytes_}; }
    PurgeCycle cycle() const;
    std::vector<SnapshotPoint> kept_points(TreeSize certified) const;
    bool skips_regular(const ledger::Reader& at) const;
    void make(const ledger::Reader& at);
    void note_fault(std::string why, std::string_view event = "snapshot.not_written");
    void log_missing(const ledger::Reader& at, const ledger::Head& head);
    TreeSize certified_on_disk();
    void allow_pruning();
    BlockIndex drop_old_state();
    void offer(consensus::NodeId node);
    void answer(consensus::NodeId from, const ManifestQuery& query);
    void answer(consensus::NodeId from, const FetchChunk& wanted);
    void take(consensus::NodeId from, const PeerMessage& message);
    void learn(consensus::NodeId from, const AllianceHistory& history, const ManifestReply& offer);
    void note_wait();
    void check_complete();

    Dependencies dependencies_;
    SnapshotFolder folder_;
    CosignerSet cosigner_set_;  // used by exchange_ only
    SnapshotFetch fetch_;
    AllianceFetch alliance_;
    HandoverSearch handovers_;
    SharedSnapshots shared_;
    mutable std::mutex mutex_;
    std::string waits_for_;                 // protected by mutex_
    std::string fault_;                     // protected by mutex_
    std::optional<SnapshotPoint> pending_;  // the newest one that is due; protected by mutex_
    std::atomic<bool> stopping_ = false;
    std::atomic<std::uint64_t> newest_due_ = 0;
    std::atomic<std::uint64_t> state_bytes_ = 0;   // of the newest snapshot
    std::map<consensus::NodeId, TimeMs> offered_;  // time of the last offer
    TreeSize certified_on_disk_ = 0;               // used by writing_ only
    bool asked_for_restart_ = false;
    // Last, because they use all members above.
    WorkThread writing_;
    WorkThread exchange_;
};

}  // namespace tanji::node
