// The table `rides`, which has one row per deduplication tag. `wanted` is what the company says
// now, `sent` what waits for a verdict, and `counted` what the ledger has issued. A FactPage writes
// only `wanted`, and the daily run reconciles the ledger with it. All updates are conditional, so
// requests, jobs and peer messages may run at once. No column has a card.
//
//     new        the daily run has to look at it
//     sent       in the outbox, or waiting for a verdict
//     revoking   its revocation is in the outbox
//     issued, cancelled   the ledger agrees with the company
//     wrong, too_late     not sent until the company reports other values
//     conflict, erased    final

#pragma once

#include "ledger/log/record.h"
#include "tools/gateway/core/gateway.h"

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::gateway {

// --- For links. What writes joins the caller's transaction ---

// Deletes the rides and corrections of an ended link that the ledger does not have, except those up
// to its `covers_until`, and those of `kept_scenes`, which is written like CardLink::scenes without
// times. A ride with a lowering correction is revoked.
void delete_unsent_rides(Database& db, const std::string& link, std::string_view kept_scenes = {});
// Of the rides that ended up to `until`, keeps only the tags.
void forget_rides(Database& db, const std::string& link, TimeS until);
// The same account has linked the same card again.
void move_rides(Database& db, const std::string& link, const std::string& successor);

struct LinkRides {
    std::uint64_t unsent = 0;
    Amount unsent_grams = 0;
    std::uint64_t waiting = 0;  // for a verdict
    TimeS last_delivery = 0;    // of any rides to this gateway; 0: never
};
LinkRides rides_of_link(Database& db, const std::string& link);
// By tag: `unsent`, `unverified`, `issued`, `capped`, `refused`, `cancelled`, `too_late` or
// `conflict`. Erased and deleted rides are left out.
std::map<std::string, std::string> verdicts_of_rides(Database& db, std::span<const SqlValues> tags);

// --- For rides ---

std::vector<std::string_view> ride_schema();

// The mark with the time at which rides last arrived.
inline constexpr std::string_view delivery_mark = "rides.delivered";

// The assignments that erase a row. Its `ended` becomes $2, which should be the present.
inline constexpr std::string_view erase_ride_sql =
    "UPDATE rides SET state = 'erased', ended = $2, link = NULL, number = NULL, micrograms = 0,"
    " wanted = NULL, sent = NULL, counted = NULL, batch = NULL, n = NULL, old_batch = NULL,"
    " old_n = NULL, micrograms_before = 0, charged = 0, capped = NULL, refused = NULL";

// Puts rides into the batch $1, from rows of tag, index and values. `state || ''`
// keeps the planner from scanning the index of all due rides, which its statistics may call empty.
inline constexpr std::string_view claim_rides_sql =
    "UPDATE rides SET state = 'sent', sent = v.column3, batch = $1,"
    " n = CAST(v.column2 AS BIGINT), old_batch = CASE WHEN counted IS NOT NULL THEN batch END,"
    " old_n = CASE WHEN counted IS NOT NULL THEN n END"
    " FROM (VALUES {}) AS v WHERE tag = v.column1 AND state || '' = 'new' AND ";

// A statement that enters accounts into `cap_checks`: those in the column `sent` or `counted` of
// the rows that `source` selects. It is what follows FROM, and ends in a WHERE clause.
std::string recheck_caps_sql(std::string_view column, std::string_view source);

// The rides of all its links, each with its batch's `correctable_until`, and with `live` if the
// link's consent covers it.
std::vector<Row> rides_of_account(Database& db, const std::string& account);

// A page with all `new` rides of a scene for the next accounts after `after`, by account (`person`)
// and end. Each has `live`, and its link's `account` and `erased`.
std::vector<Row> due_rides(Database& db, const std::string& scene, const std::string& after);

// Micrograms by account and tools::day_of_total().
using DayTotals = std::map<std::pair<std::string, Day>, Int128>;
// The days of such a page on which the verifier could find more than `micrograms_max`, over all
// cards and scenes, in whichever order it decides. So a changed ride counts with the larger of its
// values, and a negative one not at all. REQUIRES: the page is not empty.
DayTotals heavy_days(Database& db, const std::vector<Row>& due, Amount micrograms_max);

// The column `tag` of a record's row. All days of a meter have one tag, so their start follows it.
std::string ride_key(const Tag& tag, bool is_interval, TimeS start);
std::string ride_key(const ledger::Record& record);
// A record as the columns `wanted`, `sent` and `counted` have it. It begins with the account.
std::string ride_values(const ledger::Record& record);
ledger::Record ride_record(const std::string& tag, const std::string& values);

}  // namespace tanji::gateway
