#include "api/client/client.h"

#include "api/client/client_pool.h"
#include "api/client/reply_parser.h"
#include "ledger/base/text.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <future>
#include <list>
#include <map>
#include <optional>
#include <thread>
#include <utility>

#include <boost/asio/buffer.hpp>
#include <boost/asio/connect.hpp>
#include <boost/asio/error.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/host_name_verification.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <boost/url/parse.hpp>

namespace tanji::api {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

namespace {

struct Endpoint {
    std::string host;
    std::string port;
    bool tls = false;

    std::string bracketed_host() const { return host.contains(':') ? "[" + host + "]" : host; }
    std::string authority() const { return bracketed_host() + ":" + port; }
};

constexpr std::chrono::seconds connection_idle_max(30);
constexpr std::string_view user_agent_field = "User-Agent: Tanji\r\n";

class ClientConnection {
public:
    // With a `shared` event loop, the blocking calls must not be used.
    ClientConnection(
        ClientSettings settings, Endpoint endpoint, asio::io_context* shared = nullptr
    );

    const ClientSettings& settings() const { return settings_; }
    const Endpoint& endpoint() const { return endpoint_; }

    // Starts a request: sets the deadline for its operations, and retires a connection that was
    // idle or has unsolicited bytes, which would pass for the reply.
    void begin() {
        deadline_ =
            std::chrono::steady_clock::now() + std::chrono::milliseconds(settings_.timeout_ms);
        const auto now = std::chrono::system_clock::now();  // it also runs while the machine sleeps
        const auto idle = std::chrono::abs(now - std::exchange(used_at_, now));
        error_code ignored;
        if (idle >= connection_idle_max || !unread.empty() ||
            (connected_ && socket().available(ignored) > 0)) {
            close();
        }
    }
    bool has_time() const { return std::chrono::steady_clock::now() < deadline_; }

    bool is_connected() const { return connected_; }
    // Call this when the peer has closed the connection. Bytes that came before may still be
    // unread.
    void peer_closed() { connected_ = false; }

    Status connect();
    void close();
    Status write(std::string_view head, std::string_view body);
    // Appends new bytes to `unread`. Appends none if the peer has closed the connection.
    Status read();

    std::string head_of(const ClientRequest& request) const;

    std::string unread;

protected:
    using Plain = boost::asio::ip::tcp::socket;
    using Tls = boost::asio::ssl::stream<boost::asio::ip::tcp::socket>;

    bool wait(const bool& done);
    Status error(std::string_view what, boost::system::error_code failed, bool in_time) const;
    Status prepare_tls();
    // Makes a new socket and resolves the host.
    Result<tcp::resolver::results_type> prepare();
    tcp::socket& socket() { return tls_ ? tls_->next_layer() : *plain_; }

