// What became of each sponsor's points, by programme and local month, from rules 5 on. A revocation
// takes any sponsor's points, and any sponsor's later points settle a shortfall. Clearing ignores
// this, because a row would expose one person's revocation. These private sums let sponsors settle
// the differences by invoice: a sponsor *carries* its revoked points less its taken ones, and what
// all sponsors carry equals the programme's shortfall.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/carbon/points/programme.h"

#include <string>
#include <string_view>
#include <vector>

namespace tanji::ledger {

struct SponsorPoints {
    Amount awarded = 0;  // for activities
    Amount granted = 0;
    Amount expired = 0;
    // Points of its batches that accounts lost, or that became their shortfall. Those that were
    // covered by expired points stay in `expired`.
    Amount revoked = 0;
    Amount taken = 0;  // its points that a revocation took, or that settled a shortfall

    Amount carried() const { return revoked - taken; }

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(awarded, granted, expired, revoked, taken);
    }
};

struct SponsorMonth {
    std::string sponsor;
    Month month = 0;
    SponsorPoints points;
};
// Sorted by sponsor and month. Those of all sponsors if `sponsor` is empty.
std::vector<SponsorMonth> find_sponsor_months(
    const Reader& reader, std::string_view programme, std::string_view sponsor = {}
);

// Adds points to one of the sums of the present month. Does nothing before rules 5.
void count_for_sponsor(
    Execution& execution,
    std::string_view programme,
    std::string_view sponsor,
    Amount SponsorPoints::* sum,
    Amount points
);

}  // namespace tanji::ledger
