// What intake does to the table `rides`: it states what is wanted, and pairs a ride with the one
// that it repairs (provider/facts/ride_pairs.h).

#pragma once

#include "tools/gateway/provider/ride_table/ride_table.h"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::gateway {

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

struct RidePair {
    std::string tag;
    std::string old_tag;
};
// The two rides exchange all that they have on the ledger, including the tags for their records.
// So no two rides ever share one. REQUIRES: neither is `revoking`, `conflict` or `erased`.
void exchange_ride_records(Database& db, std::span<const RidePair> pairs);

}  // namespace tanji::gateway
