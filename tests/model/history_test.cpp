#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/state/execution/command_outcome.h"
#include "tests/model/city.h"
#include "tests/model/generator.h"
#include "tests/model/orders.h"
#include "tests/model/target.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <gtest/gtest.h>

// After any commands, the history of every account must add up to its balances. An erasure removes
// the earlier lines and keeps the balances, so that such a history need not begin at 0.
namespace tanji::model {
namespace {

constexpr std::uint64_t commands_of_a_history = 500;

using Balances = std::map<std::string, Amount>;  // by unit

// The account's balances, read directly.
Balances balances_of(const ledger::View& view, const std::string& account) {
    Balances balances;
    for (const auto& [unit, holding] : find_holdings(view, account)) {
        balances[unit] = holding.held;
    }
    for (const auto& [unit, purse] : find_purses(view, account)) {
        balances[unit] = purse.available - purse.shortfall;
    }
    std::erase_if(balances, [](const auto& each) { return each.second == 0; });
    return balances;
}

std::vector<std::string> all_accounts(const Books& books) {
    std::vector<std::string> accounts;
    for (const auto& [name, state] : books.accounts) {
        accounts.push_back(account_text(name));
    }
    for (const auto& [name, member] : books.members) {
        accounts.push_back(name);
    }
    return accounts;
}

// The oldest line first.
std::vector<ledger::View::HistoryLine> whole_history(
    const ledger::View& view, const std::string& account, std::size_t page_size
) {
    std::vector<ledger::View::HistoryLine> lines;
    std::optional<std::pair<LeafIndex, std::uint32_t>> before;
    while (true) {
        const auto page = view.history(account, before, page_size);
        if (page.empty()) {
            std::ranges::reverse(lines);
            return lines;
        }
        lines.insert(lines.end(), page.begin(), page.end());
        before = {page.back().leaf, page.back().line};
    }
}

// Plays blocks, and then checks each history from the oldest line on. Each balance must be the
// previous one plus the change by the line.
class Walk {
public:
    void play(std::uint64_t seed) {
        Model model;
        Generator generator(seed, model);
        Target target;
        std::map<std::string, Balances> erased;  // what the lines that are gone added up to
        for (std::uint64_t played = 0; played < commands_of_a_history;) {
            const Generator::Block block = generator.next();
            target.apply(block.at, block.acts);
            played += block.expected.size();
            for (const auto& [name, state] : model.books().accounts) {
                if (state.erasure_due) {
                    add_lines(*target.view(), account_text(name), state.erased_leaf, erased);
                }
            }
        }
        target.apply(model.books().now, {});  // carries out the last requests
        for (const std::string& name : all_accounts(model.books())) {
            check(*target.view(), name, 1 + seed, erased[name]);
        }
    }

    const std::set<std::string>& seen() const { return seen_; }

private:
    static void add_lines(
        const ledger::View& view,
        const std::string& account,
        LeafIndex before,
        std::map<std::string, Balances>& sums
    ) {
        for (const auto& each : whole_history(view, account, 100)) {
            if (each.leaf < before) {
                const ledger::Line line = ledger::read_line(each.text).value();
                sums[account][line.unit] += ledger::change_of_balance(line, account);
            }
        }
    }

    void check(
        const ledger::View& view, const std::string& account, std::size_t page_size, Balances sums
    ) {
        if (std::ranges::any_of(sums, [](const auto& each) { return each.second != 0; })) {
            seen_.insert("a balance outlives an erasure");
        }
        for (const auto& each : whole_history(view, account, page_size)) {
            SCOPED_TRACE(fmt::format("{} leaf {}: {}", account, each.leaf, each.text));
            const auto line = ledger::read_line(each.text);
            ASSERT_TRUE(line);
            Amount& sum = sums[line->unit];
            const Amount before = sum;
            sum += ledger::change_of_balance(*line, account);
            ASSERT_EQ(each.balance, sum);
            // A correction's loss of grams is listed before its gain.
            if (!ledger::is_class_unit(line->unit) && sum < std::min<Amount>(before, 0)) {
                ASSERT_EQ(line->to, "revoked") << "only a revocation leaves a shortfall";
                seen_.insert("a shortfall");
            }
            seen_.insert(line->from + ">" + line->to);
        }
        std::erase_if(sums, [](const auto& each) { return each.second == 0; });
        EXPECT_EQ(sums, balances_of(view, account)) << account;
    }

    std::set<std::string> seen_;
};

TEST(History, AmountsSumToTheBalanceOfEveryAccountAndUnit) {
    // Every way in which grams and points can move. There are seeds until all were used.
    const std::set<std::string> expected = {
        "issued>held",
        "held>held",
        "held>retired",
        "held>reversed",
        "awarded>pending",
        "awarded>available",
        "pending>available",
        "pending>revoked",
        "available>revoked",
        "pending>expired",
        "available>expired",
        "available>held",
        "held>available",
        "held>expired",
        "held>redeemed",
        "redeemed>available",
        "a shortfall",
        "a balance outlives an erasure",
    };
    Walk walk;
    for (std::uint64_t seed = 1; seed <= 30 && !::testing::Test::HasFailure(); ++seed) {
        if (seed > 4 && walk.seen() == expected) {
            break;
        }
        SCOPED_TRACE("seed " + std::to_string(seed));
        walk.play(seed);
    }
    EXPECT_EQ(walk.seen(), expected);
}

}  // namespace
}  // namespace tanji::model
