// The admission check that keeps stolen phones from spending on a successor that has lost their
// freezes: an older account takes no command of its holder, and no sale, until its custodian has
// given the all-clear (ledger/governance/all_clear.h). This is node policy, and plays no part in
// replay.

#pragma once

#include "ledger/base/result.h"
#include "ledger/governance/genesis.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/store.h"

namespace tanji::node {

// Applies where the data directory has the file `awaits_all_clear`.
Status check_all_clear(
    const ledger::Reader& state,
    const ledger::Genesis& successor,
    const ledger::ParsedCommand& command
);

}  // namespace tanji::node
