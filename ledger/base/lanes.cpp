// Computes s·B − k·A from the highest digit down, and compares its encoding with R. A digit of k
// has 4 bits and a digit of s has 8. Digits are signed, which halves the tables.
//
// For eight checks, each lane takes all 256 bits of its own scalars. For one check, lane j takes
// bits 32·j to 32·j + 31, with tables for 2^(32·j)·A and 2^(32·j)·B, and the lanes are summed at
// the end.
#include "ledger/base/lanes.h"

#include "ledger/base/lane_points.h"

#include <cassert>
#include <cstdlib>

namespace tanji {

#if defined(__x86_64__) || defined(TANJI_PORTABLE_LANES)

namespace lanes {
namespace {

static_assert(width == lane_count);

constexpr std::size_t scalar_bytes = 32;
constexpr std::size_t piece_bytes = scalar_bytes / width;

// table[n][lane] is n times the point of that lane.
using Multiples = std::array<Row, width>;
using KeyTable = std::array<Multiples, 8 + 1>;
using BaseTable = std::array<Multiples, 128 + 1>;

// What one lane multiplies: its bytes of the two scalars, after with_offset().
struct Share {
    const std::uint8_t* k = nullptr;
    const std::uint8_t* s = nullptr;
    std::size_t base_lane = 0;
};

// Adds `offset` to every byte, with carries. A digit is then its bits minus the offset's bits. The
// sum fits, because the scalar is below L < 2^253.
Encoded with_offset(Encoded scalar, unsigned offset) {
    unsigned carry = 0;
    for (std::uint8_t& byte : scalar) {
        carry += byte + offset;
        byte = static_cast<std::uint8_t>(carry);
        carry >>= 8;
    }
    assert(carry == 0);
    return scalar;
}

struct Digits {
    Encoded k{};
    Encoded s{};
};

Digits digits_of(const SignatureEquation& equation) {
    return {.k = with_offset(equation.k, 0x88), .s = with_offset(equation.s, 0x80)};
}

TANJI_LANES void fill(std::span<Multiples> table, const Point& point) {
    const Addend step = addend_of(point);
    Point multiple = point;
    to_rows(addend_of(identity_point()), table[0]);
    to_rows(step, table[1]);
    for (Multiples& rows : table.subspan(2)) {
        add_to(multiple, step, 0);
        to_rows(addend_of(multiple), rows);
    }
}

// Fills the table for 2^(32·j) times the point in lane j. False if the point is not on the curve.
TANJI_LANES bool fill_for_pieces(std::span<Multiples> table, const Encoded& encoded) {
    std::array<Encoded, width> copies{};
    copies.fill(encoded);
    auto [point, on_curve] = decode(copies);
    if (on_curve == 0) {
        return false;
    }
    Point pieces = point;
    for (std::size_t lane = 1; lane < width; ++lane) {
        for (std::size_t bit = 0; bit < 8 * piece_bytes; ++bit) {
            double_point(point);
        }
        pieces = chosen(static_cast<Mask>(1U << lane), point, pieces);
    }
    fill(table, pieces);
    return true;
}

const BaseTable& base_table() {
    static BaseTable table;
    static const bool is_filled = [] {
        Encoded base{};  // y = 4/5
        base.fill(0x66);
        base[0] = 0x58;
        return fill_for_pieces(table, base);
    }();
    assert(is_filled);
    return table;
}

// One entry of a table for each lane.
struct Entries {
    std::array<const Row*, width> rows{};
    Mask negative = 0;

