// The rows that the state of older rules lacks. An upgrade adds them, so that newer rules find what
// a new ledger has from genesis on.

#pragma once

#include "ledger/governance/genesis.h"
#include "ledger/state/store/overlay.h"

#include <cstdint>
#include <string_view>
#include <vector>

namespace tanji::ledger::older_rules {

// Takes the state from `rules` to `next`, at the end of the last block under `rules`.
void upgrade_state(State& state, std::uint64_t rules, std::uint64_t next, BlockIndex block);

// Under rules 1, members have the keys of genesis for ever, and no index lists them.
std::vector<KeyRow> keys_in_genesis(const Genesis& genesis, std::string_view member);

}  // namespace tanji::ledger::older_rules
