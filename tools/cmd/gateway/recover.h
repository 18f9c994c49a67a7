// `tanji-gateway recover`: shows what a restore or a successor ledger has lost, and ends the waits
// that follow (core/recovery.h). The office has no such page, because a restore can revive the
// login of a manager who was disabled.

#pragma once

#include "tools/cmd/terminal/subcommand.h"
#include "tools/gateway/core/gateway.h"

#include <cstdint>
#include <optional>
#include <string>

namespace tanji::gateway {

struct RecoverOptions {
    bool begins = false;
    std::string ledger;
    bool finishes = false;
    std::optional<std::int64_t> delivery;
    bool is_confirmed = false;
};
void add_recover_options(tools::Subcommand& command, RecoverOptions& options);

// REQUIRES: the gateway has not been started.
void recover(tools::CliContext& tool, Gateway& gateway, const RecoverOptions& options);

}  // namespace tanji::gateway
