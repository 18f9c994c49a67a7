#include "api/views/archive.h"

#include "api/views/log_json.h"
#include "ledger/history/horizon.h"

#include <algorithm>

namespace tanji::api {

std::optional<TimeMs> next_pruning(const ledger::View& view) {
    constexpr std::int64_t days_for_ever = 36'500;
    const ledger::Horizon horizon = horizon_of(view);
    if (horizon.next_days == 0) {
        return std::nullopt;
    }
    const auto leaf = leaf_at(view, horizon.cursor);
    const TimeMs oldest = leaf ? leaf->time : view.head().time;
    const TimeMs by_present_days = oldest + horizon.days * ms_per_day;
    if (horizon.days != 0 && std::max(by_present_days, view.head().time) < horizon.next_from) {
        return by_present_days;
    }
    if (horizon.next_days >= days_for_ever) {
        return std::nullopt;
    }
    return std::max(horizon.next_from, oldest + horizon.next_days * ms_per_day);
}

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
