// `tanji pool` (平台归集): a wallet operator collects its users' credits with `credit.assign`, 500
// commands under one signature. It signs for the keyless accounts of a list, and cosigns what
// phones have left at its gateway, whose service key cannot move credits.
//
// The output folder is a write-ahead journal. A group is saved before it is sent, and replaced by
// its outcomes afterwards. The next run resends what has no outcomes, and the ledger repeats its
// first answers, so `pooled.csv` lists every assignment exactly once, also after a kill.

#pragma once

#include "tools/cmd/terminal/subcommand.h"

namespace tanji::tools {

void register_pool(Group& top);

}  // namespace tanji::tools
