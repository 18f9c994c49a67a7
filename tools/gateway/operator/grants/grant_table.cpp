#include "tools/gateway/operator/grants/grant_table.h"

#include "tools/gateway/core/node_client.h"

namespace tanji::gateway {

// Every state can become `sent`, by adopt_grant_batch().
const StateMachine<GrantState>& grant_states() {
    using enum GrantState;
    static const StateMachine<GrantState> machine{{
        {waiting, "waiting", {sent, held, revoked, duplicate, account_unknown, invalid}},
        {held, "held", {waiting, revoked, sent}},
        {sent, "sent", {issued, waiting, revoked, duplicate, account_closed, invalid}},
        {issued, "issued", {revoked, sent}},
        {revoked, "revoked", {sent}},
        {duplicate, "duplicate", {sent}},
        {account_unknown, "account_unknown", {revoked, sent}},
        {account_closed, "account_closed", {revoked, sent}},
        {invalid, "invalid", {revoked, sent}},
    }};
    return machine;
}

const BatchStates& grant_batch_states() {
    using enum BatchState;
    static const BatchStates machine{{
        {sending, "sending", {submitted}},
        {submitted, "submitted", {issued, revoked, rejected, lapsed}},
        {issued, "issued", {revoked}},
        {revoked, "revoked", {}},
        {rejected, "rejected", {}},
        {lapsed, "lapsed", {}},
    }};
    return machine;
}

// A sent grant is the record `n` of `batch`. `revokes` is 1 while a requested revocation is open. A
// batch's `issued_at` is NULL until its verdict. A welcome has `account` until that is `closed`.
// `last_leaf` is the last one that was settled; NULL in rows that are older than it.
std::vector<std::string_view> grant_schema() {
    return {
        R"(
CREATE TABLE grants (tag TEXT PRIMARY KEY, account TEXT, points BIGINT NOT NULL, reason TEXT,
    received BIGINT NOT NULL, is_listed BIGINT NOT NULL, state TEXT NOT NULL, batch TEXT, n BIGINT,
    revokes BIGINT NOT NULL DEFAULT 0, api_key TEXT);
CREATE INDEX grants_held ON grants (api_key) WHERE state = 'held';
CREATE INDEX grants_waiting ON grants (is_listed, received) WHERE state = 'waiting';
CREATE INDEX grants_to_revoke ON grants (batch) WHERE revokes = 1;
CREATE INDEX grants_by_batch ON grants (batch, n);
CREATE INDEX grants_by_age ON grants (received);
CREATE TABLE grant_batches (id TEXT PRIMARY KEY, state TEXT NOT NULL, is_own BIGINT NOT NULL,
    sent_at BIGINT NOT NULL, points BIGINT NOT NULL, issued_at BIGINT, revocable_until BIGINT);
CREATE INDEX grant_batches_by_state ON grant_batches (state);
CREATE INDEX grant_batches_by_issue ON grant_batches (issued_at);
CREATE TABLE grant_welcomes (login TEXT PRIMARY KEY, tag TEXT NOT NULL, account TEXT, closed BIGINT);
CREATE INDEX grant_welcomes_by_tag ON grant_welcomes (tag);
CREATE INDEX grant_welcomes_by_account ON grant_welcomes (account)
)",
        R"(
ALTER TABLE grants ADD COLUMN is_restored BIGINT NOT NULL DEFAULT 0;
ALTER TABLE grant_batches ADD COLUMN last_leaf BIGINT
)",
        R"(
ALTER TABLE grants ADD COLUMN recipient TEXT;
CREATE INDEX grants_by_recipient ON grants (recipient) WHERE recipient IS NOT NULL
)"
    };
}

// --- Requests ---

