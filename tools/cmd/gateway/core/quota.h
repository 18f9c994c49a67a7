// Returns to the daily limits what a refused command was charged. A command is charged when it is
// queued, so that concurrent ones cannot exceed a limit. But the ledger can still refuse it after
// its dry run, and a caller could then use up a limit that others share.

#pragma once

#include "tools/cmd/gateway/core/gateway.h"

#include <cstdint>
#include <string>
#include <vector>

namespace tanji::gateway {

// For a command's note: each of these counters is charged `amount` today.
Json charges_note(const std::vector<std::string>& counters, std::int64_t amount = 1);
// Takes these charges back unless the answer is a success. REQUIRES: inside the outbox's handler.
void refund_if_refused(Gateway& gateway, const Answer& answer, const JsonValue& charges);

// A command that is charged to the API key's `points` unless the ledger refuses it. REQUIRES: the
// part has called add_point_refunds(), and `call` outlives the result.
Submission charging_points(Gateway& gateway, const Call& call, Amount points, std::string command);
void add_point_refunds(Gateway& gateway);

}  // namespace tanji::gateway
