// The verifier console at the office's address. The gateway reads batches for its staff and proves
// their samples, so they need no token and no sampling key. It signs no verdict for them: their
// browser does, with a key of the member, and sends it to the node. Staff read nothing but batches
// this way, and no records that their own member has reported.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

void add_console_routes(Gateway& gateway);

}  // namespace tanji::gateway
