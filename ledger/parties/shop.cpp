#include "ledger/parties/shop.h"

#include "ledger/command/command.h"
#include "ledger/parties/member.h"
#include "ledger/store/row_lists.h"
#include "ledger/store/schema.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace tanji::ledger {
namespace {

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
// over from the other, they can answer for each other.
std::set<std::string> with_acquirers(const Reader& reader, std::string_view member) {
    std::set<std::string> found;
    for (std::string each(member); found.insert(each).second;) {
        each = answering_member(reader, each);
    }
    return found;
}

}  // namespace

std::optional<Shop> find_shop(const Reader& reader, std::string_view member) {
    return load<Shop>(reader, schema::shop(member));
}

std::string answering_member(const Reader& reader, std::string_view merchant) {
    const auto shop = find_shop(reader, merchant);
    return shop ? present_member(reader, shop->acquirer) : std::string(merchant);
}

std::optional<std::string> acquirer_of(const Reader& reader, std::string_view member) {
    return find_shop(reader, member) ? std::optional(answering_member(reader, member))
                                     : std::nullopt;
}

bool answers_for(const Reader& reader, std::string_view member, std::string_view merchant) {
    return member == merchant || acquirer_of(reader, merchant) == member;
}

bool belong_together(const Reader& reader, std::string_view one, std::string_view other) {
    const auto others = with_acquirers(reader, other);
    return std::ranges::any_of(with_acquirers(reader, one), [&](const std::string& each) {
        return others.contains(each);
    });
}

bool is_suspended(const Reader& reader, std::string_view member) {
    return std::ranges::any_of(with_acquirers(reader, member), [&](const std::string& each) {
        const auto found = find_member(reader, each);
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
