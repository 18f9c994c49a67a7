#include "tests/gateway_tables/table_test.h"
#include "tools/gateway/verifier/verdict_batches.h"

namespace tanji::gateway {
namespace {

// One batch with the ID `b`.
class VerdictTable : public TableTest {
public:
    VerdictTable() { db.upgrade("verdicts", verdict_schema()); }

    void add() { add_waiting_batch(db, "b", "metro", 0); }
    void recompute() { store_recomputation(db, "b", 1, "{}", "metro"); }
    bool hold(VerdictState state) { return hold_verdict(db, "b", state, "objection"); }
};

TEST_F(VerdictTable, BatchesMakeExactlyTheDeclaredTransitions) {
    const auto insert = [&](const std::string& state) {
        add();
        db.run("UPDATE verdict_batches SET state = $1", {state});
    };
    client::Batch batch;
    batch.id = "b";
    const std::vector<Transition> transitions{
        {"add again", [&] { add(); }, {}},
        {"recompute", [&] { recompute(); }, {{"left", "checked"}}},
        {"hold", [&] { hold(VerdictState::checked); }, {}},
        {"leave", [&] { hold(VerdictState::left); }, {{"checked", "left"}}},
        {"stop", [&] { hold(VerdictState::stopped); }, {{"checked", "stopped"}}},
        {"lose verdict", [&] { stop_for_lost_verdict(db, "b"); }, {{"left", "stopped"}}},
        {"issue",
         [&] { issue_verdict_batch(db, batch, "2027-06"); },
         {{"left", "issued"}, {"checked", "issued"}, {"stopped", "issued"}}},
    };
    expect_transitions(verdict_states(), "verdict_batches", insert, transitions);
}

TEST_F(VerdictTable, AnAlarmIsDueEachDayAndForEachNewObjection) {
    add();
    recompute();
    EXPECT_TRUE(hold(VerdictState::checked));
    EXPECT_TRUE(claim_verdict_alarm(db, "b", 1));
    EXPECT_FALSE(hold(VerdictState::checked));
    EXPECT_FALSE(claim_verdict_alarm(db, "b", 1));
    EXPECT_TRUE(claim_verdict_alarm(db, "b", 2));
    clear_objection_hold(db, "b");
    EXPECT_TRUE(hold(VerdictState::checked));
    EXPECT_TRUE(claim_verdict_alarm(db, "b", 2));
}

}  // namespace
}  // namespace tanji::gateway
