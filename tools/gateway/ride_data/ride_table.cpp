#include "tools/gateway/ride_data/ride_table.h"

#include "ledger/base/crypto.h"
#include "ledger/carbon/activities/batch_records.h"
#include "ledger/carbon/methodology/cap.h"
#include "tools/lib/rides/plausibility.h"
#include "tools/lib/rides/zone.h"

#include <algorithm>
#include <ranges>

#include <fmt/ranges.h>

namespace tanji::gateway {
namespace {

// Conditions such as `state || '' = 'new'` and `ended + 0` hide a column from the query planner.
// Otherwise it may scan that column's index, which its statistics can call empty, instead of
// looking up each key.

// The row's `ended` becomes $2, the present, because the time of a ride is personal data too.
constexpr std::string_view erase_ride_sql =
    "UPDATE rides SET state = 'erased', ended = $2, link = NULL, number = NULL, micrograms = 0,"
    " wanted = NULL, sent = NULL, counted = NULL, batch = NULL, n = NULL, old_batch = NULL,"
    " old_n = NULL, micrograms_before = 0, charged = 0, capped = NULL, refused = NULL";

// The rides that count with some records of the batch $1, and that no command concerns.
constexpr std::string_view counted_records_sql =
    "batch = $1 AND n IN ({}) AND state NOT IN ('sent', 'revoking') AND counted IS NOT NULL";

// Makes a ride the record v.column2 of the batch $1.
constexpr std::string_view enter_batch_sql =
    "state = 'sent', batch = $1, n = CAST(v.column2 AS BIGINT),"
    " old_batch = CASE WHEN counted IS NOT NULL THEN batch END,"
    " old_n = CASE WHEN counted IS NOT NULL THEN n END";

constexpr std::string_view is_idle_sql = "state NOT IN ('sent', 'revoking', 'conflict', 'erased')";

// A ride becomes `wrong` with this many failed batches.
constexpr int ride_rejections_max = 2;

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

// The records that are not erased, by the tags of their rides.
std::map<std::string, const BatchRecord*> by_ride(
    Database& db, std::span<const BatchRecord> records
) {
    std::map<std::string, const BatchRecord*> found;
    for (const BatchRecord& each : records) {
        if (each.record) {
            found.emplace(ride_key(*each.record), &each);
        }
    }
    if (!db.one("SELECT tag FROM rides WHERE ledger_tag > '' ORDER BY ledger_tag LIMIT 1")) {
        return found;
    }
    std::map<std::string, const BatchRecord*> paired;
    for (const Row& ride : run_in_bulk(
             db,
             "SELECT tag, ledger_tag FROM rides WHERE ledger_tag IN ({})",
             {},
             as_rows(std::views::keys(found))
         )) {
        if (const auto record = found.extract(ride.text("ledger_tag"))) {
            paired[ride.text("tag")] = record.mapped();
        }
    }
    paired.merge(found);
    return paired;
}

// Rows of tag, index, values, concealed values and micrograms, for all records but conflicts.
std::vector<SqlValues> rows_of_records(
    Database& db, std::span<const BatchRecord> records, bool with_released
) {
    std::vector<SqlValues> rows;
    for (const auto& [tag, each] : by_ride(db, records)) {
        if (each->outcome != "conflict" && (with_released || each->later.empty())) {
            const std::string values = ride_values(*each->record);
            rows.push_back(
                {tag,
                 std::to_string(each->index),
                 values,
                 concealed(values),
                 std::to_string(each->micrograms)}
            );
        }
    }
    return rows;
}

// Makes the rides of such rows `sent`, whatever they want. Their values are concealed unless they
// meet `is_plain`. Returns each ride's `tag` and `counted`.
std::vector<Row> force_rides_into_batch(
    Database& db,
    const std::string& batch,
    std::span<const SqlValues> rows,
    std::string_view is_plain
) {
    const std::string sql = fmt::format(
        "UPDATE rides SET {}, sent = CASE WHEN {} THEN v.column3 ELSE v.column4 END,"
        " micrograms_before = CAST(v.column5 AS BIGINT) FROM (VALUES {{}}) AS v"
        " WHERE tag = v.column1 AND {} RETURNING tag, counted",
        enter_batch_sql,
        is_plain,
        is_idle_sql
    );
    return run_in_bulk(db, sql, {batch}, rows);
}

std::int64_t count_wrong(const std::vector<Row>& rides) {
    return std::ranges::count(rides, RideState::wrong, ride_state_of);
}

// A statement that enters accounts into `cap_checks`: those in the column `sent` or `counted` of
// the rows that `source` selects. `source` is what follows FROM, and ends in a WHERE clause.
std::string recheck_caps_sql(std::string_view column, std::string_view source) {
    return fmt::format(
        "INSERT INTO cap_checks (account) SELECT substr({0}, 1, 32) FROM {1} AND {0} IS NOT NULL"
        " ON CONFLICT DO NOTHING RETURNING account",
        column,
        source
    );
}

// Puts the due rides that meet `condition` into a batch, from rows of tag, index and values.
// Returns their number.
std::size_t put_rides_into_batch(
    Database& db,
    const std::string& batch,
    std::span<const SqlValues> rows,
    std::string_view condition
) {
    const std::string sql = fmt::format(
        "UPDATE rides SET {}, sent = v.column3 FROM (VALUES {{}}) AS v"
        " WHERE tag = v.column1 AND state || '' = 'new' AND {} RETURNING tag",
        enter_batch_sql,
        condition
    );
    return run_in_bulk(db, sql, {batch}, rows).size();
}

// Updates the rides that are still as the daily run has read them. Returns their number.
std::int64_t update_due_rides(
    Database& db,
    std::span<const DueRide> rides,
    std::string_view assignment,
    const SqlValues& values = {}
) {
    std::vector<SqlValues> rows;
    for (const DueRide& ride : rides) {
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

// Takes the sent rides with the indexes `first` to `last` out of a batch that has not issued them,
// and adds to their `rejections`. Those concern only the values that were sent, so a ride whose
// `wanted` has changed starts again at 0. A correction points back to the record that still
// counts. `capped * 0` resets an expectation, but keeps NULL. Returns how many became `wrong`.
std::int64_t take_rides_out_of_batch(
    Database& db,
    const std::string& batch,
    int rejections,
    std::int64_t first = 0,
    std::int64_t last = ledger::batch_records_max
) {
    db.all(
        recheck_caps_sql("sent", "rides WHERE batch = $1 AND n BETWEEN $2 AND $3"),
        {batch, first, last}
    );
    return count_wrong(db.all(
        "UPDATE rides SET state = CASE WHEN wanted = sent AND rejections + $2 >= $5 THEN 'wrong'"
        " ELSE 'new' END, rejections = CASE WHEN wanted = sent THEN rejections + $2 ELSE 0 END,"
        " sent = NULL, batch = COALESCE(old_batch, batch), n = COALESCE(old_n, n),"
        " old_batch = NULL, old_n = NULL, capped = capped * 0, refused = CASE"
        " WHEN $2 >= $5 AND counted IS NULL AND sent LIKE '#%' THEN sent ELSE refused END"
        " WHERE batch = $1 AND n BETWEEN $3 AND $4 AND state = 'sent' RETURNING state",
        {batch, rejections, first, last, ride_rejections_max}
    ));
}

}  // namespace

const StateMachine<RideState>& ride_states() {
    using enum RideState;
    static const StateMachine<RideState> machine{{
        {due, "new", {sent, revoking, issued, cancelled, wrong, too_late, conflict, erased}},
        {sent, "sent", {issued, due, wrong, conflict, erased}},
        {revoking, "revoking", {cancelled, due, erased}},
        {issued, "issued", {due, sent, wrong, erased}},
        {cancelled, "cancelled", {due, sent, erased}},
        {wrong, "wrong", {due, sent, erased}},
        {too_late, "too_late", {due, sent, wrong, erased}},
        {conflict, "conflict", {erased}},
        {erased, "erased", {}},
    }};
    return machine;
}

// A decided batch becomes `submitted` again when it adopts more rides, or loses its verdict.
const BatchStates& ride_batch_states() {
    using enum BatchState;
    static const BatchStates machine{{
        {sending, "sending", {submitted}},
        {submitted, "submitted", {issued, revoked, rejected, lapsed}},
        {issued, "issued", {submitted}},
        {revoked, "revoked", {submitted}},
        {rejected, "rejected", {submitted}},
        {lapsed, "lapsed", {submitted}},
    }};
    return machine;
}

RideState ride_state_of(const Row& row) {
    return ride_states().parse(row.text("state"));
}

// The columns of `rides` that the header does not explain:
//
//     batch, n           batch and index of the sent record, else the counted, else the last tried
//     old_batch, old_n   while a correction waits, the record that still counts
//     micrograms         those of `wanted`
//     micrograms_before  those of the values that the ledger got before `wanted` changed
//     rejections         how often a batch with `wanted` has failed
//     refused            the values that somebody else has last revoked
//     charged            what `counted` uses of the methodology's caps
//     capped             NULL unless a cap withheld some; then 0, or what a resend should count
//     cancelled          1 if the provider has cancelled the ride, whatever its `state`
//     scene              NULL for the first scene
//     basis, derived     DerivedRide's `basis` and `checksum`
//     ledger_tag         the tag of its records, if a pair has given it another than its own
//
// A batch of another program has `is_own` 0. Each command that concerns a batch adds a leaf to it
// on the ledger: `leaves` and `followed` are how many it had when its charges and its revocations
// were last copied, and `changed` is when the gateway last learnt of one. Only release 0.3.0 adds
// rows to `gate_entries` and `ride_files`.
std::vector<std::string_view> ride_schema() {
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
CREATE INDEX deliveries_listed_by_state ON deliveries (state, id))",
        R"(
ALTER TABLE rides ADD COLUMN ledger_tag TEXT;
CREATE INDEX rides_by_ledger_tag ON rides (ledger_tag) WHERE ledger_tag IS NOT NULL;
ALTER TABLE ride_batches ADD COLUMN changed BIGINT;
CREATE TABLE ride_pairs (tag TEXT PRIMARY KEY, old_tag TEXT NOT NULL UNIQUE, is_sent BIGINT NOT NULL);
CREATE TABLE ride_holds (tag TEXT PRIMARY KEY, is_doubted BIGINT NOT NULL, undone TEXT,
    restated TEXT, moved_to TEXT) WITHOUT ROWID;
CREATE INDEX ride_holds_by_move ON ride_holds (moved_to) WHERE moved_to IS NOT NULL)",
        R"(
CREATE TABLE stations (scene TEXT, name TEXT, neighbours TEXT NOT NULL, PRIMARY KEY (scene, name)))",
        R"(
CREATE TABLE ride_refusals (scene TEXT, day BIGINT, reason TEXT, n BIGINT NOT NULL,
    PRIMARY KEY (scene, day, reason)))",
        "ALTER TABLE deliveries ADD COLUMN reports TEXT",
        "CREATE INDEX rides_uncounted ON rides (link) WHERE wanted IS NOT NULL AND counted IS NULL",
    };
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

