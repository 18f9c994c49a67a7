#include "tools/gateway/operator/grants/grant_table.h"

#include "tests/gateway_tables/table_test.h"
#include "tools/gateway/core/node_client.h"

namespace tanji::gateway {
namespace {

// One grant with the tag `t`.
class GrantTable : public TableTest {
public:
    GrantTable() { db.upgrade("grants", grant_schema()); }

    Row stored() { return db.one("SELECT * FROM grants").value(); }
    bool claim(const std::string& batch) {
        return transact(claim_grants_for_batch, batch, std::vector<std::string>{"t"}, grant.points);
    }
    // Sends it as a welcome, in the batch `b`.
    void send() {
        queue_grant(db, "t", grant);
        store_welcome(db, {"login"}, "t", grant.account);
        EXPECT_TRUE(claim("b"));
        confirm_grant_batch(db, "b");
    }
    void issue(TimeS revocable_until) {
        decide_grant_batch(db, "b", {BatchState::issued, grant.points, now(), revocable_until});
        settle_sent_grants(db, "b", GrantState::issued);
    }
    std::string_view revoke() { return transact(request_grant_revocation, "t"); }
    bool is_welcomed() { return db.one("SELECT * FROM grant_welcomes").has_value(); }

    Grant grant{.id = "1", .account = "ann", .points = 50, .reason = "welcome", .api_key = "app"};
};

TEST_F(GrantTable, GrantsMakeExactlyTheDeclaredTransitions) {
    using enum GrantState;
    const auto insert = [&](const std::string& state) {
        queue_grant(db, "t", grant);
        db.run("UPDATE grants SET state = $1, batch = 'b', n = 0", {state});
    };
    Transition adoption{
        "adopt", [&] { adopt_grant_batch(db, random_id(), true, 0, {{"t", 0, grant}}); }, {}
    };
    for (const auto& entry : grant_states().entries) {
        adoption.changes.emplace(entry.name, "sent");
    }
    Transition revocation{"request revocation", [&] { revoke(); }, {}};
    for (const char* name : {"waiting", "held", "account_unknown", "account_closed", "invalid"}) {
        revocation.changes[name] = "revoked";
    }
    std::vector<Transition> transitions{
        adoption,
        revocation,
        {"hold", [&] { hold_grants(db, "app"); }, {{"waiting", "held"}}},
        {"hold another key", [&] { hold_grants(db, "till"); }, {}},
        {"resume", [&] { resume_grants(db, "app"); }, {{"held", "waiting"}}},
        {"resume another key", [&] { resume_grants(db, "till"); }, {}},
        {"claim", [&] { claim(random_id()); }, {{"waiting", "sent"}}},
        {"unsettle",
         [&] { transact(unsettle_grant_batch, "b"); },
         {{"issued", "sent"}, {"revoked", "sent"}}},
        {"discard", [&] { transact(discard_grant_batch, "b"); }, {{"sent", "waiting"}}},
        {"issue", [&] { settle_sent_grants(db, "b", issued); }, {{"sent", "issued"}}},
        {"revoked",
         [&] { settle_unpaid_grant(db, "b", 0, revoked); },
         {{"sent", "revoked"}, {"issued", "revoked"}}},
        {"another revoked", [&] { settle_unpaid_grant(db, "b", 1, revoked); }, {}},
    };
    for (const char* name : {"duplicate", "account_unknown", "invalid"}) {
        const auto run = [=, this] { refuse_waiting_grant(db, "t", grant_states().parse(name)); };
        transitions.push_back({"refuse", run, {{"waiting", name}}});
    }
    for (const char* name : {"duplicate", "account_closed", "invalid"}) {
        const auto run = [=, this] { settle_unpaid_grant(db, "b", 0, grant_states().parse(name)); };
        transitions.push_back({"unpaid", run, {{"sent", name}}});
    }
    expect_transitions(grant_states(), "grants", insert, transitions);
}

TEST_F(GrantTable, BatchesMakeExactlyTheDeclaredTransitions) {
    const auto insert = [&](const std::string& state) {
        adopt_grant_batch(db, "b", true, 0, {});
        db.run("UPDATE grant_batches SET state = $1", {state});
    };
    const auto decide = [&](BatchState state) {
        return [=, this] { decide_grant_batch(db, "b", {state}); };
    };
    const std::vector<Transition> transitions{
        {"confirm", [&] { confirm_grant_batch(db, "b"); }, {{"sending", "submitted"}}},
        {"issue", decide(BatchState::issued), {{"submitted", "issued"}}},
        {"revoke", decide(BatchState::revoked), {{"submitted", "revoked"}, {"issued", "revoked"}}},
        {"reject", decide(BatchState::rejected), {{"submitted", "rejected"}}},
        {"lapse", decide(BatchState::lapsed), {{"submitted", "lapsed"}}},
    };
    expect_transitions(grant_batch_states(), "grant_batches", insert, transitions);
}

TEST_F(GrantTable, ASettledGrantHasNoAccountOrReason) {
    send();
    issue(0);
    EXPECT_TRUE(stored().is_null("account"));
    EXPECT_TRUE(stored().is_null("reason"));
}

TEST_F(GrantTable, ARevocationBeforeItsGrantBlocksTheTag) {
    EXPECT_EQ(revoke(), "not_found");
    EXPECT_EQ(stored().integer("points"), 0);
    EXPECT_FALSE(claim("b"));
}

TEST_F(GrantTable, ARevocationStaysOpenUntilTheLedgerHasIt) {
    send();
    EXPECT_EQ(revoke(), "revoking");
    EXPECT_FALSE(is_welcomed());
    issue(now() + 1'000);
    EXPECT_EQ(stored().integer("revokes"), 1);
    EXPECT_EQ(revoke(), "revoking");
    settle_unpaid_grant(db, "b", 0, GrantState::revoked);
    EXPECT_EQ(stored().integer("revokes"), 0);
}

TEST_F(GrantTable, ASecondBatchCannotTakeASentGrant) {
    send();
    EXPECT_FALSE(claim("c"));
    EXPECT_EQ(stored().text("batch"), "b");
}

TEST_F(GrantTable, AGrantThatWasRevokedInAFailedBatchIsNotSentAgain) {
    send();
    revoke();
    transact(discard_grant_batch, "b");
    EXPECT_EQ(state_in("grants"), "revoked");
    EXPECT_EQ(state_in("grant_batches"), "deleted");
}

TEST_F(GrantTable, ALateRevocationFreesNoWelcome) {
    send();
    issue(now());
    EXPECT_EQ(revoke(), "too_late");
    EXPECT_TRUE(is_welcomed());
}

TEST_F(GrantTable, ABatchIsAdoptedOnceAndUsesTheBudget) {
    EXPECT_TRUE(adopt_grant_batch(db, "b", true, 0, {{"t", 3, grant}}));
    EXPECT_EQ(db.one("SELECT * FROM grant_batches").value().integer("points"), 50);
    EXPECT_EQ(stored().integer("n"), 3);
    issue(0);
    EXPECT_FALSE(adopt_grant_batch(db, "b", true, 0, {{"t", 3, grant}}));
    EXPECT_EQ(state_in("grants"), "issued");
}

TEST_F(GrantTable, RetentionKeepsWhatWaitsOrCanBeRevoked) {
    const auto delete_old = [&] {
        delete_grant_batches_before(db, time_s_max);
        return delete_page_of_grants(db, time_s_max);
    };
    queue_grant(db, "waiting", grant);
    send();
    EXPECT_FALSE(delete_old());
    issue(now() + 1'000);
    EXPECT_FALSE(delete_old());
    issue(1);
    EXPECT_TRUE(delete_old());
    EXPECT_EQ(stored().text("tag"), "waiting");
}

}  // namespace
}  // namespace tanji::gateway
