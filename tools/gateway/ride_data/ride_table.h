// The owner of the tables `rides` and `ride_batches`. A ride has one row, under its deduplication
// tag, with up to three versions of its values (see ride_values()):
//
//     wanted    what the provider's files and requests state now; NULL if the ride must not count
//     sent      what is in a batch that has no verdict yet
//     counted   what the ledger has issued
//
// Of these three, intake changes only `wanted`. The daily run (ride_batches/daily_run.h) then makes
// the ledger agree: it submits a ride without `counted`, corrects one whose `counted` differs from
// `wanted`, and revokes one without `wanted`.
//
// Each transition is an UPDATE that names the state it leaves, and skips all other rows. So
// requests, jobs and peer messages may run at once, and a repeated call changes nothing. All
// functions join the caller's transaction. No column has a card number.
//
// A transition that can free room under a methodology's caps also enters the ride's account into
// `cap_checks` (ride_batches/capped_rides.h).

#pragma once

#include "ledger/log/record.h"
#include "tools/gateway/core/batch_state.h"
#include "tools/gateway/core/gateway.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::gateway {

enum class RideState : std::uint8_t {
    due,        // stored as `new`: the daily run has to compare `wanted` with `counted`
    sent,       // its batch is in the outbox, or waits for a verdict
    revoking,   // its revocation is in the outbox
    issued,     // the ledger counts `wanted`
    cancelled,  // it is not wanted, and the ledger counts nothing for it
    wrong,      // the ledger or the verifier refused `wanted`. The ledger keeps `counted`
    too_late,   // the deadline for `wanted` has passed. The ledger keeps `counted`
    conflict,   // the ledger has this event from another batch, such as another provider's
    erased,     // only the tag is left, so that a repeated file cannot bring the ride back
};
const StateMachine<RideState>& ride_states();
const BatchStates& ride_batch_states();
// REQUIRES: the row has the column `state` of `rides`.
RideState ride_state_of(const Row& row);

// The schema steps of the part [rides], with the tables of this folder and `aliases`.
std::vector<std::string_view> ride_schema();

// The mark with the time at which rides last arrived.
inline constexpr std::string_view delivery_mark = "rides.delivered";

// The column `tag` of a record's row. All days of a meter have one tag, so their start follows it.
std::string ride_key(const Tag& tag, bool is_interval, TimeS start);
std::string ride_key(const ledger::Record& record);
// A record as the columns `wanted`, `sent` and `counted` have it. The first 32 characters are the
// account, on which queries and indexes rely.
std::string ride_values(const ledger::Record& record);
ledger::Record ride_record(const std::string& tag, const std::string& values);

// A digest that stands for values. The columns have it for what the ledger shows and no delivery
// states, because no link may cover that. Empty and concealed values stay as they are.
std::string concealed(const std::string& values);
inline bool is_concealed(std::string_view values) {
    return values.starts_with('#');
}

// One row for each value, for run_in_bulk().
std::vector<SqlValues> as_rows(const auto& values) {
    std::vector<SqlValues> rows;
    rows.reserve(values.size());
    for (const auto& value : values) {
        rows.push_back({value});
    }
    return rows;
}
std::vector<SqlValues> tags_of(const std::vector<Row>& rides);

// --- Intake states what is wanted ---

// A ride as a FactPage has derived it.
struct DerivedRide {
    std::string_view tag;
    std::string_view link = {};
    std::string_view scene = {};
    std::string_view number = {};
    std::string_view wanted = {};  // empty: the ride must not count
    TimeS ended = 0;
    Amount micrograms = 0;
    bool is_cancelled = false;
    std::int64_t basis = 0;     // see facts::KnownRide
    std::int64_t checksum = 0;  // see StoredRide
};
// Inserts the rides or replaces their `wanted`, and makes them due. A ride that is `sent` or
// `revoking` keeps its state, because only one command at a time may concern it: the ledger's
// answer makes it due. Rides in `conflict` and erased ones stay as they are.
void store_wanted_rides(Database& db, std::span<const DerivedRide> rides);
// Stores only `basis` and `checksum`, for rides whose facts have changed but give the same values.
void rebase_rides(Database& db, std::span<const DerivedRide> rides);
// Deletes and returns a page of the gate entries without an exit that release 0.3.0 has kept. Each
// row has `link`, `entered`, `station` and `account`.
std::vector<Row> take_gate_entries(Database& db);

// --- The daily run sends what is due ---

// A page with all due rides of a scene for the next accounts after `after`, by account (`person`)
// and end. Each has its link's `account` and `erased`, and `live` if the link's consent covers it.
std::vector<Row> due_rides(Database& db, const std::string& scene, const std::string& after);
// Each `scene` that has due rides, and when the first of them `ended`.
std::vector<Row> first_due_rides(Database& db);
// Whether the ride's `wanted` is what the verifier has revoked.
bool is_refused(const Row& ride);
// The state for a due ride that needs no command. That includes one without facts, which keeps
// what the ledger has.
std::optional<RideState> settled_state(const Row& due);

