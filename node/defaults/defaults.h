// Versioned defaults, like CMake's policies. A setting that makes a program refuse valid input
// would break released scripts, so it is off unless a settings file states it. The commands that
// write these files add such settings only when asked to, and `tanji doctor` lists those that a
// file lacks. Both use the one table in defaults.cpp.

#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji {

enum class Defaults : std::uint8_t { v0_6, v0_7 };

// The value of `--defaults`, and of a plan's `defaults`, that selects Defaults::v0_7.
inline constexpr const char* newest_defaults = "0.7";

// REQUIRES: `version` is empty or newest_defaults.
inline Defaults defaults_named(std::string_view version) {
    return version == newest_defaults ? Defaults::v0_7 : Defaults::v0_6;
}

enum class SettingsFile : std::uint8_t { node, gateway };

struct SaferSetting {
    SettingsFile file;
    std::string_view section;  // empty: before the first section
    std::string_view key;
    std::string_view value;  // as TOML

    // `key = value`
    std::string line() const;
};

// The settings of the newest defaults that a file does not state. Any stated value counts, because
// it is the operator's decision. A gateway lacks nothing in a section that it does not have,
// because that part is off. Returns nothing if the text is not TOML.
std::optional<std::vector<SaferSetting>> lacking_settings(SettingsFile file, std::string_view text);

// Adds the settings of `defaults` to a generated file. Text that is not TOML stays unchanged.
// REQUIRES: the text begins with a comment, and each section with a line `[section]`.
std::string with_defaults(Defaults defaults, SettingsFile file, std::string text);

}  // namespace tanji
