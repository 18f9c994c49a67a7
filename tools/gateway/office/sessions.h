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

// A refusal has shown that a code belongs to this time step. The steps before it stay usable, so
// that the person can log in as soon as the clock is corrected.
void note_revealed_step(Database& db, std::int64_t staff, std::int64_t step);
bool is_step_revealed(Database& db, std::int64_t staff, std::int64_t step);

void add_sessions(Gateway& gateway);

}  // namespace tanji::gateway
