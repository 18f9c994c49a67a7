// The carrier is part of each ride's tag, and the ledger does not know who uses which. So a new
// provider's carrier is derived from its member name, which is unique.

#pragma once

#include <string_view>

namespace tanji::tools {

inline constexpr std::string_view member_carrier_prefix = "member:";

}  // namespace tanji::tools
