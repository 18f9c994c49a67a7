#include "node/net/dialer.h"

#include <charconv>
#include <exception>

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/use_awaitable.hpp>

namespace tanji::node {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr std::size_t batch_bytes = 256U << 10U;

}  // namespace

Dialer::Dialer(
    asio::io_context& io,
    std::shared_ptr<Tls> tls,
    ConnectionTable& connections,
    PeerNode node,
    Lane lane,
    std::shared_ptr<Outbox> outbox
)
    : io_(io),
      tls_(std::move(tls)),
      connections_(connections),
      node_(std::move(node)),
      lane_(lane),
      outbox_(std::move(outbox)),
      resolver_(io),
      wake_(io),
      resume_(io) {}

void Dialer::start() {
    asio::co_spawn(io_, [self = shared_from_this()] { return self->run(); }, asio::detached);
}

void Dialer::nudge() {
    if (interruptible_) {
        resume_.cancel();
    }
}

void Dialer::stop() {
    stopped_ = true;
    outbox_->close();
    resolver_.cancel();
    resume_.cancel();
    wake_.cancel();
    for (const auto& connection : {connection_, asking_}) {
        if (connection) {
            connection->close();
        }
    }
}

asio::awaitable<void> Dialer::run() {
    while (!stopped_) {
        up_since_ = steady_clock::time_point::max();
        try {
            co_await talk();
        } catch (const std::exception& unexpected) {  // out of memory or file descriptors
            if (connection_) {
                connection_->fail({.code = {}, .message = unexpected.what()});
            }
        }
        finish();
        if (stopped_) {
            break;
        }
        resume_.expires_after(pause());
        const auto woken = co_await resume_.async_wait(returned);
        static_cast<void>(woken);
        interruptible_ = false;
    }
}

void Dialer::finish() {
    outbox_->close();
    if (connection_) {
        connection_->close();
        if (!stopped_) {
            connections_.report(node_.node, connection_->address(), connection_->fault());
        }
        connections_.down(node_.node, *connection_);
    }
}

milliseconds Dialer::pause() {
    const auto now = steady_clock::now();
    const auto lasted = now > up_since_ ? std::chrono::duration_cast<milliseconds>(now - up_since_)
                                        : milliseconds(0);
    const Fault fault = connection_ ? connection_->fault() : Fault{};
    connection_.reset();
    const bool violated = !fault.code.empty();
    interruptible_ = !fault.code.starts_with("frame_");
    return violated ? backoff_.after_violation(lasted) : backoff_.after_failure(lasted);
}

asio::awaitable<void> Dialer::talk() {
    Endpoints endpoints = co_await look_up();
    if (endpoints.empty() || stopped_) {
        co_return;
    }
    const auto connection = std::make_shared<Connection>(io_.get_executor(), Side::dialled, tls_);
    connection_ = connection;
    connection->allow(handshake_ms);
    const bool connected = co_await connection->connect(endpoints);
    if (!connected) {
        co_return;
    }
    const bool secured = co_await connection->secure();
    if (!secured) {
        if (lane_ == Lane::control && connection->fault().code == "unknown_key") {
            co_await ask_for_successor(std::move(endpoints));
        }
        co_return;
    }
    const std::optional<Hello> answer = co_await greet();
    if (!answer) {
        // After a fork, the successor's nodes keep their keys.
        if (lane_ == Lane::control && connection->fault().code == "wrong_ledger") {
            co_await ask_for_successor(std::move(endpoints));
        }
        co_return;
    }
    connection->settle();
    open_outbox();  // before up(), because its listeners may send at once
    if (!connections_.up(Side::dialled, connection, *answer)) {
        co_return;
    }
    up_since_ = steady_clock::now();
    asio::co_spawn(
        io_,
        [self = shared_from_this(), connection] { return self->watch(connection); },
        asio::detached
    );
    co_await send_all(*negotiate_protocol(connections_.own_hello(lane_), *answer));
}

asio::awaitable<Dialer::Endpoints> Dialer::look_up() {
    Endpoints endpoints;
    const auto colon = node_.address.rfind(':');
    if (colon == std::string::npos) {
        co_return endpoints;
    }
    std::string host = node_.address.substr(0, colon);
    const std::string service = node_.address.substr(colon + 1);
    if (host.size() > 2 && host.front() == '[' && host.back() == ']') {
        host = host.substr(1, host.size() - 2);
    }
    std::uint16_t port = 0;
    const auto read = std::from_chars(service.data(), service.data() + service.size(), port);
    boost::system::error_code no_literal;
    const auto literal = asio::ip::make_address(host, no_literal);
    if (read.ec != std::errc() || port == 0) {
        co_return endpoints;
    }
    if (!no_literal) {
        endpoints.emplace_back(literal, port);
        co_return endpoints;
    }
    const auto [failed, found] = co_await resolver_.async_resolve(host, service, returned);
    if (!failed) {
        for (const auto& each : found) {
            endpoints.push_back(each.endpoint());
        }
    }
    co_return endpoints;
}

