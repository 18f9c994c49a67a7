#include "tools/gateway/provider/facts/fact_rows.h"

namespace tanji::gateway {

// PostgreSQL's statistics lack the newest day, so for IN it would scan that day for each page.
// The LIMIT keeps it from turning the lookups into a join.
std::vector<Row> read_fact_rows(Database& db, Day day, std::span<const SqlValues> accounts) {
    return run_in_bulk(
        db,
        db.is_postgresql()
            ? "SELECT f.* FROM (SELECT DISTINCT column1 FROM (VALUES {}) AS v) AS wanted,"
              " LATERAL (SELECT day, account, facts FROM fact_days"
              " WHERE day = $1 AND account = CAST(column1 AS BYTEA) LIMIT 1) AS f"
            : "SELECT day, account, facts FROM fact_days WHERE day = $1 AND account IN ({})",
        {day},
        accounts
    );
}

}  // namespace tanji::gateway
