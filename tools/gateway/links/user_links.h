// The owner of `user_links`: an operator's links. A row is written before the provider has accepted
// its consent, so that closing the account also ends a link whose answer is still missing. Each
// transition names the states that it leaves, so a repeated call changes nothing. All functions
// join the caller's transaction.

#pragma once

#include "tools/gateway/core/gateway.h"
#include "tools/gateway/links/link_states.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::gateway {

struct UserLink {
    std::string id;
    std::string peer;
    std::string account;
    std::string kind;
    std::string hint;
    std::string terms;                // the digest of the consent text
    std::optional<TimeS> since = {};  // nothing: the provider has not accepted it yet
    std::optional<TimeS> erased = {};
    std::optional<TimeS> ended = {};
    LinkState state = LinkState::live;
    std::string reason = {};  // the stored word for `state`
};

// `where` is the SQL that follows the table's name.
std::vector<UserLink> find_user_links(
    Database& db, std::string_view where, const SqlValues& values
);
// The first of those.
std::optional<UserLink> find_user_link(
    Database& db, std::string_view where, const SqlValues& values
);

// Stores a live link with its countersigned consent, unless a row has its ID. Returns whether it
// did.
bool insert_user_link(Database& db, const UserLink& link, const std::string& consent);
// The same for a predecessor's link, which has its `since`, and may have ended.
bool insert_inherited_link(Database& db, const UserLink& link, const std::string& consent);
// The provider has accepted the consent. This also renews the account's interrupted links of what
// seems to be the same card, because a provider that has lost them cannot report that.
std::optional<UserLink> accept_user_link(Database& db, const std::string& id, TimeS since);
// The provider has refused the consent.
void delete_refused_link(Database& db, const std::string& id);

// Ends a live link, or replaces the reason of an ended one. Nothing if no row changed.
std::optional<EndedLink> store_operator_ending(
    Database& db, const std::string& id, std::string_view reason
);
// Notes an erasure up to `at` in all links of the account. Returns those that had not noted it.
std::vector<UserLink> store_account_erasure(Database& db, std::string_view account, TimeS at);

void delete_old_user_links(Gateway& gateway, TimeS ended_before);

}  // namespace tanji::gateway
