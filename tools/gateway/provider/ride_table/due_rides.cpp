#include "tools/gateway/provider/ride_table/due_rides.h"

#include "tools/gateway/provider/ride_table/ride_values.h"
#include "tools/gateway/provider/ride_table/statements.h"
#include "tools/lib/rides/plausibility.h"
#include "tools/lib/rides/zone.h"

#include <algorithm>
#include <ranges>

namespace tanji::gateway {
namespace {

// Updates the rides that are still as the daily run has read them. Returns their number.
std::int64_t update_due_rides(
    Database& db,
    std::span<const PlannedRide> rides,
    std::string_view assignment,
    const SqlValues& values = {}
) {
    std::vector<SqlValues> rows;
    for (const PlannedRide& ride : rides) {
        rows.push_back({ride.tag, ride.wanted});
    }
    const std::string sql = fmt::format(
        "UPDATE rides SET {} FROM (VALUES {{}}) AS v WHERE tag = v.column1"
        " AND state || '' = 'new' AND COALESCE(wanted, '') = v.column2 RETURNING tag",
        assignment
    );
    return std::ssize(run_in_bulk(db, sql, values, rows));
}

void insert_sending_command(Database& db, const std::string& id) {
    db.run(
        "INSERT INTO ride_batches (id, state, is_own, sent_at) VALUES ($1, 'sending', 1, $2)",
        {id, now()}
    );
}

// Selects the rides of the scene $1 that meet `condition`, for the next values of `key` after $2.
std::string page_of_rides_sql(std::string_view condition, std::string_view key) {
    return fmt::format(
        "SELECT {0} AS person, tag, rides.ended, link, wanted, COALESCE(sent, counted) AS counted,"
        " batch, n, account, erased, refused, ledger_tag, number, micrograms, micrograms_before,"
        " CASE WHEN links.ended IS NULL OR rides.ended <= covers_until THEN links.id END AS live"
        " FROM rides LEFT JOIN links ON links.id = link WHERE {1} AND {0} > $2 AND {0} <="
        " (SELECT MAX(person) FROM (SELECT {0} AS person FROM rides WHERE {1} AND {0} > $2"
        " ORDER BY 1 LIMIT 5000) AS page) ORDER BY 1, rides.ended",
        key,
        fmt::format("{} AND COALESCE(scene, '') = $1", condition)
    );
}

}  // namespace

DueRide::DueRide(const Row& row)
    : tag(row.text("tag")),
      ledger_tag(row.optional_text("ledger_tag")),
      number(row.text("number")),
      person(row.text("person")),
      ended(row.integer("ended")),
      wanted(row.optional_text("wanted")),
      counted(row.optional_text("counted")),
      refused(row.optional_text("refused")),
      micrograms(row.integer("micrograms")),
      micrograms_before(row.integer("micrograms_before")),
      batch(row.optional_text("batch")),
      index(row.optional_integer("n")),
      link(row.optional_text("link")),
      account(row.optional_text("account")),
      erased_until(row.optional_integer("erased")),
      has_consent(!row.is_null("live")) {}

bool DueRide::is_refused() const {
    return wanted && refused && gateway::is_refused(*wanted, *refused);
}

std::optional<RideState> DueRide::settled_state() const {
    if (is_refused()) {
        return counted ? std::nullopt : std::optional(RideState::wrong);
    }
    if (!link || wanted == counted) {
        return counted ? RideState::issued : RideState::cancelled;
    }
    return std::nullopt;
}

std::vector<DueRide> due_rides(Database& db, const std::string& scene, const std::string& after) {
    static const std::string sql =
        page_of_rides_sql("state = 'new'", "substr(COALESCE(wanted, counted, tag), 1, 32)");
    const std::vector<Row> rows = db.all(sql, {scene, after});
    return {rows.begin(), rows.end()};
}

std::string last_due_person(Database& db, const std::string& batch) {
    constexpr std::string_view sql =
        "SELECT MAX(substr(COALESCE(wanted, counted, tag), 1, 32)) AS person FROM rides"
        " WHERE batch = $1 AND state || '' = 'new'";
    return db.one(sql, {batch}).value().text("person");
}

std::vector<DueRide> contested_rides(
    Database& db, const std::string& scene, const std::string& after
) {
    static const std::string sql = page_of_rides_sql(
        "tag IN (SELECT h.tag FROM ride_holds h CROSS JOIN rides r WHERE is_contested = 1"
        " AND h.tag > $2 AND r.tag = h.tag AND COALESCE(r.scene, '') = $1"
        " AND r.state NOT IN ('conflict', 'erased') ORDER BY h.tag LIMIT 5000)",
        "tag"
    );
    const std::vector<Row> rows = db.all(sql, {scene, after});
    return {rows.begin(), rows.end()};
}

std::vector<SqlValues> tags_of(std::span<const DueRide> rides) {
    return as_rows(std::views::transform(rides, &DueRide::tag));
}

std::map<std::string, TimeS> first_due_rides(Database& db) {
    std::map<std::string, TimeS> first;
    for (const Row& row :
         db.all("SELECT COALESCE(scene, '') AS scene, MIN(ended) AS ended FROM rides"
                " WHERE state = 'new' GROUP BY 1")) {
        first[row.text("scene")] = row.integer("ended");
    }
    return first;
}

DayTotals heavy_days(Database& db, std::span<const DueRide> due, Amount micrograms_max) {
    constexpr std::string_view expected =
        "CASE WHEN wanted IS NULL OR micrograms < 0 OR state IN ('wrong', 'too_late') THEN 0"
        " ELSE micrograms END";
    using PersonDay = DayTotals::key_type;
    DayTotals totals;
    std::vector<SqlValues> days;
    for (const DueRide& ride : due) {
        const PersonDay day{ride.person, tools::day_of_total(ride.ended)};
        if (totals.try_emplace(day).second) {
            const TimeS first = start_of_day(day.second, tools::ledger_zone()) + 1;
            days.push_back({day.first, std::to_string(first)});
        }
    }
    const std::string sums = fmt::format(
        "SELECT account, {0} AS first_end, (SELECT CAST(SUM({1}) AS BIGINT) FROM rides WHERE"
        " link = links.id AND ended / 21600 IN ({0} / 21600, {0} / 21600 + 1, {0} / 21600 + 2,"
        " {0} / 21600 + 3, {0} / 21600 + 4) AND ended - {0} BETWEEN 0 AND 86399) AS ug"
        " FROM (VALUES {{}}) AS v CROSS JOIN links WHERE account = v.column1",
        "CAST(v.column2 AS BIGINT)",
        expected
    );
    for (const Row& sum : run_in_bulk(db, sums, {}, days)) {
        totals[{sum.text("account"), tools::day_of_total(sum.integer("first_end"))}] +=
            sum.integer("ug");
    }
    const auto day_in = [](const std::string& values) {
        return PersonDay(values.substr(0, 32), tools::day_of_total(ride_record("", values).end));
    };
    for (const Row& ride : db.all(
             fmt::format(
                 "SELECT COALESCE(counted, sent) AS old, wanted, micrograms_before, {} AS ug"
                 " FROM rides WHERE (counted <> COALESCE(wanted, '')"
                 " OR sent <> COALESCE(wanted, ''))"
                 " AND substr(COALESCE(counted, sent), 1, 32) BETWEEN $1 AND $2",
                 expected
             ),
             {due.front().person, due.back().person}
         )) {
        const PersonDay day = day_in(ride.text("old"));
        const Amount added = day == day_in(ride.text("wanted")) ? ride.integer("ug") : 0;
        totals[day] += std::max<Amount>(ride.integer("micrograms_before") - added, 0);
    }
    std::erase_if(totals, [&](const auto& total) { return total.second <= micrograms_max; });
    return totals;
}

bool claim_rides_for_batch(
    Database& db, const std::string& batch, std::span<const PlannedRide> rides
) {
    std::vector<SqlValues> rows;
    for (const PlannedRide& ride : rides) {
        rows.push_back({ride.tag, std::to_string(rows.size()), ride.wanted});
    }
    insert_sending_command(db, batch);
    return put_rides_into_batch(db, batch, rows, "wanted = v.column3") == rides.size();
}

bool claim_rides_for_revocation(
    Database& db, const std::string& command, std::span<const PlannedRide> rides
) {
    insert_sending_command(db, command);
    return update_due_rides(db, rides, "state = 'revoking'") == std::ssize(rides);
}

std::int64_t settle_due_rides(Database& db, std::span<const PlannedRide> rides, RideState state) {
    ride_states().check(RideState::due, state);
    return update_due_rides(db, rides, "state = $1", {ride_states().name(state)});
}

void clear_counted_values(Database& db, std::span<const PlannedRide> rides) {
    update_due_rides(db, rides, "counted = NULL");
}

}  // namespace tanji::gateway
