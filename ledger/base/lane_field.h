// SIMD field arithmetic modulo p = 2^255 − 19 on eight independent numbers, with AVX-512 IFMA and
// five limbs in radix 2^51. Limb bounds are part of the types, because libsodium corrects a wrong
// rejection by this code but not a wrong acceptance. REQUIRES: has_lanes(), for every function
// here.

#pragma once

#if defined(__x86_64__) || defined(TANJI_PORTABLE_LANES)

#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>

// tests/portable supplies its own intrinsics and attributes.
#ifndef TANJI_PORTABLE_LANES
#include <immintrin.h>

// Each function names its target itself. A compiler option or a pragma would also apply to inline
// functions of other headers, and the linker could hand those copies to the rest of the program.
#define TANJI_LANES [[gnu::target("avx512f,avx512ifma")]]
#define TANJI_LANES_INLINE TANJI_LANES [[gnu::always_inline]] inline
#endif

// Limbs stay in registers only if the loop over them is unrolled.
#define TANJI_UNROLLED _Pragma("GCC unroll 10")

namespace tanji::lanes {

using Vector [[gnu::vector_size(64)]] = std::uint64_t;
using Mask = std::uint8_t;  // one bit for each lane
using Encoded = std::array<std::uint8_t, 32>;

inline constexpr std::size_t width = 8;
inline constexpr std::size_t limb_count = 5;
inline constexpr unsigned limb_bits = 51;
inline constexpr std::uint64_t limb_mask = (std::uint64_t{1} << limb_bits) - 1;

using Limbs = std::array<std::uint64_t, limb_count>;
inline constexpr Limbs prime = {limb_mask - 18, limb_mask, limb_mask, limb_mask, limb_mask};

// In each lane Σ limb[i]·2^(51·i), where every limb is below bound·2^52. Each operation derives the
// bound of its result, so the compiler proves that no limb overflows.
template <std::uint64_t bound>
struct alignas(64) Bounded {
    static_assert(bound <= 4096, "a limb has 64 bits");
    Vector limb[limb_count];
};

// IFMA reads only 52 bits of a factor, so only this type can be multiplied.
using Number = Bounded<1>;
// See folded() for the bound.
using Product = Bounded<267>;

// sum + the low 52 bits of a·b.
TANJI_LANES_INLINE Vector plus_low(Vector sum, Vector a, Vector b) {
    return reinterpret_cast<Vector>(_mm512_madd52lo_epu64(
        reinterpret_cast<__m512i>(sum), reinterpret_cast<__m512i>(a), reinterpret_cast<__m512i>(b)
    ));
}

// sum + the high 52 bits of a·b.
TANJI_LANES_INLINE Vector plus_high(Vector sum, Vector a, Vector b) {
    return reinterpret_cast<Vector>(_mm512_madd52hi_epu64(
        reinterpret_cast<__m512i>(sum), reinterpret_cast<__m512i>(a), reinterpret_cast<__m512i>(b)
    ));
}

TANJI_LANES_INLINE Mask nonzero_lanes(Vector a) {
    return _mm512_test_epi64_mask(reinterpret_cast<__m512i>(a), reinterpret_cast<__m512i>(a));
}

// REQUIRES: limbs below 2^52.
TANJI_LANES_INLINE Number broadcast_lanes(const Limbs& limbs) {
    Number all;
    TANJI_UNROLLED
    for (std::size_t i = 0; i < limb_count; ++i) {
        all.limb[i] = Vector{} + limbs[i];
    }
    return all;
}

// `then` in the lanes of the mask, `otherwise` in the rest.
TANJI_LANES_INLINE Number chosen(Mask mask, const Number& then, const Number& otherwise) {
    Number result;
    TANJI_UNROLLED
    for (std::size_t i = 0; i < limb_count; ++i) {
        result.limb[i] = reinterpret_cast<Vector>(_mm512_mask_blend_epi64(
            mask,
            reinterpret_cast<__m512i>(otherwise.limb[i]),
            reinterpret_cast<__m512i>(then.limb[i])
        ));
    }
    return result;
}

template <std::uint64_t m, std::uint64_t n>
TANJI_LANES_INLINE Bounded<m + n> operator+(const Bounded<m>& a, const Bounded<n>& b) {
    Bounded<m + n> sum;
    TANJI_UNROLLED
    for (std::size_t i = 0; i < limb_count; ++i) {
        sum.limb[i] = a.limb[i] + b.limb[i];
    }
    return sum;
}

// Adds 2(n + 1)·p, whose limbs are below (n + 1)·2^52 and at least (n + 1)·(2^52 − 38). That is
// more than n·2^52, so no limb becomes negative.
template <std::uint64_t m, std::uint64_t n>
TANJI_LANES_INLINE Bounded<m + n + 1> operator-(const Bounded<m>& a, const Bounded<n>& b) {
    Bounded<m + n + 1> difference;
    TANJI_UNROLLED
    for (std::size_t i = 0; i < limb_count; ++i) {
        difference.limb[i] = a.limb[i] + 2 * (n + 1) * prime[i] - b.limb[i];
    }
    return difference;
}

// Moves the bits above 51 of each limb into the next one. The last limb carries into the first,
// times 19, because 2^255 = 19. A carry is below 2^13, so each limb ends below 2^51 + 19·2^13.
template <std::uint64_t bound>
TANJI_LANES_INLINE Number carried(const Bounded<bound>& a) {
    Number result;
    result.limb[0] = plus_low(a.limb[0] & limb_mask, a.limb[4] >> limb_bits, Vector{} + 19);
    TANJI_UNROLLED
    for (std::size_t i = 1; i < limb_count; ++i) {
        result.limb[i] = (a.limb[i] & limb_mask) + (a.limb[i - 1] >> limb_bits);
    }
    return result;
}

// Column k of a product has the weight 2^(51·k). It holds the low halves of the limb products with
// i + j = k, and twice the high halves of those with i + j = k − 1, because 2^52 = 2·2^51. A half
// is below 2^52. In that unit the ten columns are below 1, 4, 7, 10, 13, 14, 11, 8, 5 and 2, and
// the greatest limb is the first, below 1 + 19·14 = 267.
TANJI_LANES_INLINE Product folded(const Vector (&column)[2 * limb_count]) {
    Product result;
    TANJI_UNROLLED
    for (std::size_t i = 0; i < limb_count; ++i) {
        const Vector upper = column[i + limb_count];
        result.limb[i] = (column[i] + upper) + ((upper << 1) + (upper << 4));
    }
    return result;
}

TANJI_LANES_INLINE Product operator*(const Number& a, const Number& b) {
    Vector column[2 * limb_count];
    TANJI_UNROLLED
    for (std::size_t k = 0; k < 2 * limb_count; ++k) {
        Vector once{};
        Vector twice{};
        TANJI_UNROLLED
        for (std::size_t i = 0; i < limb_count; ++i) {
            if (i <= k && k - i < limb_count) {
                once = plus_low(once, a.limb[i], b.limb[k - i]);
            }
            if (i < k && k - 1 - i < limb_count) {
                twice = plus_high(twice, a.limb[i], b.limb[k - 1 - i]);
            }
        }
        column[k] = once + (twice + twice);
    }
    return folded(column);
}

// The same columns as a·a, but limb products that occur twice are computed once.
TANJI_LANES_INLINE Product squared(const Number& a) {
    Vector column[2 * limb_count];
    TANJI_UNROLLED
    for (std::size_t k = 0; k < 2 * limb_count; ++k) {
        const Vector middle = a.limb[k / 2];
        const Vector once = k % 2 == 0 ? plus_low(Vector{}, middle, middle) : Vector{};
        Vector twice = k % 2 == 1 ? plus_high(Vector{}, middle, middle) : Vector{};
        Vector four_times{};
        TANJI_UNROLLED
        for (std::size_t i = 0; i < limb_count; ++i) {
            if (2 * i < k && k - i < limb_count) {
                twice = plus_low(twice, a.limb[i], a.limb[k - i]);
            }
            if (2 * i + 1 < k && k - 1 - i < limb_count) {
                four_times = plus_high(four_times, a.limb[i], a.limb[k - 1 - i]);
            }
        }
        column[k] = (once + (four_times << 2)) + (twice + twice);
    }
    return folded(column);
}

// Not inlined, for code that runs seldom.
TANJI_LANES [[gnu::noinline]] inline Number times(const Number& a, const Number& b) {
    return carried(a * b);
}

// a^(2^count)
TANJI_LANES [[gnu::noinline]] inline Number square_n_times(const Number& a, int count) {
    Number result = a;
    for (int i = 0; i < count; ++i) {
        result = carried(squared(result));
    }
    return result;
}

// a^((p − 5) / 8). The exponent is 250 ones, a zero and a one. ones_N is a^(2^N − 1).
TANJI_LANES inline Number pow_p58(const Number& a) {
    const Number ones_2 = times(square_n_times(a, 1), a);
    const Number ones_4 = times(square_n_times(ones_2, 2), ones_2);
    const Number ones_5 = times(square_n_times(ones_4, 1), a);
    const Number ones_10 = times(square_n_times(ones_5, 5), ones_5);
    const Number ones_20 = times(square_n_times(ones_10, 10), ones_10);
    const Number ones_25 = times(square_n_times(ones_20, 5), ones_5);
    const Number ones_50 = times(square_n_times(ones_25, 25), ones_25);
    const Number ones_100 = times(square_n_times(ones_50, 50), ones_50);
    const Number ones_200 = times(square_n_times(ones_100, 100), ones_100);
    const Number ones_250 = times(square_n_times(ones_200, 50), ones_50);
    return times(square_n_times(ones_250, 2), a);
}

// a^(p − 2), where p − 2 = 8·(p − 5) / 8 + 3.
TANJI_LANES inline Number inverse(const Number& a) {
    return times(square_n_times(pow_p58(a), 3), times(times(a, a), a));
}

// The one form that is below p and has limbs of 51 bits.
TANJI_LANES inline Number canonical(const Number& a) {
    // This is below 2p, so p is subtracted once at most: if adding 19 reaches 2^255.
    Number result = carried(a);
    Vector carry = Vector{} + 19;
    for (const Vector& limb : result.limb) {
        carry = (limb + carry) >> limb_bits;
    }
    carry *= 19;
    for (Vector& limb : result.limb) {
        limb += carry;
        carry = limb >> limb_bits;
        limb &= limb_mask;
    }
    return result;
}

TANJI_LANES inline Mask zero_lanes(const Number& a) {
    const Number b = canonical(a);
    const Vector any = b.limb[0] | b.limb[1] | b.limb[2] | b.limb[3] | b.limb[4];
    return static_cast<Mask>(~nonzero_lanes(any));
}

TANJI_LANES inline Mask odd_lanes(const Number& a) {
    return nonzero_lanes(canonical(a).limb[0] & 1);
}

// Bit for bit the low 255 bits of each, without reduction.
TANJI_LANES inline Number from_bytes(const std::array<Encoded, width>& encoded) {
    Vector word[4] = {};
    for (std::size_t lane = 0; lane < width; ++lane) {
        const auto words = std::bit_cast<std::array<std::uint64_t, 4>>(encoded[lane]);
        for (std::size_t i = 0; i < words.size(); ++i) {
            word[i][lane] = words[i];
        }
    }
    return {{
        word[0] & limb_mask,
        (word[0] >> 51 | word[1] << 13) & limb_mask,
        (word[1] >> 38 | word[2] << 26) & limb_mask,
        (word[2] >> 25 | word[3] << 39) & limb_mask,
        (word[3] >> 12) & limb_mask,
    }};
}

// Canonical, lowest byte first.
TANJI_LANES inline std::array<Encoded, width> to_bytes(const Number& a) {
    const Number b = canonical(a);
    const Vector word[4] = {
        b.limb[0] | b.limb[1] << 51,
        b.limb[1] >> 13 | b.limb[2] << 38,
        b.limb[2] >> 26 | b.limb[3] << 25,
        b.limb[3] >> 39 | b.limb[4] << 12,
    };
    std::array<Encoded, width> encoded{};
    for (std::size_t lane = 0; lane < width; ++lane) {
        encoded[lane] = std::bit_cast<Encoded>(
            std::array<std::uint64_t, 4>{word[0][lane], word[1][lane], word[2][lane], word[3][lane]}
        );
    }
    return encoded;
}

}  // namespace tanji::lanes

#endif
