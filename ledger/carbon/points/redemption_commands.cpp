#include "ledger/carbon/points/redemption_commands.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/custody.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/carbon/points/clearing.h"
#include "ledger/carbon/points/offer.h"
#include "ledger/carbon/points/pickup_code.h"
#include "ledger/carbon/points/sale.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>
#include <cassert>

namespace tanji::ledger {
namespace {

constexpr std::size_t invoice_bytes_max = 40;

Status require_unused(const Execution& execution, const std::optional<Hash>& voucher) {
    return voucher && execution.state.get(schema::voucher(*voucher))
               ? refuse_at(
                     ErrorCode::voucher_reused, "/body/voucher", "the commitment was used before"
                 )
               : Status();
}

constexpr std::array<std::string_view, 2> stock_words = {"write_off", "return"};

// The points that a till key refunded on its last day with refunds.
struct TillRefunds {
    Day day = 0;
    Amount points = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(day, points);
    }
};

// A till key refunds up to its limit in a local day. Command keys have no limit.
Status use_refund_limit(
    Execution& execution, std::string_view merchant, const Programme& programme, Amount points
) {
    const Signer* till = signing_till(execution, merchant);
    if (till == nullptr) {
        return {};
    }
    const Bytes key = schema::till_refunds(till->id);
    // The local days of programmes differ, so a till can be in the next day already.
    auto used = load<TillRefunds>(execution.state, key).value_or(TillRefunds{});
    if (const Day today = day_of(programme, execution.now); used.day < today) {
        used = {.day = today, .points = 0};
    }
    if (points > till->row.refund_limit - used.points) {
        return refuse(
            ErrorCode::refund_limit_reached,
            "the till may refund {} points a day, and has refunded {}",
            till->row.refund_limit,
            used.points
        );
    }
    used.points += points;
    save(execution.state, key, used);
    return {};
}

constexpr std::uint64_t hold_s_min = 60;
constexpr std::uint64_t any_integer = (std::uint64_t{1} << 53) - 1;

Status check_offer(
    const RedemptionReserve& reserve, const Offer& offer, bool demands_pickup, TimeMs now
) {
    const OfferTerms& terms = offer.terms;
    if (offer.closed || now < terms.opens_at || now >= terms.closes_at) {
        return refuse(ErrorCode::offer_not_open, "{} is not open now", reserve.offer);
    }
    if (reserve.quantity < 1 || reserve.quantity > terms.quantity_max) {
        return refuse_at(
            ErrorCode::amount_invalid,
            "/body/quantity",
            "1 to {} units can be reserved at once, not {}",
            terms.quantity_max,
            reserve.quantity
        );
    }
    if (reserve.hold_s < hold_s_min ||
        reserve.hold_s > static_cast<std::uint64_t>(terms.hold_s_max)) {
        return refuse_at(
            ErrorCode::amount_invalid,
            "/body/hold_s",
            "a hold lasts {} to {} seconds, not {}",
            hold_s_min,
            terms.hold_s_max,
            reserve.hold_s
        );
    }
    if (demands_pickup && !reserve.pickup) {
        return refuse(
            ErrorCode::pickup_missing, "{} needs a commitment to a pickup secret", reserve.offer
        );
    }
    const Int128 price = Int128{terms.price} * static_cast<Int128>(reserve.quantity);
    if (price != reserve.points) {
        return refuse_at(
            ErrorCode::price_changed,
            "/body/points",
            "{} units cost {} points, not {}",
            reserve.quantity,
            to_decimal(price),
            reserve.points
        );
    }
    return {};
}

Status check_stock(const RedemptionReserve& reserve, const Offer& offer) {
    if (offer.limited && static_cast<Amount>(reserve.quantity) > offer.remaining) {
        return refuse(
            ErrorCode::out_of_stock, "{} left, {} wanted", offer.remaining, reserve.quantity
        );
    }
    return {};
}

Status check_points(const RedemptionReserve& reserve, const Offer& offer, Amount usable) {
    if (usable < reserve.points) {
        return refuse(
            ErrorCode::insufficient_points,
            "usable {}, needed {}, programme {}",
            usable,
            reserve.points,
            offer.programme
        );
    }
    return {};
}

// No hold lasts beyond a change of the account's keys. One that is older than the change ends in
// time by itself: a hold lasts at most a day, and a change waits at least a day.
TimeMs end_of_hold(const Execution& execution, const RedemptionReserve& reserve) {
    const TimeMs asked = execution.now + static_cast<TimeMs>(reserve.hold_s) * ms_per_s;
    if (older_rules::lets_holds_outlive_keys(execution.rules)) {
        return asked;
    }
    const auto guard = find_guard(execution.state, reserve.account.text());
    return guard && guard->has_change(execution.now) ? std::min(asked, guard->change_at) : asked;
}

}  // namespace