    ClientSettings settings_;
    Endpoint endpoint_;
    asio::io_context own_context_{1};
    asio::io_context& context_;
    std::optional<boost::asio::ssl::context> tls_context_;
    std::optional<Plain> plain_;
    std::optional<Tls> tls_;
    std::vector<char> room_;  // of read(). Kept, because clearing it each time is slow
    bool connected_ = false;
    std::chrono::steady_clock::time_point deadline_;
    std::chrono::system_clock::time_point used_at_;  // when the last request began
};

constexpr std::size_t read_bytes = 64 * 1024;

// http://host[:port] or https://host[:port]
Result<Endpoint> read_url(std::string_view text) {
    if (text.contains('@')) {  // it would not be sent, and messages quote the URL
        return refuse(ErrorCode::bad_request, "the URL of a node must not have a login");
    }
    const auto url = boost::urls::parse_uri(text);
    if (!url || (url->scheme() != "http" && url->scheme() != "https") || url->host().empty()) {
        return refuse(ErrorCode::bad_request, "{:?} is not an http or https URL", text);
    }
    if (url->encoded_path() != "" && url->encoded_path() != "/") {
        return refuse(
            ErrorCode::bad_request, "{:?} has a path, but the URL of a node must not have one", text
        );
    }
    Endpoint endpoint;
    endpoint.tls = url->scheme() == "https";
    endpoint.host = url->host_address();
    endpoint.port = url->has_port() ? std::string(url->port()) : (endpoint.tls ? "443" : "80");
    return endpoint;
}

bool is_host_name(const std::string& host) {
    error_code no_address;
    asio::ip::make_address(host, no_address);
    return no_address.failed();
}

using Lookup = std::pair<tcp::resolver::results_type, error_code>;

Lookup look_up_host(const Endpoint& endpoint) {
    asio::io_context context(1);
    tcp::resolver resolver(context);
    error_code failed;
    auto found = resolver.resolve(endpoint.host, endpoint.port, failed);
    if (failed && endpoint.host == "localhost") {  // even without an entry in /etc/hosts (RFC 6761)
        found = resolver.resolve("127.0.0.1", endpoint.port, failed);
    }
    return {found, failed};
}

ClientConnection::ClientConnection(
    ClientSettings settings, Endpoint endpoint, asio::io_context* shared
)
    : settings_(std::move(settings)),
      endpoint_(std::move(endpoint)),
      context_(shared != nullptr ? *shared : own_context_) {}

// Runs the event loop until the operation is done or the deadline has passed. Returns whether it
// was done in time.
bool ClientConnection::wait(const bool& done) {
    context_.restart();
    while (!done) {
        if (context_.run_one_until(deadline_) == 0) {
            close();
            context_.restart();
            context_.run();  // lets the aborted operation finish
            return false;
        }
    }
    return true;
}

void ClientConnection::close() {
    error_code ignored;
    if (tls_) {
        tls_->next_layer().close(ignored);
    }
    if (plain_) {
        plain_->close(ignored);
    }
    unread.clear();
    connected_ = false;
}

Status ClientConnection::error(std::string_view what, error_code failed, bool in_time) const {
    return refuse(
        ErrorCode::outcome_unknown,
        "{} {}: {}",
        what,
        settings_.url,
        in_time ? failed.message() : "there was no answer in time"
    );
}

Result<tcp::resolver::results_type> ClientConnection::prepare() {
    close();
    tls_.reset();
    plain_.reset();
    std::packaged_task<Lookup(const Endpoint&)> task(look_up_host);
    auto lookup = task.get_future();
    if (is_host_name(endpoint_.host)) {
        // getaddrinfo cannot be cancelled, and Asio's resolver thread would be joined at the end.
        std::thread(std::move(task), endpoint_).detach();
    } else {
        task(endpoint_);
    }
    if (lookup.wait_until(deadline_) != std::future_status::ready) {
        TRY(error("cannot find", {}, false));
    }
    const auto [endpoints, failed] = lookup.get();
    if (failed) {
        TRY(error("cannot find", failed, true));
    }
    if (endpoint_.tls) {
        TRY(prepare_tls());
    } else {
        plain_.emplace(context_);
    }
    return endpoints;
}

Status ClientConnection::connect() {
    TRY_ASSIGN(const auto endpoints, prepare());
    error_code failed;
    bool done = false;
    const auto finish = [&](error_code result, auto&&...) {
        failed = result;
        done = true;
    };
    asio::async_connect(socket(), endpoints, finish);
    if (const bool in_time = wait(done); !in_time || failed) {
        return error("cannot connect to", failed, in_time);
    }
    socket().set_option(tcp::no_delay(true), failed);
    if (tls_) {
        done = false;
        tls_->async_handshake(asio::ssl::stream_base::client, finish);
        if (const bool in_time = wait(done); !in_time || failed) {
            return error("cannot set up TLS with", failed, in_time);
        }
    }
    connected_ = true;
    return {};
}

Status ClientConnection::prepare_tls() {
    error_code failed;
    if (!tls_context_) {
        tls_context_.emplace(asio::ssl::context::tls_client);
        tls_context_->set_verify_mode(asio::ssl::verify_peer, failed);
        if (settings_.ca_file.empty()) {
            tls_context_->set_default_verify_paths(failed);
        } else {
            tls_context_->load_verify_file(settings_.ca_file, failed);
        }
        if (failed) {
            tls_context_.reset();
            return error("cannot load the trusted certificates for", failed, true);
        }
    }
    tls_.emplace(context_, *tls_context_);
    tls_->set_verify_callback(asio::ssl::host_name_verification(endpoint_.host), failed);
    if (is_host_name(endpoint_.host)) {
        // OpenSSL's macro for this uses a C cast, which would be a warning here.
        ::SSL_ctrl(
            tls_->native_handle(),
            SSL_CTRL_SET_TLSEXT_HOSTNAME,
            TLSEXT_NAMETYPE_host_name,
            endpoint_.host.data()
        );
    }
    return {};
}

Status ClientConnection::write(std::string_view head, std::string_view body) {
    const std::array<asio::const_buffer, 2> both = {
        asio::buffer(head.data(), head.size()), asio::buffer(body.data(), body.size())
    };
    error_code failed;
    bool done = false;
    const auto finish = [&](error_code result, std::size_t) {
        failed = result;
        done = true;
    };
    if (tls_) {
        asio::async_write(*tls_, both, finish);
    } else {
        asio::async_write(*plain_, both, finish);
    }
    const bool in_time = wait(done);
    return in_time && !failed ? Status{} : error("cannot write to", failed, in_time);
}

Status ClientConnection::read() {
    room_.resize(read_bytes);
    error_code failed;
    bool done = false;
    std::size_t count = 0;
    const auto finish = [&](error_code result, std::size_t came) {
        failed = result;
        count = came;
        done = true;
    };
    if (tls_) {
        tls_->async_read_some(asio::buffer(room_), finish);
    } else {
        plain_->async_read_some(asio::buffer(room_), finish);
    }
    const bool in_time = wait(done);
    if (in_time) {
        unread.append(room_.data(), count);
    }
    if (!in_time || (failed && failed != asio::error::eof)) {
        return error("cannot read from", failed, in_time);
    }
    return {};
}

using std::chrono::steady_clock;

bool equal_names(std::string_view a, std::string_view b) {
    return std::ranges::equal(a, b, {}, to_lower, to_lower);
}

std::string ClientConnection::head_of(const ClientRequest& request) const {
    std::string head;
    head.reserve(256);
    const bool is_default_port = endpoint_.port == (endpoint_.tls ? "443" : "80");
    const std::string host = is_default_port ? endpoint_.bracketed_host() : endpoint_.authority();
    head.append(request.method).append(" ").append(request.target);
    head.append(" HTTP/1.1\r\nHost: ").append(host).append("\r\n").append(user_agent_field);
    for (const HeaderField& entry : request.fields) {
        head.append(entry.name).append(": ").append(entry.value).append("\r\n");
    }
    if (!request.body.empty() || request.method == "POST") {
        head.append("Content-Length: ").append(std::to_string(request.body.size())).append("\r\n");
    }
    return head.append("\r\n");
}

// One request at a time, without blocking. Like Client, it retries once if a reused connection
// breaks before the reply begins.
class PooledConnection : public ClientConnection {
public:
    using ClientConnection::ClientConnection;

