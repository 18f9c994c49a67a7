// Closes the cases of alarms whose causes have all ended (core/alarms.h). It first ends the causes
// that no part reports the end of: those that a table shows, and those that are no longer found.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

void close_ended_alarms(Gateway& gateway);

}  // namespace tanji::gateway
