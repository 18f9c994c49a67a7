// A restored backup may have a login that has since ended, perhaps as stolen. Only the lost
// database knew which. But a login ends only while its account is frozen, or after a ruling or a
// recovery, and the ledger still shows those. So a restore ends the logins of all such accounts.
// Their holders bind one again with a key, or by a rebinding while the account is frozen.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

void add_restored_logins(Gateway& gateway);

// Ends all logins of the account, and tells its holder.
void end_doubted_logins(Gateway& gateway, Transaction& tx, const std::string& account);

// Does that once after each restore, and throws while no node answers. Call it before a login
// counts, and before a job updates the users.
void end_restored_logins(Gateway& gateway);

}  // namespace tanji::gateway
