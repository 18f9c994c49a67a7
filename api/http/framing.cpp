#include "api/http/framing.h"

#include "ledger/base/text.h"

#include <algorithm>
#include <cassert>
#include <charconv>

namespace tanji::api {
namespace {

bool is_token_character(char c) {
    constexpr std::string_view marks = "!#$%&'*+-.^_`|~";
    return is_alphanumeric(c) || marks.contains(c);
}

bool is_token(std::string_view text) {
    return !text.empty() && std::ranges::all_of(text, is_token_character);
}

// RFC 9110 §5.5: visible characters, blanks, tabs, and bytes above 127.
bool is_value_character(char c) {
    const auto byte = static_cast<unsigned char>(c);
    return byte == '\t' || (byte >= 0x20 && byte != 0x7f);
}

// Removes the next line and returns it without its CRLF. REQUIRES: `rest` contains a CRLF.
std::string_view take_line(std::string_view& rest) {
    const auto end = rest.find("\r\n");
    const std::string_view line = rest.substr(0, end);
    rest.remove_prefix(end + 2);
    return line;
}

// The parts of the request line that do not go into Head.
struct RequestLine {
    std::string authority;  // the host of an absolute target, otherwise empty
    bool is_http_1_0 = false;
};

// Where the authority of an absolute target begins, or 0.
std::size_t authority_begin(const std::string& target) {
    const std::string start = lower(target.substr(0, 8));
    return start.starts_with("http://") ? 7 : start == "https://" ? 8 : 0;
}

// Proxies may send an absolute target, `http://host/path?query`, and every server has to accept it
// (RFC 9112 §3.2.2). Keeps path and query as the target, and stores the host separately.
Status read_target_form(Head& head, RequestLine& read) {
    std::string& target = head.target;
    if (const std::size_t begin = authority_begin(target); begin > 0) {
        const std::size_t end = std::min(target.find_first_of("/?", begin), target.size());
        read.authority = target.substr(begin, end - begin);
        target.erase(0, end);
        if (read.authority.empty()) {
            return refuse(ErrorCode::bad_request, "the request target names no host");
        }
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

// All versions 1.x are accepted. The reply is HTTP/1.1, which every 1.x client has to understand
// (RFC 9110 §2.5).
Status read_version(std::string_view version, RequestLine& read) {
    const bool known = version.size() == 8 && version.starts_with("HTTP/1.") &&
                       version.back() >= '0' && version.back() <= '9';
    if (!known) {
        return refuse(ErrorCode::bad_request, "only HTTP/1.1 and HTTP/1.0 are supported");
    }
    read.is_http_1_0 = version.back() == '0';
    return {};
}

Result<RequestLine> read_request_line(std::string_view line, const Limits& limits, Head& head) {
    const auto first = line.find(' ');
    const auto second = first == std::string_view::npos ? first : line.find(' ', first + 1);
    if (second == std::string_view::npos || line.find(' ', second + 1) != std::string_view::npos) {
        return refuse(ErrorCode::bad_request, "the request line does not have three parts");
    }
    head.method = line.substr(0, first);
    head.target = line.substr(first + 1, second - first - 1);
    const std::string_view version = line.substr(second + 1);
    if (!is_token(head.method) || head.method.size() > 16) {
        return refuse(ErrorCode::bad_request, "the method is too long or has invalid characters");
    }
    if (head.target.size() > limits.target_bytes_max) {
        return refuse(
            ErrorCode::uri_too_long,
            "the URI has {} bytes, at most {} are allowed",
            head.target.size(),
            limits.target_bytes_max
        );
    }
    RequestLine read;
    TRY(read_target_form(head, read));
    TRY(read_version(version, read));
    return read;
}

Status read_field(std::string_view line, Head& head) {
    const auto colon = line.find(':');
    if (line.starts_with(' ') || line.starts_with('\t')) {
        return refuse(
            ErrorCode::bad_request,
            "a header field continues on a second line, which is not supported"
        );
    }
    if (colon == std::string_view::npos || !is_token(line.substr(0, colon))) {
        return refuse(ErrorCode::bad_request, "a header field does not have a valid name");
    }
    const std::string_view value = trim(line.substr(colon + 1));
    if (!std::ranges::all_of(value, [](char c) { return is_value_character(c); })) {
        return refuse(ErrorCode::bad_request, "a header field contains a control character");
    }
    head.fields.push_back({lower(line.substr(0, colon)), std::string(value)});
    return {};
}

// The field of that name, or null if there is none. Refuses if there are several.
Result<const std::string*> only(const Head& head, std::string_view name) {
    const std::string* found = nullptr;
    for (const Field& field : head.fields) {
        if (field.name != name) {
            continue;
        }
        if (found != nullptr) {
            return refuse(ErrorCode::bad_request, "header field {} is repeated", name);
        }
        found = &field.value;
    }
    return found;
}

Status read_body_form(Head& head, const RequestLine& line) {
    Result<const std::string*> coding = only(head, "transfer-encoding");
    Result<const std::string*> length = only(head, "content-length");
    TRY(coding);
    TRY(length);
    if (*coding != nullptr) {
        if (*length != nullptr) {
            return refuse(
                ErrorCode::bad_request,
                "Transfer-Encoding and Content-Length must not be used together"
            );
        }
        if (lower(**coding) != "chunked") {
            return refuse(ErrorCode::bad_request, "the only supported transfer coding is chunked");
        }
        if (line.is_http_1_0) {
            return refuse(ErrorCode::bad_request, "Transfer-Encoding is not allowed in HTTP/1.0");
        }
        head.body = BodyFraming::chunked;
    } else if (*length != nullptr) {
        const std::string& text = **length;
        if (text.empty() || text.size() > 15 || !std::ranges::all_of(text, is_digit)) {
            return refuse(ErrorCode::bad_request, "Content-Length is not a number");
        }
        std::from_chars(text.data(), text.data() + text.size(), head.content_length);
        head.body = head.content_length > 0 ? BodyFraming::length : BodyFraming::none;
    }
    return {};
}

// Only HTTP/1.0 may omit the Host field. The host of an absolute target replaces its value.
Status read_host(Head& head, const RequestLine& line) {
    const auto host = std::ranges::find(head.fields, "host", &Field::name);
    if (host == head.fields.end()) {
        return line.is_http_1_0 ? Status{}
                                : refuse(ErrorCode::bad_request, "the Host field is missing");
    }
    if (!line.authority.empty()) {
        host->value = line.authority;
    }
    if (host->value.find_first_of(" \t/@,") != std::string::npos) {
        return refuse(
            ErrorCode::bad_request, "the host must be a name or an address, with an optional port"
        );
    }
    return {};
}

Status read_connection(Head& head, const RequestLine& line) {
    // These fields decide what the request means. If one is repeated, a proxy and this server may
    // read different values, so the request is refused.
    for (const std::string_view name :
         {"host", "expect", "content-type", "authorization", "content-encoding", "tanji-signature"
         }) {
        TRY_ASSIGN(auto field, only(head, name));
        if (name == "expect" && field != nullptr && !line.is_http_1_0) {
            if (lower(*field) != "100-continue") {
                return refuse(
                    ErrorCode::bad_request, "the only supported expectation is 100-continue"
                );
            }
            head.expects_continue = head.body != BodyFraming::none;
        }
    }
    head.keep_alive = !line.is_http_1_0;
    for (const Field& field : head.fields) {
        if (field.name == "connection" && lower(field.value).contains("close")) {
            head.keep_alive = false;
        }
        if (field.name == "upgrade" || field.name == "http2-settings") {
            // no upgrade happens here, but the client may already send in the new protocol
            head.keep_alive = false;
        }
    }
    return read_host(head, line);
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
    const HeadScan end = find_head_end(raw, 0);
    if (end.broken || end.bytes != raw.size()) {
        return refuse(
            ErrorCode::bad_request, "the request head is incomplete, or contains a bare LF or a NUL"
        );
    }
    Head head;
    head.fields.reserve(8);
    std::string_view rest = raw;
    TRY_ASSIGN(auto line, read_request_line(take_line(rest), limits, head));
    for (std::string_view text = take_line(rest); !text.empty(); text = take_line(rest)) {
        if (head.fields.size() == limits.header_fields_max) {
            return refuse(
                ErrorCode::headers_too_large,
                "the request has more than {} header fields",
                limits.header_fields_max
            );
        }
        TRY(read_field(text, head));
    }
    TRY(read_body_form(head, line));
    TRY(read_connection(head, line));
    return head;
}

}  // namespace tanji::api
