// The subcommands of `tanji-gateway`: `init` writes a member's first settings, key and secrets, and
// never overwrites a file; `run` serves; the others help to operate it. Failures have the exit
// statuses of `tanji`.

#pragma once

#include "tools/tanji/terminal/subcommand.h"

namespace tanji::gateway {

void register_gateway(tools::Group& top);

}  // namespace tanji::gateway
