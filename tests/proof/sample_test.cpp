#include "ledger/log/sample.h"

#include "ledger/base/crypto.h"
#include "tests/support/vectors.h"

#include <algorithm>
#include <array>
#include <map>
#include <numeric>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

namespace tanji::ledger {
namespace {

using tests::Json;
using Says = SampleResult::Says;

Hash seed_number(std::size_t number) {
    return sha256("seed\n", std::to_string(number));
}

// How often the plan accepts a batch with this part of false grams. Each draw is false with that
// chance, so this walks through all numbers of wrong draws.
double accepted_with(double false_part) {
    std::vector<double> chances{1};  // of 0, 1, … wrong draws, while the plan goes on
    std::size_t draws = 0;
    double accepted = 0;
    for (const PlanStep& step : sample_plan) {
        for (; draws < step.draws; ++draws) {
            chances.push_back(0);
            for (std::size_t wrong = chances.size() - 1; wrong > 0; --wrong) {
                chances[wrong] =
                    chances[wrong] * (1 - false_part) + chances[wrong - 1] * false_part;
            }
            chances[0] *= 1 - false_part;
        }
        for (std::size_t wrong = 0; wrong <= step.wrong; ++wrong) {
            accepted += std::exchange(chances[wrong], 0);
        }
    }
    return accepted;
}

TEST(SamplePlan, ABatchWithFivePercentFalseGramsPassesAtMostFiveTimesInAHundred) {
    EXPECT_LE(accepted_with(0.05), 0.05);
    EXPECT_GT(accepted_with(0.05), 0.0499) << "more draws than needed";
    EXPECT_GT(accepted_with(0.005), 0.96) << "an honest provider with few errors passes";
    EXPECT_EQ(accepted_with(0), 1);
}

struct DishonestBatch {
    std::vector<Amount> micrograms;
    std::vector<bool> is_false;
};

// Five percent of the grams are false, hidden in as many records as the provider likes: from two
// large ones to hundreds of small ones.
DishonestBatch dishonest_batch(std::size_t provider) {
    constexpr Amount all = 1'000'000'000;
    constexpr Amount invented = all / 20;
    constexpr std::array<Amount, 5> ways{2, 10, 50, 100, 500};
    const Amount false_records = ways[provider % ways.size()];
    const auto honest_records = static_cast<Amount>(400 + provider % 7 * 100);
    DishonestBatch batch;
    const auto add = [&](Amount grams, Amount records, bool is_false) {
        for (Amount i = 0; i < records; ++i) {
            batch.micrograms.push_back(grams * (i + 1) / records - grams * i / records);
            batch.is_false.push_back(is_false);
        }
    };
    add(all - invented, honest_records, false);
    add(invented, false_records, true);
    return batch;
}

// An honest verifier looks at whatever is drawn.
Says verdict_on(const DishonestBatch& batch, const Hash& seed) {
    std::vector<Finding> findings(batch.micrograms.size(), Finding::none);
    for (const std::uint32_t record :
         draw_grams(seed, batch.micrograms, sample_plan.back().draws)) {
        findings[record] = batch.is_false[record] ? Finding::wrong : Finding::fine;
    }
    return judge_sample(seed, batch.micrograms, findings).says;
}

TEST(SamplePlan, TenThousandDishonestProvidersPassAsOftenAsComputed) {
    constexpr std::size_t providers = 10'000;
    std::size_t accepted = 0;
    for (std::size_t provider = 0; provider < providers; ++provider) {
        const Says says = verdict_on(dishonest_batch(provider), seed_number(provider));
        ASSERT_NE(says, Says::look_further);
        accepted += says == Says::accept ? 1 : 0;
    }
    const double part = static_cast<double>(accepted) / providers;
    RecordProperty("accepted", std::to_string(accepted));
    EXPECT_NEAR(part, accepted_with(0.05), 0.007);
}

// Three records: 10 %, 30 % and 60 % of the grams.
TEST(SampleDraw, ARecordIsDrawnAsOftenAsItHasGrams) {
    const std::vector<Amount> micrograms{100, 0, 300, 600, 0};
    std::map<std::uint32_t, int> times;
    for (const std::uint32_t record : draw_grams(seed_number(1), micrograms, 10'000)) {
        ++times[record];
    }
    EXPECT_EQ(times.size(), 3U) << "a record without grams was drawn";
    EXPECT_NEAR(times[0], 1'000, 150);
    EXPECT_NEAR(times[2], 3'000, 250);
    EXPECT_NEAR(times[3], 6'000, 250);
}

// Every implementation has to draw the same records for ever.
TEST(SampleDraw, TheFirstDrawsNeverChange) {
    VrfOutput output;
    std::iota(output.bytes.begin(), output.bytes.end(), std::uint8_t{0});
    const Hash seed = draw_seed(output);
    std::vector<Amount> micrograms(10'000);
    std::iota(micrograms.begin(), micrograms.end(), Amount{999'999'999'999'990'000});
    std::string text = seed.hex();
    for (const std::uint32_t record : draw_grams(seed, micrograms, 8)) {
        text += fmt::format(" {}", record);
    }
    EXPECT_EQ(
        text,
        "42ba7e40a21ae5522346e14159e07a149fd34c4dd0bbd1b80d708417dffef5ab"
        " 3355 5365 7314 9463 8177 4758 5882 903"
    );
    EXPECT_TRUE(draw_grams(seed, std::vector<Amount>{0, 0}, 8).empty());
    EXPECT_TRUE(draw_grams(seed, {}, 8).empty());
}

// The verifier's desk in a browser has the same vector (api/pages/test/draws.mjs).
TEST(SampleDraw, AVerifiersKeyHasOneSeedForABatch) {
    const Hash ledger = sha256("ledger");
    const VrfKey key = draw_key_of(SigningKey::from_seed(Bytes(32, '\0')));
    const auto batch = *CommandId::from_hex("0193e0d7a1b27c3d8e4f5a6b7c8d9e0f");
    const Bytes text = draw_text(ledger, batch, sha256("records"));
    const auto output = check_vrf(key.public_key(), text, key.prove(text));
    ASSERT_TRUE(output);
    EXPECT_EQ(
        draw_seed(*output).hex(), "342ea0fb88c78747bafc724e4f2b8c4e0f4fd587e1cf6e580ad7dba03a590fc2"
    );
}

// The findings of an honest verifier for the first `draws` draws, where `wrong` of them are wrong.
class PlanOfOneBatch : public ::testing::Test {
protected:
    std::vector<Finding> looked_at(std::size_t draws, std::size_t wrong) {
        std::vector<Finding> findings(micrograms.size(), Finding::none);
        std::set<std::uint32_t> different;
        for (const std::uint32_t record : draw_grams(seed, micrograms, draws)) {
            different.insert(record);
            findings[record] = different.size() <= wrong ? Finding::wrong : Finding::fine;
        }
        return findings;
    }
    SampleResult judged(std::size_t draws, std::size_t wrong) {
        return judge_sample(seed, micrograms, looked_at(draws, wrong));
    }

    std::vector<Amount> micrograms = std::vector<Amount>(1'000'000, 7);  // nothing is drawn twice
    Hash seed = seed_number(5);
};

TEST_F(PlanOfOneBatch, GoesOnUntilTheErrorsAreFewEnough) {
    EXPECT_EQ(judged(73, 0).says, Says::accept);
    EXPECT_EQ(judged(72, 0).says, Says::look_further);
    EXPECT_EQ(judged(72, 0).open, 1U);
    EXPECT_EQ(judged(73, 1).says, Says::look_further);
    EXPECT_EQ(judged(73, 1).open, 25U);
    EXPECT_EQ(judged(98, 1).says, Says::accept);
    EXPECT_EQ(judged(98, 2).says, Says::look_further);
    EXPECT_EQ(judged(98, 2).open, 84U);
    EXPECT_EQ(judged(182, 2).says, Says::accept);
    EXPECT_EQ(judged(73, 3).says, Says::reject);
}

TEST_F(PlanOfOneBatch, NothingIsEstimatedIfEveryRecordWasLookedAt) {
    micrograms = {500, 500, 0};
    const std::vector<Finding> all{Finding::wrong, Finding::fine, Finding::none};
    EXPECT_EQ(judge_sample(seed, micrograms, all).says, Says::accept);
    const std::vector<Finding> one{Finding::wrong, Finding::none, Finding::none};
    EXPECT_EQ(judge_sample(seed, micrograms, one).says, Says::reject);
}

TEST(SampleOfTheLog, MatchesTheTestVectors) {
    TANJI_VECTORS(vectors, "batch.json");
    const Json one = vectors["sample"];
    const Hash seed = sampling_seed(
        *CommandId::from_hex(one["batch"].text()), one["size"].number(), one["root"].hash()
    );
    EXPECT_EQ(seed, one["seed"].hash());
    const auto drawn = draw_sample(seed, static_cast<std::uint32_t>(one["count"].number()), 5);
    ASSERT_EQ(drawn.size(), 5U);
    for (std::size_t i = 0; i < drawn.size(); ++i) {
        EXPECT_EQ(drawn[i], one["first"][i].number());
    }
    auto all = draw_sample(seed, 50, 50);
    std::ranges::sort(all);
    for (std::uint32_t i = 0; i < 50; ++i) {
        EXPECT_EQ(all[i], i) << "every record is drawn once";
    }
}

}  // namespace
}  // namespace tanji::ledger
