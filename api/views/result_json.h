// The `result` and `warnings` in the reply to a command. The result is derived from the command,
// the effects in its leaf and the rows stored with that leaf, so it can be rebuilt for a retry.

#pragma once

#include "ledger/base/json.h"
#include "ledger/log/command.h"
#include "ledger/log/leaf.h"
#include "ledger/view.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::api {

// What the ledger stores about a leaf besides its text.
struct Recorded {
    std::vector<std::string> conflicts;  // conflict receipts; a reply shows only the first ones
    // points that a revocation should have taken back but that were spent
    Amount unbacked = 0;
    std::vector<std::string> debts;  // from rules 2 on, in place of the leaf's `clearing`
    // Of a submission, from rules 3 on, in place of the leaf's `counted_ug`.
    std::optional<Int128> counted_ug;
};

// The sum of all moves to `to`. With `from`, only of those that come from there.
Int128 moved(const std::vector<ledger::Move>& moves, std::string_view from, std::string_view to);

// The `result` of a command, made from the effects in its leaf. `recorded` is null if the leaf is
// not in the tree, as after a dry run. A dry run shows neither figures nor obligations of rules 4:
// varying it would reveal the unpublished grams of a cell.
std::string result_json(
    const ledger::Leaf& leaf, const JsonValue* body, const Recorded* recorded, std::uint64_t rules
);
void write_figure(JsonWriter& out, const ledger::FigureEffect& figure);

// What a dry run warns of, though the ledger would accept the command: a list in JSON.
std::string warnings_json(const ledger::View& view, const ledger::Command& command);

}  // namespace tanji::api