// Micrograms by account and tools::day_of_total().
using DayTotals = std::map<std::pair<std::string, Day>, Int128>;
// The days of such a page on which the verifier could find more than `micrograms_max`, over all
// cards and scenes, in whichever order it decides. So a changed ride counts with the larger of its
// values, and a negative one not at all. REQUIRES: the page is not empty.
DayTotals heavy_days(Database& db, const std::vector<Row>& due, Amount micrograms_max);

// A due ride as the daily run has read it. The run plans without a lock, so the next four
// transitions skip a ride that is no longer due, or whose `wanted` has changed since.
struct DueRide {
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
    Database& db, const std::string& batch, std::span<const DueRide> rides
);
// The same for a revocation. Its command has a row in `ride_batches` until the ledger answers.
[[nodiscard]] bool claim_rides_for_revocation(
    Database& db, const std::string& command, std::span<const DueRide> rides
);
// Gives a state to rides for which no command is needed or possible. Returns how many got it.
std::int64_t settle_due_rides(Database& db, std::span<const DueRide> rides, RideState state);
// Clears `counted`, because the ledger no longer has those records. The rides stay due, and are
// then submitted as new ones instead of as corrections.
void clear_counted_values(Database& db, std::span<const DueRide> rides);

// --- The ledger answers ---

using RecordIndexes = std::set<std::int64_t>;

// The ledger has accepted the batch's command.
void confirm_ride_batch(Database& db, const std::string& batch);
// The ledger has refused the command, or it has expired. Deletes the batch, and makes its rides
// due.
void discard_ride_batch(Database& db, const std::string& batch);
// The ledger has executed or refused the command that revokes rides of this batch. A ride becomes
// `cancelled` if it was revoked and is still not wanted, and otherwise due. Returns their number.
std::int64_t finish_ride_revocation(
    Database& db, const std::string& command, const std::string& batch, bool is_executed
);

// Stores the verdict on a submitted batch. If the batch has one already, this returns false, and
// the caller must leave its rides alone.
[[nodiscard]] bool decide_ride_batch(
    Database& db, const std::string& batch, BatchState verdict, TimeS correctable_until
);
// The next four apply that verdict to the rides. Call issue_sent_rides() or retry_sent_rides()
// last, because they take all rides that are still `sent`. Except in a conflict, a ride whose
// `wanted` has changed since it was sent becomes due. Each returns a number of rides, for the
// counters.
std::int64_t mark_conflicting_rides(
    Database& db, const std::string& batch, const RecordIndexes& records
);
// The verifier has named these records as wrong. Returns how many rides became `wrong`.
std::int64_t mark_sent_rides_wrong(
    Database& db, const std::string& batch, const RecordIndexes& records
);
// Moves the column `sent` into `counted`. The state becomes `issued`, or due.
std::int64_t issue_sent_rides(Database& db, const std::string& batch);
// The batch was rejected or has lapsed, perhaps because of other rides. So its rides get a second
// attempt, and become `wrong` if that fails too. Returns how many did.
std::int64_t retry_sent_rides(Database& db, const std::string& batch);

// Whether rides still have these records as `counted`, with no command on its way.
bool has_counted_rides(Database& db, const std::string& batch, const RecordIndexes& records);
// Somebody else, usually the verifier, has revoked these records. Their values go into `refused`,
// so that they are not sent again. `leaves` is how many leaves of the batch this takes into
// account. Returns how many of the rides are now `wrong`.
std::int64_t refuse_counted_rides(
    Database& db, const std::string& batch, const RecordIndexes& records, std::size_t leaves
);

// The ledger has a batch that another program of this provider has sent, such as `tanji import`.
// Due rides that are among its records become `sent` with the ledger's values, and the batch
// `submitted`, so that its verdict applies as usual. A record of another account adopts no
// uncounted ride: that ride will end as a conflict.
void adopt_ride_batch(
    Database& db, const std::string& batch, TimeS sent_at, std::span<const BatchRecord> records
);
// The ledger has erased this record.
void erase_ride(Database& db, const std::string& batch, std::int64_t index);

// --- The database or the ledger went back (ride_batches/reconciliation.h) ---

