// The owner of `grants`, `grant_batches` and `grant_welcomes`. A grant has one row, under its
// deduplication tag. It is settled once it leaves `waiting`, `held` and `sent`: that transition
// deletes its account and reason, so an erasure later finds nothing to delete.
//
// All functions join the caller's transaction. A caller that reads a grant or a sum, and writes
// depending on it, must first take Transaction::lock("grants").

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/base/time.h"
#include "tools/gateway/core/batch_state.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::gateway {

enum class GrantState : std::uint8_t {
    waiting,  // for the next batch that the budget has room for
    held,     // the settings no longer have the API key that requested it, which may be stolen
    sent,     // its batch is in the outbox, or waits for its attestation
    issued,
    revoked,
    duplicate,  // the ledger has its tag from another batch, or it repeats a predecessor's welcome
    account_unknown,
    account_closed,
    invalid,  // the ledger does not pay it for another reason
};
const StateMachine<GrantState>& grant_states();
const BatchStates& grant_batch_states();

std::vector<std::string_view> grant_schema();

struct Grant {
    std::string id;  // unique for the account. Only the tag that it gives is stored
    std::string account;
    Amount points = 0;
    std::string reason = {};
    TimeS time = 0;              // of the deed that it rewards
    bool is_listed = false;      // it waits for the hourly batch, and behind single grants
    std::string api_key = {};    // the name of the key that requested it, if one did
    std::string recipient = {};  // see repeated_grants.h
    bool is_restored = false;    // see mark_restored_grants()
};

// --- Requests ---

// Stores a grant as `waiting`. REQUIRES: no row has the tag.
void queue_grant(Database& db, const std::string& tag, const Grant& grant);
// Another API key has repeated the request. The grant now depends on that key, which is how staff
// release the genuine grants of a stolen one.
void reassign_grant(Database& db, const std::string& tag, const std::string& api_key);
// Returns a result of POST /v1/grants:
//
//     revoked    the ledger does not have the grant, and will not get it
//     revoking   the ledger has it or may have it, so a job will revoke its record
//     too_late   its record cannot be revoked, and nothing changes
//     not_found  a row with 0 points now blocks the grant, in case its request is only delayed
//
// The first two free a welcome for another grant.
std::string_view request_grant_revocation(Transaction& tx, const std::string& tag);

// --- Sending ---

// Holds an API key's waiting grants, and starts their retention period anew.
void hold_grants(Database& db, const std::string& api_key);
void resume_grants(Database& db, const std::string& api_key);
// Settles a waiting grant that a dry run has refused. An unknown account keeps its right to a
// welcome.
void refuse_waiting_grant(Database& db, const std::string& tag, GrantState state);
// Makes the grants the records of a new batch, in this order, and stores the batch as `sending`. If
// one no longer waits, as after its revocation, this returns false, and the caller must roll back.
[[nodiscard]] bool claim_grants_for_batch(
    Transaction& tx, const std::string& batch, const std::vector<std::string>& tags, Amount points
);

// --- The ledger answers ---

// The ledger has accepted the batch's command.
void confirm_grant_batch(Database& db, const std::string& batch);
// The ledger has refused it. Deletes the batch, and calls release_grants().
void discard_grant_batch(Transaction& tx, const std::string& batch);

struct GrantVerdict {
    BatchState state;
    Amount points = 0;    // that count against this gateway's budget
    TimeS issued_at = 0;  // 0 unless it was issued
    TimeS revocable_until = 0;
    std::int64_t last_leaf = 0;
};
void decide_grant_batch(Database& db, const std::string& batch, const GrantVerdict& verdict);
// The grants of a batch that was not issued wait again, unless their revocation was requested
// meanwhile.
void release_grants(Transaction& tx, const std::string& batch);
// Settles the sent grant of a record that paid nothing, or that was revoked. `revoked` also applies
// to an issued grant. Returns the number of changed grants, as does the next function.
std::int64_t settle_unpaid_grant(
    Database& db, const std::string& batch, std::int64_t index, GrantState state
);
// Settles all grants of the batch that are still `sent`. A requested revocation stays open.
std::int64_t settle_sent_grants(Database& db, const std::string& batch, GrantState state);
// Drops the requests to revoke grants of a batch whose deadline has passed.
void abandon_grant_revocations(Database& db, const std::string& batch);

// --- Recovery ---

struct AdoptedGrant {
    std::string tag;
    std::int64_t index = 0;
    Grant grant;
    bool is_revoked = false;
    Salt salt = {};  // of its record
};
// Stores a batch that only the ledger has, as after a restored backup, as `submitted`. Its grants
// become `sent` whatever this database has for them, because the ledger may have paid them. For a
// revoked one, the revocation is requested again. Returns false, and changes nothing, if the batch
// is known.
bool adopt_grant_batch(
    Database& db,
    const std::string& batch,
    bool is_own,
    TimeS sent_at,
    const std::vector<AdoptedGrant>& grants
);

// An empty recipient removes it.
void set_grant_recipient(Database& db, const std::string& tag, const std::string& recipient);

struct GrantTotal {
    std::int64_t count = 0;
    Amount points = 0;
};
// Marks the unsettled grants of a restored database, which may lack their revocations.
void mark_restored_grants(Transaction& tx);
// Those of them that are `waiting`.
GrantTotal restored_grants(Database& db);

// The ledger has lost leaves of the batch. Deletes its row, makes its issued and revoked grants
// `sent`, and requests the revocations again. REQUIRES: the caller then adopts the batch, or calls
// delete_lost_grants() and release_grants().
void unsettle_grant_batch(Transaction& tx, const std::string& batch);
// Deletes the batch's sent grants that have no account any more, so that their repeats are
// accepted. Revoked ones stay, and so do welcomes, whose account is still known.
GrantTotal delete_lost_grants(Database& db, const std::string& batch);
// Deletes a grant that is `account_unknown`.
void delete_undeliverable_grant(Database& db, const std::string& tag);

// --- Welcomes ---

// Notes that the person with these keyed hashes of logins has had the welcome grant `tag`.
void store_welcome(
    Database& db,
    const std::vector<std::string>& logins,
    const std::string& tag,
    const std::string& account
);
void free_revoked_welcomes(Database& db, const std::string& batch);
// The account has got a later welcome, so its stored one was revoked. Frees that one, and revokes
// it unless it was sent.
void supersede_welcome(Transaction& tx, const std::string& account);
// Removes a closed account from its welcome. The hashes stay, so that signing up again pays
// nothing.
void close_welcome(Database& db, const std::string& account);

// --- Retention ---

void delete_welcomes_closed_before(Database& db, TimeS time);
// Keeps those that have no verdict, or can be revoked.
void delete_grant_batches_before(Database& db, TimeS time);
// Keeps waiting grants, and those whose batch is still stored. Returns whether it deleted any.
bool delete_page_of_grants(Database& db, TimeS received_before);

}  // namespace tanji::gateway
