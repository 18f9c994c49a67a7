// Streaming writers for XLSX (libxlsxwriter in constant-memory mode) and CSV, so that a file can be
// of any length. The same rows give the same bytes. Text never becomes a formula (CSV injection),
// and each file appears under its name only when it is complete, by an atomic rename.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/time.h"
#include "tools/cmd/terminal/cli_context.h"

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <variant>
#include <vector>

namespace tanji::tools {

struct Money {
    Int128 micro = 0;
};
// A time with its UTC offset.
struct LocalTime {
    TimeMs time = 0;
    int utc_offset_minutes = 0;
};
// Text stays text, whatever it begins with.
using Cell =
    std::variant<std::monostate, std::string, std::uint64_t, std::int64_t, Money, LocalTime>;

struct Sheet {
    std::string name;
    std::vector<std::string> columns;
    // Only for a workbook. Its pages are as wide as the printed columns.
    std::vector<double> widths = {};  // in characters; where there is none, 18
    std::size_t printed = 0;          // only the first columns are on paper; 0: all
    std::string heading = {};         // above each page, at the left
    std::string title = {};           // and in its middle
};

class SheetWriter {
public:
    SheetWriter() = default;
    SheetWriter(const SheetWriter&) = delete;
    SheetWriter& operator=(const SheetWriter&) = delete;
    virtual ~SheetWriter() = default;

    // Adds a row to the sheet with this number, below its columns.
    virtual void add(std::size_t sheet, const std::vector<Cell>& cells) = 0;
    // The same for a row of sums, which stands out on paper.
    virtual void add_total(std::size_t sheet, const std::vector<Cell>& cells) { add(sheet, cells); }
    // Completes the files. Until then there is nothing under their names.
    virtual void save() = 0;
};

inline constexpr std::uint32_t sheet_rows_max = 1'048'576;  // of every spreadsheet program

// A workbook (XLSX). A sheet that is full overflows into another one at the end. `time` is its
// date.
std::unique_ptr<SheetWriter> make_workbook(
    const std::filesystem::path& path,
    const std::vector<Sheet>& sheets,
    TimeMs time,
    std::uint32_t rows_max = sheet_rows_max
);

// A CSV file in UTF-8 for each sheet. The first one is `path`, and the others have their numbers in
// their names. Text that a spreadsheet would take for a formula or a number begins with an
// apostrophe.
std::unique_ptr<SheetWriter> make_csv(
    const std::filesystem::path& path, const std::vector<Sheet>& sheets
);

// `2026-12-03 10:42:08`
std::string to_text(const LocalTime& time);

}  // namespace tanji::tools
