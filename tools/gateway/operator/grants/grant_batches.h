// Takes stored grants to the ledger: cuts batches to what is left of the budgets, submits and
// attests them, and revokes records. A record has the time of its batch, not of its deed, so a
// grant can wait for a budget beyond the reporting period and over New Year.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

// Registers the jobs and the outbox's handler.
void add_grant_jobs(Gateway& gateway);

}  // namespace tanji::gateway
