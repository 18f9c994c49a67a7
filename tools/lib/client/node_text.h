// Text that a node has worded, such as the detail of a refusal. With control characters, a
// dishonest node could erase an error from a terminal, and print a sale in its place.

#pragma once

#include "ledger/base/json.h"
#include "tools/lib/base/format.h"

#include <string>
#include <string_view>

namespace tanji::tools {

// Has a space for each C0 or C1 control character and DEL, except for those in `kept`.
inline std::string without_controls(std::string_view given, std::string_view kept = "") {
    std::string text;
    for (const char each : given) {
        const auto byte = static_cast<unsigned char>(each);
        if (byte >= 0x80 && byte < 0xa0 && text.ends_with('\xc2')) {  // C1 in UTF-8
            text.back() = ' ';
        } else {
            text += (byte < ' ' || byte == 0x7f) && !kept.contains(each) ? ' ' : each;
        }
    }
    return text;
}

// A string member of a node's reply, as one line of bounded length.
inline std::string node_text_of(const JsonValue& reply, std::string_view name) {
    constexpr std::size_t bytes_max = 1'000;
    return without_controls(utf8_prefix(reply.text_in(name), bytes_max));
}

}  // namespace tanji::tools