void queue_grant(Database& db, const std::string& tag, const Grant& grant) {
    db.run(
        "INSERT INTO grants (tag, account, points, reason, received, is_listed, state, api_key,"
        " recipient, is_restored)"
        " VALUES ($1, $2, $3, $4, $5, $6, 'waiting', NULLIF($7, ''), NULLIF($8, ''), $9)",
        {tag,
         grant.account,
         grant.points,
         grant.reason,
         now(),
         grant.is_listed,
         grant.api_key,
         grant.recipient,
         grant.is_restored}
    );
}

void reassign_grant(Database& db, const std::string& tag, const std::string& api_key) {
    db.run(
        "UPDATE grants SET api_key = NULLIF($2, '') WHERE tag = $1 AND api_key <> $2",
        {tag, api_key}
    );
}

std::string_view request_grant_revocation(Transaction& tx, const std::string& tag) {
    using enum GrantState;
    tx.lock("grants");
    const auto row = tx.one(
        "SELECT g.state, revocable_until FROM grants g"
        " LEFT JOIN grant_batches ON id = batch WHERE tag = $1",
        {tag}
    );
    if (!row) {
        tx.run(
            "INSERT INTO grants (tag, points, received, is_listed, state)"
            " VALUES ($1, 0, $2, 0, 'revoked')",
            {tag, now()}
        );
        return "not_found";
    }
    const GrantState state = grant_states().parse(row->text("state"));
    if (state == duplicate || (state == issued && row->integer("revocable_until") <= now())) {
        return "too_late";
    }
    tx.run("DELETE FROM grant_welcomes WHERE tag = $1", {tag});
    if (state == sent || state == issued) {
        tx.run("UPDATE grants SET revokes = 1 WHERE tag = $1", {tag});
        return "revoking";
    }
    tx.run(
        "UPDATE grants SET state = 'revoked', account = NULL, reason = NULL WHERE tag = $1", {tag}
    );
    return "revoked";
}

// --- Sending ---

void hold_grants(Database& db, const std::string& api_key) {
    db.run(
        "UPDATE grants SET state = 'held', received = $2 WHERE state = 'waiting' AND api_key = $1",
        {api_key, now()}
    );
}

void resume_grants(Database& db, const std::string& api_key) {
    db.run("UPDATE grants SET state = 'waiting' WHERE state = 'held' AND api_key = $1", {api_key});
}

void refuse_waiting_grant(Database& db, const std::string& tag, GrantState state) {
    grant_states().check(GrantState::waiting, state);
    if (state == GrantState::account_unknown) {
        db.run("DELETE FROM grant_welcomes WHERE tag = $1", {tag});
    }
    db.run(
        "UPDATE grants SET state = $2, account = NULL, reason = NULL"
        " WHERE tag = $1 AND state = 'waiting'",
        {tag, grant_states().name(state)}
    );
}

bool claim_grants_for_batch(
    Transaction& tx, const std::string& batch, const std::vector<std::string>& tags, Amount points
) {
    tx.lock("grants");
    for (std::size_t index = 0; index < tags.size(); ++index) {
        // `|| ''` keeps the planner from scanning the index of all waiting grants.
        const std::int64_t claimed = tx.run(
            "UPDATE grants SET state = 'sent', batch = $2, n = $3"
            " WHERE tag = $1 AND state || '' = 'waiting'",
            {tags[index], batch, index}
        );
        if (claimed == 0) {
            return false;
        }
    }
    tx.run(
        "INSERT INTO grant_batches (id, state, is_own, sent_at, points)"
        " VALUES ($1, 'sending', 1, $2, $3)",
        {batch, now(), points}
    );
    return true;
}

// --- The ledger answers ---

void confirm_grant_batch(Database& db, const std::string& batch) {
    db.run(
        "UPDATE grant_batches SET state = 'submitted' WHERE id = $1 AND state = 'sending'", {batch}
    );
}

void discard_grant_batch(Transaction& tx, const std::string& batch) {
    release_grants(tx, batch);
    tx.run("DELETE FROM grant_batches WHERE id = $1", {batch});
}

