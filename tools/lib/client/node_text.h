// Text that a node has worded, such as the detail of a refusal. With control characters, a
// dishonest node could erase an error from a terminal, and print a sale in its place.

#pragma once

#include "ledger/base/json.h"
#include "tools/lib/base/format.h"
#include "tools/lib/text/controls.h"

#include <string>
#include <string_view>

namespace tanji::tools {

// A string member of a node's reply, as one line of bounded length.
inline std::string node_text_of(const JsonValue& reply, std::string_view name) {
    constexpr std::size_t bytes_max = 1'000;
    return without_controls(utf8_prefix(reply.text_in(name), bytes_max));
}

}  // namespace tanji::tools
