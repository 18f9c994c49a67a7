#include "tools/gateway/provider/facts/ride_holds.h"

#include "tools/gateway/core/recovery.h"
#include "tools/gateway/provider/ride_table/ride_values.h"
#include "tools/lib/rides/zone.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <utility>

namespace tanji::gateway {
namespace {

// The first and last time of each lost batch whose records are pruned.
using HeldPeriods = std::vector<std::pair<TimeS, TimeS>>;

const Mark<HeldPeriods, PairsFormat<HeldPeriods>> held_periods_mark{"rides.held_periods"};

std::string lost_digest(const std::string& values) {
    return values.empty() ? "#revoked" : concealed(values);
}

// A row of `ride_holds`. It stays after a lost entry, even if it holds nothing.
struct StoredHold {
    StoredHold() = default;
    explicit StoredHold(const Row& row)
        : is_doubted(row.integer("is_doubted") != 0),
          is_contested(row.integer("is_contested") != 0),
          is_released(row.integer("is_released") != 0),
          undone(row.text("undone")),
          restated(row.text("restated")),
          moved_to(row.text("moved_to")),
          shape(row.text("shape")),
          lost{row.text("lost"), row.integer("lost_at")} {}

    bool operator==(const StoredHold&) const = default;
    bool has_undone(const std::string& values) const {
        return !values.empty() && (undone + restated).contains(concealed(values));
    }

