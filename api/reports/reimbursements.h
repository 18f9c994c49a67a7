// What sponsors owe each other for revocations (docs/reference/report.md, "Reimbursements"). A
// revocation takes any sponsor's points. A sponsor that loses points for another's revocation no
// longer pays shops for them, while the other pays for points that are invalid. So the first
// reimburses the second.
//
// The ledger stores only monthly sums (ledger/carbon/points/sponsor_book.h). In each month, a
// sponsor with more taken than revoked points owes the difference, and one with more revoked points
// claims it. Debts pay the month's claims pro rata, and then older ones. The claims that remain are
// the accounts' shortfall. A month's result depends on no later month.

#pragma once

#include "ledger/carbon/points/programme.h"

#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace tanji::api {

struct ReimbursedMonth {
    std::map<std::pair<std::string, std::string>, Int128> points;  // by debtor and creditor
    std::map<std::string, Int128> shortfalls;                      // by sponsor, at the month's end
};
// Lacks the months in which every sponsor's revoked and taken points are equal.
using Reimbursements = std::map<ledger::Month, ReimbursedMonth>;

Reimbursements find_reimbursements(const ledger::Reader& reader, std::string_view programme);

}  // namespace tanji::api
