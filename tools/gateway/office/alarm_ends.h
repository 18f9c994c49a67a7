// Closes the cases of alarms whose causes have all ended (core/alarms.h). It first ends the causes
// that no part reports the end of: those that a table shows, and those that are no longer found.

#pragma once

#include "ledger/base/time.h"
#include "tools/gateway/core/database.h"

namespace tanji::gateway {

// `time` is the present. A cause found from then on stays, because the tables may have been read
// before it arose.
void close_ended_alarms(Database& db, TimeS time);

}  // namespace tanji::gateway
