// What sales leave in the store behind the history horizon. rules/99_old_*.txt test the commands.
#include "ledger/history/sales_pruning.h"

#include "ledger/verify/audit/invariants.h"
#include "tests/ledger/script.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace tanji::ledger::test {
namespace {

class SalesPruning : public ::testing::Test {
protected:
    void open_shop(std::uint64_t rules) {
        script_.emplace(rules);
        run({"use city.world"});
        world().thorough = false;
        run({
            "given governors publish programme plain-points validity_days=3000",
            "given rideco award u1 9000 plain-points",
            "given mall offer mall.tea 100 plain-points",
        });
    }
    void set_horizon() {
        for (auto rules = world().ledger().head().rules + 1; rules <= 4; ++rules) {
            script_->given(
                fmt::format(R"(governors as rules.activate {{"rules":{},"block":null}})", rules)
            );
        }
        script_->given(R"(governors as history.set {"days":90})");
    }
    void run(std::initializer_list<std::string> lines) {
        for (const std::string& line : lines) {
            script_->line(line);
        }
    }
    void pass_horizon() {
        run({"later 91 days", "drain", "later 31 days", "drain"});
        EXPECT_EQ(recount(world().store()), std::vector<std::string>());
    }
    static std::string use_voucher(const std::string& name) {
        return R"x(given mall as voucher.use {"voucher":"$hash(voucher )x" + name + ")\"}";
    }
    // The rows whose keys begin with one of these letters.
    std::size_t rows(std::string_view letters) {
        auto all = dump(world().store());
        return std::erase_if(all, [&](const auto& row) { return letters.contains(row.first[0]); });
    }
    World& world() { return script_->world(); }

    std::optional<Script> script_;
};

TEST_F(SalesPruning, SalesOfEveryRulesVersionLeaveNoRow) {
    for (std::uint64_t rules = 1; rules <= 4; ++rules) {
        SCOPED_TRACE(rules);
        open_shop(rules);
        run({
            "given u1 reserve 1 mall.tea as T1..T4",
            "given mall confirm T1 voucher a",
            "given mall refund T1 30 write_off",
            "given mall confirm T2",
            "given mall refund T2 100 return",
            "given mall release T3",
            "u2 reserve 1 mall.tea as POOR     insufficient_points",
            "later 1 days",
            "given mall close mall.tea",
        });
        if (rules > 1) {
            run({R"x(given mall as redemption.unpaid {"redemption":"$id(T4)","points":"9","at":1})x"
            });
        }
        set_horizon();
        run({
            R"x(given u1 as voucher.ask {"redemption":"$id(T1)","box":"$public(b)","instruction":null})x",
            use_voucher("a"),
        });
        pass_horizon();
        EXPECT_EQ(rows("REzZJV!#~N"), 0U);
        for (const auto& [key, value] : dump(world().store())) {
            EXPECT_FALSE(key[0] == 'l' && is_prunable(read_leaf(value)->type)) << value;
            EXPECT_FALSE(key[0] == 'c' && is_prunable(decoded<CommandRow>(value).type));
            EXPECT_FALSE(key.starts_with("7voucher") || (rules != 3 && key.starts_with("7refus")));
            EXPECT_FALSE(key.starts_with(schema::all_due(schema::Due::sales)));
        }
        run(
            {R"x(given u2 as account.erase {"account":"$account(u2)","instruction":null})x", "drain"
            }
        );
        EXPECT_FALSE(
            world().store().get(schema::refused_command(user_named("u2").hex(), id_named("POOR")))
        );
        world().expect_audit_agrees();
    }
}

TEST_F(SalesPruning, AnErasedCustomersSaleIsPruned) {
    open_shop(4);
    set_horizon();
    run({
        "given u1 reserve 1 mall.tea as T1",
        "given mall confirm T1 voucher a",
        "u1 reserve 1 mall.nothing     offer_unknown",
        use_voucher("a"),
        "later 31 days",
        R"x(given u1 as account.erase {"account":"$account(u1)","instruction":null})x",
        "drain",
    });
    for (const auto& [key, value] : dump(world().store())) {
        EXPECT_FALSE(key.starts_with("7refus"));
    }
    pass_horizon();
    EXPECT_EQ(rows("REzZV!"), 0U);
    // The recount needs the sums that replace it.
    world().store().write({{schema::pruned_sales("mall.tea", "rideco"), std::nullopt}});
    EXPECT_FALSE(recount(world().store()).empty());
}

TEST_F(SalesPruning, ManyRefundsAndALongMonthTakeSeveralBlocks) {
    open_shop(4);
    set_horizon();
    run({
        "given u1 reserve 3 mall.tea as T1",
        "given mall confirm T1",
        "given mall refund T1 1 write_off as F1..F300",
        "later 40 days",
        (R"x(given mall as clearing.close {"programme":"plain-points","month":"2026-03",)x"
         R"x("members":["mall","rideco"],"owes":[{"points":"300","value":"3000000"},)x"
         R"x({"points":"300","value":"3000000"}],"rows":301,)x"
         R"x("digest":"$rows(plain-points/2026-03/mall+rideco)"} signed by mall+rideco)x"),
        "later 91 days",
    });
    std::size_t left = rows("E%");
    for (int block = 0; block < 400 && left > 0; ++block) {
        run({"later 1 seconds", "tick"});
        const std::size_t before = std::exchange(left, rows("E%"));
        EXPECT_LE(before - left, 250U);
        if (before != left) {
            EXPECT_EQ(recount(world().store()), std::vector<std::string>());
        }
    }
    EXPECT_EQ(rows("RE%#~"), 0U);
}

TEST_F(SalesPruning, ASaleWithAVoucherLeavesLessThanAHundredBytes) {
    open_shop(4);
    set_horizon();
    run(
        {"given szmetro award u2 100 plain-points",
         "given szmetro offer szmetro.ticket 1 plain-points"}
    );
    const auto bytes_after = [&](int first, int count) {
        for (int n = first; n < first + count; ++n) {
            run({
                fmt::format("given u2 reserve 1 szmetro.ticket as T{}", n),
                fmt::format("given szmetro confirm T{0} voucher v{0}", n),
                use_voucher(fmt::format("v{}", n)) + " signed by szmetro",
            });
        }
        run({"later 400 days"});
        pass_horizon();
        std::size_t bytes = 0;
        for (const auto& [key, value] : dump(world().store())) {
            // Without the head, the rows of the last blocks, and the programme's monthly totals.
            bytes += std::string_view("mb=").contains(key[0]) ? 0 : key.size() + value.size();
        }
        return bytes;
    };
    const std::size_t before = bytes_after(0, 1);
    EXPECT_EQ((bytes_after(1, 40) - before) / 40, 3 * Hash::length);
}

}  // namespace
}  // namespace tanji::ledger::test
