// The entry point of the table readers. A Table is a file of CSV, TSV, XLSX, JSON, JSON Lines or
// Green Button, alone or in a zip file, seen as named columns and rows of text. Format, encoding,
// separator and header row are detected automatically. Rows are streamed, so a file can be of any
// length, and can be read more than once. A table with a column for each hour of the day is
// unpivoted to one row per hour.

#pragma once

#include "tools/lib/table/count_lines.h"
#include "tools/lib/table/input.h"

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::table {

// Columns that are the hours of a day, or parts of an hour: `00:00`, `01:00`, …; `0`, `1`, …;
// `1时`, `2时`, …
struct HourColumns {
    std::size_t first = 0;
    std::size_t count = 0;
};

// Nothing unless the columns cover a whole day in equal steps.
std::optional<HourColumns> find_hour_columns(const std::vector<std::string>& names);

// If each hour has a row of its own, these two columns stand in the place of the hours.
inline constexpr std::string_view hour_column = "time of day";
inline constexpr std::string_view value_column = "value";
std::vector<std::string> without_hours(
    const std::vector<std::string>& names, const HourColumns& hours
);

// Gives each row once for every hour, except for those without a value. REQUIRES: all rows have the
// same columns.
RowsPtr one_row_for_each_hour(RowsPtr rows, const HourColumns& hours);

// What a reader needs from a table.
struct Wanted {
    // The names of columns that make a row the header. The first list of which the table has all is
    // taken. Letter case, blanks, `_` and `-` make no difference.
    std::vector<std::vector<std::string>> columns;
    char separator = '\0';      // tried first, if the user named one
    std::string encoding = {};  // of a file that is not Unicode, if the user named one
    // Any row with several names is the header: for a table of which nothing is known yet.
    bool any_columns = false;
    // If set, it decides which row is the header, and `columns` only serve the error message.
    std::function<bool(const std::vector<std::string>&)> is_header = {};
    // A row with too few or too many cells has its error, and its cells as well.
    bool keeps_ragged_cells = false;
};

// A table in a file or in memory.
//
// What a line above the header says about the whole file, such as `Account Number,1234`, can be a
// wanted column, too. Every row has it then. So can a first table with a single row, and a field
// beside the list of a JSON document. A file without a header has `column 1`, `column 2` and so on.
class Table {
public:
    // An error names the cause and the remedy, but not the file.
    static Result<Table> open(const std::string& path, const Wanted& wanted);
    // A table in memory, for CSV, JSON and Green Button.
    static Result<Table> of_text(std::string text, const Wanted& wanted);

    // `CSV in GB18030, separated by semicolons, columns in line 3`
    const Message& found() const { return found_; }
    const std::vector<std::string>& columns() const { return columns_; }
    // The columns of each list of a JSON document, with Wanted::any_columns.
    const std::vector<std::vector<std::string>>& lists() const { return lists_; }
    // Of CSV, otherwise 0.
    char separator() const { return separator_; }
    // Which list of Wanted::columns the table has.
    std::size_t variant() const { return variant_; }

    // Empty for a workbook.
    const std::string& encoding() const { return encoding_; }
    // Whether another encoding could give other texts. False if the file shows it, if it was
    // stated, or if a wanted column beyond ASCII was found with it.
    bool is_encoding_guessed() const { return is_encoding_guessed_; }

    // The index of a column. REQUIRES: the name is in the list that the table has.
    std::size_t column_index(std::string_view name) const;

    // The rows below the header, from the first one again. Each has as many cells as columns, or an
    // error. Rows of blank cells, lines of dashes, a small table of totals and lines that count the
    // rows are left out. Throws a ReadError if the file has become unreadable. `counts` is complete
    // after the last row. REQUIRES: it is null, or outlives the result.
    RowsPtr rows(RowCounts* counts = nullptr) const;

private:
    friend class TableFinder;
    class Body;

    std::function<RowsPtr()> open_;
    bool fills_rows_ = false;  // the format leaves out empty cells at the end
    bool keeps_ragged_cells_ = false;
    std::uint64_t header_line_ = 0;
    std::size_t names_ = 0;  // of the header
    std::size_t cells_ = 0;  // the same, with those behind the last name
    std::optional<HourColumns> hours_;
    Message found_;
    char separator_ = '\0';
    bool is_encoding_guessed_ = false;
    std::string encoding_;
    std::vector<std::string> columns_;
    std::vector<std::vector<std::string>> lists_;
    std::vector<std::string> same_cells_;  // of the last columns, from the lines above the header
    std::size_t variant_ = 0;
};

}  // namespace tanji::table
