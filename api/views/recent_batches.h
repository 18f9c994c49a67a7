// Finds waiting and newly submitted batches at a cost that does not grow with the ledger's age.
// The state keeps batches by their random ids, and its index of deadlines keeps a tombstone for
// each decided batch until a compaction. So neither can be scanned for a recurring request.

#pragma once

#include "ledger/view.h"

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

namespace tanji::api {

// Thread-safe.
class WaitingBatchCache {
public:
    // Exactly what find_waiting_batches() returns for this view: the latest deadline first. Apart
    // from the first call, it reads only the batches that waited or came since an earlier call.
    std::vector<CommandId> of(const ledger::View& view);

private:
    using Deadlines = std::vector<Bytes>;  // keys of the index, ascending
    std::shared_ptr<const Deadlines> deadlines_of(const ledger::View& view);

    std::mutex mutex_;
    // By the size of the log. Concurrent requests have different views, so it keeps several.
    std::map<TreeSize, std::shared_ptr<const Deadlines>> known_;
};

// All batches that were submitted at `from` or later, and possibly a few earlier ones. Nothing if
// there are so many that a scan of all batches fills a page sooner.
std::optional<std::vector<CommandId>> find_batches_since(const ledger::View& view, TimeMs from);

}  // namespace tanji::api
