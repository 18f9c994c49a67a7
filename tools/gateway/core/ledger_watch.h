// Detects that the ledger went back. The database has the ledger's ID, its latest certified
// checkpoint and one of each hour. The gateway avoids nodes with another history, such as a
// successor's. If no node remains, it uses none until a person accepts their history, and rewinds
// before it sends anything there.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <optional>
#include <string_view>

namespace tanji::gateway {

// REQUIRES: before the parts are added.
void add_ledger_watch(Gateway& gateway);
// `last_alive` is when an instance last ran on this database. REQUIRES: all schemas are current.
void start_ledger_watch(Gateway& gateway, std::optional<TimeS> last_alive);
// Asks all nodes. Returns whether a trusted one has confirmed the known history.
bool check_ledger(Gateway& gateway);
// Rewinds to the last checkpoint that the nodes of this ledger share with the known history. Throws
// Failure unless a trusted node serves it with another history.
void accept_ledger(Gateway& gateway, std::string_view id);

}  // namespace tanji::gateway
