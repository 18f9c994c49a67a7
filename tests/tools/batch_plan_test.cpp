#include "tools/cmd/tanji/import/batch_plan.h"

#include "ledger/carbon/parties/anonymity_set.h"

#include <algorithm>
#include <random>

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

const Day first_of_june = day_from_civil({.year = 2026, .month = 6, .day = 1});

UserId person(int number) {
    UserId id;
    id.bytes[0] = static_cast<std::uint8_t>(number / 256);
    id.bytes[1] = static_cast<std::uint8_t>(number % 256);
    return id;
}

// One ride of 1 g for each of the people `first` to `last`.
Partition riders(const std::string& region, int day, int first, int last) {
    Partition partition{
        .region = region, .day = first_of_june + day - 1, .records = 0, .people = {}
    };
    for (int i = first; i <= last; ++i) {
        partition.people[person(i)] = 1'000'000;
        ++partition.records;
    }
    return partition;
}

// On a day of June. A crowd has 20 people, and reports are taken for 31 days.
AnonymityRules on_day(int day, std::vector<std::string> regions = {"440000"}) {
    return {
        .min = 20,
        .today = first_of_june + day - 1,
        .report_within_days = 31,
        .regions = std::move(regions),
    };
}

std::vector<std::vector<std::size_t>> piles_of(const std::vector<PartitionGroup>& groups) {
    std::vector<std::vector<std::size_t>> partitions;
    std::ranges::transform(groups, std::back_inserter(partitions), &PartitionGroup::partitions);
    return partitions;
}

TEST(BatchPlan, FromRules4OnABatchEndsWithItsMonthAndDistrict) {
    std::vector<Partition> partitions;
    for (const auto& [start, end] : {std::pair(29, 29), {30, 30}, {30, 31}, {31, 31}, {31, 31}}) {
        partitions.push_back(riders("440305", start, 1, 1));
        partitions.back().end = first_of_june + end - 1;
    }
    partitions.back().region = "440306";
    const std::vector<std::vector<std::size_t>> batches = {{0, 1}, {2, 3}, {4}};
    EXPECT_EQ(piles_of(plan_by_month(partitions, on_day(33), 100).batches), batches);
}

TEST(BatchPlan, AVillageWithTwelveRidersADayGathersDaysUntilTwentyHaveRidden) {
    std::vector<Partition> partitions{riders("440305", 1, 1, 12)};
    EXPECT_THAT(plan_batches(partitions, on_day(2)).batches, IsEmpty());
    partitions.push_back(riders("440305", 2, 5, 16));
    EXPECT_THAT(plan_batches(partitions, on_day(3)).batches, IsEmpty()) << "16 people";
    partitions.push_back(riders("440305", 3, 9, 20));
    const BatchPlan plan = plan_batches(partitions, on_day(4));
    EXPECT_THAT(piles_of(plan.batches), ElementsAre(ElementsAre(0, 1, 2)));
    EXPECT_EQ(plan.batches.front().region, "440305");
    EXPECT_THAT(plan.others, IsEmpty());
}

TEST(BatchPlan, EachDayOfACityIsABatchAndTakesTheLastVillagersAlong) {
    const std::vector<Partition> partitions{
        riders("440305", 1, 1, 12),
        riders("440305", 2, 1, 500),
        riders("440305", 3, 1, 500),
        riders("440305", 4, 1, 3),
    };
    const BatchPlan plan = plan_batches(partitions, on_day(5));
    EXPECT_THAT(piles_of(plan.batches), ElementsAre(ElementsAre(0, 1), ElementsAre(2, 3)));
}

// A batch of a year would be as good for the people, but they want their grams.
TEST(BatchPlan, SmallRegionBelowTwiceTheThresholdGetsBatches) {
    std::vector<Partition> partitions;
    for (int day = 1; day <= 30; ++day) {
        partitions.push_back(riders("440305", day, 1, 25));
    }
    EXPECT_THAT(plan_batches(partitions, on_day(30)).batches, SizeIs(testing::Ge(3)));
}

TEST(BatchPlan, AVillageWithTwelveRidersInAllGoesWithItsCityBeforeItIsTooLate) {
    std::vector<Partition> partitions{
        riders("440305", 1, 1, 12),
        riders("440306", 20, 101, 300),
        riders("440306", 21, 101, 150),
        riders("440106", 20, 501, 530),  // another city
    };
    EXPECT_THAT(piles_of(plan_batches(partitions, on_day(22)).others), ElementsAre(ElementsAre(0)));
    const BatchPlan plan = plan_batches(partitions, on_day(28));
    EXPECT_THAT(plan.others, IsEmpty());
    const auto joined = std::ranges::find(plan.batches, "440300", &PartitionGroup::region);
    ASSERT_NE(joined, plan.batches.end());
    EXPECT_THAT(joined->partitions, ElementsAre(0, 2)) << "with the smallest batch of the city";
}

