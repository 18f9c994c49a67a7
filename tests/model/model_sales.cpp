// The model's counter: pickup secrets, what a shop sees of its sales, and vouchers.
#include "tests/model/model.h"

#include <algorithm>

namespace tanji::model {

std::string Model::check_secret(const RedemptionState& redemption, const std::string& shown) const {
    if (mistake_ == Mistake::any_secret) {
        return "ok";
    }
    if (shown.empty()) {
        return redemption.pickup ? "pickup_missing" : "ok";
    }
    return shown == redemption.secret ? "ok" : "pickup_wrong";
}

std::string Model::merchant_key(const Signers& signers, const std::string& member) const {
    std::string found;
    for (const std::string& signer : signers) {
        const auto key = books_.member_keys.find(signer);
        const bool own = key != books_.member_keys.end() && key->second.owner == member;
        if (merchant_signed({signer}, member) || acquirer_signed({signer}, member)) {
            if (own) {
                return signer;
            }
            found = found.empty() ? signer : found;
        }
    }
    return found;
}

// False, without any booking, if an amount would become too large.
bool Model::book_sale(
    const Signers& signers,
    const RedemptionState& redemption,
    const std::vector<Part>& parts,
    bool back,
    Amount micro_per_point
) {
    const std::string& merchant = books_.offers.at(redemption.offer).merchant;
    Int128 points = 0;
    Int128 owed = 0;
    for (const Part& part : parts) {
        points += part.points;
        owed += part.sponsor == merchant ? 0 : part.points;
    }
    const Int128 value = points * micro_per_point;
    if (value > amount_max || !book_rows(redemption, parts, back, micro_per_point)) {
        return false;
    }
    books_.sales[merchant].push_back({
        .leaf = books_.leaves,
        .kind = back ? "refund" : "sale",
        .redemption = redemption.name,
        .points = static_cast<Amount>(points),
        .value = static_cast<Amount>(value),
        .owed = static_cast<Amount>(owed * micro_per_point),
        .time = books_.now,
        .key = merchant_key(signers, merchant),
    });
    books_.touched_shops.insert(merchant);
    return true;
}

std::string Model::counter(const Act& act, const ReportUnpaid& body) {
    const auto found = books_.redemptions.find(body.redemption);
    if (found == books_.redemptions.end()) {
        return "redemption_unknown";
    }
    const std::string& merchant = books_.offers.at(found->second.offer).merchant;
    if (!merchant_signed(act.signers, merchant)) {
        return "signatures_insufficient";
    }
    const std::string key = merchant_key(act.signers, merchant);
    if (body.at > books_.now) {
        return "time_invalid";
    }
    if (!found->second.unpaid_by.insert(key).second) {
        return "already_reported";
    }
    books_.sales[merchant].push_back({
        .leaf = books_.leaves,
        .kind = "unpaid",
        .redemption = body.redemption,
        .points = body.points,
        .time = body.at,
        .key = key,
    });
    books_.touched_shops.insert(merchant);
    return "ok";
}

std::string Model::counter(const Act& act, const UseVoucher& body) {
    const auto found = books_.vouchers.find(body.voucher);
    if (found == books_.vouchers.end()) {
        return "voucher_unknown";
    }
    RedemptionState& redemption = books_.redemptions.at(found->second);
    const std::string& merchant = books_.offers.at(redemption.offer).merchant;
    if (!merchant_signed(act.signers, merchant) && !acquirer_signed(act.signers, merchant)) {
        return "signatures_insufficient";
    }
    const std::string key = merchant_key(act.signers, merchant);
    if (redemption.state == "refunded") {
        return "redemption_state";
    }
    if (!redemption.used_by.empty()) {
        return "voucher_used";
    }
    redemption.used_by = key;
    books_.touched_redemptions.insert(redemption.name);
    return "ok";
}

std::string Model::counter(const Act& act, const AskVoucher& body) {
    const auto found = books_.redemptions.find(body.redemption);
    if (found == books_.redemptions.end()) {
        return "redemption_unknown";
    }
    RedemptionState& redemption = found->second;
    if (redemption.forgotten || !holder_signed(act.signers, redemption.account, body.instructed)) {
        return "signatures_insufficient";
    }
    if (std::string open = check_open(redemption.account); open != "ok") {
        return open;
    }
    if (redemption.voucher.empty()) {
        return "voucher_unknown";
    }
    redemption.waits_for_code = true;
    books_.touched_redemptions.insert(redemption.name);
    return "ok";
}

std::string Model::counter(const Act& act, const SendVoucher& body) {
    const auto found = books_.redemptions.find(body.redemption);
    if (found == books_.redemptions.end()) {
        return "redemption_unknown";
    }
    RedemptionState& redemption = found->second;
    const std::string& merchant = books_.offers.at(redemption.offer).merchant;
    if (!merchant_signed(act.signers, merchant) && !acquirer_signed(act.signers, merchant)) {
        return "signatures_insufficient";
    }
    if (redemption.voucher.empty()) {
        return "voucher_unknown";
    }
    if (!redemption.waits_for_code) {
        return "voucher_unasked";
    }
    redemption.waits_for_code = false;
    books_.touched_redemptions.insert(redemption.name);
    return "ok";
}

}  // namespace tanji::model
