// Makes the ledger agree with `wanted`, scene by scene: it submits new rides in batches by
// district and month, changed ones as atomic corrections of their old batches, and revokes
// cancelled ones, also if they were erased since (provider/ride_table/erased_records.h). A batch
// has a range of accounts, so a person's rides share one allocation, and one factor set and one
// version of methodology and earning terms (ride_documents.h). While shops sell, batches are paced
// (core/pacer.h). Rides that a cap has cut are resent when there is room again (capped_rides.h).
// Every command gets a dry run, and enters the outbox in the transaction that claims its rides. So
// a crash at any point sends no ride twice. Memory is bounded by the open batches.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

// Derives and sends all that is due. A batch that the ledger would refuse raises an alarm, and its
// rides stay due. If a scene fails, this throws after the others are sent.
void send_due_rides(Gateway& gateway);

// Deletes the rides that can be neither reported nor corrected any more.
void delete_old_rides(Gateway& gateway);

}  // namespace tanji::gateway
