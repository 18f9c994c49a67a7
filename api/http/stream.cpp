#include "api/http/stream.h"

#include <algorithm>
#include <array>

#include <boost/asio/buffer.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>
#include <poll.h>

namespace tanji::api {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;

// `events` are those of poll(2) that count as a disconnect.
void watch_socket(tcp::socket& socket, short events, std::function<void()> on_disconnect) {
    auto on_readable =
        [&socket, events, then = std::move(on_disconnect)](boost::system::error_code failed) {
            pollfd closed{.fd = socket.native_handle(), .events = events, .revents = 0};
            if (!failed && ::poll(&closed, 1, 0) > 0) {
                then();
            }
        };
    socket.async_wait(tcp::socket::wait_read, std::move(on_readable));
}

class Plain : public Stream {
public:
    explicit Plain(tcp::socket socket) : socket_(std::move(socket)) {}

    asio::awaitable<bool> handshake() override {
        boost::system::error_code failed;
        socket_.non_blocking(true, failed);
        co_return !failed;
    }

    asio::awaitable<std::size_t> read(char* into, std::size_t room) override {
        const auto [failed, count] =
            co_await socket_.async_read_some(asio::buffer(into, room), returned);
        co_return failed ? 0 : count;
    }

    // Most replies fit into the socket's buffer, and then need no turn of the event loop.
    asio::awaitable<bool> write(std::string_view first, std::string_view second) override {
        std::array<asio::const_buffer, 2> both = {
            asio::buffer(first.data(), first.size()), asio::buffer(second.data(), second.size())
        };
        boost::system::error_code ignored;  // writing the rest fails too
        const std::size_t sent = socket_.write_some(both, ignored);
        if (sent == first.size() + second.size()) {
            co_return true;
        }
        both[0] += sent;
        both[1] += sent - std::min(sent, first.size());
        const auto [failed, count] = co_await asio::async_write(socket_, both, returned);
        co_return !failed;
    }

    asio::awaitable<void> finish() override {
        boost::system::error_code ignored;
        socket_.shutdown(tcp::socket::shutdown_send, ignored);
        co_return;
    }

    void watch_disconnect(std::function<void()> then) override {
        watch_socket(socket_, POLLRDHUP, std::move(then));
    }

    void cancel() override {
        boost::system::error_code ignored;
        socket_.cancel(ignored);
    }

    void close() override {
        boost::system::error_code ignored;
        socket_.close(ignored);
    }

private:
    tcp::socket socket_;
};

class Tls : public Stream {
public:
    Tls(tcp::socket socket, TlsContext context)
        : context_(std::move(context)),
          stream_(std::move(socket), *context_) {}

    asio::awaitable<bool> handshake() override {
        const auto [failed] =
            co_await stream_.async_handshake(asio::ssl::stream_base::server, returned);
        co_return !failed;
    }

    asio::awaitable<std::size_t> read(char* into, std::size_t room) override {
        const auto [failed, count] =
            co_await stream_.async_read_some(asio::buffer(into, room), returned);
        co_return failed ? 0 : count;
    }

    asio::awaitable<bool> write(std::string_view first, std::string_view second) override {
        // Small parts are joined, so that they share one TLS record.
        std::string joined;
        if (second.size() < 8192) {
            joined.append(first).append(second);
            first = joined;
            second = {};
        }
        const std::array<asio::const_buffer, 2> both = {
            asio::buffer(first.data(), first.size()), asio::buffer(second.data(), second.size())
        };
        const auto [failed, count] = co_await asio::async_write(stream_, both, returned);
        co_return !failed;
    }

    asio::awaitable<void> finish() override {
        static_cast<void>(co_await stream_.async_shutdown(returned));
        boost::system::error_code ignored;
        stream_.next_layer().shutdown(tcp::socket::shutdown_send, ignored);
    }

    void watch_disconnect(std::function<void()> then) override {
        watch_socket(stream_.next_layer(), POLLIN, std::move(then));
    }

    void cancel() override {
        boost::system::error_code ignored;
        stream_.next_layer().cancel(ignored);
    }

    void close() override {
        boost::system::error_code ignored;
        stream_.next_layer().close(ignored);
    }

private:
    TlsContext context_;  // kept alive here, because a reload may replace the server's context
    asio::ssl::stream<tcp::socket> stream_;
};

}  // namespace

std::unique_ptr<Stream> make_plain_stream(tcp::socket socket) {
    return std::make_unique<Plain>(std::move(socket));
}

std::unique_ptr<Stream> make_tls_stream(tcp::socket socket, TlsContext context) {
    return std::make_unique<Tls>(std::move(socket), std::move(context));
}

}  // namespace tanji::api
