// What both sides of a link share. Each has a table with the same lifecycle: a row is live until
// `ended` is set, which never changes again. `changed` is when this gateway stored the link, its
// ending or an erasure, and decides how long its peer can fetch that.
//
// A provider may end a link and still cover its earlier rides. The holder withdraws that consent by
// ending the link again: the reason `provider` then gives way to the new one at both sides, which
// reaches peers of any release, and restored backups, like a first ending.
//
// A link is interrupted if it ended only because a gateway lost it, or the ledger its account. It
// covers no ride, but the next link of the same card and account begins when it began. The holder's
// withdrawal replaces such a reason too, and so prevents that.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace tanji::gateway {

enum class LinkSide : std::uint8_t { provider, wallet };

// How long endings are shown, and repeated in every comparison.
inline constexpr TimeS endings_repeat_s = TimeS{30} * 86'400;

inline bool is_interruption(std::string_view reason) {
    return reason == "lost" || reason == "account_unknown";
}

// Whether the holder's consent may still cover the rides before such an ending.
inline bool may_keep_cover(std::string_view reason) {
    return reason == "provider" || reason == "replaced";
}

// How many links one `consents` message may name.
inline constexpr std::size_t consents_per_message = 100;

// Who knows of an ending already.
enum class KnownTo : std::uint8_t { this_side, both_sides };

// Ends a link unless it has ended, and queues its webhook and the message to the peer. Returns
// whether it was live. If the provider had ended it, this ends its cover. REQUIRES: inside a
// transaction.
bool end_link(
    Gateway& gateway,
    LinkSide side,
    const std::string& id,
    std::string_view reason,
    KnownTo known = KnownTo::this_side
);

// The part of end_link() that writes one side's table. A provider also deletes the rides that the
// consent no longer covers.
struct StoredEnding {
    std::optional<Row> link;  // with id, peer and account; nothing if no row changed
    bool was_live = false;
};
StoredEnding store_provider_ending(
    Gateway& gateway, const std::string& id, std::string_view reason
);
StoredEnding store_operator_ending(Database& db, const std::string& id, std::string_view reason);

// At an operator: stores links that only the provider still has, as ended ones, and passes on their
// accounts' erasures. Returns false if the provider did not answer. REQUIRES: outside a
// transaction.
bool take_back_links(Gateway& gateway, const std::string& peer, std::span<const std::string> ids);
// At an operator: sends the holder a message, unless they have ended the link themselves.
void tell_holder_of_ending(Gateway& gateway, const std::string& id, std::string_view reason);

// Deletes the ticket that would create this link. Returns whether there was one.
bool void_ticket(Database& db, const std::string& id);

// Retention. A provider also deletes expired tickets.
void delete_old_provider_links(Gateway& gateway, TimeS ended_before);
void delete_old_operator_links(Gateway& gateway, TimeS ended_before);

// The data of a webhook at an operator: the user, link and provider.
Json user_link_event(Gateway& gateway, const Row& link);

// Applies an erasure that the link's operator reports. REQUIRES: inside a transaction.
void forget_link(Gateway& gateway, const std::string& peer, const std::string& id, TimeS at);

struct Dispute;
// At an operator: opens the case of a dispute that was just queued for the provider. REQUIRES:
// inside a transaction; `link` has id, peer and account.
void keep_dispute(Gateway& gateway, const Row& link, const std::string& id, const Dispute& dispute);

// Stores a consent text under its digest, and returns that.
std::string keep_terms(Database& db, const std::string& text);

void add_provider_links(Gateway& gateway);
void add_operator_links(Gateway& gateway);

}  // namespace tanji::gateway
