// The owner of `users`, which has a row for each account that the wallet knows, of `openings`,
// which has the sign-ups that the ledger has yet to answer, and of `doubtful_accounts`. Their
// schema is in operator/wallet/wallet.cpp.
//
// Each function is one statement, which joins the caller's transaction.

#pragma once

#include "ledger/base/time.h"
#include "tools/gateway/core/database.h"
#include "tools/gateway/core/marks.h"
#include "tools/lib/client/replies.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace tanji::gateway {

// --- Signing up ---

// Reserves a login, or a phone number's digest, for one opening or claim. Returns false if another
// has reserved it.
bool reserve_opening(Database& db, const std::string& login);
void release_opening(Database& db, const std::string& login);

// Adds a user whose account the gateway has just opened. Does nothing if it knows the account.
void add_new_user(Database& db, const std::string& account);
// The same for an account that the ledger already had. A review then counts its grams.
void add_older_user(Database& db, const client::AccountView& account);

struct UserConsent {
    std::string policy;         // the digest of the accepted terms
    std::string name = {};      // that a counter gave the user
    std::string guardian = {};  // the digest of the form that a child's guardian signed
};
// A stored name or guardian stays, so a child who claims the account with a phone remains a child.
void record_user_consent(Database& db, const std::string& account, const UserConsent& consent);
// A counter has checked that the user is now over 14.
void clear_guardian(Database& db, const std::string& account);

// --- The first login, which can recover the account ---

// Returns false if the user already has one, or is unknown.
bool set_first_login(Database& db, const std::string& account, const std::string& login);
void replace_first_login(Database& db, const std::string& account, const std::string& login);
// Sets User::login_key, unless the user already has a first login.
void set_login_key(Database& db, const std::string& account, const std::string& key, TimeMs time);
// Also forgets that key.
void drop_first_login(Database& db, const std::string& account);

// --- Reviews, in which a job reads the account from the node (operator/wallet/notices.cpp) ---

// After pruned notices or a rewind, all accounts are recounted in order. This mark has the last one
// so far.
inline const Mark<std::string> recount_mark{"recounted"};
inline constexpr std::string_view recount_done = "z";  // beyond every account

void request_user_review(Database& db, const std::string& account);
void request_review_of_all_users(Database& db);
// Lets the next review see the end of a dispute, also if no review has seen it begin.
void note_user_ruling(Database& db, const std::string& account);
// Requests a review that also counts the grams anew. Until then, notices add none.
void request_user_recount(Database& db, const std::string& account);
// The recount has covered the leaves before `tree_size`, so notices add grams from that leaf on.
void finish_user_recount(Database& db, const std::string& account, std::int64_t tree_size);

// A time of 0 means that there is no such event.
struct UserReview {
    TimeS closes_at = 0;
    TimeS recovers_at = 0;
    bool is_disputed = false;  // the recovery
    TimeS next_review_at = 0;
};
void finish_user_review(Database& db, const std::string& account, const UserReview& review);

// --- Suspensions (operator/wallet/suspensions.h) ---

void store_user_suspension(
    Database& db, const std::string& account, const std::string& reason, TimeS until
);
void clear_user_suspension(Database& db, const std::string& account);

// --- After the ledger went back ---

// The accounts of users who joined since then are doubtful, until the ledger shows them.
void doubt_accounts_since(Database& db, TimeS time);
bool is_doubtful_account(Database& db, const std::string& account);
// Returns whether it was doubtful.
bool confirm_account(Database& db, const std::string& account);

// --- Erasure and closure ---

// Adds the user's rows of `earned` to the total that outlasts an erasure. The caller must then
// delete them. Returns false, and changes nothing, if this erasure or a later one is recorded: both
// a notice and a review can report it.
bool record_user_erasure(Database& db, const std::string& account, TimeMs requested_at);
// 0 if none is recorded.
TimeMs last_user_erasure(Database& db, const std::string& account);
// Lowers that total, at most to 0, after the correction of an erased month.
void lower_kept_grams(Database& db, const std::string& account, std::int64_t grams);
void delete_user_row(Database& db, const std::string& account);

}  // namespace tanji::gateway
