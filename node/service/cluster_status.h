// A node's picture of itself and its cluster, for status pages, readiness checks and metrics.
// ClusterStatus combines Raft's progress, peer connections and cosignatures, and explains a lost
// quorum or a missing leader. It is local knowledge and may be stale. CurrentView caches the newest
// read snapshot of the state, and NodeHistory is a downsampled time series.

#pragma once

#include "api/routes/admin.h"
#include "api/service/service.h"
#include "api/views/withholding.h"
#include "ledger/view.h"
#include "node/peers/disconnection.h"
#include "node/peers/peer_messenger.h"
#include "node/service/observers.h"
#include "node/service/replica_loop.h"
#include "node/telemetry/metrics.h"

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <vector>

namespace tanji::node {

// The newest view of the applied and certified state. All callers share one view until something
// changes, so hundreds of replies to one block need only one snapshot.
class CurrentView {
public:
    using Make = std::function<std::shared_ptr<const ledger::View>()>;
    explicit CurrentView(Make make) : make_(std::move(make)) {}

    // Call this after every write that readers have to see. Any thread may call.
    void changed() { ++version_; }
    // The view contains at least every change that was reported before the call.
    std::shared_ptr<const ledger::View> get();
    // The same for the API: the entries of current orders are masked.
    std::shared_ptr<const ledger::View> served();

private:
    void refresh();

    Make make_;
    std::atomic<std::uint64_t> version_ = 1;
    std::mutex mutex_;
    std::uint64_t made_at_ = 0;
    std::shared_ptr<const ledger::View> view_;
    api::Withholder withholder_;
    std::shared_ptr<const ledger::View> masked_;  // null until somebody asks for that of `view_`
};

std::map<consensus::NodeId, NodeName> names_of_nodes(
    const ledger::MembershipHistory& membership_history
);

// Any thread may call, except the event loop's.
class ClusterStatus {
public:
    // The references have to outlive this object.
    struct Dependencies {
        consensus::NodeId self;
        ReplicaLoop& loop;
        const PeerMessenger& members;
        const ReplicaObserver& observer;
        CurrentView& view;
        Metrics& metrics;
        std::string listen = {};  // address on which this node listens for peers
    };
    explicit ClusterStatus(const Dependencies& parts);

    // Waits up to a second for the event loop. If it does not answer, returns its last state.
    api::ClusterState state();
    // Why this node is quarantined, as a sentence. Empty if it is not. Does not wait.
    std::string quarantine() const { return dependencies_.observer.quarantine().message; }
    // Where the ledger has forked, and the repair. Empty if it has not. Does not wait.
    std::string fork() const { return has_ended() ? "" : dependencies_.observer.fork_advice(); }
    // The other nodes, and why this one cannot communicate with them. Does not wait.
    struct Other {
        std::uint64_t node = 0;
        std::string member;
        Disconnection disconnection;
    };
    std::vector<Other> others() const;
    // Whether the ledger has a successor, which this node does not belong to.
    bool has_ended() const { return dependencies_.observer.quarantine().reason == "succeeded"; }
    // Why there is no leader, as far as this node can tell. Does not wait.
    std::string diagnose_no_leader() const;
    // Says that the ledger stands still if one more voter fails. Empty otherwise. Does not wait.
    std::string quorum_at_risk() const;
    // The one reason why no peer can connect to this node. Empty if there are several. Does not
    // wait.
    std::string diagnose_isolation() const;
    // Names the leader that this node complains of. Empty if there is none. Waits like state().
    std::string diagnose_stall();
    // Names the node whose election this one cannot verify, while it has no leader. Waits too.
    std::string diagnose_unproven_leader();
    // Updates the metrics of peers and cosigners.
    void measure();

private:
    // What only the event loop's thread may read from the replica.
    struct Seen {
        consensus::Status status;
        std::map<consensus::NodeId, consensus::Index> matches;
        std::map<consensus::NodeId, TimeMs> clock_offsets;
        std::map<consensus::NodeId, std::uint16_t> rules_known;  // 0: not said
        std::size_t overdue = 0;
        std::string_view complaint;
        consensus::NodeId doubted_leader = 0;
    };
    Seen look();
    api::ClusterState state_of(const Seen& seen);
    OwnAddress own_address(const ledger::MembershipHistory& membership_history) const;
    std::function<bool(std::uint64_t node)> answering(const std::vector<Other>& others) const;
    std::string missing_voters(const std::vector<Other>& others) const;
    void note_cosigners();

    Dependencies dependencies_;
    std::mutex mutex_;
    Seen seen_;
    std::map<consensus::NodeId, TreeSize> cosigned_;
    std::mutex measuring_;
    std::set<NodeName> measured_;  // nodes that have metrics, for measure()
};

// Status samples since the start, a week back at most. They are ten seconds apart at first.
// Whenever there are too many, every second one is dropped and the step doubles, up to ten minutes.
// Any thread may call.
class NodeHistory {
public:
    // Whether the next sample is due.
    bool is_due(TimeMs now) const;
    void add(const api::Moment& moment);
    std::vector<api::Moment> moments() const;

private:
    mutable std::mutex mutex_;
    std::vector<api::Moment> moments_;  // the oldest first
    TimeMs step_ = 10 * ms_per_s;
};

}  // namespace tanji::node
