// The audits of grants (docs/rules.md, "Grants"). The public one checks who submits and attests a
// batch, and that its leaves show no grams. Amounts are private, so only an audit of the records
// can compare them with the budgets.

#pragma once

#include "ledger/base/result.h"
#include "ledger/carbon/activities/batch_records.h"
#include "ledger/carbon/activities/grants.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/log/batch.h"
#include "ledger/log/leaf.h"

#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace tanji::ledger {

// In these functions, `alliance` has the members and programmes at the time of the leaf.

Status check_grant_submission(const Reader& alliance, const BatchHeader& header);
// Refuses a verdict that the provider did not sign, or whose method grants do not allow.
Status check_grant_verdict(
    const Reader& alliance, const Leaf& leaf, std::string_view provider, std::string_view slug
);
// Refuses a leaf of a batch of grants that shows grams in any form.
Status check_has_no_grams(const Effects& effects);

// The budget against which a batch is issued, and the local day on which that happens.
struct GrantTerms {
    std::string programme;
    GrantBudget budget;
    Day day = 0;
    Month month = 0;
};
// REQUIRES: the programme exists.
GrantTerms grant_terms(
    const Reader& alliance, std::string_view programme, const std::string& provider, TimeMs now
);

// Adds up a lower bound of what each member granted, so it never refuses an honest ledger. The
// bound is exact if all batches were read, no record is erased and no account was closing.
class BudgetReplay {
public:
    // Takes the leaf that issues a batch whose records cannot be read.
    void skip(const GrantTerms& terms) { use_of(terms); }
    // Takes the leaf that issues any other. `shares` leave out its `erased` records.
    Status feed(
        const Leaf& leaf,
        const GrantTerms& terms,
        std::span<const AccountShare> shares,
        std::size_t erased
    );

private:
    BudgetUse& use_of(const GrantTerms& terms);

    std::map<std::pair<std::string, std::string>, BudgetUse> used_;  // by programme and member
};

}  // namespace tanji::ledger