TEST(BatchPlan, LonelyDistrictsHelpEachOtherAsFarAsTheMethodologyReaches) {
    const std::vector<Partition> partitions{
        riders("440305", 1, 1, 12), riders("440106", 25, 101, 110)
    };
    EXPECT_THAT(plan_batches(partitions, on_day(28, {"440300"})).batches, IsEmpty());
    const BatchPlan plan = plan_batches(partitions, on_day(28, {"440000"}));
    ASSERT_THAT(plan.batches, SizeIs(1));
    EXPECT_EQ(plan.batches.front().region, "440000");
    EXPECT_THAT(plan_batches(partitions, on_day(28, {"CN"})).batches, SizeIs(1));
}

TEST(BatchPlan, OldDaysGoWithNewerOnesOrNotAtAll) {
    // 3 July: the 1st and 2nd of June are too old by themselves.
    const std::vector<Partition> partitions{
        riders("440305", 1, 1, 100), riders("440305", 2, 1, 100), riders("440305", 3, 1, 100)
    };
    const BatchPlan plan = plan_batches(partitions, on_day(33));
    EXPECT_THAT(piles_of(plan.batches), ElementsAre(ElementsAre(0, 1, 2)));
    EXPECT_THAT(plan_batches(partitions, on_day(34)).batches, IsEmpty());
    EXPECT_THAT(plan_batches(partitions, on_day(34)).others, SizeIs(1));
}

TEST(BatchPlan, DominantPersonDoesNotBlockOthers) {
    std::vector<Partition> partitions{riders("440305", 1, 1, 30)};
    partitions[0].people[person(7)] = 100'000'000;
    const BatchPlan plan = plan_batches(partitions, on_day(2));
    EXPECT_THAT(piles_of(plan.batches), ElementsAre(ElementsAre(0)));
    EXPECT_THAT(plan.held_back, ElementsAre(std::pair(std::size_t{0}, person(7))));
    // Among more people it is no longer most of it.
    partitions.push_back(riders("440305", 2, 1, 200));
    EXPECT_THAT(plan_batches(partitions, on_day(3)).held_back, IsEmpty());
}

TEST(BatchPlan, DaysOfTwoYearsStayApart) {
    const Day new_year = day_from_civil({.year = 2027});
    std::vector<Partition> partitions{riders("440305", 1, 1, 12), riders("440305", 2, 11, 22)};
    partitions[0].day = new_year - 1;
    partitions[1].day = new_year;
    AnonymityRules rules = on_day(1);
    rules.today = new_year + 1;
    EXPECT_THAT(plan_batches(partitions, rules).batches, IsEmpty());
}

