// The deadlines of ledger, node and gateway, as items of Today and lines in the chat.

#pragma once

#include "tools/gateway/office/today/summary.h"

namespace tanji::gateway {

// The state with the addresses whose certificates the gateway watches.
struct WatchedAddresses {
    std::set<std::string> urls;
};

// True for an operator or a bureau. Providers, shops and verifiers hear only what concerns them.
bool oversees_city(const Gateway& gateway);

// {items}: one for each kind and day, with this member's own apart. The chat gets each when it
// appears, in its last week, and on its last day. An office also gets an item, without a deadline,
// for each old factor. Throws if no node answers.
Json read_deadline_items(Gateway& gateway);

}  // namespace tanji::gateway
