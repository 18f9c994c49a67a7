// The table `reject_counts`: how many stored facts are rejected, so that listing them reads no
// fact. A row counts the rides of one reason, or, without a reason, how often a station occurs in
// rides without a distance. Whatever writes or deletes `fact_days` changes it in that transaction.

#pragma once

#include "tools/gateway/core/database.h"
#include "tools/lib/facts/fact.h"

#include <cstdint>
#include <map>
#include <string>
#include <tuple>

namespace tanji::gateway {

inline constexpr std::size_t station_bytes_max = 200;

class RejectCounts {
public:
    // Ignores a fact that is not rejected.
    void add(const facts::Fact& fact, std::int64_t sign);
    // REQUIRES: lock_facts().
    void save(Transaction& tx) const;

private:
    // By reason, scene and station.
    std::map<std::tuple<std::string, std::string, std::string>, std::int64_t> changes_;
};

// `ride_refusals` counts the due rides that a scene's last run could not send, because the ledger
// would refuse them. The key is their day and the ledger's error code.
using RideRefusals = std::map<std::pair<Day, std::string>, std::int64_t>;
void store_ride_refusals(Database& db, const std::string& scene, const RideRefusals& refusals);
void delete_ride_refusals_before(Database& db, Day day);

}  // namespace tanji::gateway
