// The periodic health checks of a node: unreachable peers, clock faults, stale backups, failing
// anchor sources, and the expiry of the TLS certificate, governor keys and event keys. It reports
// them as log lines, metrics and warnings in /admin/status, and repairs nothing. It also samples a
// short status history, and keeps the member list and the version stamp on disk up to date.

#pragma once

#include "api/routes/admin.h"
#include "node/node_anchors.h"
#include "node/node_context.h"
#include "node/node_erasure.h"
#include "node/service/cluster_status.h"
#include "node/snapshot/records_exchange.h"
#include "node/snapshot/snapshots.h"

#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::node {

class HealthMonitor {
public:
    // Keeps references.
    struct Dependencies {
        NodeContext& context;
        ClusterStatus& cluster;
        CurrentView& view;
        const NodeAnchors& anchors;
        const RecordsExchange& records;
        const Snapshots& snapshots;
        // Why new nodes cannot join, or soon could not. Empty if all is well.
        std::function<std::string()> joining;
        // The same about the records of deleted blocks.
        std::function<std::string()> old_records;
        std::function<std::string()> archive;
        const NodeErasure& erasure;
        bool is_demo = false;
    };
    explicit HealthMonitor(const Dependencies& parts)
        : dependencies_(parts),
          context_(parts.context),
          started_(parts.context.clock.now_ms()) {}

    // REQUIRES: the API listens.
    void begin();
    // REQUIRES: the API has just read its certificate.
    void refresh_certificate_expiry();
    // Called once a second, always by the same thread.
    void poll(std::chrono::steady_clock::time_point now);

    // Thread-safe, like history() and member_advice().
    api::Diagnostics diagnostics() const;
    std::vector<api::Moment> history() const { return history_.moments(); }
    // Empty if the configured member is the one whose keys the node has.
    std::string member_advice() const;

private:
    struct Away {
        int looks = 0;  // number of checks in a row that found the node down
        // The last reason in the log. An empty text: it says that the node is connected.
        std::optional<std::string> logged;
    };
    int zone() const { return context_.identity.genesis.utc_offset_minutes; }
    void save_members();
    void save_version_stamp();
    std::string certificate_advice() const;
    void log_certificate_expiry();
    void refresh_governor_expiry();
    void refresh_event_key_expiry();
    std::vector<std::string> peer_advice() const;
    std::string governor_advice() const;
    void log_governor_expiry();
    std::string event_key_advice() const;
    void log_event_key_expiry();
    void log_missing_peers();
    void log_joining();
    void log_archive_warning();
    void record_history_sample();
    void check_clock();

    Dependencies dependencies_;
    NodeContext& context_;
    TimeMs started_;
    NodeHistory history_;
    mutable std::mutex mutex_;
    std::map<consensus::NodeId, TimeMs> heard_;   // last time with a connection
    std::atomic<TimeMs> certificate_expiry_ = 0;  // 0: no certificate
    std::atomic<TimeMs> governors_expiry_ = ledger::time_never;
    std::atomic<TimeMs> event_keys_expiry_ = ledger::time_never;
    std::map<consensus::NodeId, Away> away_;
    Away alone_;                               // the same for a reason that all other nodes share
    std::set<std::string_view> clock_faults_;  // those that were logged
    std::string joining_logged_;
    std::string archive_warning_logged_;
    std::uint64_t written_rules_ = 0;  // in the file `written-by`; 0: not written yet
    std::chrono::steady_clock::time_point members_saved_at_;
    std::chrono::steady_clock::time_point expiry_logged_at_ = std::chrono::steady_clock::now();
};

}  // namespace tanji::node
