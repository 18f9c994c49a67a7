#include "api/http/connection.h"

#include "api/http/framing.h"

#include <algorithm>

namespace tanji::api {

namespace asio = boost::asio;
using std::chrono::milliseconds;
using std::chrono::steady_clock;

namespace {

constexpr std::size_t drop_bytes = 16 * 1024;

template <typename... Arguments>
IncomingHead refused(
    ErrorCode code, fmt::format_string<Arguments...> detail, Arguments&&... arguments
) {
    return {
        .bytes = 0,
        .refused = refuse(code, detail, std::forward<Arguments>(arguments)...).error(),
    };
}

}  // namespace

BufferedStream::BufferedStream(
    const asio::any_io_executor& executor, std::unique_ptr<Stream> stream
)
    : stream_(std::move(stream)),
      timer_(executor) {}

// One timer serves all deadlines. It is set anew only if the new deadline is earlier, which is
// rare. Otherwise it fires once too early and then waits for the rest.
void BufferedStream::allow(std::uint32_t ms) {
    deadline_ = steady_clock::now() + milliseconds(ms);
    expired_ = false;
    if (deadline_ < armed_) {
        arm();
    }
}

void BufferedStream::arm() {
    armed_ = deadline_;
    timer_.expires_at(armed_);
    timer_.async_wait([self = shared_from_this()](boost::system::error_code aborted) {
        if (aborted || self->stopped_) {
            return;
        }
        if (steady_clock::now() < self->deadline_) {
            self->arm();
            return;
        }
        self->armed_ = steady_clock::time_point::max();
        self->expired_ = true;
        self->stream_->cancel();
    });
}

asio::awaitable<bool> BufferedStream::handshake(std::uint32_t ms) {
    allow(ms);
    co_return co_await stream_->handshake();
}

void BufferedStream::take(std::size_t count) {
    begin_ += count;
    if (begin_ == end_) {
        begin_ = end_ = 0;
    }
}

asio::awaitable<bool> BufferedStream::read_more(std::size_t bytes_max) {
    if (data_.size() < bytes_max) {
        data_.resize(bytes_max);
    }
    if (begin_ > 0) {
        std::copy(data_.data() + begin_, data_.data() + end_, data_.data());
        end_ -= begin_;
        begin_ = 0;
    }
    if (end_ == data_.size()) {
        co_return false;
    }
    const std::size_t count = co_await stream_->read(data_.data() + end_, data_.size() - end_);
    end_ += count;
    co_return count > 0;
}

asio::awaitable<bool> BufferedStream::write(std::string_view first, std::string_view second) {
    return stream_->write(first, second);
}

asio::awaitable<void> BufferedStream::finish(std::uint32_t ms) {
    allow(ms);
    if (!finished_) {
        finished_ = true;
        co_await stream_->finish();
    }
}

asio::awaitable<bool> BufferedStream::discard_input() {
    take(unread().size());
    co_return co_await read_more(drop_bytes);
}

asio::awaitable<void> BufferedStream::drop(std::size_t bytes_max) {
    std::size_t dropped = 0;
    while (dropped < bytes_max && !expired_) {
        const bool came = co_await discard_input();
        if (!came) {
            break;
        }
        dropped += unread().size();
    }
}

void BufferedStream::stop() {
    timer_.cancel();
    stopped_ = true;
    stream_->close();
}

boost::asio::awaitable<IncomingHead> read_head_bytes(
    BufferedStream& wire, const Limits& limits, std::atomic<std::int64_t>& idle_since
) {
    std::size_t seen = 0;
    bool timed = false;
    bool skipped = false;
    for (;;) {
        // Some clients send an extra empty line after a body (RFC 9112 §2.2). Skip it.
        if (!skipped && wire.unread().starts_with("\r\n")) {
            wire.take(2);
            skipped = true;
            timed = false;
            seen = 0;
        }
        const std::string_view raw = wire.unread();
        if (raw.empty() && idle_since == 0) {
            wire.allow(limits.idle_ms);
            idle_since = steady_ms();
        }
        const HeadScan end = find_head_end(raw, seen);
        if (end.broken) {
            co_return refused(
                ErrorCode::bad_request,
                "the request head contains a bare LF, a NUL or an empty line"
            );
        }
        if (end.bytes > 0 && end.bytes <= limits.head_bytes_max) {
            idle_since = 0;
            co_return IncomingHead{.bytes = end.bytes, .refused = {}};
        }
        if (raw.size() >= limits.head_bytes_max) {
            const bool in_line = !raw.contains('\n');
            co_return refused(
                in_line ? ErrorCode::uri_too_long : ErrorCode::headers_too_large,
                "the request head has more than {} bytes",
                limits.head_bytes_max
            );
        }
        if (!raw.empty() && !timed) {
            idle_since = 0;
            wire.allow(limits.head_ms);
            timed = true;
        }
        seen = raw.size();
        const bool came = co_await wire.read_more(limits.head_bytes_max);
        if (!came) {
            idle_since = 0;
            if (wire.expired() && seen > 0) {
                co_return refused(
                    ErrorCode::request_timeout, "the request head arrived too slowly"
                );
            }
            co_return IncomingHead{};
        }
    }
}

}  // namespace tanji::api
