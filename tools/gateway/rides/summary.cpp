#include "tools/gateway/rides/summary.h"

#include "tools/gateway/core/jobs.h"
#include "tools/gateway/ride_data/fact_page.h"
#include "tools/gateway/ride_data/ride_table.h"
#include "tools/gateway/today/summary.h"
#include "tools/lib/base/format.h"

#include <algorithm>

namespace tanji::gateway {
namespace {

constexpr std::string_view counted_mark = "rides.summary";
// A nightly file may be two hours late.
constexpr TimeS provider_silence_s = TimeS{26} * 3'600;
constexpr TimeS rejects_reported_s = TimeS{30} * 86'400;

// An entry stands for its ride only while it has no exit.
bool is_uncounted_ride(const facts::Fact& fact) {
    const auto current = facts::Statement::Standing::current;
    return attention_of(fact.outcome) != Attention::none &&
           (fact.kind != facts::Fact::Kind::entry || fact.outcome == "exit_missing") &&
           std::ranges::count(fact.statements, current, &facts::Statement::standing) > 0;
}

// Erased, cancelled and withdrawn rides have no `wanted`, and are left out.
Json count_outcomes_of_day(Database& db, Day day) {
    std::map<std::string, std::int64_t> counts;
    const int zone = tools::ledger_zone();
    for (const Row& row : db.all(
             "SELECT state, COUNT(*) AS n FROM rides WHERE ended >= $1 AND ended < $2"
             " AND (wanted <> '' OR state = 'conflict') GROUP BY state",
             {start_of_day(day, zone), start_of_day(day + 1, zone)}
         )) {
        counts[row.text("state")] = row.integer("n");
    }
    for (const Attention attention : {Attention::lone_tap, Attention::rejected}) {
        for (std::optional after = Blob(); after;) {
            for (const Row& row : db.all(
                     "SELECT * FROM fact_days WHERE attention > 0 AND attention = $1"
                     " AND day = $2 AND account > $3 ORDER BY account LIMIT 5000",
                     {std::to_underlying(attention), day, std::exchange(after, std::nullopt)}
                 )) {
                after = Blob{row.text("account")};
                for (const facts::Fact& fact : facts_in(row)) {
                    if (is_uncounted_ride(fact)) {
                        ++counts[fact.outcome];
                    }
                }
            }
        }
    }
    Json outcomes = json_object({});
    for (const auto& [outcome, rides] : counts) {
        outcomes.add(outcome, rides);
    }
    return outcomes;
}

// Stores yesterday's outcomes in a mark. Today lists only the rejected rows that staff can repair.
void count_for_summary(Gateway& gateway) {
    TodayItem rejects{"rides_rejected", gateway.member()};
    for (const Row& row : gateway.db().all(
             "SELECT outcome, n, arrived FROM deliveries JOIN delivery_counts ON delivery = id"
             " WHERE state = 'live' AND arrived > $1 AND n > 0"
             " AND outcome IN ('distance_unknown', 'factor_missing', 'scene_unknown')",
             {now() - rejects_reported_s}
         )) {
        rejects.add(row.integer("arrived"), row.text("outcome"), row.integer("n"));
    }
    const Day day = today() - 1;
    const Json counted = json_object({
        {"day", to_text(civil_from_day(day))},
        {"outcomes", count_outcomes_of_day(gateway.db(), day)},
        {"rejects", rejects.json()},
    });
    gateway.mark(counted_mark, counted);
}

Json summarise_rides(Gateway& gateway, std::vector<Json>& items) {
    const JsonValue counted = json_of(gateway.marked(counted_mark).value_or(R"({"outcomes":{}})"));
    if (const JsonValue& rejects = member_of(counted, "rejects"); number_of(rejects, "count") > 0) {
        items.emplace_back(rejects);
    }
    const TimeS last = parse_amount(gateway.marked(delivery_mark).value_or("")).value_or(0);
    if (now() - std::max(last, gateway.since()) > provider_silence_s) {
        items.push_back(TodayItem{"no_rides", gateway.member()}.add(last).json());
    }
    TodayItem held{"deliveries_held", gateway.member()};
    for (const Row& row : gateway.db().all(
             "SELECT arrived, reason FROM deliveries WHERE state = 'held' ORDER BY arrived LIMIT "
             "$1",
             {item_rows_max}
         )) {
        held.add(row.integer("arrived"), row.text("reason"));
    }
    if (held.count > 0) {
        items.push_back(held.json());
    }
    return json_object({{"day", counted.text_in("day")}, {"last_delivery", last}}
    ).add("outcomes", member_of(counted, "outcomes"));
}

}  // namespace

void add_ride_summary(Gateway& gateway) {
    if (gateway.has("office")) {
        every(gateway, summary_interval_s, "rides_summary", count_for_summary);
        gateway.state<SummaryParts>().rides = std::bind_front(summarise_rides, std::ref(gateway));
    }
}

}  // namespace tanji::gateway
