#include "tools/cmd/tanji/import/page/loopback_server.h"

#include "ledger/base/bytes.h"
#include "ledger/base/crypto.h"

#include <array>
#include <cstring>
#include <fstream>
#include <thread>

#include <boost/asio/buffer.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>
#include <netinet/in.h>
#include <poll.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <unistd.h>

namespace tanji::tools {

namespace http = boost::beast::http;

namespace {

constexpr std::uint32_t asking_head_max = 16 * 1024;
constexpr std::uint64_t asked_bytes_max = 1024 * 1024;
constexpr std::size_t name_bytes_max = 240;
constexpr std::size_t piece_bytes = 256 * 1024;
constexpr std::size_t connections_max = 64;
constexpr int tick_ms = 200;
constexpr std::chrono::seconds farewell{5};  // a page that is loaded again is back by then

// The page itself says which script and which style it has.
constexpr std::string_view safelisted_headers =
    "Cache-Control: no-store\r\n"
    "Content-Security-Policy: frame-ancestors 'none'\r\n"
    "Cross-Origin-Opener-Policy: same-origin\r\n"
    "Cross-Origin-Resource-Policy: same-origin\r\n"
    "Referrer-Policy: no-referrer\r\n"
    "X-Content-Type-Options: nosniff\r\n"
    "Connection: close\r\n";

PageReply refusal(int status, std::string_view message) {
    return {.status = status, .body = std::string(message), .type = "text/plain; charset=utf-8"};
}

bool write_all(int connection, std::string_view bytes) {
    while (!bytes.empty()) {
        const ssize_t put = send(connection, bytes.data(), bytes.size(), MSG_NOSIGNAL);
        if (put <= 0) {
            return false;
        }
        bytes.remove_prefix(static_cast<std::size_t>(put));
    }
    return true;
}

int digit_of(char c) {
    constexpr std::string_view digits = "0123456789ABCDEF";
    const std::size_t digit = digits.find(c);
    return digit == std::string_view::npos ? -1 : static_cast<int>(digit);
}

// As encodeURIComponent() writes it. What is not encoded stays.
std::string percent_decoded(std::string_view text) {
    std::string decoded;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const int high = i + 2 < text.size() && text[i] == '%' ? digit_of(text[i + 1]) : -1;
        const int low = high >= 0 ? digit_of(text[i + 2]) : -1;
        decoded += low >= 0 ? static_cast<char>(16 * high + low) : text[i];
        i += low >= 0 ? 2U : 0U;
    }
    return decoded;
}

bool is_file_name(const std::string& name) {
    const bool is_plain = std::ranges::none_of(name, [](char c) {
        return c == '/' || static_cast<unsigned char>(c) < 0x20 || c == 0x7F;
    });
    return is_plain && !name.empty() && name != "." && name != "..";
}

}  // namespace

// The head of a request, and what came with it of the body.
struct LoopbackServer::Incoming {
    http::request_parser<http::empty_body> head;
    std::string rest;

    bool read_head(int connection) {
        head.body_limit(boost::none);
        head.header_limit(asking_head_max);
        std::array<char, 4'096> piece{};
        while (!head.is_header_done()) {
            const ssize_t got = recv(connection, piece.data(), piece.size(), 0);
            if (got <= 0) {
                return false;
            }
            rest.append(piece.data(), static_cast<std::size_t>(got));
            boost::system::error_code failed;
            rest.erase(0, head.put(boost::asio::buffer(rest), failed));
            if (failed && failed != http::error::need_more) {
                return false;
            }
        }
        return true;
    }
    std::string field(std::string_view name) const { return std::string(head.get()[name]); }

    // Calls `take` with each piece of the body. False if the browser went away before its end.
    template <typename Take>
    bool read_body(int connection, const Take& take) {
        std::uint64_t left = head.content_length().value_or(0);
        std::string piece = std::move(rest);
        piece.resize(std::min<std::uint64_t>(piece.size(), left));
        while (true) {
            take(std::string_view(piece));
            left -= piece.size();
            if (left == 0) {
                return true;
            }
            piece.resize(std::min<std::uint64_t>(piece_bytes, left));
            const ssize_t got = recv(connection, piece.data(), piece.size(), 0);
            if (got <= 0) {
                return false;
            }
            piece.resize(static_cast<std::size_t>(got));
        }
    }
};

LoopbackServer::LoopbackServer(std::string_view page, std::filesystem::path uploads, Answer answer)
    : page_(page),
      uploads_(std::move(uploads)),
      answer_(std::move(answer)),
      secret_(to_base64url(random_bytes(16))) {}

LoopbackServer::~LoopbackServer() {
    std::unique_lock lock(mutex_);
    for (const int connection : connections_) {
        shutdown(connection, SHUT_RDWR);  // ends recv
    }
    ended_.wait(lock, [&] { return connections_.empty(); });
    if (signals_ >= 0) {
        pthread_sigmask(SIG_SETMASK, &signals_before_, nullptr);
        close(signals_);
    }
    if (listener_ >= 0) {
        close(listener_);
    }
}

void LoopbackServer::open() {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    auto* const raw = reinterpret_cast<sockaddr*>(&address);
    listener_ = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (listener_ < 0 || bind(listener_, raw, size) != 0 || listen(listener_, SOMAXCONN) != 0 ||
        getsockname(listener_, raw, &size) != 0) {
        fail("cannot listen on 127.0.0.1: {}", std::strerror(errno));
    }
    authority_ = fmt::format("127.0.0.1:{}", ntohs(address.sin_port));
    sigset_t waited{};
    sigemptyset(&waited);
    for (const int signal : {SIGINT, SIGTERM, SIGHUP}) {
        sigaddset(&waited, signal);
    }
    pthread_sigmask(SIG_BLOCK, &waited, &signals_before_);
    signals_ = signalfd(-1, &waited, SFD_CLOEXEC);
}

