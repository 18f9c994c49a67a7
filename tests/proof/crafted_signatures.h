#pragma once

#include "ledger/base/crypto.h"
#include "ledger/base/lib25519.h"
#include "ledger/base/signature_rule.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <span>
#include <string_view>
#include <vector>

#include <sodium.h>

// Signatures on which implementations of Ed25519 tend to differ, for tests and for the fuzzer.
namespace tanji::ledger::crafted {

using Encoded = std::array<std::uint8_t, 32>;

inline Encoded encoded(std::string_view hex) {
    return PublicKey::from_hex(hex)->bytes;
}

inline Encoded order() {
    return encoded("edd3f55c1a631258d69cf7a2def9de1400000000000000000000000000000010");
}

inline Encoded point_sum(const Encoded& a, const Encoded& b) {
    Encoded sum{};
    const int failed = crypto_core_ed25519_add(sum.data(), a.data(), b.data());
    assert(failed == 0);
    return sum;
}

// n times a point of order 8.
inline const Encoded& torsion(std::size_t n) {
    static const auto points = [] {
        const auto first =
            encoded("26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05");
        std::array<Encoded, 8> all = {Encoded{1}};
        for (std::size_t i = 1; i < all.size(); ++i) {
            all[i] = point_sum(all[i - 1], first);
        }
        return all;
    }();
    return points[n % points.size()];
}

// The encodings with y ≥ p, and those of x = 0 with the sign set.
inline Encoded not_canonical(std::size_t n) {
    Encoded point{};
    point.fill(0xff);
    n %= 40;
    if (n < 38) {
        point.front() = static_cast<std::uint8_t>(0xed + n / 2);
        point.back() = n % 2 == 0 ? 0x7f : 0xff;
    } else {
        point = torsion(n == 38 ? 0 : 4);
        point.back() |= 0x80;
    }
    return point;
}

inline Encoded scalar_of(ByteView text) {
    std::array<std::uint8_t, 64> hash{};
    crypto_hash_sha512(
        hash.data(), reinterpret_cast<const std::uint8_t*>(text.data()), text.size()
    );
    Encoded scalar{};
    crypto_core_ed25519_scalar_reduce(scalar.data(), hash.data());
    return scalar;
}

enum class Kind : std::uint8_t {
    honest,
    torsion_in_r,
    torsion_in_key,
    torsion_in_both,
    small_r,
    small_key,
    r_not_canonical,
    key_not_canonical,
    s_plus_order,
    flipped_bit,
    other_message,
    overwritten,  // key ‖ signature begin with the bytes of the message
};
inline constexpr std::uint8_t kind_count = 12;

struct Recipe {
    Kind kind = Kind::honest;
    std::uint16_t signer = 0;
    std::uint16_t choice = 0;  // which torsion parts, encoding, multiple of L or bit
    Bytes message{};
};

// A point, and the logarithm of its part of prime order.
struct Part {
    Encoded secret{};
    Encoded point{};
};

inline Part part_for(ByteView seed, std::size_t torsion_part) {
    Part part{.secret = scalar_of(seed)};
    crypto_scalarmult_ed25519_base_noclamp(part.point.data(), part.secret.data());
    if (torsion_part % 8 != 0) {
        part.point = point_sum(part.point, torsion(torsion_part));
    }
    return part;
}

inline void add_order(std::span<std::uint8_t> s, unsigned times) {
    const Encoded l = order();
    unsigned carry = 0;
    for (std::size_t i = 0; i < l.size(); ++i) {
        carry += s[i] + times * l[i];
        s[i] = static_cast<std::uint8_t>(carry);
        carry >>= 8;
    }
}

// The kinds that change a finished signature.
inline void damage(SignatureCheck& check, const Recipe& recipe) {
    const auto byte = [&](std::size_t at) -> std::uint8_t& {
        return at < 32 ? check.key.bytes[at] : check.signature.bytes[at - 32];
    };
    if (recipe.kind == Kind::s_plus_order) {
        add_order(std::span(check.signature.bytes).subspan(32), 1 + recipe.choice % 14U);
    } else if (recipe.kind == Kind::flipped_bit) {
        byte(recipe.choice / 8U % 96) ^= static_cast<std::uint8_t>(1U << (recipe.choice % 8));
    } else if (recipe.kind == Kind::overwritten) {
        for (std::size_t at = 0; at < std::min<std::size_t>(recipe.message.size(), 96); ++at) {
            byte(at) = static_cast<std::uint8_t>(recipe.message[at]);
        }
    }
}

// S fits the parts of prime order, so that lenient verifiers accept many of these. The result
// refers to the message of the recipe.
inline SignatureCheck check_for(const Recipe& recipe) {
    const Kind kind = recipe.kind;
    const bool mixes_r = kind == Kind::torsion_in_r || kind == Kind::torsion_in_both;
    const bool mixes_key =
        kind == Kind::torsion_in_key || kind == Kind::torsion_in_both || kind == Kind::small_r;
    Bytes seed;
    append_u16(seed, recipe.signer);
    Part key = part_for(seed, mixes_key ? recipe.choice / 8U : 0);
    append_u16(seed, recipe.choice);
    Part r = part_for(seed + recipe.message, mixes_r ? recipe.choice : 0);
    Part& replaced = kind == Kind::small_r || kind == Kind::r_not_canonical ? r : key;
    if (kind == Kind::small_r || kind == Kind::small_key) {
        replaced = {.point = torsion(recipe.choice)};
    } else if (kind == Kind::r_not_canonical || kind == Kind::key_not_canonical) {
        replaced = {.point = not_canonical(recipe.choice)};
    }

    SignatureCheck check{.key = {key.point}, .message = recipe.message, .signature = {}};
    Bytes hashed(PublicKey{r.point}.view());
    hashed.append(check.key.view()).append(recipe.message);
    const Encoded k = scalar_of(kind == Kind::other_message ? hashed + "!" : hashed);
    Encoded product{};
    crypto_core_ed25519_scalar_mul(product.data(), k.data(), key.secret.data());
    std::ranges::copy(r.point, check.signature.bytes.begin());
    crypto_core_ed25519_scalar_add(&check.signature.bytes[32], product.data(), r.secret.data());
    damage(check, recipe);
    return check;
}

struct Comparison {
    std::vector<bool> valid{};     // libsodium's verdicts
    std::string_view differing{};  // a path with another verdict, or empty
};

// The fast path has to accept what libsodium accepts, too. Otherwise libsodium would hide that the
// path is broken.
inline Comparison compare_paths(std::span<const Recipe> recipes) {
    std::vector<SignatureCheck> checks(recipes.size());
    std::ranges::transform(recipes, checks.begin(), check_for);
    Comparison result;
    const auto expect = [&](bool agrees, std::string_view path) {
        result.differing = agrees ? result.differing : path;
    };
    for (const SignatureCheck& check : checks) {
        const bool valid = is_accepted_by_libsodium(check);
        result.valid.push_back(valid);
        expect(is_accepted_by_lib25519(check) == (valid && has_lib25519()), "lib25519");
        expect(verify(check.key, check.message, check.signature) == valid, "verify");
    }
    return result;
}

}  // namespace tanji::ledger::crafted
