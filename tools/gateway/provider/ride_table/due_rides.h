// What the daily run does to the table `rides`: it reads the due rides, and claims them for a
// command or settles them without one.

#pragma once

#include "tools/gateway/provider/ride_table/ride_table.h"

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace tanji::gateway {

// A due ride, with what its link allows.
struct DueRide {
    explicit DueRide(const Row& row);

    // Whether `wanted` is what the verifier has revoked.
    bool is_refused() const;
    // Whether the holder has asked to erase it.
    bool is_erased() const { return erased_until && ended <= *erased_until; }
    // Its next state if it needs no command. A ride without facts keeps what the ledger has.
    std::optional<RideState> settled_state() const;

    std::string tag;
    std::optional<std::string> ledger_tag;
    std::string number;
    std::string person;  // the account in its values, by which pages are sorted
    TimeS ended;
    std::optional<std::string> wanted;
    std::optional<std::string> counted;
    std::optional<std::string> refused;
    Amount micrograms;
    Amount micrograms_before;
    std::optional<std::string> batch;  // of its counted record, else of its last attempt
    std::optional<std::int64_t> index;

    std::optional<std::string> link;     // nothing: it has no facts
    std::optional<std::string> account;  // nothing: the link's row is deleted too
    std::optional<TimeS> erased_until;
    bool has_consent;
};

// A page with all due rides of a scene for the next persons after `after`, by person and end.
std::vector<DueRide> due_rides(Database& db, const std::string& scene, const std::string& after);
// The greatest `person` among the due rides of this batch.
std::string last_due_person(Database& db, const std::string& batch);
// The same for contested rides (provider/facts/ride_holds.h) in any state. What is sent is
// `counted`. No index orders them by person, so they come by tag, and `person` has the tag.
std::vector<DueRide> contested_rides(
    Database& db, const std::string& scene, const std::string& after
);
std::vector<SqlValues> tags_of(std::span<const DueRide> rides);
// For each scene that has due rides, when the first of them ended.
std::map<std::string, TimeS> first_due_rides(Database& db);

// Micrograms by account and tools::day_of_total().
using DayTotals = std::map<std::pair<std::string, Day>, Int128>;
// The days of such a page on which the verifier could find more than `micrograms_max`, over all
// cards and scenes, in whichever order it decides. So a changed ride counts with the larger of its
// values, and a negative one not at all. REQUIRES: the page is not empty.
DayTotals heavy_days(Database& db, std::span<const DueRide> due, Amount micrograms_max);

// A due ride as the daily run has planned it. The run plans without a lock, so the next four
// transitions skip a ride that is no longer due, or whose `wanted` has changed since.
struct PlannedRide {
    std::string tag;
    std::string wanted;      // empty: the ride must not count
    std::int64_t index = 0;  // of its counted record, in that record's batch
    Amount micrograms = 0;
    std::string ledger_tag = {};  // empty: its records have `tag`
};
// Makes the rides the records of a new batch, in this order, and stores the batch as `sending`.
// If a ride was skipped, the signed batch has outdated values: this returns false, and the caller
// must roll back.
[[nodiscard]] bool claim_rides_for_batch(
    Database& db, const std::string& batch, std::span<const PlannedRide> rides
);
// The same for a revocation. Its command has a row in `ride_batches` until the ledger answers.
[[nodiscard]] bool claim_rides_for_revocation(
    Database& db, const std::string& command, std::span<const PlannedRide> rides
);
// Gives a state to rides for which no command is needed or possible. Returns how many got it.
std::int64_t settle_due_rides(Database& db, std::span<const PlannedRide> rides, RideState state);
// Clears `counted`, because the ledger no longer has those records. The rides stay due, and are
// then submitted as new ones instead of as corrections.
void clear_counted_values(Database& db, std::span<const PlannedRide> rides);

}  // namespace tanji::gateway
