// Release 0.7.0 planned no review of a frozen account. So nothing would renew its freeze, and a
// restore would not doubt its logins. Such a freeze lasts 30 days at most, so the notices of that
// time name them all.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

// Asks for the review of those accounts, once for each database.
void review_older_freezes(Gateway& gateway);

}  // namespace tanji::gateway
