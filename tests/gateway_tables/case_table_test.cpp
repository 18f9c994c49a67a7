#include "tests/gateway_tables/table_test.h"
#include "tools/gateway/office/cases.h"
#include "tools/gateway/office/office.h"

namespace tanji::gateway {
namespace {

// Ann's open complaint, with the number `id`.
class CaseTable : public TableTest {
public:
    static constexpr std::int64_t clerk = 7;

    CaseTable() {
        db.upgrade("office", office_part().schema);
        id = open_case(db, complaint).id;
    }

    Row stored(std::int64_t number) {
        return db.one("SELECT * FROM cases WHERE id = $1", {number}).value();
    }
    Row message() { return db.one("SELECT * FROM messages").value(); }
    void answer_with_goodwill() {
        EXPECT_TRUE(transact(claim_case_for_answer, id));
        db.run(
            "INSERT INTO messages (id, at, kind, case_id, author) VALUES ($1, 0, 'pending', $2, "
            "$3)",
            {next_number(db, "messages"), id, clerk}
        );
    }
    // Replaces the complaint with a new one in this state.
    void start_in(CaseState state) {
        db.run("DELETE FROM cases");
        id = open_case(db, complaint).id;
        if (state == CaseState::forwarded) {
            transact(set_case_holder, id, "metro");
        } else if (state == CaseState::paying) {
            answer_with_goodwill();
        } else if (state == CaseState::closed) {
            close_case(db, id, "answered", clerk);
        }
    }
    std::int64_t request_approval_about(std::int64_t number) {
        const std::string request = fmt::format(R"({{"preview":{{"case":{}}}}})", number);
        const NewCase fields{
            .source = "request",
            .kind = "goodwill",
            .topic = request,
            .account = "ann",
            .request = request,
        };
        return open_case(db, fields).id;
    }

