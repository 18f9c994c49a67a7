// Issuance: what an accepted batch gives its accounts. Each account gets one allocation, with its
// credits, the share of the reserve, and its points.

#pragma once

#include "ledger/base/result.h"
#include "ledger/carbon/activities/batch_row.h"

namespace tanji::ledger {

// The part of an account's grams that is withheld at issue: ceil(grams × reserve_ppm / 10^6).
Amount reserve_of(Amount grams, std::int64_t reserve_ppm);

// Frees the records in `except`, and issues grams and points for all others that still count. The
// micrograms of an account are added up and rounded down once. Sets effects.batch. Refuses with
// `amount_overflow` if a total would become too large, and under rules 3 with `crowd_too_small`.
// A correction also replaces its old records (replacement.h).
Status issue(
    Execution& execution,
    const ActivityTools& tools,
    BatchEditor& batch,
    const CommandId& id,
    const IndexRanges& except
);

}  // namespace tanji::ledger