std::string concealed(const std::string& values) {
    constexpr std::size_t digits = 16;
    return values.empty() || is_concealed(values) ? values
                                                  : '#' + sha256(values).hex().substr(0, digits);
}

std::vector<SqlValues> tags_of(const std::vector<Row>& rides) {
    return as_rows(std::views::transform(rides, [](const Row& ride) { return ride.text("tag"); }));
}

// --- Intake states what is wanted ---

void store_wanted_rides(Database& db, std::span<const DerivedRide> rides) {
    const auto or_sql_null = [](std::string_view text) {
        return text.empty() ? SqlValue() : SqlValue(text);
    };
    std::vector<SqlValues> rows;
    rows.reserve(rides.size());
    for (const DerivedRide& ride : rides) {
        rows.push_back({
            ride.tag,
            ride.link,
            or_sql_null(ride.scene),
            ride.ended,
            or_sql_null(ride.number),
            ride.micrograms,
            or_sql_null(ride.wanted),
            ride.is_cancelled,
            ride.basis,
            ride.checksum,
            "new",
        });
    }
    run_in_bulk(
        db,
        "INSERT INTO rides (tag, link, scene, ended, number, micrograms, wanted, cancelled, basis,"
        " derived, state) VALUES {} ON CONFLICT (tag) DO UPDATE SET link = excluded.link,"
        " scene = excluded.scene, ended = excluded.ended, number = excluded.number,"
        " micrograms = excluded.micrograms, wanted = excluded.wanted, basis = excluded.basis,"
        " derived = excluded.derived, cancelled = excluded.cancelled, rejections = 0,"
        " micrograms_before = CASE WHEN rides.wanted = COALESCE(rides.sent, rides.counted)"
        " THEN rides.micrograms ELSE rides.micrograms_before END,"
        " state = CASE WHEN rides.state IN ('sent', 'revoking') THEN rides.state ELSE 'new' END"
        " WHERE rides.state NOT IN ('erased', 'conflict')",
        {},
        rows
    );
}