Programme programme_of(const Reader& reader, std::string_view slug) {
    auto programme = find_programme(reader, slug);
    assert(programme.has_value());
    return std::move(*programme);
}

void save_step(
    Execution& execution, const CommandId& id, const Redemption& redemption, std::string_view type
) {
    save(execution.state, schema::redemption(id), redemption);
    save(
        execution.state,
        schema::redemption_step(id, execution.leaf),
        RedemptionStep{
            .type = std::string(type),
            .command = execution.id,
            .time = execution.now,
        }
    );
    execution.effects.redemption = RedemptionEffect{
        .id = id,
        .state = std::string(name_of(redemption.state)),
        .until = redemption.is_held() ? std::optional(redemption.hold_until) : std::nullopt,
    };
}

void forget_hold(State& state, const CommandId& id, const Redemption& redemption) {
    state.erase(schema::due(schema::Due::hold, redemption.hold_until, id.view()));
    state.erase(schema::hold(redemption.account.text(), redemption.hold_until, id));
}

void return_stock(State& state, const Redemption& redemption, std::uint32_t units) {
    auto offer = find_offer(state, redemption.offer);
    assert(offer.has_value());
    offer->returned += units;
    offer->remaining += offer->limited ? units : 0;
    save_object(state, schema::offer(redemption.offer), *offer);
}

void undo_reservation(Execution& execution, const CommandId& id, const Redemption& redemption) {
    const Account& account = redemption.account;
    const auto hold = execution.state.get(schema::hold(account.text(), redemption.hold_until, id));
    if (hold && !hold->empty()) {
        return_to_custody(execution, account, *hold, redemption.points, redemption.reserved_at);
    }
    forget_hold(execution.state, id, redemption);
    return_held(execution, redemption.account, redemption.programme, redemption.parts);
    return_stock(execution.state, redemption, redemption.quantity);
    restore_limit(execution.state, redemption);
}

Status require_held_now(
    const Execution& execution, const CommandId& id, const Redemption& redemption
) {
    const bool ended = redemption.is_held() && execution.now >= redemption.hold_until;
    if (ended || redemption.state == RedemptionState::expired) {
        return refuse(
            ErrorCode::reservation_expired, "the hold ended at {}", redemption.hold_until
        );
    }
    if (redemption.state == RedemptionState::confirmed) {
        const KeyId sold_by = find_handover(execution.state, id).sold_by;
        if (!sold_by.is_zero()) {
            return refuse(
                ErrorCode::redemption_state,
                "it was sold at {} with key {}",
                redemption.confirmed_at,
                sold_by.hex()
            );
        }
    }
    if (!redemption.is_held()) {
        return refuse(
            ErrorCode::redemption_state, "the redemption is {}", name_of(redemption.state)
        );
    }
    return {};
}

Result<Redemption> redemption_for_merchant(const Execution& execution, const CommandId& id) {
    auto found = find_redemption(execution.state, id);
    if (!found) {
        return refuse(ErrorCode::redemption_unknown, "no redemption {}", id.hex());
    }
    if (!signed_by_merchant(execution, merchant_of(*found))) {
        return refuse(ErrorCode::signatures_insufficient, "{} did not sign", merchant_of(*found));
    }
    return std::move(*found);
}

