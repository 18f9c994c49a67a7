// Applies to the table `rides` what the ledger has done with the provider's batches: its answers to
// commands, verdicts, lapses, revocations and erasures. Each is applied once, in one transaction.

#pragma once

#include "tools/gateway/ride_data/ride_rules.h"
#include "tools/gateway/ride_data/ride_table.h"

namespace tanji::gateway {

// Registers what happens when the ledger answers a batch or a revocation.
void add_ride_handlers(Gateway& gateway);

// Applies the verdicts and lapses of waiting batches.
void follow_ride_verdicts(Gateway& gateway);
// Issued rides that someone else has revoked become `wrong`.
void follow_revocations(Gateway& gateway);
// Calls adopt_ride_batch() for the provider's batches since then that this database did not send.
// Otherwise a restored backup would send their rides a second time.
void adopt_batches(Gateway& gateway, const RideRules& rules, TimeS since);

// A batch's `erased` or `released`. Empty if the node has pruned the records, and so omits the
// list.
RecordIndexes record_indexes(const std::optional<std::vector<std::int64_t>>& list);
// Erases the rides of these records, and their facts. REQUIRES: inside a transaction.
void erase_rides(Gateway& gateway, const std::string& batch, const RecordIndexes& records);

}  // namespace tanji::gateway
