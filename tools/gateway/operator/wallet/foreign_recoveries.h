// A thief of the gateway's key can add a key of their own to an account, which outlasts the
// revocation of the stolen one. So each claim or recovery that a service key of this member has
// signed must be in the outbox. Otherwise the account is frozen, and gets a case.
//
// A restore loses rows of the outbox. For its period, the account gets only a case.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

// Throws if the node does not answer, and can be repeated. REQUIRES: before the cursor passes these
// notices.
void stop_foreign_recoveries(Gateway& gateway, const std::vector<reply::Notice>& notices);

}  // namespace tanji::gateway