void decide_grant_batch(Database& db, const std::string& batch, const GrantVerdict& verdict) {
    grant_batch_states().check(BatchState::submitted, verdict.state);
    const std::string_view state = grant_batch_states().name(verdict.state);
    db.run(
        "UPDATE grant_batches SET state = $2, points = $3, issued_at = $4, revocable_until = $5,"
        " last_leaf = CASE WHEN last_leaf > $6 THEN last_leaf ELSE $6 END"
        " WHERE id = $1 AND (state IN ('submitted', $2) OR (state = 'issued' AND $2 = 'revoked'))",
        {batch, state, verdict.points, verdict.issued_at, verdict.revocable_until, verdict.last_leaf
        }
    );
}

void release_grants(Transaction& tx, const std::string& batch) {
    tx.lock("grants");
    tx.run(
        "UPDATE grants SET state = 'revoked', account = NULL, reason = NULL, revokes = 0"
        " WHERE batch = $1 AND revokes = 1",
        {batch}
    );
    tx.run(
        "UPDATE grants SET state = 'waiting', batch = NULL, n = NULL"
        " WHERE batch = $1 AND state = 'sent'",
        {batch}
    );
}

std::int64_t settle_unpaid_grant(
    Database& db, const std::string& batch, std::int64_t index, GrantState state
) {
    grant_states().check(GrantState::sent, state);
    return db.run(
        "UPDATE grants SET state = $3, account = NULL, reason = NULL, revokes = 0 WHERE batch = $1"
        " AND n = $2 AND (state = 'sent' OR (state = 'issued' AND $3 = 'revoked'))",
        {batch, index, grant_states().name(state)}
    );
}

std::int64_t settle_sent_grants(Database& db, const std::string& batch, GrantState state) {
    grant_states().check(GrantState::sent, state);
    return db.run(
        "UPDATE grants SET state = $2, account = NULL, reason = NULL"
        " WHERE batch = $1 AND state = 'sent'",
        {batch, grant_states().name(state)}
    );
}

void abandon_grant_revocations(Database& db, const std::string& batch) {
    db.run("UPDATE grants SET revokes = 0 WHERE batch = $1", {batch});
}

// --- Recovery ---

bool adopt_grant_batch(
    Database& db,
    const std::string& batch,
    bool is_own,
    TimeS sent_at,
    const std::vector<AdoptedGrant>& grants
) {
    Amount points = 0;
    for (const AdoptedGrant& each : grants) {
        points += each.grant.points;
    }
    const std::int64_t added = db.run(
        "INSERT INTO grant_batches (id, state, is_own, sent_at, points)"
        " VALUES ($1, 'submitted', $2, $3, $4) ON CONFLICT DO NOTHING",
        {batch, is_own, sent_at, points}
    );
    if (added == 0) {
        return false;
    }
    for (const auto& [tag, index, grant, is_revoked, salt] : grants) {
        db.run(
            "INSERT INTO grants (tag, account, points, reason, received, is_listed, state, batch,"
            " n) VALUES ($1, $2, $3, $4, $5, 1, 'sent', $6, $7) ON CONFLICT (tag) DO UPDATE"
            " SET state = 'sent', account = $2, points = $3, reason = $4, batch = $6, n = $7,"
            " revokes = CASE WHEN grants.state = 'revoked' THEN 1 ELSE grants.revokes END",
            {tag, grant.account, grant.points, grant.reason, sent_at, batch, index}
        );
    }
    return true;
}

void set_grant_recipient(Database& db, const std::string& tag, const std::string& recipient) {
    db.run("UPDATE grants SET recipient = NULLIF($2, '') WHERE tag = $1", {tag, recipient});
}

void mark_restored_grants(Transaction& tx) {
    tx.lock("grants");
    tx.run("UPDATE grants SET is_restored = 1 WHERE state IN ('waiting', 'held', 'sent')");
}

