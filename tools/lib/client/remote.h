// The REST client, with failover between several nodes. It stays with one node, probes /readyz to
// choose another, and fails over on a connection error or status 502 to 504. That is safe for
// commands too, because the ledger executes the same bytes only once. Remote adds the bearer token,
// cursor pagination and the mapping of HTTP errors to failures, and tracks the clock skew to the
// node.

#pragma once

#include "api/client/client.h"
#include "ledger/base/crypto.h"
#include "ledger/base/ids.h"
#include "ledger/base/json.h"
#include "ledger/base/json_fields.h"
#include "ledger/base/time.h"
#include "tools/lib/base/failure.h"
#include "tools/lib/base/format.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::tools {

struct ClientOptions {
    std::string nodes;            // URLs, separated by commas
    std::string token_file = {};  // empty: no bearer token
    unsigned timeout_s = 30;      // how long a node may wait before it replies
    unsigned read_retry_s = 20;   // how long a rate-limited read is retried
    std::function<void(const std::string& from, const std::string& to)> on_failover = {};
};

// One of the nodes is asked as long as it answers.
class Nodes {
public:
    explicit Nodes(const ClientOptions& options);

    // The node that is asked now.
    const std::string& url() const { return urls_[current_]; }

    // The reply of a node. If one gives none or cannot serve, the same request goes to the next
    // one. Fails as wrong usage if an address is no URL, and as unavailable if no node replies.
    api::ClientReply send(const api::ClientRequest& request);

    // Probes the nodes and changes nothing: whether any of them answers within this time. True also
    // for a wrong address, which send() names.
    bool answer_within(std::chrono::milliseconds time) const;

private:
    bool is_ready(std::size_t node) const;
    void choose(std::size_t first, std::size_t max);
    Result<api::ClientReply> ask(const api::ClientRequest& request);

    std::vector<std::string> urls_;
    std::optional<std::string> wrong_;  // the first one that is no URL
    ClientOptions options_;
    std::size_t current_ = 0;
    std::chrono::steady_clock::time_point next_probe_;  // whether the current node is ready
    std::optional<api::Client> client_;                 // of the current node
};

using Fields = std::vector<std::pair<std::string, std::string>>;

// The reply of a node.
struct Reply {
    int status = 0;
    Fields fields;
    std::string body;

    bool ok() const { return status >= 200 && status < 300; }
    // The field's value or an empty text; names compare without case.
    std::string field(std::string_view name) const;
};

// Sends requests over HTTP to one of the nodes. Fails as unavailable if there is no reply.
class Remote {
public:
    explicit Remote(const ClientOptions& options);
    // For another thread. It has the token of `first`, whose file may have been a pipe, and calls
    // no `on_failover`.
    Remote(const ClientOptions& options, const Remote& first);

    // Reads. While the reply is 429, both retry for `read_retry_s`, and then return that reply.
    // query() is a POST of JSON that changes nothing, such as a dry run.
    Reply get(std::string_view target, const Fields& fields = {});
    Reply query(std::string_view target, std::string_view json, const Fields& fields);
    // Does not retry after a 429.
    Reply post(
        std::string_view target,
        std::string_view content_type,
        std::string_view body,
        const Fields& fields = {}
    );

    // The body of a successful reply. Any other reply is a failure with the node's explanation.
    std::string get_text(std::string_view target, const Fields& fields = {});
    JsonValue get_json(std::string_view target, const Fields& fields = {});
    // All elements of a list, which the node returns in pages.
    JsonValue::Array get_list(const std::string& target, const Fields& fields = {});
    // The same for a caller that can do without the answer.
    Caught<std::string> try_text(std::string_view target, const Fields& fields = {}) {
        return try_call([&] { return get_text(target, fields); });
    }
    Caught<JsonValue> try_json(std::string_view target, const Fields& fields = {}) {
        return try_call([&] { return get_json(target, fields); });
    }
    Caught<JsonValue::Array> try_list(const std::string& target, const Fields& fields = {}) {
        return try_call([&] { return get_list(target, fields); });
    }

    // The node that is asked now.
    const std::string& url() const { return nodes_.url(); }
    unsigned timeout_s() const { return timeout_s_; }

private:
    Reply send(
        std::string_view method,
        std::string_view target,
        std::string_view content_type,
        std::string_view body,
        const Fields& fields
    );

    Nodes nodes_;
    unsigned timeout_s_;
    unsigned read_retry_s_;
    // empty without a token file, or the error if the file cannot be read
    Caught<std::string> token_;
};

// The time by which the ledger judges keys, roles and commands. It is that of this machine's clock,
// unless the last reply of a node had a later Date, or one that is more than a day earlier: ledger
// time may be ahead of all clocks, and this clock may be wrong.
TimeMs ledger_now_ms();

// Turns a reply with an error status into a failure.
Failure problem_of(const Reply& reply);

// Calls `take` with the elements of each page of a list, which may be none, until it returns false.
// `first` has the query of the first page, and `get` requests a target. Fails as unavailable if a
// reply is not a page.
using GetJson = std::function<JsonValue(const std::string& target)>;
void each_page(
    const std::string& first,
    const GetJson& get,
    const std::function<bool(const JsonValue::Array&)>& take
);
// Calls `take` for every element, and requests the largest pages.
void each_element(
    const std::string& target, const GetJson& get, const std::function<void(const JsonValue&)>& take
);

// A read grant. Anyone who has this text can read the account for `life_s` seconds from `now` on
// (docs/api.md, "Reads").
std::string make_grant(
    const SigningKey& key,
    const Hash& ledger,
    const std::string& account,
    const std::vector<std::string>& scopes,
    std::int64_t life_s,
    TimeMs now = now_ms()
);

// Percent-encodes a value for a query.
std::string query_value(std::string_view text);

// What a client has to know about a ledger before it makes a command for it.
struct LedgerInfo {
    Hash ledger;
    std::string origin;
    TimeMs time = 0;
    TreeSize size = 0;
    TreeSize certified_size = 0;
    std::uint64_t rules = 0;  // 0: not known
    bool demo = false;
    TimeMs horizon = 0;             // nodes may have pruned the history up to this time; 0: none
    std::int64_t history_days = 0;  // 0: they prune nothing
};

LedgerInfo fetch_ledger_info(Remote& remote);

}  // namespace tanji::tools