// What a batch or revocation that the database lacked does to a ride. Empty: it counts nothing.
struct LostChange {
    std::string tag;
    std::string before;
    std::string after;
};
// Stores such a batch as `submitted`, and makes its rides `sent`, except erased ones. A ride that
// the table lacks gets a row without link. REQUIRES: all earlier batches are reconciled.
std::vector<LostChange> adopt_lost_batch(
    Database& db, const std::string& batch, TimeS sent_at, std::span<const BatchRecord> records
);
// This gateway has revoked these records. Rides that still count with them become due.
std::vector<LostChange> adopt_revocation(
    Database& db, const std::string& batch, const RecordIndexes& records
);
// Gives due rides without link their settled_state().
void settle_rides_without_facts(Database& db);
// Replaces a concealed `sent` or `counted` with `wanted`, if that is what it stands for.
void reveal_wanted_values(Database& db, std::span<const DueRide> rides);

// Notes that a new leaf concerns the batch, so that a rewind reads it again.
void touch_ride_batch(Database& db, const std::string& batch);
// The ledger has lost the batch, or with `is_kept` only its verdict. Its rides lose their records
// and become due. Those that the verifier has refused stay `wrong`.
void rewind_ride_batch(Database& db, const std::string& batch, bool is_kept);
// Gives the records of a submitted or issued batch back to the rides that have none, because the
// ledger has lost its verdict, or their correction or revocation.
void return_rides_to_batch(
    Database& db, const std::string& batch, std::span<const BatchRecord> records
);

// --- Pairs (ride_pairs.h) ---

struct RidePair {
    std::string tag;
    std::string old_tag;
};
// The two rides exchange all that they have on the ledger, including the tags for their records.
// So no two rides ever share one. REQUIRES: neither is `revoking`, `conflict` or `erased`.
void exchange_ride_records(Database& db, std::span<const RidePair> pairs);

// --- Caps (ride_batches/capped_rides.h) ---

// Copies into `charged` and `capped` what each record uses of the caps, and whether a cap withheld
// some of it, as of the batch's first `leaves`.
void store_cap_charges(
    Database& db, const std::string& batch, std::span<const BatchRecord> records, std::size_t leaves
);
// Enters the accounts for which these rides count, before they are corrected or revoked.
void request_cap_checks(Database& db, std::span<const DueRide> rides);
// The same for the rides that a batch corrects, before its verdict is applied to them.
void request_cap_checks(Database& db, const std::string& batch);
void finish_cap_checks(Database& db, const std::vector<std::string>& accounts);
// Makes an issued ride due with the same values, because its cap has room again.
void reopen_capped_ride(Database& db, const std::string& tag);
// Notes what such a ride should count now that it is sent, so that it is not resent for the same
// expectation.
void expect_cap_charge(Database& db, const std::string& tag, Amount micrograms);
// The rides of all the account's links, each with its batch's `correctable_until`, and with `live`
// if the link's consent covers it.
std::vector<Row> rides_of_account(Database& db, const std::string& account);

// --- A link ends or is renewed ---

// Deletes the rides and corrections of an ended link that the ledger does not have, except those up
// to its `covers_until`, and those of `kept_scenes`, which is written like CardLink::scenes without
// times. Without consent no new values may be sent, so a ride that was corrected downwards is
// revoked instead. One that the verifier has revoked keeps its tag and a digest, in case the card
// is linked again.
void delete_unsent_rides(Database& db, const std::string& link, std::string_view kept_scenes = {});
// How many of the link's rides that ended after `until` have values that wait to be sent.
std::int64_t count_unsent_rides(Database& db, const std::string& link, TimeS until);
// Erases the link's rides that ended up to `until`.
void forget_rides(Database& db, const std::string& link, TimeS until);
// The same account has linked the same card again, so the new link takes over the rides.
void move_rides(Database& db, const std::string& link, const std::string& successor);

struct LinkRides {
    std::uint64_t unsent = 0;
    Amount unsent_grams = 0;
    std::uint64_t waiting = 0;  // for a verdict
    TimeS last_delivery = 0;    // of any rides to this gateway; 0: never
};
LinkRides rides_of_link(Database& db, const std::string& link);
// The states of rides in the words of the wallet's API, by tag: `unsent`, `unverified`, `issued`,
// `capped`, `refused`, `cancelled`, `too_late` or `conflict`. Erased and deleted rides are left
// out.
std::map<std::string, std::string> verdicts_of_rides(Database& db, std::span<const SqlValues> tags);

// --- Retention ---

// Deletes a page of the rides that ended in [from, before), of one scene or of all. A ride stays
// while a command concerns it, or its batch can be corrected. Returns the next page's `from`, or
// nothing if it deleted none.
std::optional<TimeS> delete_page_of_rides(
    Database& db, TimeS from, TimeS before, const std::optional<std::string>& scene
);
// Keeps those that have no verdict, or can be corrected.
void delete_ride_batches_before(Database& db, TimeS sent_before);
// Deletes the digests of the files that release 0.3.0 has read.
void delete_file_digests_before(Database& db, TimeS read_before);

}  // namespace tanji::gateway
