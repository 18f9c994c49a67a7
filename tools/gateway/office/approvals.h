// Approval by a second person. A risky request of staff is stored as a case, with a preview of its
// effect, and answered with 202. A manager other than its author approves the digest of both. The
// gateway then runs the handler again as the author, and the transaction of its effect closes the
// case, so it executes once. If the preview has changed, the case gets the new one and stays open.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <optional>
#include <string>

namespace tanji::gateway {

struct RiskyRequest {
    std::string kind;
    Json preview;              // what the manager decides on. It must not vary with the time
    std::string account = {};  // whose erasure deletes the request
    // Stored and run in place of the call's body, if that has something that must not be stored.
    std::optional<Json> body = {};
};
// Returns if a manager has approved exactly this, or the caller has an API key. Otherwise it throws
// an exception that only run_or_defer() catches. REQUIRES: the request is valid.
void need_approval(Transaction& tx, const Call& call, const RiskyRequest& request);

// The handler's answer, or 202 with {approval: CASE}.
Json run_or_defer(Gateway& gateway, Call& call, const Gateway::Handler& handler);

// The refusal of a request that repeats or contradicts this open one.
Problem request_pending(std::int64_t case_id);

// Makes an open request of this kind show its present preview whenever its case is read. `preview`
// gets the call as its approval would make it, and changes nothing.
void keep_preview_current(Gateway& gateway, const std::string& kind, Gateway::Handler preview);

// A case's {preview, digest} for the `reader`, or null if it is no request.
Json request_json(Gateway& gateway, const Row& row, const Call& reader);

void add_approval_route(Gateway& gateway);

}  // namespace tanji::gateway
