#include "api/http/framing.h"

#include "ledger/base/text.h"

#include <algorithm>
#include <array>
#include <utility>

#include <boost/asio/buffer.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>

namespace tanji::api {
namespace {

namespace http = boost::beast::http;

constexpr std::size_t method_bytes_max = 16;
constexpr std::size_t length_digits_max = 15;
constexpr unsigned http_1_0 = 10;

// These fields decide what the request means. If one is repeated, a proxy and this server may read
// different values, so the request is refused.
constexpr auto single_fields = std::to_array<std::string_view>({
    "transfer-encoding",
    "content-length",
    "host",
    "expect",
    "content-type",
    "authorization",
    "content-encoding",
    "tanji-signature",
});

// Comes before Beast, which copies each part and has only one limit for all.
Status check_sizes(std::string_view raw, const Limits& limits) {
    const std::string_view line = raw.substr(0, raw.find('\r'));
    const std::size_t method_bytes = line.find(' ');
    if (method_bytes > method_bytes_max) {
        return refuse(ErrorCode::bad_request, "the request does not begin with a method");
    }
    const std::string_view rest = line.substr(method_bytes + 1);
    const std::string_view target = rest.substr(0, rest.find(' '));
    if (target.size() > limits.target_bytes_max) {
        return refuse(
            ErrorCode::uri_too_long,
            "the URI has {} bytes, at most {} are allowed",
            target.size(),
            limits.target_bytes_max
        );
    }
    const auto fields = std::ranges::count(raw, '\n') - 2;  // but the first line and the empty one
    if (std::cmp_greater(fields, limits.header_fields_max)) {
        return refuse(
            ErrorCode::headers_too_large,
            "the request has more than {} header fields",
            limits.header_fields_max
        );
    }
    return {};
}

// The value of the first field of that name, or null.
std::string* find_field(Head& head, std::string_view name) {
    const auto found = std::ranges::find(head.fields, name, &Field::name);
    return found == head.fields.end() ? nullptr : &found->value;
}

// Where the authority of an absolute target begins, or 0.
std::size_t authority_begin(const std::string& target) {
    const std::string start = lower(target.substr(0, 8));
    return start.starts_with("http://") ? 7 : start == "https://" ? 8 : 0;
}

// Proxies may send an absolute target, `http://host/path?query`, and every server has to accept it
// (RFC 9112 §3.2.2). Keeps path and query as the target. Its host replaces the Host field's value.
Status read_target_form(Head& head) {
    std::string& target = head.target;
    if (const std::size_t begin = authority_begin(target); begin > 0) {
        const std::size_t end = std::min(target.find_first_of("/?", begin), target.size());
        if (end == begin) {
            return refuse(ErrorCode::bad_request, "the request target names no host");
        }
        if (std::string* host = find_field(head, "host")) {
            *host = target.substr(begin, end - begin);
        }
        target.erase(0, end);
        if (!target.starts_with('/')) {
            target.insert(0, "/");
        }
    }
    if (target == "*" && head.method == "OPTIONS") {
        target = "/";  // both forms ask about the whole server
    }
    const auto visible = [](char c) { return c > 0x20 && c < 0x7f && c != '#'; };
    if (!target.starts_with('/') || !std::ranges::all_of(target, visible)) {
        return refuse(ErrorCode::bad_request, "the request target is neither a path nor a URL");
    }
    return {};
}

// Beast has refused a length beside `chunked`. But it accepts other codings, and a list of equal
// lengths.
Status read_body_form(Head& head, bool is_http_1_0) {
    if (const std::string* coding = find_field(head, "transfer-encoding")) {
        if (lower(*coding) != "chunked") {
            return refuse(ErrorCode::bad_request, "the only supported transfer coding is chunked");
        }
        if (is_http_1_0) {
            return refuse(ErrorCode::bad_request, "Transfer-Encoding is not allowed in HTTP/1.0");
        }
        head.body = BodyFraming::chunked;
    } else if (const std::string* length = find_field(head, "content-length")) {
        if (length->size() > length_digits_max || !std::ranges::all_of(*length, is_digit)) {
            return refuse(ErrorCode::bad_request, "Content-Length is not a number");
        }
        head.body = head.content_length > 0 ? BodyFraming::length : BodyFraming::none;
    }
    return {};
}

// Only HTTP/1.0 may omit the Host field.
Status check_host(const std::string* host, bool is_http_1_0) {
    if (host == nullptr) {
        return is_http_1_0 ? Status{} : refuse(ErrorCode::bad_request, "the Host field is missing");
    }
    if (host->find_first_of(" \t/@,") != std::string::npos) {
        return refuse(
            ErrorCode::bad_request, "the host must be a name or an address, with an optional port"
        );
    }
    return {};
}

Status read_connection(Head& head, bool is_http_1_0) {
    if (const std::string* expected = find_field(head, "expect");
        expected != nullptr && !is_http_1_0) {
        if (lower(*expected) != "100-continue") {
            return refuse(ErrorCode::bad_request, "the only supported expectation is 100-continue");
        }
        head.expects_continue = head.body != BodyFraming::none;
    }
    // No upgrade happens here, but the client may already send in the new protocol.
    const bool upgrades = find_field(head, "upgrade") || find_field(head, "http2-settings");
    head.keep_alive = head.keep_alive && !is_http_1_0 && !upgrades;
    return {};
}

}  // namespace

HeadScan find_head_end(std::string_view raw, std::size_t from) {
    for (std::size_t i = from; i < raw.size(); ++i) {
        if (raw[i] != '\n' && raw[i] != '\0') {
            continue;
        }
        if (raw[i] == '\0' || i == 0 || raw[i - 1] != '\r') {
            return {.bytes = 0, .broken = true};
        }
        if (i == 1) {
            return {.bytes = 0, .broken = true};  // an empty line instead of a request
        }
        if (i >= 3 && raw[i - 2] == '\n') {
            return {.bytes = i + 1, .broken = false};
        }
    }
    return {};
}

Result<Head> read_head(std::string_view raw, const Limits& limits) {
    TRY(check_sizes(raw, limits));
    http::request_parser<http::empty_body> parser;
    parser.header_limit(static_cast<std::uint32_t>(limits.head_bytes_max));
    parser.body_limit(boost::none);  // each route has its own
    boost::system::error_code failed;
    parser.put(boost::asio::buffer(raw), failed);
    if (failed) {
        return refuse(
            ErrorCode::bad_request, "the request head is malformed: {}", failed.message()
        );
    }
    // Beast would join the lines.
    if (raw.contains("\n ") || raw.contains("\n\t")) {
        return refuse(
            ErrorCode::bad_request,
            "a header field continues on a second line, which is not supported"
        );
    }
    const auto& request = parser.get();
    Head head{.method = request.method_string(), .target = request.target(), .fields = {}};
    head.content_length = parser.content_length().value_or(0);
    head.keep_alive = parser.keep_alive();
    head.fields.reserve(8);
    for (const auto& field : request) {
        head.fields.push_back({lower(field.name_string()), field.value()});
    }
    for (const std::string_view name : single_fields) {
        if (std::ranges::count(head.fields, name, &Field::name) > 1) {
            return refuse(ErrorCode::bad_request, "header field {} is repeated", name);
        }
    }
    const bool is_http_1_0 = request.version() == http_1_0;
    TRY(read_target_form(head));
    TRY(read_body_form(head, is_http_1_0));
    TRY(read_connection(head, is_http_1_0));
    TRY(check_host(find_field(head, "host"), is_http_1_0));
    return head;
}

}  // namespace tanji::api
