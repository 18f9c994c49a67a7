#include "tools/lib/rides/plausibility.h"

#include "tests/support/seed.h"

#include <algorithm>
#include <random>
#include <vector>

#include <gtest/gtest.h>

namespace tanji::tools {
namespace {

TEST(Plausibility, TheTopSpeedAllowsTwoMinutesForRoundedTimes) {
    EXPECT_FALSE(is_too_fast("metro.exit", 9'000, 60));
    EXPECT_TRUE(is_too_fast("metro.exit", 9'001, 60));
    EXPECT_FALSE(is_too_fast("walk", 20'000, 3'480));
    EXPECT_TRUE(is_too_fast("walk", 20'001, 3'480));
    EXPECT_TRUE(is_too_fast("bike.order", INT64_MAX, 1));
    EXPECT_FALSE(is_too_fast("ev.day", INT64_MAX, 1));
    EXPECT_FALSE(is_too_fast("bus.tap", 50'000, 0));  // one tap measures no time
}

TEST(Plausibility, AnAssumedDurationGrowsUntilTheRideIsPossible) {
    EXPECT_EQ(assumed_start("metro.exit", 9'000, 9'940, 10'000), 9'940);
    EXPECT_EQ(assumed_start("metro.exit", 100'000, 9'940, 10'000), 10'000 - (33 * 60));
    EXPECT_FALSE(is_too_fast("metro.exit", 100'000, TimeS{33} * 60));
    EXPECT_EQ(assumed_start("walk", INT64_MAX, 99'940, 100'000), 100'000 - 86'400);
    EXPECT_EQ(assumed_start("ev.day", INT64_MAX, 9'940, 10'000), 9'940);
}

TEST(Plausibility, OnlyTravelAndChargingHappenOneAtATime) {
    EXPECT_TRUE(is_one_at_a_time("bus.tap"));
    EXPECT_TRUE(is_one_at_a_time("ev.session"));
    EXPECT_FALSE(is_one_at_a_time("invoice.number"));
    EXPECT_FALSE(is_one_at_a_time("recycle.weighing"));
}

TEST(Plausibility, ARideThatEndsAtMidnightBelongsToTheDayBefore) {
    constexpr TimeS midnight = 20'000 * 86'400 - 8 * 3'600;
    EXPECT_EQ(day_of_total(midnight), 19'999);
    EXPECT_EQ(day_of_total(midnight + 1), 20'000);
}

TEST(Plausibility, ATimelineAgreesWithComparingAllRides) {
    std::mt19937_64 random(tests::chosen_seed());
    const auto below = [&](unsigned end) { return static_cast<TimeS>(random() % end); };
    for (int round = 0; round < 300; ++round) {
        Timeline timeline;
        std::vector<std::pair<TimeS, TimeS>> rides;
        for (int i = 0; i < 30; ++i) {
            const TimeS start = below(100);
            const TimeS end = start + below(i % 5 == 0 ? 40 : 8);
            for (const TimeS tolerance : {0, 3}) {
                const bool overlaps = std::ranges::any_of(rides, [&](const auto& ride) {
                    return std::min(end, ride.second) - std::max(start, ride.first) > tolerance;
                });
                ASSERT_EQ(timeline.overlaps(start, end, tolerance), overlaps) << round;
            }
            timeline.add(start, end);
            rides.emplace_back(start, end);
        }
    }
}

}  // namespace
}  // namespace tanji::tools
