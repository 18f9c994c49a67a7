#pragma once

#include "consensus/types.h"
#include "ledger/governance/membership.h"
#include "ledger/value/bytes.h"

#include <functional>
#include <optional>

namespace tanji::node {

// The unapplied block with the decision that the newest joint block in the log carries out. Returns
// 0 if there is none, or if `read` cannot give the bytes of a block before it. `applied` is the
// roster after the last applied block.
//
// That block is committed, because a leader seals a joint block only after it has applied the
// decision. A node needs this at its start. If all nodes lost their newest state, the one that
// joined may lead, and only the decision has its key.
consensus::Index decided_block(
    const consensus::Restored& restored,
    const ledger::Roster& applied,
    const std::function<std::optional<ledger::Bytes>(consensus::Index)>& read
);

}  // namespace tanji::node
