#include "tools/cmd/tanji/month/sheet_writer.h"

#include "ledger/base/text.h"
#include "tools/lib/base/format.h"
#include "tools/lib/table/csv.h"

#include <algorithm>
#include <array>
#include <concepts>
#include <fstream>
#include <system_error>

#include <xlsxwriter.h>

namespace tanji::tools {
namespace {

namespace fs = std::filesystem;

// A taxpayer number such as 9144030019217411E3 passes for a number with an exponent.
bool looks_like_number(std::string_view text) {
    const auto others = std::ssize(text) - std::ranges::count_if(text, is_digit);
    return !text.empty() && is_digit(text.front()) &&
           (others == 0 || (others == 1 && text.contains('E')));
}

std::string quoted_cell(const std::string& text) {
    return table::csv_field((looks_like_number(text) ? "'" : "") + text);
}

struct CsvCell {
    std::string operator()(std::monostate) const { return {}; }
    std::string operator()(const std::string& text) const { return quoted_cell(text); }
    std::string operator()(std::uint64_t number) const { return std::to_string(number); }
    std::string operator()(std::int64_t number) const { return std::to_string(number); }
    std::string operator()(const Money& money) const { return exact_money(money.micro); }
    std::string operator()(const LocalTime& time) const { return to_text(time); }
};

class CsvFile : public SheetWriter {
public:
    explicit CsvFile(const fs::path& path) : path_(path) {}
    ~CsvFile() override {
        for (const File& file : files_) {
            std::error_code ignored;
            fs::remove(file.part, ignored);
        }
    }

    void open(const std::vector<Sheet>& sheets) {
        for (std::size_t i = 0; i < sheets.size(); ++i) {
            File& file = files_.emplace_back();
            file.path = path_;
            if (i > 0) {
                file.path.replace_filename(
                    fmt::format("{}-{}{}", path_.stem().string(), i + 1, path_.extension().string())
                );
            }
            file.part = file.path.string() + ".part";
            file.stream.open(file.part, std::ios::binary | std::ios::trunc);
            if (!file.stream) {
                fail("cannot write {}", file.path.string());
            }
            file.stream << "\xEF\xBB\xBF";  // without it, Excel takes Chinese for another encoding
            std::vector<Cell> names;
            for (const std::string& column : sheets[i].columns) {
                names.emplace_back(column);
            }
            add(i, names);
        }
    }

    void add(std::size_t sheet, const std::vector<Cell>& cells) override {
        File& file = files_.at(sheet);
        std::ofstream& out = file.stream;
        file.columns = std::max(file.columns, cells.size());  // the first row has all of them
        for (std::size_t i = 0; i < file.columns; ++i) {
            out << (i == 0 ? "" : ",") << (i < cells.size() ? std::visit(CsvCell{}, cells[i]) : "");
        }
        out << "\r\n";
    }

    void save() override {
        for (File& file : files_) {
            file.stream.close();
            std::error_code error;
            if (file.stream) {
                fs::rename(file.part, file.path, error);
            }
            if (!file.stream || error) {
                fail("cannot write {}", file.path.string());
            }
        }
    }

private:
    struct File {
        fs::path path;
        fs::path part;
        std::ofstream stream;
        std::size_t columns = 0;
    };

    fs::path path_;
    std::vector<File> files_;
};

constexpr double column_width = 18;
constexpr std::uint8_t paper_a4 = 9;
constexpr double side_margin = 0.4;  // in inches
constexpr double end_margin = 0.8;   // has room for the heading and the number of the page

// Without what XML 1.0 forbids: most control characters, U+FFFE and U+FFFF. One of them makes a
// spreadsheet refuse the file, or drop all later cells. REQUIRES: the text is UTF-8.
std::string allowed_in_xml(std::string_view text) {
    std::string kept;
    for (const char c : text) {
        if (static_cast<unsigned char>(c) >= ' ' || c == '\t' || c == '\n' || c == '\r') {
            kept += c;
        }
        if (kept.ends_with("\xEF\xBF\xBE") || kept.ends_with("\xEF\xBF\xBF")) {
            kept.resize(kept.size() - 3);
        }
    }
    return kept;
}

// `&` begins a code in a heading, so one of its own is written twice.
std::string heading_text(std::string_view text) {
    std::string written;
    for (const char c : allowed_in_xml(text)) {
        written += c;
        written += c == '&' ? "&" : "";
    }
    return written;
}

class Workbook : public SheetWriter {
public:
    Workbook(const fs::path& path, std::uint32_t rows_max)
        : path_(path),
          part_(path.string() + ".part"),
          folder_(path.has_parent_path() ? path.parent_path().string() : "."),
          rows_max_(rows_max) {
        lxw_workbook_options options{};
        options.constant_memory = LXW_TRUE;
        options.tmpdir = folder_.data();
        book_ = workbook_new_opt(part_.c_str(), &options);
    }
    ~Workbook() override {
        lxw_workbook_free(book_);  // also takes null
        std::error_code ignored;
        fs::remove(part_, ignored);
    }

