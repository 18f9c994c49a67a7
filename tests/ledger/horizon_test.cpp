#include "ledger/history/horizon.h"

#include "ledger/carbon/activities/figures.h"
#include "ledger/verify/audit/invariants.h"
#include "tests/ledger/script.h"

#include <algorithm>

#include <fmt/format.h>
#include <gtest/gtest.h>

// What the sweep of the history horizon leaves in the store. Its refusals are in rules/29_*.txt.
namespace tanji::ledger::test {
namespace {

class PrunedCity {
public:
    explicit PrunedCity(
        std::uint64_t rules = 4, std::string_view crowd = "crowd 1", int correction_days = 30
    )
        : script(rules) {
        const std::string scheme = fmt::format("scheme sz-ph correction_days {}", correction_days);
        run({crowd, "use city.world", scheme, "at 2026-03-03 20:00"});
    }

    void run(std::initializer_list<std::string_view> lines) {
        for (const std::string_view line : lines) {
            script.line(line);
        }
    }
    void decide() { script.given(R"(governors as history.set {"days":90})"); }
    void erase(std::string_view who) {
        script.given(fmt::format(
            R"json({0} as account.erase {{"account":"$account({0})","instruction":null}})json", who
        ));
    }
    // One block of the sweep.
    void step() {
        script.world().now += pruning_pause_ms;
        script.world().tick();
    }
    Store& store() { return script.world().store(); }
    std::size_t rows(ByteView prefix) {
        std::size_t count = 0;
        store().scan(prefix, schema::end_of(prefix), [&](ByteView, ByteView) {
            return ++count > 0;
        });
        return count;
    }
    bool has_text_of(std::string_view who) {
        const std::string account = script.account(who).text();
        return std::ranges::any_of(dump(store()), [&](const auto& row) {
            return ByteView("Lx7").contains(row.first.front()) && row.second.contains(account);
        });
    }
    // Returns the leaf that issues 600 allocations.
    LeafIndex issue_large_batch() {
        script.world().thorough = false;
        run({"given rideco open c1..c600", "given szmetro submit B1 giant G c1..c600 10"});
        return script.given("verico attest B1 accept").leaf;
    }
    void expect_no_rides() {
        for (const ByteView table : {"L", "x", "X", "y", "A", "r", "e", "7unlisted", "7prune-"}) {
            EXPECT_EQ(rows(table), 0U) << table;
        }
        EXPECT_EQ(recount(store()), std::vector<std::string>());
    }

