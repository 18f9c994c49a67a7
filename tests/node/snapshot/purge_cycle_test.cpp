// One node's snapshots and purges, hour by hour. The ledger makes one block an hour, so a block's
// number is also its hour.

#include "node/snapshot/purge_cycle.h"

#include "ledger/erasure/erased_history.h"
#include "ledger/erasure/erasure.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::node {
namespace {

constexpr TimeMs cycle_hour_ms = ms_per_day / 24;

// A snapshot takes two hours and a purge six. An outage loses both.
struct CyclingNode {
    PurgeCycle cycle = {.is_large = true};
    std::function<bool(BlockIndex day)> has_erasure = [](BlockIndex) { return true; };
    std::set<BlockIndex> hours_down;
    bool shares_new_snapshots = true;

    std::vector<BlockIndex> snapshot_days;
    std::vector<BlockIndex> purge_days;
    bool was_late = false;

    std::unique_ptr<ledger::Store> state = ledger::make_memory_store();
    std::vector<SnapshotPoint> kept = {{.block = 1, .time = 0, .is_certified = true}};
    SnapshotPoint newest = kept.front();
    BlockIndex hour = 1;
    BlockIndex applied = 1;
    BlockIndex gone = 0;
    std::uint8_t requests = 0;
    int hours_worked = 0;

    void apply() {
        ++applied;
        ledger::Head head;
        head.time = static_cast<TimeMs>(applied) * cycle_hour_ms;
        const SnapshotOccasion occasion = {
            .is_requested = applied % 24 == 0 && requests > 0, .begins_day = applied % 24 == 0
        };
        if (occasion.is_requested) {
            --requests;
        }
        if (applied % 24 == 2 && has_erasure(applied / 24)) {
            requests = 2;
            state->write({{ledger::schema::erased_day(head.time / ms_per_day), encode(applied)}});
        }
        state->write({
            {ledger::schema::head(), encode(head)},
            {ledger::schema::erased_snapshots(), encode(requests)},
        });
        if (cycle.writes(*state, occasion, {&newest, 1})) {
            newest = {.block = applied, .time = head.time, .is_certified = true};
            hours_worked = 0;
        }
    }

    void work(TimeMs now) {
        if (newest.block > kept.front().block) {
            if (++hours_worked == 2) {
                newest.is_shared = shares_new_snapshots;
                kept = {newest, kept.front()};
                snapshot_days.push_back(newest.block / 24);
                hours_worked = 0;
            }
            return;
        }
        const BlockIndex cutoff = cycle.cutoff(*state, kept, now);
        std::erase_if(kept, [&](const SnapshotPoint& each) { return each.block <= cutoff; });
        const BlockIndex purged =
            shares_new_snapshots ? ledger::erased_until(*state, kept.back().block - 1) : cutoff;
        if (purged > gone && ++hours_worked == 6) {
            gone = purged;
            purge_days.push_back(hour / 24);
            hours_worked = 0;
        }
    }

    void run_until_day(BlockIndex day) {
        for (; hour < 24 * day; ++hour) {
            const TimeMs now = static_cast<TimeMs>(hour) * cycle_hour_ms;
            const auto since = ledger::erased_since(*state, gone + 1);
            was_late = was_late || (since && now >= *since + ledger::erased_within_ms);
            if (hours_down.contains(hour)) {
                newest = kept.front();
                hours_worked = 0;
                continue;
            }
            while (applied < hour) {
                apply();
            }
            work(now);
        }
    }
};

TEST(PurgeCycle, DailyErasuresCostOneSnapshotAndOnePurgeInFourDays) {
    CyclingNode node;
    node.run_until_day(16);
    EXPECT_THAT(node.snapshot_days, testing::ElementsAre(4, 8, 12));
    EXPECT_THAT(node.purge_days, testing::ElementsAre(5, 9, 13));
    EXPECT_FALSE(node.cycle.writes(*node.state, {.is_regular = true}, {}));
}

TEST(PurgeCycle, IsNotInForceForASmallOrLoneNodeOrAfterAFailure) {
    for (const PurgeCycle cycle :
         {PurgeCycle{},
          {.is_large = true, .is_alone = true},
          {.is_large = true, .may_decline = false}}) {
        CyclingNode node;
        node.cycle = cycle;
        node.run_until_day(10);
        EXPECT_EQ(node.snapshot_days.size(), 9U);
        EXPECT_FALSE(node.was_late);
    }
}

// After it the ledger asks no more, so nothing else would purge the erased data.
TEST(PurgeCycle, TheLastRequestIsMet) {
    CyclingNode node;
    node.has_erasure = [](BlockIndex day) { return day == 0; };
    node.run_until_day(10);
    EXPECT_THAT(node.snapshot_days, testing::ElementsAre(2));
    EXPECT_THAT(node.purge_days, testing::ElementsAre(3));
}

TEST(PurgeCycle, ALoneNodeKeepsTheBlocksAfterTheMajoritysSnapshot) {
    CyclingNode majority;
    CyclingNode lone;
    lone.shares_new_snapshots = false;
    for (BlockIndex day = 1; day < 16; ++day) {
        majority.run_until_day(day);
        lone.run_until_day(day);
        EXPECT_LT(lone.gone, majority.kept.back().block) << day;
    }
    EXPECT_THAT(lone.snapshot_days, testing::IsSupersetOf({4U, 5U, 6U, 7U}));
    EXPECT_FALSE(lone.was_late);
}

TEST(PurgeCycle, AnUncertifiedSnapshotReplacesNothing) {
    CyclingNode node;
    node.run_until_day(5);
    node.kept.front().is_certified = false;
    EXPECT_EQ(node.cycle.cutoff(*node.state, node.kept, 9 * ms_per_day), 0U);
}

void expect_no_late_erasure(const std::set<BlockIndex>& hours_down) {
    for (const bool is_large : {false, true}) {
        for (const BlockIndex only_day : {0U, 2U, 3U, 4U, 5U}) {  // 0: every day
            CyclingNode node;
            node.cycle.is_large = is_large;
            node.has_erasure = [=](BlockIndex day) { return only_day == 0 || day == only_day; };
            node.hours_down = hours_down;
            node.run_until_day(13);
            EXPECT_FALSE(node.was_late) << "large: " << is_large << ", day " << only_day
                                        << ", down from hour " << *hours_down.begin();
        }
    }
}

TEST(PurgeCycle, RestartsDuringTwoSnapshotsMakeNoErasureLate) {
    for (BlockIndex day = 3; day < 9; ++day) {
        expect_no_late_erasure({(24 * day) + 1, (24 * day) + 25});
    }
}

TEST(PurgeCycle, AnOutageOfADayMakesNoErasureLate) {
    for (BlockIndex from = 73; from < 200; from += 4) {
        std::set<BlockIndex> hours;
        while (hours.size() < 24) {
            hours.insert(from + hours.size());
        }
        expect_no_late_erasure(hours);
    }
}

}  // namespace
}  // namespace tanji::node
