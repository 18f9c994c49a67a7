// Logins of staff. One request carries password and code, and all wrong ones look alike. A
// stranger's failures pause only their own address, so they cannot lock anyone out. A conditional
// update stores a code's time step, so it works once on all instances. A session is a bearer token,
// stored as a digest, which ends after 30 idle minutes or 12 hours.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <cstdint>

namespace tanji::gateway {

// Throws 401 `session_invalid`.
Staff staff_of_session(Gateway& gateway, const Call& call);
void end_sessions_of(Database& db, std::int64_t staff);

void add_sessions(Gateway& gateway);

}  // namespace tanji::gateway
