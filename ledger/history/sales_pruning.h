// Prunes sales behind the history horizon (docs/rules.md, "Old sales"): their leaves, command IDs,
// redemptions and clearing rows. A command's row, leaf and debts are deleted together, so a retry
// gets either its whole first outcome or `command_too_old`, and never runs again. What is still
// needed when the horizon passes it, or is too much for one block, gets a timer (Due::sales).

#pragma once

#include "ledger/base/amount.h"
#include "ledger/log/command.h"
#include "ledger/log/leaf.h"
#include "ledger/state/store/overlay.h"

#include <cstddef>
#include <string>
#include <string_view>

namespace tanji::ledger {

struct ClearingMonth;

// How far `not_after` may be ahead of ledger time.
inline constexpr TimeMs not_after_max_ms = 7 * ms_per_day;

// The sums of an offer's pruned redemptions, which the invariants need. There is one row for each
// sponsor, and one with an empty sponsor for the quantity.
struct PrunedSales {
    std::string programme;
    Amount quantity = 0;
    Amount points = 0;  // confirmed and not refunded
    Int128 value = 0;   // of these points, in micro-units

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(text(programme), quantity, points, value);
    }
};

// Whether leaves of this type are deleted behind the horizon.
bool is_prunable(std::string_view type);
// Whether the month's rows are deleted, or about to be.
bool are_rows_pruned(const Reader& reader, const ClearingMonth& month);

// Refuses with `command_too_old` if a command with this expiry may have been executed and pruned.
Status check_outcome_kept(const Reader& reader, TimeMs not_after);
// The same, unless the ledger still has the outcome of exactly this command.
Status check_outcome_kept(const Reader& reader, const Command& command, const Envelope& envelope);

// To be called once for each leaf that the horizon passes. Returns about how many rows it touched.
std::size_t prune_sales(State& state, LeafIndex index, const Leaf& leaf, TimeMs now);
// Runs the timers that are due, within the budget of one block.
void prune_due_sales(State& state, TimeMs now);
// Sets a timer if the horizon has passed the voucher's sale already. REQUIRES: it was used just
// now.
void schedule_used_voucher(State& state, const Hash& voucher, TimeMs now);

}  // namespace tanji::ledger
