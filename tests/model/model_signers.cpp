// Who signed, and what that is worth: keys and their purposes, roles, thresholds.
#include "tests/model/model.h"

#include <algorithm>

namespace tanji::model {
namespace {

// In a proposal, a member stands for all its keys.
constexpr char voter_mark = '@';

bool names(const std::vector<std::string>& list, const std::string& word) {
    return std::ranges::find(list, word) != list.end();
}

// A service key may always revoke itself.
bool serves(const NewKey& key, const Act& act) {
    if (const auto* revoke = std::get_if<RevokeKey>(&act.body)) {
        return revoke->key == key.name;
    }
    const auto* verdict = std::get_if<Attest>(&act.body);
    return names(key.types, type_of(act)) && (verdict == nullptr || is_by_program(*verdict));
}

}  // namespace

void MemberState::give(const NewRole& role) {
    roles.push_back(role);
    if (role.role == "operator" || role.role == "acquirer") {
        duties.insert(role.role);
    }
}

bool MemberKey::can(std::string_view purpose) const {
    return std::ranges::find(terms.purposes, purpose) != terms.purposes.end();
}

Books::Books() {
    for (const CityMember& each : city_members()) {
        MemberState& member = members[each.name];
        const auto grant = [&](bool granted, const char* role, std::vector<std::string> scope) {
            if (granted) {
                member.give({.role = role, .scope = std::move(scope)});
            }
        };
        grant(each.is_operator, "operator", {});
        grant(!each.provides.empty(), "provider", provider_scope(each));
        grant(!each.verifies.empty(), "verifier", verifier_scope(each));
        grant(each.is_merchant, "merchant", {});
        grant(!each.programmes.empty(), "programme", each.programmes);
        grant(each.is_registrar, "registrar", {"ant", "sz-ph"});
        grant(each.is_acquirer, "acquirer", {});
        member_keys[each.name] = {
            .owner = each.name, .terms = {.name = each.name, .purposes = {"command", "governor"}}
        };
    }
    for (const CityMember& each : city_members()) {
        if (city_rules >= 3 && !each.verifies.empty()) {
            draw_keys[each.name] = {{.leaf = 0, .name = each.name}};
        }
    }
    for (const CityScheme& scheme : city_schemes()) {
        schemes[scheme.name] = scheme;
    }
    for (const char* action :
         {"factors",
          "key",
          "member",
          "membership",
          "methodology",
          "programme",
          "role",
          "rules",
          "scheme"}) {
        thresholds[action] = "two-thirds";
    }
}

bool Books::has_role(const std::string& member, std::string_view role, const std::string& scope)
    const {
    const auto found = members.find(member);
    return found != members.end() &&
           std::ranges::any_of(found->second.roles, [&](const NewRole& each) {
               return each.role == role && now < each.until &&
                      (scope.empty() || names(each.scope, scope));
           });
}

std::vector<std::string> Books::line_of(const std::string& member) const {
    std::vector<std::string> line;
    for (std::string each = member; !each.empty() && !names(line, each);
         each = members.at(each).acquirer) {
        line.push_back(each);
    }
    return line;
}

bool Books::are_tied(const std::string& one, const std::string& other) const {
    const auto with_acquirer = [this](const std::string& name) {
        const auto found = members.find(name);
        const bool is_shop = found != members.end() && !found->second.acquirer.empty();
        return std::vector{name, is_shop ? found->second.acquirer : name};
    };
    const std::vector<std::string> others = with_acquirer(other);
    return std::ranges::any_of(with_acquirer(one), [&](const std::string& each) {
        return names(others, each);
    });
}

bool Books::is_suspended(const std::string& member) const {
    const std::vector<std::string> line = line_of(member);
    return std::ranges::any_of(line, [&](const std::string& each) {
        return !members.at(each).suspended_by.empty();
    });
}

std::string Books::heir_of(std::string member) const {
    while (members.at(member).removed && !members.at(member).successor.empty()) {
        member = members.at(member).successor;
    }
    return member;
}

bool Books::is_valid(const std::string& key) const {
    const auto found = member_keys.find(key);
    if (found != member_keys.end()) {
        return !found->second.revoked && now < found->second.terms.until;
    }
    return std::ranges::any_of(accounts, [&](const auto& account) {
        return account.second.keys.keys().contains(key);
    });
}

std::size_t Books::valid_keys_of(const std::string& member) const {
    return static_cast<std::size_t>(std::ranges::count_if(member_keys, [&](const auto& key) {
        return key.second.owner == member && is_valid(key.first);
    }));
}

std::set<std::string> Books::governors() const {
    std::set<std::string> found;
    for (const auto& [name, key] : member_keys) {
        if (key.can("governor") && is_valid(name) && !is_suspended(key.owner)) {
            found.insert(key.owner);
        }
    }
    return found;
}

std::size_t Books::needed(const std::string& threshold) const {
    const std::size_t all = governors().size();
    return threshold == "majority" ? all / 2 + 1 : threshold == "all" ? all : (2 * all + 2) / 3;
}

bool Model::exists(const std::string& account) const {
    return books_.members.contains(account) || books_.accounts.contains(account);
}

bool Model::is_present(const std::string& member) const {
    const auto found = books_.members.find(member);
    return found != books_.members.end() && !found->second.removed;
}

bool Model::governs_itself(const Signers& signers, const std::string& member) const {
    return std::ranges::any_of(signers, [&](const std::string& signer) {
        const auto key = books_.member_keys.find(signer);
        return key != books_.member_keys.end() && key->second.owner == member &&
               key->second.can("governor");
    });
}

bool Model::is_registered(const std::string& key) const {
    return books_.member_keys.contains(key) ||
           std::ranges::any_of(books_.accounts, [&](const auto& account) {
               return account.second.keys.knows(key);
           });
}

bool Model::key_known(const Act& act, const std::string& signer) const {
    if (std::holds_alternative<Observe>(act.body)) {
        return signer == city_node;
    }
    const auto* opening = std::get_if<Open>(&act.body);
    const auto* rekey = std::get_if<Rekey>(&act.body);
    const auto* recovery = std::get_if<Recover>(&act.body);
    return is_registered(signer) ||
           (opening != nullptr && opening->account == signer && !opening->keyless) ||
           (rekey != nullptr && names(rekey->add, signer)) ||
           (recovery != nullptr && names(recovery->keys, signer));
}

// Whether a member can sign nothing, because it is suspended or was removed.
bool Model::rests(const std::string& member) const {
    return books_.is_suspended(member) || books_.members.at(member).removed;
}

std::string Model::check_signers(const Act& act) const {
    const auto* recovery = std::get_if<Recover>(&act.body);
    for (const std::string& signer : act.signers) {
        if (!is_registered(signer)) {
            continue;  // the command registers it, or it is the node's
        }
        const bool is_new = recovery != nullptr && names(recovery->keys, signer);
        if (!is_new && !books_.is_valid(signer)) {
            return "key_revoked";
        }
        const auto key = books_.member_keys.find(signer);
        if (key != books_.member_keys.end() && rests(key->second.owner) &&
            mistake_ != Mistake::suspended_signs) {
            return "member_suspended";
        }
        if (key != books_.member_keys.end() && key->second.can("service") &&
            !serves(key->second.terms, act)) {
            return "signatures_insufficient";
        }
    }
    return "ok";
}

std::string Model::member_of(const std::string& signer) const {
    if (signer.front() == voter_mark) {
        return signer.substr(1);
    }
    const auto found = books_.member_keys.find(signer);
    return found != books_.member_keys.end() &&
                   (found->second.can("command") || found->second.can("service"))
               ? found->second.owner
               : "";
}

// Nobody signs for a shop that is suspended.
bool Model::acquirer_signed(const Signers& signers, const std::string& shop) const {
    const auto found = books_.members.find(shop);
    if (found == books_.members.end() || found->second.acquirer.empty() ||
        !found->second.suspended_by.empty()) {
        return false;
    }
    return std::ranges::any_of(signers, [&](const std::string& signer) {
        return member_of(signer) == found->second.acquirer;
    });
}

bool Model::signed_by(const Signers& signers, const std::string& member) const {
    const bool by_itself = std::ranges::any_of(signers, [&](const std::string& signer) {
        return !member.empty() && member_of(signer) == member;
    });
    const bool can_trade = books_.rules < 7 || is_present(member);
    return by_itself || (can_trade && acquirer_signed(signers, member));
}

MemberKey* Model::limited_till(const Signers& signers, const std::string& member) {
    for (const std::string& signer : signers) {
        const auto key = books_.member_keys.find(signer);
        if (key != books_.member_keys.end() && key->second.owner == member &&
            key->second.can("till") && !signed_by(signers, member)) {
            return &key->second;
        }
    }
    return nullptr;
}

bool Model::merchant_signed(const Signers& signers, const std::string& member) const {
    return signed_by(signers, member) || std::ranges::any_of(signers, [&](const auto& signer) {
               const auto key = books_.member_keys.find(signer);
               return key != books_.member_keys.end() && key->second.owner == member &&
                      key->second.can("till");
           });
}

std::set<std::string> Model::governors_of(const Signers& signers) const {
    std::set<std::string> found;
    for (const std::string& signer : signers) {
        const auto key = books_.member_keys.find(signer);
        if (signer.front() == voter_mark) {
            found.insert(signer.substr(1));
        } else if (key != books_.member_keys.end() && key->second.can("governor")) {
            found.insert(key->second.owner);
        }
    }
    return found;
}

bool Model::decided(const Signers& signers, const std::string& threshold) const {
    return governors_of(signers).size() >= books_.needed(books_.thresholds.at(threshold));
}

bool Model::holder_signed(const Signers& signers, const std::string& account, bool instructed)
    const {
    const auto user = books_.accounts.find(account);
    if (user == books_.accounts.end()) {
        return signed_by(signers, account);
    }
    if (user->second.is_keyless()) {
        return instructed && signed_by(signers, user->second.custodian);
    }
    return std::ranges::any_of(signers, [&](const std::string& signer) {
        return user->second.keys.keys().contains(signer);
    });
}

std::string Model::check_open(const std::string& account) const {
    const auto user = books_.accounts.find(account);
    if (user == books_.accounts.end()) {
        return "ok";
    }
    const KeyHistory& keys = user->second.keys;
    return keys.is_closed()                          ? "account_closed"
           : keys.is_frozen() || keys.is_suspended() ? "account_frozen"
                                                     : "ok";
}

}  // namespace tanji::model
