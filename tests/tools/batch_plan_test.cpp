#include "tools/cmd/tanji/import/batch_plan.h"

#include <algorithm>

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

const Day first_of_june = day_from_civil({.year = 2026, .month = 6, .day = 1});

// Rides that begin and end on a day that is counted from 1 June.
Partition day_of_rides(int day, std::uint64_t records = 1) {
    const Day end = first_of_june + day - 1;
    return {.region = "440305", .day = end, .records = records, .end = end};
}

// Reports are taken for 31 days.
ReportingDeadline on_day(int day) {
    return {.today = first_of_june + day - 1, .report_within_days = 31};
}

std::vector<std::vector<std::size_t>> piles_of(const std::vector<PartitionGroup>& groups) {
    std::vector<std::vector<std::size_t>> partitions;
    std::ranges::transform(groups, std::back_inserter(partitions), &PartitionGroup::partitions);
    return partitions;
}

TEST(BatchPlan, ABatchEndsWithItsMonthAndDistrict) {
    std::vector<Partition> partitions;
    for (const auto& [start, end] : {std::pair(29, 29), {30, 30}, {30, 31}, {31, 31}, {31, 31}}) {
        partitions.push_back(day_of_rides(start));
        partitions.back().end = first_of_june + end - 1;
    }
    partitions.back().region = "440306";
    const std::vector<std::vector<std::size_t>> batches = {{0, 1}, {2, 3}, {4}};
    EXPECT_EQ(piles_of(plan_by_month(partitions, on_day(33), 100).batches), batches);
}

TEST(BatchPlan, DaysJoinUntilTheBatchIsFull) {
    const std::vector<Partition> partitions{
        day_of_rides(1, 60), day_of_rides(2, 40), day_of_rides(3, 1)
    };
    const BatchPlan plan = plan_by_month(partitions, on_day(4), 100);
    EXPECT_THAT(piles_of(plan.batches), ElementsAre(ElementsAre(0, 1), ElementsAre(2)));
    EXPECT_THAT(plan.late, IsEmpty());
}

TEST(BatchPlan, OldDaysGoWithNewerOnesOrNotAtAll) {
    // 3 July: the 1st and 2nd of June are too old by themselves.
    const std::vector<Partition> partitions{day_of_rides(1), day_of_rides(2), day_of_rides(3)};
    const BatchPlan plan = plan_by_month(partitions, on_day(33), 100);
    EXPECT_THAT(piles_of(plan.batches), ElementsAre(ElementsAre(0, 1, 2)));
    const BatchPlan later = plan_by_month(partitions, on_day(34), 100);
    EXPECT_THAT(later.batches, IsEmpty());
    EXPECT_THAT(later.late, ElementsAre(0, 1, 2));
}

TEST(BatchPlan, ALateDayJoinsNoDayOfTheNextYear) {
    constexpr int new_years_eve = 214;
    const std::vector<Partition> partitions{
        day_of_rides(new_years_eve), day_of_rides(new_years_eve + 20)
    };
    const BatchPlan plan = plan_by_month(partitions, on_day(new_years_eve + 40), 100);
    EXPECT_THAT(piles_of(plan.batches), ElementsAre(ElementsAre(1)));
    EXPECT_THAT(plan.late, ElementsAre(0));
}

TEST(BatchPlan, ABusyDayIsCutIntoEqualParts) {
    const std::vector<Partition> partitions{
        day_of_rides(1, 7), day_of_rides(2, 10'003), day_of_rides(3, 20'000)
    };
    const auto parts = split_group({"440305", {0, 1, 2}}, partitions, 10'000);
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

}  // namespace
}  // namespace tanji::tools
