#include "tests/proof/crafted_signatures.h"
#include "tests/support/seed.h"

#include <cstdlib>
#include <iostream>
#include <random>
#include <string>

#include <gtest/gtest.h>

namespace tanji::ledger::crafted {
namespace {

std::uint64_t setting(const char* name, std::uint64_t otherwise) {
    const char* given = std::getenv(name);
    return given != nullptr ? std::stoull(given) : otherwise;
}

class SignaturePaths : public testing::Test {
protected:
    std::uint16_t draw(unsigned below = 65'536) {
        return static_cast<std::uint16_t>(random_() % below);
    }

    Recipe recipe(Kind kind) {
        Recipe made{.kind = kind, .signer = draw(), .choice = draw()};
        made.message.resize(draw(2) == 0 ? draw(40) : draw(600));
        std::ranges::generate(made.message, [&] { return static_cast<char>(draw()); });
        return made;
    }

    // How many signatures are valid among those with the first `count` choices.
    std::ptrdiff_t valid_among(Kind kind, std::uint16_t count) {
        std::vector<Recipe> recipes;
        for (std::uint16_t choice = 0; choice < count; ++choice) {
            recipes.push_back(recipe(kind));
            recipes.back().choice = choice;
        }
        const Comparison compared = compare_paths(recipes);
        EXPECT_EQ(compared.differing, "");
        return std::ranges::count(compared.valid, true);
    }

private:
    std::mt19937_64 random_{tests::chosen_seed()};
};

TEST_F(SignaturePaths, AcceptHonestSignatures) {
    EXPECT_EQ(valid_among(Kind::honest, 20), 20);
}

TEST_F(SignaturePaths, RefuseTheSignatureOfAnotherMessage) {
    EXPECT_EQ(valid_among(Kind::other_message, 20), 0);
}

TEST_F(SignaturePaths, RefuseATorsionPartInR) {
    EXPECT_EQ(valid_among(Kind::torsion_in_r, 32), 4);  // every eighth part is neutral
}

// Of the 192 signatures, 3 have no torsion part, and one in eight of the 168 with a mixed key is
// valid.
TEST_F(SignaturePaths, AcceptTorsionPartsOnlyIfTheyCancel) {
    const auto valid = valid_among(Kind::torsion_in_both, 192);
    EXPECT_GT(valid, 3);
    EXPECT_LT(valid, 64);
}

TEST_F(SignaturePaths, RefusePointsOfSmallOrder) {
    EXPECT_EQ(valid_among(Kind::small_r, 64), 0);
    EXPECT_EQ(valid_among(Kind::small_key, 64), 0);
}

TEST_F(SignaturePaths, RefuseEncodingsThatAreNotCanonical) {
    EXPECT_EQ(valid_among(Kind::r_not_canonical, 40), 0);
    EXPECT_EQ(valid_among(Kind::key_not_canonical, 40), 0);
}

TEST_F(SignaturePaths, RefuseSPlusMultiplesOfTheOrder) {
    EXPECT_EQ(valid_among(Kind::s_plus_order, 14), 0);
}

TEST_F(SignaturePaths, RefuseEveryFlippedBitOfKeyAndSignature) {
    EXPECT_EQ(valid_among(Kind::flipped_bit, 8 * 96), 0);
}

// TANJI_SIGNATURES=300000 makes a long run.
TEST_F(SignaturePaths, AgreeOnMixedSignatures) {
    const std::uint64_t wanted = setting("TANJI_SIGNATURES", 300);
    std::uint64_t done = 0;
    std::ptrdiff_t valid = 0;
    while (done < wanted) {
        std::vector<Recipe> recipes(draw(21));
        std::ranges::generate(recipes, [&] {
            return recipe(draw(4) == 0 ? Kind::honest : static_cast<Kind>(draw(kind_count)));
        });
        const Comparison compared = compare_paths(recipes);
        ASSERT_EQ(compared.differing, "") << "after " << done;
        done += recipes.size();
        valid += std::ranges::count(compared.valid, true);
    }
    std::cout << done << " signatures, " << valid << " valid; lib25519: " << has_lib25519() << "\n";
    EXPECT_GT(valid, 0);
}

TEST(StrictForm, EndsJustBelowTheOrder) {
    const Recipe recipe;
    SignatureCheck check = check_for(recipe);
    std::ranges::copy(order(), check.signature.bytes.begin() + 32);
    EXPECT_FALSE(is_canonical_signature(check));
    --check.signature.bytes[32];
    EXPECT_TRUE(is_canonical_signature(check));
}

TEST(StrictForm, ExcludesEverySmallOrderAndSecondEncoding) {
    for (const Kind kind :
         {Kind::small_r, Kind::small_key, Kind::r_not_canonical, Kind::key_not_canonical}) {
        for (std::uint16_t choice = 0; choice < 40; ++choice) {
            EXPECT_FALSE(is_canonical_signature(check_for({.kind = kind, .choice = choice})))
                << choice;
        }
    }
}

}  // namespace
}  // namespace tanji::ledger::crafted
