// The public audit of redemptions under rules 1. Their leaves name the offer, the voucher and the
// debts, so the audit also checks prices, stock and the merchant's signature.

#pragma once

#include "ledger/base/result.h"
#include "ledger/log/leaf.h"
#include "ledger/verify/audit/replay_points.h"

namespace tanji::ledger::older_rules {

class OpenRedemptions {
public:
    // Works on the offers and redemptions of `points`, which later rules go on with.
    explicit OpenRedemptions(PointsReplay& points) : points_(points) {}

    // Takes the leaf of a command about one redemption.
    Status feed(const Leaf& leaf);

private:
    using TrackedRedemption = PointsReplay::TrackedRedemption;

    Status feed_reserve(const Leaf& leaf);
    Status feed_redemption(const Leaf& leaf);
    Status feed_step(const Leaf& leaf, const CommandId& id, TrackedRedemption& tracked);
    Status feed_confirm(const Leaf& leaf, TrackedRedemption& tracked);
    Status feed_refund(const Leaf& leaf, TrackedRedemption& tracked);

    PointsReplay& points_;
};

}  // namespace tanji::ledger::older_rules
