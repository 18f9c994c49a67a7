// Identifiers and their syntax: strongly typed binary IDs, keys and tags; slugs and versioned
// references; region codes (GB/T 2260, ISO 3166) and their hierarchy; credit classes; accounts.

#pragma once

#include "ledger/base/bytes.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tanji {

// A ULID or UUIDv7: 16 bytes, written as 32 hexadecimal digits, never zero. An object made by a
// command (batch, retirement) has that command's id.
using CommandId = FixedBytes<struct CommandIdTag, 16>;
// The account of a user or a venue. The member that opens it chooses a random id.
using UserId = FixedBytes<struct UserIdTag, 16>;
// H("tanji/key@v1\n" ‖ suite ‖ public key)[0..16).
using KeyId = FixedBytes<struct KeyIdTag, 16>;
// 16 random bytes that keep a digest or a commitment from being guessed.
using Salt = FixedBytes<struct SaltTag, 16>;
// A deduplication tag or a subject tag: opaque to nodes.
using Tag = FixedBytes<struct TagTag, 32>;
using PublicKey = FixedBytes<struct PublicKeyTag, 32>;
using Signature = FixedBytes<struct SignatureTag, 64>;

// These are plain integers. Their names help readers; the compiler does not tell them apart.
using BlockIndex = std::uint64_t;  // position of a block in the log; genesis is 1
using LeafIndex = std::uint64_t;   // position of a leaf in the tree; genesis is 0
using TreeSize = std::uint64_t;    // number of leaves

// [a-z][a-z0-9-]{1,31}
bool is_slug(std::string_view text);
// A slug that can name a member: neither a reserved word of policy files nor 32 hexadecimal digits.
bool is_member_slug(std::string_view text);
// slug@1..9999
bool is_ref(std::string_view text);
// A name inside a methodology or factor set: [a-z0-9][a-z0-9.-]{0,47}
bool is_name(std::string_view text);
// A six-digit code of GB/T 2260 that does not begin with 0, or a code of ISO 3166-1 or -2 (`GB`,
// `CN-44`).
bool is_region(std::string_view text);
// scheme:methodology:region:year
bool is_class(std::string_view text);
enum class ClassPart : std::uint8_t { scheme, methodology, region, year };
std::string part_of(std::string_view credit_class, ClassPart part);

// Whether `region` lies in `cover`. A six-digit `cover` without its trailing `00` pairs must be a
// prefix of `region`. `CN` covers every six-digit code, and an ISO country covers its subdivisions.
bool region_covers(std::string_view cover, std::string_view region);

// The city to which a region belongs: 440305 (Nanshan) is in 440300 (Shenzhen), and 110105 in
// 110000, because Beijing is a city and a province. A province or an ISO code is its own city.
std::string city_of(std::string_view region);

// Slug and version of a ref. Empty and 0 for any other text, which a node may have sent.
std::string_view slug_of(std::string_view ref);
int version_of(std::string_view ref);

// A holder of credits or points: a user or venue (32 hexadecimal digits), or a member (its slug).
class Account {
public:
    Account() = default;
    explicit Account(const UserId& user) : text_(user.hex()) {}

    // Nothing unless `text` is 32 lower-case hexadecimal digits, not all zero, or a member's slug.
    static std::optional<Account> parse(std::string_view text);

    bool is_member() const { return !UserId::from_hex(text_).has_value(); }
    const std::string& text() const { return text_; }
    // REQUIRES: not a member.
    UserId user() const;

    auto operator<=>(const Account&) const = default;

private:
    std::string text_;
};

}  // namespace tanji
