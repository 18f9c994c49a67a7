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
    // REQUIRES: inside a transaction, after lock_facts().
    void save(Database& db) const;

private:
    // By reason, scene and station.
    std::map<std::tuple<std::string, std::string, std::string>, std::int64_t> changes_;
};

}  // namespace tanji::gateway
