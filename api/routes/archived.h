// How a handler asks for archived data. It checks the caller's right, and throws NeedsArchive if
// the view lacks the data. Routes then runs it once more on a view with the restored rows, so no
// request worker waits for object storage. Without an archive the request ends with `410 pruned`.

#pragma once

#include "api/routes/handlers.h"
#include "api/views/archive.h"
#include "api/views/only_hashes.h"

namespace tanji::api {

struct NeedsArchive : Refused {
    explicit NeedsArchive(const Archive::Wanted& rows);

    Archive::Wanted wanted;
};

// Each throws NeedsArchive unless the view has all of it.
void require_record_texts(const ledger::View& view, const CommandId& batch);
void require_leaves(const ledger::View& view, LeafIndex from, LeafIndex until);
void require_results(const ledger::View& view, const CommandId& batch);
// Returns the tree of the allocations that the batch got at its issue: empty if it got none.
ledger::CountRoot require_allocations(
    const ledger::View& view, const CommandId& id, const ledger::BatchRow& batch
);

}  // namespace tanji::api
