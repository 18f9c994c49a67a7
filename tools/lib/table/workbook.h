// A streaming reader for Excel workbooks (XLSX, Office Open XML) and for the zip files that hold
// them, built on libzip. Sheets are read one row at a time; the shared strings, cell formats and
// merged ranges stay in memory. Serial dates of the 1900 and 1904 systems become text. A limit on
// the compression ratio refuses zip bombs.

#pragma once

#include "tools/lib/table/input.h"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

struct zip;

namespace tanji::table {

// A zip file. A workbook (.xlsx) is one, too.
class Archive {
public:
    explicit Archive(const Input& input);

    // The files in it, without folders and without what macOS and Windows add on their own.
    const std::vector<std::string>& names() const { return names_; }
    bool has(std::string_view name) const;

    // Refuses a file with a password, and one that would unpack to far more than a table can.
    ByteStreamPtr stream(const std::string& name) const;
    // A whole file, up to `max` bytes.
    std::string text(const std::string& name, std::size_t max) const;

private:
    Input input_;
    std::shared_ptr<zip> zip_;
    std::vector<std::string> names_;
};

struct WorkbookParts;  // its texts and cell formats

// A cell that stands for several rows, such as one date beside three rides.
struct MergedCell {
    std::uint64_t first = 0;
    std::uint64_t last = 0;
    std::size_t column = 0;
};

// A workbook in the format .xlsx.
class Workbook {
public:
    struct Sheet {
        std::string name;
        std::string part;  // its file in the archive
        std::shared_ptr<const std::vector<MergedCell>> merged = {};
    };

    explicit Workbook(const Archive& archive);

    // The visible ones.
    const std::vector<Sheet>& sheets() const { return sheets_; }

    // Dates are written as `2026-06-04 13:51:00`, whatever their cells show. Numbers have all their
    // digits. A cell that is merged over several rows has its text in each of them.
    RowsPtr rows(const Sheet& sheet) const;

private:
    Archive archive_;
    std::vector<Sheet> sheets_;
    std::shared_ptr<const WorkbookParts> shared_;
};

// What a number format of a workbook shows.
enum class Shown : std::uint8_t { number, day, clock, day_and_clock };
Shown shown_by(std::string_view format);

// A day number of a spreadsheet as text. `46177.5` is `2026-06-04 12:00:00`, a number below 1 is a
// time of day.
//
// Where only a day is shown, a time close to midnight means that day: some programs of browsers
// write dates up to two minutes early or late, in China 43 seconds. Where only a time of day is
// shown, 1.25 is how long something took: `30:00:00`.
std::string date_text(double serial, bool since_1904, Shown shown = Shown::day_and_clock);

}  // namespace tanji::table
