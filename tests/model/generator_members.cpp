// Generates decisions, and commands for members and their keys.
#include "tests/model/calendar.h"
#include "tests/model/generator.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

namespace tanji::model {
namespace {

const std::vector<std::string> actions = {
    "factors", "key", "member", "membership", "methodology", "programme", "role", "rules", "scheme"
};

}  // namespace

std::string Generator::any_member() {
    return any_of(books().members).first;
}

// The keys of a shop without any are those of its acquirer. Shops can answer for each other, once
// one of them has taken over from the other.
std::string Generator::key_with(const std::string& member, std::string_view purpose) {
    std::vector<std::string> keys;
    std::set<std::string> seen;
    for (std::string each = member; keys.empty() && seen.insert(each).second;) {
        for (const auto& [name, key] : books().member_keys) {
            if (key.owner == each && key.can(purpose) && books().is_valid(name)) {
                keys.push_back(name);
            }
        }
        const auto found = books().members.find(each);
        if (found != books().members.end() && !found->second.acquirer.empty()) {
            each = found->second.acquirer;
        }
    }
    return !keys.empty() ? any_of(keys) : books().member_keys.contains(member) ? member : "acme";
}

std::string Generator::hand_of(const std::string& holder, bool hands_out) {
    if (books().members.contains(holder)) {
        return key_with(holder, hands_out && chance(25) ? "till" : "command");
    }
    const auto account = books().accounts.find(holder);
    return account == books().accounts.end() || account->second.keys.keys().empty() || chance(3)
               ? holder
               : any_of(account->second.keys.keys());
}

std::vector<std::string> Generator::deciders(const std::string& threshold) {
    const std::set<std::string> governors = books().governors();
    std::size_t needed = books().needed(books().thresholds.at(threshold));
    needed -= needed > 1 && chance(5) ? 1U : 0U;
    std::vector<std::string> chosen(governors.begin(), governors.end());
    std::ranges::shuffle(chosen, random_);
    chosen.resize(std::min(needed, chosen.size()));
    for (std::string& member : chosen) {
        member = key_with(member, "governor");
    }
    return chosen;
}

Generator::Draft Generator::draft_party() {
    const std::uint64_t how = pick(100);
    return how < 35   ? draft_account()
           : how < 60 ? draft_decision()
           : how < 80 ? draft_vote()
           : how < 83 ? draft_withdrawal()
           : how < 90 ? draft_enrol()
                      : draft_own_key();
}

Generator::Draft Generator::draft_decision() {
    return as_decision(quarrel_ ? choose_quarrel() : choose_action());
}

// Half of the decisions are signed by all at once, and the others are proposed.
Generator::Draft Generator::as_decision(const Action& action) {
    const auto* threshold = std::get_if<SetThreshold>(&action);
    const std::string type = type_of(action);
    std::vector<std::string> signers =
        deciders(threshold != nullptr ? threshold->action : type.substr(0, type.find('.')));
    if (const auto* removal = std::get_if<Remove>(&action);
        removal != nullptr && !removal->successor.empty()) {
        signers.push_back(key_with(removal->successor, "command"));
    }
    if (const auto* publish = std::get_if<PublishProgramme>(&action)) {
        signers.push_back(key_with(publish->terms.owner, "command"));
    }
    if (chance(threshold != nullptr ? 95 : 50)) {
        return {std::visit([](const auto& each) { return Body(each); }, action), signers};
    }
    OpenProposal body = {.action = action};
    const std::uint64_t when = pick(20);
    body.expires_at = books().now + (when == 0   ? 0
                                     : when == 1 ? 1
                                     : when == 2 ? 30 * day_ms
                                     : when == 3 ? 30 * day_ms + 1
                                                 : between(1, 7) * day_ms);
    signers.resize(chance(80) ? std::min<std::size_t>(signers.size(), 1) : signers.size());
    return {body, signers.empty() ? std::vector<std::string>{"acme"} : signers};
}

Action Generator::choose_action() {
    std::vector<std::string> suspended;
    for (const auto& [name, member] : books().members) {
        if (!member.suspended_by.empty()) {
            suspended.push_back(name);
        }
    }
    if (!suspended.empty() && chance(50)) {
        return Restore{.member = any_of(suspended)};
    }
    if (books().rules >= 3 && chance(10)) {
        return choose_limits();
    }
    switch (pick(16)) {
        case 0:
        case 1:
            return choose_admission();
        case 2:
        case 3:
            return Suspend{.member = chance(97) ? any_member() : "m-99"};
        case 4:
            return Restore{.member = any_member()};
        case 5:
        case 6:
            return choose_removal();
        case 7:
        case 8:
            return GrantRole{.member = chance(97) ? any_member() : "m-99", .role = new_role()};
        case 9: {
            const std::string member = any_member();
            const auto& roles = books().members.at(member).roles;
            const bool keep = find_city_member(member) != nullptr && !chance(15);
            const NewRole role = roles.empty() || keep ? new_role() : any_of(roles);
            return EndRole{.member = member, .role = role.role, .scope = role.scope};
        }
        case 10:
        case 11: {
            const std::string member = any_member();
            const bool shop = !books().members.at(member).acquirer.empty();
            return AddKey{.member = member, .key = new_key(member, shop)};
        }
        case 12:
            return RevokeKey{.key = any_of(books().member_keys).first};
        case 13:
            return choose_scheme();
        case 14:
            if (chance(15)) {
                return WithdrawMethod{
                    .method = any_of(city_methods()).word,
                    .from = books().now / 1'000 + between(-1, 20) * (chance(50) ? 1 : 86'400)
                };
            }
            return std::get<PublishProgramme>(draft_programme().first);
        default: {
            const std::vector<std::string> thresholds = {"majority", "two-thirds", "all"};
            return SetThreshold{.action = any_of(actions), .threshold = any_of(thresholds)};
        }
    }
}

