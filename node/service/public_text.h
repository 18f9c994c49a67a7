// The admission check that keeps every command out of blocks whose leaf would publish words that no
// member or venue in good standing has signed. A refused command has a leaf too, so the ledger's
// own checks come too late. This is node policy, and plays no part in replay. docs/compliance.md
// lists the fields.

#pragma once

#include "ledger/base/result.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/store.h"

namespace tanji::node {

// Refuses a sealed command whose public part has a beneficiary, or a member, class or offer that
// does not exist. That refusal depends on public facts only, so it is the same for a person's
// account and an unknown one.
//
// Refuses an open command unless a key of a member or venue has signed that has not ended, whose
// member is not suspended, and that is meant for it: a till's or reader's key may only revoke
// itself, and a service key also signs its types. Refuses a key's revocation with a freely worded
// reason, unless a governor has signed.
// REQUIRES: check_safety_guards() has passed.
Status check_public_text(const ledger::Reader& state, const ledger::ParsedCommand& command);

}  // namespace tanji::node
