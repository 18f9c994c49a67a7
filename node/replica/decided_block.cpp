#include "node/replica/decided_block.h"

#include "ledger/execution/decoded_block.h"

#include <algorithm>
#include <ranges>

namespace tanji::node {
namespace {

std::optional<ledger::DecodedBlock> decoded(const std::optional<ledger::Bytes>& bytes) {
    if (!bytes) {
        return std::nullopt;
    }
    const auto header =
        ledger::decode_header(ledger::ByteView(*bytes).substr(0, ledger::header_bytes));
    if (!header) {
        return std::nullopt;
    }
    auto block = ledger::decode_block(*bytes, header->ledger);
    return block ? std::optional(std::move(*block)) : std::nullopt;
}

bool has_command(const ledger::DecodedBlock& block, const ledger::CommandId& id) {
    return std::ranges::any_of(block.commands, [&](const auto& command) {
        return command && command->head.id == id;
    });
}

}  // namespace

// Only the first block with that command counts. A later one has a copy, which a node sent again,
// and it may not be committed.
consensus::Index decided_block(
    const consensus::Restored& restored,
    const ledger::Roster& applied,
    const std::function<std::optional<ledger::Bytes>(consensus::Index)>& read
) {
    const auto newest_first = restored.log | std::views::reverse;
    const auto joint = std::ranges::find_if(newest_first, [](const consensus::BlockRef& block) {
        return block.membership && block.membership->is_joint();
    });
    if (joint == newest_first.end()) {
        return 0;
    }
    ledger::CommandId decision;
    decision.bytes = joint->membership->decision;
    if (applied.decision && applied.decision->id == decision) {
        return 0;
    }
    for (consensus::Index index = restored.applied + 1; index < joint->at.index; ++index) {
        const auto block = decoded(read(index));
        if (!block) {
            return 0;
        }
        if (has_command(*block, decision)) {
            return index;
        }
    }
    return 0;
}

}  // namespace tanji::node
