#include "ledger/carbon/parties/member.h"

#include "ledger/base/crypto.h"
#include "ledger/base/outcome.h"
#include "ledger/log/command.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>
#include <functional>
#include <ranges>
#include <set>
#include <utility>

namespace tanji::ledger {
namespace {

constexpr std::array<std::string_view, 7> role_names = {
    "operator",
    "provider",
    "verifier",
    "merchant",
    "programme",
    "registrar",
    "acquirer",
};
constexpr std::array<std::string_view, 4> rank_names = {"", "operator", "payer", "app"};

// The keys of members. From rules 2 on they are listed under their member. A ledger has a key for
// each account too, so reading all keys would take longer and longer. Governor keys are listed a
// second time, because a consortium can have many thousand shops with keys.

constexpr std::string_view governor_keys;  // empty: no member has this name

bool is_listed(const Reader& reader) {
    bool found = false;
    const Bytes end = schema::end_of(schema::all_member_keys);
    reader.scan(schema::all_member_keys, end, [&](ByteView, ByteView) {
        found = true;
        return false;
    });
    return found;
}

// Visits the keys that are listed under this name. Without a list it visits all keys.
void each_key(
    const Reader& reader, std::string_view name, const std::function<void(const KeyRow&)>& visit
) {
    if (!is_listed(reader)) {
        reader.scan("K", schema::end_of("K"), [&](ByteView, ByteView value) {
            visit(decoded<KeyRow>(value));
            return true;
        });
        return;
    }
    const Bytes prefix = schema::keys_of_member(name);
    reader.scan(prefix, schema::end_of(prefix), [&](ByteView key, ByteView) {
        const auto id = *KeyId::from(key.substr(key.size() - KeyId::length));
        visit(*find_key(reader, id));
        return true;
    });
}

void list_key(State& state, const KeyId& id, const KeyRow& key) {
    state.put(schema::member_key(key.owner, id), {});
    if (key.governor) {
        state.put(schema::member_key(governor_keys, id), {});
    }
}

// The member itself, and the removed members that it took over from.
std::vector<std::string> predecessors_of(const Reader& reader, std::string_view member) {
    std::vector<std::string> found = {std::string(member)};
    for (const auto& [key, row] : named_rows<FormerMember>(reader, schema::all_former_members)) {
        std::string former = key.substr(1);
        if (present_member(reader, former) == member && former != member) {
            found.push_back(std::move(former));
        }
    }
    return found;
}

// The member, its acquirer, and so on. An acquirer can be a shop itself. Once one of them has taken
// over from the other, each can be the other's acquirer.
std::set<std::string> with_acquirers(const Reader& reader, std::string_view member) {
    std::set<std::string> found;
    for (std::string each(member); found.insert(each).second;) {
        each = responsible_member(reader, each);
    }
    return found;
}

}  // namespace

std::span<const std::string_view> role_words() {
    return role_names;
}

std::string_view name_of(Role role) {
    return role_names.at(static_cast<std::size_t>(role));
}

std::optional<Role> role_of(std::string_view name) {
    return named<Role>(role_names, name);
}

std::span<const std::string_view> rank_words() {
    return std::span(rank_names).subspan(1);
}

std::string_view name_of(Rank rank) {
    return rank_names.at(static_cast<std::size_t>(rank));
}

std::optional<Rank> rank_of(std::string_view name) {
    return name.empty() ? std::nullopt : named<Rank>(rank_names, name);
}

bool RoleGrant::covers(std::string_view slug) const {
    return slug.empty() || std::ranges::find(scope, slug) != scope.end();
}

const RoleGrant* Member::grant(Role role, std::string_view slug, TimeMs now) const {
    const auto found = std::ranges::find_if(roles, [&](const RoleGrant& each) {
        return each.role == role && each.covers(slug) && each.in_force(now);
    });
    return found == roles.end() ? nullptr : &*found;
}

std::optional<Member> find_member(const Reader& reader, std::string_view member) {
    return copy_object<Member>(reader, schema::member(member));
}

std::optional<KeyRow> find_key(const Reader& reader, const KeyId& key) {
    return load<KeyRow>(reader, schema::key(key));
}

void save_key(State& state, const KeyRow& key) {
    const KeyId id = key_id(key.key);
    save(state, schema::key(id), key);
    list_key(state, id, key);
}

std::vector<KeyRow> keys_of(const Reader& reader, std::string_view member) {
    std::vector<KeyRow> keys;
    each_key(reader, member, [&](const KeyRow& key) {
        if (key.owner == member) {
            keys.push_back(key);
        }
    });
    return keys;
}

std::vector<std::string> governors_at(const Reader& reader, TimeMs now) {
    std::set<std::string> found;
    each_key(reader, governor_keys, [&](const KeyRow& key) {
        if (key.governor && key.valid_at(now) && !find_member(reader, key.owner)->suspended) {
            found.insert(key.owner);
        }
    });
    return {found.begin(), found.end()};
}

TimeMs governed_until(const Reader& reader) {
    TimeMs last = 0;
    each_key(reader, governor_keys, [&](const KeyRow& key) {
        if (key.governor && !find_member(reader, key.owner)->suspended) {
            last = std::max(last, key.until);
        }
    });
    return last;
}

void list_member_keys(State& state) {
    std::vector<std::pair<KeyId, KeyRow>> listed;
    const Reader& reader = state;
    reader.scan("K", schema::end_of("K"), [&](ByteView key, ByteView value) {
        auto row = decoded<KeyRow>(value);
        if (row.of_member()) {
            listed.emplace_back(*KeyId::from(key.substr(1)), std::move(row));
        }
        return true;
    });
    for (const auto& [id, row] : listed) {
        list_key(state, id, row);
    }
}

std::optional<FormerMember> find_former_member(const Reader& reader, std::string_view member) {
    return load<FormerMember>(reader, schema::former_member(member));
}

std::string present_member(const Reader& reader, std::string member) {
    // Under rules 1 and 2, removed members can name each other as successor.
    std::set<std::string> seen;
    for (auto former = find_former_member(reader, member);
         former && !former->successor.empty() && seen.insert(member).second;
         former = find_former_member(reader, member)) {
        member = former->successor;
    }
    return member;
}

std::optional<PublicKey> find_draw_key(
    const Reader& reader, std::string_view member, LeafIndex before
) {
    std::optional<PublicKey> newest;
    const Bytes end = schema::draw_key(member, before);
    reader.scan_reverse(schema::draw_keys_of(member), end, [&](ByteView, ByteView value) {
        newest = decoded<PublicKey>(value);
        return false;
    });
    return newest;
}

void save_draw_key(State& state, std::string_view member, LeafIndex leaf, const PublicKey& key) {
    save(state, schema::draw_key(member, leaf), key);
}

std::optional<Shop> find_shop(const Reader& reader, std::string_view member) {
    return load<Shop>(reader, schema::shop(member));
}

std::string responsible_member(const Reader& reader, std::string_view merchant) {
    const auto shop = find_shop(reader, merchant);
    return shop ? present_member(reader, shop->acquirer) : std::string(merchant);
}

std::optional<std::string> acquirer_of(const Reader& reader, std::string_view member) {
    return find_shop(reader, member) ? std::optional(responsible_member(reader, member))
                                     : std::nullopt;
}

bool is_responsible_for(const Reader& reader, std::string_view member, std::string_view merchant) {
    return member == merchant || acquirer_of(reader, merchant) == member;
}

bool are_affiliated(const Reader& reader, std::string_view one, std::string_view other) {
    const auto others = with_acquirers(reader, other);
    return std::ranges::any_of(with_acquirers(reader, one), [&](const std::string& each) {
        return others.contains(each);
    });
}

bool is_suspended(const Reader& reader, std::string_view member) {
    return std::ranges::any_of(with_acquirers(reader, member), [&](const std::string& each) {
        const auto found = load_object<Member>(reader, schema::member(each));
        return !found || found->suspended;
    });
}

bool may_sign_for(const Reader& reader, std::string_view shop) {
    const auto found = find_shop(reader, shop);
    const bool rests = find_member(reader, shop)->suspended && !find_former_member(reader, shop);
    return found && !found->barred && !rests;
}

std::vector<Member> find_members(const Reader& reader, std::string_view after, std::size_t limit) {
    std::set<std::string> shops;
    for (auto& [name, shop] : named_rows<Shop>(reader, schema::all_shops)) {
        shops.insert(shops.end(), std::move(name));
    }
    std::vector<Member> members;
    const Bytes from = after.empty() ? Bytes(schema::all_members) : above(schema::member(after));
    const Bytes end = schema::end_of(schema::all_members);
    reader.scan(from, end, [&](ByteView, ByteView value) {
        auto member = decoded<Member>(value);
        if (!shops.contains(member.member)) {
            members.push_back(std::move(member));
        }
        return members.size() < limit;
    });
    return members;
}

std::vector<Member> find_shops(
    const Reader& reader, std::string_view acquirer, std::string_view after, std::size_t limit
) {
    std::set<std::string> names;
    if (present_member(reader, std::string(acquirer)) == acquirer) {
        for (const std::string& each : predecessors_of(reader, acquirer)) {
            const Bytes all = schema::shops_of(each);
            const Bytes from = after.empty() ? all : above(schema::shop_of(each, after));
            std::size_t count = 0;
            reader.scan(from, schema::end_of(all), [&](ByteView key, ByteView) {
                names.insert(text_at_end(key.substr(all.size())));
                return ++count < limit;
            });
        }
    }
    std::vector<Member> shops;
    for (const std::string& name : names | std::views::take(limit)) {
        shops.push_back(*find_member(reader, name));
    }
    return shops;
}

bool is_about_shop(const Reader& reader, const Leaf& leaf) {
    const auto command = read_command(leaf.payload);
    if (!command) {
        return false;  // a system leaf
    }
    const JsonValue& body = command->body;
    std::string member = leaf.type == "shop.enrol" ? body.text_in("shop") : "";
    if (leaf.type == "key.add" || leaf.type.starts_with("member.")) {
        member = body.text_in("member");
    } else if (leaf.type == "key.revoke") {
        const auto id = KeyId::from_hex(body.text_in("key"));
        const auto key = id ? find_key(reader, *id) : std::nullopt;
        member = key ? key->owner : "";
    }
    return !member.empty() && find_shop(reader, member);
}

}  // namespace tanji::ledger