void rebase_rides(Database& db, std::span<const DerivedRide> rides) {
    std::vector<SqlValues> rows;
    for (const DerivedRide& ride : rides) {
        rows.push_back({ride.tag, std::to_string(ride.basis), std::to_string(ride.checksum)});
    }
    run_in_bulk(
        db,
        "UPDATE rides SET basis = CAST(v.column2 AS BIGINT), derived = CAST(v.column3 AS BIGINT)"
        " FROM (VALUES {}) AS v WHERE tag = v.column1 AND link IS NOT NULL RETURNING tag",
        {},
        rows
    );
}

std::vector<Row> take_gate_entries(Database& db) {
    return db.all(
        "DELETE FROM gate_entries WHERE (link, entered) IN (SELECT link, entered FROM gate_entries"
        " LIMIT 1000) RETURNING link, entered, station,"
        " (SELECT account FROM links WHERE id = link) AS account"
    );
}

// --- The daily run sends what is due ---

std::vector<Row> due_rides(Database& db, const std::string& scene, const std::string& after) {
    static const std::string sql = fmt::format(
        "SELECT {0} AS person, tag, rides.ended, link, wanted, counted, batch, n, account, erased,"
        " refused, ledger_tag, micrograms, micrograms_before,"
        " CASE WHEN links.ended IS NULL OR rides.ended <= covers_until THEN links.id END AS live"
        " FROM rides LEFT JOIN links ON links.id = link WHERE {1} AND {0} > $2 AND {0} <="
        " (SELECT MAX(person) FROM (SELECT {0} AS person FROM rides WHERE {1} AND {0} > $2"
        " ORDER BY 1 LIMIT 5000) AS page) ORDER BY 1, rides.ended",
        "substr(COALESCE(wanted, counted, tag), 1, 32)",
        "state = 'new' AND COALESCE(scene, '') = $1"
    );
    return db.all(sql, {scene, after});
}