    Script script;
};

TEST(Horizon, AnIdleLedgerPrunesByItsOwnTimer) {
    PrunedCity city;
    city.decide();
    city.run({
        "given szmetro submit B1 ride G1 u1 10000 m, G2 u2 1 m, G3 p1 10000 m, G1 q1 5 m",
        "given szmetro submit B2 ride G4 u1 10000 m",
        "later 2 days",
        "given verico attest B1 accept",
        "given szmetro revoke B1 other records=2 free",
    });
    World& world = city.script.world();
    for (const TimeMs end = world.now + 155 * ms_per_day; world.now < end;) {
        world.now = world.ledger().next_due().value();
        world.tick();
    }
    city.expect_no_rides();
    EXPECT_LT(world.blocks().size(), 200U);
    EXPECT_EQ(horizon_of(city.store()).cursor, world.view()->head().size);
    EXPECT_EQ(find_later_flags(city.store(), id_named("B1")), Bytes("\0\0\3\0", 4));
    EXPECT_EQ(find_pruned_batch(city.store(), id_named("B1"))->grams, 467);
    const BatchRow batch = *find_batch(city.store(), id_named("B1"));
    EXPECT_TRUE(world.view()->block(1) && world.view()->block(batch.block));
    EXPECT_FALSE(world.view()->block(batch.block - 1));
    EXPECT_FALSE(world.view()->records(batch));
}

TEST(Horizon, ALargeLeafOfAnyRulesTakesSeveralBlocks) {
    for (const std::uint64_t rules : {2U, 4U}) {
        PrunedCity city(rules);
        const LeafIndex issued = city.issue_large_batch();
        for (std::uint64_t next = rules + 1; next <= 4; ++next) {
            city.script.given(
                fmt::format(R"(governors as rules.activate {{"rules":{},"block":null}})", next)
            );
        }
        city.decide();
        city.run({"later 100 days"});
        for (int blocks = 0; city.rows("A") > 0; ++blocks) {
            ASSERT_LT(blocks, 100);
            const std::size_t before = city.rows("y") + 3 * city.rows("A");
            city.step();
            EXPECT_LE(before - city.rows("y") - 3 * city.rows("A"), 83U);
            const auto view = city.script.world().view();
            const std::size_t lines = horizon_of(*view).cursor > issued ? 0 : 1;
            EXPECT_EQ(view->lines(issued).size(), 600 * lines);
            for (const std::string_view who : {"c1", "c2", "c3", "c4"}) {
                EXPECT_EQ(view->history(city.script.account(who).text(), {}, 9).size(), lines);
            }
        }
        city.expect_no_rides();
        EXPECT_EQ(city.rows("*"), 600U);
        EXPECT_EQ(find_pruned_batch(city.store(), id_named("B1"))->grams, 6'000);
    }
}

TEST(Horizon, ErasureWorksInEveryBlockOfTheSweep) {
    PrunedCity city;
    city.issue_large_batch();
    city.decide();
    city.run({"later 100 days"});
    std::size_t erased = 0;
    while (city.rows("x") > 0) {
        ASSERT_LT(erased, 100U);
        const std::string who = fmt::format("c{}", ++erased);
        city.erase(who);
        city.step();
        EXPECT_FALSE(city.has_text_of(who)) << who;
    }
    city.expect_no_rides();
    EXPECT_EQ(city.rows("*"), 600 - erased);
    EXPECT_EQ(find_pruned_batch(city.store(), id_named("B1"))->grams, 6'000);
}

TEST(Horizon, NoAccountStaysInAListThatErasureCannotFind) {
    PrunedCity city(4, "crowd 5");
    city.decide();
    city.run(
        {"given szmetro submit B1 ride G1 u1 10000 m, G2 u2 1 m",
         "later 2 days",
         "given verico attest B1 accept"}
    );
    EXPECT_TRUE(city.has_text_of("u2"));
    city.erase("u2");
    city.step();
    EXPECT_FALSE(city.has_text_of("u2"));
    const FigureCell cell = find_batch_figure(city.store(), id_named("B1"))->cell;
    EXPECT_EQ(find_gap(city.store(), cell).fresh.size(), 1U);
    city.run({"later 100 days", "drain"});
    EXPECT_TRUE(find_gap(city.store(), cell).fresh.empty());
    city.expect_no_rides();
}

TEST(Horizon, IntervalsAndCapsStayUntilTheirYearIsRefused) {
    PrunedCity city;
    city.decide();
    city.run({
        "given governors publish solar version=2 report_within=366",
        ("given utility submit M1 solar H1 u1 9 1 2026-03-02, H2 u1 9 1 2026-03-02, H3 u2 9 1 "
         "2026-03-02"),
        "given verico attest M1 accept",
        "given utility revoke M1 other records=2 free",
        "at 2026-12-29 23:00",
        "given rideco open a1",
        "at 2027-01-02 09:00",
        "given utility submit M2 solar H4 u1 9 1 2027-01-01",
        "given verico attest M2 accept",
        "at 2027-03-30 09:00",
        "drain",
        ("utility submit M3 solar methodology=solar@2 H1 u1 9 1 2026-03-02, H5 u1 9 1 2026-03-02, "
         "H1 u1 9 1 2026-12-20  "
         "ok conflict 1 capped 1 counted 1"),
        "at 2027-04-03 09:00",
        "drain",
        ("utility submit M4 solar methodology=solar@2 H1 u1 9 1 2026-03-02, H1 u1 9 1 2026-12-21  "
         "period_too_old"),
        "verico attest M3 reject  ok",
    });
    EXPECT_EQ(city.rows(schema::all_intervals), 1U);
    EXPECT_EQ(city.rows(schema::all_windows), 1U);
    city.run({"at 2028-01-02 09:00", "given rideco open a2", "later 100 days", "drain"});
    EXPECT_EQ(city.rows("i") + city.rows("w") + city.rows(schema::all_known_intervals()), 0U);
}

TEST(Horizon, ABatchKeepsItsAllocationsUntilItCanNoLongerBeCorrected) {
    PrunedCity city(4, "crowd 1", 200);
    city.decide();
    city.run({
        "given szmetro submit B1 giant G1 u1 100",
        "given verico attest B1 accept",
        "later 100 days",
        "drain",
        "later 99 days",
        "drain",
        "see u1 allocations 1 lines 0",
        "later 3 days",
        "drain",
        "see u1 allocations 0 pruned 100",
    });
}

TEST(Horizon, ABatchThatWaitsBehindTheHorizonCanStillBeDecided) {
    PrunedCity city;
    city.decide();
    city.run({
        "given governors publish giant version=2 attest_within=200",
        "given szmetro submit B1 giant G1 u1 100 methodology=giant@2",
        "given szmetro submit B2 giant G2 u1 20 methodology=giant@2",
        "given szmetro submit B3 giant G3 u1 3 methodology=giant@2",
        "later 100 days",
        "drain",
    });
    EXPECT_EQ(city.rows(schema::all_events), 0U);
    city.run({
        "verico attest B1 accept  ok grams 100",
        "verico attest B2 reject  ok",
        "later 60 days",
        "drain",
        "see u1 allocations 1 lines 1",
        "later 60 days",
        "drain",
        "see B3 state lapsed   u1 pruned 100",
        "later 100 days",
        "drain",
    });
    city.expect_no_rides();
}

}  // namespace
}  // namespace tanji::ledger::test
