// The operator's actions on a running node, behind the admin listener: Raft leadership transfer,
// draining before a graceful shutdown, shutting out a peer, and changing the log level. A transfer
// blocks its caller until there is a new leader or a timeout passes.

#pragma once

#include "api/service/service.h"
#include "node/peers/ignored_peers.h"
#include "node/service/cluster_status.h"
#include "node/service/replica_loop.h"
#include "node/service/service.h"
#include "node/telemetry/logging.h"

#include <chrono>

namespace tanji::node {

// Hands leadership to the most complete voter before this node stops, so that nobody has to wait
// for an election. This node does not campaign again. Waits until it follows, and briefly until it
// knows the new leader. Does nothing on a follower or a single voter. Not for the event loop's
// thread.
void transfer_leadership(ReplicaLoop& loop, std::chrono::milliseconds timeout);

class NodeOperator : public api::Operator {
public:
    // The references have to outlive this object.
    struct Dependencies {
        ClusterStatus& cluster;
        ReplicaLoop& loop;
        NodeService& service;
        Logger& logger;
        PeerMessenger& members;
        IgnoredPeers& ignored;
        const Clock& clock;
    };
    explicit NodeOperator(const Dependencies& parts) : dependencies_(parts) {}

    Result<NewLeader> transfer(std::string_view to) override;
    void drain() override;
    Status set_log_level(std::string_view level) override;
    // As api::AdminSources::ignore.
    Result<TimeMs> ignore(std::string_view member, TimeMs span);

private:
    Result<NewLeader> await_leader(const api::ClusterState& before);

    Dependencies dependencies_;
};

}  // namespace tanji::node