    void open(const std::vector<Sheet>& sheets, TimeMs time) {
        // The library itself opens the file at the end, when all rows have been read.
        if (book_ == nullptr || !std::ofstream(part_)) {
            fail("cannot write {}", path_.string());
        }
        lxw_doc_properties properties{};
        properties.created = time / 1'000;
        workbook_set_properties(book_, &properties);
        heading_ = workbook_add_format(book_);
        format_set_bold(heading_);
        format_set_text_wrap(heading_);
        format_set_bottom(heading_, LXW_BORDER_THIN);
        plain_ = make_formats(false);
        total_ = make_formats(true);
        for (const Sheet& sheet : sheets) {
            cursors_.push_back({.sheet = sheet});
        }
        for (SheetCursor& cursor : cursors_) {
            begin_sheet(cursor);
        }
    }

    void add(std::size_t sheet, const std::vector<Cell>& cells) override {
        add_row(cursors_.at(sheet), cells, plain_);
    }
    void add_total(std::size_t sheet, const std::vector<Cell>& cells) override {
        add_row(cursors_.at(sheet), cells, total_);
    }

    void save() override {
        for (const SheetCursor& cursor : cursors_) {
            end_sheet(cursor);
        }
        const lxw_error error = workbook_close(book_);
        book_ = nullptr;
        if (error != LXW_NO_ERROR) {
            fail("cannot write {}: {}", path_.string(), lxw_strerror(error));
        }
        std::error_code failed;
        fs::rename(part_, path_, failed);
        if (failed) {
            fail("cannot write {}: {}", path_.string(), failed.message());
        }
    }

private:
    // Where the rows of a sheet go now.
    struct SheetCursor {
        Sheet sheet;
        lxw_worksheet* at = nullptr;
        unsigned count = 0;  // of the sheets that it has filled or begun
        std::uint32_t next_row = 0;
    };
    struct Formats {
        lxw_format* plain = nullptr;
        lxw_format* money = nullptr;
        lxw_format* date = nullptr;
    };

    Formats make_formats(bool is_total) {
        std::array<lxw_format*, 3> made{};
        for (lxw_format*& format : made) {
            format = workbook_add_format(book_);
            if (is_total) {
                format_set_bold(format);
                format_set_top(format, LXW_BORDER_THIN);
            }
        }
        const auto [plain, money, date] = made;
        format_set_num_format(money, "0.00####");  // the rest below a cent, if there is one
        format_set_num_format(date, "yyyy-mm-dd hh:mm:ss");
        return {.plain = plain, .money = money, .date = date};
    }

    void begin_sheet(SheetCursor& cursor) {
        const Sheet& sheet = cursor.sheet;
        ++cursor.count;
        const std::string name =
            cursor.count == 1 ? sheet.name : fmt::format("{} {}", sheet.name, cursor.count);
        cursor.at = workbook_add_worksheet(book_, name.c_str());
        cursor.next_row = 1;
        worksheet_freeze_panes(cursor.at, 1, 0);
        for (std::size_t i = 0; i < sheet.columns.size(); ++i) {
            const auto column = static_cast<lxw_col_t>(i);
            const double width = i < sheet.widths.size() ? sheet.widths[i] : column_width;
            worksheet_set_column(cursor.at, column, column, width, nullptr);
            worksheet_write_string(
                cursor.at, 0, column, allowed_in_xml(sheet.columns[i]).c_str(), heading_
            );
        }
        set_paper(cursor.at, sheet);
    }

