// What a points programme pays for a tonne of CO₂. Founding, votes and `tanji doctor` warn of the
// same price.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/json_fields.h"

#include <algorithm>

namespace tanji::tools {

// The highest rate that a city's scheme is known to have paid. Carbon markets pay less than 100.
inline constexpr Amount high_yuan_per_tonne = 2'000;

struct Price {
    Amount points = 1;  // for this many grams
    Amount grams = 1;
    Amount micro_per_point = 0;

    bool exceeds(Amount per_tonne) const {
        return Int128{points} * micro_per_point > Int128{per_tonne} * grams;
    }
    // Rounds down, and saturates instead of overflowing. REQUIRES: grams > 0.
    Int128 micro_per_tonne() const {
        return std::min(Int128{points} * micro_per_point, Int128{1} << 100) * 1'000'000 / grams;
    }
};

// `terms` has the rate: the programme itself, or one of its coming versions.
inline Price tonne_price_of(const JsonValue& programme, const JsonValue& terms) {
    const JsonValue* rate = terms.find("rate");
    const JsonValue* clearing = programme.find("clearing");
    if (rate == nullptr || clearing == nullptr) {
        return {};
    }
    return {
        amount_of(*rate, "points"),
        std::max<Amount>(1, amount_of(*rate, "grams")),
        amount_of(*clearing, "micro_per_point")
    };
}

}  // namespace tanji::tools
