// The `result` of a command as a node writes it, made from nothing but the leaf and the command.
//
//   every command       id; account, if the command names one
//   batches, verdicts   state; counts, replaced and the amounts of an issue, if the leaf has them
//   offers              offer, revision, state
//   account.erase       erased_by
//   redemption.reserve  id, state, programme, offer, quantity, points, hold_until
//   its later steps     id, state, programme, points (not of a release), returned, expired
//
// Other members, such as `clearing`, `conflicts` and `counted_ug`, come from a node's private state
// or have no user. No later step proves offer and quantity, and only the buyer and its custodian
// can open the sealed reservation that names them.

#pragma once

#include "ledger/base/json.h"
#include "ledger/log/leaf.h"
#include "tools/lib/base/json_builder.h"

namespace tanji::tools {

// REQUIRES: the leaf is applied, and `body` is that of its command.
Json proven_result(const ledger::Leaf& leaf, const JsonValue& body);

}  // namespace tanji::tools
