// The states of a link. A provider has it in `links` (card_links.h) and an operator in `user_links`
// (user_links.h), with the same lifecycle: a row is live until `ended` is set, which never changes
// again, and its `reason` names the state. `changed` is when this gateway stored the link, its
// ending, an erasure or a new operator, and decides how long its peer can fetch that.
//
// A provider may end a link and still cover its earlier rides. The holder withdraws that consent by
// ending the link again: the first reason then gives way to the new one at both sides, which
// reaches peers of any release, and restored backups, like a first ending.
//
// A link is interrupted if it ended only because a gateway lost it, or the ledger its account. It
// covers no ride, but the next link of the same card and account begins when it began. The holder's
// withdrawal replaces such a reason too, and so prevents that.

#pragma once

#include "tools/gateway/core/state_machine.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::gateway {

enum class LinkState : std::uint8_t {
    live,             // `reason` is NULL
    withdrawn,        // stored as `user`: the holder has withdrawn their consent
    unlinked,         // stored as `provider`: the provider has ended it, as for a lost card
    replaced,         // another account has linked the card
    renewed,          // a later link of the same card and account continues it
    closed,           // the holder has closed the account
    lost,             // one of the two gateways has lost it
    account_unknown,  // the ledger refuses its rides, because it has no such open account
    other,            // a peer has given a reason that this release does not know
};
const StateMachine<LinkState>& link_states();
// Peers exchange the stored words. An unknown one is `other`, and is stored as the peer wrote it.
LinkState link_state_of(std::string_view reason);

inline bool is_interruption(LinkState state) {
    return state == LinkState::lost || state == LinkState::account_unknown;
}

// Whether the holder's consent may still cover the rides before such an ending.
inline bool may_keep_cover(LinkState state) {
    return state == LinkState::unlinked || state == LinkState::replaced;
}

// The link that an ending has changed.
struct EndedLink {
    std::string peer;
    std::string account;
    bool was_live = false;  // false: only its reason has changed
};

// The schema steps of the part `links`, with the tables of this folder, tickets and consent texts.
std::vector<std::string_view> link_schema();

}  // namespace tanji::gateway
