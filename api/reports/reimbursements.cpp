#include "api/reports/reimbursements.h"

#include "ledger/carbon/points/sponsor_book.h"

#include <algorithm>

namespace tanji::api {
namespace {

using PointsBySponsor = std::map<std::string, Int128>;

Int128 sum_of_sponsors(const PointsBySponsor& all) {
    Int128 sum = 0;
    for (const auto& [sponsor, points] : all) {
        sum += points;
    }
    return sum;
}

// Lowers the claims pro rata by up to `debt`, and returns the rest of it. Each share is a part of
// what is left, so rounding loses no point.
Int128 pay_claims(
    ReimbursedMonth& month, const std::string& debtor, Int128 debt, PointsBySponsor& claims
) {
    Int128 claimed = sum_of_sponsors(claims);
    for (auto& [creditor, claim] : claims) {
        const Int128 share = claim == 0 ? 0 : std::min(debt, claimed) * claim / claimed;
        claimed -= claim;
        claim -= share;
        debt -= share;
        if (share > 0) {
            month.points[{debtor, creditor}] += share;
        }
    }
    return debt;
}

ReimbursedMonth reimburse_month(const PointsBySponsor& carried, PointsBySponsor older_claims) {
    PointsBySponsor debts;
    PointsBySponsor claims;
    for (const auto& [sponsor, points] : carried) {
        (points < 0 ? debts : claims)[sponsor] = std::max(points, -points);
    }
    // Debts beyond the month's claims have settled older shortfalls, the debtors' own first.
    Int128 settled = std::max<Int128>(-sum_of_sponsors(carried), 0);
    for (auto& [debtor, debt] : debts) {
        const Int128 own = std::min({debt, older_claims[debtor], settled});
        debt -= own;
        older_claims[debtor] -= own;
        settled -= own;
    }
    ReimbursedMonth month;
    for (const auto& [debtor, debt] : debts) {
        // This month's creditors are paid before older shortfalls.
        const Int128 left_for_older = pay_claims(month, debtor, debt, claims);
        pay_claims(month, debtor, left_for_older, older_claims);
    }
    month.shortfalls = std::move(older_claims);
    for (const auto& [sponsor, claim] : claims) {
        month.shortfalls[sponsor] += claim;
    }
    return month;
}

}  // namespace

Reimbursements find_reimbursements(const ledger::Reader& reader, std::string_view programme) {
    std::map<ledger::Month, PointsBySponsor> carried;
    for (const ledger::SponsorMonth& row : find_sponsor_months(reader, programme)) {
        if (row.points.carried() != 0) {
            carried[row.month][row.sponsor] = row.points.carried();
        }
    }
    Reimbursements months;
    PointsBySponsor shortfalls;
    for (const auto& [month, points] : carried) {
        months[month] = reimburse_month(points, shortfalls);
        shortfalls = months[month].shortfalls;
    }
    return months;
}

}  // namespace tanji::api
