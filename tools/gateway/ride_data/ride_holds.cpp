#include "tools/gateway/ride_data/ride_holds.h"

#include "tools/gateway/core/recovery.h"
#include "tools/gateway/ride_table/ride_values.h"

#include <ranges>

namespace tanji::gateway {
namespace {

// A row of `ride_holds`. It stays while its ride has concealed values, even if it holds nothing.
struct StoredHold {
    StoredHold() = default;
    explicit StoredHold(const Row& row)
        : is_doubted(row.integer("is_doubted") != 0),
          undone(row.text("undone")),
          restated(row.text("restated")),
          moved_to(row.text("moved_to")) {}

    bool operator==(const StoredHold&) const = default;
    bool has_undone(const std::string& values) const {
        return !values.empty() && (undone + restated).contains(concealed(values));
    }

    bool is_doubted = false;
    // Undone values, concealed and concatenated. `restated` has those that the ride has wanted.
    std::string undone;
    std::string restated;
    std::string moved_to;  // the journey_of() the last lost correction
};
using StoredHolds = std::map<std::string, StoredHold>;

// A digest of account, start and end.
std::string journey_of(const std::string& values) {
    const ledger::Record record = ride_record("", values);
    return concealed(fmt::format("{} {} {}", record.account.hex(), record.start, record.end));
}

// Returns whether the list had them.
bool remove_values(std::string& list, const std::string& values) {
    const std::string digest = concealed(values);
    const std::size_t at = digest.empty() ? std::string::npos : list.find(digest);
    if (at != std::string::npos) {
        list.erase(at, digest.size());
    }
    return at != std::string::npos;
}

StoredHolds read_holds(Database& db, std::span<const SqlValues> tags) {
    StoredHolds holds;
    for (const Row& row : run_in_bulk(db, "SELECT * FROM ride_holds WHERE tag IN ({})", {}, tags)) {
        holds.emplace(row.text("tag"), row);
    }
    return holds;
}

void write_holds(Database& db, const StoredHolds& holds) {
    std::vector<SqlValues> rows;
    for (const auto& [tag, hold] : holds) {
        const SqlValue moved_to = hold.moved_to.empty() ? SqlValue() : SqlValue(hold.moved_to);
        rows.push_back({tag, hold.is_doubted, hold.undone, hold.restated, moved_to});
    }
    run_in_bulk(
        db,
        "INSERT INTO ride_holds (tag, is_doubted, undone, restated, moved_to) VALUES {}"
        " ON CONFLICT (tag) DO UPDATE SET is_doubted = excluded.is_doubted,"
        " undone = excluded.undone, restated = excluded.restated, moved_to = excluded.moved_to",
        {},
        rows
    );
}

// `unsent` has the tags of rides that the ledger seems to lack, by their journeys.
void pair_moved_rides(Database& db, const std::map<std::string, std::string>& unsent) {
    std::vector<RidePair> pairs;
    for (const Row& hold : run_in_bulk(
             db,
             "SELECT tag, moved_to FROM ride_holds WHERE moved_to IN ({})",
             {},
             as_rows(std::views::keys(unsent))
         )) {
        pairs.push_back({unsent.at(hold.text("moved_to")), hold.text("tag")});
    }
    queue_ride_pairs(db, pairs, PairCause::lost_correction);
}

}  // namespace

bool has_ride_holds(Database& db) {
    return db.one("SELECT tag FROM ride_holds LIMIT 1").has_value();
}

void doubt_rides(Database& db, std::span<const LostChange> changes) {
    StoredHolds holds = read_holds(db, as_rows(std::views::transform(changes, &LostChange::tag)));
    for (const auto& [tag, before, after] : changes) {
        StoredHold& hold = holds[tag];
        hold.is_doubted = true;
        if (concealed(before) != concealed(after) && !hold.has_undone(before)) {
            (is_concealed(before) ? hold.undone : hold.restated) += concealed(before);
        }
        if (!before.empty() && !after.empty()) {
            hold.moved_to = journey_of(after);
        }
    }
    write_holds(db, holds);
}

// Without the setting they get rows too, so that the review can pair them.
void doubt_skipped_rides(Gateway& gateway, TimeS last_entry) {
    gateway.db().run(
        "INSERT INTO ride_holds (tag, is_doubted) SELECT tag, CAST($2 AS BIGINT) FROM rides"
        " WHERE state IN ('new', 'sent') AND COALESCE(wanted, '') <> COALESCE(sent, counted, '')"
        " AND ended <= $1 ON CONFLICT DO NOTHING",
        {last_entry, is_careful(gateway)}
    );
}

void review_ride_holds(
    Database& db, const std::vector<std::string>& tags, const std::set<std::string>& restated
) {
    StoredHolds changed;
    std::vector<SqlValues> ended;
    std::vector<PlannedRide> revealed;
    std::map<std::string, std::string> unsent;
    for (const Row& ride : run_in_bulk(
             db,
             "SELECT tag, number, wanted, sent, counted, refused, is_doubted, undone, restated,"
             " moved_to FROM rides LEFT JOIN ride_holds USING (tag) WHERE rides.tag IN ({})",
             {},
             as_rows(tags)
         )) {
        const std::string& tag = ride.text("tag");
        const std::string& wanted = ride.text("wanted");
        const std::string& on_ledger = ride.text(ride.is_null("sent") ? "counted" : "sent");
        if (on_ledger.empty() && !wanted.empty() && is_named_by_time(ride.text("number"))) {
            unsent[journey_of(wanted)] = tag;
        }
        if (ride.is_null("is_doubted")) {
            continue;
        }
        StoredHold hold(ride);
        if (remove_values(hold.undone, wanted)) {
            hold.restated += concealed(wanted);
        }
        if (!wanted.empty() && hold.moved_to == journey_of(wanted)) {
            hold.moved_to.clear();
        }
        const bool is_revoked = is_refused(wanted, ride.text("refused"));
        const bool agrees = concealed(on_ledger) == (is_revoked ? "" : concealed(wanted));
        hold.is_doubted = hold.is_doubted && !agrees && !restated.contains(tag);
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
    reveal_wanted_values(db, revealed);
    write_holds(db, changed);
    run_in_bulk(db, "DELETE FROM ride_holds WHERE tag IN ({}) RETURNING tag", {}, ended);
    pair_moved_rides(db, unsent);
}

std::string review_page_of_holds(Database& db, const std::string& after) {
    std::vector<std::string> tags;
    for (const Row& row :
         db.all("SELECT tag FROM ride_holds WHERE tag > $1 ORDER BY tag LIMIT 5000", {after})) {
        tags.push_back(row.text("tag"));
    }
    review_ride_holds(db, tags);
    return tags.empty() ? "" : tags.back();
}

void share_ride_holds(Database& db, std::span<const RidePair> pairs) {
    StoredHolds holds = read_holds(db, as_rows(std::views::transform(pairs, &RidePair::old_tag)));
    std::vector<std::string> tags;
    for (const auto& [tag, old_tag] : pairs) {
        if (const auto old = holds.find(old_tag); old != holds.end()) {
            holds[tag] = old->second;
            old->second.moved_to.clear();
            tags.insert(tags.end(), {tag, old_tag});
        }
    }
    write_holds(db, holds);
    review_ride_holds(db, tags);
}

std::map<std::string, RideHold> held_rides(Gateway& gateway, std::span<const DueRide> due) {
    Database& db = gateway.db();
    const StoredHolds holds = has_ride_holds(db) ? read_holds(db, tags_of(due)) : StoredHolds();
    const std::optional<LostPeriod> open = recovery_hold(gateway);
    std::map<std::string, RideHold> held;
    for (const DueRide& ride : due) {
        const auto hold = holds.find(ride.tag);
        if (hold != holds.end() &&
            (hold->second.is_doubted ||
             (is_careful(gateway) && ride.wanted && hold->second.has_undone(*ride.wanted)))) {
            held[ride.tag] = RideHold::until_restated;
        } else if (open && ride.ended <= open->until) {
            held[ride.tag] = RideHold::until_finished;
        }
    }
    return held;
}

void release_rides(Database& db, std::span<const DueRide> due) {
    StoredHolds holds = read_holds(db, tags_of(due));
    for (const DueRide& ride : due) {
        StoredHold& hold = holds[ride.tag];
        hold.is_doubted = false;
        if (ride.wanted) {
            remove_values(hold.undone, *ride.wanted);
            remove_values(hold.restated, *ride.wanted);
        }
    }
    write_holds(db, holds);
}

void delete_orphaned_holds(Database& db) {
    db.run(
        "DELETE FROM ride_holds WHERE NOT EXISTS"
        " (SELECT tag FROM rides WHERE rides.tag = ride_holds.tag AND state <> 'erased')"
    );
}

}  // namespace tanji::gateway
