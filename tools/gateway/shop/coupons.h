// Coupons: a merchant's own codes, which customers get in their wallets without a till.
//
//     coupon_offers   each offer's counters. Its codes are numbered, and `taken` names the next
//     coupons         each code, encrypted. With an order it is sending, then sent or burned
//
// One transaction assigns a code and queues its confirmation, so an order has one code, and a code
// one order. Only unsold codes are ever deleted, so a used code that comes again is recognised.

#pragma once

#include "tools/gateway/core/gateway.h"
#include "tools/gateway/core/marks.h"

#include <string_view>

namespace tanji::gateway {

// The purpose of the codes' encryption and keyed hash, and the lock of both tables.
inline constexpr std::string_view coupon_purpose = "coupon";

// `offer` is a row of `coupon_offers`.
inline std::int64_t coupons_left(const Row& offer) {
    return offer.integer("imported") - offer.integer("taken");
}
inline bool are_coupons_low(const Row& offer) {
    return coupons_left(offer) <= offer.integer("low_at");
}

// When the offer's codes stop working, if the merchant has said so. No unsold code expires earlier.
// The ledger does not know it.
inline Mark<TimeS> coupon_expiry(const std::string& offer) {
    return Mark<TimeS>("coupons.valid_until").of(offer);
}
// Throws 409 `codes_expire` if an unsold code expires earlier.
void set_coupon_expiry(Transaction& tx, const std::string& offer, TimeS valid_until);

std::vector<std::string_view> coupon_schema();

struct NewCoupon {
    std::string digest;
    Blob code;
    std::string ending;
};
// Appends codes to an offer, and skips those that any offer has. Returns how many it added.
std::int64_t store_coupons(
    Database& db,
    const std::string& offer,
    const std::vector<NewCoupon>& coupons,
    std::optional<TimeS> valid_until
);

// Deletes the offer's codes that no order has had, and returns how many: those with these digests,
// or all if none is given. They can be imported again, and the others keep their order. The
// ledger's stock cannot fall, so the round pauses an offer without codes, and releases its orders.
std::int64_t delete_unsold_coupons(
    Gateway& gateway, const std::string& offer, const std::vector<SqlValues>& digests
);

void add_coupon_job(Gateway& gateway);

}  // namespace tanji::gateway
