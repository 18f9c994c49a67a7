// The items of Today that the ledger shows. These functions read the node, and throw its Problem.

#pragma once

#include "tools/gateway/office/today/summary.h"

namespace tanji::gateway {

using StopsByMember = std::map<std::string, JsonValue>;

// The state with `office.anchors`: the kinds that the node must get, even if it never had one.
struct ExpectedAnchors {
    std::vector<std::string> kinds;
};

// {providers, removed, items}: open proposals, missing or late anchors, and batches that are
// stopped or have waited for a day. A stop counts only for a batch that waits, and that its member
// may verify. New proposals go to the chat.
Json read_ledger_items(Gateway& gateway, const StopsByMember& stops);

// {items}: the months that are over and not paid, as far as the ledger shows them to this member.
// A month is left out if its payee was removed without a successor, because nobody can settle it.
Json read_month_items(Gateway& gateway);

}  // namespace tanji::gateway
