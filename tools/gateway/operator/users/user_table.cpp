#include "tools/gateway/operator/users/user_table.h"

#include "tools/gateway/core/node_client.h"

namespace tanji::gateway {

bool reserve_opening(Database& db, const std::string& login) {
    return db.run("INSERT INTO openings (login) VALUES ($1) ON CONFLICT DO NOTHING", {login}) == 1;
}

void release_opening(Database& db, const std::string& login) {
    db.run("DELETE FROM openings WHERE login=$1", {login});
}

void add_new_user(Database& db, const std::string& account) {
    db.run(
        "INSERT INTO users (account, joined, counted_to) VALUES ($1, $2, 0) ON CONFLICT DO NOTHING",
        {account, now()}
    );
}

void add_older_user(Database& db, const client::AccountView& account) {
    db.run(
        "INSERT INTO users (account, joined, erased, review_at) VALUES ($1, $2, $3, 0) "
        "ON CONFLICT DO NOTHING",
        {account.account, now(), account.erasure_asked_at.value_or(0)}
    );
}

void record_user_consent(Database& db, const std::string& account, const UserConsent& consent) {
    db.run(
        "UPDATE users SET policy=$2, accepted=$3, name=COALESCE(name, NULLIF($4, '')), "
        "guardian=COALESCE(guardian, NULLIF($5, '')) WHERE account=$1",
        {account, consent.policy, now(), consent.name, consent.guardian}
    );
}

void clear_guardian(Database& db, const std::string& account) {
    db.run("UPDATE users SET guardian=NULL WHERE account=$1", {account});
}

bool set_first_login(Database& db, const std::string& account, const std::string& login) {
    const char* const sql = "UPDATE users SET login=$2 WHERE account=$1 AND login IS NULL";
    return db.run(sql, {account, login}) == 1;
}

void replace_first_login(Database& db, const std::string& account, const std::string& login) {
    db.run("UPDATE users SET login=$2 WHERE account=$1", {account, login});
}

void set_login_key(Database& db, const std::string& account, const std::string& key, TimeMs time) {
    db.run(
        "UPDATE users SET login_key=$2, login_bound=$3 WHERE account=$1 AND login IS NULL",
        {account, key, time}
    );
}

void drop_first_login(Database& db, const std::string& account) {
    db.run("UPDATE users SET login=NULL, login_key=NULL WHERE account=$1", {account});
}

void note_user_ruling(Database& db, const std::string& account) {
    db.run("UPDATE users SET is_disputed=1 WHERE account=$1", {account});
}

void request_user_review(Database& db, const std::string& account) {
    db.run("UPDATE users SET review_at=0 WHERE account=$1", {account});
}

void request_review_of_all_users(Database& db) {
    db.run("UPDATE users SET review_at=0");
}

void request_user_recount(Database& db, const std::string& account) {
    db.run("UPDATE users SET counted_to=NULL, review_at=0 WHERE account=$1", {account});
}

void finish_user_recount(Database& db, const std::string& account, std::int64_t tree_size) {
    db.run("UPDATE users SET counted_to=$2 WHERE account=$1", {account, tree_size});
}

void finish_user_review(Database& db, const std::string& account, const UserReview& review) {
    const auto unless_zero = [](TimeS time) { return time != 0 ? time : SqlValue(); };
    db.run(
        "UPDATE users SET closes_at=$2, recovers_at=$3, is_disputed=$4, review_at=$5 "
        "WHERE account=$1",
        {account,
         unless_zero(review.closes_at),
         unless_zero(review.recovers_at),
         review.is_disputed,
         unless_zero(review.next_review_at)}
    );
}

void store_user_suspension(
    Database& db, const std::string& account, const std::string& reason, TimeS until
) {
    db.run(
        "UPDATE users SET suspension=$2, suspended_until=$3 WHERE account=$1",
        {account, reason, until}
    );
}

void clear_user_suspension(Database& db, const std::string& account) {
    db.run("UPDATE users SET suspension=NULL WHERE account=$1", {account});
}

void doubt_accounts_since(Database& db, TimeS time) {
    db.run(
        "INSERT INTO doubtful_accounts (account) SELECT account FROM users WHERE joined>=$1 "
        "ON CONFLICT DO NOTHING",
        {time}
    );
}

bool is_doubtful_account(Database& db, const std::string& account) {
    return db.one("SELECT account FROM doubtful_accounts WHERE account=$1", {account}).has_value();
}

bool confirm_account(Database& db, const std::string& account) {
    return db.run("DELETE FROM doubtful_accounts WHERE account=$1", {account}) == 1;
}

bool record_user_erasure(Database& db, const std::string& account, TimeMs requested_at) {
    const std::int64_t changed = db.run(
        "UPDATE users SET erased=$2, "
        "kept_grams=kept_grams+(SELECT COALESCE(SUM(grams), 0) FROM earned WHERE account=$1) "
        "WHERE account=$1 AND erased<$2",
        {account, requested_at}
    );
    return changed == 1;
}

TimeMs last_user_erasure(Database& db, const std::string& account) {
    const auto user = db.one("SELECT erased FROM users WHERE account=$1", {account});
    return user ? user->integer("erased") : 0;
}

void lower_kept_grams(Database& db, const std::string& account, std::int64_t grams) {
    db.run(
        "UPDATE users SET kept_grams=CASE WHEN kept_grams>$2 THEN kept_grams-$2 ELSE 0 END "
        "WHERE account=$1",
        {account, grams}
    );
}

void delete_user_row(Database& db, const std::string& account) {
    db.run("DELETE FROM users WHERE account=$1", {account});
}

}  // namespace tanji::gateway
