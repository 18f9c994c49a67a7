// SYNTHETIC declarations for the city demo: a footprint with its correction, labels, a target, and
// a pair of notices that fit. Their files do not exist.

#pragma once

#include "tools/cmd/demo/sender.h"

#include <cstdint>

namespace tanji::node {

// REQUIRES: rules 4 or later.
Status seed_declarations(DemoLedger& ledger, const DemoAlliance& alliance, std::uint64_t seed);

}  // namespace tanji::node
