// The routing table: finds the handler for a method and path. Each route declares its access class,
// body type, rate limit and query parameters, so that admission control can decide from the head
// alone. Paths are percent-decoded once, and ambiguous ones (empty or dot segments, invalid UTF-8)
// are refused rather than normalised.

#pragma once

#include "api/http/exchange.h"
#include "ledger/base/result.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::api {

enum class Access : std::uint8_t {
    open,            // P: public
    member,          // A: a member token
    holder,          // H: the read grant of an account or member, or a member token
    signed_command,  // S: needs a signed command; the signature alone decides, no token is needed
};

enum class BodyRule : std::uint8_t {
    none,
    command,   // an envelope, or a payload with a detached signature
    commands,  // the same, or many of them as NDJSON
    group,     // many commands with one signature
    upload,    // an activity batch in one of its two encodings
    json,      // /v1/recompute, /v1/estimate
    witness,   // tlog-witness text
    fields,    // the gateway's routes: JSON, or nothing
};

enum class Bucket : std::uint8_t { none, ip, compute };

// Checks an upload before all of it has arrived. It is called with the part of the body that is
// there, again and again until it returns a verdict. Runs on a worker.
using Preview = std::function<std::optional<Status>(const Request& request, std::string_view body)>;

struct Route {
    std::string_view name;    // the operationId in api/openapi.json, also a metrics label
    std::string_view method;  // GET (HEAD too) or POST
    // "/v1/accounts/{account}/history"; `{name*}` matches all further segments
    std::string_view pattern;
    Access access = Access::open;
    BodyRule body = BodyRule::none;
    Bucket bucket = Bucket::ip;
    std::vector<std::string_view> query;  // the allowed parameters; others are refused
    bool blocking = true;                 // the handler may block, so it runs on a worker thread
    bool diagnostic = false;              // also answered while the node is quarantined
    bool relays = false;  // the credential is for another server, so admission ignores it
    Handler handler;
    Preview preview;
};

// The target of a request, decoded.
struct Target {
    std::string path;                   // as sent
    std::vector<std::string> segments;  // decoded once, valid UTF-8, none empty, `.` or `..`
    std::vector<Parameter> query;       // decoded, no name twice
};

// Refuses with bad_request (path) or query_invalid.
Result<Target> read_target(std::string_view target, const Limits& limits);

class Router {
public:
    // REQUIRES: no other route has the same method and pattern.
    void add(Route route);
    // Replaces the handler of each route added so far with `around(handler)`.
    void wrap(const std::function<Handler(Handler)>& around);

    struct Match {
        const Route* route = nullptr;  // null if the path has no route for this method
        std::vector<Parameter> parameters;
        // the methods of the path; empty if the path does not exist
        std::vector<std::string_view> methods;
    };
    Match find(std::string_view method, std::span<const std::string> segments) const;

    std::vector<const Route*> routes() const;

private:
    struct Entry {
        Route route;
        std::vector<std::string_view> parts;
    };
    // By the first segments of the path, so that a search compares few patterns.
    std::map<std::string, std::vector<std::unique_ptr<Entry>>, std::less<>> entries_;
};

}  // namespace tanji::api
