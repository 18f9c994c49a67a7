// Keys that a release wrote into a settings file, and that no longer choose anything. Such a file
// is stored data, so it still opens: its reader drops these keys before it looks for unknown ones.
// Their values are never used, so a retired key cannot turn a protection off.

#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <toml++/toml.h>

namespace tanji {

enum class SettingsKind : std::uint8_t { node, gateway, plan };

// `path` is `section.key`, or the key alone before the first section.
bool is_retired_key(SettingsKind kind, std::string_view path);

// Returns the paths of those that asked for something other than what the programs do, so that the
// caller can tell the operator.
std::vector<std::string> drop_retired_keys(SettingsKind kind, toml::table& root);

}  // namespace tanji
