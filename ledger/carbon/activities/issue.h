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
// A correction also replaces its old records (replacement.h), and a batch of grants gives only
// points (grants.h).
Status issue(
    Execution& execution,
    const ActivityTools& tools,
    BatchEditor& batch,
    const CommandId& id,
    const IndexRanges& except
);

// False only if issue() is certain to succeed, whichever records are excluded.
bool may_refuse_issue(const Execution& execution, const BatchEditor& batch);

// Executes an attestation for a dry run, whose reply shows only the refusal, `effects.batch` and
// `effects.replaced`. These are exact. The leaf gets no entries, and issue() runs only if it could
// change the reply.
Status simulate_attestation(
    const ActivityAttest& attest, Execution& execution, const ActivityTools& tools
);

}  // namespace tanji::ledger
