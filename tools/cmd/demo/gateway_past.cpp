#include "tools/cmd/demo/gateway_past.h"

#include "ledger/carbon/activities/batch_row.h"
#include "tools/cmd/demo/waiting.h"

#include <chrono>
#include <map>
#include <memory>

#include <fmt/format.h>
#include <sqlite3.h>

namespace tanji::node {
namespace {

using PastBatches = std::vector<std::pair<CommandId, ledger::BatchRow>>;

Day demo_day(TimeMs time) {
    return local_day(time / ms_per_s, demo_zone_minutes);
}

std::string demo_month(Day day) {
    const Date date = civil_from_day(day);
    return fmt::format("{}-{:02}", date.year, date.month);
}

void run_in_gateway(const DemoCity& city, std::string_view member, const std::string& sql) {
    const std::string file = city.folder(member) + "/gateway.sqlite";
    const std::string script = "BEGIN IMMEDIATE;" + sql + "COMMIT";
    const auto timeout_ms = static_cast<int>(std::chrono::milliseconds(demo_timeout).count());
    sqlite3* opened = nullptr;
    const int status = sqlite3_open_v2(file.c_str(), &opened, SQLITE_OPEN_READWRITE, nullptr);
    const std::unique_ptr<sqlite3, decltype(&sqlite3_close)> db(opened, sqlite3_close);
    if (status != SQLITE_OK || sqlite3_busy_timeout(db.get(), timeout_ms) != SQLITE_OK ||
        sqlite3_exec(db.get(), script.c_str(), nullptr, nullptr, nullptr) != SQLITE_OK) {
        throw StartError{.message = fmt::format("{}: {}", file, sqlite3_errmsg(db.get()))};
    }
}

// The wallet owns the programme, so its totals include all sponsors.
std::string nightly_totals_sql(const PastBatches& batches, std::string_view member, Day today) {
    std::map<Day, Amount> awarded;
    for (const auto& [id, batch] : batches) {
        if (member == "wallet" || member == batch.provider) {
            awarded[demo_day(batch.issued_at)] += batch.points;
        }
    }
    std::string sql;
    Amount in_month = 0;
    Amount in_all = 0;
    for (Day day = awarded.begin()->first; day < today; ++day) {
        in_month = awarded[day] + (civil_from_day(day).day == 1 ? 0 : in_month);
        in_all += awarded[day];
        constexpr std::string_view insert =
            "INSERT OR IGNORE INTO budget_nights (programme, day, in_month, in_all, rides)"
            " VALUES ('{}', {}, {}, {}, '[]');";
        sql += fmt::format(insert, city_points, day, in_month, in_all);
    }
    return sql;
}

// In the history, verico's program attests only the bicycle rides of `ev`.
std::string samples_sql(const PastBatches& batches, const std::string& first_month) {
    constexpr std::string_view cover =
        "UPDATE verdict_batches SET month = '{0}', ug = {1} WHERE id = '{2}';"
        "INSERT OR IGNORE INTO samples (month) VALUES ('{0}');";
    std::string sql;
    for (const auto& [id, batch] : batches) {
        const std::string month = demo_month(demo_day(batch.issued_at));
        if (batch.verifier == "verico" && batch.provider == "ev" && month >= first_month) {
            sql += fmt::format(cover, month, batch.counted_ug, id.hex());
        }
    }
    return sql;
}

}  // namespace

void seed_gateway_past(const DemoCity& city, const ledger::View& view) {
    constexpr int reported_from_day = 19;
    const auto has_points = [](const CommandId&, const auto& batch) { return batch.points > 0; };
    const PastBatches batches = find_batches(view, std::nullopt, SIZE_MAX, has_points);
    const Day today = demo_day(now_ms());
    for (const std::string_view member : {"wallet", "metro", "ev"}) {
        run_in_gateway(city, member, nightly_totals_sql(batches, member, today));
    }
    const std::string last_month = demo_month(today - civil_from_day(today).day);
    const std::string sample = "/v1/samples/" + last_month;
    city.call("verico", sample);  // returns when the gateway has a row for each of its batches
    run_in_gateway(city, "verico", samples_sql(batches, last_month));
    if (civil_from_day(today).day >= reported_from_day) {
        const std::string report = sha256("SYNTHETIC").hex();
        city.call("verico", sample, fmt::format(R"({{"wrong":[],"report":"{}"}})", report));
    }
}

}  // namespace tanji::node
