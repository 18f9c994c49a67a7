// Refers disputed recoveries to the registrars, who alone can rule on them. An operator sends each
// the list of its disputed accounts: when it changes, and once a day. The registrar's office has
// one case for each account in the latest list, so either side can lose a message or restore a
// backup. Both raise an alarm while a ruling is overdue.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

void add_disputes(Gateway& gateway);

}  // namespace tanji::gateway
