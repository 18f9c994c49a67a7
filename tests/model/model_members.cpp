// The model's members: how they come and go, their roles and keys.
#include "tests/model/model.h"

#include <algorithm>

namespace tanji::model {
namespace {

constexpr std::size_t member_keys_max = 16;  // valid ones of a member

bool has_purpose(const NewKey& key, std::string_view purpose) {
    return std::ranges::find(key.purposes, purpose) != key.purposes.end();
}

// Whether a command key is enough for tills and readers: at first only in shops.
bool manages_tills(const std::string& acquirer, std::uint64_t rules) {
    return !acquirer.empty() || rules >= 3;
}

}  // namespace

std::string Model::check_new_keys(
    const std::string& member, const std::vector<NewKey>& keys, bool shop
) const {
    std::set<std::string> seen;
    for (const NewKey& key : keys) {
        if (is_registered(key.name) || !seen.insert(key.name).second) {
            return "key_exists";
        }
    }
    for (const NewKey& key : keys) {
        if (key.proven_for != member) {
            return "key_not_proven";
        }
    }
    const bool governs =
        std::ranges::any_of(keys, [](const NewKey& key) { return has_purpose(key, "governor"); });
    return shop && governs ? "key_invalid" : "ok";
}

void Model::put_member(
    const std::string& member, const std::vector<NewKey>& keys, const std::vector<NewRole>& roles
) {
    MemberState& state = books_.members[member];
    for (const NewRole& role : roles) {
        state.give(role);
    }
    for (const NewKey& key : keys) {
        books_.member_keys[key.name] = {.owner = member, .terms = key};
    }
}

std::string Model::admit(const Signers& signers, const Admit& act) {
    if (!decided(signers, "member")) {
        return "signatures_insufficient";
    }
    if (books_.members.contains(act.member)) {
        return "member_exists";
    }
    std::string outcome = check_new_keys(act.member, act.keys, false);
    if (outcome == "ok") {
        put_member(act.member, act.keys, act.roles);
    }
    return outcome;
}

std::string Model::enrol(const Signers& signers, const EnrolShop& act) {
    const std::string acquirer = member_of(signers.front());
    if (!books_.has_role(acquirer, "acquirer")) {
        return "role_missing";
    }
    if (books_.members.contains(act.shop)) {
        return "member_exists";
    }
    std::string outcome = check_new_keys(act.shop, act.keys, true);
    if (outcome == "ok") {
        put_member(act.shop, act.keys, {{.role = "merchant"}});
        books_.members[act.shop].acquirer = acquirer;
    }
    return outcome;
}

std::string Model::suspend(const Signers& signers, const Suspend& act) {
    if (!books_.members.contains(act.member)) {
        return "member_unknown";
    }
    MemberState& member = books_.members[act.member];
    const bool by_governors = decided(signers, "member");
    if (!by_governors && (member.acquirer.empty() || !signed_by(signers, member.acquirer))) {
        return "signatures_insufficient";
    }
    const bool confirms = by_governors && member.suspended_by == "acquirer";
    if (member.removed || (!member.suspended_by.empty() && !confirms)) {
        return "member_state";
    }
    if (books_.governors() == std::set{act.member}) {
        return "last_governor";
    }
    member.suspended_by = by_governors ? "governors" : "acquirer";
    dispute_recoveries(act.member);
    return "ok";
}

std::string Model::restore(const Signers& signers, const Restore& act) {
    if (!books_.members.contains(act.member)) {
        return "member_unknown";
    }
    MemberState& member = books_.members[act.member];
    const bool by_acquirer = !member.acquirer.empty() && signed_by(signers, member.acquirer) &&
                             member.suspended_by != "governors";
    if (!decided(signers, "member") && !by_acquirer) {
        return "signatures_insufficient";
    }
    if (member.removed || member.suspended_by.empty()) {
        return "member_state";
    }
    member.suspended_by.clear();
    return "ok";
}

std::string Model::rename(const Signers& signers, const Rename& act) {
    if (!is_present(act.member)) {
        return "member_unknown";
    }
    MemberState& member = books_.members[act.member];
    if (!decided(signers, "member") &&
        (member.acquirer.empty() || !signed_by(signers, member.acquirer))) {
        return "signatures_insufficient";
    }
    member.new_name = act.name;
    return "ok";
}

void Model::dispute_recoveries(const std::string& custodian) {
    for (auto& [name, account] : books_.accounts) {
        const std::vector<std::string> line = books_.line_of(account.custodian);
        if (std::ranges::find(line, custodian) != line.end()) {
            account.keys.dispute();
        }
    }
}

// What a member has to hand over before it goes.
std::string Model::check_duties(const Remove& act) const {
    const bool registers = std::ranges::any_of(books_.schemes, [&](const auto& scheme) {
        return scheme.second.registrar == act.member;
    });
    const bool bound =
        std::ranges::any_of(
            books_.programmes,
            [&](const auto& programme) { return programme.second.back().owner == act.member; }
        ) ||
        books_.sponsors(act.member);
    if (act.member == city_members().front().name || registers || bound) {
        return "member_in_use";  // the first member of the city has the node
    }
    if (act.successor == act.member) {
        return "member_in_use";
    }
    for (const std::string& duty : books_.members.at(act.member).duties) {
        if (!books_.has_role(act.successor, duty) ||
            !books_.members.at(act.successor).suspended_by.empty()) {
            return "member_in_use";
        }
    }
    if (books_.rules >= 3 && !act.successor.empty() &&
        (!is_present(act.successor) || books_.is_suspended(act.successor))) {
        return "member_in_use";
    }
    for (const auto& [key, grams] : books_.held) {
        const std::string scheme = key.second.substr(0, key.second.find(':'));
        if (key.first == act.member && grams > 0 && books_.shown_debt(act.member, scheme) > 0) {
            return "obligation_outstanding";
        }
    }
    return "ok";
}

std::string Model::remove(const Signers& signers, const Remove& act) {
    if (!books_.members.contains(act.member)) {
        return "member_unknown";
    }
    MemberState& member = books_.members[act.member];
    const bool by_acquirer = !member.acquirer.empty() && signed_by(signers, member.acquirer);
    const bool taken_over = act.successor.empty() || signed_by(signers, act.successor);
    if ((!decided(signers, "member") && !by_acquirer) || !taken_over) {
        return "signatures_insufficient";
    }
    if (member.removed) {
        return "member_state";
    }
    if (std::string outcome = check_duties(act); outcome != "ok") {
        const bool is_newest = std::ranges::any_of(books_.programmes, [&](const auto& programme) {
            return programme.second.back().sponsor == act.member;
        });
        reach("sponsor_of_earlier_version_stays", !is_newest && books_.sponsors(act.member));
        return outcome;
    }
    if (books_.governors() == std::set{act.member}) {
        return "last_governor";
    }
    dispute_recoveries(act.member);
    member.removed = true;
    member.successor = act.successor;
    if (member.suspended_by == "acquirer") {
        member.suspended_by.clear();
    }
    member.roles.clear();
    for (auto& [name, key] : books_.member_keys) {
        key.revoked = key.revoked || key.owner == act.member;
    }
    for (auto& [name, account] : books_.accounts) {
        account.custodian = account.custodian == act.member ? act.successor : account.custodian;
    }
    for (auto& [name, shop] : books_.members) {
        shop.acquirer = shop.acquirer == act.member ? act.successor : shop.acquirer;
    }
    return "ok";
}

std::string Model::grant(const Signers& signers, const GrantRole& act) {
    if (!decided(signers, "role")) {
        return "signatures_insufficient";
    }
    if (!is_present(act.member)) {
        return "member_unknown";
    }
    if (act.role.until <= books_.now) {
        return "time_invalid";
    }
    books_.members[act.member].give(act.role);
    return "ok";
}

std::string Model::end_role(const Signers& signers, const EndRole& act) {
    if (!decided(signers, "role")) {
        return "signatures_insufficient";
    }
    if (!books_.members.contains(act.member)) {
        return "member_unknown";
    }
    const std::size_t ended =
        std::erase_if(books_.members[act.member].roles, [&](const NewRole& role) {
            return role.role == act.role && role.scope == act.scope && books_.now < role.until;
        });
    return ended > 0 ? "ok" : "role_unknown";
}

std::string Model::add_key(const Signers& signers, const AddKey& act) {
    if (!is_present(act.member)) {
        return "member_unknown";
    }
    const std::string& acquirer = books_.members[act.member].acquirer;
    const bool small = has_purpose(act.key, "till") || has_purpose(act.key, "reader") ||
                       has_purpose(act.key, "service");
    // An acquirer signs itself: nobody speaks for it about the keys of its shops.
    const auto speaks_for = [&](const std::string& member) {
        return std::ranges::any_of(signers, [&](const auto& signer) {
            return member_of(signer) == member;
        });
    };
    const bool by_member =
        (small && manages_tills(acquirer, books_.rules) && signed_by(signers, act.member)) ||
        (acquirer.empty() ? governs_itself(signers, act.member) : speaks_for(acquirer));
    if (!by_member && !decided(signers, "key")) {
        return "signatures_insufficient";
    }
    if (std::string outcome = check_new_keys(act.member, {act.key}, !acquirer.empty());
        outcome != "ok") {
        return outcome;
    }
    if (books_.valid_keys_of(act.member) >= member_keys_max) {
        return "key_limit";
    }
    books_.member_keys[act.key.name] = {.owner = act.member, .terms = act.key};
    return "ok";
}

std::string Model::revoke_key(const Signers& signers, const RevokeKey& act) {
    const auto found = books_.member_keys.find(act.key);
    if (found == books_.member_keys.end()) {
        return "key_not_found";
    }
    MemberKey& key = found->second;
    const std::string& acquirer = books_.members[key.owner].acquirer;
    const bool small = key.can("till") || key.can("reader") || key.can("service");
    const bool by_itself = std::ranges::find(signers, act.key) != signers.end();
    // An acquirer signs itself: nobody speaks for it about the keys of its shops.
    const auto speaks_for = [&](const std::string& member) {
        return std::ranges::any_of(signers, [&](const auto& signer) {
            return member_of(signer) == member;
        });
    };
    const bool by_member =
        (small && manages_tills(acquirer, books_.rules) && signed_by(signers, key.owner)) ||
        (acquirer.empty() ? governs_itself(signers, key.owner) : speaks_for(acquirer));
    const bool by_governors = decided(signers, "key");
    if (!by_itself && !by_member && !by_governors) {
        return "signatures_insufficient";
    }
    if (!books_.is_valid(act.key)) {
        return "key_revoked";
    }
    const auto others = std::ranges::count_if(books_.member_keys, [&](const auto& other) {
        return other.second.owner == key.owner && other.second.can("governor") &&
               other.first != act.key && books_.is_valid(other.first);
    });
    if (key.can("governor") && others == 0) {
        if (!by_governors) {
            return "last_key";
        }
        if (books_.governors() == std::set{key.owner}) {
            return "last_governor";
        }
    }
    key.revoked = true;
    for (auto& [name, account] : books_.accounts) {
        reach("revocation_cancels_recovery", account.keys.cancel_recovery_by(act.key));
    }
    return "ok";
}

}  // namespace tanji::model
