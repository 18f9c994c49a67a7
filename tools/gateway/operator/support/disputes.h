// Refers disputed recoveries to the registrars, who alone can rule on them. An operator sends each
// the list of its disputed accounts: when it changes, and once an hour. The registrar's office has
// one case for each account in the latest list, so either side can lose a message or restore a
// backup. Both raise an alarm while a ruling is overdue.
//
// Only its custodian may read an account, so the registrar cannot check the list. A false one does
// no lasting harm: the next replaces it, and the ledger refuses a ruling without a dispute.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

void add_disputes(Gateway& gateway);

}  // namespace tanji::gateway