std::vector<Row> first_due_rides(Database& db) {
    return db.all(
        "SELECT COALESCE(scene, '') AS scene, MIN(ended) AS ended FROM rides"
        " WHERE state = 'new' GROUP BY 1"
    );
}

bool is_refused(const Row& ride) {
    return !ride.is_null("refused") &&
           concealed(ride.text("refused")) == concealed(ride.text("wanted"));
}

std::optional<RideState> settled_state(const Row& due) {
    if (is_refused(due)) {
        return due.is_null("counted") ? std::optional(RideState::wrong) : std::nullopt;
    }
    if (due.is_null("link") || due.text("wanted") == due.text("counted")) {
        return due.is_null("counted") ? RideState::cancelled : RideState::issued;
    }
    return std::nullopt;
}

DayTotals heavy_days(Database& db, const std::vector<Row>& due, Amount micrograms_max) {
    constexpr std::string_view expected =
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
             {due.front().text("person"), due.back().text("person")}
         )) {
        const PersonDay day = day_in(ride.text("old"));
        const Amount added = day == day_in(ride.text("wanted")) ? ride.integer("ug") : 0;
        totals[day] += std::max<Amount>(ride.integer("micrograms_before") - added, 0);
    }
    std::erase_if(totals, [&](const auto& total) { return total.second <= micrograms_max; });
    return totals;
}

bool claim_rides_for_batch(Database& db, const std::string& batch, std::span<const DueRide> rides) {
    std::vector<SqlValues> rows;
    for (const DueRide& ride : rides) {
        rows.push_back({ride.tag, std::to_string(rows.size()), ride.wanted});
    }
    insert_sending_command(db, batch);
    return put_rides_into_batch(db, batch, rows, "wanted = v.column3") == rides.size();
}

bool claim_rides_for_revocation(
    Database& db, const std::string& command, std::span<const DueRide> rides
) {
    insert_sending_command(db, command);
    return update_due_rides(db, rides, "state = 'revoking'") == std::ssize(rides);
}

std::int64_t settle_due_rides(Database& db, std::span<const DueRide> rides, RideState state) {
    ride_states().check(RideState::due, state);
    return update_due_rides(db, rides, "state = $1", {ride_states().name(state)});
}

void clear_counted_values(Database& db, std::span<const DueRide> rides) {
    update_due_rides(db, rides, "counted = NULL");
}

// --- The ledger answers ---

void confirm_ride_batch(Database& db, const std::string& batch) {
    db.run(
        "UPDATE ride_batches SET state = 'submitted' WHERE id = $1 AND state = 'sending'", {batch}
    );
    touch_ride_batch(db, batch);
}

// If this database is a restored backup, the ledger may have the batch despite its refusal. Without
// a row here, the next daily run adopts it.
void discard_ride_batch(Database& db, const std::string& batch) {
    db.run("DELETE FROM ride_batches WHERE id = $1", {batch});
    take_rides_out_of_batch(db, batch, /*rejections=*/0);
}

std::int64_t finish_ride_revocation(
    Database& db, const std::string& command, const std::string& batch, bool is_executed
) {
    db.run("DELETE FROM ride_batches WHERE id = $1", {command});
    touch_ride_batch(db, batch);
    return db.run(
        "UPDATE rides SET counted = CASE WHEN $2 = 0 THEN counted END,"
        " state = CASE WHEN $2 = 1 AND wanted IS NULL THEN 'cancelled' ELSE 'new' END"
        " WHERE batch = $1 AND state = 'revoking'",
        {batch, is_executed}
    );
}

bool decide_ride_batch(
    Database& db, const std::string& batch, BatchState verdict, TimeS correctable_until
) {
    ride_batch_states().check(BatchState::submitted, verdict);
    const std::int64_t decided = db.run(
        "UPDATE ride_batches SET state = $2, correctable_until = $3"
        " WHERE id = $1 AND state = 'submitted'",
        {batch, ride_batch_states().name(verdict), correctable_until}
    );
    touch_ride_batch(db, batch);
    return decided > 0;
}

