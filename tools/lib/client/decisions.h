// What governors have decided, for the terms that no route of the node shows, and why they should
// decide on rules 7. The node's answers are not verified.

#pragma once

#include "tools/lib/client/remote.h"

namespace tanji::tools {

// The bodies of all applied commands of a type, including executed proposals, oldest first.
JsonValue::Array decided_bodies(Remote& remote, std::string_view type);

// What can happen to citizens under these rules. REQUIRES: they are below 7.
Message theft_warning(std::uint64_t rules);

}  // namespace tanji::tools
