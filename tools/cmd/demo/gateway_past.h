// The rows that a city's gateways would have stored if they had run during the demo's history. No
// route of a gateway accepts a past, so the demo derives them from the ledger's batches, and writes
// them into the SQLite files. Failures are thrown as StartError.

#pragma once

#include "tools/cmd/demo/city.h"

namespace tanji::node {

// Gives the sponsors their nightly totals, and the verifier last month's sample. An overdue sample
// would stop all verdicts, so from the 19th on it also gets a result.
// REQUIRES: the gateways are ready, and have sent no batch.
void seed_gateway_past(const DemoCity& city, const ledger::View& view);

}  // namespace tanji::node
