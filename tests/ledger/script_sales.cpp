// Pickup codes, sales and clearing months.
#include "ledger/base/crypto.h"
#include "ledger/carbon/points/clearing.h"
#include "ledger/carbon/points/sale.h"
#include "ledger/history/sales_pruning.h"
#include "ledger/state/execution/parsed_command.h"
#include "tests/ledger/script.h"
#include "tests/ledger/script_text.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace tanji::ledger::test {
namespace {

PickupSecret secret_named(const std::string& word) {
    return *PickupSecret::from(sha256(word).view().substr(0, PickupSecret::length));
}

// PROGRAMME/2026-03/FIRST+SECOND
ClearingPair pair_named(const std::string& name) {
    const auto parts = parts_of(name, '/');
    const auto members = parts_of(parts.at(2), '+');
    const auto day = parse_date(parts.at(1) + "-01");
    return {
        .programme = parts.at(0),
        .month = Month{day->year} * 12 + day->month - 1,
        .first = members.at(0),
        .second = members.at(1),
    };
}

std::string owes_text(const Owes& owes) {
    return fmt::format("{}:{}", owes.points, owes.value);
}

}  // namespace

// `$pickup(T1 word)` is the commitment of the redemption T1 to the secret that `$secret(word)`
// shows. `$rows(PROGRAMME/2026-03/A+B)` is the digest over the rows of a clearing month.
std::string Script::filling_of_sale(const std::string& what, const std::string& name) const {
    if (what == "secret") {
        return secret_named(name).hex();
    }
    if (what == "pickup") {
        const Words words = words_of(name);
        return pickup_commitment(id_named(words.at(0)), secret_named(words.at(1))).hex();
    }
    const auto month = find_clearing_month(*world_.view(), pair_named(name));
    return month.value_or(ClearingMonth{}).digest.hex();
}

// `rows` has kind, redemption's points and what others owe, the newest first.
Script::Facts Script::view_of_sales(const std::string& merchant) const {
    std::vector<std::string> rows;
    for (const auto& [leaf, sale] : find_sales(*world_.view(), merchant, std::nullopt, 100)) {
        rows.push_back(fmt::format("{}:{}:{}", name_of(sale.kind), sale.points, sale.owed));
    }
    return {
        {"count", std::to_string(rows.size())},
        {"rows", rows.empty() ? "none" : fmt::format("{}", fmt::join(rows, "+"))},
    };
}

Script::Facts Script::view_of_month(const std::string& name) const {
    const ClearingPair pair = pair_named(name);
    const auto found = find_clearing_month(*world_.view(), pair);
    if (!found) {
        return {{"rows", "none"}};
    }
    const auto rows = find_clearing_rows(*world_.view(), pair, 1, 1'000);
    Hash digest;
    for (const std::string& row : rows) {
        digest = sha256(digest.view(), row);
    }
    if (!are_rows_pruned(*world_.view(), *found)) {
        EXPECT_EQ(digest, found->digest);
        EXPECT_EQ(rows.size(), found->rows);
    }
    return {
        {"stored", std::to_string(rows.size())},
        {"rows", std::to_string(found->rows)},
        {"first", owes_text(found->first_owes)},
        {"second", owes_text(found->second_owes)},
        {"closed",
         !found->is_closed() ? "no"
         : found->one_sided  ? "alone"
                             : "yes"},
        {"paid", std::to_string(found->paid)},
    };
}

}  // namespace tanji::ledger::test
