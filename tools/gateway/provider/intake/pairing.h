// Finds the pairs (provider/facts/ride_pairs.h) when one delivery replaces another. Two rides pair
// if they have the same link, scene, exit station, duration, inputs, year and earning terms, and
// differ by the shift in time that is the most common between the two deliveries. A verifier's
// program checks neither speed nor overlaps in a correction, so nothing else may change.

#pragma once

#include "tools/gateway/provider/facts/fact_page.h"
#include "tools/gateway/provider/facts/ride_pairs.h"
#include "tools/gateway/provider/ride_table/wanted_rides.h"

#include <vector>

namespace tanji::gateway {

// There are none unless `assumed` has a live delivery and a withdrawn one. It writes nothing.
std::vector<RidePair> find_ride_pairs(Gateway& gateway, const FactPage::Deliveries& assumed);

// Exchanges the records of the queued pairs, unless days are due or a command is in the outbox.
// REQUIRES: the lock of the jobs of [rides], because they address rides by their records.
void apply_ride_pairs(Gateway& gateway);

}  // namespace tanji::gateway
