// What stops working if a decision passes, by the node's unverified state. The signing page says
// the same (api/pages/src/proposals/stoppages.ts).

#pragma once

#include "tools/lib/client/remote.h"

#include <map>

namespace tanji::tools {

// For decisions that end a member, role, service key, methodology or automatic verdicts.
std::vector<Message> stoppages(Remote& remote, std::string_view type, const JsonValue& body);

// Names the providers and merchants that a programme's next version no longer admits.
void warn_of_excluded(
    Remote& remote, const JsonValue& before, const JsonValue& after, std::vector<Message>& warnings
);

// When each withdrawn methodology ends, whether the governors signed or voted.
std::map<std::string, TimeS> withdrawals(Remote& remote);

}  // namespace tanji::tools
