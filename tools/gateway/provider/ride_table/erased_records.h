// The records of erased rides. The ledger corrects no erased record, so a cancellation or lowering
// revokes it. A record is in `erased_records` while the provider can still take its ride back
// (provider/facts/erased_facts.h), and then waits in `ride_revocations`. No row names the person.

#pragma once

#include "tools/gateway/provider/ride_table/ride_table.h"

#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace tanji::gateway {

// Creates `erased_records` and `erased_facts`. They are a part of their own, which the previous
// release ignores, so that it still starts on this database.
void create_erased_ride_tables(Database& db);

struct ErasedRecord {
    std::string tag;
    std::string batch;
    std::int64_t index = 0;
    std::string scene;
    Amount micrograms = 0;
    TimeS sent_at = 0;  // of the batch
    // At the erasure, a change that takes it back was waiting for a person (ride_holds.h).
    bool is_lowered = false;
    // Its newest statement may be an outdated repeat, so only a person has it revoked.
    bool is_doubted = false;
};
// Those of these rides that can still be revoked. A ride has two if a correction was waiting.
std::vector<ErasedRecord> erased_records(Database& db, std::span<const SqlValues> tags);
void doubt_erased_records(Database& db, std::span<const SqlValues> tags, bool is_doubted);
// A withdrawal is a person's decision about all rides of that delivery.
void end_doubts_if_withdrawn(Database& db, std::int64_t delivery);
void queue_revocation(Database& db, const ErasedRecord& record);
// Deletes the records that can no longer be revoked, and returns their tags.
std::vector<std::string> delete_old_erased_records(Database& db);

// The newest first, as meters need it.
std::vector<std::string> batches_with_due_revocations(Database& db);
// The records' indexes, in order.
std::vector<std::uint32_t> due_revocations(Database& db, const std::string& batch);
// The ledger has revoked these records, or never will.
void drop_due_revocations(
    Database& db, const std::string& batch, std::span<const std::uint32_t> records
);

}  // namespace tanji::gateway
