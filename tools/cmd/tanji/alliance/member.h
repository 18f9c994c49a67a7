// `tanji member`, `tanji role` and `tanji shop`: admits, suspends and removes members, grants and
// limits their roles, and enrols the merchants of an acquirer. An applicant writes a request with a
// proof of possession for each key (keys/key_request.h). Decisions of governors go through decide()
// (command/sending.h), so they can be multi-signed or proposed for a vote.

#pragma once

#include "ledger/carbon/parties/member.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/base/json_builder.h"

#include <string>

namespace tanji::tools {

inline constexpr const char* role_help =
    "merchant, acquirer, verifier:bike-demo, provider:bike-demo:operator: role, scopes, and for a "
    "provider its rank";

// Reads `role[:scope,scope[:rank]]`, such as `provider:bike-demo:operator`.
ledger::RoleGrant read_role_option(const std::string& text);
// The same for a role that is to be granted: only a provider has a rank, and it needs one.
ledger::RoleGrant read_granted_role(const std::string& text);

// Appends the fields role, scope, rank and until of a command.
Json with_grant(Json object, const ledger::RoleGrant& grant);

// `provider of bike-demo`
std::string role_text(const ledger::RoleGrant& grant);
// The roles that the member has now, or a dash.
std::string roles_text(const ledger::Member& member);

}  // namespace tanji::tools