// A ride can be due here if its batch was discarded and then adopted, which skips conflicts.
std::int64_t mark_conflicting_rides(
    Database& db, const std::string& batch, const RecordIndexes& records
) {
    const std::vector<SqlValues> rows = as_rows(records);
    run_in_bulk(
        db, recheck_caps_sql("sent", "rides WHERE batch = $1 AND n IN ({})"), {batch}, rows
    );
    return std::ssize(run_in_bulk(
        db,
        "UPDATE rides SET state = 'conflict', wanted = NULL, sent = NULL, micrograms = 0"
        " WHERE batch = $1 AND n IN ({}) AND state IN ('sent', 'new') RETURNING n",
        {batch},
        rows
    ));
}

std::int64_t mark_sent_rides_wrong(
    Database& db, const std::string& batch, const RecordIndexes& records
) {
    std::int64_t wrong = 0;
    for (const std::int64_t index : records) {
        wrong += take_rides_out_of_batch(db, batch, ride_rejections_max, index, index);
    }
    return wrong;
}

std::int64_t issue_sent_rides(Database& db, const std::string& batch) {
    return db.run(
        "UPDATE rides SET state = CASE WHEN refused = sent THEN 'new'"
        " WHEN wanted = sent THEN 'issued' ELSE 'new' END,"
        " counted = sent, sent = NULL, old_batch = NULL, old_n = NULL, rejections = 0"
        " WHERE batch = $1 AND state = 'sent'",
        {batch}
    );
}

std::int64_t retry_sent_rides(Database& db, const std::string& batch) {
    return take_rides_out_of_batch(db, batch, /*rejections=*/1);
}

bool has_counted_rides(Database& db, const std::string& batch, const RecordIndexes& records) {
    const std::string sql = fmt::format("SELECT n FROM rides WHERE {}", counted_records_sql);
    return !run_in_bulk(db, sql, {batch}, as_rows(records)).empty();
}

std::int64_t refuse_counted_rides(
    Database& db, const std::string& batch, const RecordIndexes& records, std::size_t leaves
) {
    const std::vector<SqlValues> rows = as_rows(records);
    const std::string rides = fmt::format("rides WHERE {}", counted_records_sql);
    run_in_bulk(db, recheck_caps_sql("counted", rides), {batch}, rows);
    const std::string sql = fmt::format(
        "UPDATE rides SET state = CASE WHEN wanted = counted THEN 'wrong' ELSE state END,"
        " refused = counted, counted = NULL WHERE {} RETURNING state, ledger_tag, refused",
        counted_records_sql
    );
    const std::vector<Row> refused = run_in_bulk(db, sql, {batch}, rows);
    for (const Row& ride : refused) {
        if (!ride.is_null("ledger_tag")) {  // the values may still be those of its pair's old ride
            db.run(
                "UPDATE rides SET refused = $2 WHERE tag = $1 AND refused IS NULL AND state <> "
                "'erased'",
                {ride.text("ledger_tag"), concealed(ride.text("refused"))}
            );
        }
    }
    db.run("UPDATE ride_batches SET followed = $2 WHERE id = $1", {batch, leaves});
    touch_ride_batch(db, batch);
    return count_wrong(refused);
}

void adopt_ride_batch(
    Database& db, const std::string& batch, TimeS sent_at, std::span<const BatchRecord> records
) {
    const std::vector<SqlValues> rows = rows_of_records(db, records, /*with_released=*/false);
    constexpr std::string_view may_adopt =
        "CASE WHEN counted IS NOT NULL THEN batch <> $1"
        " ELSE wanted IS NULL OR substr(wanted, 1, 32) = substr(v.column3, 1, 32) END";
    if (put_rides_into_batch(db, batch, rows, may_adopt) > 0) {
        db.run(
            "INSERT INTO ride_batches (id, state, is_own, sent_at) VALUES ($1, 'submitted', 0, $2)"
            " ON CONFLICT (id) DO UPDATE SET state = 'submitted', leaves = 0",
            {batch, sent_at}
        );
    }
}

void erase_ride(Database& db, const std::string& batch, std::int64_t index) {
    db.run(fmt::format("{} WHERE batch = $1 AND n = $3", erase_ride_sql), {batch, now(), index});
}

// --- The database or the ledger went back ---

