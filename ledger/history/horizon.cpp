#include "ledger/history/horizon.h"

namespace tanji::ledger {

std::optional<PrunedBatch> find_pruned_batch(const Reader& reader, const CommandId& batch) {
    return load<PrunedBatch>(reader, schema::pruned_batch(batch));
}

Bytes find_later_flags(const Reader& reader, const CommandId& batch) {
    return find_pruned_batch(reader, batch).value_or(PrunedBatch{}).later;
}

}  // namespace tanji::ledger
