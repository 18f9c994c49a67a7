// Reads `fact_days` by its keys. The cost does not grow with the day's other accounts.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <span>
#include <vector>

namespace tanji::gateway {

// The columns day, account and facts, for those of the accounts that have a row on this day.
std::vector<Row> read_fact_rows(Database& db, Day day, std::span<const SqlValues> accounts);

}  // namespace tanji::gateway
