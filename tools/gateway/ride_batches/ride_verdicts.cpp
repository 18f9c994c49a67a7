#include "tools/gateway/ride_batches/ride_verdicts.h"

#include "ledger/carbon/activities/batch_records.h"
#include "ledger/log/leaf.h"
#include "tools/gateway/ride_data/fact_page.h"
#include "tools/gateway/ride_data/ride_table.h"

#include <algorithm>

namespace tanji::gateway {
namespace {

// What happens to rides that leave a batch without being issued.
enum class Setback : std::uint8_t { not_sent, rejected, wrong };

std::int64_t count_wrong(const std::vector<Row>& rides) {
    return std::ranges::count(rides, "wrong", [](const Row& row) { return row.text("state"); });
}

// A ride whose values have changed meanwhile is due again in any case.
std::int64_t release_rides(
    Database& db,
    const std::string& batch,
    Setback setback,
    std::int64_t first = 0,
    std::int64_t last = ledger::batch_records_max
) {
    const int rejections = setback == Setback::wrong ? 2 : setback == Setback::rejected ? 1 : 0;
    db.all(
        recheck_caps_sql("sent", "rides WHERE batch = $1 AND n BETWEEN $2 AND $3"),
        {batch, first, last}
    );
    const std::vector<Row> released = db.all(
        "UPDATE rides SET state = CASE WHEN wanted = sent AND rejections + $2 > 1 THEN 'wrong'"
        " ELSE 'new' END, rejections = CASE WHEN wanted = sent THEN rejections + $2 ELSE 0 END,"
        " sent = NULL, batch = COALESCE(old_batch, batch), n = COALESCE(old_n, n),"
        " old_batch = NULL, old_n = NULL, capped = capped * 0"
        " WHERE batch = $1 AND n BETWEEN $3 AND $4 AND state = 'sent' RETURNING state",
        {batch, rejections, first, last}
    );
    return count_wrong(released);
}

// The records that a rejection names as wrong. Only its leaf has them.
std::set<std::int64_t> records_named_wrong(NodeClient& node, const client::Batch& batch) {
    const JsonValue found =
        node.read(fmt::format("/v1/leaves/{}", batch.leaves.at(batch.leaves.size() - 1)));
    const ledger::Leaf leaf =
        tools::unwrap(tools::Cause::unavailable, ledger::read_leaf(required_text(found, "text")));
    const JsonValue verdict = json_of(leaf.payload);
    std::set<std::int64_t> named;
    for (const JsonValue& range : list_of(member_of(verdict, "body"), "except")) {
        const JsonValue::Array& ends = *range.array();
        for (std::uint64_t n = *ends.at(0).integer(); n <= *ends.at(1).integer(); ++n) {
            named.insert(static_cast<std::int64_t>(n));
        }
    }
    return named;
}

void alarm_wrong_rides(Gateway& gateway, const std::string& batch, std::int64_t rides) {
    if (rides > 0) {
        gateway.count("rides_wrong", rides);
        gateway.alarm(
            "rides_wrong",
            batch,
            tr("{} rides of batch {} count only after you report corrected values; GET "
               "/v1/rows lists them",
               rides,
               batch)
        );
    }
}

void apply_ride_verdict(Gateway& gateway, const std::string& id) {
    NodeClient& node = gateway.node();
    const client::Batch batch = node.read_batch(id);
    const std::string& state = batch.state;
    const bool is_issued = state == "issued" || state == "revoked";
    const std::set<std::int64_t> wrong = is_issued             ? record_indexes(batch.released)
                                         : state == "rejected" ? records_named_wrong(node, batch)
                                                               : std::set<std::int64_t>();
    std::vector<SqlValues> conflicts;
    if (batch.conflicts > 0) {
        const Answer listed = node.get("/v1/activities/" + id + "/conflicts");
        if (!listed.ok() && listed.code() != "pruned") {
            throw listed.problem();
        }
        for (const JsonValue& each :
             listed.ok() ? required_list(listed.json, "data") : JsonValue::Array()) {
            conflicts.push_back({required_number(member_of(each, "conflict"), "record")});
        }
    }
    Database& db = gateway.db();
    db.transaction([&] {
        const std::int64_t changed = db.run(
            "UPDATE ride_batches SET state = $2, correctable_until = $3"
            " WHERE id = $1 AND state = 'submitted'",
            {id, state, is_issued ? batch.correctable_until.value() / ms_per_s : 0}
        );
        if (changed == 0) {
            return;  // another instance took over after a lost database session
        }
        erase_rides(gateway, id, record_indexes(batch.erased));
        db.all(recheck_caps_sql("counted", "rides WHERE batch = $1"), {id});  // corrections
        run_in_bulk(
            db, recheck_caps_sql("sent", "rides WHERE batch = $1 AND n IN ({})"), {id}, conflicts
        );
        const std::vector<Row> lost = run_in_bulk(
            db,
            "UPDATE rides SET state = 'conflict', wanted = NULL, sent = NULL, micrograms = 0"
            " WHERE batch = $1 AND n IN ({}) RETURNING n",
            {id},
            conflicts
        );
        gateway.count("rides_conflict", std::ssize(lost));
        std::int64_t waiting = 0;
        for (const std::int64_t n : wrong) {
            waiting += release_rides(db, id, Setback::wrong, n, n);
        }
        if (is_issued) {
            const std::int64_t issued = db.run(
                "UPDATE rides SET state = CASE WHEN wanted = sent THEN 'issued' ELSE 'new' END,"
                " counted = sent, sent = NULL, old_batch = NULL, old_n = NULL, rejections = 0"
                " WHERE batch = $1 AND state = 'sent'",
                {id}
            );
            gateway.count("rides_issued", issued);
        } else {
            waiting += release_rides(db, id, Setback::rejected);
            gateway.alarm(
                "batch_" + state,
                id,
                state == "rejected"
                    ? tr("batch {} was rejected. Rides that were neither named as wrong nor "
                         "rejected before are sent once more",
                         id)
                    : tr("batch {} got no verdict in time. Its rides are sent once more, unless "
                         "they are too late",
                         id)
            );
        }
        alarm_wrong_rides(gateway, id, waiting);
    });
}

// The gateway's own revocations have cleared `counted`. Records are also released by corrections,
// and capped ones with the last of their batch that counts.
void apply_revocations(Gateway& gateway, const client::Batch& batch) {
    Database& db = gateway.db();
    const std::string rides = "batch = $1 AND n IN ({}) AND state NOT IN ('sent', 'revoking')";
    const std::string counted = rides + " AND counted IS NOT NULL";
    std::vector<SqlValues> released;
    for (const std::int64_t n : record_indexes(batch.released)) {
        released.push_back({n});
    }
    std::vector<SqlValues> revoked;
    if (!run_in_bulk(db, "SELECT n FROM rides WHERE " + counted, {batch.id}, released).empty()) {
        for (const BatchRecord& each : gateway.node().read_records(batch.id)) {
            if ((each.later == "revoked" || each.later == "freed") && each.outcome != "capped") {
                revoked.push_back({each.index});
            }
        }
    }
    db.transaction([&] {
        run_in_bulk(db, recheck_caps_sql("counted", "rides WHERE " + rides), {batch.id}, revoked);
        const std::vector<Row> changed = run_in_bulk(
            db,
            "UPDATE rides SET state = CASE WHEN wanted = counted THEN 'wrong' ELSE state END,"
            " refused = counted, counted = NULL WHERE " +
                counted + " RETURNING state",
            {batch.id},
            revoked
        );
        alarm_wrong_rides(gateway, batch.id, count_wrong(changed));
        db.run(
            "UPDATE ride_batches SET followed = $2 WHERE id = $1", {batch.id, batch.leaves.size()}
        );
    });
}

// An import may have given the event to another account. That ride becomes a conflict instead.
void adopt_batch(Gateway& gateway, const client::Batch& batch) {
    Database& db = gateway.db();
    std::vector<SqlValues> rows;
    for (const auto& [index, record, outcome, micrograms, later] :
         gateway.node().read_records(batch.id)) {
        if (record && later.empty() && outcome != "conflict") {
            rows.push_back({ride_key(*record), std::to_string(index), ride_values(*record)});
        }
    }
    const std::string sql = std::string(claim_rides_sql) +
                            "CASE WHEN counted IS NOT NULL THEN batch <> $1 ELSE wanted IS NULL OR"
                            " substr(wanted, 1, 32) = substr(v.column3, 1, 32) END RETURNING tag";
    db.transaction([&] {
        if (!run_in_bulk(db, sql, {batch.id}, rows).empty()) {
            db.run(
                "INSERT INTO ride_batches (id, state, is_own, sent_at)"
                " VALUES ($1, 'submitted', 0, $2) ON CONFLICT (id) DO UPDATE"
                " SET state = 'submitted', leaves = 0",
                {batch.id, batch.submitted_at.value() / ms_per_s}
            );
        }
    });
}

}  // namespace

std::set<std::int64_t> record_indexes(const std::optional<std::vector<std::int64_t>>& list) {
    return list ? std::set(list->begin(), list->end()) : std::set<std::int64_t>();
}

void erase_rides(
    Gateway& gateway, const std::string& batch, const std::set<std::int64_t>& records
) {
    Database& db = gateway.db();
    std::set<std::string> accounts;
    for (const std::int64_t n : records) {
        lock_facts(db);
        if (const auto ride = db.one(
                "SELECT account FROM rides JOIN links ON id = link WHERE batch = $1 AND n = $2",
                {batch, n}
            )) {
            accounts.insert(ride->text("account"));
        }
        db.run(fmt::format("{} WHERE batch = $1 AND n = $3", erase_ride_sql), {batch, now(), n});
    }
    for (const std::string& account : accounts) {
        purge_facts_of(gateway, account);
    }
}

void add_ride_handlers(Gateway& gateway) {
    // After a refusal the ledger may still have the batch, if this database is a restored backup.
    // Without its row here, the next run adopts it.
    gateway.outbox().on("rides.submitted", [&gateway](const Answer& answer, const JsonValue& note) {
        const std::string id = text_of(note, "id");
        if (answer.ok()) {
            gateway.db().run("UPDATE ride_batches SET state = 'submitted' WHERE id = $1", {id});
            gateway.count("rides_sent", static_cast<std::int64_t>(number_of(note, "rides")));
        } else {
            gateway.db().run("DELETE FROM ride_batches WHERE id = $1", {id});
            release_rides(gateway.db(), id, Setback::not_sent);
        }
    });
    gateway.outbox().on("rides.revoked", [&gateway](const Answer& answer, const JsonValue& note) {
        gateway.db().run("DELETE FROM ride_batches WHERE id = $1", {text_of(note, "id")});
        const std::int64_t rides = gateway.db().run(
            "UPDATE rides SET counted = CASE WHEN $2 = 0 THEN counted END,"
            " state = CASE WHEN $2 = 1 AND wanted IS NULL THEN 'cancelled' ELSE 'new' END"
            " WHERE batch = $1 AND state = 'revoking'",
            {text_of(note, "batch"), answer.ok()}
        );
        gateway.count("rides_revoked", answer.ok() ? rides : 0);
    });
}

void follow_ride_verdicts(Gateway& gateway) {
    tools::Remote remote = gateway.node().anonymous();
    for (const Row& batch :
         gateway.db().all("SELECT id FROM ride_batches WHERE state = 'submitted' ORDER BY sent_at"
         )) {
        const std::string& id = batch.text("id");
        if (!gateway.is_stopping() &&
            client::read_batch(remote.get_json("/v1/activities/" + id), gateway.node().rules())
                    .state != "submitted") {
            apply_ride_verdict(gateway, id);
        }
    }
}

// Each revocation adds a leaf to its batch.
void follow_revocations(Gateway& gateway) {
    Database& db = gateway.db();
    const Row first = db.one("SELECT MIN(sent_at) AS sent FROM ride_batches").value();
    for (const client::Batch& batch :
         batches_since(gateway, first.is_null("sent") ? now() : first.integer("sent"))) {
        if (!gateway.is_stopping() &&
            db.one(
                "SELECT id FROM ride_batches WHERE id = $1 AND state IN ('issued', 'revoked')"
                " AND followed < $2",
                {batch.id, batch.leaves.size()}
            )) {
            apply_revocations(gateway, gateway.node().read_batch(batch.id));
        }
    }
}

void adopt_batches(Gateway& gateway, const RideRules& rules, TimeS since) {
    for (const client::Batch& batch : batches_since(gateway, since)) {
        const std::string& id = batch.id;
        if ((batch.state == "submitted" || batch.state == "issued") &&
            slug_of(batch.methodology) == slug_of(rules.methodology.ref) &&
            !gateway.db().one("SELECT id FROM ride_batches WHERE id = $1 AND is_own = 1", {id})) {
            adopt_batch(gateway, batch);
        }
    }
}

}  // namespace tanji::gateway
