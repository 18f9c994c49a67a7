#include "ledger/older_rules/open_redemptions.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json_fields.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/older_rules/replay_sums.h"
#include "ledger/verify/audit/replay_leaf.h"

namespace tanji::ledger::older_rules {
namespace {

Amount amount_in(const JsonValue& object, std::string_view name) {
    return parse_amount(object.text_in(name)).value_or(-1);
}

}  // namespace

Status OpenRedemptions::feed(const Leaf& leaf) {
    return leaf.type == "redemption.reserve" ? feed_reserve(leaf) : feed_redemption(leaf);
}

Status OpenRedemptions::feed_reserve(const Leaf& leaf) {
    TrackedRedemption tracked;
    const std::string name = leaf.public_part.text_in("offer");
    tracked.offer = points_.scratch_.intern(name);
    tracked.quantity = number_of(leaf.public_part, "quantity");
    tracked.points = amount_in(leaf.public_part, "points");
    tracked.until = leaf.time + static_cast<TimeMs>(number_of(leaf.public_part, "hold_s")) * 1'000;
    const auto found = points_.offers_.find(name);
    if (found == points_.offers_.end() || found->second.closed) {
        return inconsistent("there is no open offer {}", name);
    }
    Offer& offer = found->second;
    tracked.programme = points_.scratch_.intern(offer.programme);
    if (leaf.time < offer.terms.opens_at || leaf.time >= offer.terms.closes_at) {
        return inconsistent("{} was not open then", name);
    }
    if (Int128{offer.terms.price} * static_cast<Int128>(tracked.quantity) != tracked.points) {
        return inconsistent(
            "{} units of {} do not cost {} points", tracked.quantity, name, tracked.points
        );
    }
    if (offer.limited && offer.remaining < static_cast<Amount>(tracked.quantity)) {
        return inconsistent("{} has {} units left", name, offer.remaining);
    }
    offer.remaining -= offer.limited ? static_cast<Amount>(tracked.quantity) : 0;
    TRY_ASSIGN(const auto out, points_out(leaf, offer.programme, PointsBucket::available));
    const auto& effect = leaf.effects.redemption;
    if (out != tracked.points || !effect || effect->id != leaf.id || effect->state != "reserved" ||
        effect->until != tracked.until) {
        return inconsistent("it holds {} points, but its points, state or time do not match", out);
    }
    points_.redemptions_.put(leaf.id, tracked);
    return {};
}

Status OpenRedemptions::feed_redemption(const Leaf& leaf) {
    const auto id = CommandId::from_hex(leaf.public_part.text_in("redemption"));
    auto tracked = id ? points_.redemptions_.find(*id) : std::nullopt;
    if (!tracked) {
        return inconsistent("it is about a redemption that was never reserved");
    }
    TRY(feed_step(leaf, *id, *tracked));
    points_.redemptions_.put(*id, *tracked);
    return {};
}

Status OpenRedemptions::feed_step(
    const Leaf& leaf, const CommandId& id, TrackedRedemption& tracked
) {
    const std::string merchant = merchant_of(points_.scratch_.name(tracked.offer));
    const bool release = leaf.type == "redemption.release";
    Signed signing(points_.alliance_, leaf);
    signing.execution.rules = 1;  // the only rules with such leaves
    if (!release && !signed_by_merchant(signing.execution, merchant)) {
        return inconsistent("its merchant {} did not sign it", merchant);
    }
    if (leaf.type == "redemption.refund") {
        return feed_refund(leaf, tracked);
    }
    if (tracked.state != RedemptionState::reserved || leaf.time >= tracked.until) {
        return inconsistent("redemption {} was no longer held", id.hex());
    }
    const auto out = points_out(leaf, points_.scratch_.name(tracked.programme), PointsBucket::held);
    if (!out || *out != tracked.points) {
        return inconsistent(
            "redemption {} held {} points, but other points are moved", id.hex(), tracked.points
        );
    }
    if (!release) {
        return feed_confirm(leaf, tracked);
    }
    tracked.state = RedemptionState::released;
    points_.return_stock(tracked);
    return {};
}

Status OpenRedemptions::feed_confirm(const Leaf& leaf, TrackedRedemption& tracked) {
    tracked.confirmed = amount_in(leaf.public_part, "points");
    tracked.state = RedemptionState::confirmed;
    if (points_into(leaf, PointsBucket::redeemed) != tracked.confirmed) {
        return inconsistent("it does not redeem the stated {} points", tracked.confirmed);
    }
    if (!points_.vouchers_.insert(sha256(leaf.public_part.text_in("voucher")).view())) {
        return inconsistent("its voucher commitment was used before");
    }
    return points_.feed_clearing(
        leaf,
        leaf.effects.clearing,
        points_.scratch_.name(tracked.programme),
        merchant_of(points_.scratch_.name(tracked.offer))
    );
}

Status OpenRedemptions::feed_refund(const Leaf& leaf, TrackedRedemption& tracked) {
    const Amount points = amount_in(leaf.public_part, "points");
    const auto out =
        points_out(leaf, points_.scratch_.name(tracked.programme), PointsBucket::redeemed);
    if (!out || *out != points || points > tracked.confirmed - tracked.refunded) {
        return inconsistent(
            "{} points are refunded, but at most {} can be",
            points,
            tracked.confirmed - tracked.refunded
        );
    }
    tracked.refunded += points;
    const bool whole = tracked.refunded == tracked.confirmed;
    tracked.state = whole ? RedemptionState::refunded : RedemptionState::partly_refunded;
    if (whole && leaf.public_part.text_in("stock") == "return") {
        points_.return_stock(tracked);
    }
    return points_.feed_clearing(
        leaf,
        leaf.effects.clearing,
        points_.scratch_.name(tracked.programme),
        merchant_of(points_.scratch_.name(tracked.offer))
    );
}

}  // namespace tanji::ledger::older_rules
