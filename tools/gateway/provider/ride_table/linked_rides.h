// The rides of one link: what its ending, erasure or renewal does to them, and what its holder is
// told about them.

#pragma once

#include "tools/gateway/provider/ride_table/ride_table.h"

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>

namespace tanji::gateway {

// Deletes the rides and corrections of an ended link that the ledger does not have, except those up
// to its `covers_until`, and those of `kept_scenes`, which is written like CardLink::scenes without
// times. Without consent no new values may be sent, so a ride that was corrected downwards is
// revoked instead. One that the verifier has revoked keeps its tag and a digest, in case the card
// is linked again.
void delete_unsent_rides(Database& db, const std::string& link, std::string_view kept_scenes = {});
// How many of the link's rides that ended after `until` have values that wait to be sent.
std::int64_t count_unsent_rides(Database& db, const std::string& link, TimeS until);
// Erases the link's rides that ended up to `until`. See erased_records.h.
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

}  // namespace tanji::gateway
