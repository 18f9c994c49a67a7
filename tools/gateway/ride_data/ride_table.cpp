#include "tools/gateway/ride_data/ride_table.h"

#include "ledger/carbon/methodology/cap.h"
#include "tools/lib/rides/plausibility.h"
#include "tools/lib/rides/zone.h"

#include <algorithm>
#include <ranges>

#include <fmt/ranges.h>

namespace tanji::gateway {
namespace {

// The index by link is partitioned into quarters of a day, so that a day's rides are written to few
// of its pages. A lookup probes each partition.
std::string for_rides_of_link(std::string_view statement, std::string_view rest = {}) {
    return fmt::format(
        "{} WHERE link = $1 AND ended / 21600 IN (WITH RECURSIVE quarters (k) AS"
        " (SELECT MIN(ended) / 21600 FROM rides UNION ALL SELECT k + 1 FROM quarters"
        " WHERE k < (SELECT MAX(ended) FROM rides) / 21600) SELECT k FROM quarters) {}",
        statement,
        rest
    );
}

}  // namespace

std::vector<std::string_view> ride_schema() {
    // While a correction waits, `old_batch` and `old_n` name the record that still counts.
    // `micrograms_before` are those of the values that the ledger got before the correction.
    // `ride_batches` has the batches and revocations of this database, and adopted batches.
    // `charged` is what `counted` uses of the methodology's caps, as of the batch's `leaves`.
    // `capped` is NULL unless a cap withheld some. For it and `cap_checks`, see
    // rides/capped_rides.h. `scene` is NULL for the first one. `refused` has the values that the
    // verifier last revoked. For `basis`, `derived` and the third step's tables, see fact_page.h
    // and rides/deliveries.h. Only release 0.3.0 writes `gate_entries` and `ride_files`. `followed`
    // is the number of a batch's leaves whose revocations are applied.
    return {
        R"(
CREATE TABLE rides (tag TEXT PRIMARY KEY, link TEXT, ended BIGINT NOT NULL, number TEXT,
    micrograms BIGINT NOT NULL, wanted TEXT, sent TEXT, counted TEXT, cancelled BIGINT NOT NULL,
    state TEXT NOT NULL, batch TEXT, n BIGINT, old_batch TEXT, old_n BIGINT,
    rejections BIGINT NOT NULL DEFAULT 0, micrograms_before BIGINT NOT NULL DEFAULT 0);
CREATE INDEX rides_due ON rides (ended, tag) WHERE state = 'new';
CREATE INDEX rides_by_end ON rides (ended);
CREATE INDEX rides_by_link ON rides ((ended / 21600), link);
CREATE INDEX rides_by_batch ON rides (batch, n) WHERE batch IS NOT NULL;
CREATE INDEX rides_by_old_batch ON rides (old_batch) WHERE old_batch IS NOT NULL;
CREATE TABLE gate_entries (link TEXT, entered BIGINT, station TEXT NOT NULL,
    read_at BIGINT NOT NULL, PRIMARY KEY (link, entered));
CREATE TABLE ride_files (digest TEXT PRIMARY KEY, read_at BIGINT NOT NULL);
CREATE TABLE ride_batches (id TEXT PRIMARY KEY, state TEXT NOT NULL, is_own BIGINT NOT NULL,
    sent_at BIGINT NOT NULL, correctable_until BIGINT NOT NULL DEFAULT 0);
CREATE INDEX ride_batches_by_state ON ride_batches (state, sent_at))",
        R"(
ALTER TABLE rides ADD COLUMN charged BIGINT NOT NULL DEFAULT 0;
ALTER TABLE rides ADD COLUMN capped BIGINT;
CREATE TABLE cap_checks (account TEXT PRIMARY KEY);
ALTER TABLE ride_batches ADD COLUMN leaves BIGINT NOT NULL DEFAULT 0)",
        R"(
ALTER TABLE rides ADD COLUMN scene TEXT;
ALTER TABLE rides ADD COLUMN basis BIGINT;
ALTER TABLE rides ADD COLUMN derived BIGINT;
ALTER TABLE rides ADD COLUMN refused TEXT;
CREATE INDEX rides_inheritable ON rides (link, ended) WHERE derived IS NULL AND link IS NOT NULL;
CREATE TABLE fact_days (day BIGINT, account BLOB, attention BIGINT NOT NULL, facts BLOB NOT NULL,
    PRIMARY KEY (day, account)) WITHOUT ROWID;
CREATE INDEX fact_days_by_attention ON fact_days (attention, day, account) WHERE attention > 0;
CREATE TABLE fact_days_due (day BIGINT, account BLOB, PRIMARY KEY (day, account)) WITHOUT ROWID;
CREATE TABLE deliveries (id BIGINT PRIMARY KEY, scene TEXT NOT NULL, name TEXT NOT NULL,
    name_key TEXT NOT NULL, fingerprint TEXT NOT NULL, map TEXT NOT NULL, arrived BIGINT NOT NULL,
    as_of BIGINT NOT NULL, is_dated BIGINT NOT NULL, state TEXT NOT NULL, reason TEXT,
    replaces BIGINT, row_count BIGINT NOT NULL DEFAULT 0, first_day BIGINT, last_day BIGINT,
    decided_by TEXT, decided BIGINT, is_restated BIGINT NOT NULL DEFAULT 0);
CREATE INDEX deliveries_restated ON deliveries (id) WHERE is_restated = 1;
CREATE INDEX deliveries_by_fingerprint ON deliveries (fingerprint);
CREATE INDEX deliveries_by_name ON deliveries (name_key, id);
CREATE INDEX deliveries_by_state ON deliveries (state, arrived);
CREATE TABLE delivery_days (delivery BIGINT, day BIGINT, account BLOB,
    PRIMARY KEY (delivery, day, account)) WITHOUT ROWID;
CREATE TABLE delivery_counts (delivery BIGINT, is_fact BIGINT, outcome TEXT, n BIGINT NOT NULL,
    PRIMARY KEY (delivery, is_fact, outcome));
CREATE TABLE delivery_lines (delivery BIGINT, line BIGINT, outcome TEXT NOT NULL, reason TEXT,
    PRIMARY KEY (delivery, line));
CREATE TABLE aliases (name TEXT PRIMARY KEY, station TEXT NOT NULL, author TEXT NOT NULL,
    added BIGINT NOT NULL))",
        R"(
