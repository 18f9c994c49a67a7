// The owner of `ride_holds`. A restored database may lack the newest statements about a ride, so
// sending its `wanted` could undo a newer entry of the ledger. A *lost entry* is a batch or
// revocation that this gateway sent after its backup. The daily run holds a ride back while:
//
// 1. a recovery is open, and the ride ended before the loss was detected;
// 2. it is *doubted*: it differed from the ledger when lost entries were found, or a statement that
//    may be older than they are has changed it since (fact_repeats.cpp);
// 3. it wants values that a lost entry has *undone*, by a correction or revocation;
// 4. it is *contested*: the gateway cannot tell which of two statements is newer;
// 5. it may be the *duplicate* of a lost record: it is new and looks like one that no delivery
//    states, or it ended in the period of a lost batch whose records the node has pruned.
//
// Once a ride agrees with the ledger, it is not doubted, and the undone values that its facts have
// stated are free again. Only a person ends a contest. All that writes REQUIRES lock_facts().

#pragma once

#include "tools/gateway/provider/facts/ride_pairs.h"
#include "tools/gateway/provider/ride_table/due_rides.h"
#include "tools/gateway/provider/ride_table/lost_rides.h"
#include "tools/gateway/provider/ride_table/wanted_rides.h"

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace tanji::gateway {

// All values that a ride had on the ledger before and after its lost entries. Empty values stand
// for a revocation.
struct LostValues {
    std::string digests;  // in the ledger's order
    TimeS time = 0;       // of the last entry

    bool operator==(const LostValues&) const = default;
    bool is_empty() const { return digests.empty(); }
    bool has(const std::string& values) const;
    // Whether the ledger had `first` before it had `second`, if it had that at all.
    bool had_before(const std::string& first, const std::string& second) const;
    // Whether the first lost entry replaced these values, and none had them.
    // REQUIRES: the ledger had other values after them.
    bool only_began_with(const std::string& values) const;
};

bool has_ride_holds(Database& db);
// If not, held_rides() finds none.
bool may_hold_rides(Database& db);

// Doubts the rides of a lost entry of that time, and notes what it has undone.
void doubt_rides(Transaction& tx, TimeS time, std::span<const LostChange> changes);
// The same for the rides that differ from the ledger, and ended by the last lost entry. The lost
// run would have sent them, unless staff had withdrawn or corrected them.
void doubt_skipped_rides(Transaction& tx, TimeS last_entry);
// Notes the period of a lost batch whose records are pruned. Released rides can wait again.
void hold_rides_between(Transaction& tx, TimeS first, TimeS last);

// What new statements about a ride do to its hold. Nothing: that flag stays.
struct HoldChange {
    std::optional<bool> is_doubted;
    std::optional<bool> is_contested;
};
// Updates the holds of rides whose statements, `wanted` or records have changed. This also reveals
// concealed values that are wanted now, and pairs a ride with a record that a lost correction has
// moved to its times.
void review_ride_holds(
    Transaction& tx,
    const std::vector<std::string>& tags,
    const std::map<std::string, HoldChange>& changes = {}
);
// Reviews a page of all holds. Returns the next page's `after`, or an empty text.
std::string review_page_of_holds(Transaction& tx, const std::string& after);
// Follows exchange_ride_records(): the record's holds now apply to both rides.
void share_ride_holds(Transaction& tx, std::span<const RidePair> pairs);

enum class RideHold : std::uint8_t {
    until_finished,  // the first hold only
    until_restated,  // the second or third
    contested,
    duplicate,
};
// The held ones among a page of due_rides() or contested_rides(), by tag.
std::map<std::string, RideHold> held_rides(Database& db, std::span<const DueRide> due);
// A person has decided that the `wanted` of these rides is right.
void release_rides(Transaction& tx, std::span<const DueRide> due);

// Deletes the holds of erased and deleted rides. It needs no lock. Also forgets the
// shapes of records that were lost before `too_late`, because an erasure cannot find those.
void delete_orphaned_holds(Database& db, TimeS too_late);

}  // namespace tanji::gateway
