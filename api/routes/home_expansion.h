// The parameter `expand` of GET /v1/accounts/{account}/home: what a wallet would ask for next, from
// the same view. Each part runs as the request that it replaces, with that request's right,
// rate-limit charge and lines in the logs. A refused part is named, and fails no other. All parts
// together load the records of at most two batches.

#pragma once

#include "api/routes/handlers.h"

namespace tanji::api {

// Adds `expanded` to the answers of `home` if a request asks for it.
Read with_expansion(Context& context, Read home);

}  // namespace tanji::api
