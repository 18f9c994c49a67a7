// The gateway's pin: whose signatures count on its ledger (ledger/verify/audit/signers.h). The
// database has the proven policies, so that retired voters do not count again after a restart. A
// daily job asks every node for newer ones, because a host need not mention them. The first pin
// has the voters on which all answering nodes agree (tools/lib/client/agreed_voters.h).

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

// Reads `confirmed_policy`. REQUIRES: before the parts are added.
void add_ledger_pin(Gateway& gateway, FieldReader& settings);

// Signs for this ledger, and verifies with its stored pin. Stores what this instance has proven
// since the last call. REQUIRES: one thread at a time.
void use_pinned_ledger(Gateway& gateway, const Hash& id);
// Forgets the policies that a ledger has lost by going back to this size.
void rewind_pin(Database& db, const Hash& id, TreeSize size);

}  // namespace tanji::gateway
