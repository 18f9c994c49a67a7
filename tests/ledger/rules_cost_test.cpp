#include "ledger/base/rules.h"
#include "tests/ledger/script.h"

#include <algorithm>
#include <array>
#include <ctime>
#include <functional>
#include <optional>

#include <fmt/format.h>
#include <gtest/gtest.h>

// What the newest rules cost beside their predecessor, in alternating runs. These are measurements
// for an optimised build on a quiet machine: --gtest_also_run_disabled_tests.
namespace tanji::ledger::test {
namespace {

// The processor time that a new ledger needs for the blocks after the first `skipped`.
std::clock_t time_to_apply(const World& world, std::size_t skipped) {
    const auto store = make_memory_store();
    Ledger ledger(*store, [&](BlockIndex index) {
        return std::optional(world.blocks().at(index - 1));
    });
    std::clock_t spent = 0;
    for (std::size_t i = 0; i < world.blocks().size(); ++i) {
        const auto block = decode_block(world.blocks()[i], world.ledger_id());
        const std::clock_t before = std::clock();
        ledger.apply(*block).value();
        spent += i < skipped ? 0 : std::clock() - before;
    }
    return spent;
}

using Rows = std::function<void(Script&)>;

void compare_rules(const Rows& prepare, const Rows& timed) {
    constexpr std::size_t runs = 9;
    std::array scripts = {Script(newest_rules - 1), Script(newest_rules)};
    std::size_t skipped = 0;
    for (Script& script : scripts) {
        for (const char* line : {"crowd 20", "use city.world", "at 2026-03-02 10:00"}) {
            script.line(line);
        }
        script.world().thorough = false;
        script.given("governors publish programme sz-points");
        script.given("rideco open c1..c1000");
        prepare(script);
        skipped = script.world().blocks().size();
        timed(script);
    }
    std::array<std::clock_t, 2> least = {};
    for (std::size_t run = 0; run < 2 * runs; ++run) {
        const std::clock_t spent = time_to_apply(scripts.at(run % 2).world(), skipped);
        least.at(run % 2) = run < 2 ? spent : std::min(least.at(run % 2), spent);
    }
    fmt::print(
        "rules {}: {}, rules {}: {} clock ticks\n",
        newest_rules - 1,
        least[0],
        newest_rules,
        least[1]
    );
    EXPECT_LE(least[1] * 100, least[0] * 105);
}

TEST(RulesCost, DISABLED_Issuing) {
    constexpr int batches = 10;
    compare_rules(
        [](Script& script) {
            for (int i = 0; i < batches; ++i) {
                script.given(fmt::format(
                    "szmetro submit B{0} giant A{0} c1..c1000 7 g, B{0} c1..c1000 9 g days "
                    "programme=sz-points",
                    i
                ));
            }
        },
        [](Script& script) {
            for (int i = 0; i < batches; ++i) {
                script.given(fmt::format("verico attest B{} accept", i));
            }
        }
    );
}

TEST(RulesCost, DISABLED_Selling) {
    compare_rules(
        [](Script& script) {
            script.given("mall offer mall.tea 10 sz-points");
            script.given("szmetro award c1..c1000 100 sz-points");
        },
        [](Script& script) {
            script.given("c1..c1000 reserve 1 mall.tea as T1..T1000");
            script.given("mall confirm T1..T1000");
        }
    );
}

}  // namespace
}  // namespace tanji::ledger::test
