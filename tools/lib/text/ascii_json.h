// JSON that people save and pass on, such as a receipt. Editors and shells on Windows convert it to
// their code page, and only ASCII survives that.

#pragma once

#include <bit>
#include <cstdint>
#include <string>
#include <string_view>

#include <fmt/format.h>

namespace tanji {

// The same value, with an escape for each character beyond ASCII. REQUIRES: valid UTF-8.
inline std::string to_ascii_json(std::string_view json) {
    std::string ascii;
    while (!json.empty()) {
        const auto lead = static_cast<std::uint8_t>(json.front());
        const auto ones = static_cast<std::size_t>(std::countl_one(lead));
        const std::string_view character = json.substr(0, ones == 0 ? 1 : ones);
        json.remove_prefix(character.size());
        std::uint32_t code = lead & (0x7FU >> ones);
        for (const char byte : character.substr(1)) {
            code = (code << 6U) | (static_cast<std::uint8_t>(byte) & 0x3FU);
        }
        if (code > 0xFFFF) {  // a surrogate pair
            ascii += fmt::format("\\u{:04x}", 0xD7C0 + (code >> 10U));
            code = 0xDC00 + (code & 0x3FFU);
        }
        ascii += ones == 0 ? std::string(character) : fmt::format("\\u{:04x}", code);
    }
    return ascii;
}

}  // namespace tanji
