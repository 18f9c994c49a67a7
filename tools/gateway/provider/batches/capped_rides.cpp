#include "tools/gateway/provider/batches/capped_rides.h"

#include "ledger/carbon/activities/cap_windows.h"
#include "tools/gateway/provider/ride_table/cap_charges.h"
#include "tools/gateway/provider/ride_table/ride_table.h"
#include "tools/gateway/provider/ride_table/ride_values.h"

#include <algorithm>
#include <ranges>
#include <tuple>

namespace tanji::gateway {
namespace {

// Whether the day or month over which the record's caps count begins before `time`. If earlier
// rides are deleted or were not read, the use of that window is unknown.
bool begins_before(
    const ledger::Methodology& methodology, const ledger::Record& record, TimeS time
) {
    Date first = date_of(methodology, record);
    if (std::ranges::count(methodology.caps, ledger::CapWindow::month, &ledger::Cap::window) > 0) {
        first.day = 1;
    }
    return start_of_day(day_from_civil(first), methodology.utc_offset_minutes) < time;
}

// No day or month that includes `time` begins before the result, in any time zone.
TimeS before_windows_of(TimeS time) {
    Date first = civil_from_day(local_day(time, 0) - 1);
    first.day = 1;
    return start_of_day(day_from_civil(first) - 1, 0);
}

struct CappedScene {
    explicit CappedScene(const RideRules& rules)
        : evaluator(rules.import, rules.versions, rules.factors),
          kept_since(rules.kept_since()) {}

    RideEvaluator evaluator;
    TimeS kept_since;
};
using CappedScenes = std::map<std::string, CappedScene>;

// Replays the account's windows, and then corrects its capped rides in the order of their ends.
Resends resends_of_account(
    std::vector<ChargedRide> rides, const std::string& account, TimeS since, CappedScenes& scenes
) {
    if (std::ranges::all_of(rides, [](const ChargedRide& ride) { return !ride.capped; })) {
        return {};
    }
    std::erase_if(rides, [&](const ChargedRide& ride) { return !scenes.contains(ride.scene); });
    tools::ImportedRecord evaluated;
    const auto evaluate = [&](const ChargedRide& ride, const std::optional<std::string>& values) {
        RideEvaluator& evaluator = scenes.at(ride.scene).evaluator;
        evaluated = {};
        evaluated.record = ride_record(ride.tag, values.value_or(""));
        const bool is_unknown = !values || is_concealed(*values);
        const auto choice = is_unknown ? std::nullopt : evaluator.evaluate(evaluated);
        return choice ? evaluator.documents(*choice).methodology : nullptr;
    };
    std::ranges::sort(rides, {}, [](const ChargedRide& ride) {
        return std::tie(ride.ended, ride.tag);
    });
    ledger::WindowMap windows;
    for (const ChargedRide& ride : rides) {
        if (const auto* const version = evaluate(ride, ride.counted)) {
            raise_windows(*version, evaluated.record, ride.charged, windows);
        }
        if (const auto* const version = evaluate(ride, ride.sent)) {
            raise_windows(*version, evaluated.record, evaluated.micrograms, windows);
        }
    }
    Resends resends;
    std::optional<std::string> batch;
    for (const ChargedRide& ride : rides) {
        const bool may_resend = ride.capped && ride.state == RideState::issued &&
                                ride.correctable_until && *ride.correctable_until > now() &&
                                ride.has_consent && (!batch || batch == ride.batch);
        const auto* const version = may_resend ? evaluate(ride, ride.counted) : nullptr;
        if (version == nullptr ||
            begins_before(
                *version, evaluated.record, std::max(since, scenes.at(ride.scene).kept_since)
            )) {
            continue;
        }
        ledger::WindowMap after = windows;
        lower_windows(*version, evaluated.record, ride.charged, after);
        const Date date = date_of(*version, evaluated.record);
        const Amount expected =
            charge(*version, evaluated.micrograms, account, evaluated.record.tag.hex(), date, after)
                .micrograms;
        if (expected > ride.charged && expected != ride.capped) {
            resends[ride.tag] = expected;
            batch = ride.batch;
            windows = std::move(after);
        }
    }
    return resends;
}

// Adds the account's rides that have room, and returns whether nothing is left to do for it.
bool check_caps(Database& db, const CapCheck& check, CappedScenes& scenes, Resends& resends) {
    const auto awaits_correction = [&](const ChargedRide& ride) {
        return ride.sent && ride.counted && ride.counted->starts_with(check.account);
    };
    const auto is_changing = [&](const ChargedRide& ride) {
        return ride.counted && (ride.state == RideState::due || ride.state == RideState::revoking ||
                                !scenes.contains(ride.scene));
    };
    const TimeS since = check.earliest > 0 ? before_windows_of(check.earliest) : 0;
    const std::vector<ChargedRide> rides = rides_of_account(db, check.account, since);
    if (std::ranges::any_of(rides, awaits_correction)) {
        return false;
    }
    const Resends found = resends_of_account(rides, check.account, since, scenes);
    resends.insert(found.begin(), found.end());
    return found.empty() && std::ranges::none_of(rides, is_changing);
}

// After a restore, a ride can wait long while the ledger still counts it for another account. That
// account's windows would lack it, so a resend would find no room, and would not be tried again.
bool is_held_ride_moving(Database& db) {
    constexpr std::string_view sql =
        "SELECT rides.tag FROM ride_holds CROSS JOIN rides WHERE rides.tag = ride_holds.tag"
        " AND state || '' IN ('new', 'sent', 'revoking')"
        " AND substr(counted, 1, 32) <> substr(COALESCE(wanted, ''), 1, 32) LIMIT 1";
    return !due_cap_checks(db, "").empty() && db.one(sql);
}

}  // namespace

Resends find_resends(Gateway& gateway, const std::vector<RideRulesPtr>& current_scenes) {
    Database& db = gateway.db();
    if (is_held_ride_moving(db)) {
        return {};
    }
    CappedScenes scenes;
    for (const RideRulesPtr& rules : current_scenes) {
        scenes.try_emplace(rules->scene.key, *rules);
    }
    Resends resends;
    for (auto page = due_cap_checks(db, ""); !page.empty();
         page = due_cap_checks(db, page.back().account)) {
        std::vector<std::string> done;
        for (const CapCheck& check : page) {
            if (!check.has_capped_rides ||
                (!gateway.is_stopping() && check_caps(db, check, scenes, resends))) {
                done.push_back(check.account);
            }
        }
        db.transaction([&](Transaction& tx) { finish_cap_checks(tx, done); });
        gateway.need_running();
    }
    return resends;
}

}  // namespace tanji::gateway
