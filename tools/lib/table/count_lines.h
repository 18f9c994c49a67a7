// Recognises the lines in which a file states its number of rows: `共5笔记录`, `Total records: 5`,
// `TRAILER,5`, `(5 rows)`, or labels above their numbers. words.txt has the labels.

#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::table {

struct StatedCount {
    enum class Kind : std::uint8_t {
        all,         // `共5笔`
        part,        // `退款1笔`
        unlabelled,  // `TRAILER,5`, which could also be a sum
    };

    std::uint64_t number = 0;
    Kind kind = Kind::all;
    bool may_count_lines = false;  // it could include the header and the trailer
};

// What one pass over a table finds beside its rows.
struct RowCounts {
    std::vector<StatedCount> stated;  // at most `stated_counts_max`
    std::uint64_t rows = 0;           // a row with a column for each hour counts once
    std::uint64_t lines_above = 0;    // with the header
    std::uint64_t lines_below = 0;
};

inline constexpr std::size_t stated_counts_max = 10'000;

struct CountLine {
    std::vector<StatedCount> counts;
    bool is_summary = false;  // it begins with a count, a total or the mark of a trailer
};

// REQUIRES: no cell is empty.
CountLine read_count_line(std::span<const std::string_view> cells, bool is_below_header);

}  // namespace tanji::table
