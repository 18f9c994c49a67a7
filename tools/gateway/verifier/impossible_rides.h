// The provider's checks of speed and overlap (plausibility.h), within one batch. That of overlap
// skips durations that may be assumed, so they name no new ride that a provider's gateway accepts.

#pragma once

#include "tools/lib/attest/recheck.h"

namespace tanji::gateway {

// The indexes of the impossible rides, ascending. Of two that overlap, the one that starts later is
// impossible.
std::vector<std::uint32_t> find_impossible_rides(
    const ledger::Methodology& methodology, const std::vector<tools::ServedRecord>& records
);

}  // namespace tanji::gateway