std::string LoopbackServer::address() const {
    return fmt::format("http://{}/{}/", authority_, secret_);
}

bool LoopbackServer::run() {
    while (!was_left()) {
        std::array<pollfd, 2> waited{
            {{.fd = listener_, .events = POLLIN, .revents = 0},
             {.fd = signals_, .events = POLLIN, .revents = 0}}
        };
        poll(waited.data(), waited.size(), tick_ms);
        signalfd_siginfo signal{};
        if (waited[1].revents != 0 && read(signals_, &signal, sizeof signal) > 0) {
            const std::lock_guard lock(mutex_);
            return answering_ == 0;
        }
        if (waited[0].revents != 0) {
            accept_one();
        }
    }
    return true;
}

bool LoopbackServer::was_left() {
    const std::lock_guard lock(mutex_);
    return left_ && answering_ == 0 && std::chrono::steady_clock::now() - *left_ > farewell;
}

void LoopbackServer::accept_one() {
    const int connection = accept4(listener_, nullptr, nullptr, SOCK_CLOEXEC);
    const std::lock_guard lock(mutex_);
    if (connection < 0 || connections_.size() == connections_max) {
        close(connection);
        return;
    }
    connections_.insert(connection);
    std::thread([this, connection] {
        serve(connection);
        const std::lock_guard ending(mutex_);
        connections_.erase(connection);
        close(connection);
        ended_.notify_all();  // with the lock, because afterwards this object may be gone
    }).detach();
}

void LoopbackServer::serve(int connection) {
    Incoming in;
    if (!in.read_head(connection)) {
        return;
    }
    const PageReply reply = reply_to(connection, in);
    const std::string head = fmt::format(
        "HTTP/1.1 {} -\r\nContent-Type: {}\r\nContent-Length: {}\r\n{}\r\n",
        reply.status,
        reply.type,
        reply.body.size(),
        safelisted_headers
    );
    if (write_all(connection, head)) {
        write_all(connection, reply.body);
    }
}

// A page of another origin reaches this port, too, and its host name may resolve to it.
PageReply LoopbackServer::reply_to(int connection, Incoming& in) {
    const std::string origin = in.field("Origin");
    if (in.field("Host") != authority_ || (!origin.empty() && origin != "http://" + authority_)) {
        return refusal(403, "this page is only for the address that tanji printed");
    }
    const std::string target(in.head.get().target());
    const std::string_view path = std::string_view(target).substr(0, target.find('?'));
    const std::size_t end = path.find('/', 1);
    if (end == std::string_view::npos || !constant_time_equal(path.substr(1, end - 1), secret_)) {
        return refusal(404, "there is nothing here");
    }
    return path.size() == end + 1
               ? PageReply{.body = std::string(page_), .type = "text/html; charset=utf-8"}
               : reply_to_window(connection, in, path.substr(end + 1));
}

PageReply LoopbackServer::reply_to_window(int connection, Incoming& in, std::string_view path) {
    if (!is_the_window(in.field("Tanji-Window"))) {
        return refusal(409, "another window has this page");
    }
    if (path == "open") {
        wait_for_end(connection);
        return {};
    }
    PageRequest request{
        .method = std::string(in.head.get().method_string()),
        .path = percent_decoded(path),
        .body = {},
    };
    {
        const std::lock_guard lock(mutex_);
        ++answering_;
    }
    PageReply reply;
    constexpr std::string_view files = "file/";
    if (request.method == "PUT" && request.path.starts_with(files)) {
        reply = take_file(connection, in, request.path.substr(files.size()));
    } else if (in.head.content_length().value_or(0) > asked_bytes_max) {
        // Closing with unread bytes would reset the connection before the reply is read.
        in.read_body(connection, [](std::string_view) {});
        reply = refusal(413, "the request is too long");
    } else if (in.read_body(connection, [&](std::string_view piece) { request.body += piece; })) {
        reply = answer_(request);
    }
    const std::lock_guard lock(mutex_);
    --answering_;
    return reply;
}

bool LoopbackServer::is_the_window(std::string_view name) {
    const std::lock_guard lock(mutex_);
    if (window_.empty()) {
        window_ = name;
    }
    return !name.empty() && name == window_;
}

// Reads all of the body, also if the disk is full: a browser shows no reply before that.
PageReply LoopbackServer::take_file(int connection, Incoming& in, const std::string& name) const {
    if (!is_file_name(name) || name.size() > name_bytes_max) {
        return refusal(400, "the file needs a shorter name");
    }
    const std::filesystem::path path = uploads_ / name;
    std::ofstream file(path, std::ios::binary | std::ios::trunc);
    const bool is_whole = in.read_body(connection, [&](std::string_view piece) {
        file.write(piece.data(), static_cast<std::streamsize>(piece.size()));
    });
    file.close();
    if (!is_whole || !file) {
        std::error_code ignored;
        std::filesystem::remove(path, ignored);
        return refusal(507, fmt::format("there is no room for this file in {}", uploads_.string()));
    }
    return {};
}

// The page keeps this connection as long as it is open.
void LoopbackServer::wait_for_end(int connection) {
    {
        const std::lock_guard lock(mutex_);
        ++windows_;
        left_.reset();
    }
    const std::string head =
        fmt::format("HTTP/1.1 200 -\r\nContent-Type: text/plain\r\n{}\r\n", safelisted_headers);
    write_all(connection, head);
    char ignored = 0;
    while (recv(connection, &ignored, 1, 0) > 0) {
    }
    const std::lock_guard lock(mutex_);
    if (--windows_ == 0) {
        left_ = std::chrono::steady_clock::now();
    }
}

}  // namespace tanji::tools
