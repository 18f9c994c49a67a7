// Double-entry bookkeeping for reward points: per programme, the points in each bucket, in total
// and per account. Every change is a posting, so the awarded total always equals the sum of the
// other buckets. From rules 5 on, a revocation can overdraw `available`. No stored amount is
// negative: the overdraft is stored as `shortfall`. lot.h stores which lot a point belongs to.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/state/store/overlay.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::ledger {

// Where a point can be. Lines and moves use the same names.
enum class PointsBucket : std::uint8_t {
    awarded,  // where new points come from
    pending,
    available,
    held,
    frozen,
    redeemed,
    expired,
    revoked,
};
std::string_view name_of(PointsBucket bucket);

// The points of one programme on one account.
struct Purse {
    Amount pending = 0;
    Amount available = 0;
    Amount held = 0;
    Amount frozen = 0;
    // Points awarded in the local day and month of the last award.
    Day day = 0;
    Amount awarded_day = 0;
    std::int64_t month = 0;
    Amount awarded_month = 0;
    // From rules 5 on. Revoked points that the account had spent or reserved; `available` is 0
    // until later points have settled them.
    Amount shortfall = 0;
    // Points that expired under rules 5, less those that revocations have used up.
    Amount lapsed = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(pending, available, held, frozen, day, awarded_day, month, awarded_month);
        trailing(archive, lapsed, shortfall);
    }
};

// All points of a programme, by where they are now.
struct PointsSupply {
    Amount awarded = 0;
    Amount pending = 0;  // sum over all accounts
    Amount available = 0;
    Amount held = 0;
    Amount frozen = 0;
    Amount redeemed = 0;
    Amount expired = 0;
    Amount revoked = 0;
    Amount shortfall = 0;  // sum over all accounts; `revoked` includes it

    // Whether `awarded` and `shortfall` add up to all others and nothing is negative
    // (docs/rules.md, invariant 5).
    bool conserved() const;
    Amount& operator[](PointsBucket bucket);

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(awarded, pending, available, held, frozen, redeemed, expired, revoked);
        trailing(archive, shortfall);
    }
};

// Moves points of one account from one bucket to another and adds the posting to the execution. It
// takes only one account, because points cannot be transferred. Refuses with `amount_overflow` if a
// total would become too large. Returns how many of the points settled the account's shortfall,
// as all do first that move to `available`. REQUIRES: amount > 0, and `from` has that much, unless
// the points move from `available` to `revoked` under rules 5.
Result<Amount> post_points(
    Execution& execution,
    std::string_view programme,
    const Account& account,
    PointsBucket from,
    PointsBucket to,
    Amount amount
);

// Moves unspendable points to the purse of an account that does not exist. They stay in their
// bucket, so the totals do not reveal it. REQUIRES: the bucket of `from` has them.
void segregate_points(
    Execution& execution,
    std::string_view programme,
    const Account& from,
    const Account& to,
    PointsBucket bucket,
    Amount amount
);

Purse find_purse(const Reader& reader, const Account& account, std::string_view programme);
std::optional<PointsSupply> find_points(const Reader& reader, std::string_view programme);
// The purses of the account, sorted by programme.
std::vector<std::pair<std::string, Purse>> find_purses(
    const Reader& reader, std::string_view account
);

// Points that revocations should have taken back but that were already spent. The sponsor bears
// them.
Amount find_unbacked(const Reader& reader, std::string_view programme, std::string_view sponsor);
// The same for each sponsor, sorted.
std::vector<std::pair<std::string, Amount>> find_unbacked(
    const Reader& reader, std::string_view programme
);
// How many such points the revocation in this leaf added.
Amount unbacked_by(const Reader& reader, LeafIndex leaf);
void add_unbacked(
    State& state, std::string_view programme, std::string_view sponsor, Amount points
);

}  // namespace tanji::ledger
