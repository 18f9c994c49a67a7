// Logins of staff. One request carries password and code, and all failures look alike. A stranger's
// failures pause only their own address, so they cannot lock anyone out. A conditional update
// stores a code's time step, so it works once on all instances. A session is a bearer token, stored
// as a digest, which ends after 30 idle minutes or 12 hours.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <cstdint>

namespace tanji::gateway {

// So many wrong codes in a row, each with the right password, lock a login until it is reset.
inline constexpr std::int64_t wrong_codes_max = 5;

// Throws 401 `session_invalid`.
Staff staff_of_session(Gateway& gateway, const Call& call);

void add_sessions(Gateway& gateway);

}  // namespace tanji::gateway
