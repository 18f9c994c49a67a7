#include "node/net/listener.h"

#include <exception>
#include <utility>

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <fmt/format.h>

namespace tanji::node {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using std::chrono::milliseconds;

constexpr milliseconds offer_again{5};
constexpr milliseconds accept_again{100};

}  // namespace

Listener::Listener(asio::io_context& io, std::shared_ptr<Tls> tls, ConnectionTable& connections)
    : io_(io),
      tls_(std::move(tls)),
      connections_(connections),
      acceptor_(io),
      pause_(io) {}

Status Listener::listen(const std::string& address) {
    const auto colon = address.rfind(':');
    std::string host = colon == std::string::npos ? "" : address.substr(0, colon);
    if (host.size() > 2 && host.front() == '[' && host.back() == ']') {
        host = host.substr(1, host.size() - 2);
    }
    boost::system::error_code failed = asio::error::invalid_argument;
    if (!host.empty()) {
        tcp::resolver resolver(io_);
        const auto endpoints =
            resolver.resolve(host, address.substr(colon + 1), tcp::resolver::passive, failed);
        if (!failed && !endpoints.empty()) {
            const tcp::endpoint bind_address = endpoints.begin()->endpoint();
            acceptor_.open(bind_address.protocol(), failed);
            if (!failed) {
                acceptor_.set_option(tcp::acceptor::reuse_address(true), failed);
                acceptor_.bind(bind_address, failed);
            }
            if (!failed) {
                acceptor_.listen(asio::socket_base::max_listen_connections, failed);
            }
        }
    }
    if (failed) {
        return refuse(
            ErrorCode::bad_request, "cannot listen for peers at {}: {}", address, failed.message()
        );
    }
    port_ = acceptor_.local_endpoint(failed).port();
    return {};
}

void Listener::start() {
    asio::co_spawn(io_, [self = shared_from_this()] { return self->accept_all(); }, asio::detached);
}

void Listener::stop() {
    stopped_ = true;
    boost::system::error_code ignored;
    acceptor_.close(ignored);
    pause_.cancel();
    for (const auto& connection : greetings_) {
        connection->close();
    }
}

asio::awaitable<void> Listener::accept_all() {
    while (!stopped_) {
        auto [failed, socket] = co_await acceptor_.async_accept(returned);
        if (stopped_) {
            break;
        }
        if (failed) {  // too many open files, or the peer has already closed
            pause_.expires_after(accept_again);
            const auto paused = co_await pause_.async_wait(returned);
            static_cast<void>(paused);
            continue;
        }
        make_room();
        try {
            auto connection = std::make_shared<Connection>(std::move(socket), tls_);
            greetings_.push_back(connection);
            asio::co_spawn(
                io_,
                [self = shared_from_this(), connection] { return self->serve(connection); },
                [self = shared_from_this(), connection](std::exception_ptr) {
                    self->forget(*connection);
                    connection->close();
                }
            );
        } catch (const std::exception&) {  // out of memory: this connection is closed
            continue;
        }
    }
}

// Closes the oldest connection that has not finished its handshake. So a peer that opens many
// silent connections cannot keep the others out.
void Listener::make_room() {
    if (greetings_.size() >= greetings_max) {
        greetings_.front()->close();
        greetings_.pop_front();
    }
}

void Listener::forget(const Connection& connection) {
    greetings_.remove_if([&](const auto& one) { return one.get() == &connection; });
}

asio::awaitable<void> Listener::serve(std::shared_ptr<Connection> connection) {
    connection->allow(handshake_ms);
    const std::optional<Hello> theirs = co_await greet(connection);
    forget(*connection);
    if (theirs) {
        connection->settle();
        if (connections_.up(Side::accepted, connection, *theirs)) {
            co_await receive(connection, *theirs);
        }
    }
    const consensus::NodeId node = connection->holder().node;
    if (!stopped_) {
        connections_.report(node, connection->address(), connection->fault());
    }
    connections_.down(node, *connection);
    co_await connection->linger();
}

asio::awaitable<std::optional<Hello>> Listener::greet(std::shared_ptr<Connection> connection) {
    const bool secured = co_await connection->secure();
    if (!secured) {
        if (connection->asks_for_successor()) {
            co_await connection->write_file(connections_.successor_file());
        }
        co_return std::nullopt;
    }
    const std::optional<Frame> frame = co_await connection->read(Lane::greeting);
    std::optional<Hello> theirs;
    if (frame && frame->type == static_cast<std::uint8_t>(FrameType::hello)) {
        theirs = decode_hello(frame->body);
    }
    if (!theirs) {
        const bool gone = !frame && connection->fault().code.empty();
        if (!gone) {
            connections_.ban_peer(connection->holder().node);
            connection->fail(
                {.code = "frame_malformed", .message = "the greeting is missing or invalid"}
            );
        }
        co_return std::nullopt;
    }
    std::optional<Refused> no = connections_.judge(*theirs, *connection);
    if (no) {
        connection->blame({.code = no->code, .message = no->message});
        co_await connection->refuse(*no);
        co_return std::nullopt;
    }
    const auto answer =
        std::make_shared<const Bytes>(encode_frame(connections_.answer_to(*theirs)));
    const bool said = co_await connection->write(answer);
    if (!said) {
        co_return std::nullopt;
    }
    co_return theirs;
}

asio::awaitable<void> Listener::receive(std::shared_ptr<Connection> connection, Hello theirs) {
    for (;;) {
        std::optional<Frame> frame = co_await connection->read(theirs.lane);
        if (!connections_.counts(theirs.node, *connection)) {
            co_return;
        }
        if (frame && frame->type == static_cast<std::uint8_t>(FrameType::refused)) {
            const auto refused = decode_refused(frame->body);
            if (refused) {
                connection->fail(
                    {.code = refused->code, .message = refused->message, .by_peer = true}
                );
                co_return;
            }
        }
        auto message = frame ? decode_message(frame->type, frame->body) : std::nullopt;
        if (!message) {
            if (frame) {
                connection->blame(
                    {.code = "frame_malformed",
                     .message = fmt::format("the body of type {} is invalid", frame->type)}
                );
            }
            co_await dismiss_for_fault(connection, theirs.node);
            co_return;
        }
        const auto held = std::make_shared<PeerMessage>(std::move(*message));
        const bool taken = co_await hand_over(connection, theirs.incarnation, held);
        if (!taken) {
            co_return;
        }
    }
}

asio::awaitable<void> Listener::dismiss_for_fault(
    std::shared_ptr<Connection> connection, consensus::NodeId node
) {
    const Fault fault = connection->fault();
    if (!fault.code.empty() && !fault.by_peer) {
        connections_.ban_peer(node);
        const Refused word{.code = fault.code, .message = fault.message};
        co_await connection->refuse(word);
    }
}

asio::awaitable<bool> Listener::hand_over(
    std::shared_ptr<Connection> connection,
    consensus::Incarnation incarnation,
    std::shared_ptr<PeerMessage> message
) {
    const consensus::NodeId node = connection->holder().node;
    asio::steady_timer pause(io_);
    while (connections_.counts(node, *connection) && !stopped_) {
        if (connections_.deliver(node, incarnation, *message)) {
            co_return true;
        }
        pause.expires_after(offer_again);
        const auto paused = co_await pause.async_wait(returned);
        static_cast<void>(paused);
    }
    co_return false;
}

void Listener::dismiss(const std::shared_ptr<Connection>& connection, Refused refused) {
    asio::co_spawn(
        io_,
        [connection, refused = std::move(refused)] { return connection->refuse(refused); },
        asio::detached
    );
}

}  // namespace tanji::node
