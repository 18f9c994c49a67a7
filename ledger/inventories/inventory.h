// An emission inventory (排放清单) is the carbon footprint of a place, an event or a company in a
// period. Green certificates (绿证), retired credits and outside credits, such as CCERs, offset it.
// It is carbon neutral once all is covered, and it can never be covered by more than was emitted.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/state/store/overlay.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::ledger {

// The scope of the role verifier that is about inventories. No methodology has this name.
inline constexpr std::string_view inventory_scope = "inventory";

// Each certificate stands for 1,000 kWh.
inline constexpr Amount certificate_wh = 1'000'000;
// Each outside credit stands for a tonne.
inline constexpr Amount outside_credit_grams = 1'000'000;

enum class InventoryState : std::uint8_t { filed, neutral, replaced };
std::string_view name_of(InventoryState state);

// Electricity in a line of an inventory.
struct UsedPower {
    Amount watt_hours = 0;
    Amount factor = 0;  // micrograms for a watt-hour

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(watt_hours, factor);
    }
};

// What the ledger keeps of an inventory. Its lines are in the leaf that filed it.
struct Inventory {
    std::string account;  // a member or a venue
    std::string title;
    std::string kind;  // place, event, company
    std::string region;
    Day first_day = 0;
    Day last_day = 0;
    std::string verifier;  // empty: the account's own statement
    Amount emitted = 0;
    Amount retired = 0;
    std::uint64_t certificates = 0;
    // The months in which the power of the certificates was made: their first days.
    Day oldest_power = 0;
    Day newest_power = 0;
    std::vector<UsedPower> power = {};
    InventoryState state = InventoryState::filed;
    CommandId replaces = {};     // zero if it is the first one
    CommandId replaced_by = {};  // zero unless its state is `replaced`
    LeafIndex leaf = 0;          // that filed it
    LeafIndex shown = 0;         // the newest one that says what covers it
    TimeMs time = 0;
    std::uint64_t credits = 0;  // of other registries, from rules 4 on

    // The grams that the certificates cover: the electricity of one line after the other.
    Amount green() const;
    // The grams that outside credits cover. The last tonne covers only what is left.
    Amount outside() const;
    // Below 0 if more is covered than was emitted, which the checks refuse.
    Amount uncovered() const { return emitted - green() - retired - outside(); }

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(text(account), text(title), text(kind), text(region), first_day, last_day);
        archive(text(verifier), emitted, retired, certificates, oldest_power, newest_power);
        archive(counted<std::uint8_t>(power, 60));
        archive(state, replaces, replaced_by, leaf, shown, time);
        trailing(archive, credits);
    }
};

std::optional<Inventory> find_inventory(const Reader& reader, const CommandId& id);
// Up to `limit` inventories with ids above `after` for which `wanted` returns true, sorted by id.
std::vector<std::pair<CommandId, Inventory>> find_inventories(
    const Reader& reader,
    const std::optional<CommandId>& after,
    std::size_t limit,
    const std::function<bool(const Inventory&)>& wanted
);
// The inventory for which the certificate or outside credit with this code was claimed first.
std::optional<CommandId> find_claim(const Reader& reader, std::string_view code);
// The retirements that name this inventory, in the order of their leaves. Those of the inventories
// that it replaces are not among them.
std::vector<CommandId> find_covering(const Reader& reader, const CommandId& inventory);

// Refuses with inventory_unknown or inventory_state, unless it can be covered further.
Result<Inventory> require_open_inventory(const Execution& execution, const CommandId& id);
// Refuses with inventory_exceeded if that is more than what is uncovered.
Status check_cover(const Inventory& inventory, Amount grams);
// Grams were retired for the inventory. REQUIRES: both checks above have passed.
void cover(Execution& execution, const CommandId& id, Inventory inventory, Amount grams);
// Stores the inventory, with the state that follows from what covers it, and shows it in the leaf.
void save_inventory(Execution& execution, const CommandId& id, Inventory inventory);

}  // namespace tanji::ledger
