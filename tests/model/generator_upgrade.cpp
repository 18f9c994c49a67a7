// Generates the steps to later rules, and what rules 4 add for members: service keys, vouching,
// reviews by a program, and new names.
#include "tests/model/calendar.h"
#include "tests/model/generator.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::model {

bool Generator::is_upgrading() const {
    const std::uint64_t steps = books().rules >= 4 && city_rules < books().rules ? 2 : 1;
    return city_upgrades && books().rules < city_last_rules && blocks_ > steps * upgrade_after_;
}

Act Generator::draft_upgrade() {
    Act act;
    act.block = blocks_;
    act.at = books().now;
    act.name = fmt::format("c{}", ++number_);
    act.not_after = act.at + day_ms;
    for (const std::string& governor : books().governors()) {
        act.signers.push_back(key_with(governor, "governor"));
    }
    act.body = ActivateRules{.rules = books().rules + 1};
    return act;
}

Generator::Draft Generator::draft_service_key() {
    const std::vector<std::string> busy = {
        "verico", "verico", "szmetro", "rideco", "mall", "registry"
    };
    const std::string member = chance(80) ? any_of(busy) : any_member();
    for (const auto& [name, key] : books().member_keys) {
        if (key.owner == member && key.can("service") && books().is_valid(name) && chance(20)) {
            return {RevokeKey{.key = name}, {chance(50) ? name : key_with(member, "command")}};
        }
    }
    NewKey key = new_key(member, false);
    key.purposes = {"service"};
    key.refund_limit = none;
    for (const std::string& type : service_types()) {
        if (chance(70) || (key.types.empty() && type == service_types().back())) {
            key.types.push_back(type);
        }
    }
    if (chance(4)) {
        key.types = {chance(50) ? "credit.transfer" : "key.add"};
    }
    return {
        AddKey{.member = member, .key = key},
        chance(85)   ? std::vector{key_with(member, "command")}
        : chance(50) ? deciders("key")
                     : std::vector{hand_of(wrong_hand(), true)}
    };
}

// Members often let a service sign what it may sign, and sometimes something else.
void Generator::use_service_keys(Act& act) {
    const std::string type = type_of(act);
    const auto* verdict = std::get_if<Attest>(&act.body);
    const bool needs_people = verdict != nullptr && !is_by_program(*verdict);
    for (std::string& signer : act.signers) {
        const auto own = books().member_keys.find(signer);
        for (const auto& [name, key] : books().member_keys) {
            if (key.terms.types.empty() || own == books().member_keys.end() ||
                key.owner != own->second.owner) {
                continue;
            }
            const bool fits = std::ranges::count(key.terms.types, type) > 0 && !needs_people;
            if (chance(fits && books().is_valid(name) ? 40 : 1)) {
                signer = name;
            }
        }
    }
}

// The next step of a card: limits for its custodian, a key, a registrar's word for it, or spending.
Generator::Draft Generator::draft_custody() {
    std::vector<std::string> cards;
    for (const auto& [name, account] : books().accounts) {
        if (!account.keys.is_closed() && (account.needs_vouching || account.is_keyless())) {
            cards.push_back(name);
        }
    }
    if (cards.empty() || books().rules < 4 || chance(5)) {
        const std::string account = user();
        return {Vouch{.account = account, .key = account}, {"registry"}};
    }
    const std::string card = any_of(cards);
    const AccountState& account = books().accounts.at(card);
    if (!books().limits.contains(account.custodian)) {
        LimitRole limits = choose_limits();
        limits.member = account.custodian;
        limits.per_account.grams = between(0, 40);
        return {limits, deciders("role")};
    }
    if (account.is_keyless() || chance(15)) {
        return chance(60) ? draft_rekey(card) : draft_recover(card);
    }
    for (const auto& [key, grams] : books().held) {
        if (key.first == card && grams > 0 && chance(50)) {
            const Grams body = {
                .verb = "retire",
                .account = card,
                .to = "",
                .credit_class = key.second,
                .amount = std::min(grams, between(1, 80)),
            };
            return {body, {card}};
        }
    }
    const std::string registrar = chance(85)   ? "registry"
                                  : chance(50) ? account.custodian
                                               : any_member();
    if (registrar == account.custodian && !books().has_role(registrar, "registrar")) {
        return {
            GrantRole{.member = registrar, .role = {.role = "registrar", .scope = {"ant"}}},
            deciders("role")
        };
    }
    return {Vouch{.account = card, .key = hand_of(card, false)}, {key_with(registrar, "command")}};
}

Generator::Draft Generator::draft_review() {
    const std::string scheme = chance(97) ? any_of(books().schemes).first : "zz-ph";
    return as_decision(ReviewScheme{
        .scheme = scheme,
        .people = chance(75)   ? 0
                  : chance(80) ? 1
                               : 2
    });
}

Generator::Draft Generator::draft_rename() {
    const Rename body = {
        .member = chance(95) ? any_member() : "m-99", .name = fmt::format("n{}", ++number_)
    };
    const auto member = books().members.find(body.member);
    if (member != books().members.end() && (!member->second.acquirer.empty() || chance(10))) {
        return {body, {key_with(chance(80) ? member->second.acquirer : body.member, "command")}};
    }
    return books().rules >= 4 ? as_decision(body) : Draft(body, deciders("member"));
}

}  // namespace tanji::model