Result<Redemption> redemption_to_honour(const Execution& execution, const CommandId& id) {
    auto found = find_redemption(execution.state, id);
    if (found && signed_for_settlement(execution, merchant_of(*found))) {
        return std::move(*found);
    }
    return redemption_for_merchant(execution, id);
}

std::pair<std::vector<LotPart>, std::vector<LotPart>> split(
    const std::vector<LotPart>& parts, Amount points
) {
    std::vector<LotPart> first;
    std::vector<LotPart> rest;
    for (const LotPart& part : parts) {
        const Amount taken = std::min(points, part.points);
        points -= taken;
        if (taken > 0) {
            first.push_back({part.expires_at, part.sponsor, taken});
        }
        if (taken < part.points) {
            rest.push_back({part.expires_at, part.sponsor, part.points - taken});
        }
    }
    assert(points == 0);
    return {std::move(first), std::move(rest)};
}

RedemptionConfirm RedemptionConfirm::read(JsonReader& body) {
    RedemptionConfirm confirm;
    confirm.redemption = body.id("redemption");
    confirm.points = body.amount("points");
    confirm.voucher = body.digest("voucher");
    return confirm;
}

RedemptionConfirm RedemptionConfirm::read_2(JsonReader& body) {
    RedemptionConfirm confirm;
    confirm.redemption = body.id("redemption");
    confirm.points = body.amount("points");
    if (!body.is_null("pickup")) {
        confirm.pickup = body.fixed<PickupSecret>("pickup");
    }
    if (!body.is_null("voucher")) {
        confirm.voucher = body.digest("voucher");
    }
    confirm.sealed = body.optional_text("sealed", sealed_voucher_bytes_max).value_or("");
    confirm.invoice = body.optional_text("invoice", invoice_bytes_max).value_or("");
    return confirm;
}

// Only version 1 of the body has a public part, and there the voucher is always set.
void RedemptionConfirm::write_public(JsonWriter& out, const Reader&, const Salt&) const {
    out.member("redemption", redemption.hex());
    out.amount_member("points", points);
    out.member("voucher", voucher.value_or(Hash{}).hex());
}

Status RedemptionConfirm::apply(Execution& execution) const {
    TRY_ASSIGN(auto found, redemption_for_merchant(execution, redemption));
    TRY(require_held_now(execution, redemption, found));
    Handover handover = find_handover(execution.state, redemption);
    TRY(check_pickup(handover, redemption, pickup));
    TRY(require_usable(execution, found.account));
    if (points > found.points) {
        return refuse_at(
            ErrorCode::exceeds_reserved,
            "/body/points",
            "{} points are reserved, not {}",
            found.points,
            points
        );
    }
    TRY(require_unused(execution, voucher));
    auto [redeemed, rest] = split(found.parts, points);
    const Programme programme = programme_of(execution.state, found.programme);
    const std::string merchant = merchant_of(found);
    for (const LotPart& part : redeemed) {
        TRY(add_debt(
            execution, programme, part.sponsor, merchant, part.points, programme.micro_per_point
        ));
    }
    TRY(post_points(
        execution,
        found.programme,
        found.account,
        PointsBucket::held,
        PointsBucket::redeemed,
        points
    ));
    return_held(execution, found.account, found.programme, rest);
    forget_hold(execution.state, redemption, found);
    if (voucher) {
        execution.state.put(schema::voucher(*voucher), Bytes(redemption.view()));
    }
    found.state = RedemptionState::confirmed;
    found.parts = std::move(redeemed);
    found.confirmed = points;
    found.confirmed_at = execution.now;
    found.micro_per_point = programme.micro_per_point;
    found.voucher = voucher;
    save_step(execution, redemption, found, "redemption.confirm");
    if (!older_rules::lacks_sales(execution.rules)) {
        handover.sold_by = selling_key(execution, merchant);
        handover.sealed = sealed;
        handover.invoice = invoice;
        save_handover(execution.state, redemption, handover);
    }
    return record_sale(execution, programme, redemption, found, SaleKind::sale, points);
}

RedemptionRefund RedemptionRefund::read(JsonReader& body) {
    RedemptionRefund refund;
    refund.redemption = body.id("redemption");
    refund.points = body.amount("points");
    refund.returns_stock = body.word("stock", stock_words) == 1;
    refund.reason = body.text("reason", 64);
    return refund;
}

