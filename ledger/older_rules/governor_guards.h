// The safety guard (ledger/state/execution/guards.h) for decisions under rules 1 and 2, which can
// leave a consortium without governors. A decision is judged by comparing dry runs under the rules
// in force and under the newest rules.

#pragma once

#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/store.h"

namespace tanji::ledger::older_rules {

// Refuses a decision that newer rules refuse for its harm: no governor is left, so any key could
// decide; or a member that is suspended or removed would take over from another one. The refusal is
// the one of the newer rules, but nothing is recorded. Also refuses a vote for rules 3 or later
// while all governor keys have an end. REQUIRES: the signatures were verified.
//
// Where all governor keys have ended, it lets those return who governed last: a key.add of a
// governor key for one of them, signed with command keys of as many as had to sign it before.
Status check_governors_stay(const Store& store, const ParsedCommand& command, TimeMs now);

}  // namespace tanji::ledger::older_rules
