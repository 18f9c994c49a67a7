#pragma once

#include "ledger/base/amount.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

// Commands for what a place, an event or a company emitted, and for green certificates.
namespace tanji::model {

struct Emission {
    std::string source;  // power, which is counted in Wh, or another
    Amount amount = 0;
    Amount factor = 0;  // micrograms for a unit
    std::string from = "the bill";
    bool operator==(const Emission&) const = default;
};
struct FileInventory {
    static constexpr std::string_view type = "inventory.file";
    std::string account;
    std::int64_t first_day = 0;
    std::int64_t last_day = 0;
    std::vector<Emission> lines = {};
    std::string verifier = {};  // empty: none
    std::string replaces = {};  // empty: none
    bool instructed = false;
    bool operator==(const FileInventory&) const = default;
};
struct ClaimGreen {
    static constexpr std::string_view type = "inventory.green";
    std::string inventory;
    int month = 0;  // year × 12 + month − 1
    std::vector<std::string> codes = {};
    bool instructed = false;
    int version = 1;
    std::string registry = {};  // version 2: of outside credits; empty: green certificates
    bool operator==(const ClaimGreen&) const = default;
};

// 2026-11-21
std::string date_text(std::int64_t day);
// A code as the national system writes it.
std::string code_text(std::uint64_t code);

// One line of text for a reader of a scenario.
std::string text_of(const FileInventory& act);
std::string text_of(const ClaimGreen& act);

}  // namespace tanji::model
