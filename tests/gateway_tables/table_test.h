// The fixture for the owners of the gateway's tables: a new SQLite database, and no node.

#pragma once

#include "tools/gateway/core/state_machine.h"

#include <cstdlib>
#include <filesystem>
#include <functional>
#include <future>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <gtest/gtest.h>

namespace tanji::gateway {

struct Transition {
    std::string name;
    std::function<void()> run;
    // The state after `run`, by the state before. "deleted" stands for no row. A row in any other
    // state must keep it.
    std::map<std::string, std::string> changes;
};

class TableTest : public testing::Test {
public:
    ~TableTest() override { std::filesystem::remove_all(folder); }

    // Calls a function that takes a transaction, and returns its result.
    auto transact(auto function, const auto&... arguments) {
        std::packaged_task call([&](Transaction& tx) { return function(tx, arguments...); });
        db.transaction(std::ref(call));
        return call.get_future().get();
    }

    // REQUIRES: the table has at most one row.
    std::string state_in(const std::string& table) {
        const auto row = db.one(fmt::format("SELECT {} AS state FROM {}", state_sql, table));
        return row ? row->text("state") : "deleted";
    }

    // Runs each transition on a row of each state, which `insert` writes into the empty table.
    // Together they must make exactly the changes that the machine declares.
    template <typename State>
    void expect_transitions(
        const StateMachine<State>& machine,
        const std::string& table,
        const std::function<void(const std::string& state)>& insert,
        const std::vector<Transition>& transitions
    ) {
        for (const auto& entry : machine.entries) {
            const std::string before(entry.name);
            std::set<std::string> reached;
            db.transaction([&](Transaction& tx) {
                for (const auto& [name, run, changes] : transitions) {
                    tx.run("DELETE FROM " + table);
                    insert(before);
                    run();
                    const std::string after = state_in(table);
                    EXPECT_EQ(after, changes.contains(before) ? changes.at(before) : before)
                        << name << " from " << before;
                    reached.insert(after);
                }
            });
            reached.erase(before);
            reached.erase("deleted");
            std::set<std::string> declared;
            for (const State successor : entry.successors) {
                declared.emplace(machine.name(successor));
            }
            EXPECT_EQ(reached, declared) << "from " << before;
        }
    }

    std::string state_sql = "state";
    std::string folder = testing::TempDir() + "gateway-XXXXXX";
    Database db{std::string(mkdtemp(folder.data())) + "/gateway.sqlite"};
};

}  // namespace tanji::gateway
