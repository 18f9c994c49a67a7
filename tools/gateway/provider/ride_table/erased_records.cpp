#include "tools/gateway/provider/ride_table/erased_records.h"

namespace tanji::gateway {
namespace {

// Of a row of `ride_batches`, at the time $1.
constexpr std::string_view is_revocable_sql =
    "(state IN ('sending', 'submitted') OR correctable_until > $1)";

}  // namespace

void create_erased_ride_tables(Database& db) {
    db.upgrade("erased_rides", {R"(
CREATE TABLE erased_records (batch TEXT, n BIGINT, tag TEXT NOT NULL, scene TEXT,
    micrograms BIGINT NOT NULL, is_lowered BIGINT NOT NULL, is_doubted BIGINT NOT NULL,
    PRIMARY KEY (batch, n)) WITHOUT ROWID;
CREATE INDEX erased_records_doubted ON erased_records (tag) WHERE is_doubted = 1;
CREATE INDEX erased_records_by_tag ON erased_records (tag);
CREATE TABLE erased_facts (part TEXT, version TEXT, delivery BIGINT, tag TEXT,
    card TEXT NOT NULL, effect BIGINT NOT NULL, stamp BIGINT NOT NULL, is_due BIGINT NOT NULL,
    PRIMARY KEY (part, version, delivery, tag)) WITHOUT ROWID;
CREATE INDEX erased_facts_by_tag ON erased_facts (tag);
CREATE INDEX erased_facts_by_delivery ON erased_facts (delivery);
CREATE INDEX erased_facts_due ON erased_facts (tag) WHERE is_due = 1)"});
}

std::vector<ErasedRecord> erased_records(Database& db, std::span<const SqlValues> tags) {
    const std::string sql = fmt::format(
        "SELECT erased_records.*, sent_at FROM erased_records CROSS JOIN ride_batches"
        " WHERE id = batch AND {} AND tag IN ({{}})",
        is_revocable_sql
    );
    std::vector<ErasedRecord> records;
    for (const Row& row : run_in_bulk(db, sql, {now()}, tags)) {
        records.push_back({
            .tag = row.text("tag"),
            .batch = row.text("batch"),
            .index = row.integer("n"),
            .scene = row.text("scene"),
            .micrograms = row.integer("micrograms"),
            .sent_at = row.integer("sent_at"),
            .is_lowered = row.integer("is_lowered") != 0,
            .is_doubted = row.integer("is_doubted") != 0,
        });
    }
    return records;
}

void doubt_erased_records(Database& db, std::span<const SqlValues> tags, bool is_doubted) {
    constexpr std::string_view sql =
        "UPDATE erased_records SET is_doubted = $1 WHERE tag IN ({}) RETURNING n";
    run_in_bulk(db, sql, {is_doubted}, tags);
}

void end_doubts_if_withdrawn(Database& db, std::int64_t delivery) {
    db.run(
        "UPDATE erased_records SET is_doubted = 0 WHERE is_doubted = 1 AND tag IN (SELECT tag FROM"
        " erased_facts JOIN deliveries ON id = delivery WHERE id = $1 AND state = 'withdrawn')",
        {delivery}
    );
}

void queue_revocation(Database& db, const ErasedRecord& record) {
    const SqlValues place{record.batch, record.index};
    db.run("INSERT INTO ride_revocations (batch, n) VALUES ($1, $2) ON CONFLICT DO NOTHING", place);
    db.run("DELETE FROM erased_records WHERE batch = $1 AND n = $2", place);
}

std::vector<std::string> delete_old_erased_records(Database& db) {
    const std::string sql = fmt::format(
        "DELETE FROM erased_records WHERE NOT EXISTS"
        " (SELECT id FROM ride_batches WHERE id = batch AND {}) RETURNING tag",
        is_revocable_sql
    );
    std::vector<std::string> tags;
    for (const Row& row : db.all(sql, {now()})) {
        tags.push_back(row.text("tag"));
    }
    return tags;
}

std::vector<std::string> batches_with_due_revocations(Database& db) {
    std::vector<std::string> batches;
    for (const Row& row :
         db.all("SELECT DISTINCT batch FROM ride_revocations ORDER BY batch DESC")) {
        batches.push_back(row.text("batch"));
    }
    return batches;
}

std::vector<std::uint32_t> due_revocations(Database& db, const std::string& batch) {
    std::vector<std::uint32_t> records;
    for (const Row& row :
         db.all("SELECT n FROM ride_revocations WHERE batch = $1 ORDER BY n", {batch})) {
        records.push_back(static_cast<std::uint32_t>(row.integer("n")));
    }
    return records;
}

void drop_due_revocations(
    Database& db, const std::string& batch, std::span<const std::uint32_t> records
) {
    constexpr std::string_view sql =
        "DELETE FROM ride_revocations WHERE batch = $1 AND n IN ({}) RETURNING n";
    run_in_bulk(db, sql, {batch}, as_rows(records));
}

}  // namespace tanji::gateway
