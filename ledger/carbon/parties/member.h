// The consortium's directory: members, their roles and keys, removed members and their successors,
// and shops with their acquirers. It holds the data for role-based access control, which
// permission.h enforces. Role grants and keys have validity periods in ledger time.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/base/time.h"
#include "ledger/log/leaf.h"
#include "ledger/state/store/overlay.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::ledger {

// The end of something that never ends: later than any ledger time.
inline constexpr TimeMs time_never = INT64_MAX;

// `acquirer` exists from rules 2 on: it enrols shops and is responsible for them.
enum class Role : std::uint8_t {
    operator_,
    provider,
    verifier,
    merchant,
    programme,
    registrar,
    acquirer,
};
std::span<const std::string_view> role_words();
std::string_view name_of(Role role);
std::optional<Role> role_of(std::string_view name);

// How close a reporter is to the activity: the operator itself, then the payer, then an app.
enum class Rank : std::uint8_t { none, operator_, payer, app };
std::span<const std::string_view> rank_words();
std::string_view name_of(Rank rank);
std::optional<Rank> rank_of(std::string_view name);

struct RoleGrant {
    Role role = Role::operator_;
    std::vector<std::string> scope;  // slugs of methodologies, programmes or schemes
    Rank rank = Rank::none;
    TimeMs from = 0;
    TimeMs until = time_never;

    bool covers(std::string_view slug) const;
    bool in_force(TimeMs now) const { return from <= now && now < until; }

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(role, texts(scope), rank, from, until);
    }
};

// An organisation of the consortium, or a shop. Its commands are signed with its own keys.
struct Member {
    std::string member;  // slug
    std::string name_en;
    std::string name_zh;
    std::string region;
    std::vector<RoleGrant> roles;
    bool suspended = false;

    // A grant of the role that is in force and covers `slug`, or null. With an empty `slug`, any
    // scope will do.
    const RoleGrant* grant(Role role, std::string_view slug, TimeMs now) const;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(text(member), text(name_en), text(name_zh), text(region));
        archive(counted<std::uint16_t>(roles, 1'000), suspended);
    }
};

// A registered key. It belongs to a member, for one or more purposes, or to an account.
struct KeyRow {
    std::string owner;  // a member's slug, or an account's 32 hex digits
    bool command = false;
    bool governor = false;
    PublicKey key;
    TimeMs from = 0;
    TimeMs until = time_never;
    // Purposes since rules 2. A key with one of them has neither of the two above.
    bool till = false;        // hands out redemptions
    bool reader = false;      // signs read grants, and no command
    Amount refund_limit = 0;  // points that a till may refund in a local day
    // From rules 4 on: the types of commands that a service key signs. It has no other purpose.
    std::vector<std::string> types = {};

    bool of_member() const { return command || governor || is_limited(); }
    bool is_service() const { return !types.empty(); }
    bool is_limited() const { return till || reader || is_service(); }
    bool valid_at(TimeMs now) const { return from <= now && now < until; }

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(text(owner), command, governor, key, from, until);
        if (!command && !governor && !UserId::from_hex(owner)) {
            archive(till, reader, refund_limit);
            if (!till && !reader) {
                archive(texts(types));
            }
        }
    }
};

std::optional<Member> find_member(const Reader& reader, std::string_view member);
std::optional<KeyRow> find_key(const Reader& reader, const KeyId& key);

// Stores a key, and lists it under its member.
void save_key(State& state, const KeyRow& key);
// The keys of a member, sorted by id.
std::vector<KeyRow> keys_of(const Reader& reader, std::string_view member);
// The members that may govern now: not suspended, and with a valid governor key. Sorted.
std::vector<std::string> governors_at(const Reader& reader, TimeMs now);
// When the last key of such a member ends. 0: there is none.
TimeMs governed_until(const Reader& reader);
// Lists all keys under their members. Ledgers under rules 1 have no such list, so there every key
// of the ledger is read.
void list_member_keys(State& state);

// A member that was removed.
struct FormerMember {
    std::string successor;  // took over its accounts and shops; may be empty
    TimeMs removed_at = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(text(successor), removed_at);
    }
};
std::optional<FormerMember> find_former_member(const Reader& reader, std::string_view member);
// The member itself, or after its removal the one that took over from it.
std::string present_member(const Reader& reader, std::string member);

// The VRF key with which a verifier draws its random sample (ledger/log/sample.h).

// The newest draw key of the member that is older than this leaf. So a verifier cannot choose a key
// for an existing batch.
std::optional<PublicKey> find_draw_key(
    const Reader& reader, std::string_view member, LeafIndex before
);
// REQUIRES: `leaf` is the one that adds the key.
void save_draw_key(State& state, std::string_view member, LeafIndex leaf, const PublicKey& key);

// Shops: merchants without a vote. The acquirer that enrolled a shop is responsible for it.

struct Shop {
    std::string acquirer;  // the member that enrolled it
    bool barred = false;   // the governors suspended it, so its acquirer cannot restore it

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(text(acquirer), barred);
    }
};
std::optional<Shop> find_shop(const Reader& reader, std::string_view member);

// The member responsible for a merchant: the acquirer of a shop, or the merchant itself.
std::string responsible_member(const Reader& reader, std::string_view merchant);
// The same, but nothing if `member` is not a shop.
std::optional<std::string> acquirer_of(const Reader& reader, std::string_view member);
// Whether `member` is this merchant, or its acquirer.
bool is_responsible_for(const Reader& reader, std::string_view member, std::string_view merchant);
// Whether they are the same member, one is a shop of the other, or both have the same acquirer.
// That also holds through several acquirers.
bool are_affiliated(const Reader& reader, std::string_view one, std::string_view other);

// Whether the member is suspended, or its acquirer is.
bool is_suspended(const Reader& reader, std::string_view member);

// Whether the acquirer can sign in place of the shop: not while the shop is suspended. For a closed
// shop it can, so that customers get their points back, unless the governors had suspended it.
// REQUIRES: the member exists.
bool may_sign_for(const Reader& reader, std::string_view shop);

// Up to `limit` members that are not shops, with names above `after`. Sorted.
std::vector<Member> find_members(
    const Reader& reader, std::string_view after = {}, std::size_t limit = SIZE_MAX
);
// The same for the shops of an acquirer.
std::vector<Member> find_shops(
    const Reader& reader, std::string_view acquirer, std::string_view after, std::size_t limit
);

// Whether a leaf changed a shop alone, and so does not affect governance. A city has thousands of
// shops.
bool is_about_shop(const Reader& reader, const Leaf& leaf);

}  // namespace tanji::ledger
