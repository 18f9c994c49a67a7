// Routes that show batches, single records and their inclusion proofs. Exact figures of a batch go
// only to members with a task in it, and to its auditors; others get the public ones. The ledger
// has no index from accounts to records, so this header offers an LRU cache of each batch's totals
// by account. It is for the unattested batches, which every wallet searches.

#pragma once

#include "api/views/recent_batches.h"
#include "api/views/record_list.h"
#include "api/views/titles.h"
#include "ledger/base/json.h"
#include "ledger/view.h"

#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

namespace tanji::api {

// Which records a correction replaces, and which ones have replaced those of a batch. Only callers
// that may read a record learn this: the log has just their number.
class RecordLinks {
public:
    using Link = std::pair<CommandId, std::size_t>;  // a batch and an index in it

    // Keeps a reference to `results`.
    RecordLinks(
        const ledger::View& view,
        const CommandId& id,
        const ledger::BatchRow& batch,
        const ledger::StoredResults& results
    );

    // Writes `replaces` and `replaced_by` where the record has them.
    void write(JsonWriter& out, std::size_t n) const;
    // The same after `later`, for lists. Writes nothing before rules 4.
    void write_with_later(JsonWriter& out, std::size_t n) const;

private:
    bool are_known_;
    const ledger::StoredResults& results_;
    std::optional<ledger::CorrectionRow> correction_;
    std::map<std::size_t, Link> replaced_by_;
};

// The records that one account has in a batch.
struct AccountRides {
    UserId account;
    std::uint32_t records = 0;
    Day day = 0;  // local day of the newest one
    Int128 micrograms = 0;
};

// All accounts of a batch, sorted.
using RidesOfBatch = std::vector<AccountRides>;
// Null if the account has no records in the batch.
const AccountRides* find_rides(const RidesOfBatch& batch, const UserId& account);
// The same for one account, without decoding the records of others. Nothing if it has none.
std::optional<AccountRides> read_rides(
    const RecordList& records, const UserId& account, int utc_offset_minutes
);

// Writes what an account did for a batch: `batch`, `provider`, `methodology`, their names, `day`,
// `records` and `ug`. The last three are null without `rides`.
void write_rides(
    JsonWriter& out,
    Titles& titles,
    const CommandId& id,
    const ledger::BatchRow& batch,
    const AccountRides* rides
);

// Caches which accounts have records in a batch. Records never change, so each batch is read only
// once, as long as there is room. Thread-safe.
class BatchRides {
public:
    // The memory is limited by the number of accounts of all cached batches together.
    explicit BatchRides(std::size_t accounts_max = 1'000'000) : accounts_max_(accounts_max) {}

    using Found = std::shared_ptr<const RidesOfBatch>;
    // Null if the batch is not cached.
    Found cached(const CommandId& batch);
    // Reads the batch and caches it. Null if this node has pruned its records.
    Found read(
        const ledger::View& view,
        const CommandId& batch,
        const ledger::BatchRow& row,
        int utc_offset_minutes
    );

    // Drops the batches that are decided, because erasure and pruning apply to those. Afterwards it
    // caches nothing from an older view.
    void keep_only_waiting(const ledger::View& view);

    std::size_t accounts_max() const { return accounts_max_; }
    WaitingBatchCache& waiting() { return waiting_; }

private:
    using Entry = std::pair<CommandId, Found>;
    void cache(const CommandId& batch, const Found& rides, BlockIndex read_at);

    const std::size_t accounts_max_;
    WaitingBatchCache waiting_;
    std::mutex mutex_;
    std::list<Entry> entries_;  // the last used first
    std::map<CommandId, std::list<Entry>::iterator> index_;
    std::size_t size_ = 0;
    BlockIndex purged_at_ = 0;
};

}  // namespace tanji::api
