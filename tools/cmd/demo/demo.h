// `tanjid demo`: runs a consortium of one to four real nodes in one process, on the loopback
// address and with synthetic data. With `lan`, the first node is open to the local network, too.

#pragma once

#include "tools/cmd/tanjid/demo_command.h"

namespace tanji::node {

// Ends on SIGINT or SIGTERM, with `q` on a terminal, or after the check. Returns the exit status.
int run_demo(const DemoOptions& options);

}  // namespace tanji::node
