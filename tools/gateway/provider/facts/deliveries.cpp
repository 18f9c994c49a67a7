#include "tools/gateway/provider/facts/deliveries.h"

#include "ledger/base/text.h"
#include "tools/gateway/provider/facts/due_days.h"
#include "tools/gateway/provider/facts/erased_facts.h"

#include <algorithm>
#include <ranges>
#include <sstream>

#include <fmt/ranges.h>

namespace tanji::gateway {
namespace {

const Mark<facts::Stamp> next_stamp_mark{"rides.stamp"};
const Mark<std::int64_t> next_delivery_mark{"rides.delivery"};

// Adds to a mark that is at least `min`, and returns its value before.
std::int64_t advance_mark(
    Database& db, const Mark<std::int64_t>& mark, std::int64_t min, std::int64_t step
) {
    const std::int64_t next = std::max(min, mark.read_or_default(db));
    mark.write(db, next + step);
    return next;
}

// A row without `doubts` has only the first one, as `reason`.
std::vector<Doubt> stored_doubts(const Row& row) {
    std::vector<Doubt> doubts;
    std::istringstream words(row.text(row.is_null("doubts") ? "reason" : "doubts"));
    for (std::string word; words >> word;) {
        if (const auto doubt = tools::parse_doubt(word)) {
            doubts.push_back(*doubt);
        }
    }
    return doubts;
}

}  // namespace

void add_delivery_encodings(Database& db) {
    db.upgrade("delivery_encodings", {"ALTER TABLE deliveries ADD COLUMN encoding TEXT"});
}

bool DeliveryRow::has(Doubt doubt) const {
    return std::ranges::count(doubts, doubt) > 0;
}

std::string DeliveryRow::reason() const {
    const std::string_view without_doubt = is_held_on_request ? tools::held_on_request : "";
    return std::string(doubts.empty() ? without_doubt : doubt_word(doubts.front()));
}

std::vector<DeliveryRow> find_deliveries(
    Database& db, std::string_view clauses, const SqlValues& values
) {
    std::vector<DeliveryRow> deliveries;
    for (const Row& row : db.all(fmt::format("SELECT * FROM deliveries {}", clauses), values)) {
        const auto day = [&](std::string_view column) {
            return row.is_null(column) ? std::nullopt : std::optional(row.integer(column));
        };
        deliveries.push_back({
            .id = static_cast<facts::DeliveryId>(row.integer("id")),
            .scene = row.text("scene"),
            .name = row.text("name"),
            .name_key = row.text("name_key"),
            .fingerprint = row.text("fingerprint"),
            .map = row.text("map"),
            .encoding = row.text("encoding"),
            .arrived = row.integer("arrived"),
            .as_of = row.integer("as_of"),
            .is_dated = row.integer("is_dated") != 0,
            .written = row.integer("written"),
            .state = row.text("state"),
            .doubts = stored_doubts(row),
            .is_held_on_request = row.text("reason") == tools::held_on_request,
            .replaces = static_cast<facts::DeliveryId>(row.integer("replaces")),
            .rows = row.integer("row_count"),
            .first_day = day("first_day"),
            .last_day = day("last_day"),
            .decided_by = row.text("decided_by"),
            .decided = row.integer("decided"),
        });
    }
    return deliveries;
}

std::optional<DeliveryRow> find_delivery(
    Database& db, std::string_view clauses, const SqlValues& values
) {
    std::vector<DeliveryRow> found =
        find_deliveries(db, fmt::format("{} LIMIT 1", clauses), values);
    return found.empty() ? std::nullopt : std::optional(std::move(found.front()));
}

void with_deliveries_locked(Database& db, const std::function<void()>& work) {
    db.exclusively("deliveries", true, work);
}

facts::Stamp take_stamps(Transaction& tx, std::int64_t count) {
    return advance_mark(tx, next_stamp_mark, clock_ms() * (stamps_per_s / ms_per_s), 2 * count);
}

void insert_delivery(Transaction& tx, DeliveryRow& delivery) {
    delivery.id = static_cast<facts::DeliveryId>(advance_mark(tx, next_delivery_mark, 1, 1));
    delivery.arrived = now();
    tx.run(
        "INSERT INTO deliveries (id, scene, name, name_key, fingerprint, map, arrived, as_of,"
        " is_dated, written, state, encoding)"
        " VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)",
        {delivery.id,
         delivery.scene,
         delivery.name,
         delivery.name_key,
         delivery.fingerprint,
         delivery.map,
         delivery.arrived,
         delivery.as_of,
         delivery.is_dated,
         delivery.written,
         delivery.state,
         delivery.encoding}
    );
}

void update_delivery(Transaction& tx, const DeliveryRow& delivery, bool marks_due) {
    const auto doubts = std::views::transform(delivery.doubts, tools::doubt_word);
    tx.run(
        "UPDATE deliveries SET as_of = $2, is_dated = $3, state = $4, reason = $5, replaces = $6,"
        " row_count = $7, decided_by = $8, decided = $9, doubts = $10 WHERE id = $1",
        {delivery.id,
         delivery.as_of,
         delivery.is_dated,
         delivery.state,
         delivery.reason(),
         delivery.replaces,
         delivery.rows,
         delivery.decided_by,
         delivery.decided,
         fmt::format("{}", fmt::join(doubts, " "))}
    );
    if (marks_due) {
        mark_days_of_delivery_due(tx, delivery.id);
        mark_erased_facts_due(tx, delivery.id);
    }
}

std::string exchange_deferred_reports(
    Transaction& tx, facts::DeliveryId id, const std::string& text
) {
    const Row before = tx.one("SELECT reports FROM deliveries WHERE id = $1", {id}).value();
    tx.run("UPDATE deliveries SET reports = $2 WHERE id = $1", {id, text});
    return before.text("reports");
}

void discard_delivery(Transaction& tx, facts::DeliveryId id) {
    mark_days_of_delivery_due(tx, id);
    discard_erased_facts(tx, id);
    tx.run("DELETE FROM delivery_days WHERE delivery = $1", {id});
    tx.run("DELETE FROM delivery_counts WHERE delivery = $1", {id});
    tx.run("DELETE FROM delivery_lines WHERE delivery = $1", {id});
    tx.run("DELETE FROM deliveries WHERE id = $1", {id});
}

void begin_restatement(Transaction& tx, facts::DeliveryId id) {
    tx.run("UPDATE deliveries SET is_restated = 1 WHERE id = $1", {id});
}

void finish_restatements(Transaction& tx) {
    tx.run("UPDATE deliveries SET is_restated = 0 WHERE is_restated = 1");
}

void add_delivery_days(
    Transaction& tx, facts::DeliveryId id, std::span<const facts::AccountDay> days
) {
    std::vector<SqlValues> rows;
    for (const facts::AccountDay& day : days) {
        rows.push_back({id, day.day, blob_of(day.account)});
    }
    run_in_bulk(
        tx,
        "INSERT INTO delivery_days (delivery, day, account) VALUES {} ON CONFLICT DO NOTHING",
        {},
        rows
    );
    const auto [first, last] = std::ranges::minmax(days, {}, &facts::AccountDay::day);
    tx.run(
        "UPDATE deliveries SET first_day = CASE WHEN first_day < $2 THEN first_day ELSE $2 END,"
        " last_day = CASE WHEN last_day > $3 THEN last_day ELSE $3 END WHERE id = $1",
        {id, first.day, last.day}
    );
}

void remove_delivery_day(Transaction& tx, facts::DeliveryId id, const facts::AccountDay& day) {
    tx.run(
        "DELETE FROM delivery_days WHERE day = $1 AND account = $2 AND delivery = $3",
        {day.day, blob_of(day.account), id}
    );
}

std::int64_t remove_page_of_delivery_days(Transaction& tx, facts::DeliveryId id, Day before) {
    return tx.run(
        "DELETE FROM delivery_days WHERE delivery = $1 AND day = (SELECT MIN(day)"
        " FROM delivery_days WHERE delivery = $1 AND day < $2) AND account IN (SELECT account"
        " FROM delivery_days WHERE delivery = $1 AND day < $2 ORDER BY day, account LIMIT 10000)",
        {id, before}
    );
}

void add_to_balance(
    Transaction& tx, facts::DeliveryId id, bool is_fact, std::string_view outcome, std::int64_t rows
) {
    tx.run(
        "INSERT INTO delivery_counts (delivery, is_fact, outcome, n) VALUES ($1, $2, $3, $4)"
        " ON CONFLICT (delivery, is_fact, outcome)"
        " DO UPDATE SET n = delivery_counts.n + excluded.n",
        {id, is_fact, outcome, rows}
    );
}

void RefusedRows::add(std::uint32_t line, std::string_view outcome, const std::string& reason) {
    add_count(outcome, 1);
    if (outcome != "repeated" || lines_.size() < lines_max / 2) {
        lines_.try_emplace(line, outcome, reason);
    }
    if (lines_.size() > lines_max) {
        lines_.erase(std::prev(lines_.end()));
    }
}

void RefusedRows::add_count(std::string_view outcome, std::int64_t rows) {
    counts_[std::string(outcome)] += rows;
}

std::int64_t RefusedRows::count(std::string_view outcome) const {
    const auto found = counts_.find(outcome);
    return found != counts_.end() ? found->second : 0;
}

void RefusedRows::save_counts(Transaction& tx, facts::DeliveryId id) const {
    for (const auto& [outcome, rows] : counts_) {
        add_to_balance(tx, id, /*is_fact=*/false, outcome, rows);
    }
}

void RefusedRows::lower_counts(Transaction& tx, facts::DeliveryId id) const {
    for (const Row& old :
         tx.all("SELECT outcome FROM delivery_counts WHERE delivery = $1 AND is_fact = 0", {id})) {
        tx.run(
            "UPDATE delivery_counts SET n = $3 WHERE delivery = $1 AND is_fact = 0 AND outcome = $2"
            " AND n > $3",
            {id, old.text("outcome"), count(old.text("outcome"))}
        );
    }
}

void RefusedRows::save_lines(Transaction& tx, facts::DeliveryId id) const {
    std::vector<SqlValues> rows;
    rows.reserve(lines_.size());
    for (const auto& [line, refusal] : lines_) {
        rows.push_back({id, line, refusal.first, refusal.second});
    }
    run_in_bulk(
        tx, "INSERT INTO delivery_lines (delivery, line, outcome, reason) VALUES {}", {}, rows
    );
}

std::string_view outcome_in_balance(const DeliveryRow& delivery, std::string_view of_fact) {
    const bool is_deleted =
        of_fact == "erased" || of_fact == "link_ended" || of_fact == "not_linked";
    if (delivery.state != "live" && !is_deleted) {
        return delivery.state;
    }
    return of_fact == "waiting" ? "pending" : of_fact;
}

// Rows of unlinked cards are not stored as a count, because a file that comes again adds the facts
// of newer links page by page.
Balance balance_of(Database& db, const DeliveryRow& delivery) {
    Balance balance;
    std::int64_t rest = delivery.rows;
    for (const Row& row : db.all(
             "SELECT is_fact, outcome, n FROM delivery_counts WHERE delivery = $1 AND n <> 0",
             {delivery.id}
         )) {
        const std::string& outcome = row.text("outcome");
        const bool is_fact = row.integer("is_fact") != 0;
        balance[std::string(is_fact ? outcome_in_balance(delivery, outcome) : outcome)] +=
            row.integer("n");
        rest -= row.integer("n");
    }
    if (rest != 0 && delivery.state != "reading") {
        balance["not_linked"] += rest;
    }
    return balance;
}

std::int64_t count_refused(Database& db, facts::DeliveryId id, std::string_view outcome) {
    const auto row = db.one(
        "SELECT n FROM delivery_counts WHERE delivery = $1 AND is_fact = 0 AND outcome = $2",
        {id, outcome}
    );
    return row ? row->integer("n") : 0;
}

std::int64_t count_facts(Database& db, facts::DeliveryId id) {
    return db
        .one("SELECT SUM(n) AS n FROM delivery_counts WHERE delivery = $1 AND is_fact = 1", {id})
        .value()
        .integer("n");
}

}  // namespace tanji::gateway
