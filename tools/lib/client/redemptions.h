// What tills and shops compute from a redemption.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/json.h"

#include <cstdint>

namespace tanji::tools {

// The units that a refund pays for, together with the fractions left by earlier ones. `sale` is the
// redemption as a node shows it.
std::uint64_t refunded_units(const JsonValue& sale, Amount points);

}  // namespace tanji::tools
