// Reconciles the ledger with the table `rides`: it submits new rides in batches by district and
// month, changed ones as atomic corrections of their old batches, revokes cancelled ones, and
// applies the verdicts. A batch has one factor set and one version of methodology and earning
// terms (ride_documents.h). Rides that a cap has cut are resent when there is room again
// (capped_rides.h). Every command gets a dry run, and enters the outbox in the transaction that
// claims its rides. So a crash at any point sends no ride twice. After a restored backup, the run
// adopts the batches that the database has forgotten. Memory is bounded by the open batches.

#pragma once

#include "tools/cmd/gateway/core/gateway.h"

namespace tanji::gateway {

// Registers what happens when the ledger answers a batch or a revocation.
void add_ride_handlers(Gateway& gateway);

// Applies the verdicts and lapses of waiting batches.
void follow_ride_verdicts(Gateway& gateway);

// Sends all that is due. A batch that the ledger would refuse raises an alarm, and its rides stay
// due.
void send_due_rides(Gateway& gateway);

// Deletes the rides that can be neither reported nor corrected any more.
void delete_old_rides(Gateway& gateway);

}  // namespace tanji::gateway