RedemptionRefund RedemptionRefund::read_2(JsonReader& body) {
    RedemptionRefund refund;
    refund.redemption = body.id("redemption");
    refund.points = body.amount("points");
    refund.units = static_cast<std::uint32_t>(body.integer("units", 0, UINT32_MAX));
    refund.reason = body.text("reason", 64);
    return refund;
}

void RedemptionRefund::write_public(JsonWriter& out, const Reader&, const Salt&) const {
    out.member("redemption", redemption.hex());
    out.amount_member("points", points);
    out.member("stock", stock_words.at(returns_stock ? 1 : 0));
}

Status RedemptionRefund::apply(Execution& execution) const {
    TRY_ASSIGN(auto found, redemption_to_honour(execution, redemption));
    if (!found.is_redeemed()) {
        return refuse(ErrorCode::redemption_state, "the redemption is {}", name_of(found.state));
    }
    if (execution.now > found.confirmed_at + found.refund_days * ms_per_day) {
        return refuse(
            ErrorCode::refund_closed, "refunds are possible for {} days", found.refund_days
        );
    }
    const Amount left = found.confirmed - found.refunded;
    if (points > left) {
        return refuse_at(
            ErrorCode::refund_exceeds, "/body/points", "{} points are left, not {}", left, points
        );
    }
    const std::uint32_t units_left = found.quantity - found.returned;
    if (units > units_left) {
        return refuse_at(
            ErrorCode::refund_exceeds,
            "/body/units",
            "{} units can be returned, not {}",
            units_left,
            units
        );
    }
    const Programme programme = programme_of(execution.state, found.programme);
    TRY(use_refund_limit(execution, merchant_of(found), programme, points));
    auto [kept, returned] = split(found.parts, left - points);
    const std::string merchant = merchant_of(found);
    for (const LotPart& part : returned) {
        TRY(add_debt(
            execution, programme, merchant, part.sponsor, part.points, found.micro_per_point
        ));
        return_redeemed(execution, programme, found.account, part);
    }
    found.parts = std::move(kept);
    found.refunded += points;
    const bool whole = found.refunded == found.confirmed;
    found.state = whole ? RedemptionState::refunded : RedemptionState::partly_refunded;
    if (whole) {
        restore_limit(execution.state, found);
    }
    if (const std::uint32_t back = whole && returns_stock ? units_left : units; back > 0) {
        return_stock(execution.state, found, back);
    }
    found.returned += units;
    save_step(execution, redemption, found, "redemption.refund");
    return record_sale(execution, programme, redemption, found, SaleKind::refund, points);
}

RedemptionRelease RedemptionRelease::read(JsonReader& body) {
    RedemptionRelease release;
    release.redemption = body.id("redemption");
    release.reason = body.text("reason", 64);
    release.instructed = read_instructed(body);
    return release;
}

void RedemptionRelease::write_public(JsonWriter& out, const Reader&, const Salt&) const {
    out.member("redemption", redemption.hex());
}

Status RedemptionRelease::apply(Execution& execution) const {
    auto found = find_redemption(execution.state, redemption);
    if (!found) {
        return refuse(ErrorCode::redemption_unknown, "no redemption {}", redemption.hex());
    }
    if (!signed_by_merchant(execution, merchant_of(*found))) {
        TRY(require_holder(execution, found->account, instructed));
    }
    TRY(require_held_now(execution, redemption, *found));
    undo_reservation(execution, redemption, *found);
    found->state = RedemptionState::released;
    found->parts.clear();
    save_step(execution, redemption, *found, "redemption.release");
    return {};
}

void end_holds_by(Execution& execution, const Account& account, TimeMs time) {
    if (older_rules::lets_holds_outlive_keys(execution.rules)) {
        return;
    }
    State& state = execution.state;
    for (auto& [id, held] : find_holds(state, account.text(), SIZE_MAX)) {
        if (held.hold_until <= time) {
            continue;
        }
        Bytes custodian = *state.get(schema::hold(account.text(), held.hold_until, id));
        forget_hold(state, id, held);
        held.hold_until = time;
        state.put(schema::due(schema::Due::hold, time, id.view()), {});
        state.put(schema::hold(account.text(), time, id), std::move(custodian));
        save(state, schema::redemption(id), held);
    }
}

