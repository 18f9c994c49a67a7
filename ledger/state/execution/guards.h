// Safety guards: admission checks that keep harmful commands out of blocks, although the rules in
// force allow them. What a block does under closed rules never changes, so nodes reject such a
// command before it enters one. Guards are node policy, and play no part in replay.

#pragma once

#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/state/store/store.h"

namespace tanji::ledger {

struct ParsedCommand;

// Refuses an open command that no member or venue has signed, with signatures_insufficient: the key
// of a wallet would be enough to put any text into the public log. Refuses version 2 of an
// attestation with command_malformed, and what older_rules::check_governors_stay() refuses.
// REQUIRES: the signatures were verified.
Status check_safety_guards(const Store& store, const ParsedCommand& command, TimeMs now);

// Whether two such commands can do harm together although each of them is harmless: the last two
// governors are suspended, for example. So a leader lets the next one into a block only after the
// one before was executed, and asks check_safety_guards again.
bool is_exclusive(const ParsedCommand& command);

}  // namespace tanji::ledger
