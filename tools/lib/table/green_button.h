// Reads Green Button files, which hold meter readings as an Atom feed in the format ESPI, as a
// table of intervals. A first pass resolves the links between the feed's entries, which can stand
// in any order; the readings are then streamed, and scaled to Wh without rounding.

#pragma once

#include "tools/lib/table/input.h"

#include <array>
#include <functional>
#include <string_view>

namespace tanji::table {

// Whether a text that begins like this is such a feed.
bool is_green_button(std::string_view front);

// The times are Unix seconds, `duration` is in seconds, and `energy_wh` is an exact decimal.
inline constexpr std::array<std::string_view, 5> green_button_columns{
    "usage_point", "start", "end", "duration", "energy_wh"
};

using OpenRows = std::function<RowsPtr()>;

struct GreenButtonRows {
    OpenRows open;
    // Whether a meter has several series, such as hours and days. The one with the shortest
    // intervals is taken.
    bool has_other_series = false;
};

// One row for each reading of delivered energy. What the utility has estimated or forecast is a row
// error. Reads the whole text once to learn which readings these are, and refuses a feed without
// them.
GreenButtonRows green_button_rows(const OpenStream& text);

}  // namespace tanji::table
