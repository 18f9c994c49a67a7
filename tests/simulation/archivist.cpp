#include "tests/simulation/archivist.h"

#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/schema.h"
#include "ledger/state/store/tag_expiry.h"

#include <fmt/format.h>

namespace tanji::simulation {

std::string Archivist::take(
    const ledger::DecodedBlock& block, const ledger::Applied& applied, const ledger::Reader& state
) {
    while (leaves_.size() < applied.size) {
        leaves_.push_back(state.get(ledger::schema::leaf(leaves_.size())).value());
    }
    for (std::size_t i = 0; i < block.commands.size(); ++i) {
        const auto& outcome = applied.outcomes.at(i);
        if (outcome && !outcome->replayed && !executed_.insert(block.commands[i]->digest).second) {
            return fmt::format("a command runs twice ({}, leaf {})", outcome->type, outcome->leaf);
        }
    }
    const LeafIndex cursor = ledger::horizon_cursor(state);
    if (cursor <= cursor_) {
        return cursor < cursor_ ? "the horizon goes back" : "";
    }
    cursor_ = cursor;
    ++sweeps_;
    const TimeMs age = block.header.time_ms - ledger::read_leaf(leaves_.at(cursor - 1))->time;
    return age < 90 * ms_per_day ? "the horizon passes a leaf of the last 90 days" : "";
}

void Archivist::count(const ledger::Reader& state, std::map<std::string, std::uint64_t>& counts)
    const {
    if (!has_swept()) {
        return;
    }
    ++counts["horizon: lives that swept"];
    counts["horizon: blocks that swept"] += sweeps_;
    counts["horizon: leaves passed"] += cursor_;
    for (LeafIndex leaf = 0; leaf < cursor_; ++leaf) {
        counts["horizon: leaves deleted"] += state.get(ledger::schema::leaf(leaf)) ? 0U : 1U;
    }
}

}  // namespace tanji::simulation
