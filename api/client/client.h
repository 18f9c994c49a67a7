// A blocking HTTP/1.1 client on Boost.Asio and Beast, with keep-alive, pipelining and TLS. It
// verifies the server's certificate and host name. Every request has a deadline, except for name
// resolution, and replies have a size limit. If a reused connection breaks before the first byte of
// a reply, send() retries once on a new one. That is safe, because a command's id is its
// idempotency key. A connection that was idle for 30 seconds is replaced before its next use,
// because firewalls drop idle flows without a reset. It calls Tanji's own programs; outside.h calls
// other servers.

#pragma once

#include "ledger/base/result.h"

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::api {

struct ClientSettings {
    std::string url;  // http://host:port or https://host[:port], no login or path
    std::uint32_t timeout_ms = 30'000;
    std::string ca_file;  // PEM; empty: the certificates that the system trusts
    std::size_t reply_bytes_max = 64 * 1024 * 1024;
};

// https://host/path is split into https://host, for ClientSettings, and /path, for ClientRequest.
struct SplitUrl {
    std::string server;
    std::string target;  // at least "/"
};
SplitUrl split_url(std::string_view url);

struct HeaderField {
    std::string name;
    std::string value;
};

struct ClientRequest {
    std::string method = "GET";
    std::string target = "/";
    std::vector<HeaderField> fields;
    std::string body;
};

struct ClientReply {
    int status = 0;
    std::vector<HeaderField> fields;
    std::string body;

    // The first field of that name in any letter case, or null.
    const std::string* field(std::string_view name) const;
};

// Keeps one connection and opens it again when it was lost. Calls block; use it from one thread at
// a time.
class Client {
public:
    // Checks the URL; connects on first use.
    static Result<Client> open(ClientSettings settings);
    Client(Client&&) noexcept;
    Client& operator=(Client&&) noexcept;
    ~Client();

    // Returns the reply, whatever its HTTP status. Refuses with outcome_unknown if none came in
    // time.
    Result<ClientReply> send(const ClientRequest& request);
    Result<ClientReply> get(std::string_view target);
    Result<ClientReply> post(
        std::string_view target, std::string_view content_type, std::string body
    );

    // Writes all requests, then reads the replies in the same order. After an error, all later
    // replies have that error too.
    std::vector<Result<ClientReply>> send_all(std::span<const ClientRequest> requests);

    const ClientSettings& settings() const;

private:
    struct BufferedStream;
    explicit Client(std::unique_ptr<BufferedStream> wire);
    std::unique_ptr<BufferedStream> wire_;
};

}  // namespace tanji::api
