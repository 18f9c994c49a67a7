// What a member's gateway tells about its day: counts, codes and times, but no people and no text.
// Its own office shows what the peer message `summary` returns:
//
//     items   alarms, held deliveries, rejects, silence, and a sample that is due
//     rides   of a provider: {day, outcomes, last_delivery, lost}, as `TodayRides` in openapi.json
//     stops   of a verifier: why its program does not sign, by batch

#pragma once

#include "tools/gateway/core/gateway.h"
#include "tools/lib/client/deadlines.h"

#include <set>

namespace tanji::gateway {

inline constexpr TimeS summary_interval_s = 300;
// An item counts at most so many cases or files.
inline constexpr std::int64_t item_rows_max = 100;

// Something that needs a person. openapi.json describes it.
struct TodayItem {
    std::string kind;
    std::string member;
    std::vector<std::string> waits_for = {member};
    TimeS since = 0;  // 0: unknown
    std::int64_t count = 0;
    std::set<std::string> causes = {};
    TimeS due = 0;  // 0: none

    // Adds to the count, and keeps the earliest time since which something has waited.
    TodayItem& add(TimeS time, const std::string& cause = {}, std::int64_t amount = 1);
    // Keeps the earliest deadline, and ignores 0.
    TodayItem& add_due(TimeS time);
    Json json() const;
};

// The state in which the parts `rides` and `verdicts` register their shares. All must be cheap.
struct SummaryParts {
    std::function<Json(std::vector<Json>& items)> rides = [](auto&) { return Json(nullptr); };
    std::function<void(std::vector<Json>& items)> sample = [](auto&) {};
    std::function<Json()> stops = [] { return json_object({}); };
    // Adds reporting windows and pinned versions. Only a job calls it, so it may ask a node.
    std::function<void(std::vector<tools::Deadline>&, tools::DeadlineReader&)> deadlines =
        [](auto&, auto&) {};
};

bool is_cause_code(const std::string& text);

// The `items` and `rides` of a peer's answer, or nothing unless they are well-formed and within all
// bounds. Whatever it claims, its items concern only itself, and none began in the future.
std::optional<Json> checked_summary(const Answer& answer, const std::string& peer);

}  // namespace tanji::gateway
