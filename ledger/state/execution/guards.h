// Safety guards: admission checks that keep harmful commands out of blocks, although the rules in
// force allow them. What a block does under closed rules never changes, so nodes reject such a
// command before it enters one. A governance decision is judged by comparing dry runs under the
// rules in force and under the newest rules. Guards are node policy, and play no part in replay.

#pragma once

#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/state/store/store.h"

namespace tanji::ledger {

struct ParsedCommand;

// Refuses a decision that newer rules refuse for its harm: no governor is left, so any key could
// decide; or a member that is suspended or removed would take over from another one. The refusal is
// the one of the newer rules, but nothing is recorded. REQUIRES: the signatures were verified.
//
// Also refuses an open command that no member or venue has signed, with signatures_insufficient:
// the key of a wallet would be enough to put any text into the public log. From rules 4 on it
// refuses version 2 of an attestation, with command_malformed.
//
// Where all governor keys have ended, it lets those return who governed last: a key.add of a
// governor key for one of them, signed with command keys of as many as had to sign it before.
Status check_safety_guards(const Store& store, const ParsedCommand& command, TimeMs now);

// Whether two such commands can do harm together although each of them is harmless: the last two
// governors are suspended, for example. So a leader lets the next one into a block only after the
// one before was executed, and asks check_safety_guards again.
bool is_exclusive(const ParsedCommand& command);

}  // namespace tanji::ledger
