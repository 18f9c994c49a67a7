// The state of a batch of rides or grants in the gateway's database. A batch is `sending` while its
// command is in the outbox. Afterwards it has the state that the gateway last read from the ledger.

#pragma once

#include "tools/gateway/core/state_machine.h"

#include <cstdint>

namespace tanji::gateway {

enum class BatchState : std::uint8_t {
    sending,
    submitted,  // it waits for a verdict
    issued,
    revoked,  // it was issued, and all its records were taken back or corrected
    rejected,
    lapsed,  // no verdict came in time
};

// Its transitions are declared by each table: ride_batch_states() and grant_batch_states().
using BatchStates = StateMachine<BatchState>;

}  // namespace tanji::gateway
