#include "tools/gateway/provider/facts/ride_pairs.h"

namespace tanji::gateway {

void queue_ride_pairs(Transaction& tx, std::span<const RidePair> pairs, PairCause cause) {
    constexpr std::size_t page_pairs = 4'096;
    for (std::size_t first = 0; first < pairs.size(); first += page_pairs) {
        std::vector<SqlValues> rows;
        for (const auto& pair : pairs.subspan(first, std::min(page_pairs, pairs.size() - first))) {
            rows.push_back({pair.tag, pair.old_tag, cause == PairCause::lost_correction});
        }
        run_in_bulk(
            tx,
            "INSERT INTO ride_pairs (tag, old_tag, is_sent) VALUES {} ON CONFLICT DO NOTHING",
            {},
            rows
        );
    }
}

bool has_ride_pairs(Database& db) {
    return db.one("SELECT tag FROM ride_pairs LIMIT 1").has_value();
}

std::set<std::string> paired_tags(Database& db, std::span<const SqlValues> tags) {
    std::set<std::string> paired;
    for (const Row& row : run_in_bulk(
             db,
             "SELECT tag FROM ride_pairs WHERE tag IN ({0})"
             " UNION ALL SELECT old_tag FROM ride_pairs WHERE old_tag IN ({0})",
             {},
             tags
         )) {
        paired.insert(row.text("tag"));
    }
    return paired;
}

std::vector<RidePair> take_ride_pairs(Transaction& tx) {
    constexpr std::string_view page = "FROM ride_pairs ORDER BY tag LIMIT 5000";
    std::vector<RidePair> pairs;
    for (const Row& row : tx.all(fmt::format(
             "SELECT p.tag, old_tag FROM (SELECT * {}) AS p CROSS JOIN rides r CROSS JOIN rides o"
             " WHERE r.tag = p.tag AND o.tag = old_tag AND COALESCE(r.sent, r.counted) IS NULL"
             " AND r.state NOT IN ('conflict', 'erased') AND o.state NOT IN ('conflict', 'erased')"
             " AND (is_sent = 1 OR (r.wanted IS NOT NULL AND o.wanted IS NULL"
             " AND COALESCE(o.sent, o.counted, o.refused) IS NOT NULL))",
             page
         ))) {
        pairs.push_back({row.text("tag"), row.text("old_tag")});
    }
    tx.run(fmt::format("DELETE FROM ride_pairs WHERE tag IN (SELECT tag {})", page));
    return pairs;
}

}  // namespace tanji::gateway
