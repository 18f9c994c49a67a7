// The keys of the rows that pruning adds or scans (ledger/history/horizon.h), from rules 4 on.

#pragma once

#include "ledger/state/store/schema.h"

namespace tanji::ledger::schema {

inline constexpr RowKey<> pruning{'7', "pruning"};  // where the sweep resumes
// Time, batch: its allocations and results are pruned then.
inline constexpr RowKey<TimeMs, CommandId> batch_to_prune{'7', "prune-batch"};
inline constexpr RowKey<> all_batches_to_prune{'7', "prune-batch"};
inline constexpr RowKey<CommandId> pruned_batch{'7', "pruned-batch"};
inline constexpr RowKey<Text> lifetime{'*'};  // account: the sums of its pruned allocations
// Batch: the accounts that have an allocation row, but no grams and hence no text.
inline constexpr RowKey<CommandId> unlisted_accounts{'7', "unlisted"};
inline constexpr RowKey<> all_known_intervals{'7', "known"};
inline constexpr ByteView all_windows = "w";

}  // namespace tanji::ledger::schema
