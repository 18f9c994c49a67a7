// The four AVX-512 intrinsics of ledger/base/lane_field.h in plain C++, as Intel defines them.
// Include this first, and the same formulas compile for any processor. They are then much slower
// than libsodium, so only tests use them. Debian 12's SIMDe lacks IFMA.

#pragma once

#include <cstdint>

#define TANJI_PORTABLE_LANES
#define TANJI_LANES
// These functions use only fixed indices, and take nearly all the time.
#define TANJI_LANES_INLINE __attribute__((no_sanitize("address", "undefined"))) inline

namespace tanji::lanes {

using __m512i [[gnu::vector_size(64)]] = unsigned long long;

// Adds bits `first` to `first` + 51 of the product of the factors' low 52 bits.
template <int first>
TANJI_LANES_INLINE __m512i multiply_add(__m512i sum, __m512i a, __m512i b) {
    constexpr std::uint64_t low_52 = (std::uint64_t{1} << 52) - 1;
#pragma GCC unroll 8
    for (int lane = 0; lane < 8; ++lane) {
        const auto product = __uint128_t{a[lane] & low_52} * (b[lane] & low_52);
        sum[lane] += static_cast<std::uint64_t>(product >> first) & low_52;
    }
    return sum;
}

TANJI_LANES_INLINE __m512i _mm512_madd52lo_epu64(__m512i sum, __m512i a, __m512i b) {
    return multiply_add<0>(sum, a, b);
}

TANJI_LANES_INLINE __m512i _mm512_madd52hi_epu64(__m512i sum, __m512i a, __m512i b) {
    return multiply_add<52>(sum, a, b);
}

TANJI_LANES_INLINE std::uint8_t _mm512_test_epi64_mask(__m512i a, __m512i b) {
    unsigned mask = 0;
    for (int lane = 0; lane < 8; ++lane) {
        mask |= ((a[lane] & b[lane]) != 0 ? 1U : 0U) << lane;
    }
    return static_cast<std::uint8_t>(mask);
}

TANJI_LANES_INLINE __m512i _mm512_mask_blend_epi64(std::uint8_t mask, __m512i clear, __m512i set) {
    for (int lane = 0; lane < 8; ++lane) {
        clear[lane] = (mask >> lane & 1) != 0 ? set[lane] : clear[lane];
    }
    return clear;
}

}  // namespace tanji::lanes
