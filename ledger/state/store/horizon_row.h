// The history horizon: a cursor in the log, and the retention period that moves it. Everything that
// the leaves from the cursor on have stored is in the state. What earlier leaves stored may have
// been pruned (ledger/history/horizon.h).

#pragma once

#include "ledger/base/amount.h"
#include "ledger/state/store/overlay.h"
#include "ledger/state/store/schema.h"

#include <cstdint>
#include <string>
#include <vector>

namespace tanji::ledger {

struct Horizon {
    LeafIndex cursor = 0;   // the first leaf that is not behind the horizon; never falls
    TimeMs time = 0;        // of the leaf before the cursor, or 0; never falls
    std::int64_t days = 0;  // before `next_from`; 0 keeps everything
    // The newest decision, and when it takes effect.
    std::int64_t next_days = 0;
    TimeMs next_from = 0;

    std::int64_t days_at(TimeMs now) const { return now < next_from ? days : next_days; }

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(cursor, time, days, next_days, next_from);  // the stores read the first 8 bytes
    }
};

// All zero until the governors decide `history.set`.
inline Horizon horizon_of(const Reader& reader) {
    return load<Horizon>(reader, schema::horizon()).value_or(Horizon{});
}

// The sum of an account's pruned allocations in one scheme and vintage year.
struct LifetimeTotal {
    std::string scheme;
    std::uint16_t year = 0;
    Amount grams = 0;
    Amount points = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(text(scheme), year, grams, points);
    }
};

struct Lifetime {
    std::vector<LifetimeTotal> totals;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(counted<std::uint16_t>(totals, 65'535));
    }
};

// Erasure deletes the row, and earlier allocations are never added to it.
inline Lifetime lifetime_of(const Reader& reader, std::string_view account) {
    return load<Lifetime>(reader, schema::lifetime(account)).value_or(Lifetime{});
}

}  // namespace tanji::ledger
