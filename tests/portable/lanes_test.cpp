// Tests the lanes on any processor: the suites that tests/proof runs on the real instructions, the
// key cache, and the setting that disables both.
#include "tests/portable/intrinsics.h"

// After the intrinsics.
#include "ledger/base/key_cache.h"
#include "ledger/base/self_test.h"
#include "tests/proof/lane_field_test.cpp"
#include "tests/proof/verify_many_test.cpp"

namespace tanji::ledger::crafted {
namespace {

TEST(Lanes, AreEnabledAndPassTheSelfTest) {
    EXPECT_TRUE(has_lanes());
    EXPECT_TRUE(passes_self_test());
}

// The setting is read once, so this needs a new process.
TEST(Lanes, AreDisabledByTheEnvironment) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    const auto verifies_without_lanes = [] {
        ::setenv("TANJI_NO_AVX512", "1", 1);
        std::vector<Recipe> recipes(lane_count);
        recipes.back().kind = Kind::other_message;
        return !has_lanes() && compare_paths(recipes).differing.empty() && passes_self_test();
    };
    EXPECT_EXIT(std::_Exit(verifies_without_lanes() ? 0 : 1), testing::ExitedWithCode(0), "");
}

class KeyCacheSigners : public testing::Test {
protected:
    static PublicKey signer(std::size_t number) {
        return {part_for(std::to_string(number), 0).point};
    }

    void sign(std::size_t number, int times = VerifyKeyCache::signatures_to_prepare) {
        for (int i = 0; i < times; ++i) {
            keys_.count_valid(signer(number));
        }
    }

    bool is_prepared(std::size_t number) { return keys_.find(signer(number)) != nullptr; }

private:
    VerifyKeyCache keys_;
};

TEST_F(KeyCacheSigners, ArePreparedAtTheFourthSignature) {
    sign(0, 3);
    EXPECT_FALSE(is_prepared(0));
    sign(0, 1);
    EXPECT_TRUE(is_prepared(0));
}

TEST_F(KeyCacheSigners, AreNotDisplacedByKeysThatSignOnce) {
    sign(0);
    for (std::size_t other = 1; other <= 2 * VerifyKeyCache::capacity; ++other) {
        sign(other, 1);
    }
    EXPECT_TRUE(is_prepared(0));
    sign(1, 3);
    EXPECT_FALSE(is_prepared(1)) << "its first signature is forgotten";
}

TEST_F(KeyCacheSigners, DisplaceTheLeastRecentlyUsed) {
    for (std::size_t number = 0; number < VerifyKeyCache::capacity; ++number) {
        sign(number);
    }
    EXPECT_TRUE(is_prepared(0));
    sign(VerifyKeyCache::capacity);
    EXPECT_TRUE(is_prepared(0));
    EXPECT_FALSE(is_prepared(1));
    EXPECT_TRUE(is_prepared(VerifyKeyCache::capacity));
}

}  // namespace
}  // namespace tanji::ledger::crafted
