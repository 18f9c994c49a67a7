#include "tools/gateway/ride_batches/ride_verdicts.h"

#include "ledger/log/leaf.h"
#include "tools/gateway/ride_data/fact_page.h"
#include "tools/gateway/ride_data/ride_table.h"

#include <algorithm>

namespace tanji::gateway {
namespace {

// The records that a rejection names as wrong. Only its leaf has them.
RecordIndexes records_named_wrong(NodeClient& node, const client::Batch& batch) {
    const JsonValue found =
        node.read(fmt::format("/v1/leaves/{}", batch.leaves.at(batch.leaves.size() - 1)));
    const ledger::Leaf leaf =
        tools::unwrap(tools::Cause::unavailable, ledger::read_leaf(required_text(found, "text")));
    const JsonValue verdict = json_of(leaf.payload);
    RecordIndexes named;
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
               "/v1/rows lists them. Values that were issued earlier still count unless they were "
               "revoked",
               rides,
               batch)
        );
    }
}

// The records whose events the ledger already had. There are none if the node has pruned the list.
RecordIndexes records_in_conflict(NodeClient& node, const client::Batch& batch) {
    if (batch.conflicts == 0) {
        return {};
    }
    const Answer listed = node.get("/v1/activities/" + batch.id + "/conflicts");
    if (listed.code() == "pruned") {
        return {};
    }
    if (!listed.ok()) {
        throw listed.problem();
    }
    RecordIndexes records;
    for (const JsonValue& each : required_list(listed.json, "data")) {
        records.insert(required_number(member_of(each, "conflict"), "record"));
    }
    return records;
}

void apply_ride_verdict(Gateway& gateway, const std::string& id) {
    NodeClient& node = gateway.node();
    const client::Batch batch = node.read_batch(id);
    const BatchState state = ride_batch_states().parse(batch.state);
    if (state == BatchState::submitted) {
        return;  // this node lags behind the one that has shown the verdict
    }
    const bool is_issued = state == BatchState::issued || state == BatchState::revoked;
    const bool is_rejected = state == BatchState::rejected;
    // An issued batch has released the records that its verdict excluded, or that were revoked
    // since.
    const RecordIndexes refused = is_issued     ? record_indexes(batch.released)
                                  : is_rejected ? records_named_wrong(node, batch)
                                                : RecordIndexes();
    const RecordIndexes conflicts = records_in_conflict(node, batch);
    const TimeS correctable_until = is_issued ? batch.correctable_until.value() / ms_per_s : 0;
    Database& db = gateway.db();
    db.transaction([&] {
        if (!decide_ride_batch(db, id, state, correctable_until)) {
            return;  // another instance took over after a lost database session
        }
        erase_rides(gateway, id, record_indexes(batch.erased));
        request_cap_checks(db, id);
        gateway.count("rides_conflict", mark_conflicting_rides(db, id, conflicts));
        std::int64_t wrong = mark_sent_rides_wrong(db, id, refused);
        if (is_issued) {
            gateway.count("rides_issued", issue_sent_rides(db, id));
        } else {
            wrong += retry_sent_rides(db, id);
            gateway.alarm(
                "batch_" + batch.state,
                id,
                is_rejected
                    ? tr("batch {} was rejected. Rides that were neither named as wrong nor "
                         "rejected before are sent once more",
                         id)
                    : tr("batch {} got no verdict in time. Its rides are sent once more, unless "
                         "they are too late or have failed before",
                         id)
            );
        }
        alarm_wrong_rides(gateway, id, wrong);
    });
}

// Finds the records of an issued batch that somebody else has revoked. The batch's `released` lists
// them, but also the gateway's own revocations, corrected records, and capped ones, which the
// ledger frees with the last record that counts. The first two are no ride's `counted` any more. So
// the records are read only if some ride is left, to tell revoked ones from capped ones.
void apply_revocations(Gateway& gateway, const client::Batch& batch) {
    Database& db = gateway.db();
    RecordIndexes revoked;
    if (has_counted_rides(db, batch.id, record_indexes(batch.released))) {
        for (const BatchRecord& each : gateway.node().read_records(batch.id)) {
            if ((each.later == "revoked" || each.later == "freed") && each.outcome != "capped") {
                revoked.insert(each.index);
            }
        }
    }
    db.transaction([&] {
        const std::int64_t wrong = refuse_counted_rides(db, batch.id, revoked, batch.leaves.size());
        alarm_wrong_rides(gateway, batch.id, wrong);
    });
}

}  // namespace

RecordIndexes record_indexes(const std::optional<std::vector<std::int64_t>>& list) {
    return list ? std::set(list->begin(), list->end()) : RecordIndexes();
}

void erase_rides(Gateway& gateway, const std::string& batch, const RecordIndexes& records) {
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
        erase_ride(db, batch, n);
    }
    for (const std::string& account : accounts) {
        purge_facts_of(gateway, account);
    }
}

void add_ride_handlers(Gateway& gateway) {
    gateway.outbox().on("rides.submitted", [&gateway](const Answer& answer, const JsonValue& note) {
        const std::string id = text_of(note, "id");
        if (answer.ok()) {
            confirm_ride_batch(gateway.db(), id);
            gateway.count("rides_sent", static_cast<std::int64_t>(number_of(note, "rides")));
        } else {
            discard_ride_batch(gateway.db(), id);
        }
    });
    gateway.outbox().on("rides.revoked", [&gateway](const Answer& answer, const JsonValue& note) {
        const std::int64_t rides = finish_ride_revocation(
            gateway.db(), text_of(note, "id"), text_of(note, "batch"), answer.ok()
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

// Each revocation adds a leaf to its batch, so only batches with new leaves are read.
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
            const std::vector<BatchRecord> records = gateway.node().read_records(id);
            const TimeS sent_at = batch.submitted_at.value() / ms_per_s;
            gateway.db().transaction([&] { adopt_ride_batch(gateway.db(), id, sent_at, records); });
        }
    }
}

}  // namespace tanji::gateway
