// Adapters from the observer interfaces of the API and the event loop, which know no telemetry, to
// Prometheus metrics and log lines. Fork evidence is also saved to disk, deduplicated and capped,
// so that a dishonest peer cannot fill the disk with it.

#pragma once

#include "api/server/admission_control.h"
#include "ledger/state/execution/command_outcome.h"
#include "ledger/state/store/store.h"
#include "ledger/view.h"
#include "node/replica/ports.h"
#include "node/service/fork_advice.h"
#include "node/storage/directory.h"
#include "node/telemetry/logging.h"
#include "node/telemetry/metrics.h"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <set>
#include <string>
#include <utility>

namespace tanji::node {

class ApiObserver : public api::Observer {
public:
    ApiObserver(Metrics& metrics, Logger& logger) : metrics_(metrics), logger_(logger) {}

    void answered(const Answered& answered) override;
    void rejected(std::string_view reason) override { metrics_.http_rejected(reason); }
    void rate_limited(std::string_view bucket) override { metrics_.rate_limited(bucket); }
    void connections(std::size_t open) override {
        metrics_.http_connections("open", static_cast<double>(open));
    }
    void failed(std::string_view what, std::string_view trace_id) override;

    // Whether /readyz was probed in the last minute, for example by a load balancer.
    bool is_watched() const;

private:
    static constexpr std::int64_t watched_period_s = 60;

    Metrics& metrics_;
    Logger& logger_;
    std::atomic<std::int64_t> watched_s_ = -watched_period_s;  // by the steady clock
};

// Counts the records of a batch that was just executed, by outcome and by conflict rule.
void count_records(Metrics& metrics, const ledger::Reader& store, const ledger::CommandOutcome& by);

// The grams in each credit bucket, summed over all classes.
void measure_grams(Metrics& metrics, const ledger::View& view);

// The size of the files of each store.
void measure_files(Metrics& metrics, const DataDirectory& directory);
std::uint64_t ledger_store_bytes(const DataDirectory& directory);

class ReplicaObserver : public Observer {
public:
    ReplicaObserver(Metrics& metrics, Logger& logger) : metrics_(metrics), logger_(logger) {}

    static constexpr std::size_t evidence_files_max = 64;

    // Sets the folder for evidence. It gets at most `evidence_files_max` files, and one for each
    // fork. REQUIRES: called before the event loop runs.
    void set_evidence_directory(std::string folder);
    // REQUIRES: the same.
    void set_repair_options(RepairOptions options) { repair_options_ = std::move(options); }
    // Sets the names of nodes for metric labels. REQUIRES: called before the event loop runs, or on
    // its thread.
    void call_nodes(std::map<consensus::NodeId, NodeName> names) { names_ = std::move(names); }

    // Why this node is quarantined; empty if it is not. Any thread may call.
    struct QuarantineReason {
        std::string reason;
        std::string message;
    };
    QuarantineReason quarantine() const;
    // What to do about a fork; empty if there is none. Any thread may call.
    std::string fork_advice() const;
    // The last common block of a fork; 0 if there is none. Any thread may call.
    BlockIndex forked_after() const { return forked_after_; }

    void sealed(std::size_t commands, std::size_t bytes) override;
    void certified(TreeSize size, std::optional<TimeMs> took) override;
    void role_changed(const consensus::Status& status) override;
    void peer_event(consensus::NodeId peer, std::string_view event, const std::string& message)
        override;
    void quarantined(Quarantine reason, const std::string& message) override;
    void cosignature(consensus::NodeId node, std::string_view result) override;
    void term_raised(consensus::NodeId node) override;
    void root_mismatch(consensus::NodeId node) override;
    void evidence(const ledger::Evidence& evidence) override;
    void divergence(const std::string& report) override;
    void forked(const std::optional<Fork>& fork, const std::string& report) override;

private:
    // The leaders and terms of two blocks.
    using BlockPair = std::pair<std::pair<KeyId, std::uint64_t>, std::pair<KeyId, std::uint64_t>>;

    std::string_view member_of(consensus::NodeId node) const;
    static BlockPair fork_of(const ledger::BlockFork& blocks);
    void persist(const std::string& name, const std::string& text);

    Metrics& metrics_;
    Logger& logger_;
    std::string folder_;
    std::set<BlockPair> forks_;    // forks that already have a file
    std::set<std::string> files_;  // names of the evidence files
    std::map<consensus::NodeId, NodeName> names_;
    consensus::NodeId leader_ = 0;  // last known leader
    bool leaderless_ = true;        // as last logged
    mutable std::mutex mutex_;
    QuarantineReason quarantine_;
    std::string fork_advice_;
    std::atomic<BlockIndex> forked_after_ = 0;
    RepairOptions repair_options_;
};

}  // namespace tanji::node
