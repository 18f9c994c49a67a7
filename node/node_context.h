// What every component of a node may use: settings, identity, data directory, logger, metrics and
// clock. It is passed by reference in place of globals, and outlives all components.

#pragma once

#include "ledger/verify/audit/signers.h"
#include "node/identity.h"
#include "node/node_clock.h"
#include "node/setup/config.h"
#include "node/storage/directory.h"
#include "node/telemetry/logging.h"
#include "node/telemetry/metrics.h"

namespace tanji::node {

struct NodeContext {
    const Config config;
    const Identity identity;
    const DataDirectory directory;
    Logger& logger;
    Metrics metrics;
    NodeClock clock;

    ledger::Confirmation confirmation() const {
        return {.policy = Hash::from_hex(config.node.confirmed_policy)};
    }
    DiskLimits disk_limits() const {
        return node::disk_limits(static_cast<std::uint64_t>(config.storage.min_free_mb) << 20U);
    }
};

}  // namespace tanji::node
