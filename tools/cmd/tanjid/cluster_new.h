// Bootstraps a cluster. `tanjid cluster new` generates every member's keys and node folder in one
// place. `tanjid cluster join` builds the genesis file from the members' signed public files, so
// that no private key leaves its owner. After an error, neither leaves partial output.

#pragma once

#include "ledger/base/result.h"
#include "ledger/governance/genesis.h"
#include "node/setup/founding.h"

#include <string>
#include <vector>

namespace tanji::node {

struct ClusterResult {
    std::string out;  // absolute path; has policy.txt, genesis.json and event-<year>.hex
    ledger::Genesis genesis;
    std::vector<ClusterNode> nodes;
    bool loopback = false;
};

// Creates a whole consortium on disk. Each node can be started with its node.toml. Refuses an `out`
// that is not empty. After an error `out` is empty.
Result<ClusterResult> new_cluster(const ClusterRequest& request);

// Describes what was made, and the next commands, ready to be copied.
std::string to_text(const ClusterResult& done);

// Creates a consortium whose members made their own keys. `files` are their `<member>.member.json`.
// Writes the files that all members need into the request's `out`. No secret of a member is needed.
// After an error `out` is empty.
struct FoundedAlliance {
    std::string out;  // absolute
    Founding founding;
};
Result<FoundedAlliance> found_from_member_files(
    const ClusterRequest& request, const std::vector<std::string>& files
);

// The members, and their next steps.
std::string to_text(const FoundedAlliance& joined);

}  // namespace tanji::node