// Often so low that a few commands reach them.
LimitRole Generator::choose_limits() {
    const auto max = [&] {
        return chance(30) ? none : chance(10) ? 0 : between(1, chance(50) ? 50 : 2'000);
    };
    return {
        .member = chance(90)   ? (chance(50) ? "rideco" : "szmetro")
                  : chance(80) ? any_member()
                               : "m-99",
        .per_account = {.points = max(), .grams = max()},
        .in_all = {.points = max(), .grams = max()},
    };
}

// Goes to the last governor and a step further, and sometimes back.
Action Generator::choose_quarrel() {
    const std::set<std::string> governors = books().governors();
    const std::string victim = any_of(governors);
    if (governors.size() > 1 && !chance(15)) {
        return Suspend{.member = victim};
    }
    switch (pick(5)) {
        case 0:
            return Suspend{.member = victim};
        case 1:
            return RevokeKey{.key = key_with(victim, "governor")};
        case 2:
            return Remove{.member = victim};
        default:
            return Restore{.member = any_member()};
    }
}

Admit Generator::choose_admission() {
    Admit body;
    body.member = fmt::format("m-{}", 1 + pick(5));
    body.keys.push_back(new_key(body.member, false));
    if (chance(60)) {
        body.keys.front().purposes = {"command", "governor"};
        body.keys.front().until = no_end;
        body.keys.front().refund_limit = none;
    }
    if (chance(30)) {
        body.keys.push_back(new_key(body.member, false));
    }
    for (std::uint64_t count = pick(3); count > 0; --count) {
        body.roles.push_back(new_role());
    }
    return body;
}

Remove Generator::choose_removal() {
    Remove body = {.member = any_member()};
    if (find_city_member(body.member) != nullptr && !chance(25)) {
        body.member = fmt::format("m-{}", 1 + pick(5));
    }
    if (chance(40)) {
        body.successor = any_member();
    }
    for (const auto& [name, member] : books().members) {
        const auto leaving = books().members.find(body.member);
        if (leaving != books().members.end() && !leaving->second.duties.empty() && chance(30) &&
            books().has_role(name, *leaving->second.duties.begin())) {
            body.successor = name;
        }
    }
    return body;
}

PublishScheme Generator::choose_scheme() {
    const CityScheme& scheme = any_of(books().schemes).second;
    PublishScheme body = {
        .scheme = scheme.name,
        .credits = chance(95) ? scheme.credits : !scheme.credits,
        .reserve_ppm = between(0, 200'000),
        .correction_days = between(10, 60),
        .obligation_days = between(1, 20),
        .registrar = chance(85)   ? "registry"
                     : chance(80) ? any_member()
                                  : "m-99",
        .recovery_days = between(1, 30),
    };
    if (books().rules >= 5 && chance(scheme.grants ? 90 : 50)) {
        body.version = 2;
        body.grants = !body.credits && chance(scheme.grants ? 90 : 10);
    }
    return body;
}

NewKey Generator::new_key(const std::string& member, bool shop) {
    NewKey key;
    key.name =
        chance(96) ? fmt::format("{}/{}", member, ++number_) : any_of(books().member_keys).first;
    key.proven_for = chance(96) ? member : "acme";
    const std::uint64_t how = pick(shop ? 8 : 10);
    if (how < 4) {
        key.purposes = {"till"};
        key.refund_limit = between(1, 60);
    } else if (how == 4) {
        key.purposes = {"reader"};
    } else if (how < 8) {
        key.purposes = {"command"};
    } else {
        key.purposes = {"command", "governor"};
    }
    if (shop && chance(5)) {
        key.purposes = {"governor"};
        key.refund_limit = none;
    }
    if (key.purposes.back() != "governor" && chance(20)) {
        key.until = books().now + between(1, 20) * (chance(50) ? day_ms : 60'000);
    }
    return key;
}

NewRole Generator::new_role() {
    const std::vector<NewRole> roles = {
        {.role = "merchant", .scope = {}},
        {.role = "operator", .scope = {}},
        {.role = "acquirer", .scope = {}},
        {.role = "provider", .scope = {"coin"}},
        {.role = "verifier", .scope = {"coin", "swap"}},
        {.role = "registrar", .scope = {"ant", "sz-ph"}},
    };
    NewRole role = any_of(roles);
    if (chance(30)) {
        role.until = books().now + between(chance(10) ? 0 : 1, 20) * day_ms;
    }
    return role;
}

Generator::Draft Generator::draft_vote() {
    std::vector<std::string> open;
    for (const auto& [name, proposal] : books().proposals) {
        if (proposal.state == "open") {
            open.push_back(name);
        }
    }
    if (open.empty() && !chance(5)) {
        return draft_decision();
    }
    Vote body;
    body.proposal = books().proposals.empty()   ? "c0"
                    : open.empty() || chance(4) ? any_of(books().proposals).first
                                                : any_of(open);
    body.approve = chance(88);
    body.other_digest = chance(2);
    const auto proposal = books().proposals.find(body.proposal);
    std::vector<std::string> signers;
    for (const std::string& governor : books().governors()) {
        const bool voted =
            proposal != books().proposals.end() && proposal->second.votes.contains(governor);
        if (voted ? chance(3) : chance(35)) {
            signers.push_back(key_with(governor, "governor"));
        }
    }
    // A member that has to agree can vote without governing.
    const std::string other =
        proposal != books().proposals.end() ? needed_voter(proposal->second.action) : "";
    if (books().members.contains(other) && chance(40)) {
        const std::string key = key_with(other, "command");
        if (std::ranges::find(signers, key) == signers.end()) {
            signers.push_back(key);
        }
    }
    if (signers.empty()) {
        signers.push_back(
            chance(85) ? key_with(any_of(books().governors()), "governor")
                       : hand_of(wrong_hand(), true)
        );
    }
    return {body, signers};
}

Generator::Draft Generator::draft_withdrawal() {
    if (books().proposals.empty()) {
        return draft_decision();
    }
    const auto& [name, proposal] = any_of(books().proposals);
    const std::string member = chance(80) ? proposal.opened_by : any_member();
    return {WithdrawProposal{.proposal = chance(97) ? name : "c0"}, {key_with(member, "governor")}};
}

Generator::Draft Generator::draft_enrol() {
    EnrolShop body;
    body.shop = fmt::format("s-{}", 1 + pick(5));
    for (std::uint64_t count = pick(3); count > 0; --count) {
        body.keys.push_back(new_key(body.shop, true));
    }
    std::vector<std::string> acquirers;
    for (const auto& [name, member] : books().members) {
        if (books().has_role(name, "acquirer")) {
            acquirers.push_back(name);
        }
    }
    const std::string acquirer = acquirers.empty() || chance(5) ? any_member() : any_of(acquirers);
    return {body, {key_with(acquirer, "command")}};
}

// Verifiers sometimes replace the key with which they draw.
Generator::Draft Generator::draft_draw_key() {
    AddDrawKey body;
    body.member = chance(60) ? "verico" : chance(80) ? "fund" : any_member();
    const std::string newest = books().draw_key_of(body.member, books().leaves);
    body.key =
        newest.empty() || chance(90) ? fmt::format("{}/draw{}", body.member, ++number_) : newest;
    return {body, {key_with(chance(95) ? body.member : any_member(), "command")}};
}

// A member changes its own keys, or an acquirer something about its shops.
Generator::Draft Generator::draft_own_key() {
    const std::string member = any_member();
    const std::string& acquirer = books().members.at(member).acquirer;
    std::string signer = chance(80) ? key_with(member, acquirer.empty() ? "governor" : "command")
                                    : hand_of(wrong_hand(), chance(50));
    if (!acquirer.empty() && chance(40)) {
        signer = key_with(acquirer, "command");
        if (chance(50)) {
            return chance(40)   ? Draft(Suspend{.member = member}, {signer})
                   : chance(70) ? Draft(Restore{.member = member}, {signer})
                                : Draft(Remove{.member = member}, {signer});
        }
    }
    if (chance(60)) {
        return {AddKey{.member = member, .key = new_key(member, !acquirer.empty())}, {signer}};
    }
    std::vector<std::string> keys;
    for (const auto& [name, key] : books().member_keys) {
        if (key.owner == member && (books().is_valid(name) || chance(10))) {
            keys.push_back(name);
        }
    }
    const std::string key = keys.empty() ? any_of(books().member_keys).first : any_of(keys);
    return {RevokeKey{.key = chance(98) ? key : "u1"}, {chance(15) ? key : signer}};
}

}  // namespace tanji::model
