// The points that a batch earns for one account, and those that a revocation claws back: the rate,
// the programme's caps, and who bears points that were already spent. lot.h moves the points.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/carbon/points/programme.h"

#include <string>
#include <string_view>

namespace tanji::ledger {

// The member that pays for the points of a batch: the programme's sponsor, or else the provider.
std::string sponsor_of(const Programme& programme, std::string_view provider);

// Awards the earned points, but no more than the caps of the local day and month leave.
// Points that will settle a shortfall bypass the caps, so that a restored ride is paid in full.
// Returns how many it awarded. Refuses with `amount_overflow` if a total would become too large.
// REQUIRES: earned >= 0.
Result<Amount> award_points(
    Execution& execution,
    const Programme& programme,
    std::string_view provider,
    const Account& account,
    Int128 earned
);

// How a batch loses points.
struct ClawbackTerms {
    const Programme& programme;  // the version that awarded them
    std::string_view provider;
    bool leaves_shortfall = false;  // otherwise the sponsor bears the points that were spent
};
struct TakenBack {
    Amount points = 0;    // points that the account keeps from the batch
    Amount unbacked = 0;  // points already spent; the sponsor bears them
};
// Takes back points after a revocation. The account got `points` for the batch and now has only
// `grams` of it.
TakenBack claw_back_points(
    Execution& execution,
    const ClawbackTerms& terms,
    const Account& account,
    Amount points,
    Amount grams
);

}  // namespace tanji::ledger