void expire_hold(Execution& execution, const CommandId& id) {
    auto found = find_redemption(execution.state, id);
    assert(found && found->is_held());
    undo_reservation(execution, id, *found);
    found->state = RedemptionState::expired;
    found->parts.clear();
    save_step(execution, id, *found, "redemption.expire");
}

RedemptionReserve RedemptionReserve::read(JsonReader& body) {
    RedemptionReserve reserve;
    reserve.account = body.account("account");
    reserve.offer = body.text("offer", 65);
    body.describe("offer", FieldKind::offer);
    if (!is_offer_id(reserve.offer)) {
        body.error("offer", "is not merchant.slug");
    }
    reserve.quantity = body.integer("quantity", 0, any_integer);
    reserve.points = body.amount("points");
    reserve.hold_s = body.integer("hold_s", 0, any_integer);
    reserve.instructed = read_instructed(body);
    return reserve;
}

RedemptionReserve RedemptionReserve::read_2(JsonReader& body) {
    RedemptionReserve reserve = read(body);
    if (!body.is_null("pickup")) {
        reserve.pickup = body.digest("pickup");
    }
    if (!body.is_null("box")) {
        reserve.box = body.public_key("box");
    }
    return reserve;
}

void RedemptionReserve::write_public(JsonWriter& out, const Reader& reader, const Salt& salt)
    const {
    out.member("account", blinded(reader, salt, account));
    out.member("offer", offer);
    out.member("quantity", quantity);
    out.amount_member("points", points);
    out.member("hold_s", hold_s);
}

Status RedemptionReserve::apply(Execution& execution) const {
    TRY(require_own_account(execution, account, instructed));
    auto found = find_offer(execution.state, offer);
    if (!found) {
        return refuse(ErrorCode::offer_unknown, "no offer {}", offer);
    }
    if (is_suspended(execution.state, found->merchant)) {
        return refuse(ErrorCode::offer_not_open, "{} is not open now", offer);
    }
    const bool demands = demands_pickup(execution.state, offer);
    TRY(check_offer(*this, *found, demands, execution.now));
    const Programme programme = programme_of(execution.state, found->programme);
    OfferLimit limit(execution, programme, account, offer);
    TRY(limit.check(found->terms, quantity));
    TRY(check_stock(*this, *found));
    const Lots lots = lots_of(execution.state, account, found->programme);
    TRY(check_points(*this, *found, usable_points(lots, execution.now)));
    limit.use(quantity);
    found->reserved += static_cast<Amount>(quantity);
    found->remaining -= found->limited ? static_cast<Amount>(quantity) : 0;
    save_object(execution.state, schema::offer(offer), *found);
    Redemption made;
    made.account = account;
    made.offer = offer;
    made.programme = found->programme;
    made.revision = found->revision;
    made.quantity = static_cast<std::uint32_t>(quantity);
    made.points = points;
    made.parts = hold_points(execution, account, found->programme, lots, points);
    made.reserved_at = execution.now;
    made.day = day_of(programme, execution.now);
    made.month = month_of(programme, execution.now);
    made.hold_until = end_of_hold(execution, *this);
    made.refund_days = found->terms.refund_days;
    const CommandId& id = execution.id;
    State& state = execution.state;
    state.put(schema::due(schema::Due::hold, made.hold_until, id.view()), {});
    state.put(schema::hold(account.text(), made.hold_until, id), {});
    state.put(schema::account_redemption(account.text(), id), {});
    state.put(schema::merchant_redemption(found->merchant, id), {});
    if (!older_rules::lacks_sales(execution.rules)) {
        Handover handover;
        handover.demanded = demands;
        handover.pickup = pickup;
        handover.box = box;
        save_handover(state, id, handover);
    }
    save_step(execution, id, made, "redemption.reserve");
    return {};
}

}  // namespace tanji::ledger
