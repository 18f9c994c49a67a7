// Executes redemption.reserve, confirm, release and refund, and the expiry of holds. redemption.h
// declares the commands; this header has their shared steps. Each command first makes all checks,
// in the order of docs/rules.md. After them only a total that would overflow can still refuse it.

#pragma once

#include "ledger/carbon/points/programme.h"
#include "ledger/carbon/points/redemption.h"

#include <string_view>
#include <utility>
#include <vector>

namespace tanji::ledger {

Programme programme_of(const Reader& reader, std::string_view slug);
void save_step(
    Execution& execution, const CommandId& id, const Redemption& redemption, std::string_view type
);
// Removes a hold that has ended from the account's holds and from the due times.
void forget_hold(State& state, const CommandId& id, const Redemption& redemption);
void return_stock(State& state, const Redemption& redemption, std::uint32_t units);
// Gives back everything that a reservation took.
void undo_reservation(Execution& execution, const CommandId& id, const Redemption& redemption);
// Checks that the redemption can still be confirmed or released: reservation_expired, then
// redemption_state.
Status require_held_now(
    const Execution& execution, const CommandId& id, const Redemption& redemption
);
Result<Redemption> redemption_for_merchant(const Execution& execution, const CommandId& id);
// The same for what a customer has already paid for, which outlasts the shop's removal.
Result<Redemption> redemption_to_honour(const Execution& execution, const CommandId& id);
// Splits the parts into the first `points` points and the rest.
std::pair<std::vector<LotPart>, std::vector<LotPart>> split(
    const std::vector<LotPart>& parts, Amount points
);

}  // namespace tanji::ledger
