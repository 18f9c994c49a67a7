// The model's redemptions after their reservation.
#include "tests/model/calendar.h"
#include "tests/model/city.h"
#include "tests/model/model.h"

#include <algorithm>

namespace tanji::model {
namespace {

// Returns the parts with the first `points` points, or the parts after them.
std::vector<Part> slice(const std::vector<Part>& parts, Amount points, bool first) {
    std::vector<Part> found;
    for (Part part : parts) {
        const Amount before = std::min(points, part.points);
        points -= before;
        part.points = first ? before : part.points - before;
        if (part.points > 0) {
            found.push_back(part);
        }
    }
    return found;
}

}  // namespace

// Returns held points to their lots. Points of expired lots are lost.
void Model::give_back(const RedemptionState& redemption, const std::vector<Part>& parts) {
    const Books::Purse purse = {redemption.account, redemption.programme};
    for (const Part& part : parts) {
        const Amount left = settle(purse, part.sponsor, part.points);
        if (left < part.points) {
            reach(redemption.state == "reserved" ? "release_settles" : "refund_settles");
            reach("expired_return_settles", past(part.expires));
            reach(
                "first_of_two_sponsors_settles", left > 0 && part.sponsor != parts.back().sponsor
            );
        }
        if (past(part.expires)) {
            expire(purse, part.sponsor, left);
        } else if (left > 0) {
            books_.lots[purse][{.expires = part.expires, .sponsor = part.sponsor}].available +=
                left;
        }
    }
}

void Model::end_hold(RedemptionState& redemption, const std::string& state) {
    give_back(redemption, redemption.parts);
    redemption.parts.clear();
    redemption.state = state;
    redemption.limit_given_back = true;
    redemption.stock_given_back = true;
    // What comes back on the same day has not left the account.
    std::erase_if(books_.outflows, [&](const Outflow& each) {
        return each.reservation == redemption.name && each.day == day_at(books_.now, city_offset);
    });
}

// False, without any booking, if an amount would become too large.
bool Model::book_clearing(
    const RedemptionState& redemption,
    const std::vector<Part>& parts,
    bool back,
    Amount micro_per_point
) {
    const std::string merchant = redemption.offer.substr(0, redemption.offer.find('.'));
    const YearMonth date = month_of_booking(redemption, back);
    std::map<std::string, Amount> owed;  // by sponsor
    for (const Part& part : parts) {
        if (part.sponsor != merchant) {
            owed[part.sponsor] += part.points;
        }
    }
    auto positions = books_.positions;
    for (const auto& [sponsor, points] : owed) {
        PositionState& position = positions[{
            redemption.programme,
            date.number(),
            back ? merchant : sponsor,
            back ? sponsor : merchant
        }];
        const Int128 value = Int128{points} * micro_per_point;
        if (points > amount_max - position.points || value > amount_max - position.value) {
            return false;
        }
        position.points += points;
        position.value += static_cast<Amount>(value);
    }
    books_.positions = std::move(positions);
    return true;
}

std::string Model::confirm(const Signers& signers, const Confirm& act) {
    const auto found = books_.redemptions.find(act.redemption);
    if (found == books_.redemptions.end()) {
        return "redemption_unknown";
    }
    RedemptionState& redemption = found->second;
    const std::string& merchant = books_.offers.at(redemption.offer).merchant;
    if (!merchant_signed(signers, merchant)) {
        reach("removed_shop_cannot_sell", acquirer_signed(signers, merchant));
        return "signatures_insufficient";
    }
    const bool reserved = redemption.state == "reserved";
    if (redemption.state == "expired" || (reserved && books_.now >= redemption.hold_until)) {
        return "reservation_expired";
    }
    if (!reserved) {
        return "redemption_state";
    }
    if (std::string secret = check_secret(redemption, act.secret); secret != "ok") {
        return secret;
    }
    if (std::string open = check_open(redemption.account); open != "ok") {
        return open;
    }
    if (act.points > redemption.points) {
        return "exceeds_reserved";
    }
    if (books_.vouchers.contains(act.voucher)) {
        return "voucher_reused";
    }
    const Amount micro = books_.newest(redemption.programme).micro_per_point;
    const std::vector<Part> redeemed = slice(redemption.parts, act.points, true);
    if (!book_sale(signers, redemption, redeemed, false, micro)) {
        return "amount_overflow";
    }
    give_back(redemption, slice(redemption.parts, act.points, false));
    redemption.state = "confirmed";
    redemption.parts = redeemed;
    redemption.confirmed = act.points;
    redemption.confirmed_at = books_.now;
    redemption.micro = micro;
    redemption.sold_by = merchant_key(signers, merchant);
    redemption.voucher = act.voucher;
    if (!act.voucher.empty()) {
        books_.vouchers[act.voucher] = act.redemption;
    }
    books_.holds.erase(act.redemption);
    books_.touched_redemptions.insert(act.redemption);
    return "ok";
}

std::string Model::release(const Signers& signers, const Release& act) {
    const auto found = books_.redemptions.find(act.redemption);
    if (found == books_.redemptions.end()) {
        return "redemption_unknown";
    }
    RedemptionState& redemption = found->second;
    if (!merchant_signed(signers, books_.offers.at(redemption.offer).merchant)) {
        if (redemption.forgotten || !holder_signed(signers, redemption.account, act.instructed)) {
            return "signatures_insufficient";
        }
        if (std::string open = check_open(redemption.account); open != "ok") {
            return open;
        }
    }
    const bool reserved = redemption.state == "reserved";
    if (redemption.state == "expired" || (reserved && books_.now >= redemption.hold_until)) {
        return "reservation_expired";
    }
    if (!reserved) {
        return "redemption_state";
    }
    end_hold(redemption, "released");
    books_.holds.erase(act.redemption);
    books_.touched_redemptions.insert(act.redemption);
    return "ok";
}

std::string Model::refund(const Signers& signers, const Refund& act) {
    const auto found = books_.redemptions.find(act.redemption);
    if (found == books_.redemptions.end()) {
        return "redemption_unknown";
    }
    RedemptionState& redemption = found->second;
    const std::string& merchant = books_.offers.at(redemption.offer).merchant;
    if (!merchant_signed(signers, merchant) && !acquirer_signed(signers, merchant)) {
        return "signatures_insufficient";
    }
    if (redemption.state != "confirmed" && redemption.state != "partly_refunded") {
        return "redemption_state";
    }
    if (books_.now > redemption.confirmed_at + redemption.refund_days * day_ms) {
        return "refund_closed";
    }
    if (act.points > redemption.confirmed - redemption.refunded ||
        act.units > redemption.quantity - redemption.units_returned) {
        return "refund_exceeds";
    }
    MemberKey* till = limited_till(signers, merchant);
    const ProgrammeTerms& terms = books_.newest(redemption.programme);
    const std::int64_t today = day_at(books_.now, terms.offset_minutes);
    const Amount before = till != nullptr && today <= till->refund_day ? till->refunded : 0;
    if (till != nullptr && before + act.points > till->terms.refund_limit) {
        return "refund_limit_reached";
    }
    // The points that were taken last are refunded first.
    const bool forward = mistake_ == Mistake::refund_forward;
    const Amount stay = redemption.confirmed - redemption.refunded - act.points;
    const Amount cut = forward ? act.points : stay;
    std::vector<Part> back = slice(redemption.parts, cut, forward);
    const std::vector<Part> rest = slice(redemption.parts, cut, !forward);
    const bool pinned = mistake_ != Mistake::clearing_not_pinned;
    const Amount micro = pinned ? redemption.micro : terms.micro_per_point;
    if (!book_sale(signers, redemption, back, true, micro)) {
        return "amount_overflow";
    }
    for (Part& part : back) {
        if (past(part.expires) && terms.grace_days > 0) {
            const std::int64_t last =
                day_at(books_.now + terms.grace_days * day_ms, terms.offset_minutes);
            part.expires = start_of(last + 1, terms.offset_minutes);
        }
    }
    if (till != nullptr) {
        till->refund_day = std::max(till->refund_day, today);
        till->refunded = before + act.points;
    }
    give_back(redemption, back);
    redemption.parts = rest;
    redemption.refunded += act.points;
    const bool complete = redemption.refunded == redemption.confirmed;
    redemption.state = complete ? "refunded" : "partly_refunded";
    redemption.limit_given_back = complete;
    redemption.stock_given_back = complete && act.version == 1 && act.returns;
    redemption.units_returned += act.units;
    reach("removed_shop_refunds", !is_present(merchant));
    reach("units_after_partial_refund", !complete && act.units > 0);
    books_.touched_redemptions.insert(act.redemption);
    return "ok";
}

}  // namespace tanji::model
