// Grants (赠送积分), from rules 5 on: points without grams, such as a sign-up bonus or an apology.
// A grant is a record in a batch of a scheme that issues grants, so deduplication, erasure, pruning
// and revocation are those of activities. Each counted microgram is one point, whatever the
// programme's rate and caps. The grantor attests the batch itself and always sponsors its points,
// within a budget that the governors vote. No credit, figure or count of earners changes.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/result.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/points/programme.h"

#include <expected>
#include <string_view>

namespace tanji::ledger {

// The points that a member granted on a local day and in its month. A revocation does not lower
// them, or a stolen key could grant, spend and revoke without end.
struct BudgetUse {
    Day day = 0;
    Amount in_day = 0;
    Month month = 0;
    Amount in_month = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(day, in_day, month, in_month);
    }
};
// For the day of `now`. REQUIRES: `programme` is the newest version.
BudgetUse find_budget_use(
    const Reader& reader, const Programme& programme, std::string_view member, TimeMs now
);

// The checks of activity.submit and activity.attest that only grants need.
Status check_grant_header(const BatchHeader& header);
Status check_has_budget(const Programme& programme, std::string_view member);
Status check_grant_method(const ActivityAttest& attest);
std::unexpected<Error> refuse_correction_of_grants();

// Awards the points of all records that still count, and sets effects.batch. A closing account gets
// nothing. Refuses with `budget_exceeded` or `amount_overflow`; the batch then waits.
Status issue_grants(Execution& execution, BatchEditor& batch, const CommandId& id);

// Takes back the points of an account's revoked records, which counted `micrograms`. It does so
// under `on_revoke: keep` too, and may leave a shortfall.
void revoke_grants(
    Execution& execution,
    const BatchRow& batch,
    const CommandId& id,
    const Account& account,
    Int128 micrograms
);

}  // namespace tanji::ledger
