// The subcommands of `tanji-gateway`: `init` writes a member's first settings, key and secrets, and
// never overwrites a file; `run` serves; the others help to operate it. Failures have the exit
// statuses of `tanji`.

#pragma once

#include "tools/cmd/terminal/subcommand.h"
#include "tools/gateway/core/gateway.h"

#include <vector>

namespace tanji::gateway {

// REQUIRES: `parts` outlives the subcommands.
void register_gateway(tools::Group& top, const std::vector<Part>& parts);

}  // namespace tanji::gateway
