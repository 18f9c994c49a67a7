#include "tools/gateway/office/alarm_ends.h"

#include "tools/gateway/core/alarms.h"
#include "tools/gateway/office/cases.h"
#include "tools/lib/rides/doubt.h"

namespace tanji::gateway {
namespace {

// Perhaps only one instance sees these conditions, so no instance can say that one is over. But
// each is raised again and again while it lasts, and so has ended after this many minutes of
// silence.
std::optional<TimeS> quiet_minutes_of_alarm(const std::string& kind) {
    static const std::map<std::string, TimeS> minutes{
        {"clock_ahead", 3},
        {"clock_behind", 3},
        {"counters_unsaved", 3},
        {"database_failing", 3},
        {"ledger_ahead", 3},
        {"ledger_diverged", 3},
        {"ledger_forked", 3},
        {"node_clock", 3},
        {"node_diverged", 3},
        {"node_missing", 3},
        {"outbox_stuck", 3},
        {"trusted_node_missing", 3},
        {"inbox_unread", 30},
        // For a campaign, peer or job that is gone. Otherwise a success ends these sooner.
        {"campaign_waits", 48 * 60},
        {"endings_unknown", 48 * 60},
        {"job_failed", 48 * 60},
    };
    return minutes.contains(kind) ? std::optional(minutes.at(kind)) : std::nullopt;
}

// Whether the alarm asks for a decision on batches, files or rows, and none is left.
bool has_nothing_left_to_decide(Database& db, const std::string& kind) {
    if (kind.starts_with("verdict_") && kind != "verdict_missing") {
        return !db.one(
            "SELECT id FROM verdict_batches WHERE state IN ('left', 'checked', 'stopped')"
            " AND 'verdict_' || reason = $1 LIMIT 1",
            {kind}
        );
    }
    if (kind == "rows_invalid") {  // the reasons are those of is_repairable()
        return !db.one(
            "SELECT n FROM reject_counts"
            " WHERE reason IN ('distance_unknown', 'factor_missing', 'scene_unknown') LIMIT 1"
        );
    }
    if (kind == "file_held" || tools::parse_doubt(kind)) {
        const std::string_view word = kind == "file_held" ? tools::held_on_request : kind;
        return !db.one(
            "SELECT id FROM deliveries WHERE state = 'held'"
            " AND (reason = $1 OR (' ' || doubts || ' ') LIKE $2) LIMIT 1",
            {word, fmt::format("% {} %", word)}
        );
    }
    return false;
}

}  // namespace

void close_ended_alarms(Database& db, TimeS time) {
    for (const Row& row : db.all("SELECT DISTINCT kind FROM alarm_causes WHERE times > 0")) {
        const std::string& kind = row.text("kind");
        if (const auto minutes = quiet_minutes_of_alarm(kind)) {
            end_alarms_before(db, kind, time - *minutes * 60);
        } else if (has_nothing_left_to_decide(db, kind)) {
            end_alarms_before(db, kind, time);
        }
    }
    db.transaction([&](Transaction& tx) {
        tx.lock("cases");  // a cause that returns now opens its case afterwards
        for (const Row& row :
             tx.all("SELECT id FROM cases WHERE source = 'alarm' AND closed IS NULL AND kind IN"
                    " (SELECT kind FROM alarm_causes GROUP BY kind HAVING MAX(times) = 0)")) {
            close_case(tx, row.integer("id"), "obsolete", 0);
        }
    });
}

}  // namespace tanji::gateway
