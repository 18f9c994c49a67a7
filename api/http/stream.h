// One interface for the byte stream of an accepted connection, plain TCP or TLS, as Boost.Asio
// coroutines. It has no buffer and no timeouts; connection.h adds both.

#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/use_awaitable.hpp>

namespace tanji::api {

// Pass this to asynchronous operations in coroutines: errors are then returned and not thrown.
inline constexpr auto returned = boost::asio::as_tuple(boost::asio::use_awaitable);

// Not thread-safe: use it only on its own event loop. Functions never throw. After one has failed
// or was cancelled, only close() may be called.
class Stream {
public:
    virtual ~Stream() = default;

    virtual boost::asio::awaitable<bool> handshake() = 0;
    // Returns the number of bytes read, or 0 if the connection ended, failed or was cancelled.
    virtual boost::asio::awaitable<std::size_t> read(char* into, std::size_t room) = 0;
    // Returns whether everything was written. REQUIRES: the text stays valid until then.
    virtual boost::asio::awaitable<bool> write(std::string_view first, std::string_view second) = 0;
    // Ends the connection in an orderly way, so that the peer knows it has received everything.
    virtual boost::asio::awaitable<void> finish() = 0;
    // Calls `then` if the peer has closed its side when the socket next becomes readable. With TLS
    // any bytes count, because close_notify is encrypted and precedes the FIN. It reads nothing, so
    // other operations may follow. REQUIRES: `then` keeps the stream alive.
    virtual void watch_disconnect(std::function<void()> then) = 0;
    // Cancels the current operation.
    virtual void cancel() = 0;
    virtual void close() = 0;
};

std::unique_ptr<Stream> make_plain_stream(boost::asio::ip::tcp::socket socket);

using TlsContext = std::shared_ptr<boost::asio::ssl::context>;
std::unique_ptr<Stream> make_tls_stream(boost::asio::ip::tcp::socket socket, TlsContext context);

}  // namespace tanji::api
