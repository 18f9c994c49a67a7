#include "ledger/carbon/points/points_book.h"
#include "ledger/carbon/points/sponsor_book.h"
#include "ledger/state/store/schema.h"
#include "ledger/verify/audit/invariants.h"
#include "tests/ledger/script.h"

#include <initializer_list>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

// What the scenarios in rules/77_shortfall_* cannot say: that leaves hide a shortfall, its
// invariants, and the upgrade from rules 4.
namespace tanji::ledger::test {
namespace {

void play_rows(Script& script, std::initializer_list<std::string_view> lines) {
    for (const std::string_view line : lines) {
        SCOPED_TRACE(line);
        script.line(line);
    }
}

// u1 has earned 1,000 points in B1, spent 600 of them in T1, and reserved 300 in T2 to T4.
void earn_and_spend(Script& script) {
    play_rows(
        script,
        {"use city.world",
         "given governors publish programme sz-points",
         "given mall offer mall.tea 100 sz-points",
         "given szmetro submit B1 giant E1 u1 750 g, E2 u1 250 g programme=sz-points",
         "given verico attest B1 accept",
         "given u1 reserve 6 mall.tea as T1",
         "given mall confirm T1",
         "given u1 reserve 1 mall.tea as T2",
         "given u1 reserve 1 mall.tea as T3",
         "given u1 reserve 1 mall.tea as T4"}
    );
}

// The moves and the numbers of private entries that each leaf from `first` on shows.
std::vector<std::string> public_shapes(World& world, LeafIndex first) {
    const auto count = [](const std::optional<CountRoot>& entries) {
        return entries ? entries->count : 0;
    };
    std::vector<std::string> shapes;
    for (LeafIndex index = first; index < world.view()->head().size; ++index) {
        const Leaf leaf = *read_leaf(world.leaf_text(index));
        std::string& shape = shapes.emplace_back(fmt::format(
            "{} {} {} {}",
            leaf.type,
            count(leaf.effects.lines),
            count(leaf.effects.allocations),
            count(leaf.effects.debts)
        ));
        for (const Move& move : leaf.effects.points) {
            shape += fmt::format(" {}>{}:{}", move.from, move.to, move.amount);
        }
    }
    return shapes;
}

// The shortfall of 650 ends in the middle of the last refund.
TEST(Shortfall, LeavesOfAwardsReleasesAndRefundsDoNotShowIt) {
    std::vector<std::vector<std::string>> shapes;
    for (const bool is_revoked : {false, true}) {
        Script script(5);
        earn_and_spend(script);
        if (is_revoked) {
            play_rows(
                script,
                {"given szmetro revoke B1 other records=0", "see u1 sz-points shortfall 650"}
            );
        }
        const LeafIndex first = script.world().view()->head().size;
        play_rows(
            script,
            {"given rideco award u1 50 sz-points",
             "given u1 release T2",
             "given mall confirm T3 40",
             "later 1 hours",
             "given mall refund T1 200 write_off",
             "given mall refund T1 400 write_off",
             is_revoked ? "see u1 sz-points available 260" : "see u1 sz-points available 1010"}
        );
        shapes.push_back(public_shapes(script.world(), first));
    }
    EXPECT_EQ(shapes[0].size(), 7U);
    EXPECT_EQ(shapes[0], shapes[1]);
}

TEST(Shortfall, AnErasureKeepsIt) {
    Script script(5);
    earn_and_spend(script);
    play_rows(
        script,
        {"given szmetro revoke B1 other records=0",
         R"j(given u1 as account.erase {"account":"$account(u1)","instruction":null})j",
         "drain",
         "see u1 sz-points shortfall 650",
         "szmetro revoke B1 other  ok revoked 250",
         "given szmetro award u1 1000 sz-points",
         "see u1 sz-points available 100 shortfall 0"}
    );
}

TEST(Shortfall, ARecountFindsOneThatDoesNotAddUp) {
    Script script(5);
    earn_and_spend(script);
    script.given("szmetro revoke B1 other");
    Store& store = script.world().store();
    const auto expect_found =
        [&]<typename Row>(const Bytes& key, Amount Row::* field, std::string_view what) {
            const Bytes before = *store.get(key);
            auto row = decoded<Row>(before);
            row.*field += 1;
            store.write({{key, encode(row)}});
            const auto violations = recount(store);
            ASSERT_FALSE(violations.empty()) << what;
            EXPECT_TRUE(violations.front().contains(what)) << violations.front();
            store.write({{key, before}});
        };
    const Bytes purse = schema::purse(script.account("u1").text(), "sz-points");
    const Month month = find_sponsor_months(store, "sz-points").front().month;
    expect_found(purse, &Purse::shortfall, "its shortfalls do not add up");
    expect_found(purse, &Purse::available, "both a shortfall and available points");
    expect_found(schema::points("sz-points"), &PointsSupply::shortfall, "sum of its buckets");
    expect_found(
        schema::sponsor_month("sz-points", "szmetro", month), &SponsorPoints::taken, "do not carry"
    );
    EXPECT_TRUE(recount(store).empty());
}

TEST(UpgradeToRules5, OlderBatchesAndTheirCorrectionsLeaveNoShortfall) {
    Script script(4);
    earn_and_spend(script);
    play_rows(
        script,
        {"given szmetro submit C1 giant E1 u1 150 g programme=sz-points replaces B1",
         "verico attest C1 accept  ok revoked 100",
         "given szmetro submit WAITS giant E3 u2 100 g programme=sz-points",
         "governors publish programme sz-points budgets=szmetro/1/1  command_malformed",
         R"(given governors as rules.activate {"rules":5,"block":null})",
         "see u1 sz-points available 0 held 300 shortfall 0   sz-points unbacked 500",
         // Lowered under rules 4 and restored under rules 5, the ride pays once.
         "given szmetro submit C2 giant E1 u1 750 g programme=sz-points replaces C1",
         "verico attest C2 accept  ok available 100",
         "szmetro revoke C2 other  ok revoked 100",
         "szmetro revoke B1 other  ok revoked 0",
         "see u1 sz-points shortfall 0   sz-points unbacked 900",
         // The rules of the attestation count.
         "given verico attest WAITS accept",
         "given u2 reserve 1 mall.tea",
         "szmetro revoke WAITS other  ok revoked 100",
         "see u2 sz-points shortfall 100   sz-points szmetro/2026-03 200:0:0:200:100"}
    );
    script.world().expect_replay_is_equal();
    script.world().expect_audit_agrees();
}

// Points that expired earlier were not counted, so they cover nothing.
TEST(UpgradeToRules5, OnlyLaterExpiriesAreLapsed) {
    Script script(4);
    play_rows(
        script,
        {"use city.world",
         "given governors publish programme sz-points validity_days=1",
         "given szmetro award u1 70 sz-points",
         "later 2 days",
         "given szmetro award u1 30 sz-points",
         R"(given governors as rules.activate {"rules":5,"block":null})",
         "later 2 days",
         "tick",
         "see u1 sz-points lapsed 30   sz-points expired 100"}
    );
}

}  // namespace
}  // namespace tanji::ledger::test
