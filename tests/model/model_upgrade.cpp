// The model's steps to later rules, and the sweep that books what waited for a crowd under rules 3.
// A city of rules 2 passes through rules 3 in one block that has no other command.
#include "tests/ledger/world.h"
#include "tests/model/city.h"
#include "tests/model/model.h"

#include <algorithm>
#include <utility>

namespace tanji::model {

std::string Model::activate(const Signers& signers, const ActivateRules& act) {
    const std::set<std::string> voters = governors_of(signers);
    if (voters.empty()) {
        return "signatures_insufficient";
    }
    if (act.rules != books_.rules + 1) {
        return "rules_not_next";
    }
    books_.rules_votes.insert(voters.begin(), voters.end());
    books_.rules_change |=
        books_.rules_votes.size() >= books_.needed(books_.thresholds.at("rules"));
    if (books_.rules_change && act.rules == 7) {  // the vote has a block of its own
        for (auto& [name, account] : books_.accounts) {
            KeyHistory& keys = account.keys;
            const TimeMs before = keys.frozen_until();
            keys.begin_rules_7();
            reach(
                keys.is_disputed() ? "dispute_loses_its_end" : "freeze_loses_its_end",
                keys.frozen_until() != before
            );
        }
    }
    return "ok";
}

void Model::begin_next_rules() {
    if (!std::exchange(books_.rules_change, false)) {
        return;
    }
    books_.rules_votes.clear();
    if (++books_.rules == 3) {
        for (auto& [name, batch] : books_.batches) {
            batch.correction_days =
                books_.schemes.at(city_method(batch.method).scheme).correction_days;
        }
        return;
    }
    if (books_.rules >= 5) {
        return;  // nothing is converted
    }
    for (auto& [name, supply] : books_.classes) {
        supply.issued_before = supply.issued;
        supply.reversed_before = supply.reversed;
    }
}

// Fewer than 1,000 items ever wait here.
void Model::sweep_backlog(int& room) {
    if (books_.rules < 4) {
        return;
    }
    reach("late_points_expire", !books_.late_lots.empty());
    room -= static_cast<int>(std::exchange(books_.late_lots, {}).size());  // due in the next block
    std::map<std::array<std::string, 4>, std::pair<std::string, Waitings::mapped_type>> in_order;
    for (const auto& [sort, batches] : std::exchange(books_.waiting, {})) {
        for (const auto& [name, rows] : batches) {
            if (!rows.empty()) {
                in_order[{sort[0], sort[1], sort[2], ledger::test::id_named(name).hex()}] = {
                    name, rows
                };
            }
        }
    }
    for (const auto& [key, each] : in_order) {
        const BatchState& batch = books_.batches.at(each.first);
        Amount grams = 0;
        for (const auto& [account, row] : each.second) {
            grams += row.held + row.spent + row.reserved;
            --room;
        }
        book_corrections(batch, each.second);
        add_to_gap(batch.cell, -grams, false);
        show_tonnes(batch.credit_class);
        reach("waiting_correction_booked");
        ++books_.leaves;
    }
}

}  // namespace tanji::model
