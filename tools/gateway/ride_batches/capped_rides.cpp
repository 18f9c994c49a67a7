#include "tools/gateway/ride_batches/capped_rides.h"

#include "ledger/carbon/activities/cap_windows.h"
#include "tools/gateway/ride_data/ride_table.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <tuple>

namespace tanji::gateway {
namespace {

// Rows of tag, micrograms, and 1 if a cap withheld some.
std::vector<SqlValues> read_charges(NodeClient& node, const std::string& batch) {
    std::vector<SqlValues> rows;
    for (const auto& [index, record, outcome, micrograms, later] : node.read_records(batch)) {
        // The ledger frees capped records with the last record of their batch that counts.
        const bool is_capped = (outcome == "cut" && later.empty()) ||
                               (outcome == "capped" && (later.empty() || later == "freed"));
        const bool uses_caps = later.empty() || later == "revoked";
        if (record) {
            rows.push_back(
                {ride_key(*record),
                 std::to_string(uses_caps ? micrograms : 0),
                 is_capped ? "1" : "0"}
            );
        }
    }
    return rows;
}

// Older rides of such a window are deleted, so its use is unknown.
bool begins_before(
    const ledger::Methodology& methodology, const ledger::Record& record, TimeS time
) {
    Date first = date_of(methodology, record);
    if (std::ranges::count(methodology.caps, ledger::CapWindow::month, &ledger::Cap::window) > 0) {
        first.day = 1;
    }
    return start_of_day(day_from_civil(first), methodology.utc_offset_minutes) < time;
}

struct CappedScene {
    explicit CappedScene(const RideRules& rules)
        : evaluator(rules.import, rules.versions, rules.factors),
          kept_since(rules.kept_since()) {}

    RideEvaluator evaluator;
    TimeS kept_since;
};
using CappedScenes = std::map<std::string, CappedScene>;

// Replays the account's windows, and then corrects its capped rides in the order of their ends.
Resends resends_of_account(
    std::vector<Row> rides, const std::string& account, CappedScenes& scenes
) {
    if (std::ranges::all_of(rides, [](const Row& ride) { return ride.is_null("capped"); })) {
        return {};
    }
    std::erase_if(rides, [&](const Row& ride) { return !scenes.contains(ride.text("scene")); });
    tools::ImportedRecord made;
    const auto evaluate = [&](const Row& ride, std::string_view column) {
        RideEvaluator& evaluator = scenes.at(ride.text("scene")).evaluator;
        made = {};
        made.record = ride_record(ride.text("tag"), ride.text(column));
        const auto choice = ride.is_null(column) ? std::nullopt : evaluator.evaluate(made);
        return choice ? evaluator.documents(*choice).methodology : nullptr;
    };
    std::ranges::sort(rides, {}, [](const Row& ride) {
        return std::tuple(ride.integer("ended"), ride.text("tag"));
    });
    ledger::WindowMap windows;
    for (const Row& ride : rides) {
        if (const auto* const version = evaluate(ride, "counted")) {
            raise_windows(*version, made.record, ride.integer("charged"), windows);
        }
        if (const auto* const version = evaluate(ride, "sent")) {
            raise_windows(*version, made.record, made.micrograms, windows);
        }
    }
    Resends resends;
    std::string batch;
    for (const Row& ride : rides) {
        const bool may_resend = !ride.is_null("capped") && ride.text("state") == "issued" &&
                                ride.integer("correctable_until") > now() &&
                                !ride.is_null("live") &&
                                (batch.empty() || batch == ride.text("batch"));
        const auto* const version = may_resend ? evaluate(ride, "counted") : nullptr;
        if (version == nullptr ||
            begins_before(*version, made.record, scenes.at(ride.text("scene")).kept_since)) {
            continue;
        }
        ledger::WindowMap after = windows;
        lower_windows(*version, made.record, ride.integer("charged"), after);
        const Date date = date_of(*version, made.record);
        const Amount expected =
            charge(*version, made.micrograms, account, made.record.tag.hex(), date, after)
                .micrograms;
        if (expected > ride.integer("charged") && expected != ride.integer("capped")) {
            resends[ride.text("tag")] = expected;
            batch = ride.text("batch");
            windows = std::move(after);
        }
    }
    return resends;
}

}  // namespace

void learn_charges(Gateway& gateway, const RideRules& rules) {
    std::set<std::string> with_caps;
    for (const ledger::Methodology& version : rules.versions) {
        if (!version.caps.empty()) {
            with_caps.insert(version.ref);
        }
    }
    if (with_caps.empty()) {
        return;
    }
    Database& db = gateway.db();
    for (const client::Batch& batch : batches_since(gateway, rules.kept_since())) {
        if (gateway.is_stopping() || !with_caps.contains(batch.methodology) ||
            !db.one(
                "SELECT id FROM ride_batches WHERE id = $1 AND state IN ('issued', 'revoked')"
                " AND leaves <> $2",
                {batch.id, batch.leaves.size()}
            )) {
            continue;
        }
        const std::vector<SqlValues> rows = read_charges(gateway.node(), batch.id);
        const std::string recheck = recheck_caps_sql(
            "counted",
            "(VALUES {}) AS v CROSS JOIN rides WHERE tag = v.column1 AND batch || '' = $1"
            " AND (charged > CAST(v.column2 AS BIGINT) OR (v.column3 = '1' AND (capped IS NULL"
            " OR (SELECT leaves FROM ride_batches WHERE id = $1) = 0)))"
        );
        db.transaction([&] {
            run_in_bulk(db, recheck, {batch.id}, rows);
            run_in_bulk(
                db,
                "UPDATE rides SET charged = CAST(v.column2 AS BIGINT), capped = CASE"
                " WHEN v.column3 = '0' THEN NULL WHEN capped > CAST(v.column2 AS BIGINT) THEN "
                "capped"
                " ELSE 0 END FROM (VALUES {}) AS v WHERE tag = v.column1 AND batch || '' = $1"
                " AND (charged <> CAST(v.column2 AS BIGINT) OR capped IS NOT NULL"
                " OR v.column3 = '1') RETURNING tag",
                {batch.id},
                rows
            );
            db.run(
                "UPDATE ride_batches SET leaves = $2 WHERE id = $1", {batch.id, batch.leaves.size()}
            );
        });
    }
}

Resends find_resends(Database& db, const std::vector<RideRulesPtr>& learnt) {
    CappedScenes scenes;
    for (const RideRulesPtr& rules : learnt) {
        scenes.try_emplace(rules->scene.key, *rules);
    }
    const auto is_changing = [&](const Row& ride) {
        return !ride.is_null("counted") &&
               (ride.text("state") == "new" || ride.text("state") == "revoking" ||
                !scenes.contains(ride.text("scene")));
    };
    Resends resends;
    std::vector<SqlValues> done;
    for (const Row& row :
         db.all("SELECT account FROM cap_checks EXCEPT"
                " SELECT substr(counted, 1, 32) FROM rides WHERE old_batch IS NOT NULL")) {
        const std::string& account = row.text("account");
        const std::vector<Row> rides = rides_of_account(db, account);
        Resends found = resends_of_account(rides, account, scenes);
        if (found.empty() && std::ranges::none_of(rides, is_changing)) {
            done.push_back({account});
        }
        resends.merge(found);
    }
    run_in_bulk(db, "DELETE FROM cap_checks WHERE account IN ({}) RETURNING account", {}, done);
    return resends;
}

}  // namespace tanji::gateway
