#include "tools/lib/client/present_members.h"

#include "tools/lib/client/documents.h"

#include <algorithm>

namespace tanji::tools {

using ledger::KeyRow;

namespace {

TimeMs end_in(const JsonValue& value) {
    const auto until = static_cast<TimeMs>(number_of(value, "until"));
    return until == 0 ? ledger::time_never : until;
}

ledger::RoleGrant read_granted(const JsonValue& value) {
    return {
        .role = ledger::role_of(text_of(value, "role")).value_or(ledger::Role::merchant),
        .scope = words_of(value, "scope"),
        .rank = ledger::rank_of(text_of(value, "rank")).value_or(ledger::Rank::none),
        .from = static_cast<TimeMs>(number_of(value, "from")),
        .until = end_in(value),
    };
}

std::map<std::string, ledger::Threshold, std::less<>> thresholds_in(const JsonValue& value) {
    std::map<std::string, ledger::Threshold, std::less<>> found;
    const JsonValue* all = value.find("thresholds");
    if (all != nullptr && all->object() != nullptr) {
        for (const JsonMember& member : *all->object()) {
            const std::string word =
                member.value.string() != nullptr ? *member.value.string() : std::string();
            if (const auto threshold = ledger::threshold_named(word)) {
                found.emplace(member.name, *threshold);
            }
        }
    }
    return found;
}

}  // namespace

KeyRow read_key(const JsonValue& value, const std::string& owner) {
    const auto purposes = words_of(value, "purposes");
    const auto is_for = [&](std::string_view word) {
        return std::ranges::count(purposes, word) > 0;
    };
    return {
        .owner = owner,
        .command = is_for("command"),
        .governor = is_for("governor"),
        .key = PublicKey::from_base64(text_of(value, "public")).value_or(PublicKey{}),
        .from = static_cast<TimeMs>(number_of(value, "from")),
        .until = end_in(value),
        .till = is_for("till"),
        .reader = is_for("reader"),
        .refund_limit = parse_amount(text_of(value, "refund_limit")).value_or(0),
        .types = words_of(value, "types"),
    };
}

ListedMember read_member(const JsonValue& value) {
    const JsonValue* name = value.find("name");
    ListedMember listed;
    listed.member.member = text_of(value, "member");
    listed.member.name_en = name != nullptr ? text_of(*name, "en") : "";
    listed.member.name_zh = name != nullptr ? text_of(*name, "zh") : "";
    listed.member.region = text_of(value, "region");
    listed.member.suspended = text_of(value, "status") != "active";
    for (const JsonValue& role : list_of(value, "roles")) {
        listed.member.roles.push_back(read_granted(role));
    }
    for (const JsonValue& key : list_of(value, "keys")) {
        listed.keys.push_back(read_key(key, listed.member.member));
    }
    return listed;
}

JsonValue fetch_member(Remote& remote, const std::string& member) {
    if (!is_slug(member)) {
        fail("{} is not the name of a member", member);
    }
    return remote.get_json("/v1/members/" + member);
}

std::string owner_of(Remote& remote, const ledger::Genesis& genesis, const KeyId& key) {
    std::string owner = owner_of(genesis, key);
    if (owner.empty()) {
        if (const auto found = remote.try_json("/v1/keys/" + key.hex())) {
            owner = text_of(*found, "owner");
        }
    }
    return owner;
}

std::optional<ledger::Member> present_member(
    Remote& remote, const ledger::Genesis& genesis, const std::string& member
) {
    if (const auto found = try_call([&] { return fetch_member(remote, member); })) {
        return read_member(*found).member;
    }
    const auto first = std::ranges::find(genesis.members, member, &ledger::Member::member);
    return first != genesis.members.end() ? std::optional(*first) : std::nullopt;
}

Alliance fetch_alliance(Remote& remote, const ledger::Genesis& genesis) {
    Alliance alliance{.keys = genesis.keys, .thresholds = genesis.thresholds};
    const auto terms = remote.try_json("/v1/ledger");
    if (!terms || text_of(*terms, "ledger") != genesis.ledger.hex()) {
        return alliance;
    }
    for (const auto& [action, threshold] : thresholds_in(*terms)) {
        alliance.thresholds.insert_or_assign(action, threshold);
    }
    const auto members = remote.try_list("/v1/members");
    if (!members || members->empty()) {
        return alliance;
    }
    alliance.keys.clear();
    for (const JsonValue& value : *members) {
        const ListedMember listed = read_member(value);
        if (!listed.member.suspended) {
            alliance.keys.insert(alliance.keys.end(), listed.keys.begin(), listed.keys.end());
        }
    }
    return alliance;
}

}  // namespace tanji::tools