std::vector<LostChange> adopt_lost_batch(
    Database& db, const std::string& batch, TimeS sent_at, std::span<const BatchRecord> records
) {
    db.run(
        "INSERT INTO ride_batches (id, state, is_own, sent_at) VALUES ($1, 'submitted', 1, $2)",
        {batch, sent_at}
    );
    const std::vector<SqlValues> rows = rows_of_records(db, records, /*with_released=*/true);
    std::map<std::string, std::string> values;  // by tag
    std::vector<SqlValues> blanks;
    for (const SqlValues& row : rows) {
        values[row[0].bytes] = row[2].bytes;
        blanks.push_back({row[0], sent_at, 0, 0, "new"});
    }
    run_in_bulk(
        db,
        "INSERT INTO rides (tag, ended, micrograms, cancelled, state) VALUES {}"
        " ON CONFLICT DO NOTHING",
        {},
        blanks
    );
    std::vector<LostChange> changes;
    for (const Row& ride :
         force_rides_into_batch(db, batch, rows, "v.column3 IN (wanted, counted)")) {
        changes.push_back({ride.text("tag"), ride.text("counted"), values.at(ride.text("tag"))});
    }
    return changes;
}

std::vector<LostChange> adopt_revocation(
    Database& db, const std::string& batch, const RecordIndexes& records
) {
    const std::vector<SqlValues> rows = as_rows(records);
    const std::string source = fmt::format("rides WHERE {}", counted_records_sql);
    run_in_bulk(db, recheck_caps_sql("counted", source), {batch}, rows);
    const std::vector<Row> rides =
        run_in_bulk(db, "SELECT tag, counted FROM " + source, {batch}, rows);
    run_in_bulk(
        db, "UPDATE rides SET counted = NULL, state = 'new' WHERE tag IN ({})", {}, tags_of(rides)
    );
    std::vector<LostChange> changes;
    changes.reserve(rides.size());
    for (const Row& ride : rides) {
        changes.push_back({ride.text("tag"), ride.text("counted"), ""});
    }
    return changes;
}

void settle_rides_without_facts(Database& db) {
    db.run(
        "UPDATE rides SET state = CASE WHEN counted IS NULL THEN 'cancelled' ELSE 'issued' END"
        " WHERE state = 'new' AND link IS NULL"
    );
}

void reveal_wanted_values(Database& db, std::span<const DueRide> rides) {
    std::vector<SqlValues> rows;
    for (const DueRide& ride : rides) {
        rows.push_back({ride.tag, concealed(ride.wanted)});
    }
    run_in_bulk(
        db,
        "UPDATE rides SET sent = CASE WHEN sent = v.column2 THEN wanted ELSE sent END,"
        " counted = CASE WHEN counted = v.column2 THEN wanted ELSE counted END"
        " FROM (VALUES {}) AS v WHERE tag = v.column1",
        {},
        rows
    );
    request_cap_checks(db, rides);
}

void touch_ride_batch(Database& db, const std::string& batch) {
    db.run("UPDATE ride_batches SET changed = $2 WHERE id = $1", {batch, now()});
}

void rewind_ride_batch(Database& db, const std::string& batch, bool is_kept) {
    take_rides_out_of_batch(db, batch, /*rejections=*/0);
    request_cap_checks(db, batch);
    // Their waiting corrections are lost too, and will be rewound.
    db.run(
        "UPDATE rides SET counted = NULL, old_batch = NULL, old_n = NULL WHERE old_batch = $1",
        {batch}
    );
    db.run(
        "UPDATE rides SET state = CASE WHEN state = 'issued' THEN 'new' ELSE state END,"
        " counted = NULL, batch = NULL, n = NULL, charged = 0, capped = NULL WHERE batch = $1",
        {batch}
    );
    db.run(
        is_kept ? "UPDATE ride_batches SET state = 'submitted' WHERE id = $1"
                : "DELETE FROM ride_batches WHERE id = $1",
        {batch}
    );
}

void return_rides_to_batch(
    Database& db, const std::string& batch, std::span<const BatchRecord> records
) {
    const auto row = db.one(
        "UPDATE ride_batches SET leaves = 0, followed = 1 WHERE id = $1 RETURNING state", {batch}
    );
    const BatchState state = ride_batch_states().parse(row.value().text("state"));
    const std::vector<SqlValues> rows =
        rows_of_records(db, records, /*with_released=*/state == BatchState::submitted);
    if (state == BatchState::submitted) {
        force_rides_into_batch(db, batch, rows, "link IS NOT NULL");
    } else if (state == BatchState::issued || state == BatchState::revoked) {
        const std::string sql = fmt::format(
            "UPDATE rides SET state = 'new', batch = $1, n = CAST(v.column2 AS BIGINT),"
            " counted = CASE WHEN link IS NOT NULL THEN v.column3 ELSE v.column4 END,"
            " micrograms_before = CAST(v.column5 AS BIGINT) FROM (VALUES {{}}) AS v"
            " WHERE tag = v.column1 AND counted IS NULL AND {}",
            is_idle_sql
        );
        run_in_bulk(db, sql, {batch}, rows);
    }
}

// --- Pairs ---

