#include "api/routes/archived.h"

#include "api/routes/receipts.h"
#include "api/views/log_json.h"
#include "ledger/state/store/schema.h"
#include "ledger/state/store/tag_expiry.h"

#include <algorithm>

namespace tanji::api {

NeedsArchive::NeedsArchive(const Archive::Wanted& rows)
    : Refused(
          std::holds_alternative<Archive::Batch>(rows)
              ? refuse(ErrorCode::pruned, "this node no longer keeps the records of this batch")
              : refuse(
                    ErrorCode::pruned,
                    "this is behind the history horizon: ask a node with an archive"
                )
      ),
      wanted(rows) {}

void require_leaves(const ledger::View& view, LeafIndex from, LeafIndex until) {
    until = std::min(until, horizon_cursor(view));
    for (LeafIndex leaf = from; leaf < until; ++leaf) {
        if (!view.leaf_text(leaf)) {
            throw NeedsArchive(Archive::Leaves{.from = leaf, .until = until});
        }
    }
}

void require_record_texts(const ledger::View& view, const CommandId& batch) {
    if (view.get(only_hashes_key)) {
        throw NeedsArchive(Archive::Batch{batch});
    }
}

void require_results(const ledger::View& view, const CommandId& batch) {
    require_record_texts(view, batch);
    if (!view.get(ledger::schema::results(batch))) {
        throw NeedsArchive(Archive::Batch{batch});
    }
}

ledger::CountRoot require_allocations(
    const ledger::View& view, const CommandId& id, const ledger::BatchRow& batch
) {
    const auto verdict = batch.issued_at != 0 ? leaf_at(view, batch.leaves.at(1)) : std::nullopt;
    if (!verdict || !verdict->effects.allocations) {
        return {};
    }
    if (!has_allocations(view, batch.leaves.at(1), *verdict->effects.allocations)) {
        throw NeedsArchive(Archive::Batch{id});
    }
    return *verdict->effects.allocations;
}

}  // namespace tanji::api