    NewCase complaint{.source = "citizen", .kind = "other", .topic = "citizen r", .account = "ann"};
    std::int64_t id = 0;
};

// expect_transitions() does not apply, because `cases` has no column `state`.
TEST_F(CaseTable, CasesMakeExactlyTheDeclaredTransitions) {
    const std::vector<Transition> transitions{
        {"repeat", [&] { open_case(db, complaint); }, {}},
        {"lock", [&] { EXPECT_TRUE(transact(lock_case, id)); }, {}},
        {"forward", [&] { transact(set_case_holder, id, "metro"); }, {{"open", "forwarded"}}},
        {"fail to forward", [&] { transact(set_case_holder, id, ""); }, {{"forwarded", "open"}}},
        {"reply",
         [&] { transact(release_forwarded_case, complaint.topic); },
         {{"forwarded", "open"}}},
        {"reply to another", [&] { transact(release_forwarded_case, "citizen s"); }, {}},
        {"answer",
         [&] { return transact(claim_case_for_answer, id); },
         {{"open", "paying"}, {"forwarded", "paying"}}},
        {"pay",
         [&] { transact(settle_case_goodwill, id, "ann", true); },
         {{"paying", "closed"}, {"forwarded", "open"}}},
        {"fail to pay",
         [&] { transact(settle_case_goodwill, id, "ann", false); },
         {{"paying", "open"}, {"forwarded", "open"}}},
        {"close",
         [&] { close_case(db, id, "done", 0); },
         {{"open", "closed"}, {"forwarded", "closed"}, {"paying", "closed"}}},
    };
    for (const auto& entry : case_states().entries) {
        const std::string before(entry.name);
        std::set<CaseState> reached;
        db.transaction([&](Transaction&) {
            for (const auto& [name, run, changes] : transitions) {
                start_in(entry.state);
                run();
                const CaseState after = state_of_case(stored(id));
                EXPECT_EQ(
                    case_states().name(after),
                    changes.contains(before) ? changes.at(before) : before
                ) << name
                  << " from " << before;
                reached.insert(after);
            }
        });
        reached.erase(entry.state);
        EXPECT_EQ(reached, std::set(entry.successors.begin(), entry.successors.end())) << before;
    }
}

TEST_F(CaseTable, TheApiHasOneNameForBothWaits) {
    const auto name_of = [&](CaseState state) {
        start_in(state);
        return public_state_of_case(stored(id));
    };
    EXPECT_EQ(name_of(CaseState::open), "open");
    EXPECT_EQ(name_of(CaseState::forwarded), "waiting");
    EXPECT_EQ(name_of(CaseState::paying), "waiting");
    EXPECT_EQ(name_of(CaseState::closed), "closed");
}

TEST_F(CaseTable, ATopicHasOneOpenCase) {
    const OpenedCase repeated = open_case(db, complaint);
    EXPECT_FALSE(repeated.is_new);
    EXPECT_EQ(repeated.id, id);
    EXPECT_EQ(stored(id).integer("times"), 2);
    close_case(db, id, "answered", clerk);
    EXPECT_TRUE(open_case(db, complaint).is_new);
}

TEST_F(CaseTable, OnlyOneAnswerClaimsACase) {
    EXPECT_TRUE(transact(claim_case_for_answer, id));
    EXPECT_FALSE(transact(claim_case_for_answer, id));
}

TEST_F(CaseTable, AClosedCaseKeepsItsDecision) {
    replace_case_request(db, id, "decided");
    EXPECT_TRUE(close_case(db, id, "rejected", clerk));
    EXPECT_FALSE(close_case(db, id, "approved", 0));
    EXPECT_FALSE(transact(claim_case_for_answer, id));
    EXPECT_EQ(transact(release_forwarded_case, complaint.topic), 0);
    replace_case_request(db, id, "later");
    EXPECT_EQ(stored(id).text("outcome"), "rejected");
    EXPECT_EQ(stored(id).text("request"), "decided");
}

TEST_F(CaseTable, ClosingEndsOnlyTheRequestsAboutTheCase) {
    const std::int64_t own = request_approval_about(id);
    const std::int64_t other = request_approval_about(99);
    close_case(db, id, "answered", clerk);
    EXPECT_EQ(stored(own).text("outcome"), "obsolete");
    EXPECT_EQ(state_of_case(stored(other)), CaseState::open);
}

TEST_F(CaseTable, PaidGoodwillDeliversTheAnswerOnce) {
    answer_with_goodwill();
    const std::int64_t pending = message().integer("id");
    transact(settle_case_goodwill, id, "ann", true);
    transact(settle_case_goodwill, id, "ann", false);
    EXPECT_EQ(message().text("kind"), "answer");
    EXPECT_EQ(message().text("account"), "ann");
    EXPECT_GT(message().integer("id"), pending);
    EXPECT_EQ(stored(id).text("outcome"), "compensated");
    EXPECT_EQ(stored(id).integer("closer"), clerk);
}

TEST_F(CaseTable, UnpaidGoodwillHidesTheAnswerAndReopensTheCase) {
    transact(set_case_holder, id, "metro");
    answer_with_goodwill();
    transact(settle_case_goodwill, id, "ann", false);
    EXPECT_EQ(message().text("kind"), "unpaid");
    EXPECT_TRUE(message().is_null("account"));
    EXPECT_EQ(state_of_case(stored(id)), CaseState::open);
}

TEST_F(CaseTable, OnlyItsPeerErasesACaseWithItsMessages) {
    id = open_case(db, {.source = "peer", .kind = "other", .topic = "peer a r", .peer = "a"}).id;
    answer_with_goodwill();
    transact(delete_peer_case, "b", "r");
    EXPECT_TRUE(transact(lock_case, id));
    transact(delete_peer_case, "a", "r");
    EXPECT_FALSE(transact(lock_case, id));
    EXPECT_FALSE(transact(set_case_holder, id, "metro"));
    EXPECT_TRUE(db.all("SELECT id FROM messages").empty());
}

}  // namespace
}  // namespace tanji::gateway