// Both rides of a pair change in one statement, so that each reads the other's old columns.
void exchange_ride_records(Database& db, std::span<const RidePair> pairs) {
    std::vector<SqlValues> rows;
    for (const RidePair& pair : pairs) {
        rows.push_back({pair.tag, pair.old_tag});
    }
    run_in_bulk(
        db,
        "UPDATE rides SET ledger_tag = NULLIF(COALESCE(o.ledger_tag, o.tag), rides.tag),"
        " state = CASE WHEN o.state = 'sent' THEN 'sent' ELSE 'new' END, sent = o.sent,"
        " counted = o.counted, batch = o.batch, n = o.n, old_batch = o.old_batch, old_n = o.old_n,"
        " charged = o.charged, capped = o.capped, micrograms_before = o.micrograms_before,"
        " refused = COALESCE(rides.refused, o.refused)"
        " FROM (SELECT own, rides.* FROM (SELECT column1 AS own, column2 AS other"
        " FROM (VALUES {0}) AS v UNION ALL SELECT column2, column1 FROM (VALUES {0}) AS v) AS p"
        " CROSS JOIN rides WHERE tag = other) AS o WHERE rides.tag = own",
        {},
        rows
    );
}

// --- Caps ---

void store_cap_charges(
    Database& db, const std::string& batch, std::span<const BatchRecord> records, std::size_t leaves
) {
    std::vector<SqlValues> rows;  // of tag, micrograms, and 1 if a cap withheld some
    for (const auto& [tag, each] : by_ride(db, records)) {
        const auto& [index, record, outcome, micrograms, later] = *each;
        // The ledger frees capped records with the last record of their batch that counts.
        const bool is_capped = (outcome == "cut" && later.empty()) ||
                               (outcome == "capped" && (later.empty() || later == "freed"));
        const Amount charged = later.empty() || later == "revoked" ? micrograms : 0;
        rows.push_back({tag, std::to_string(charged), is_capped ? "1" : "0"});
    }
    // An account needs a check if a ride now uses less, or is newly capped.
    const std::string recheck = recheck_caps_sql(
        "counted",
        "(VALUES {}) AS v CROSS JOIN rides WHERE tag = v.column1 AND batch || '' = $1"
        " AND (charged > CAST(v.column2 AS BIGINT) OR (v.column3 = '1' AND (capped IS NULL"
        " OR (SELECT leaves FROM ride_batches WHERE id = $1) = 0)))"
    );
    run_in_bulk(db, recheck, {batch}, rows);
    run_in_bulk(
        db,
        "UPDATE rides SET charged = CAST(v.column2 AS BIGINT), capped = CASE"
        " WHEN v.column3 = '0' THEN NULL WHEN capped > CAST(v.column2 AS BIGINT) THEN capped"
        " ELSE 0 END FROM (VALUES {}) AS v WHERE tag = v.column1 AND batch || '' = $1"
        " AND (charged <> CAST(v.column2 AS BIGINT) OR capped IS NOT NULL"
        " OR v.column3 = '1') RETURNING tag",
        {batch},
        rows
    );
    db.run("UPDATE ride_batches SET leaves = $2 WHERE id = $1", {batch, leaves});
}

void request_cap_checks(Database& db, std::span<const DueRide> rides) {
    const std::vector<SqlValues> tags = as_rows(std::views::transform(rides, &DueRide::tag));
    run_in_bulk(db, recheck_caps_sql("counted", "rides WHERE tag IN ({})"), {}, tags);
}

void request_cap_checks(Database& db, const std::string& batch) {
    db.all(recheck_caps_sql("counted", "rides WHERE batch = $1"), {batch});
}

void finish_cap_checks(Database& db, const std::vector<std::string>& accounts) {
    run_in_bulk(
        db, "DELETE FROM cap_checks WHERE account IN ({}) RETURNING account", {}, as_rows(accounts)
    );
}

void reopen_capped_ride(Database& db, const std::string& tag) {
    db.run("UPDATE rides SET state = 'new' WHERE tag = $1 AND state = 'issued'", {tag});
}

