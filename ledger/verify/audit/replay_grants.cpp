#include "ledger/verify/audit/replay_grants.h"

#include "ledger/base/text.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/verify/audit/replay_leaf.h"

#include <algorithm>
#include <numeric>
#include <vector>

namespace tanji::ledger {
namespace {

Status as_grant_rule(const Status& checked) {
    return checked ? Status()
                   : inconsistent("it breaks a rule of grants: {}", checked.error().detail);
}

}  // namespace

Status check_grant_submission(const Reader& alliance, const BatchHeader& header) {
    TRY(as_grant_rule(check_grant_header(header)));
    const auto programme = find_programme(alliance, *header.programme);
    if (!programme || !std::ranges::contains(programme->schemes, header.scheme)) {
        return inconsistent("{} takes no grants of {}", *header.programme, header.scheme);
    }
    return as_grant_rule(check_has_budget(*programme, header.provider));
}

Status check_grant_verdict(
    const Reader& alliance, const Leaf& leaf, std::string_view provider, std::string_view slug
) {
    const Signed signing(alliance, leaf);
    TRY(as_grant_rule(require_role(signing.execution, provider, Role::provider, slug)));
    TRY_ASSIGN(const auto attest, read_body<ActivityAttest>(leaf));
    return as_grant_rule(check_grant_method(attest));
}

Status check_has_no_grams(const Effects& effects) {
    const bool has_grams = !effects.figures.empty() || !effects.credits.empty() ||
                           effects.allocations || effects.obligation || effects.booked ||
                           effects.retirement || (effects.batch && effects.batch->issue);
    return has_grams ? inconsistent("it shows grams, but a batch of grants has none") : Status();
}

GrantTerms grant_terms(
    const Reader& alliance, std::string_view programme, const std::string& provider, TimeMs now
) {
    const Programme newest = *find_programme(alliance, programme);
    const GrantBudget* voted = budget_of(newest, provider);
    return {
        .programme = newest.slug,
        .budget = voted != nullptr ? *voted : GrantBudget{.member = provider},
        .day = day_of(newest, now),
        .month = month_of(newest, now),
    };
}

BudgetUse& BudgetReplay::use_of(const GrantTerms& terms) {
    BudgetUse& use = used_[{terms.programme, terms.budget.member}];
    use.in_day = std::exchange(use.day, terms.day) == terms.day ? use.in_day : 0;
    use.in_month = std::exchange(use.month, terms.month) == terms.month ? use.in_month : 0;
    return use;
}

// The leaf has one line for each account that got points. Only the ledger knows which accounts were
// closing and got none, so this assumes that they had the largest shares.
Status BudgetReplay::feed(
    const Leaf& leaf,
    const GrantTerms& terms,
    std::span<const AccountShare> shares,
    std::size_t erased
) {
    std::vector<Int128> points;
    for (const AccountShare& share : shares) {
        if (share.micrograms > 0) {
            points.push_back(share.micrograms);
        }
    }
    const std::uint64_t paid = leaf.effects.lines ? leaf.effects.lines->count : 0;
    if (paid > points.size() + erased) {
        return inconsistent(
            "it grants points to {} accounts, but its records are of {}",
            paid,
            points.size() + erased
        );
    }
    std::ranges::sort(points);
    points.resize(paid > erased ? paid - erased : 0);
    const Int128 granted = std::accumulate(points.begin(), points.end(), Int128{0});
    BudgetUse& use = use_of(terms);
    const GrantBudget& budget = terms.budget;
    if (use.in_day + granted > budget.day || use.in_month + granted > budget.month) {
        return inconsistent(
            "{} grants {} points that day and {} that month, but its budgets are {} and {}",
            budget.member,
            to_decimal(use.in_day + granted),
            to_decimal(use.in_month + granted),
            budget.day,
            budget.month
        );
    }
    use.in_day += static_cast<Amount>(granted);
    use.in_month += static_cast<Amount>(granted);
    return {};
}

}  // namespace tanji::ledger
