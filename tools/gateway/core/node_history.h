// Compares one node's log with what a gateway knows of the ledger. Only another root, another
// ledger or a linearizable read shows a loss, so a node that lags or is down never does.

#pragma once

#include "ledger/base/crypto.h"
#include "tools/gateway/core/outbox.h"
#include "tools/lib/client/remote.h"

#include <cstdint>
#include <optional>

namespace tanji::gateway {

// A certified checkpoint. Without one, the size is 0.
struct LogPosition {
    Hash ledger;
    TreeSize size = 0;
    Hash root = {};
    TimeS time = 0;  // when it was the newest

    bool operator==(const LogPosition&) const = default;
};

struct NodeHistory {
    enum class Kind : std::uint8_t { unknown, continues, successor, diverges };

    Kind kind = Kind::unknown;
    // The node's ledger, with its newest checkpoint, or with the cut of a successor.
    LogPosition position = {};
};
NodeHistory read_node_history(
    tools::Remote& node, const LogPosition& known, const std::optional<ExecutedCommand>& last
);

// These throw Failure if the node cannot tell.
bool has_checkpoint(tools::Remote& node, const LogPosition& position);
bool has_command(tools::Remote& node, const ExecutedCommand& command);
// The node's ledger, or the predecessor that was in use at that time.
Hash ledger_in_use(tools::Remote& node, TimeS time);

}  // namespace tanji::gateway