TEST(BatchPlan, ABusyDayIsCutIntoEqualParts) {
    const std::vector<Partition> partitions{
        {.region = "440305", .day = first_of_june, .records = 7, .people = {}},
        {.region = "440305", .day = first_of_june + 1, .records = 10'003, .people = {}},
        {.region = "440305", .day = first_of_june + 2, .records = 20'000, .people = {}},
    };
    const auto parts = split_group({"440305", {0, 1, 2}, {}}, partitions, 10'000);
    ASSERT_THAT(parts, SizeIs(4));
    std::vector<std::uint64_t> next(3);
    for (const auto& part : parts) {
        std::uint64_t records = 0;
        for (const Slice& slice : part) {
            EXPECT_EQ(slice.begin, next[slice.partition]);
            next[slice.partition] = slice.end;
            records += slice.end - slice.begin;
        }
        EXPECT_THAT(records, testing::AnyOf(7'502, 7'503));
    }
    EXPECT_THAT(next, ElementsAre(7, 10'003, 20'000));
}

TEST(BatchPlan, LargerRegionsGoFromDistrictToCountry) {
    EXPECT_EQ(parent_region("440305"), "440300");
    EXPECT_EQ(parent_region("440300"), "440000");
    EXPECT_EQ(parent_region("440000"), "CN");
    EXPECT_EQ(parent_region("110105"), "110000") << "Beijing is a city and a province";
    EXPECT_EQ(parent_region("US-NJ"), "US");
    EXPECT_EQ(parent_region("CN"), "");
}

// --- Anything may come in ---

struct AnyRide {
    std::string region;
    Day day = 0;
    UserId account;
    Amount micrograms = 0;
};

bool is_k_anonymous(const People& people, std::uint64_t min) {
    ledger::AnonymitySet crowd;
    for (const auto& [account, micrograms] : people) {
        crowd.add(micrograms);
    }
    return crowd.is_enough(min);
}

std::vector<Partition> piles_with(const std::vector<AnyRide>& rides) {
    std::map<std::pair<Day, std::string>, Partition> sorted;
    for (const AnyRide& ride : rides) {
        Partition& partition = sorted[{ride.day, ride.region}];
        partition.region = ride.region;
        partition.day = ride.day;
        partition.people[ride.account] += ride.micrograms;
        ++partition.records;
    }
    std::vector<Partition> partitions;
    for (auto& [place, partition] : sorted) {
        partitions.push_back(std::move(partition));
    }
    return partitions;
}

class RandomRides : public testing::TestWithParam<std::uint32_t> {
protected:
    std::mt19937 dice{GetParam()};
    int roll(int max) { return static_cast<int>(dice() % static_cast<unsigned>(max)) + 1; }

    // A few regions with few or many riders, of whom some ride very far.
    std::vector<AnyRide> rides() {
        const std::vector<std::string> regions{"440305", "440306", "440106", "450102"};
        std::vector<AnyRide> made;
        const int days = roll(40);
        for (const std::string& region : regions) {
            const int riders = roll(12);
            const int max = roll(6);
            for (int day = 1; day <= days; ++day) {
                for (int i = roll(max + 1) - 1; i > 0; --i) {
                    const Amount grams = roll(20) == 1 ? 50 : roll(4) - 1;
                    made.push_back({region, first_of_june + day, person(roll(riders)), grams});
                }
            }
        }
        return made;
    }
};

TEST_P(RandomRides, EachPartitionHasOneGroupAndEachBatchIsKAnonymous) {
    const std::vector<Partition> partitions = piles_with(rides());
    const AnonymityRules rules{
        .min = 4, .today = first_of_june + roll(80), .report_within_days = 31, .regions = {"440000"}
    };
    const BatchPlan plan = plan_batches(partitions, rules);
    std::vector<int> uses(partitions.size());
    for (const PartitionGroup& batch : plan.batches) {
        People people;
        Day last = 0;
        for (const std::size_t i : batch.partitions) {
            ++uses[i];
            last = std::max(last, partitions[i].day);
            EXPECT_TRUE(region_covers(batch.region, partitions[i].region));
            for (const auto& [account, micrograms] : partitions[i].people) {
                people[account] += plan.held_back.contains({i, account}) ? 0 : micrograms;
            }
        }
        EXPECT_TRUE(is_k_anonymous(people, rules.min));
        EXPECT_FALSE(rules.is_late(last));
    }
    // What waits would not be a crowd with any batch of its region, nor could another cut help.
    std::map<std::string, People> whole;
    for (const Partition& partition : partitions) {
        if (!rules.is_lost(partition.day)) {
            for (const auto& [account, micrograms] : partition.people) {
                whole[partition.region][account] += micrograms;
            }
        }
    }
    for (const PartitionGroup& other : plan.others) {
        for (const std::size_t i : other.partitions) {
            ++uses[i];
            EXPECT_TRUE(
                rules.is_lost(partitions[i].day) ||
                rules.is_late(partitions[other.partitions.back()].day) ||
                !is_k_anonymous(whole[other.region], rules.min)
            );
        }
    }
    for (const auto& [partition, account] : plan.held_back) {
        EXPECT_FALSE(is_k_anonymous(whole[partitions[partition].region], rules.min));
    }
    EXPECT_THAT(uses, testing::Each(1));
}

TEST_P(RandomRides, TheOrderOfTheRowsMakesNoDifference) {
    std::vector<Partition> partitions = piles_with(rides());
    const AnonymityRules rules{
        .min = 4, .today = first_of_june + roll(60), .report_within_days = 31, .regions = {"CN"}
    };
    const auto told = [&] {
        const BatchPlan plan = plan_batches(partitions, rules);
        std::vector<std::string> lines;
        for (const auto* groups : {&plan.batches, &plan.others}) {
            for (const PartitionGroup& group : *groups) {
                std::string line = groups == &plan.batches ? "sent " : "left ";
                for (const std::size_t i : group.partitions) {
                    line += fmt::format("{}/{} ", partitions[i].region, partitions[i].day);
                }
                lines.push_back(line + group.region);
            }
        }
        return lines;
    };
    const auto before = told();
    std::ranges::shuffle(partitions, dice);
    EXPECT_EQ(told(), before);
}

INSTANTIATE_TEST_SUITE_P(Seeded, RandomRides, testing::Range(1U, 301U));

}  // namespace
}  // namespace tanji::tools
