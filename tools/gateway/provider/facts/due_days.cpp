#include "tools/gateway/provider/facts/due_days.h"

#include <algorithm>
#include <utility>

namespace tanji::gateway {

Blob blob_of(const UserId& account) {
    return {Bytes(account.view())};
}

facts::AccountDay account_day_of(const Row& row) {
    return {UserId::from(row.text("account")).value(), row.integer("day")};
}

std::vector<facts::AccountDay> account_days_of(const std::vector<Row>& rows) {
    std::vector<facts::AccountDay> days;
    std::ranges::transform(rows, std::back_inserter(days), account_day_of);
    return days;
}

void mark_day_due(Transaction& tx, const facts::AccountDay& day) {
    tx.run(
        "INSERT INTO fact_days_due (day, account) VALUES ($1, $2) ON CONFLICT DO NOTHING",
        {day.day, blob_of(day.account)}
    );
}

void mark_days_of_delivery_due(Transaction& tx, facts::DeliveryId id) {
    tx.run(
        "INSERT INTO fact_days_due (day, account) SELECT day, account FROM delivery_days"
        " WHERE delivery = $1 ON CONFLICT DO NOTHING",
        {id}
    );
}

// `attention > 0` lets the planner use the partial index.
void mark_days_with_attention_due(Transaction& tx, Attention attention, Day before) {
    tx.run(
        "INSERT INTO fact_days_due (day, account) SELECT day, account FROM fact_days"
        " WHERE attention > 0 AND attention = $1 AND day < $2 ON CONFLICT DO NOTHING",
        {std::to_underlying(attention), before}
    );
}

bool has_due_days(Database& db) {
    return db.one("SELECT day FROM fact_days_due ORDER BY day, account LIMIT 1").has_value();
}

std::vector<facts::AccountDay> take_due_days(Transaction& tx, std::size_t limit) {
    std::vector<facts::AccountDay> days = account_days_of(
        tx.all("SELECT day, account FROM fact_days_due ORDER BY day, account LIMIT $1", {limit})
    );
    if (!days.empty()) {
        tx.run(
            "DELETE FROM fact_days_due WHERE (day, account) <= ($1, $2)",
            {days.back().day, blob_of(days.back().account)}
        );
    }
    return days;
}

void drop_due_day(Transaction& tx, const facts::AccountDay& day) {
    tx.run(
        "DELETE FROM fact_days_due WHERE day = $1 AND account = $2", {day.day, blob_of(day.account)}
    );
}

}  // namespace tanji::gateway