    void send(const ClientRequest& request, ClientPool::Handler done) {
        message_ = head_of(request) + request.body;
        done_ = std::move(done);
        begin();
        timer_.expires_at(deadline_);
        timer_.async_wait([this](error_code cancelled) {
            if (!cancelled && !has_time()) {
                close();
            }
        });
        parser_.emplace(settings_.reply_bytes_max, request.method != "HEAD");
        may_retry_ = connected_;
        connected_ ? write_request() : open();
    }

private:
    // A completion handler that continues with `next` unless the operation has failed.
    auto then(void (PooledConnection::*next)()) {
        return [this, next](error_code failed, auto&&...) {
            failed ? abort(failed) : (this->*next)();
        };
    }

    void open() {
        if (const auto endpoints = prepare()) {
            asio::async_connect(socket(), *endpoints, then(&PooledConnection::shake_hands));
        } else {
            asio::post(context_, [this, why = endpoints.error()] { finish(std::unexpected(why)); });
        }
    }

    void shake_hands() {
        error_code ignored;
        socket().set_option(tcp::no_delay(true), ignored);
        connected_ = true;
        room_.resize(read_bytes);
        tls_ ? tls_->async_handshake(Tls::client, then(&PooledConnection::write_request))
             : write_request();
    }

    void write_request() {
        // Reads even if writing failed: a server may refuse a body early, answer and close.
        const auto next = [this](error_code, std::size_t) { read_more(); };
        tls_ ? asio::async_write(*tls_, asio::buffer(message_), next)
             : asio::async_write(*plain_, asio::buffer(message_), next);
    }

