// Lots (份额): the points of one account with the same expiry and sponsor. This module adds
// points, holds, returns, matures and expires them, and takes them back after a revocation. Lots
// are stored in the order in which they are spent: first expiring first out (FEFO), then by sponsor
// in bytewise order. programme.h says when points expire, and award.h how many a batch gives.
//
// From rules 5 on, points that become available first settle the account's shortfall, and only the
// rest enters a lot. That needs no posting of its own: a leaf shows its number of postings, so a
// second one in a refund would tell the shop that this customer had a revocation.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/carbon/points/programme.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::ledger {

struct LotId {
    Account account;
    std::string programme;
    TimeMs expires_at = 0;  // cannot be spent from this time on, even if the sweep is late
    // If a correction took its points back, or the holder forfeited them: `~` and the account that
    // has them now.
    std::string sponsor;

    // Such a lot cannot be spent. It matures and expires like others of its time, so that public
    // totals do not expose one person.
    bool is_set_aside() const { return sponsor.starts_with('~'); }

    auto operator<=>(const LotId&) const = default;
};

struct Maturing {
    TimeMs available_at = 0;
    Amount points = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(available_at, points);
    }
};

// The points of a lot that are on the account. Held points are stored with their redemption.
struct Lot {
    Amount available = 0;
    std::vector<Maturing> pending;  // sorted by available_at

    bool empty() const { return available == 0 && pending.empty(); }
    Amount pending_points() const;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(available, counted<std::uint16_t>(pending, 1'000));
    }
};

// The part of a lot that a redemption uses.
struct LotPart {
    TimeMs expires_at = 0;
    std::string sponsor;
    Amount points = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(expires_at, text(sponsor), points);
    }
};

// Lots of one account and programme, in the order of spending.
using Lots = std::vector<std::pair<LotId, Lot>>;

// Also those that have expired but were not swept yet, and none that is set aside.
Lots lots_of(const Reader& reader, const Account& account, std::string_view programme);
// The same for all programmes, one after the other.
Lots find_lots(const Reader& reader, std::string_view account);
// Up to `limit` lots of all accounts that expire at `until` at the latest, the earliest first, each
// with its cursor in this order. Only those behind the cursor `after`, which can be any bytes.
std::vector<std::pair<Bytes, LotId>> find_expiring_lots(
    const Reader& reader, ByteView after, TimeMs until, std::size_t limit
);
// The points that can be spent at `now`.
Amount usable_points(const Lots& lots, TimeMs now);

// Adds awarded points to a lot. They are pending if the programme has a delay, else available.
// REQUIRES: points > 0.
Status award(Execution& execution, const Programme& programme, const LotId& lot, Amount points);

// available → held: takes the points from lots that have not expired, in the order of spending.
// REQUIRES: `lots` are all lots of the account and programme as they are now, and that many points
// can be spent.
std::vector<LotPart> hold_points(
    Execution& execution,
    const Account& account,
    std::string_view programme,
    const Lots& lots,
    Amount points
);
// held → available, or held → expired for parts that have expired meanwhile. Those settle a
// shortfall, too.
void return_held(
    Execution& execution,
    const Account& account,
    std::string_view programme,
    const std::vector<LotPart>& parts
);
// Returns refunded points. redeemed → available, in their original lot. If that has expired, they
// go to a lot that is valid for the programme's days of grace, or to expired if there are none.
void return_redeemed(
    Execution& execution, const Programme& programme, const Account& account, const LotPart& part
);

// Takes back points after a revocation, as far as lots that have not expired have them: pending
// points first, then available ones, each from the lot that would be spent last. Returns how many.
// They are revoked, or set aside if public totals have to be k-anonymous. From rules 6 on, it first
// empties the lots of the batch's `sponsor` in that way.
Amount take_back(
    Execution& execution,
    const Account& account,
    std::string_view programme,
    std::string_view sponsor,
    Amount points
);

// From rules 5 on: takes back exactly that many points of a batch that `sponsor` pays for. What the
// lots lack is covered by the points that the account has let expire, so nobody owes for points
// that they never used. The rest becomes its shortfall. The result does not depend on whether the
// sweep of expired lots is late. From rules 6 on, other sponsors' lots come only after the expired
// points, because their sponsors must reimburse what is taken from them.
void take_back_in_full(
    Execution& execution,
    const Account& account,
    std::string_view programme,
    std::string_view sponsor,
    Amount points
);

// Takes all points from lots of an account that closes. They expire at once, or are set aside if
// public totals have to be k-anonymous.
void give_up(Execution& execution, const Lots& lots);

// The sweeps of a lot. mature: pending → available for the points that are due at `available_at`.
// expire: all points → expired.
void mature(Execution& execution, const LotId& lot, TimeMs available_at);
void expire(Execution& execution, const LotId& lot);

// Reads the id of a lot from its key in the store.
LotId lot_of_key(ByteView key);

}  // namespace tanji::ledger
