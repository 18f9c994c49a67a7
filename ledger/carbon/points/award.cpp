#include "ledger/carbon/points/award.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/points/lot.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/carbon/points/sponsor_book.h"
#include "ledger/state/store/schema.h"

#include <algorithm>

namespace tanji::ledger {
namespace {

// The account's purse, with the awards of today and this month. Older awards do not count towards
// the caps.
Purse purse_of_today(
    const Execution& execution, const Programme& programme, const Account& account
) {
    Purse purse = find_purse(execution.state, account, programme.slug);
    const Day today = day_of(programme, execution.now);
    if (purse.day != today) {
        purse.day = today;
        purse.awarded_day = 0;
    }
    const Month this_month = month_of(programme, execution.now);
    if (purse.month != this_month) {
        purse.month = this_month;
        purse.awarded_month = 0;
    }
    return purse;
}

Int128 lowered(Int128 wanted, Amount cap, Amount awarded) {
    return cap == no_cap ? wanted : std::clamp<Int128>(Int128{cap} - awarded, 0, wanted);
}

}  // namespace

std::string sponsor_of(const Programme& programme, std::string_view provider) {
    return programme.sponsor.empty() ? std::string(provider) : programme.sponsor;
}

Result<Amount> award_points(
    Execution& execution,
    const Programme& programme,
    std::string_view provider,
    const Account& account,
    Int128 earned
) {
    const Purse before = purse_of_today(execution, programme, account);
    const Int128 exempt = std::clamp<Int128>(before.shortfall - before.pending, 0, earned);
    Int128 capped = lowered(earned - exempt, programme.cap_day, before.awarded_day);
    capped = lowered(capped, programme.cap_month, before.awarded_month);
    if (exempt + capped > amount_max) {
        return refuse(ErrorCode::amount_overflow, "the points would be out of range");
    }
    const auto points = static_cast<Amount>(exempt + capped);
    if (points == 0) {
        return 0;
    }
    const LotId lot = {
        .account = account,
        .programme = programme.slug,
        .expires_at = expires_at(programme, execution.now),
        .sponsor = sponsor_of(programme, provider),
    };
    TRY(award(execution, programme, lot, points));
    if (capped == 0) {
        return points;
    }
    if (!older_rules::has_exact_sums(execution.rules) && before.awarded_month == 0) {
        count_earner(execution.state, programme.slug, before.month);
    }
    Purse purse = find_purse(execution.state, account, programme.slug);
    purse.day = before.day;
    purse.awarded_day = before.awarded_day + static_cast<Amount>(capped);
    purse.month = before.month;
    purse.awarded_month = before.awarded_month + static_cast<Amount>(capped);
    save(execution.state, schema::purse(account.text(), programme.slug), purse);
    return points;
}

TakenBack claw_back_points(
    Execution& execution,
    const ClawbackTerms& terms,
    const Account& account,
    Amount points,
    Amount grams
) {
    const Programme& programme = terms.programme;
    if (!programme.take_back) {
        return {.points = points};
    }
    const auto retained =
        static_cast<Amount>(std::min<Int128>(points, points_for(programme, grams)));
    const Amount wanted = points - retained;
    const std::string sponsor = sponsor_of(programme, terms.provider);
    if (terms.leaves_shortfall) {
        take_back_in_full(execution, account, programme.slug, sponsor, wanted);
        return {.points = retained};
    }
    const Amount taken = take_back(execution, account, programme.slug, sponsor, wanted);
    count_for_sponsor(execution, programme.slug, sponsor, &SponsorPoints::revoked, taken);
    return {.points = retained, .unbacked = wanted - taken};
}

}  // namespace tanji::ledger
