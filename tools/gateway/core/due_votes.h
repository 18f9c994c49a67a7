// Alarms for the protections of citizens that only a vote of the governors can turn on: the newest
// rules, and a custodian's limit. Each names the command, and ends after the vote.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

void check_due_votes(Gateway& gateway);

}  // namespace tanji::gateway