DROP INDEX rides_due;
CREATE INDEX rides_due_by_account ON rides ((COALESCE(scene, '')),
    (substr(COALESCE(wanted, counted, tag), 1, 32)), ended) WHERE state = 'new';
CREATE INDEX rides_changed ON rides ((substr(COALESCE(counted, sent), 1, 32)))
    WHERE counted <> COALESCE(wanted, '') OR sent <> COALESCE(wanted, '');
ALTER TABLE ride_batches ADD COLUMN followed BIGINT NOT NULL DEFAULT 2)",
        R"(
CREATE TABLE reject_counts (reason TEXT, scene TEXT, station BLOB, n BIGINT NOT NULL,
    PRIMARY KEY (reason, scene, station));
CREATE INDEX deliveries_listed_by_state ON deliveries (state, id))"
    };
}

void delete_unsent_rides(Database& db, const std::string& link, std::string_view kept_scenes) {
    const std::string uncovered =
        "AND ended + 0 > COALESCE((SELECT covers_until FROM links WHERE id = $1), 0)"
        " AND $2 NOT LIKE '%,' || COALESCE(scene, '') || ',%' ";
    if (kept_scenes.empty()) {
        db.run("DELETE FROM gate_entries WHERE link = $1", {link});
    }
    db.run(
        for_rides_of_link(
            "DELETE FROM rides",
            uncovered + "AND counted IS NULL AND sent IS NULL AND state <> 'conflict'"
        ),
        {link, std::string(kept_scenes)}
    );
    // The ledger keeps what it has, unless the company lowered it or gave it to another person.
    db.run(
        for_rides_of_link(
            "UPDATE rides SET wanted = CASE WHEN substr(wanted, 1, 32) ="
            " substr(COALESCE(sent, counted), 1, 32) AND micrograms >= micrograms_before"
            " THEN COALESCE(sent, counted) END,"
            " state = CASE WHEN state IN ('sent', 'revoking') THEN state ELSE 'new' END",
            uncovered + "AND wanted <> COALESCE(sent, counted)"
        ),
        {link, std::string(kept_scenes)}
    );
}

