#pragma once

#include "ledger/base/amount.h"
#include "tests/model/act_inventories.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

// Inventories of the model.
namespace tanji::model {

struct InventoryState {
    FileInventory filed;
    std::map<std::string, int> codes = {};  // claimed for this one, with the months of the power
    std::set<std::string> credits = {};     // of other registries, for this one
    Amount retired = 0;                     // for this one
    std::string replaced_by = {};           // empty: none
};

// What is emitted and covered, also by what covered the inventories that it replaces.
struct Coverage {
    Int128 emitted = 0;
    Int128 watt_hours = 0;
    Int128 green = 0;
    Amount retired = 0;
    Amount certificates = 0;
    Amount credits = 0;

    Int128 outside() const;  // what these cover
    Int128 uncovered() const { return emitted - green - retired - outside(); }
    // Whether no more is covered than there is.
    bool fits() const;
};
inline constexpr Amount certificate_wh = 1'000'000;

// What this would emit, with so many certificates.
Coverage coverage_of(const std::vector<Emission>& lines, Amount certificates);

// Whether the body cannot be read.
bool is_malformed(const FileInventory& body);
bool is_malformed(const ClaimGreen& body);

}  // namespace tanji::model
