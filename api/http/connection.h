// Buffered reading and writing on one connection, with a deadline for each operation. A request
// head is read within limits on its size and time, and an idle connection times out, so a slow
// client (Slowloris) cannot hold a connection or memory for long.

#pragma once

#include "api/http/exchange.h"
#include "api/http/stream.h"
#include "ledger/base/result.h"

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/steady_timer.hpp>

namespace tanji::api {

// A stream with a buffer for received bytes, and one deadline for the current operation. Not
// thread-safe: use it only on its own event loop.
class BufferedStream : public std::enable_shared_from_this<BufferedStream> {
public:
    BufferedStream(const boost::asio::any_io_executor& executor, std::unique_ptr<Stream> stream);

    // Sets the deadline: an operation that is still running in `ms` milliseconds is cancelled.
    void allow(std::uint32_t ms);
    // Whether the deadline has passed and cancelled an operation.
    bool expired() const { return expired_; }

    boost::asio::awaitable<bool> handshake(std::uint32_t ms);

    std::string_view unread() const { return {data_.data() + begin_, end_ - begin_}; }
    void take(std::size_t count);
    // Reads more bytes into the buffer, which then holds at most `bytes_max`. Returns false if none
    // came.
    boost::asio::awaitable<bool> read_more(std::size_t bytes_max);
    boost::asio::awaitable<bool> write(std::string_view first, std::string_view second);

    // Ends the connection in an orderly way. Further calls do nothing.
    boost::asio::awaitable<void> finish(std::uint32_t ms);
    // Reads some bytes and drops them. Returns false if the peer has closed the connection or the
    // read was cancelled.
    boost::asio::awaitable<bool> discard_input();
    // Reads and drops bytes until the peer closes the connection, the deadline passes, or
    // `bytes_max` bytes came.
    boost::asio::awaitable<void> drop(std::size_t bytes_max);

    // Like Stream::watch_disconnect(), until the deadline.
    void watch_disconnect(std::function<void()> then) {
        stream_->watch_disconnect([self = shared_from_this(), then = std::move(then)] { then(); });
    }

    void cancel() { stream_->cancel(); }
    void close() { stream_->close(); }
    // Closes the connection and stops the timer.
    void stop();

private:
    void arm();

    std::unique_ptr<Stream> stream_;
    boost::asio::steady_timer timer_;
    std::chrono::steady_clock::time_point deadline_ = std::chrono::steady_clock::time_point::max();
    std::chrono::steady_clock::time_point armed_ = std::chrono::steady_clock::time_point::max();
    bool expired_ = false;
    bool stopped_ = false;
    bool finished_ = false;
    std::string data_;
    std::size_t begin_ = 0;
    std::size_t end_ = 0;
};

// The length of the head at the start of the unread bytes. 0 if none came; then `refused` may say
// why.
struct IncomingHead {
    std::size_t bytes = 0;
    std::optional<Error> refused;
};

// Reads until a complete head has arrived, with limits on its size and time. While no byte of it
// has arrived, `idle_since` is the steady time at which the wait began, otherwise 0.
boost::asio::awaitable<IncomingHead> read_head_bytes(
    BufferedStream& wire, const Limits& limits, std::atomic<std::int64_t>& idle_since
);

}  // namespace tanji::api
