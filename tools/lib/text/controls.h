// Outside text for a terminal or a file that people open, where a control character could act.

#pragma once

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

}  // namespace tanji::tools
