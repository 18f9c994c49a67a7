// HTTP/1.1 message framing: finds where a request begins and ends, and parses its head with Beast.
// To prevent request smuggling it is stricter than Beast and the standard, and refuses everything
// that a proxy and this server could read differently (RFC 9112 §2.2, §5, §6, §11.2). It does no
// I/O.

#pragma once

#include "api/http/exchange.h"
#include "ledger/base/result.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::api {

enum class BodyFraming : std::uint8_t { none, length, chunked };

struct Head {
    std::string method;
    std::string target;
    std::vector<Field> fields;  // names in lower case, values without surrounding blanks
    BodyFraming body = BodyFraming::none;
    std::uint64_t content_length = 0;
    bool keep_alive = true;
    bool expects_continue = false;
};

// How much of a head has arrived.
struct HeadScan {
    // length of the complete head with its empty line, or 0 if it is incomplete
    std::size_t bytes = 0;
    bool broken = false;  // the bytes cannot become a valid head
};

// Looks for the end of the head in `raw`. `from` is the number of bytes that were already searched.
HeadScan find_head_end(std::string_view raw, std::size_t from);

// Reads a complete head, including its empty line. Refuses with bad_request, uri_too_long or
// headers_too_large. After a refusal the connection must be closed, because it is unknown where the
// next request begins.
Result<Head> read_head(std::string_view raw, const Limits& limits);

// Text functions for header fields, whose names ignore letter case and whose values may have blanks
// around them.

constexpr std::string_view trim(std::string_view text) {
    const auto first = text.find_first_not_of(" \t");
    if (first == std::string_view::npos) {
        return {};
    }
    return text.substr(first, text.find_last_not_of(" \t") - first + 1);
}

// Changes ASCII letters only, so that the result does not depend on the locale.
inline std::string lower(std::string_view text) {
    std::string made(text);
    for (char& c : made) {
        if (c >= 'A' && c <= 'Z') {
            c = static_cast<char>(c - 'A' + 'a');
        }
    }
    return made;
}

}  // namespace tanji::api
