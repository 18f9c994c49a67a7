#include "tools/lib/client/factor_gaps.h"

#include <algorithm>
#include <utility>

namespace tanji::tools {
namespace {

// Whether some record of the methodology asks for the row's quantity and dimensions.
bool can_ask_for(
    const ledger::Methodology& methodology,
    const ledger::FactorBinding& binding,
    const ledger::FactorRow& row
) {
    const auto matches = [&](const ledger::BoundDim& dim) {
        const auto found = row.where.find(dim.dim);
        return found != row.where.end() &&
               (dim.key ? std::ranges::count(methodology.keys[*dim.key].values, found->second) > 0
                        : found->second == dim.value);
    };
    return row.quantity == binding.quantity && row.where.size() == binding.where.size() &&
           std::ranges::all_of(binding.where, matches);
}

bool has_row_after(const ledger::FactorSet& set, const ledger::FactorQuery& query, Day day) {
    return std::ranges::any_of(set.rows(), [&](const ledger::FactorRow& row) {
        return row.quantity == query.quantity && row.where == query.where &&
               ((row.valid_from && day_from_civil(*row.valid_from) > day) ||
                row.year > civil_from_day(day).year);
    });
}

}  // namespace

std::vector<FactorGap> factor_gaps(
    const ledger::FactorSet& old_set,
    const ledger::FactorSet& new_set,
    const ledger::Methodology& methodology,
    Day first,
    Day last
) {
    std::vector<FactorGap> gaps;
    for (const ledger::FactorBinding& binding : methodology.factors) {
        FactorGap gap = {.factor = binding.name, .first = last + 1, .last = first - 1};
        for (const ledger::FactorRow& row : old_set.rows()) {
            if (!can_ask_for(methodology, binding, row)) {
                continue;
            }
            const ledger::FactorQuery query{row.quantity, row.where, binding.unit, binding.latest};
            for (Day day = first; day <= last; ++day) {
                const Date date = civil_from_day(day);
                if (methodology.is_valid_on(date) && new_set.look_up(query, date) == nullptr &&
                    old_set.look_up(query, date) == &row) {
                    gap.first = std::min(gap.first, day);
                    gap.last = std::max(gap.last, day);
                    gap.is_filled_later = gap.is_filled_later || has_row_after(new_set, query, day);
                }
            }
        }
        if (gap.first <= gap.last) {
            gaps.push_back(std::move(gap));
        }
    }
    return gaps;
}

}  // namespace tanji::tools
