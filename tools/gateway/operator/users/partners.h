// Logins through a partner's own app. The partner's back end holds an API key with the scope
// `logins`, and vouches for a subject and a phone number. It gets a one-time ticket, which its app
// exchanges for a token of the login "app PARTNER SUBJECT". PARTNER is the API key's name.
//
// The gateway cannot verify the partner's word, so such a login reaches only an account that it has
// opened itself. It claims none, asks for no rebinding, takes no other account's number, and no key
// binds it. Tickets and tokens end with the API key that made them.

#pragma once

#include "tools/gateway/operator/users/users.h"

#include <optional>
#include <string>
#include <string_view>

namespace tanji::gateway {

// Whether an API key has the scope `logins`.
bool has_partners(const Gateway& gateway);
// Empty unless it is a partner's login.
std::string partner_of(std::string_view login);
// The API key that vouched for the session. Null if there is none, or it was removed or renamed,
// has expired or has lost its scope.
const ApiKey* vouching_key(const Gateway& gateway, const Session& session);
// Throws 403 `login_restricted` for a partner's login.
void refuse_partner_login(const Session& session);
// The name of a daily counter. A partner has its own, so that it cannot use up the limit of others.
std::string counter_for(const Session& session, std::string_view counter);
// Counts a sign-up or a changed number against the key's `users_a_day`, because each takes a
// number. Throws 429 `daily_limit_reached`.
void limit_partner_signups(Gateway& gateway, Transaction& tx, const ApiKey& partner);

// Uses the ticket up. Nothing if it is forged, used or expired, or its API key has ended.
std::optional<Session> redeem_login_ticket(Gateway& gateway, std::string_view ticket);

// Registers POST /v1/login-tickets.
void add_login_tickets(Gateway& gateway);

}  // namespace tanji::gateway