void expect_cap_charge(Database& db, const std::string& tag, Amount micrograms) {
    db.run("UPDATE rides SET capped = $2 WHERE tag = $1 AND state = 'sent'", {tag, micrograms});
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

// --- A link ends or is renewed ---

void delete_unsent_rides(Database& db, const std::string& link, std::string_view kept_scenes) {
    const std::string uncovered =
        "AND ended + 0 > COALESCE((SELECT covers_until FROM links WHERE id = $1), 0)"
        " AND $2 NOT LIKE '%,' || COALESCE(scene, '') || ',%' ";
    if (kept_scenes.empty()) {
        db.run("DELETE FROM gate_entries WHERE link = $1", {link});
    }
    for (const Row& deleted : db.all(
             for_rides_of_link(
                 "DELETE FROM rides",
                 uncovered + "AND counted IS NULL AND sent IS NULL AND state <> 'conflict'"
                             " RETURNING tag, refused"
             ),
             {link, std::string(kept_scenes)}
         )) {
        if (!deleted.is_null("refused")) {
            db.run(
                "INSERT INTO rides (tag, ended, micrograms, cancelled, state, refused)"
                " VALUES ($1, $2, 0, 0, 'cancelled', $3)",
                {deleted.text("tag"), now(), concealed(deleted.text("refused"))}
            );
        }
    }
    // The ledger keeps what it has, unless the provider lowered it or gave it to another person.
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

std::int64_t count_unsent_rides(Database& db, const std::string& link, TimeS until) {
    const std::string sql = for_rides_of_link(
        "SELECT COUNT(*) AS n FROM rides",
        "AND ended + 0 > $2 AND state IN ('new', 'sent') AND wanted <> COALESCE(sent, counted, '')"
    );
    return db.one(sql, {link, until}).value().integer("n");
}

void forget_rides(Database& db, const std::string& link, TimeS until) {
    db.run("DELETE FROM gate_entries WHERE link = $1 AND entered <= $2", {link, until});
    db.run(for_rides_of_link(erase_ride_sql, "AND ended + 0 <= $3"), {link, now(), until});
}

void move_rides(Database& db, const std::string& link, const std::string& successor) {
    db.run("UPDATE gate_entries SET link = $2 WHERE link = $1", {link, successor});
    db.run(for_rides_of_link("UPDATE rides SET link = $2"), {link, successor});
    db.run(
        "INSERT INTO cap_checks (account) SELECT account FROM links WHERE id = $1"
        " ON CONFLICT DO NOTHING",
        {successor}
    );
}

LinkRides rides_of_link(Database& db, const std::string& link) {
    LinkRides found;
    for (const Row& row : db.all(
             "SELECT state, COUNT(*) AS rides, SUM(micrograms) AS micrograms FROM rides"
             " WHERE link = $1 AND wanted IS NOT NULL AND counted IS NULL"
             " AND state IN ('new', 'sent') GROUP BY state",
             {link}
         )) {
        const auto rides = static_cast<std::uint64_t>(row.integer("rides"));
        if (ride_state_of(row) == RideState::sent) {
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

std::map<std::string, std::string> verdicts_of_rides(
    Database& db, std::span<const SqlValues> tags
) {
    std::map<std::string, std::string> verdicts;
    for (const Row& row : run_in_bulk(
             db,
             "SELECT tag, scene, ended,"
             " CASE WHEN state = 'issued' AND capped IS NOT NULL THEN 'capped'"
             " WHEN state = 'new' THEN 'unsent' WHEN state = 'sent' THEN 'unverified'"
             " WHEN state = 'wrong' THEN 'refused' WHEN state = 'revoking' THEN 'cancelled'"
             " ELSE state END AS verdict FROM rides WHERE state <> 'erased' AND tag IN ({})",
             {},
             tags
         )) {
        const Day day = day_of(row.integer("ended") - 1);
        const bool is_blocked = row.text("verdict") == "unsent" &&
                                db.one(
                                    "SELECT n FROM ride_refusals WHERE scene = $1 AND day = $2",
                                    {row.text("scene"), day}
                                );
        verdicts[row.text("tag")] = is_blocked ? "blocked" : row.text("verdict");
    }
    return verdicts;
}

// --- Retention ---

std::optional<TimeS> delete_page_of_rides(
    Database& db, TimeS from, TimeS before, const std::optional<std::string>& scene
) {
    const std::vector<Row> deleted = db.all(
        "DELETE FROM rides WHERE tag IN (SELECT tag FROM rides WHERE ended >= $3 AND ended < $1"
        " AND COALESCE(scene, '') = COALESCE($4, scene, '') AND state NOT IN ('sent', 'revoking')"
        " AND NOT EXISTS (SELECT id FROM ride_batches WHERE id = batch"
        " AND correctable_until > $2) ORDER BY ended LIMIT 5000) RETURNING ended",
        {before, now(), from, scene}
    );
    std::optional<TimeS> last;
    for (const Row& ride : deleted) {
        last = std::max(last.value_or(0), ride.integer("ended"));
    }
    return last;
}

void delete_ride_batches_before(Database& db, TimeS sent_before) {
    db.run(
        "DELETE FROM ride_batches WHERE state IN ('issued', 'revoked', 'rejected', 'lapsed')"
        " AND sent_at < $1 AND correctable_until < $2",
        {sent_before, now()}
    );
}

void delete_file_digests_before(Database& db, TimeS read_before) {
    db.run("DELETE FROM ride_files WHERE read_at < $1", {read_before});
}

}  // namespace tanji::gateway
