// Generates what rules 7 decide: stolen keys, objections to batches, and the end of a shop.
#include "tests/model/calendar.h"
#include "tests/model/generator.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::model {

Generator::Draft Generator::draft_under_rules_7() {
    const std::uint64_t how = pick(100);
    return how < 50 ? draft_theft() : how < 70 ? draft_objection() : draft_shop_step();
}

// Few accounts are in trouble at once, so that the others still spend.
std::string Generator::choose_victim() {
    std::string account = user();
    if (!books().holds.empty() && chance(70)) {
        account = books().redemptions.at(any_of(books().holds)).account;
    }
    for (const auto& [name, state] : books().accounts) {
        const KeyHistory& keys = state.keys;
        const bool is_likely = keys.is_frozen() || keys.change() || state.is_keyless();
        if (!keys.is_closed() && is_likely && chance(70)) {
            account = name;
        }
    }
    return account;
}

Generator::Draft Generator::draft_theft() {
    const std::string account = choose_victim();
    const auto found = books().accounts.find(account);
    if (found == books().accounts.end()) {
        return draft_account();
    }
    const KeyHistory& keys = found->second.keys;
    const std::string custodian = key_with(found->second.custodian, "command");
    Draft freeze = {Freeze{.account = account, .instructed = true}, {custodian}};
    const Draft thaw = {Thaw{.account = account}, {custodian}};
    const Draft cancel = {Object{.account = account}, {custodian}};
    if (keys.is_disputed()) {
        return chance(70) ? draft_ruling(account) : chance(70) ? thaw : cancel;
    }
    if (keys.is_leaving() || (keys.keys().empty() && !keys.is_frozen())) {
        return freeze;
    }
    if (keys.is_recovering()) {
        for (const std::string& key : keys.change()->begun_by) {
            if (!books().member_keys.at(key).can("governor") && chance(60)) {
                return {RevokeKey{.key = key}, {key}};
            }
        }
    }
    for (const auto& [name, offer] : books().offers) {
        const OfferTerms& terms = offer.terms;
        const bool is_outlasted =
            keys.change() && keys.change()->due < books().now + terms.hold_s_max * 1'000;
        if (is_outlasted && books().usable(account, offer.programme) >= terms.price && chance(50)) {
            const Reserve order = {
                .account = account, .offer = name, .points = terms.price, .hold_s = terms.hold_s_max
            };
            return {order, {hand_of(account, false)}};
        }
    }
    if (keys.change() && keys.change()->begun / 1'000 % 3 == 0) {  // a third meet no objection
        return keys.is_frozen() ? thaw : draft_spending();
    }
    if (keys.change()) {
        return chance(60)   ? Draft(Object{.account = account}, {hand_of(account, false)})
               : chance(50) ? freeze
                            : cancel;
    }
    if (keys.is_frozen()) {
        return chance(50) ? thaw : draft_recover(account);
    }
    return chance(20) ? freeze : chance(30) ? draft_rekey(account) : draft_takeover(account);
}

// A recovery by a service key of the custodian. Without such a key, it first gets one.
Generator::Draft Generator::draft_takeover(const std::string& account) {
    const std::string& custodian = books().accounts.at(account).custodian;
    for (const auto& [name, key] : books().member_keys) {
        if (key.owner == custodian && books().is_valid(name) &&
            std::ranges::contains(key.terms.types, std::string("account.recover"))) {
            const std::string added = fmt::format("{}/{}", account, ++number_);
            const std::string signer = chance(50) ? name : key_with(custodian, "command");
            return {Recover{.account = account, .keys = {added}}, {signer, added}};
        }
    }
    NewKey key = new_key(custodian, false);
    key.purposes = {"service"};
    key.refund_limit = none;
    key.types = {"account.recover"};
    return {AddKey{.member = custodian, .key = key}, {key_with(custodian, "command")}};
}

// REQUIRES: the account's keys are disputed.
Generator::Draft Generator::draft_ruling(const std::string& account) {
    Settle body = {.account = account};
    if (chance(30)) {
        body.recover = chance(30);
        return {body, {"registry"}};
    }
    const KeyHistory& keys = books().accounts.at(account).keys;
    KeyHistory::Keys all = keys.keys();
    all.insert(keys.change()->keys.begin(), keys.change()->keys.end());
    if (chance(10)) {
        all.insert(fmt::format("{}/0", account));
    }
    body.version = 2;
    std::ranges::copy_if(all, std::back_inserter(body.staying), [&](const std::string&) {
        return chance(50);
    });
    return {body, {"registry"}};
}

Generator::Draft Generator::draft_objection() {
    for (const auto& [name, declaration] : books().declarations) {
        const Declare& filed = declaration.filed;
        if (!filed.answers && chance(declaration.has_ended ? 1 : 40)) {
            Declare body = {.owner = filed.owner, .about = filed.about, .replaces = name};
            body.answers = chance(50);
            body.withdrawn = !body.answers && chance(80);
            body.owner = chance(10) ? "szmetro" : body.answers ? "registry" : filed.owner;
            return {body, {key_with(body.owner, "command")}};
        }
    }
    for (const auto& [name, batch] : books().batches) {
        if (batch.state == "submitted" && chance(50)) {
            const Declare body = {.owner = chance(50) ? "mall" : "acme", .about = batch.leaf};
            return {body, {key_with(body.owner, "command")}};
        }
    }
    return draft_submit();
}

// The next step of a shop: it sells and is removed. Then its acquirer refunds, or tries to sell.
Generator::Draft Generator::draft_shop_step() {
    for (const auto& [name, sale] : books().redemptions) {
        const std::string& shop = books().offers.at(sale.offer).merchant;
        const MemberState& member = books().members.at(shop);
        if (member.acquirer.empty() || !chance(member.removed ? 30 : 80)) {
            continue;
        }
        if (member.removed && chance(60)) {
            return {Refund{.redemption = name, .points = 1}, {shop}};
        }
        if (member.removed || sale.state == "reserved") {
            return {Confirm{.redemption = name, .points = sale.points, .voucher = name}, {shop}};
        }
        if (sale.state == "confirmed") {
            return {Remove{.member = shop}, {key_with(member.acquirer, "command")}};
        }
    }
    for (const auto& [name, member] : books().members) {
        if (!member.acquirer.empty() && !member.removed && !books().is_suspended(name)) {
            return draft_shop_sale(name);
        }
    }
    return draft_enrol();
}

Generator::Draft Generator::draft_shop_sale(const std::string& shop) {
    constexpr Amount price = 2;
    const std::string& programme = any_of(slugs_);
    const std::string offer = fmt::format("{}.{}", shop, programme);
    if (!books().offers.contains(offer)) {
        const OfferTerms terms = {
            .price = price,
            .opens_at = books().now,
            .closes_at = books().now + 400 * day_ms,
            .window = "",
            .refund_days = 90,
        };
        return {PublishOffer{.offer = offer, .programme = programme, .terms = terms}, {shop}};
    }
    for (const auto& [name, account] : books().accounts) {
        if (books().usable(name, programme) >= price && chance(70)) {
            Reserve body = {.account = name, .offer = offer, .points = price, .hold_s = 86'400};
            const std::vector<std::string> signers = holders(name, body.instructed);
            return {body, signers};
        }
    }
    return draft_spending();
}

}  // namespace tanji::model
