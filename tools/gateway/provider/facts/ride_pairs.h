// The owner of `ride_pairs`. A gate file has no ride numbers, so card and exit time make a ride's
// tag, and repairing the file's times changes all tags. Revoking the old rides and submitting the
// new ones would fail after the reporting deadline, and issue pooled credits a second time. So the
// new ride of a *pair* takes over the old one's record, and is sent as its correction.
//
// This table queues the pairs from the decision until a job exchanges their records. Meanwhile the
// daily run skips both rides. All that writes REQUIRES lock_facts().

#pragma once

#include "tools/gateway/provider/ride_table/wanted_rides.h"

#include <set>
#include <span>
#include <string>
#include <vector>

namespace tanji::gateway {

// Whether a ride's number consists of its masked card and a time.
inline bool is_named_by_time(std::string_view number) {
    return number.contains('*');
}

enum class PairCause : std::uint8_t {
    replacement,
    lost_correction,  // the ledger has paired them already, but the database was restored
};
// Skips a pair if one of its rides has that role in another.
void queue_ride_pairs(Transaction& tx, std::span<const RidePair> pairs, PairCause cause);

bool has_ride_pairs(Database& db);
// Those of the tags that are in a queued pair.
std::set<std::string> paired_tags(Database& db, std::span<const SqlValues> tags);
// Removes a page of pairs, and returns those whose rides still fit. REQUIRES: no day is due.
std::vector<RidePair> take_ride_pairs(Transaction& tx);

}  // namespace tanji::gateway
