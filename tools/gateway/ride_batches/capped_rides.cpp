#include "tools/gateway/ride_batches/capped_rides.h"

#include "ledger/carbon/activities/cap_windows.h"
#include "tools/gateway/ride_data/ride_table.h"

#include <algorithm>
#include <ranges>
#include <tuple>

namespace tanji::gateway {
namespace {

// Whether the day or month over which the record's caps count begins before `time`. Retention has
// then deleted some rides of that window, so its use is unknown.
bool begins_before(
    const ledger::Methodology& methodology, const ledger::Record& record, TimeS time
) {
    Date first = date_of(methodology, record);
    if (std::ranges::count(methodology.caps, ledger::CapWindow::month, &ledger::Cap::window) > 0) {
        first.day = 1;
    }
    return start_of_day(day_from_civil(first), methodology.utc_offset_minutes) < time;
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
    std::vector<Row> rides, const std::string& account, CappedScenes& scenes
) {
    if (std::ranges::all_of(rides, [](const Row& ride) { return ride.is_null("capped"); })) {
        return {};
    }
    std::erase_if(rides, [&](const Row& ride) { return !scenes.contains(ride.text("scene")); });
    tools::ImportedRecord evaluated;
    const auto evaluate = [&](const Row& ride, std::string_view column) {
        RideEvaluator& evaluator = scenes.at(ride.text("scene")).evaluator;
        evaluated = {};
        evaluated.record = ride_record(ride.text("tag"), ride.text(column));
        const bool is_unknown = ride.is_null(column) || is_concealed(ride.text(column));
        const auto choice = is_unknown ? std::nullopt : evaluator.evaluate(evaluated);
        return choice ? evaluator.documents(*choice).methodology : nullptr;
    };
    std::ranges::sort(rides, {}, [](const Row& ride) {
        return std::tuple(ride.integer("ended"), ride.text("tag"));
    });
    ledger::WindowMap windows;
    for (const Row& ride : rides) {
        if (const auto* const version = evaluate(ride, "counted")) {
            raise_windows(*version, evaluated.record, ride.integer("charged"), windows);
        }
        if (const auto* const version = evaluate(ride, "sent")) {
            raise_windows(*version, evaluated.record, evaluated.micrograms, windows);
        }
    }
    Resends resends;
    std::string batch;
    for (const Row& ride : rides) {
        const bool may_resend =
            !ride.is_null("capped") && ride_state_of(ride) == RideState::issued &&
            ride.integer("correctable_until") > now() && !ride.is_null("live") &&
            (batch.empty() || batch == ride.text("batch"));
        const auto* const version = may_resend ? evaluate(ride, "counted") : nullptr;
        if (version == nullptr ||
            begins_before(*version, evaluated.record, scenes.at(ride.text("scene")).kept_since)) {
            continue;
        }
        ledger::WindowMap after = windows;
        lower_windows(*version, evaluated.record, ride.integer("charged"), after);
        const Date date = date_of(*version, evaluated.record);
        const Amount expected =
            charge(*version, evaluated.micrograms, account, evaluated.record.tag.hex(), date, after)
                .micrograms;
        if (expected > ride.integer("charged") && expected != ride.integer("capped")) {
            resends[ride.text("tag")] = expected;
            batch = ride.text("batch");
            windows = std::move(after);
        }
    }
    return resends;
}

}  // namespace

Resends find_resends(Database& db, const std::vector<RideRulesPtr>& current_scenes) {
    CappedScenes scenes;
    for (const RideRulesPtr& rules : current_scenes) {
        scenes.try_emplace(rules->scene.key, *rules);
    }
    const auto is_changing = [&](const Row& ride) {
        return !ride.is_null("counted") &&
               (ride_state_of(ride) == RideState::due ||
                ride_state_of(ride) == RideState::revoking || !scenes.contains(ride.text("scene")));
    };
    Resends resends;
    std::vector<std::string> done;
    for (const Row& row :
         db.all("SELECT account FROM cap_checks EXCEPT"
                " SELECT substr(counted, 1, 32) FROM rides WHERE old_batch IS NOT NULL")) {
        const std::string& account = row.text("account");
        const std::vector<Row> rides = rides_of_account(db, account);
        Resends found = resends_of_account(rides, account, scenes);
        if (found.empty() && std::ranges::none_of(rides, is_changing)) {
            done.push_back(account);
        }
        resends.merge(found);
    }
    finish_cap_checks(db, done);
    return resends;
}

}  // namespace tanji::gateway
