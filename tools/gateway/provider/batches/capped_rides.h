// Finds the rides that a methodology's caps have cut or capped, and for which there is room again.
// The ledger charges caps in the order of submission, and never revisits a record. So after a
// decrease, only a correction with the same values gives such a ride what is now left.
//
// The ledger shows no window's use, so this adds up the column `charged` of an account's rides.
// Records of other senders in the same window cause a correction that gains nothing; `capped` then
// keeps the expected result, and the ride is resent only when that changes.
//
// Only accounts in a queue are replayed. An account enters it before or with each change that
// can make room, and with a newly capped ride. It leaves when a replay finds nothing left to do, so
// a crash loses nothing. A replay begins with the month of the earliest change, and an account
// without capped rides needs none.

#pragma once

#include "tools/gateway/provider/facts/ride_rules.h"

#include <map>
#include <string>
#include <vector>

namespace tanji::gateway {

// By tag, the micrograms that a ride would count if it were resent now.
using Resends = std::map<std::string, Amount>;

// A waiting correction uses a window twice. So an account gets rides of one batch only, and none
// while one of its corrections waits. Rides of other scenes than these wait. REQUIRES: a
// reconciliation has copied the ledger's charges since the last verdict.
Resends find_resends(Gateway& gateway, const std::vector<RideRulesPtr>& current_scenes);

}  // namespace tanji::gateway
