// The reasons for which a gateway holds a file until a person accepts it.

#pragma once

#include "tools/lib/text/message.h"

#include <cstdint>
#include <optional>
#include <string_view>

namespace tanji::tools {

enum class Doubt : std::uint8_t {
    count_differs,
    exported_later,
    rides_shifted,
    number_reused,
    meter_renamed,
    same_name,
    rides_late,
    takes_back,
    mode_ignored,
    date_changed,
};

// A delivery's `reason` if it is held without a doubt, such as for its sender's preview.
inline constexpr std::string_view held_on_request = "asked";

// The word in the database and the API, which is also the kind of its alarm.
std::string_view doubt_word(Doubt doubt);
std::optional<Doubt> parse_doubt(std::string_view word);
Message doubt_text(Doubt doubt);

}  // namespace tanji::tools
