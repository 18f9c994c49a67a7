// Executes activity.revoke (docs/rules.md, "Correction"): claws back the credits and points that
// records of an issued batch earned, within the scheme's correction period. Balances fall at once,
// and the leaf publishes only figures (figures.h). These are its steps for one account.

#pragma once

#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/points/award.h"
#include "ledger/carbon/points/programme.h"

#include <cstdint>
#include <map>
#include <optional>

namespace tanji::ledger {

struct CorrectionTerms {
    bool credits = false;  // whether the scheme books credits
    std::int64_t reserve_ppm = 0;
    bool is_false = false;  // a registrar declared the records false
};

// What an account loses: by how much its sum falls, and for how many records.
struct Loss {
    Int128 micrograms = 0;
    std::uint32_t records = 0;
    bool issued_before = false;  // for one of them, grams had been issued in an earlier batch
};
using Losses = std::map<Account, Loss>;

// Lowers the account's allocation, and returns by how much its held grams should fall. Adds the
// reserve that is no longer needed to `reserved`.
TakeBack lower_allocation(
    Execution& execution,
    const CommandId& batch,
    const Account& account,
    Int128 lost,
    std::int64_t reserve_ppm,
    Amount& reserved
);

// Lowers the points that the account has from the batch to what its lower grams still earn.
TakenBack take_points(
    Execution& execution,
    const Programme& programme,
    const BatchRow& row,
    const CommandId& batch,
    const Account& account
);

// The version of the programme that awarded the batch's points, if it had any.
std::optional<Programme> awarding_programme(const Execution& execution, const BatchRow& row);

}  // namespace tanji::ledger
