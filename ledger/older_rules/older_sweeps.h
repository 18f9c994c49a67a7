// How sweeps differ under older rules. Under rules 3 a leaf publishes the totals of the points that
// mature or expire, so they are swept in anonymity sets. Rules 1 and 2 do not limit the records
// that lapse in one block, so the leader does that by its choice of the block's time.

#pragma once

#include "ledger/base/time.h"
#include "ledger/state/execution/sweep.h"

namespace tanji::ledger::older_rules {

// Whether the points that mature or expire need an anonymity set.
bool needs_crowds(const Execution& execution, schema::Due kind);

// Like sweep(). REQUIRES: needs_crowds().
Swept sweep_lots(
    Execution& execution, const ActivityTools& tools, const SweepKind& kind, SweepBudget& left
);

// After the upgrade from rules 3, ends what waited for an anonymity set. Expired lots become due
// again, and queued corrections are booked, with one leaf for each batch.
Swept sweep_backlog(Execution& execution, const ActivityTools& tools, SweepBudget& left);

// The latest time up to `now` at which a block ends no more records than the largest batch has.
// Batches with the same deadline came in one block, and end in one.
TimeMs lapses_fit_until(const Reader& reader, TimeMs now);

}  // namespace tanji::ledger::older_rules
