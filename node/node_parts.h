// The composition root of a node: it creates the components, connects them and shuts them down. A
// component knows only the references and callbacks that it gets here (dependency injection). One
// ticker thread drives Raft's ticks and the periodic checks. Private to Node.

#pragma once

#include "node/alliance_keeper.h"
#include "node/anchors/witness_source.h"
#include "node/archive/archiver.h"
#include "node/clock_guard.h"
#include "node/health_monitor.h"
#include "node/ledger_thread.h"
#include "node/listed_debts.h"
#include "node/node.h"
#include "node/node_anchors.h"
#include "node/node_api.h"
#include "node/node_context.h"
#include "node/node_erasure.h"
#include "node/peers/ignored_peers.h"
#include "node/peers/peer_messenger.h"
#include "node/pruner.h"
#include "node/savings_signer.h"
#include "node/service/admin.h"
#include "node/service/disclosure_store.h"
#include "node/service/observers.h"
#include "node/service/replica_loop.h"
#include "node/snapshot/offer.h"
#include "node/snapshot/records_exchange.h"
#include "node/snapshot/snapshots.h"
#include "node/startup.h"
#include "node/storage/log_writer.h"
#include "node/storage/scrubber.h"
#include "node/storage/startup.h"
#include "node/successor_watch.h"

#include <atomic>
#include <chrono>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <thread>

namespace tanji::node {

// The parts are in the order in which they are made, and are destroyed in reverse.
struct Node::Parts {
    NodeContext context;
    NodeOptions options;
    ReplicaObserver replica_observer{context.metrics, context.logger};
    std::atomic<DiskSpace> disk_space = DiskSpace::enough;  // measured every second
    AcceptedPeers saved_peers;                              // as they are in the file
    IgnoredPeers ignored_peers{context.directory.path, context.identity.genesis.ledger};
    std::unique_ptr<ClockGuard> clock_guard;
    std::unique_ptr<AccessLog> access_log;
    std::unique_ptr<DisclosureStore> disclosure_log;
    std::unique_ptr<AnchorStore> anchor_store;
    std::unique_ptr<ForeignLogs> foreign_logs;  // null: this node witnesses no other log

    // The ledger, and the event loop that decides what comes next.
    std::optional<DirectoryLock> lock;
    std::unique_ptr<LogStore> log;
    std::unique_ptr<ledger::Store> store;
    std::unique_ptr<CurrentView> current_view;
    std::unique_ptr<LedgerThread> ledger_thread;
    std::unique_ptr<ListedDebts> listed_debts;
    std::unique_ptr<Archiver> archiver;
    std::unique_ptr<LogWriter> writer;
    std::unique_ptr<AllianceRecorder> alliance;
    std::unique_ptr<ChainSigners> chain_signers;  // null: this node signs for no contract
    std::unique_ptr<SavingsSigner> savings;
    std::unique_ptr<PeerMessenger> members;
    std::unique_ptr<Snapshots> snapshots;
    std::unique_ptr<RecordsExchange> records;
    std::unique_ptr<Pruner> pruner;
    std::unique_ptr<StalledBlockMonitor> blocks;
    std::unique_ptr<SuccessorMonitor> successor;
    // Newest applied block; it is durable and never replaced.
    std::atomic<BlockIndex> settled = 0;
    std::unique_ptr<ReplicaLoop> loop;

    // What answers people and programs.
    std::unique_ptr<ClusterStatus> cluster;
    std::unique_ptr<NodeService> service;
    std::unique_ptr<NodeOperator> node_operator;
    std::unique_ptr<NodeAnchors> anchors;
    std::unique_ptr<NodeErasure> erasure;
    std::unique_ptr<HealthMonitor> health_monitor;
    std::unique_ptr<NodeApi> api;
    std::unique_ptr<Scrubber> scrubber;

    std::thread ticker;
    std::atomic<bool> ticking = false;
    bool started = false;
    bool stopped = false;
    bool hangs = false;  // an anchor source, or the execution of a block, did not end

    Parts(const Config& config, const NodeOptions& chosen, Logger& logger, Identity identity);
    std::expected<void, StartError> start();
    void stop();

    // node_replica.cpp
    std::expected<void, StartError> start_replica(OpenedData data);
    void make_ledger_thread();
    void notify_applied(
        ledger::Applied applied, const ledger::DecodedBlock& block, std::optional<TimeMs> due
    );
    void make_writer(Storage storage);
    std::unique_ptr<Replica> make_replica(
        const Superblock& superblock,
        const RecoveredLog& found,
        const std::shared_ptr<const ledger::MembershipHistory>& membership_history
    );
    void make_monitors();
    void make_pruner();
    void prune(BlockIndex first);

    // node_parts.cpp
    using PeerLogger = std::function<
        void(bool alarming, std::string_view event, consensus::NodeId, const std::string& what)>;
    PeerLogger log_of(std::string_view part);
    std::function<void(consensus::NodeId to, PeerMessage message)> sender();
    void make_members(
        const Superblock& superblock,
        const std::shared_ptr<const ledger::MembershipHistory>& membership_history
    );
    void make_archiver();
    void make_signers();
    void make_snapshots(const ledger::MembershipHistory& membership_history);
    void make_records();
    void follow(const std::shared_ptr<const ledger::MembershipHistory>& membership_history);
    void save_peers();

    void make_service();
    std::expected<void, StartError> start_api();
    void start_scrubbing();
    void start_ticking();
    void poll(std::chrono::steady_clock::time_point now);
    void measure_disk_space();
    void measure();
    CatchUpOptions catch_up_options();
    bool is_quarantined() const { return !replica_observer.quarantine().reason.empty(); }
    void log_started() const;
};

}  // namespace tanji::node