asio::awaitable<std::optional<Hello>> Dialer::greet() {
    const auto connection = connection_;
    const auto hello = std::make_shared<const Bytes>(encode_frame(connections_.own_hello(lane_)));
    const bool said = co_await connection->write(hello);
    if (!said) {
        co_return std::nullopt;
    }
    const std::optional<Frame> frame = co_await connection->read(Lane::greeting);
    if (!frame) {
        co_return std::nullopt;
    }
    if (const auto refused = decode_refused(frame->body);
        refused && frame->type == static_cast<std::uint8_t>(FrameType::refused)) {
        connection->fail({.code = refused->code, .message = refused->message, .by_peer = true});
        co_return std::nullopt;
    }
    std::optional<Hello> answer = decode_hello(frame->body);
    if (!answer || answer->lane != lane_) {
        connection->fail(
            {.code = "frame_malformed", .message = "the greeting is missing or invalid"}
        );
        co_return std::nullopt;
    }
    std::optional<Refused> no;
    if (connection->holder().node != node_.node) {
        no = Refused{"wrong_node", "another node was expected at this address"};
    } else {
        no = connections_.judge(*answer, *connection);
    }
    if (no) {
        co_await connection->refuse(*no);
        co_await connection->linger();
        connection->fail({.code = no->code, .message = no->message});
        co_return std::nullopt;
    }
    co_return answer;
}

asio::awaitable<void> Dialer::ask_for_successor(Endpoints endpoints) {
    const auto connection = std::make_shared<Connection>(io_.get_executor(), Side::asking, tls_);
    asking_ = connection;
    connection->allow(handshake_ms);
    const bool connected = co_await connection->connect(std::move(endpoints));
    if (!connected) {
        co_return;
    }
    const bool secured = co_await connection->secure();
    if (!secured) {
        co_return;
    }
    std::optional<Bytes> file = co_await connection->read_file(successor_file_max);
    if (file && !stopped_) {
        connections_.on_successor_file(std::move(*file));
    }
}

void Dialer::open_outbox() {
    outbox_->open([weak = weak_from_this(), &io = io_] {
        asio::post(io, [weak] {
            if (const auto self = weak.lock()) {
                self->wake_.cancel();
            }
        });
    });
}

asio::awaitable<void> Dialer::send_all(std::uint16_t protocol) {
    const auto connection = connection_;
    while (connection->is_open() && !stopped_) {
        std::vector<PeerMessage> batch = outbox_->take(batch_bytes);
        if (batch.empty()) {
            wake_.expires_at(steady_clock::time_point::max());
            const auto woken = co_await wake_.async_wait(returned);
            static_cast<void>(woken);
            continue;
        }
        auto bytes = std::make_shared<Bytes>();
        for (PeerMessage& message : batch) {
            if (!adapt_to_protocol(message, protocol)) {
                continue;
            }
            auto frame = encode_frame(std::move(message));
            if (frame) {
                bytes->append(*frame);
            } else {
                outbox_->drop();
            }
        }
        const bool sent = co_await connection->write(bytes);
        if (!sent) {
            break;
        }
    }
}

asio::awaitable<void> Dialer::watch(std::shared_ptr<Connection> connection) {
    const std::optional<Frame> frame = co_await connection->read(Lane::greeting);
    const auto refused = frame ? decode_refused(frame->body) : std::nullopt;
    if (refused && frame->type == static_cast<std::uint8_t>(FrameType::refused)) {
        connection->fail({.code = refused->code, .message = refused->message, .by_peer = true});
    } else if (frame) {
        connection->fail({.code = "frame_unknown", .message = "a frame that is not allowed here"});
    }
    connection->close();
    wake_.cancel();
}

void Outbox::put(PeerMessage message, std::size_t weight) {
    std::function<void()> wake;
    {
        const std::scoped_lock lock(mutex_);
        if (!open_ || bytes_ + weight > bytes_max_) {
            ++dropped_;
            return;
        }
        if (waiting_.empty()) {
            wake = wake_;
        }
        waiting_.emplace_back(std::move(message), weight);
        bytes_ += weight;
    }
    if (wake) {
        wake();
    }
}

void Outbox::drop() {
    const std::scoped_lock lock(mutex_);
    ++dropped_;
}

void Outbox::open(std::function<void()> wake) {
    const std::scoped_lock lock(mutex_);
    open_ = true;
    wake_ = std::move(wake);
}

void Outbox::close() {
    std::deque<std::pair<PeerMessage, std::size_t>> gone;  // freed after the lock is released
    const std::scoped_lock lock(mutex_);
    open_ = false;
    wake_ = nullptr;
    dropped_ += waiting_.size();
    bytes_ = 0;
    gone.swap(waiting_);
}

std::vector<PeerMessage> Outbox::take(std::size_t weight) {
    std::vector<PeerMessage> taken;
    const std::scoped_lock lock(mutex_);
    std::size_t sum = 0;
    while (!waiting_.empty() && (taken.empty() || sum + waiting_.front().second <= weight)) {
        sum += waiting_.front().second;
        taken.push_back(std::move(waiting_.front().first));
        waiting_.pop_front();
    }
    bytes_ -= sum;
    return taken;
}

Outbox::Figures Outbox::figures() const {
    const std::scoped_lock lock(mutex_);
    return {.open = open_, .queued_bytes = bytes_, .dropped = dropped_};
}

}  // namespace tanji::node
