// What was left of an older batch when the ledger was upgraded to rules 3. That total is public,
// and later corrections are not. So the ledger keeps it before anything changes the batch's
// allocations. REQUIRES: rules 3 or later.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/state/store/overlay.h"

#include <cstddef>
#include <optional>

namespace tanji::ledger::older_rules {

// Whether the batch was submitted under rules 1 or 2.
bool predates_upgrade(const Reader& reader, const BatchRow& batch);

// Nothing if the allocations have not changed since the upgrade, or if the batch came after it.
std::optional<Amount> find_grams_at_upgrade(const Reader& reader, const CommandId& id);

// Saves the total of an issued batch, unless that was done before. Returns how many accounts it
// read.
std::size_t save_grams_at_upgrade(State& state, const CommandId& id, const BatchRow& batch);

}  // namespace tanji::ledger::older_rules
