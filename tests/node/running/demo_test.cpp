// What the keys of a demo with several nodes do.
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/state/execution/parsed_command.h"
#include "tests/node/running/running_cluster.h"
#include "tools/cmd/demo/alliance.h"
#include "tools/cmd/demo/console.h"
#include "tools/cmd/demo/data.h"
#include "tools/cmd/demo/history.h"
#include "tools/cmd/demo/nodes.h"

#include <map>
#include <set>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::node {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

class DemoOfFour : public testing::Test {
protected:
    DemoOfFour()
        : nodes_({.nodes = 4, .port = test::some_port(), .seed = 3, .keep = {}, .empty = true}) {
        nodes_.start_all();
        nodes_.add_tokens();
    }
    DemoNodes nodes_;
};

TEST_F(DemoOfFour, WorksWithOneStoppedNodeButNotWithTwo) {
    DemoKeys keys(nodes_, 3, std::nullopt);
    EXPECT_THAT(
        keys.press('2'), StartsWith("ev down: 3 of 4 up, still committing, still certifying; ")
    );
    EXPECT_THAT(nodes_line(nodes_), HasSubstr("ev :" + std::to_string(nodes_.port(1)) + " down"));
    EXPECT_EQ(keys.press('3'), "wallet down: 2 of 4 up, nothing commits, nothing certifies");
    EXPECT_THAT(
        keys.press('3'), StartsWith("wallet up: 3 of 4 up, still committing, still certifying; ")
    );
    EXPECT_EQ(keys.press('d'), "");  // there is no data
    EXPECT_EQ(keys.press('7'), "");
}

TEST_F(DemoOfFour, ANewLeaderIsElectedAndADuplicateTripIsRefused) {
    const TimeMs now = test::clock_ms();
    ASSERT_TRUE(seed_demo(nodes_.node(0).service(), nodes_.alliance(), 3, now));
    DemoKeys keys(nodes_, 3, now);
    const auto before = nodes_.leader(5'000);
    ASSERT_TRUE(before);
    EXPECT_THAT(keys.press('l'), HasSubstr("; " + nodes_.member(*before) + " follows"));
    EXPECT_NE(nodes_.leader(5'000), before);
    EXPECT_THAT(keys.press('d'), StartsWith("wallet reports metro's trip 1 again: activity_conf"));
    EXPECT_THAT(keys.press('d'), StartsWith("wallet reports metro's trip 2 again: activity_conf"));

    const std::string banner = demo_banner(nodes_, {}, true);
    EXPECT_THAT(banner, HasSubstr("Tanji demo: 4 nodes, 3 cosignatures certify."));
    EXPECT_THAT(banner, HasSubstr("\n\n  Open       http://"));
    EXPECT_THAT(banner, HasSubstr("[1-4] stop or start a node"));
}

// The ledger has half a year of life before anybody has started a node.
TEST(DemoHistory, HasAllDistrictsAndNothingWasRefused) {
    const TimeMs now = test::clock_ms();
    const DemoAlliance alliance = build_demo({
        .seed = 3,
        .nodes = 1,
        .time = now,
        .addresses = {"127.0.0.1:1"},
        .founded = demo_begin(now),
    });
    DemoPast past(alliance);
    const auto data = seed_past(past, alliance, 3, now);
    ASSERT_TRUE(data) << data.error().detail;
    EXPECT_LE(past.now_ms(), now);
    const auto view = past.view();
    std::set<std::string> regions;
    std::set<Day> days;
    std::uint64_t records = 0;
    find_batches(*view, {}, SIZE_MAX, [&](const CommandId&, const ledger::BatchRow& batch) {
        records += batch.count;
        if (batch.state == ledger::BatchState::issued) {
            const std::string submitted = view->leaf_text(batch.leaves.front()).value();
            regions.insert(submitted.substr(submitted.find(R"("region":)"), 17));
            days.insert(local_day(batch.issued_at / ms_per_s, 480));
        }
        return false;
    });
    EXPECT_GE(regions.size(), 9U);
    EXPECT_GE(days.size(), 45U);
    EXPECT_EQ(records, data->records);
    std::map<std::string, int> happened;
    for (LeafIndex leaf = 0; leaf < view->head().size; ++leaf) {
        const std::string text = view->leaf_text(leaf).value();
        EXPECT_EQ(text.find(R"("outcome":"refused")"), std::string::npos) << text;
        const std::size_t type = text.find(R"("type":")") + 8;
        ++happened[text.substr(type, text.find('"', type) - type)];
    }
    EXPECT_EQ(happened["activity.revoke"], 1);
    EXPECT_EQ(happened["credit.retire"], 5);
    EXPECT_EQ(happened["offer.publish"], 12);
}

}  // namespace
}  // namespace tanji::node
