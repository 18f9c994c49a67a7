// Checks the random sample of an attestation, from rules 3 on (ledger/log/sample.h). Its seed is
// the output of a verifiable random function (VRF) under the verifier's draw key, so the provider
// cannot predict the sample and the verifier cannot choose it. Records are drawn in proportion to
// their micrograms. Resubmitting a rejected record does not take it out of the sample.
// From rules 4 on the ledger computes the drawn records itself, because a public list of them would
// reveal the batch's total. Only the method `sample` has a draw.

#pragma once

#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/activities/commands.h"
#include "ledger/carbon/parties/execution.h"

#include <optional>
#include <string_view>

namespace tanji::ledger {

// Refuses an attestation in the form that belongs to other rules than the batch
// (`draw_not_proven`).
Status check_verdict_form(const Execution& execution, const ActivityAttest& attest);

// Checks the draw and the findings of an acceptance. Refuses in this order: draw_key_missing,
// draw_not_proven, sample_incomplete, too_many_wrong. REQUIRES: !attest.is_version_1().
Status check_sample(
    const Execution& execution,
    const ActivityAttest& attest,
    const BatchEditor& batch,
    std::string_view verifier
);
// Has the batch remember the sample for the case that the provider sends the same records again:
// all of it if the batch is rejected, otherwise what was wrong. Checks the draw of a rejection.
// Also stores the method. REQUIRES: !attest.is_version_1(), and check_sample() has passed if the
// batch is accepted.
Status store_sample(
    const Execution& execution,
    const ActivityAttest& attest,
    BatchEditor& batch,
    std::string_view verifier
);

// Nothing until the batch has a verdict of version 3.
std::optional<AttestationMethod> find_attestation_method(
    const Reader& reader, const CommandId& batch
);

}  // namespace tanji::ledger
