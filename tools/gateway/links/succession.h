// When the governors remove an operator, its accounts pass to a successor, and so do their links.
// Each provider makes the successor the peer of those links, which stay live. The successor then
// finds them by comparing its links with the provider's (comparison.h), and stores them
// (operator/links/adoption.cpp). Each side learns who succeeds whom from its own trusted node. The
// provider's message `succession` asks whether the successor is ready, and later makes that
// comparison due.
//
// Each step compares state, so it is repeated after a crash or a restored backup.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <string>

namespace tanji::gateway {

// At a provider: gives the links of removed operators to those of their successors that are peers,
// and accept them. Returns a successor that did not answer, or nothing.
std::string hand_over_links(Gateway& gateway);
// At a provider: whether it has links that it has yet to give to this member.
bool is_succession_due(Gateway& gateway, const std::string& successor);

// Registers a provider's job, which also raises `links_orphaned`, and an operator's peer message.
void add_link_succession(Gateway& gateway);

}  // namespace tanji::gateway
