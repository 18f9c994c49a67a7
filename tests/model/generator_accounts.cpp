// Generates commands for the keys of people.
#include "tests/model/calendar.h"
#include "tests/model/generator.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::model {

Generator::Draft Generator::draft_account() {
    const std::string account = user();
    const auto found = books().accounts.find(account);
    if (found == books().accounts.end()) {
        return {Freeze{.account = account}, {"rideco"}};
    }
    const AccountState& state = found->second;
    const std::string custodian = key_with(state.custodian, "command");
    const std::string holder = hand_of(account, false);
    const std::string any = chance(85)   ? (state.is_keyless() ? custodian : holder)
                            : chance(70) ? custodian
                                         : hand_of(wrong_hand(), false);
    const bool instructed = (any == custodian) != chance(5);
    const auto& change = state.keys.change();
    if (change && change->kind == KeyHistory::Change::Kind::dispute && chance(40)) {
        std::vector<std::string> registrars;
        for (const auto& [name, member] : books().members) {
            if (books().has_role(name, "registrar")) {
                registrars.push_back(name);
            }
        }
        const std::string by = registrars.empty() || chance(5) ? any_member() : any_of(registrars);
        return {Settle{.account = account, .recover = chance(60)}, {key_with(by, "command")}};
    }
    if (change && chance(35)) {
        return {Object{.account = account}, {any}};
    }
    if (state.keys.is_frozen() && chance(40)) {
        return {Thaw{.account = account}, {chance(80) ? custodian : "registry"}};
    }
    switch (pick(12)) {
        case 0:
            return {Freeze{.account = account, .instructed = instructed}, {any}};
        case 1:
            return {Object{.account = account}, {any}};
        case 2:
            return {Settle{.account = account, .recover = chance(50)}, {"registry"}};
        case 3:
            return {Thaw{.account = account}, {custodian}};
        case 4:
            return {
                CloseAccount{.account = account, .forfeit = chance(60), .instructed = instructed},
                {any}
            };
        case 5:
        case 6:
        case 7:
            return draft_recover(account);
        default:
            return draft_rekey(account);
    }
}

// A suspension, its lifting, or a command that must not end one. Few accounts are suspended at
// once, so that the others still spend.
Generator::Draft Generator::draft_suspension() {
    std::string account = user();
    for (const auto& [name, state] : books().accounts) {
        if (state.keys.is_suspended() && !state.keys.is_closed() && chance(70)) {
            account = name;
        }
    }
    const auto found = books().accounts.find(account);
    if (found == books().accounts.end()) {
        return {Freeze{.account = account, .version = 2}, {"rideco"}};
    }
    const KeyHistory& keys = found->second.keys;
    const std::string custodian = key_with(found->second.custodian, "command");
    const std::string holder = hand_of(account, false);
    if (keys.is_suspended() && chance(65)) {
        if (keys.change() && keys.change()->kind == KeyHistory::Change::Kind::dispute) {
            return {Settle{.account = account, .recover = chance(50)}, {"registry"}};
        }
        switch (pick(4)) {
            case 0:
                return {Freeze{.account = account}, {holder}};
            case 1:
                return {Thaw{.account = account}, {custodian}};
            default:
                return keys.change() ? Draft(Object{.account = account}, {holder})
                                     : draft_recover(account);
        }
    }
    const TimeMs edge = chance(50) ? 0 : 366 * day_ms;
    const TimeMs lasts = chance(25) ? edge + between(0, 1) : between(1, 60 * day_ms);
    const Freeze body = {
        .account = account,
        .instructed = chance(90),
        .version = 2,
        .until = chance(keys.is_suspended() ? 70 : 10) ? 0 : books().now + lasts,
    };
    return {body, {chance(70) ? custodian : chance(70) ? "registry" : holder}};
}

Generator::Draft Generator::draft_rekey(const std::string& account) {
    const AccountState& state = books().accounts.at(account);
    Rekey body = {.account = account};
    const std::string custodian = key_with(state.custodian, "command");
    std::vector<std::string> signers = {
        state.is_keyless() || chance(4) ? custodian : hand_of(account, false)
    };
    body.instructed = (signers.front() == custodian) != chance(5);
    for (std::uint64_t count = chance(70) ? 1 + pick(2) : 0; count > 0; --count) {
        const std::string key =
            chance(96) ? fmt::format("{}/{}", account, ++number_) : hand_of(wrong_hand(), true);
        body.add.push_back(key);
        if (!chance(3)) {
            signers.push_back(key);
        }
    }
    for (const std::string& key : state.keys.keys()) {
        if (chance(body.add.empty() ? 50 : 20)) {
            body.remove.push_back(key);
        }
    }
    if (chance(3)) {
        body.remove.push_back(fmt::format("{}/0", account));
    }
    return {body, signers};
}

Generator::Draft Generator::draft_recover(const std::string& account) {
    Recover body = {.account = account};
    const std::string& custodian = books().accounts.at(account).custodian;
    std::vector<std::string> signers = {key_with(chance(95) ? custodian : any_member(), "command")};
    for (std::uint64_t count = chance(70) ? 1 : 1 + pick(3); count > 0; --count) {
        const std::string key =
            chance(97) ? fmt::format("{}/{}", account, ++number_) : hand_of(wrong_hand(), true);
        body.keys.push_back(key);
        if (!chance(3)) {
            signers.push_back(key);
        }
    }
    return {body, signers};
}

}  // namespace tanji::model