    void take(std::size_t lane, const Multiples* table, std::size_t table_lane, int digit) {
        rows[lane] = &table[std::abs(digit)][table_lane];
        negative |= static_cast<Mask>((digit < 0 ? 1U : 0U) << lane);
    }
};

// s·B − k·A in each lane, for scalars of `bytes` bytes.
TANJI_LANES Point
combination(const KeyTable& keys, const std::array<Share, width>& shares, std::size_t bytes) {
    const BaseTable& base = base_table();
    Point sum = identity_point();
    for (std::size_t at = bytes; at-- > 0;) {
        Entries high;
        Entries low;
        Entries of_base;
        for (std::size_t lane = 0; lane < width; ++lane) {
            const Share& share = shares[lane];
            high.take(lane, keys.data(), lane, 8 - (share.k[at] >> 4));
            low.take(lane, keys.data(), lane, 8 - (share.k[at] & 15));
            of_base.take(lane, base.data(), share.base_lane, share.s[at] - 128);
        }
        for (int bit = 0; bit < 4 && at + 1 < bytes; ++bit) {
            double_point(sum);
        }
        add_to(sum, from_rows(high.rows), high.negative);
        for (int bit = 0; bit < 4; ++bit) {
            double_point(sum);
        }
        add_to(sum, from_rows(low.rows), low.negative);
        add_to(sum, from_rows(of_base.rows), of_base.negative);
    }
    return sum;
}

TANJI_LANES Mask satisfied_lanes(const std::array<SignatureEquation, width>& equations) {
    std::array<Encoded, width> keys{};
    std::array<Digits, width> digits{};
    std::array<Share, width> shares{};
    for (std::size_t lane = 0; lane < width; ++lane) {
        keys[lane] = equations[lane].a;
        digits[lane] = digits_of(equations[lane]);
        shares[lane] = {.k = digits[lane].k.data(), .s = digits[lane].s.data(), .base_lane = 0};
    }
    const Decoded decoded = decode(keys);
    KeyTable table;
    fill(table, decoded.point);
    const auto found = encode(combination(table, shares, scalar_bytes));
    Mask equal = 0;
    for (std::size_t lane = 0; lane < width; ++lane) {
        equal |= static_cast<Mask>((found[lane] == equations[lane].r ? 1U : 0U) << lane);
    }
    return equal & decoded.on_curve;
}

TANJI_LANES bool is_satisfied(const KeyTable& pieces, const SignatureEquation& equation) {
    const Digits digits = digits_of(equation);
    std::array<Share, width> shares{};
    for (std::size_t lane = 0; lane < width; ++lane) {
        const std::size_t first = lane * piece_bytes;
        shares[lane] = {.k = &digits.k[first], .s = &digits.s[first], .base_lane = lane};
    }
    Point sum = combination(pieces, shares, piece_bytes);
    for (std::size_t distance = 1; distance < width; distance *= 2) {
        Multiples rows;
        to_rows(addend_of(sum), rows);
        std::array<const Row*, width> partners{};
        for (std::size_t lane = 0; lane < width; ++lane) {
            partners[lane] = &rows[lane ^ distance];
        }
        add_to(sum, from_rows(partners), 0);
    }
    return encode(sum)[0] == equation.r;
}

}  // namespace
}  // namespace lanes

struct PreparedKey {
    PublicKey key;
    lanes::KeyTable pieces;
};

bool has_lanes() {
    // Read here, so that it applies to every program. No verdict depends on it.
    static const bool is_enabled = [] {
        const char* value = std::getenv("TANJI_NO_AVX512");  // NOLINT(concurrency-mt-unsafe)
        return value == nullptr || *value == '\0';
    }();
#ifdef TANJI_PORTABLE_LANES
    return is_enabled;
#else
    // The compilers' run-time libraries also check that the kernel saves the vector registers.
    __builtin_cpu_init();
    return is_enabled && __builtin_cpu_supports("avx512f") && __builtin_cpu_supports("avx512ifma");
#endif
}

std::bitset<lane_count> verify_in_lanes(std::span<const SignatureCheck> checks) {
    assert(checks.size() <= lane_count);
    if (!has_lanes()) {
        return {};
    }
    // Unused lanes compute with zeros.
    std::array<SignatureEquation, lane_count> equations{};
    std::bitset<lane_count> used;
    for (std::size_t lane = 0; lane < checks.size(); ++lane) {
        if (is_canonical_signature(checks[lane])) {
            equations[lane] = equation_of(checks[lane]);
            used.set(lane);
        }
    }
    return used.none() ? used : used & std::bitset<lane_count>(lanes::satisfied_lanes(equations));
}

std::shared_ptr<const PreparedKey> prepare_key(const PublicKey& key) {
    if (!has_lanes()) {
        return nullptr;
    }
    const auto prepared = std::make_shared<PreparedKey>();
    prepared->key = key;
    return lanes::fill_for_pieces(prepared->pieces, key.bytes) ? prepared : nullptr;
}

bool is_accepted_with(const PreparedKey& prepared, const SignatureCheck& check) {
    assert(prepared.key == check.key);
    return is_canonical_signature(check) &&
           lanes::is_satisfied(prepared.pieces, equation_of(check));
}

#else

bool has_lanes() {
    return false;
}

std::bitset<lane_count> verify_in_lanes(std::span<const SignatureCheck> /*checks*/) {
    return {};
}

std::shared_ptr<const PreparedKey> prepare_key(const PublicKey& /*key*/) {
    return nullptr;
}

bool is_accepted_with(const PreparedKey& /*prepared*/, const SignatureCheck& /*check*/) {
    return false;
}

#endif

}  // namespace tanji
