// Under rules 1 and 2, a scheme's longer correction period brings old batches back into use. A node
// may have pruned their records, and has to get them before such a decision enters a block.

#pragma once

#include "ledger/snapshot/stored_records.h"
#include "ledger/state/execution/parsed_command.h"

#include <cstdint>
#include <vector>

namespace tanji::ledger::older_rules {

// The missing records of the batches that the command could bring back.
std::vector<MissingRecords> missing_for_decision(
    const Reader& reader,
    const BlockReader& blocks,
    const ParsedCommand& command,
    std::uint64_t rules,
    TimeMs now
);

}  // namespace tanji::ledger::older_rules