GrantTotal restored_grants(Database& db) {
    const auto sums = db.one(
        "SELECT COUNT(*) AS n, CAST(SUM(points) AS BIGINT) AS points FROM grants"
        " WHERE state = 'waiting' AND is_restored = 1"
    );
    return {sums.value().integer("n"), sums.value().integer("points")};
}

void unsettle_grant_batch(Transaction& tx, const std::string& batch) {
    tx.lock("grants");
    tx.run(
        "UPDATE grants SET revokes = CASE WHEN state = 'revoked' THEN 1 ELSE revokes END,"
        " state = 'sent' WHERE batch = $1 AND state IN ('issued', 'revoked')",
        {batch}
    );
    tx.run("DELETE FROM grant_batches WHERE id = $1", {batch});
}

GrantTotal delete_lost_grants(Database& db, const std::string& batch) {
    db.run(
        "UPDATE grants SET reason = 'welcome',"
        " account = (SELECT MAX(w.account) FROM grant_welcomes w WHERE w.tag = grants.tag)"
        " WHERE batch = $1 AND state = 'sent' AND account IS NULL",
        {batch}
    );
    db.run(
        "DELETE FROM grant_welcomes WHERE tag IN"
        " (SELECT tag FROM grants WHERE batch = $1 AND state = 'sent' AND account IS NULL)",
        {batch}
    );
    GrantTotal lost;
    for (const Row& grant : db.all(
             "DELETE FROM grants WHERE batch = $1 AND state = 'sent' AND account IS NULL"
             " AND revokes = 0 RETURNING points",
             {batch}
         )) {
        ++lost.count;
        lost.points += grant.integer("points");
    }
    return lost;
}

void delete_undeliverable_grant(Database& db, const std::string& tag) {
    db.run("DELETE FROM grants WHERE tag = $1 AND state = 'account_unknown'", {tag});
}

// --- Welcomes ---

void store_welcome(
    Database& db,
    const std::vector<std::string>& logins,
    const std::string& tag,
    const std::string& account
) {
    for (const std::string& login : logins) {
        db.run(
            "INSERT INTO grant_welcomes (login, tag, account) VALUES ($1, $2, $3)"
            " ON CONFLICT DO NOTHING",
            {login, tag, account}
        );
    }
}

void free_revoked_welcomes(Database& db, const std::string& batch) {
    db.run(
        "DELETE FROM grant_welcomes"
        " WHERE tag IN (SELECT tag FROM grants WHERE batch = $1 AND state = 'revoked')",
        {batch}
    );
}

void supersede_welcome(Transaction& tx, const std::string& account) {
    for (const Row& row :
         tx.all("DELETE FROM grant_welcomes WHERE account = $1 RETURNING tag", {account})) {
        const std::string& tag = row.text("tag");
        if (tx.one("SELECT tag FROM grants WHERE tag = $1 AND batch IS NULL", {tag})) {
            request_grant_revocation(tx, tag);
        }
    }
}

void close_welcome(Database& db, const std::string& account) {
    db.run(
        "UPDATE grant_welcomes SET account = NULL, closed = $2 WHERE account = $1", {account, now()}
    );
}

// --- Retention ---

void delete_welcomes_closed_before(Database& db, TimeS time) {
    db.run("DELETE FROM grant_welcomes WHERE closed < $1", {time});
}

void delete_grant_batches_before(Database& db, TimeS time) {
    db.run(
        "DELETE FROM grant_batches WHERE sent_at < $1 AND issued_at < $1 AND revocable_until < $2",
        {time, now()}
    );
}

bool delete_page_of_grants(Database& db, TimeS received_before) {
    const std::int64_t deleted = db.run(
        "DELETE FROM grants WHERE tag IN (SELECT tag FROM grants WHERE received < $1"
        " AND state <> 'waiting' AND NOT EXISTS (SELECT id FROM grant_batches WHERE id = batch)"
        " LIMIT 5000)",
        {received_before}
    );
    return deleted > 0;
}

}  // namespace tanji::gateway
