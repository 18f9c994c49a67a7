// A streaming CSV parser for UTF-8 text (RFC 4180, with a choice of separator; blanks around quotes
// are allowed). It skips empty lines. A malformed or overlong row is returned with its error, and
// parsing resumes at the next line, so an unclosed quote does not swallow the rest of the file.

#pragma once

#include "tools/lib/table/input.h"

namespace tanji::table {

// What stands between cells and between rows.
struct Dialect {
    char separator = ',';
    char line_end = '\n';  // also with a CR before it; '\r' only where no LF occurs
};

class CsvRows final : public Rows {
public:
    CsvRows(ByteStreamPtr text, const Dialect& dialect)
        : window_(std::move(text)),
          dialect_(dialect) {}

    bool next(Row& row) override;

private:
    void skip_line();
    void pass(std::size_t bytes);

    Window window_;
    Dialect dialect_;
    std::uint64_t line_ = 1;
    bool begun_ = false;
};

// Writes a text as one cell that stays text: an apostrophe precedes what a spreadsheet would take
// for a formula, and control characters other than LF become spaces. It is quoted if necessary.
std::string csv_field(std::string_view text);

}  // namespace tanji::table
