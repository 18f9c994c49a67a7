// `tanji replica`: loads the public log into PostgreSQL, where the views of packs/sql query it. The
// loader verifies the checkpoint first, then streams the leaves with COPY. It commits a chunk only
// after a consistency proof links it to that checkpoint, so readers always see a verified prefix of
// the log. The position is committed with the leaves, which makes a kill harmless. Each
// transaction locks out other loaders and keeps nothing in its session, so any pooler works.

#pragma once

#include "tools/cmd/terminal/subcommand.h"

namespace tanji::tools {

void register_replica(Group& top);

}  // namespace tanji::tools