    bool is_doubted = false;
    bool is_contested = false;
    bool is_released = false;  // so it is no duplicate
    // Undone values, concealed and concatenated. `restated` has those that the ride has wanted.
    std::string undone;
    std::string restated;
    std::string moved_to;  // the journey_of() the last lost correction
    std::string shape;     // the ride_shape() of the last lost record
    LostValues lost;
};
using StoredHolds = std::map<std::string, StoredHold>;

// A digest of account, start and end.
std::string journey_of(const std::string& values) {
    const ledger::Record record = ride_record("", values);
    return concealed(fmt::format("{} {} {}", record.account.hex(), record.start, record.end));
}

// A digest of all that stays if a ride is exported in another time zone.
std::string ride_shape(const std::string& values) {
    ledger::Record record = ride_record("", values);
    record.start -= std::exchange(record.end, 0);
    return concealed(ride_values(record));
}

// REQUIRES: the values are not empty.
void remove_values(std::string& list, const std::string& values) {
    const std::string digest = concealed(values);
    if (const std::size_t at = list.find(digest); at != std::string::npos) {
        list.erase(at, digest.size());
    }
}

StoredHolds read_holds(Database& db, std::span<const SqlValues> tags) {
    StoredHolds holds;
    for (const Row& row : run_in_bulk(db, "SELECT * FROM ride_holds WHERE tag IN ({})", {}, tags)) {
        holds.emplace(row.text("tag"), row);
    }
    return holds;
}

void write_holds(Database& db, const StoredHolds& holds) {
    const auto indexed = [](const std::string& text) {
        return text.empty() ? SqlValue() : SqlValue(text);
    };
    std::vector<SqlValues> rows;
    for (const auto& [tag, hold] : holds) {
        rows.push_back({
            tag,
            hold.is_doubted,
            hold.is_contested,
            hold.is_released,
            hold.undone,
            hold.restated,
            indexed(hold.moved_to),
            indexed(hold.shape),
            hold.lost.digests,
            hold.lost.time,
        });
    }
    run_in_bulk(
        db,
        "INSERT INTO ride_holds (tag, is_doubted, is_contested, is_released, undone, restated,"
        " moved_to, shape, lost, lost_at) VALUES {} ON CONFLICT (tag) DO UPDATE"
        " SET is_doubted = excluded.is_doubted, is_contested = excluded.is_contested,"
        " is_released = excluded.is_released, undone = excluded.undone,"
        " restated = excluded.restated, moved_to = excluded.moved_to, shape = excluded.shape,"
        " lost = excluded.lost, lost_at = excluded.lost_at",
        {},
        rows
    );
}

// `unsent` has the tags of rides that the ledger seems to lack, by their journeys.
void pair_moved_rides(Transaction& tx, const std::map<std::string, std::string>& unsent) {
    std::vector<RidePair> pairs;
    for (const Row& hold : run_in_bulk(
             tx,
             "SELECT tag, moved_to FROM ride_holds WHERE moved_to IN ({})",
             {},
             as_rows(std::views::keys(unsent))
         )) {
        pairs.push_back({unsent.at(hold.text("moved_to")), hold.text("tag")});
    }
    queue_ride_pairs(tx, pairs, PairCause::lost_correction);
}

// The tags of new rides that may be lost records under other tags. A gate ride's tag changes with
// its times, and another ride's only with its number. A wrong time zone adds less than a day.
std::set<std::string> find_duplicates(Database& db, std::span<const DueRide> due) {
    const auto restore = last_restore(db);
    std::map<std::string, std::vector<const DueRide*>> by_shape;
    for (const DueRide& ride : due) {
        if (restore && ride.wanted && !ride.counted && ride.ended < restore->until + tools::day_s) {
            by_shape[ride_shape(*ride.wanted)].push_back(&ride);
        }
    }
    std::set<std::string> duplicates;
    for (const Row& row : run_in_bulk(
             db,
             "SELECT ride_holds.* FROM ride_holds CROSS JOIN rides WHERE shape IN ({})"
             " AND rides.tag = ride_holds.tag"
             " AND COALESCE(sent, counted, CASE WHEN link IS NULL THEN refused END) LIKE '#%'",
             {},
             as_rows(std::views::keys(by_shape))
         )) {
        const StoredHold hold(row);
        for (const DueRide* const ride : by_shape.at(hold.shape)) {
            if (is_named_by_time(ride->number) ? ride->ended < hold.lost.time + tools::day_s
                                               : hold.lost.has(ride->wanted.value())) {
                duplicates.insert(ride->tag);
            }
        }
    }
    return duplicates;
}

}  // namespace

bool LostValues::has(const std::string& values) const {
    return !is_empty() && digests.contains(lost_digest(values));
}

bool LostValues::had_before(const std::string& first, const std::string& second) const {
    return !is_empty() && digests.find(lost_digest(first)) < digests.find(lost_digest(second));
}

bool LostValues::only_began_with(const std::string& values) const {
    return digests.rfind(lost_digest(values)) == 0;
}

bool has_ride_holds(Database& db) {
    return db.one("SELECT tag FROM ride_holds LIMIT 1").has_value();
}

void doubt_rides(Transaction& tx, TimeS time, std::span<const LostChange> changes) {
    StoredHolds holds = read_holds(tx, as_rows(std::views::transform(changes, &LostChange::tag)));
    for (const auto& [tag, before, after] : changes) {
        StoredHold& hold = holds[tag];
        hold.is_doubted = true;
        hold.lost.digests += concealed(before) + lost_digest(after);
        hold.lost.time = std::max(hold.lost.time, time);
        hold.shape = after.empty() ? "" : ride_shape(after);
        if (concealed(before) != concealed(after) && !hold.has_undone(before)) {
            (is_concealed(before) ? hold.undone : hold.restated) += concealed(before);
        }
        if (!before.empty() && !after.empty()) {
            hold.moved_to = journey_of(after);
        }
    }
    write_holds(tx, holds);
}

// `ended + 0` keeps the planner from the index that has all rides.
void doubt_skipped_rides(Transaction& tx, TimeS last_entry) {
    constexpr std::string_view sql =
        "INSERT INTO ride_holds (tag, is_doubted) SELECT tag, 1 FROM rides"
        " WHERE {} AND COALESCE(wanted, '') <> COALESCE(sent, counted, '')"
        " AND ended + 0 <= $1 ON CONFLICT DO NOTHING";
    tx.run(fmt::format(sql, "state = 'new'"), {last_entry});
    for (const Row& batch :
         tx.all("SELECT id FROM ride_batches WHERE state IN ('sending', 'submitted')")) {
        tx.run(fmt::format(sql, "batch = $2 AND state = 'sent'"), {last_entry, batch.text("id")});
    }
}

void hold_rides_between(Transaction& tx, TimeS first, TimeS last) {
    HeldPeriods periods = held_periods_mark.read_or_default(tx);
    periods.emplace_back(first, last);
    held_periods_mark.write(tx, periods);
    tx.run("UPDATE ride_holds SET is_released = 0 WHERE is_released = 1");
}

bool may_hold_rides(Database& db) {
    return open_restore(db) || has_ride_holds(db) || held_periods_mark.read(db);
}

void review_ride_holds(
    Transaction& tx,
    const std::vector<std::string>& tags,
    const std::map<std::string, HoldChange>& changes
) {
    StoredHolds changed;
    std::vector<SqlValues> ended;
    std::vector<PlannedRide> revealed;
    std::map<std::string, std::string> unsent;
    for (const Row& ride : run_in_bulk(
             tx,
             "SELECT tag, number, wanted, sent, counted, refused, is_doubted, is_contested,"
             " is_released, undone, restated, moved_to, shape, lost, lost_at"
             " FROM rides LEFT JOIN ride_holds USING (tag) WHERE rides.tag IN ({})",
             {},
             as_rows(tags)
         )) {
        const std::string& tag = ride.text("tag");
        const std::string& wanted = ride.text("wanted");
        const std::string& on_ledger = ride.text(ride.is_null("sent") ? "counted" : "sent");
        if (on_ledger.empty() && !wanted.empty() && is_named_by_time(ride.text("number"))) {
            unsent[journey_of(wanted)] = tag;
        }
        static const HoldChange no_change;
        const HoldChange& change = changes.contains(tag) ? changes.at(tag) : no_change;
        if (ride.is_null("is_doubted") && change.is_contested != true) {
            continue;
        }
        StoredHold hold(ride);
        // Several stay undone, because their repeats may have come in another order.
        if (hold.undone == concealed(wanted)) {
            hold.restated += std::exchange(hold.undone, {});
        }
        if (!wanted.empty() && hold.moved_to == journey_of(wanted)) {
            hold.moved_to.clear();
        }
        const bool is_revoked = is_refused(wanted, ride.text("refused"));
        const bool agrees = concealed(on_ledger) == (is_revoked ? "" : concealed(wanted));
        hold.is_doubted = change.is_doubted.value_or(hold.is_doubted) && !agrees;
        hold.is_contested = change.is_contested.value_or(hold.is_contested);
        if (agrees) {
            hold.restated.clear();
        }
        if (!wanted.empty() && (is_concealed(on_ledger) || is_concealed(ride.text("counted")))) {
            revealed.push_back({.tag = tag, .wanted = wanted});
        }
        if (hold == StoredHold() && (agrees || !is_concealed(on_ledger))) {
            ended.push_back({tag});
        } else if (hold != StoredHold(ride)) {
            changed[tag] = std::move(hold);
        }
    }
    reveal_wanted_values(tx, revealed);
    write_holds(tx, changed);
    run_in_bulk(tx, "DELETE FROM ride_holds WHERE tag IN ({}) RETURNING tag", {}, ended);
    pair_moved_rides(tx, unsent);
}

std::string review_page_of_holds(Transaction& tx, const std::string& after) {
    std::vector<std::string> tags;
    for (const Row& row :
         tx.all("SELECT tag FROM ride_holds WHERE tag > $1 ORDER BY tag LIMIT 5000", {after})) {
        tags.push_back(row.text("tag"));
    }
    review_ride_holds(tx, tags);
    return tags.empty() ? "" : tags.back();
}

void share_ride_holds(Transaction& tx, std::span<const RidePair> pairs) {
    StoredHolds holds = read_holds(tx, as_rows(std::views::transform(pairs, &RidePair::old_tag)));
    std::vector<std::string> tags;
    for (const auto& [tag, old_tag] : pairs) {
        if (const auto old = holds.find(old_tag); old != holds.end()) {
            holds[tag] = old->second;
            old->second.moved_to.clear();
            tags.insert(tags.end(), {tag, old_tag});
        }
    }
    write_holds(tx, holds);
    review_ride_holds(tx, tags);
}

std::map<std::string, RideHold> held_rides(Database& db, std::span<const DueRide> due) {
    StoredHolds holds;
    std::set<std::string> duplicates;
    if (has_ride_holds(db)) {
        holds = read_holds(db, tags_of(due));
        duplicates = find_duplicates(db, due);
    }
    const std::optional<LostPeriod> open = open_restore(db);
    for (const auto& [first, last] : held_periods_mark.read_or_default(db)) {
        for (const DueRide& ride : due) {
            if (ride.wanted && ride.wanted != ride.counted && ride.ended >= first &&
                ride.ended <= last) {
                duplicates.insert(ride.tag);
            }
        }
    }
    std::map<std::string, RideHold> held;
    for (const DueRide& ride : due) {
        const StoredHold hold = holds.contains(ride.tag) ? holds.at(ride.tag) : StoredHold();
        if (hold.is_contested) {
            held[ride.tag] = RideHold::contested;
        } else if (hold.is_doubted || (ride.wanted && hold.has_undone(*ride.wanted))) {
            held[ride.tag] = RideHold::until_restated;
        } else if (!hold.is_released && duplicates.contains(ride.tag)) {
            held[ride.tag] = RideHold::duplicate;
        } else if (open && ride.ended <= open->until) {
            held[ride.tag] = RideHold::until_finished;
        }
    }
    return held;
}

void release_rides(Transaction& tx, std::span<const DueRide> due) {
    StoredHolds holds = read_holds(tx, tags_of(due));
    for (const DueRide& ride : due) {
        StoredHold& hold = holds[ride.tag];
        hold.is_doubted = hold.is_contested = false;
        hold.is_released = true;
        if (ride.wanted) {
            remove_values(hold.undone, *ride.wanted);
            remove_values(hold.restated, *ride.wanted);
        }
    }
    write_holds(tx, holds);
}

void delete_orphaned_holds(Database& db, TimeS too_late) {
    db.run(
        "UPDATE ride_holds SET shape = NULL WHERE shape IS NOT NULL AND lost_at < $1", {too_late}
    );
    db.run(
        "DELETE FROM ride_holds WHERE NOT EXISTS"
        " (SELECT tag FROM rides WHERE rides.tag = ride_holds.tag AND state <> 'erased')"
    );
}

}  // namespace tanji::gateway