void forget_rides(Database& db, const std::string& link, TimeS until) {
    db.run("DELETE FROM gate_entries WHERE link = $1 AND entered <= $2", {link, until});
    db.run(for_rides_of_link(erase_ride_sql, "AND ended + 0 <= $3"), {link, now(), until});
}

void move_rides(Database& db, const std::string& link, const std::string& successor) {
    db.run("UPDATE gate_entries SET link = $2 WHERE link = $1", {link, successor});
    db.run(for_rides_of_link("UPDATE rides SET link = $2"), {link, successor});
    db.run(
        "INSERT INTO cap_checks SELECT account FROM links WHERE id = $1 ON CONFLICT DO NOTHING",
        {successor}
    );
}

std::string recheck_caps_sql(std::string_view column, std::string_view source) {
    return fmt::format(
        "INSERT INTO cap_checks SELECT substr({0}, 1, 32) FROM {1} AND {0} IS NOT NULL"
        " ON CONFLICT DO NOTHING RETURNING account",
        column,
        source
    );
}

LinkRides rides_of_link(Database& db, const std::string& link) {
    LinkRides found;
    for (const Row& row : db.all(
             for_rides_of_link(
                 "SELECT state, COUNT(*) AS rides, SUM(micrograms) AS micrograms FROM rides",
                 "AND state IN ('new', 'sent') AND wanted IS NOT NULL AND counted IS NULL GROUP BY "
                 "state"
             ),
             {link}
         )) {
        const auto rides = static_cast<std::uint64_t>(row.integer("rides"));
        if (row.text("state") == "sent") {
            found.waiting = rides;
        } else {
            found.unsent = rides;
            found.unsent_grams = ledger::sum_up(row.integer("micrograms")).grams;
        }
    }
    if (const auto mark = db.one("SELECT value FROM marks WHERE name = $1", {delivery_mark})) {
        found.last_delivery = parse_amount(mark->text("value")).value_or(0);
    }
    return found;
}

std::vector<Row> rides_of_account(Database& db, const std::string& account) {
    const std::string sql = for_rides_of_link(
        "SELECT tag, scene, ended, state, sent, counted, batch, charged, capped,"
        " (SELECT correctable_until FROM ride_batches WHERE id = batch) AS correctable_until,"
        " (SELECT id FROM links WHERE id = link AND (links.ended IS NULL"
        " OR rides.ended <= covers_until)) AS live FROM rides"
    );
    std::vector<Row> rides;
    for (const Row& link : db.all("SELECT id FROM links WHERE account = $1", {account})) {
        std::ranges::move(db.all(sql, {link.text("id")}), std::back_inserter(rides));
    }
    return rides;
}

std::vector<Row> due_rides(Database& db, const std::string& scene, const std::string& after) {
    static const std::string sql = fmt::format(
        "SELECT {0} AS person, tag, rides.ended, link, wanted, counted, batch, n, account, erased,"
        " CASE WHEN links.ended IS NULL OR rides.ended <= covers_until THEN links.id END AS live"
        " FROM rides LEFT JOIN links ON links.id = link WHERE {1} AND {0} > $2 AND {0} <="
        " (SELECT MAX(person) FROM (SELECT {0} AS person FROM rides WHERE {1} AND {0} > $2"
        " ORDER BY 1 LIMIT 5000) AS page) ORDER BY 1, rides.ended",
        "substr(COALESCE(wanted, counted, tag), 1, 32)",
        "state = 'new' AND COALESCE(scene, '') = $1"
    );
    return db.all(sql, {scene, after});
}

