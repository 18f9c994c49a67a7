// The admission check that keeps stolen phones from spending on a successor that has lost their
// freezes: an older account takes no command of its holder, and no sale, until its custodian has
// given the all-clear (ledger/governance/all_clear.h). This is node policy, and plays no part in
// replay.

#pragma once

#include "ledger/base/result.h"
#include "ledger/governance/genesis.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/store.h"
#include "node/storage/directory.h"

namespace tanji::node {

// Only a node that begins a successor from a backup waits. A fork's repair loses no certified
// freeze, and the successors of earlier releases have been open for long.
Status await_all_clear(const DataDirectory& directory, const ledger::Genesis& successor);
bool awaits_all_clear(const DataDirectory& directory, const ledger::Genesis& genesis);

// REQUIRES: awaits_all_clear().
Status check_all_clear(
    const ledger::Reader& state,
    const ledger::Genesis& successor,
    const ledger::ParsedCommand& command
);

}  // namespace tanji::node
