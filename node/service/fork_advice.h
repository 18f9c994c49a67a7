// What status and log tell an operator about a fork: where it began, who is proven to be at fault,
// and the repair (docs/operating/recovery.md, "A fork").

#pragma once

#include "node/replica/ports.h"
#include "node/telemetry/metrics.h"

#include <map>
#include <string>

namespace tanji::node {

// What the repair's command needs to know about this node.
struct RepairOptions {
    std::string member;
    std::string config_file;
};

std::string fork_advice(
    const Fork& fork, const std::map<consensus::NodeId, NodeName>& names, const RepairOptions& own
);

}  // namespace tanji::node
