// A ledger that goes back can lose a freeze or a dispute, even with the recovery or ruling that
// ended it. The stolen phone could then spend again. So `seen_freezes` has each account's latest
// such entry for 30 days, and the gateway freezes the account if the ledger has lost that entry.

#pragma once

#include "tools/gateway/operator/users/users.h"

namespace tanji::gateway {

void add_lost_freezes(Gateway& gateway);

// These join the caller's transaction.
// Also learns that the ledger has kept a doubted entry, or has a later one.
void note_seen_freeze(Database& db, const User& user, const reply::Notice& notice);
// For a freeze that this gateway has sent: the ledger may be lost before its notice is read.
void note_sent_freeze(Database& db, const std::string& account, const Answer& answer);
// A suspension has the notice of a freeze, but must not come back as one without an end.
void forget_seen_suspension(Database& db, const client::AccountView& view);
void doubt_freezes_from(Database& db, TreeSize leaf);
// From the doubt until the next notice of a freeze, ruling or thaw.
bool may_lack_freeze(Database& db, const std::string& account);

// Sends the doubted freezes that the notices after the cursor do not show, and returns once the
// ledger has answered them all.
void repeat_lost_freezes(Gateway& gateway, const std::string& cursor);
// Lets a successor's nodes take the commands of this operator's accounts again. REQUIRES: the lost
// freezes were repeated on the ledger with this ID.
void give_all_clear(Gateway& gateway, const Hash& id);

}  // namespace tanji::gateway
