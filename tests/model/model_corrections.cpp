// What accounts, classes and providers lose by a revocation (docs/rules.md, "Correction").
#include "tests/model/city.h"
#include "tests/model/model.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::model {

// The grams leave the accounts, but the class does not know yet.
void Model::set_grams_aside(
    const BatchState& batch, const Shares& after, std::map<std::string, Waiting>& lost
) {
    for (auto& [account, row] : lost) {
        const Share& share = batch.shares.at(account);
        const Amount less = share.held - after.at(account).held;
        row.held = std::min(less, books_.held_by(account, batch.credit_class));
        row.spent = less - row.held;
        row.reserved = share.reserved - after.at(account).reserved;
        books_.held[{account, batch.credit_class}] -= row.held;
    }
}

// The four steps of docs/rules.md, "Correction".
void Model::correct_grams(BatchState& batch, const Shares& after) {
    ClassState& supply = books_.classes[batch.credit_class];
    Amount own = 0;
    Amount missing = 0;
    for (const auto& [account, share] : batch.shares) {
        own += share.reserved - after.at(account).reserved;
        const Amount less = share.held - after.at(account).held;
        const Amount there = std::min(less, books_.held_by(account, batch.credit_class));
        if (there > 0) {
            books_.held[{account, batch.credit_class}] -= there;
            supply.reversed += there;
        }
        missing += less - there;
    }
    cover(batch, own + missing);
}

// The batch's own reserve and missing grams are both taken from the reserve of the class. The
// provider owes the rest.
void Model::cover(const BatchState& batch, Amount grams) {
    ClassState& supply = books_.classes[batch.credit_class];
    const Amount reserve = std::min(supply.reserved, grams);
    supply.reserved -= reserve;
    supply.reversed += reserve;
    if (grams > reserve) {
        change_debt(batch.provider, city_method(batch.method).scheme, grams - reserve);
    }
}

Amount Books::shown_debt(const std::string& member, const std::string& scheme) const {
    const Amount owed = owed_by(member, scheme);
    return rules < 4 ? owed : owed - owed % tonne;
}

void Model::change_debt(const std::string& member, const std::string& scheme, Amount by) {
    const Amount before = books_.shown_debt(member, scheme);
    Debt& debt = books_.debts[{member, scheme}];
    debt.owed += by;
    debt.since = before == 0 ? books_.now : debt.since;
    if (books_.rules < 4) {
        return;
    }
    const Amount shown = books_.shown_debt(member, scheme);
    if (shown != before) {
        books_.said[books_.leaves].insert(fmt::format("{} owes {} in {}", member, shown, scheme));
    }
    reach(shown == before ? "debt_hidden" : by > 0 ? "debt_shown" : "debt_paid");
}

Amount Model::correct_points(
    const BatchState& batch, const std::string& account, Amount grams, Amount& points
) {
    if (batch.version == 0) {
        return 0;
    }
    const ProgrammeTerms& terms = books_.programmes.at(batch.programme).at(batch.version - 1);
    const Int128 full = Int128{grams} * terms.rate_points / terms.rate_grams;
    if (!terms.take_back || full >= points) {
        return 0;
    }
    const Amount less = points - static_cast<Amount>(full);
    points -= less;
    if (batch.leaves_shortfall) {
        lose_in_full(batch, account, less);
        return 0;
    }
    const Amount spent = less - take_back(batch, account, less);
    books_.purses[{account, batch.programme}].waived += spent;
    reach("unbacked_under_rules_5", books_.rules >= 5 && spent > 0);
    return spent;
}

void Model::add_unbacked(const BatchState& batch, Amount points) {
    if (points != 0 && mistake_ != Mistake::unbacked_forgotten) {
        books_.unbacked[{batch.programme, books_.sponsor_of(batch)}] += points;
    }
}

}  // namespace tanji::model
