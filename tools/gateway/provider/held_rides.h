// What `tanji-gateway recover` shows and releases of the rides that are held after a restore
// (provider/facts/ride_holds.h). A ride is listed under the delivery that decides it, or else under
// the newest that states it, or else under 0.

#pragma once

#include "tools/gateway/core/recovery.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace tanji::gateway {

struct HeldRides {
    std::int64_t count = 0;
    // If they were sent, before caps.
    Int128 points_added = 0;
    Int128 points_taken = 0;
    std::vector<std::string> numbers;  // of the first few
};

// The rides that `recover --finish` does not release, by delivery.
std::map<std::int64_t, HeldRides> doubted_deliveries(Gateway& gateway);
void release_delivery(Gateway& gateway, std::int64_t delivery);

void report_ride_recovery(Gateway& gateway, RecoveryReport& report);

}  // namespace tanji::gateway
