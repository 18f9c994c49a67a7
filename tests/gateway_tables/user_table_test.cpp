#include "tools/gateway/operator/users/user_table.h"

#include "tests/gateway_tables/table_test.h"
#include "tools/gateway/operator/users/users.h"

namespace tanji::gateway {
namespace {

// The new users Ann and Bob.
class UserTable : public TableTest {
public:
    UserTable() {
        db.upgrade("wallet", wallet_part().schema);
        add_new_user(db, "ann");
        add_new_user(db, "bob");
    }

    Row stored(const std::string& account = "ann") {
        return db.one("SELECT * FROM users WHERE account = $1", {account}).value();
    }
    void earn(const std::string& account, const std::string& month, std::int64_t grams) {
        db.run(
            "INSERT INTO earned (account, month, grams) VALUES ($1, $2, $3)",
            {account, month, grams}
        );
    }
};

TEST_F(UserTable, ALoginHasOneOpeningAtATime) {
    EXPECT_TRUE(reserve_opening(db, "a"));
    EXPECT_TRUE(reserve_opening(db, "b"));
    release_opening(db, "a");
    EXPECT_TRUE(reserve_opening(db, "a"));
    EXPECT_FALSE(reserve_opening(db, "b"));
}

TEST_F(UserTable, OnlyAnUnknownOlderAccountAwaitsARecount) {
    client::AccountView view;
    view.erasure_asked_at = 5'000;
    for (const char* account : {"ann", "cai"}) {
        view.account = account;
        add_older_user(db, view);
        add_new_user(db, account);
    }
    EXPECT_FALSE(stored().is_null("counted_to"));
    EXPECT_TRUE(stored().is_null("review_at"));
    EXPECT_TRUE(stored("cai").is_null("counted_to"));
    EXPECT_FALSE(stored("cai").is_null("review_at"));
    EXPECT_FALSE(record_user_erasure(db, "cai", 5'000));
}

TEST_F(UserTable, ALaterConsentKeepsNameAndGuardian) {
    record_user_consent(db, "ann", {.policy = "1"});
    EXPECT_TRUE(stored().is_null("name"));
    EXPECT_TRUE(stored().is_null("guardian"));
    record_user_consent(db, "ann", {.policy = "2", .name = "A", .guardian = "form"});
    record_user_consent(db, "ann", {.policy = "3", .name = "B"});
    EXPECT_EQ(stored().text("policy"), "3");
    EXPECT_EQ(stored().text("name"), "A");
    EXPECT_EQ(stored().text("guardian"), "form");
    clear_guardian(db, "ann");
    EXPECT_TRUE(stored().is_null("guardian"));
}

TEST_F(UserTable, OnlyAReplacementChangesTheFirstLogin) {
    EXPECT_TRUE(set_first_login(db, "ann", "a"));
    EXPECT_FALSE(set_first_login(db, "ann", "b"));
    EXPECT_FALSE(set_first_login(db, "nobody", "b"));
    EXPECT_EQ(stored().text("login"), "a");
    replace_first_login(db, "ann", "b");
    EXPECT_EQ(stored().text("login"), "b");
}

TEST_F(UserTable, ARecountSuspendsCounting) {
    request_user_recount(db, "ann");
    EXPECT_TRUE(stored().is_null("counted_to"));
    EXPECT_FALSE(stored().is_null("review_at"));
    finish_user_recount(db, "ann", 42);
    request_user_review(db, "ann");
    EXPECT_EQ(stored().integer("counted_to"), 42);
}

TEST_F(UserTable, AReviewReplacesTheLastOne) {
    finish_user_review(
        db, "ann", {.closes_at = 10, .recovers_at = 20, .is_disputed = true, .next_review_at = 30}
    );
    EXPECT_EQ(stored().integer("closes_at"), 10);
    EXPECT_EQ(stored().integer("recovers_at"), 20);
    EXPECT_EQ(stored().integer("is_disputed"), 1);
    EXPECT_EQ(stored().integer("review_at"), 30);
    finish_user_review(db, "ann", {});
    for (const char* column : {"closes_at", "recovers_at", "review_at"}) {
        EXPECT_TRUE(stored().is_null(column)) << column;
    }
    request_user_review(db, "ann");
    EXPECT_FALSE(stored().is_null("review_at"));
}

TEST_F(UserTable, EachErasureKeepsTheUsersGramsOnce) {
    earn("ann", "2026-01", 30);
    earn("ann", "2026-02", 70);
    earn("bob", "2026-01", 500);
    EXPECT_TRUE(record_user_erasure(db, "ann", 2'000));
    EXPECT_FALSE(record_user_erasure(db, "ann", 2'000));
    EXPECT_FALSE(record_user_erasure(db, "ann", 1'000));
    db.run("DELETE FROM earned");
    EXPECT_TRUE(record_user_erasure(db, "ann", 3'000));
    EXPECT_EQ(stored().integer("kept_grams"), 100);
}

TEST_F(UserTable, KeptGramsNeverFallBelowZero) {
    earn("ann", "2026-01", 100);
    record_user_erasure(db, "ann", 1'000);
    lower_kept_grams(db, "ann", 60);
    EXPECT_EQ(stored().integer("kept_grams"), 40);
    lower_kept_grams(db, "ann", 60);
    EXPECT_EQ(stored().integer("kept_grams"), 0);
}

TEST_F(UserTable, DeletionsReachOnlyTheirAccount) {
    db.run(
        "INSERT INTO other_logins (login, account, way, adder) VALUES "
        "('a', 'ann', 'union', ''), ('b', 'ann', 'oidc', 'key'), ('c', 'bob', 'union', '')"
    );
    const auto lowest_login = [&] {
        return db.one("SELECT MIN(login) AS login FROM other_logins").value().text("login");
    };
    drop_union_login(db, "ann");
    EXPECT_EQ(lowest_login(), "b");
    drop_other_logins(db, "ann");
    EXPECT_EQ(lowest_login(), "c");
    delete_user_row(db, "ann");
    EXPECT_EQ(db.one("SELECT account FROM users ORDER BY account").value().text("account"), "bob");
}

}  // namespace
}  // namespace tanji::gateway
