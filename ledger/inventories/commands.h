// The commands for emission inventories, from rules 3 on. inventory.file records emissions as
// activity data times emission factors, rounded up, optionally cosigned by an independent verifier.
// inventory.green covers electricity with green certificates (renewable energy certificates), and
// from rules 4 on any emissions with credits of other registries. Each code can be claimed only
// once on this ledger.

#pragma once

#include "ledger/base/json.h"
#include "ledger/base/result.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/inventories/inventory.h"

#include <optional>
#include <string>
#include <vector>

namespace tanji::ledger {

// What one source emitted.
struct InventoryLine {
    std::string source;  // fuel, power, heat, travel, stay, goods, waste
    std::string unit;
    Amount amount = 0;
    Amount factor = 0;  // micrograms for a unit
    std::string from;   // `public-factors-core@1/grid-cn-2021`, or the name of another source

    // Rounded up.
    Int128 grams() const;
};

// Files what a place, an event or a company emitted. A verifier signs the same command.
struct InventoryFile {
    Account account;
    std::string title;
    std::string kind;
    std::string region;
    Date from;
    Date to;
    std::vector<InventoryLine> lines;
    std::string verifier;  // empty: none
    std::optional<CommandId> replaces;
    bool instructed = false;

    static InventoryFile read(JsonReader& body);
    bool is_sealed(const Reader& reader) const;
    Status apply(Execution& execution) const;
};

// Covers the electricity of an inventory with green certificates. Version 2 takes codes with
// letters, and outside credits.
struct InventoryGreen {
    CommandId inventory;
    bool is_credit = false;
    Date month;  // in which the power of green certificates was made: its first day
    std::vector<std::string> codes;
    bool instructed = false;

    static InventoryGreen read(JsonReader& body);
    static InventoryGreen read_2(JsonReader& body);
    bool is_sealed(const Reader&) const { return false; }
    Status apply(Execution& execution) const;
};

}  // namespace tanji::ledger