    void read_more() {
        const auto next = [this](error_code failed, std::size_t count) {
            failed ? abort(failed) : parse(count);
        };
        tls_ ? tls_->async_read_some(asio::buffer(room_), next)
             : plain_->async_read_some(asio::buffer(room_), next);
    }

    void parse(std::size_t count) {
        may_retry_ = false;
        unread.append(room_.data(), count);
        const error_code failed = parser_->consume(unread);
        if (!parser_->is_done()) {
            failed ? abort(failed) : read_more();
            return;
        }
        auto& reply = parser_->message();
        if (!reply.keep_alive()) {
            close();
        }
        finish(ClientReply{static_cast<int>(reply.result_int()), {}, std::move(reply.body())});
    }

    void abort(error_code failed) {
        close();
        if (std::exchange(may_retry_, false) && has_time()) {
            open();
        } else {
            finish(std::unexpected(error("no reply from", failed, has_time()).error()));
        }
    }

    void finish(Result<ClientReply> reply) {
        timer_.cancel();
        std::exchange(done_, nullptr)(std::move(reply));
    }

    asio::steady_timer timer_{context_};
    std::string message_;
    std::optional<FinalReplyParser> parser_;
    ClientPool::Handler done_;
    bool may_retry_ = false;
};

}  // namespace

SplitUrl split_url(std::string_view url) {
    const std::size_t scheme = url.find("://");
    const std::size_t begin = scheme == std::string_view::npos ? 0 : scheme + 3;
    const std::size_t end = std::min(url.find_first_of("/?", begin), url.size());
    std::string target(url.substr(end));
    return {
        .server = std::string(url.substr(0, end)),
        .target = target.starts_with('/') ? target : "/" + target,
    };
}

const std::string* ClientReply::field(std::string_view name) const {
    const auto found = std::ranges::find_if(fields, [&](const HeaderField& entry) {
        return equal_names(entry.name, name);
    });
    return found != fields.end() ? &found->value : nullptr;
}

// Writes requests to a connection and reads replies from it.
struct Client::BufferedStream : ClientConnection {
    using ClientConnection::ClientConnection;

    Result<ClientReply> read_reply(bool to_head);
    Result<ClientReply> exchange(const ClientRequest& request);

