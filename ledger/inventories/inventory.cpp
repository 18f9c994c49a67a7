#include "ledger/inventories/inventory.h"

#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>

namespace tanji::ledger {
namespace {

constexpr std::array<std::string_view, 3> inventory_states = {"filed", "neutral", "replaced"};

InventoryEffect effect_of(const CommandId& id, const Inventory& inventory) {
    return {
        .id = id,
        .title = inventory.title,
        .from = civil_from_day(inventory.first_day),
        .to = civil_from_day(inventory.last_day),
        .verifier = inventory.verifier.empty() ? std::nullopt : std::optional(inventory.verifier),
        .emitted = inventory.emitted,
        .green = inventory.green(),
        .retired = inventory.retired,
        .outside = inventory.credits > 0 ? std::optional(inventory.outside()) : std::nullopt,
        .state = std::string(name_of(inventory.state)),
    };
}

}  // namespace

std::string_view name_of(InventoryState state) {
    return inventory_states.at(static_cast<std::size_t>(state));
}

Amount Inventory::green() const {
    Int128 left = Int128{certificate_wh} * certificates;
    Int128 grams = 0;
    for (const UsedPower& line : power) {
        const Int128 covered = std::min<Int128>(left, line.watt_hours);
        const Int128 micrograms = covered * line.factor;
        // A line is rounded up when it is filed. So nothing of it is left once all is covered.
        grams += covered == line.watt_hours ? ceil_div(micrograms, micrograms_per_gram)
                                            : floor_div(micrograms, micrograms_per_gram);
        left -= covered;
    }
    return static_cast<Amount>(grams);
}

Amount Inventory::outside() const {
    const Amount rest = std::max<Amount>(0, emitted - green() - retired);
    return static_cast<Amount>(std::min<Int128>(Int128{outside_credit_grams} * credits, rest));
}

std::optional<Inventory> find_inventory(const Reader& reader, const CommandId& id) {
    return load<Inventory>(reader, schema::inventory(id));
}

std::vector<std::pair<CommandId, Inventory>> find_inventories(
    const Reader& reader,
    const std::optional<CommandId>& after,
    std::size_t limit,
    const std::function<bool(const Inventory&)>& wanted
) {
    const auto wants_row = [&](const CommandId&, const Inventory& row) { return wanted(row); };
    return rows_by_id<Inventory>(reader, schema::all_inventories(), after, limit, wants_row);
}

std::optional<CommandId> find_claim(const Reader& reader, std::string_view code) {
    return load<CommandId>(reader, schema::green_certificate(code));
}

std::vector<CommandId> find_covering(const Reader& reader, const CommandId& inventory) {
    return all_rows<CommandId>(reader, schema::covering_retirements(inventory));
}

Result<Inventory> require_open_inventory(const Execution& execution, const CommandId& id) {
    auto inventory = find_inventory(execution.state, id);
    if (!inventory) {
        return refuse(ErrorCode::inventory_unknown, "no inventory {}", id.hex());
    }
    if (inventory->state != InventoryState::filed) {
        return refuse(
            ErrorCode::inventory_state, "inventory {} is {}", id.hex(), name_of(inventory->state)
        );
    }
    return *std::move(inventory);
}

Status check_cover(const Inventory& inventory, Amount grams) {
    if (grams > inventory.uncovered()) {
        return refuse(
            ErrorCode::inventory_exceeded,
            "{} grams are uncovered, not {}",
            inventory.uncovered(),
            grams
        );
    }
    return {};
}

void cover(Execution& execution, const CommandId& id, Inventory inventory, Amount grams) {
    inventory.retired += grams;
    save(execution.state, schema::covering_retirement(id, execution.leaf), execution.id);
    save(execution.state, schema::covered_inventory(execution.id), id);
    save_inventory(execution, id, std::move(inventory));
}

void save_inventory(Execution& execution, const CommandId& id, Inventory inventory) {
    inventory.state = inventory.uncovered() == 0 ? InventoryState::neutral : InventoryState::filed;
    inventory.shown = execution.leaf;
    execution.effects.inventory = effect_of(id, inventory);
    save(execution.state, schema::inventory(id), inventory);
}

}  // namespace tanji::ledger
