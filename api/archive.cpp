#include "api/archive.h"

#include "ledger/history/horizon.h"

namespace tanji::api {

std::vector<ledger::StoredResult::Later> later_changes(
    const ledger::Reader& state, const CommandId& batch
) {
    std::vector<ledger::StoredResult::Later> changes;
    for (const ledger::StoredResult& result : find_results(state, batch).records) {
        changes.push_back(result.later);
    }
    for (const auto flag : find_later_flags(state, batch)) {
        changes.push_back(static_cast<ledger::StoredResult::Later>(flag));
    }
    changes.resize(find_batch(state, batch)->count);
    return changes;
}

}  // namespace tanji::api
