// Takes stored grants to the ledger: cuts batches to what is left of the budgets, submits and
// attests them, and revokes records. A record has the time of its batch, not of its deed, so a
// grant can wait for a budget beyond the reporting period and over New Year.
//
// A batch's ID ends with a keyed hash of its records' root. So the gateway tells its own batches
// from a thief's without the database, and restores lost rows from them.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

// Registers the jobs and the outbox's handler.
void add_grant_jobs(Gateway& gateway);

// Restores the grants that the ledger has and the database lacks, unless this process has done so.
// REQUIRES: outside a transaction.
void restore_grants_once(Gateway& gateway);

}  // namespace tanji::gateway
