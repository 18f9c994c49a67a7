#pragma once

#include "ledger/activities/batch_row.h"
#include "ledger/store/state.h"
#include "ledger/value/amount.h"
#include "ledger/value/ids.h"

#include <cstddef>
#include <optional>

// What was left of an older batch when the ledger went on under rules 3. That figure is public, and
// later corrections are not. So the ledger keeps it before anything changes the batch's
// allocations. REQUIRES: rules 3 or later.
namespace tanji::ledger {

// Whether the batch was submitted under rules 1 or 2.
bool is_from_before_step(const Reader& reader, const BatchRow& batch);

// Nothing if the allocations have not changed since the step, or if the batch came after it.
std::optional<Amount> find_grams_at_step(const Reader& reader, const CommandId& id);

// Keeps the figure of an issued batch, unless that was done before. Returns how many accounts it
// read.
std::size_t keep_grams_at_step(State& state, const CommandId& id, const BatchRow& batch);

}  // namespace tanji::ledger
