// Header fields and encodings of replies: CORS with its preflight (Fetch, "CORS protocol"), Date,
// gzip compression, and reconnection for server-sent events. Pages of any origin may use open
// routes and send signed commands. Other routes are for the origins that the operator lists; `*`
// allows all.

#pragma once

#include "api/http/exchange.h"
#include "ledger/base/time.h"

#include <span>
#include <string>
#include <string_view>

namespace tanji::api {

// Allows the calling page to read the reply. On open routes this never depends on the request, so
// that a shared cache can reuse the reply.
void allow_origin(
    Response& response,
    const Request& request,
    std::span<const std::string> origins,
    bool has_public_routes = true
);

// Adds the header fields of a reply to a preflight request. `methods` lists the methods of the
// path, separated by commas.
void allow_headers(
    Response& response,
    const Request& request,
    std::span<const std::string> origins,
    std::string_view methods
);

// The time as a Date field has it: `Sun, 06 Nov 1994 08:49:37 GMT`.
std::string http_date(TimeMs time);

// A browser's EventSource reconnects when its stream ends, but gives up for good after any status
// except 200 (HTML §9.2). So it gets temporary errors inside a stream.

// If an EventSource sent the request and the reply has Retry-After, replaces the reply by a stream
// that contains the error and the time to wait.
void ask_to_reconnect(Response& response, const Request& request);

// Compresses the body with gzip (RFC 1952) if the caller accepts that and it exceeds 8 KiB. The
// entity tag becomes weak then, because the uncompressed body has it, too.
Response compressed(const Request& request, Response response);

}  // namespace tanji::api
