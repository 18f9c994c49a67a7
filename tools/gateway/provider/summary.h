// The provider's share of its member's summary. A job counts, so that no request does.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

void add_ride_summary(Gateway& gateway);

}  // namespace tanji::gateway