DayTotals heavy_days(Database& db, const std::vector<Row>& due, Amount micrograms_max) {
    constexpr std::string_view to_come =
        "CASE WHEN wanted IS NULL OR micrograms < 0 OR state IN ('wrong', 'too_late') THEN 0"
        " ELSE micrograms END";
    using PersonDay = DayTotals::key_type;
    DayTotals totals;
    std::vector<SqlValues> days;
    for (const Row& ride : due) {
        const PersonDay day{ride.text("person"), tools::day_of_total(ride.integer("ended"))};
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
        to_come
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
                 "SELECT COALESCE(counted, sent) AS old, wanted, micrograms_before, {} AS ug FROM "
                 "rides"
                 " WHERE (counted <> COALESCE(wanted, '') OR sent <> COALESCE(wanted, ''))"
                 " AND substr(COALESCE(counted, sent), 1, 32) BETWEEN $1 AND $2",
                 to_come
             ),
             {due.front().text("person"), due.back().text("person")}
         )) {
        const PersonDay day = day_in(ride.text("old"));
        const Amount added = day == day_in(ride.text("wanted")) ? ride.integer("ug") : 0;
        totals[day] += std::max<Amount>(ride.integer("micrograms_before") - added, 0);
    }
    std::erase_if(totals, [&](const auto& total) { return total.second <= micrograms_max; });
    return totals;
}

std::map<std::string, std::string> verdicts_of_rides(
    Database& db, std::span<const SqlValues> tags
) {
    std::map<std::string, std::string> verdicts;
    for (const Row& row : run_in_bulk(
             db,
             "SELECT tag, CASE WHEN state = 'issued' AND capped IS NOT NULL THEN 'capped'"
             " WHEN state = 'new' THEN 'unsent' WHEN state = 'sent' THEN 'unverified'"
             " WHEN state = 'wrong' THEN 'refused' WHEN state = 'revoking' THEN 'cancelled'"
             " ELSE state END AS verdict FROM rides WHERE state <> 'erased' AND tag IN ({})",
             {},
             tags
         )) {
        verdicts[row.text("tag")] = row.text("verdict");
    }
    return verdicts;
}

std::string ride_key(const Tag& tag, bool is_interval, TimeS start) {
    return is_interval ? fmt::format("{}{:010x}", tag.hex(), start) : tag.hex();
}

std::string ride_key(const ledger::Record& record) {
    return ride_key(record.tag, record.source == ledger::Source::interval, record.start);
}

std::string ride_values(const ledger::Record& record) {
    return fmt::format(
        "{} {} {} {} {} {} {}",
        record.account.hex(),
        record.start,
        record.end,
        record.region,
        static_cast<char>(record.quality),
        fmt::join(record.inputs, ","),
        fmt::join(record.keys, ",")
    );
}

ledger::Record ride_record(const std::string& tag, const std::string& values) {
    const auto split = [](std::string_view text, char separator) {
        std::vector<std::string_view> parts;
        for (const auto part : std::views::split(text, separator)) {
            parts.emplace_back(part.begin(), part.end());
        }
        return parts;
    };
    const auto number = [](std::string_view text) { return parse_amount(text).value_or(0); };
    std::vector<std::string_view> fields = split(values, ' ');
    fields.resize(7);
    ledger::Record record;
    record.tag = Tag::from_hex(tag.substr(0, 2 * Tag::length)).value_or(Tag{});
    record.source = tag.size() > 2 * Tag::length ? ledger::Source::interval : ledger::Source::event;
    record.account = UserId::from_hex(fields[0]).value_or(UserId{});
    record.start = number(fields[1]);
    record.end = number(fields[2]);
    record.region = fields[3];
    record.quality = static_cast<std::uint8_t>(fields[4].empty() ? 0 : fields[4].front());
    std::ranges::transform(split(fields[5], ','), std::back_inserter(record.inputs), number);
    for (const std::string_view key : split(fields[6], ',')) {
        record.keys.push_back(static_cast<std::uint16_t>(number(key)));
    }
    return record;
}

}  // namespace tanji::gateway
