#include "tools/gateway/provider/held_rides.h"

#include "tools/gateway/provider/facts/deliveries.h"
#include "tools/gateway/provider/facts/erased_facts.h"
#include "tools/gateway/provider/facts/ride_holds.h"
#include "tools/gateway/provider/intake/derivation.h"
#include "tools/gateway/provider/ride_table/due_rides.h"
#include "tools/lib/base/format.h"

#include <algorithm>

#include <fmt/ranges.h>

namespace tanji::gateway {
namespace {

using HeldGroup = std::pair<RideHold, std::int64_t>;  // with the delivery

std::int64_t delivery_of_ride(FactPage& page, const std::string& tag) {
    const StoredRide* const ride = page.ride(tag);
    if (ride == nullptr) {
        return 0;
    }
    std::pair<bool, facts::DeliveryId> best;
    for (const facts::Fact* const fact :
         page.versions_of({.tag = tag, .end = ride->known.end, .account = ride->account})) {
        for (const facts::Statement& each : fact->statements) {
            best = std::max(
                best, {each.standing == facts::Statement::Standing::current, each.delivery}
            );
        }
    }
    return best.second;
}

// The held rides of a page that are contested, or else the others that differ from the ledger.
std::map<HeldGroup, std::vector<DueRide>> group_held_rides(
    Gateway& gateway, std::span<const DueRide> rides, bool are_contested
) {
    const std::map<std::string, RideHold> held = held_rides(gateway.db(), rides);
    const auto tags = std::views::keys(held);
    FactPage page(gateway);
    page.load({}, {tags.begin(), tags.end()});
    std::map<HeldGroup, std::vector<DueRide>> groups;
    for (const DueRide& ride : rides) {
        const auto hold = held.find(ride.tag);
        if (hold == held.end() || (hold->second == RideHold::contested) != are_contested ||
            (!are_contested && ride.settled_state())) {
            continue;
        }
        const HeldGroup group{hold->second, delivery_of_ride(page, ride.tag)};
        // A ride whose facts were deleted stays held: missing facts revoke nothing.
        if (group != HeldGroup(RideHold::until_restated, 0) || ride.wanted) {
            groups[group].push_back(ride);
        }
    }
    return groups;
}

// Visits those groups, a page at a time.
void each_held_group(
    Gateway& gateway,
    const std::function<void(const RideRules&, HeldGroup, std::span<const DueRide>)>& visit
) {
    Database& db = gateway.db();
    if (!gateway.has("rides") || !may_hold_rides(db)) {
        return;
    }
    derive_due(gateway);
    for (const RideRulesPtr& rules : gateway.state<RideSetup>().all_rules(gateway)) {
        for (const bool are_contested : {false, true}) {
            const auto next_page = are_contested ? contested_rides : due_rides;
            for (auto page = next_page(db, rules->scene.key, ""); !page.empty();
                 page = next_page(db, rules->scene.key, page.back().person)) {
                for (const auto& [group, rides] : group_held_rides(gateway, page, are_contested)) {
                    visit(*rules, group, rides);
                }
            }
        }
    }
}

void add_held_ride(HeldRides& sum, const DueRide& ride, const EarningPeriods& periods) {
    const auto points = [&](Amount micrograms) {
        return periods.points_for(micrograms / micrograms_per_gram, ride.ended);
    };
    const Int128 change = (ride.wanted && !ride.is_refused() ? points(ride.micrograms) : 0) -
                          (ride.counted ? points(ride.micrograms_before) : 0);
    constexpr std::int64_t numbers_max = 20;
    if (++sum.count <= numbers_max) {
        // A cancelled ride has no number.
        sum.numbers.push_back(
            ride.number.empty() ? tools::local_time_text(ride.ended * ms_per_s)
                                : Json(ride.number).text()
        );
    } else if (sum.count == numbers_max + 1) {
        sum.numbers.emplace_back("…");
    }
    if (!ride.settled_state()) {
        (change > 0 ? sum.points_added : sum.points_taken) += std::max(change, -change);
    }
}

// The last day on which the ledger accepts a command for the ride.
Day deadline_of_ride(const DueRide& ride, const RideRules& rules) {
    return ride.counted ? day_of(ride.ended) + rules.correction_days - 1
                        : today() + rules.days_left(ride.ended, ride.ended);
}

std::multimap<std::int64_t, ErasedRecord> held_erased_rides(Gateway& gateway) {
    return gateway.has("rides") ? doubted_revocations(gateway.db())
                                : std::multimap<std::int64_t, ErasedRecord>();
}

std::map<HeldGroup, HeldRides> sum_held_rides(Gateway& gateway, std::optional<Day>& deadline) {
    std::map<HeldGroup, HeldRides> sums;
    std::map<std::string, EarningPeriods> periods;
    each_held_group(gateway, [&](const RideRules& rules, HeldGroup group, const auto& rides) {
        if (periods.empty()) {
            periods = earning_periods(gateway);
        }
        for (const DueRide& ride : rides) {
            add_held_ride(sums[group], ride, periods.at(rules.scene.key));
            deadline = std::min(deadline.value_or(INT32_MAX), deadline_of_ride(ride, rules));
        }
    });
    for (const auto& [delivery, record] : held_erased_rides(gateway)) {
        if (periods.empty()) {
            periods = earning_periods(gateway);
        }
        HeldRides& sum = sums[{RideHold::until_restated, delivery}];
        ++sum.count;
        if (const auto terms = periods.find(record.scene); terms != periods.end()) {
            const Amount grams = record.micrograms / micrograms_per_gram;
            sum.points_taken += terms->second.points_for(grams, record.sent_at);
        }
    }
    return sums;
}

Message delivery_title(Database& db, std::int64_t id) {
    const auto found = find_delivery(db, "WHERE id = $1", {id});
    if (!found) {
        return tr("delivery {}", id);
    }
    const Message source = found->name.empty() ? tr("the requests of {}",
                                                    to_text(civil_from_day(day_of(found->arrived))))
                                               : Message(found->name);
    return tr("delivery {} ({}, status: {})", id, source, look_up(found->state, "delivery"));
}

// Rides that were not sent yet leave no trace, so all that arrived since the backup is asked for.
void report_lost_deliveries(Gateway& gateway, const LostPeriod& lost, RecoveryReport& report) {
    Database& db = gateway.db();
    const auto last = find_delivery(
        db,
        "WHERE name <> '' AND state <> 'reading' AND arrived <= $1 ORDER BY id DESC",
        {lost.from}
    );
    const Message files = last ? tr("every file that you delivered after {} (the last file in the "
                                    "backup, which arrived at {})",
                                    last->name,
                                    tools::local_time_text(last->arrived * ms_per_s))
                               : tr("every file that you delivered {}", lost_since(db));
    const Message screen = tr_in("office", "Deliveries");
    if (const auto& inbox = gateway.state<RideSetup>().settings.inbox; !inbox.empty()) {
        const std::string folder = absolute(inbox).lexically_normal().string();
        report.to_resend.push_back(
            tr("Copy {} into the folder {} under its original name. Include files that you later "
               "corrected or withdrew. The gateway removes each file from that folder when it has "
               "read it, which can take a few minutes: wait for that.",
               files,
               folder)
        );
    } else if (gateway.has("office")) {
        report.to_resend.push_back(tr("Upload {} again, under “{}”.", files, screen));
    }
    const auto read = find_deliveries(
        db, "WHERE name <> '' AND state = 'live' AND arrived >= $1 ORDER BY id", {lost.until}
    );
    if (!read.empty()) {
        report.to_resend.push_back(tr(
            "Files accepted since the restore: {}. The last was {}.", read.size(), read.back().name
        ));
    }
    report.to_resend.push_back(
        tr("If your own software reports rides with POST /v1/rides, have it repeat the requests "
           "that it made {}, oldest first, including those after the restore.",
           lost_since(db))
    );
    for (const DeliveryRow& held : find_deliveries(db, "WHERE state = 'held' ORDER BY id", {})) {
        const Message decision =
            tr("The rides of {} do not count yet. Accept that file if it is right, or else "
               "withdraw it",
               delivery_title(db, held.id));
        const std::string routes =
            fmt::format("POST /v1/deliveries/{}/accept, …/withdraw", held.id);
        report.to_decide.push_back(with_screen(gateway, decision, screen, routes));
    }
    report.untraced.push_back(with_screen(
        gateway,
        tr("withdrawing or replacing a file of rides, or adding a station or station name"),
        screen,
        "POST /v1/deliveries/N/accept, …/withdraw, POST /v1/aliases"
    ));
}

}  // namespace

std::map<std::int64_t, HeldRides> doubted_deliveries(Gateway& gateway) {
    std::map<std::int64_t, HeldRides> doubted;
    std::optional<Day> deadline;
    for (const auto& [group, sum] : sum_held_rides(gateway, deadline)) {
        if (group.first != RideHold::until_finished) {
            HeldRides& all = doubted[group.second];
            all.count += sum.count;
            all.points_added += sum.points_added;
            all.points_taken += sum.points_taken;
        }
    }
    return doubted;
}

void release_delivery(Gateway& gateway, std::int64_t delivery) {
    Database& db = gateway.db();
    each_held_group(gateway, [&](const RideRules&, HeldGroup group, const auto& rides) {
        if (group.first != RideHold::until_finished && group.second == delivery) {
            db.transaction([&](Transaction& tx) {
                lock_facts(tx);
                release_rides(tx, rides);
            });
        }
    });
    db.transaction([&](Transaction& tx) {
        lock_facts(tx);
        for (const auto& [id, record] : held_erased_rides(gateway)) {
            if (id == delivery) {
                queue_revocation(tx, record);
            }
        }
    });
}

void report_ride_recovery(Gateway& gateway, RecoveryReport& report) {
    Database& db = gateway.db();
    if (const auto lost = open_restore(db)) {
        report_lost_deliveries(gateway, *lost, report);
    }
    for (const auto& [group, sum] : sum_held_rides(gateway, report.deadline)) {
        const auto [hold, id] = group;
        const Message rides =
            tr("{} rides of {}, which would pay {} points and take back {}",
               sum.count,
               delivery_title(db, id),
               sum.points_added,
               sum.points_taken);
        if (hold == RideHold::until_finished) {
            report.waiting.push_back(rides);
            report.points_added += sum.points_added;
            report.points_taken += sum.points_taken;
            continue;
        }
        report.waiting.push_back(
            tr("{}. A lost file or request may have changed these rides. If they are still listed "
               "after you have sent everything again, a step below says how to decide",
               rides)
        );
        const std::string release =
            gateway_command(gateway, fmt::format("recover --delivery {}", id));
        if (hold == RideHold::contested) {
            report.to_decide.push_back(tr(
                "Two rows disagree about each of these rides of {}: {}. The last to arrive would "
                "count, but it may be a repeat that undoes a correction. After all repeats, send "
                "each ride's newest request again, or accept its newest file as the newest. Then "
                "rerun `recover`, and release the rides with: {}",
                delivery_title(db, id),
                fmt::format("{}", fmt::join(sum.numbers, ", ")),
                release
            ));
            continue;
        }
        report.to_decide.push_back(
            tr("The gateway cannot tell whether some rides of {} are outdated, revoked or already "
               "paid. If you have not sent all lost files and requests again, do that first, and "
               "rerun `recover`. If it still prints this line, compare that delivery with your own "
               "records, and ask the member that verifies your rides which ones it revoked. "
               "Deliver rows that correct or cancel the wrong rides. Then let the gateway send the "
               "rides to the ledger with: {}",
               delivery_title(db, id),
               release)
        );
    }
    const Row orphans = db.one(
                              "SELECT COUNT(*) AS n, MIN(ended) AS first_sent"
                              " FROM ride_holds CROSS JOIN rides WHERE rides.tag = ride_holds.tag"
                              " AND link IS NULL AND COALESCE(sent, counted) IS NOT NULL"
    )
                            .value();
    if (orphans.integer("n") > 0) {
        report.lost["rows"].push_back(
            tr("the rows of {} rides (their lines in your files or requests) that the gateway sent "
               "to the ledger on {} or later. Their riders keep the points, and sending the rows "
               "again restores them. If some stay missing although you have sent everything, carry "
               "on: the gateway ignores a card whose link to its account was lost, until the rider "
               "links it again",
               orphans.integer("n"),
               to_text(civil_from_day(day_of(orphans.integer("first_sent")))))
        );
    }
}

}  // namespace tanji::gateway
