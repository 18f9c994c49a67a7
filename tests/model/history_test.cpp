#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/state/execution/command_outcome.h"
#include "tests/model/city.h"
#include "tests/model/generator.h"
#include "tests/model/orders.h"
#include "tests/model/target.h"

#include <set>

#include <gtest/gtest.h>

// After any commands, the history of every account must add up to its balances.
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
        balances[unit] = purse.available;
    }
    std::erase_if(balances, [](const auto& each) { return each.second == 0; });
    return balances;
}

// Reads the history in pages and checks it from the oldest line on. Each balance must be the
// previous one plus the change by the line.
class Walk {
public:
    void account(const ledger::View& view, const std::string& account, std::size_t page_size) {
        std::vector<ledger::View::HistoryLine> lines;
        std::optional<std::pair<LeafIndex, std::uint32_t>> before;
        while (true) {
            const auto page = view.history(account, before, page_size);
            if (page.empty()) {
                break;
            }
            lines.insert(lines.end(), page.begin(), page.end());
            before = {page.back().leaf, page.back().line};
        }
        Balances sums;
        for (auto each = lines.rbegin(); each != lines.rend(); ++each) {
            const auto line = ledger::read_line(each->text);
            ASSERT_TRUE(line) << each->text;
            Amount& sum = sums[line->unit];
            sum += ledger::change_of_balance(*line, account);
            ASSERT_EQ(each->balance, sum)
                << account << " leaf " << each->leaf << ": " << each->text;
            ASSERT_GE(sum, 0) << account << " leaf " << each->leaf << ": " << each->text;
            moves_.insert(line->from + ">" + line->to);
        }
        std::erase_if(sums, [](const auto& each) { return each.second == 0; });
        EXPECT_EQ(sums, balances_of(view, account)) << account;
    }

    const std::set<std::string>& moves() const { return moves_; }

private:
    std::set<std::string> moves_;
};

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
    };
    const Under rules(2);  // the sums above know no shortfalls
    Walk walk;
    for (std::uint64_t seed = 1; seed <= 30 && !::testing::Test::HasFailure(); ++seed) {
        if (seed > 4 && walk.moves() == expected) {
            break;
        }
        SCOPED_TRACE("seed " + std::to_string(seed));
        Model model;
        Generator generator(seed, model);
        Target target;
        for (std::uint64_t played = 0; played < commands_of_a_history;) {
            const Generator::Block block = generator.next();
            target.apply(block.at, block.acts);
            played += block.expected.size();
        }
        for (const std::string& account : all_accounts(model.books())) {
            walk.account(*target.view(), account, 1 + seed);
        }
    }
    EXPECT_EQ(walk.moves(), expected);
}

}  // namespace
}  // namespace tanji::model