    bool began = false;  // at least one byte of the reply has arrived
};

Result<ClientReply> Client::BufferedStream::read_reply(bool to_head) {
    FinalReplyParser parser(settings().reply_bytes_max, !to_head);
    began = false;
    while (!parser.is_done()) {
        if (unread.empty() || began) {
            const std::size_t before = unread.size();
            if (Status more = read(); !more) {
                close();
                return refusal(more);
            }
            if (unread.size() == before) {
                parser.consume_end();
                peer_closed();
                if (!parser.is_done()) {
                    close();
                    return refuse(
                        ErrorCode::outcome_unknown,
                        "{} closed the connection before its reply was complete",
                        settings().url
                    );
                }
                break;
            }
        }
        began = true;
        if (const error_code failed = parser.consume(unread)) {
            close();
            return refuse(
                ErrorCode::outcome_unknown,
                "the reply from {} is malformed: {}",
                settings().url,
                failed.message()
            );
        }
    }
    auto& message = parser.message();
    ClientReply reply;
    reply.status = static_cast<int>(message.result_int());
    for (const auto& entry : message) {
        reply.fields.push_back({std::string(entry.name_string()), std::string(entry.value())});
    }
    reply.body = std::move(message.body());
    if (!message.keep_alive()) {
        close();
    }
    return reply;
}

Result<ClientReply> Client::BufferedStream::exchange(const ClientRequest& request) {
    const bool reused = is_connected();
    if (!is_connected()) {
        TRY(connect());
    }
    began = false;
    Status written = write(head_of(request), request.body);
    // Read the reply even if writing failed: a server may refuse a body early, answer and close.
    Result<ClientReply> reply = read_reply(request.method == "HEAD");
    if (!reply && reused && !began && has_time()) {
        close();
        return exchange(request);
    }
    if (!reply && !written) {
        return refusal(written);
    }
    return reply;
}

Client::Client(std::unique_ptr<BufferedStream> wire) : wire_(std::move(wire)) {}
Client::Client(Client&&) noexcept = default;
Client& Client::operator=(Client&&) noexcept = default;
Client::~Client() = default;

const ClientSettings& Client::settings() const {
    return wire_->settings();
}

Result<Client> Client::open(ClientSettings settings) {
    TRY_ASSIGN(auto endpoint, read_url(settings.url));
    return Client(std::make_unique<BufferedStream>(std::move(settings), std::move(endpoint)));
}

Result<ClientReply> Client::send(const ClientRequest& request) {
    wire_->begin();
    return wire_->exchange(request);
}

Result<ClientReply> Client::get(std::string_view target) {
    return send({.method = "GET", .target = std::string(target), .fields = {}, .body = {}});
}

Result<ClientReply> Client::post(
    std::string_view target, std::string_view content_type, std::string body
) {
    return send({
        .method = "POST",
        .target = std::string(target),
        .fields = {{"Content-Type", std::string(content_type)}},
        .body = std::move(body),
    });
}

std::vector<Result<ClientReply>> Client::send_all(std::span<const ClientRequest> requests) {
    std::vector<Result<ClientReply>> replies;
    wire_->begin();
    Status going;
    if (!wire_->is_connected()) {
        going = wire_->connect();
    }
    std::string all;
    for (const ClientRequest& request : requests) {
        all += wire_->head_of(request);
        all += request.body;
    }
    if (going) {
        going = wire_->write(all, {});
    }
    for (const ClientRequest& request : requests) {
        if (going && !wire_->is_connected()) {
            going = refuse(
                ErrorCode::outcome_unknown, "{} closed the connection early", wire_->settings().url
            );
        }
        if (!going) {
            replies.emplace_back(std::unexpected(going.error()));
            continue;
        }
        replies.push_back(wire_->read_reply(request.method == "HEAD"));
        if (!replies.back()) {
            going = std::unexpected(replies.back().error());
        }
    }
    return replies;
}

struct ClientPool::Loop {
    asio::io_context context{1};
    std::list<PooledConnection> connections;
    std::map<std::string, std::vector<PooledConnection*>> idle;  // by URL
};

ClientPool::ClientPool() : loop_(std::make_unique<Loop>()) {}
ClientPool::~ClientPool() = default;

void ClientPool::send(const ClientSettings& server, const ClientRequest& request, Handler done) {
    auto& idle = loop_->idle[server.url];
    if (idle.empty()) {
        idle.push_back(
            &loop_->connections.emplace_back(server, read_url(server.url).value(), &loop_->context)
        );
    }
    PooledConnection* connection = idle.back();
    idle.pop_back();
    connection->send(
        request,
        [&idle, connection, done = std::move(done)](Result<ClientReply> reply) {
            idle.push_back(connection);
            done(std::move(reply));
        }
    );
}

void ClientPool::call_at(steady_clock::time_point time, std::function<void()> call) {
    const auto timer = std::make_shared<asio::steady_timer>(loop_->context, time);
    timer->async_wait([timer, call = std::move(call)](error_code) { call(); });
}

void ClientPool::run() {
    loop_->context.run();
}

}  // namespace tanji::api
