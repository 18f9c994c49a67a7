// The nodes that the operator has shut out with `tanjid ignore`. The list is a file in the data
// directory, so that it survives a restart. Any thread may call.

#pragma once

#include "consensus/types.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"

#include <map>
#include <mutex>
#include <string>

namespace tanji::node {

class IgnoredPeers {
public:
    using Until = std::map<consensus::NodeId, TimeMs>;

    IgnoredPeers(const std::string& data_dir, const Hash& ledger)
        : path_(data_dir + "/ignored.json"),
          ledger_(ledger) {}

    // Reads the file, if there is one. Refuses one that is invalid or of another ledger.
    Status load();
    // Replaces the node's entry. The file is synced when this returns. A failure changes nothing.
    Status set(consensus::NodeId node, TimeMs until);
    // The entries that have not expired.
    Until at(TimeMs now) const;

private:
    std::string path_;
    Hash ledger_;
    mutable std::mutex mutex_;
    Until until_;
};

}  // namespace tanji::node