    // One page wide, with the columns' names, the heading and its number on each page.
    static void set_paper(lxw_worksheet* at, const Sheet& sheet) {
        worksheet_set_landscape(at);
        worksheet_set_paper(at, paper_a4);
        worksheet_set_margins(at, side_margin, side_margin, end_margin, end_margin);
        worksheet_fit_to_pages(at, 1, 0);
        worksheet_repeat_rows(at, 0, 0);
        const std::string heading = fmt::format(
            "&L&B{}&B&C{}&R{}",
            heading_text(sheet.heading),
            heading_text(sheet.title),
            heading_text(sheet.name)
        );
        worksheet_set_header(at, heading.c_str());
        worksheet_set_footer(at, "&C&P / &N");
    }

    static void end_sheet(const SheetCursor& cursor) {
        const std::size_t printed =
            cursor.sheet.printed != 0 ? cursor.sheet.printed : cursor.sheet.columns.size();
        worksheet_print_area(
            cursor.at, 0, 0, cursor.next_row - 1, static_cast<lxw_col_t>(printed - 1)
        );
    }

    void add_row(SheetCursor& cursor, const std::vector<Cell>& cells, const Formats& formats) {
        if (cursor.next_row == rows_max_) {
            end_sheet(cursor);
            begin_sheet(cursor);
        }
        for (std::size_t i = 0; i < cells.size(); ++i) {
            const auto column = static_cast<lxw_col_t>(i);
            std::visit(
                [&](const auto& value) {
                    write(cursor.at, cursor.next_row, column, value, formats);
                },
                cells[i]
            );
        }
        ++cursor.next_row;
    }

    static void write(
        lxw_worksheet* sheet,
        lxw_row_t row,
        lxw_col_t column,
        std::monostate,
        const Formats& formats
    ) {
        worksheet_write_blank(sheet, row, column, formats.plain);
    }
    static void write(
        lxw_worksheet* sheet,
        lxw_row_t row,
        lxw_col_t column,
        const std::string& text,
        const Formats& formats
    ) {
        worksheet_write_string(sheet, row, column, allowed_in_xml(text).c_str(), formats.plain);
    }
    template <std::integral Number>
    static void write(
        lxw_worksheet* sheet, lxw_row_t row, lxw_col_t column, Number number, const Formats& formats
    ) {
        worksheet_write_number(sheet, row, column, static_cast<double>(number), formats.plain);
    }
    static void write(
        lxw_worksheet* sheet,
        lxw_row_t row,
        lxw_col_t column,
        const Money& money,
        const Formats& formats
    ) {
        const double value = static_cast<double>(money.micro) / 1e6;
        worksheet_write_number(sheet, row, column, value, formats.money);
    }
    static void write(
        lxw_worksheet* sheet,
        lxw_row_t row,
        lxw_col_t column,
        const LocalTime& time,
        const Formats& formats
    ) {
        const TimeS seconds = time.time / 1'000;
        const Day day = local_day(seconds, time.utc_offset_minutes);
        const TimeS of_day = seconds - start_of_day(day, time.utc_offset_minutes);
        const Date date = civil_from_day(day);
        lxw_datetime shown = {
            .year = date.year,
            .month = date.month,
            .day = date.day,
            .hour = static_cast<int>(of_day / 3'600),
            .min = static_cast<int>(of_day / 60 % 60),
            .sec = static_cast<double>(of_day % 60),
        };
        worksheet_write_datetime(sheet, row, column, &shown, formats.date);
    }

    fs::path path_;
    std::string part_;
    std::string folder_;  // for temporary files, which are as long as the result
    std::uint32_t rows_max_;
    lxw_workbook* book_ = nullptr;
    lxw_format* heading_ = nullptr;
    Formats plain_;
    Formats total_;
    std::vector<SheetCursor> cursors_;
};

}  // namespace

std::string to_text(const LocalTime& time) {
    return date_time_text(time.time / 1'000, time.utc_offset_minutes);
}

std::unique_ptr<SheetWriter> make_csv(
    const std::filesystem::path& path, const std::vector<Sheet>& sheets
) {
    auto file = std::make_unique<CsvFile>(path);
    file->open(sheets);
    return std::unique_ptr<SheetWriter>(std::move(file));
}

std::unique_ptr<SheetWriter> make_workbook(
    const std::filesystem::path& path,
    const std::vector<Sheet>& sheets,
    TimeMs time,
    std::uint32_t rows_max
) {
    auto file = std::make_unique<Workbook>(path, rows_max);
    file->open(sheets, time);
    return std::unique_ptr<SheetWriter>(std::move(file));
}

}  // namespace tanji::tools
