// Compares the arithmetic of the lanes with OpenSSL's big numbers, at the bounds of the limbs.
#include "ledger/base/lane_field.h"

#include "ledger/base/lanes.h"
#include "tests/support/seed.h"

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <random>
#include <string>

#include <gtest/gtest.h>
#include <openssl/bn.h>

#if defined(__x86_64__) || defined(TANJI_PORTABLE_LANES)

namespace tanji::lanes {
namespace {

using Big = std::unique_ptr<BIGNUM, decltype(&BN_free)>;
using Eight = std::array<Limbs, width>;
using EightEncoded = std::array<Encoded, width>;

Big big(const Limbs& limbs) {
    Big sum(BN_new(), BN_free);
    for (std::size_t i = limb_count; i-- > 0;) {
        BN_lshift(sum.get(), sum.get(), limb_bits);
        BN_add_word(sum.get(), limbs[i]);
    }
    return sum;
}

using BigOperation = int (*)(BIGNUM*, const BIGNUM*, const BIGNUM*, const BIGNUM*, BN_CTX*);

EightEncoded reference(BigOperation operation, const Eight& a, const Eight& b) {
    const std::unique_ptr<BN_CTX, decltype(&BN_CTX_free)> context(BN_CTX_new(), BN_CTX_free);
    EightEncoded results{};
    for (std::size_t lane = 0; lane < width; ++lane) {
        const Big result = big({});
        operation(
            result.get(), big(a[lane]).get(), big(b[lane]).get(), big(prime).get(), context.get()
        );
        BN_bn2lebinpad(result.get(), results[lane].data(), 32);
    }
    return results;
}

template <typename Type>
TANJI_LANES Type in_lanes(const Eight& eight) {
    Type number{};
    for (std::size_t lane = 0; lane < width; ++lane) {
        for (std::size_t i = 0; i < limb_count; ++i) {
            number.limb[i][lane] = eight[lane][i];
        }
    }
    return number;
}

// Also checks the bound that the type promises.
template <std::uint64_t bound>
TANJI_LANES EightEncoded value_of(const Bounded<bound>& number) {
    const Number shorter = carried(number);
    for (std::size_t i = 0; i < limb_count; ++i) {
        for (std::size_t lane = 0; lane < width; ++lane) {
            EXPECT_LT(number.limb[i][lane] >> 52, bound);
            EXPECT_EQ(shorter.limb[i][lane] >> 52, 0U);
        }
    }
    return to_bytes(shorter);
}

TANJI_LANES void compare_products(const Eight& a, const Eight& b) {
    const auto x = in_lanes<Number>(a);
    EXPECT_EQ(value_of(x * in_lanes<Number>(b)), reference(BN_mod_mul, a, b));
    EXPECT_EQ(value_of(squared(x)), reference(BN_mod_mul, a, a));
}

// The results have the greatest bound that there is.
TANJI_LANES void compare_sums(const Eight& a, const Eight& b) {
    const auto x = in_lanes<Bounded<2048>>(a);
    EXPECT_EQ(value_of(x + in_lanes<Bounded<2048>>(b)), reference(BN_mod_add, a, b));
    EXPECT_EQ(value_of(x - in_lanes<Bounded<2047>>(b)), reference(BN_mod_sub, a, b));
}

TANJI_LANES void compare_forms(const Eight& a) {
    const auto x = in_lanes<Number>(a);
    const EightEncoded expected = reference(BN_mod_add, a, {});
    EXPECT_EQ(to_bytes(x), expected);
    EXPECT_EQ(to_bytes(from_bytes(expected)), expected);
    for (std::size_t lane = 0; lane < width; ++lane) {
        EXPECT_EQ((zero_lanes(x) >> lane & 1) == 1, expected[lane] == Encoded{});
        EXPECT_EQ(odd_lanes(x) >> lane & 1, expected[lane][0] & 1);
    }
}

TANJI_LANES void compare_inverses(const Eight& a) {
    Eight exponent{};
    exponent.fill({prime[0] - 2, prime[1], prime[2], prime[3], prime[4]});
    EXPECT_EQ(to_bytes(inverse(in_lanes<Number>(a))), reference(BN_mod_exp, a, exponent));
}

// (2^52 − 1)² = (2^52 − 2)·2^52 + 1, and the sum wraps at 64 bits.
TANJI_LANES void check_factor_width() {
    const Vector ones = ~Vector{};
    EXPECT_EQ(nonzero_lanes(plus_low(ones, ones, ones)), 0);
    EXPECT_EQ(nonzero_lanes(plus_high(ones, ones, ones) ^ (2 * limb_mask - 1)), 0);
}

class LaneField : public testing::Test {
protected:
    void SetUp() override {
        if (!has_lanes()) {
            GTEST_SKIP() << "no AVX-512 IFMA; portable.LaneField tests the same formulas";
        }
        random_.seed(tests::chosen_seed());
    }

    // Limbs below bound·2^52, most of them at an edge. Lane 0 has the greatest.
    Eight extremes(std::uint64_t bound = 1) {
        const std::uint64_t max = (bound << 52) - 1;
        Eight eight{};
        for (Limbs& limbs : eight) {
            std::ranges::generate(limbs, [&] {
                const std::array<std::uint64_t, 8> edges = {
                    0, 1, prime[0], limb_mask, limb_mask + 1, max, random_() % max, random_() % max
                };
                return edges[random_() % edges.size()];
            });
        }
        eight[0].fill(max);
        return eight;
    }

private:
    std::mt19937_64 random_;
};

// An emulation that read whole factors would hide a missing carry.
TEST_F(LaneField, ReadsOnly52BitsOfAFactor) {
    check_factor_width();
}

TEST_F(LaneField, MultipliesExtremeLimbs) {
    for (int round = 0; round < 300; ++round) {
        const Eight a = extremes();
        compare_products(a, extremes());
    }
}

TEST_F(LaneField, AddsAndSubtractsAtTheLimitOf64Bits) {
    compare_sums({}, extremes(2047));
    compare_sums(extremes(2048), {});
    for (int round = 0; round < 100; ++round) {
        const Eight a = extremes(2048);
        compare_sums(a, extremes(2047));
    }
}

TEST_F(LaneField, GivesEachNumberOneForm) {
    // Around 0, p, 2^255 and 2p.
    for (std::uint64_t step = 0; step < 40; ++step) {
        const std::uint64_t twice = 2 * limb_mask;
        compare_forms({{
            {step},
            {prime[0] - 20 + step, limb_mask, limb_mask, limb_mask, limb_mask},
            {step, 0, 0, 0, limb_mask + 1},
            {2 * prime[0] - 2 + step, twice, twice, twice, twice},
        }});
        compare_forms(extremes());
    }
}

TEST_F(LaneField, InvertsExtremeLimbs) {
    for (int round = 0; round < 10; ++round) {
        compare_inverses(extremes());
    }
}

}  // namespace
}  // namespace tanji::lanes

#endif
