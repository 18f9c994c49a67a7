// Calls to other people's servers, with libcurl. They use only http and https, follow no redirect,
// verify certificates against the system's authorities (or SSL_CERT_FILE), and ignore the
// environment's `https_proxy` and `no_proxy`. No message contains a login.

#pragma once

#include "api/client/client.h"
#include "ledger/base/time.h"

#include <optional>

namespace tanji::api {

// An HTTP proxy. It is never used for loopback.
struct ProxySettings {
    std::string url = {};                  // http://[user:password@]host[:port]; empty: none
    std::vector<std::string> except = {};  // called directly: see is_proxy_exception()
};
bool is_proxy_url(const std::string& url);
// A host name, which covers its subdomains, an IP address, or an IPv4 network.
bool is_proxy_exception(const std::string& entry);

// The proxy through which nodes and `tanji` reach their anchors: TANJI_ANCHOR_PROXY, and
// TANJI_ANCHOR_NO_PROXY. It is in the environment because its URL may hold a password, and
// node.toml is not secret. A refusal names the variable.
Result<ProxySettings> anchor_proxy();

bool is_outside_url(std::string_view url);
// Removes `user:password@` from each URL in the text.
std::string without_logins(std::string text);

struct OutsideServer {
    std::string url;  // without a path. A login in it is sent as HTTP Basic
    std::uint32_t timeout_ms = 30'000;
    std::size_t reply_bytes_max = 64 * 1024 * 1024;
    ProxySettings proxy = {};
};

// Returns the reply without its header fields, whatever its HTTP status. Refuses with
// outcome_unknown if none came in time. Any thread may call it; connections are used again.
Result<ClientReply> call_outside(const OutsideServer& server, const ClientRequest& request);
// The same through anchor_proxy().
Result<ClientReply> call_anchor(OutsideServer server, const ClientRequest& request);

// Makes one TLS handshake, and sends no request. Nothing for http, or if the handshake fails.
std::optional<TimeMs> served_certificate_end(const OutsideServer& server);

}  // namespace tanji::api
