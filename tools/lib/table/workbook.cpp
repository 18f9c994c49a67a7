#include "tools/lib/table/workbook.h"

#include "ledger/base/time.h"
#include "tools/lib/table/packed_file.h"
#include "tools/lib/table/system_failure.h"
#include "tools/lib/table/xml.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstring>
#include <map>
#include <utility>

#include <zip.h>

namespace tanji::table {

// The parts of a workbook beside the rows of its sheets.

// All shared texts in one piece, because there can be millions.
class Texts {
public:
    void add(std::string_view text) {
        all_ += text;
        ends_.push_back(all_.size());
    }
    std::string_view at(std::size_t index) const {
        if (index >= ends_.size()) {
            return {};
        }
        const std::size_t begin = index == 0 ? 0 : ends_[index - 1];
        return std::string_view(all_).substr(begin, ends_[index] - begin);
    }
    std::size_t bytes() const { return all_.size(); }

private:
    std::string all_;
    std::vector<std::size_t> ends_;
};

// What the format of a cell shows.
struct CellStyle {
    Shown shown = Shown::number;
    std::size_t digits = 0;  // shown at least
    bool has_pattern = false;
};

struct WorkbookParts {
    Texts texts;
    std::vector<CellStyle> styles;
    bool since_1904 = false;
};

// A small part, such as the list of sheets.
pugi::xml_document read_part(const Archive& archive, const std::string& name);
Texts read_texts(const Archive& archive);
// What the formats of cells show, by their number.
std::vector<CellStyle> read_styles(const Archive& archive);
// The cells that stand for several rows, in the order of their first ones.
std::vector<MergedCell> read_merged(const Archive& archive, const std::string& sheet);

// The text of a shared or inline string, without the readings above Chinese characters.
std::string text_of(const pugi::xml_node& node);

// The column of a cell: 2 for `C5`. `next` for a cell without a reference.
std::size_t column_of(std::string_view cell_ref, std::size_t next);

namespace {

constexpr std::size_t part_bytes_max = 16'000'000;      // workbook, relations, styles
constexpr std::size_t texts_bytes_max = 1'000'000'000;  // all shared texts together

// Spreadsheets write a character that XML cannot have as _x000D_.
std::string with_characters(std::string text) {
    constexpr std::size_t length = 7;
    for (std::size_t at = text.find("_x"); at != std::string::npos; at = text.find("_x", at + 1)) {
        std::uint32_t code = 0;
        const char* const begin = text.data() + at + 2;
        const bool is_whole = at + length <= text.size() && text[at + length - 1] == '_' &&
                              std::from_chars(begin, begin + 4, code, 16).ptr == begin + 4;
        if (is_whole && code < 0x80) {
            text.replace(at, length, 1, static_cast<char>(code));
        }
    }
    return text;
}

// How many digits a format such as 0000000000 shows at least, or 0.
std::size_t digits_shown(std::string_view format) {
    const std::string_view digits = format.substr(0, format.find(';'));
    return digits.size() > 1 && digits.find_first_not_of('0') == std::string_view::npos
               ? digits.size()
               : 0;
}

// Whether a format adds other characters to an identifier: 0000-0000 or "NO"@.
bool is_identifier_pattern(std::string_view format) {
    format = format.substr(0, format.find(';'));
    return digits_shown(format) == 0 && !format.contains('.') &&
           (format.contains("00") || format.contains('"'));
}

// The formats that have no text in the file. Those from 27 and from 50 are of East Asia.
Shown shown_by_built_in(int id) {
    if ((id >= 14 && id <= 17) || (id >= 27 && id <= 31) || id == 36 || (id >= 50 && id <= 54) ||
        id == 57 || id == 58) {
        return Shown::day;
    }
    if ((id >= 18 && id <= 21) || (id >= 32 && id <= 35) || (id >= 45 && id <= 47) || id == 55 ||
        id == 56) {
        return Shown::clock;
    }
    return id == 22 ? Shown::day_and_clock : Shown::number;
}

// 5 for `C5` and `:C5`.
std::uint64_t row_of(std::string_view cell_ref) {
    cell_ref.remove_prefix(std::min(cell_ref.find_first_of("0123456789"), cell_ref.size()));
    std::uint64_t row = 0;
    std::from_chars(cell_ref.data(), cell_ref.data() + cell_ref.size(), row);
    return row;
}

}  // namespace

std::string text_of(const pugi::xml_node& node) {
    std::string text;
    for (const pugi::xml_node& part : node.children()) {
        if (local(part) == "t") {
            text += part.text().get();
        } else if (local(part) == "r") {
            text += child(part, "t").text().get();
        }
    }
    return text.contains("_x") ? with_characters(std::move(text)) : text;
}

pugi::xml_document read_part(const Archive& archive, const std::string& name) {
    pugi::xml_document part;
    if (!parse_xml(part, archive.text(name, part_bytes_max))) {
        read_error("the part {} of the workbook is damaged", name);
    }
    return part;
}

std::vector<CellStyle> read_styles(const Archive& archive) {
    if (!archive.has("xl/styles.xml")) {
        return {};
    }
    const pugi::xml_document part = read_part(archive, "xl/styles.xml");
    const pugi::xml_node styles = part.document_element();
    std::map<int, CellStyle> custom;
    for (const pugi::xml_node& format : child(styles, "numFmts").children()) {
        const char* const code = format.attribute("formatCode").value();
        const CellStyle style{shown_by(code), digits_shown(code), is_identifier_pattern(code)};
        custom.emplace(format.attribute("numFmtId").as_int(), style);
    }
    std::vector<CellStyle> found;
    for (const pugi::xml_node& format : child(styles, "cellXfs").children()) {
        const int id = format.attribute("numFmtId").as_int();
        const Shown shown = shown_by_built_in(id);
        found.push_back(shown == Shown::number ? custom[id] : CellStyle{.shown = shown});
    }
    return found;
}

Texts read_texts(const Archive& archive) {
    Texts texts;
    if (!archive.has("xl/sharedStrings.xml")) {
        return texts;
    }
    XmlElements elements(archive.stream("xl/sharedStrings.xml"), "si");
    while (const pugi::xml_node text = elements.next()) {
        texts.add(text_of(text));
        if (texts.bytes() > texts_bytes_max) {
            read_error("the workbook has too much text; save the sheet as .csv");
        }
    }
    return texts;
}

std::size_t column_of(std::string_view cell_ref, std::size_t next) {
    std::size_t column = 0;
    for (const char c : cell_ref) {
        if (c < 'A' || c > 'Z') {
            break;
        }
        column = 26 * column + static_cast<std::size_t>(c - 'A' + 1);
        if (column > 20'000) {
            break;
        }
    }
    return column == 0 ? next : column - 1;
}

// A sheet names them at its end.
std::vector<MergedCell> read_merged(const Archive& archive, const std::string& sheet) {
    std::vector<MergedCell> merged;
    XmlElements elements(archive.stream(sheet), "mergeCell");
    while (const pugi::xml_node element = elements.next()) {
        const std::string_view range = element.attribute("ref").value();
        const std::size_t colon = std::min(range.find(':'), range.size());
        const MergedCell cell{
            .first = row_of(range.substr(0, colon)),
            .last = row_of(range.substr(colon)),
            .column = column_of(range, cells_max),
        };
        if (cell.first < cell.last && cell.column < cells_max) {
            merged.push_back(cell);
        }
    }
    std::ranges::sort(merged, {}, &MergedCell::first);
    return merged;
}

namespace {

// The rows of a sheet.

// 2.4 instead of 2.3999999999999999, which is how the file has it. A spreadsheet keeps 15 digits
// and writes zeros for the others. Such a number looks shortened here, so that it is not taken for
// the number of a card. If its 16th digit is no zero, a program wrote it with all digits.
std::string number_text(double number) {
    constexpr double longest = 1e15;
    constexpr double first_inexact = 9'007'199'254'740'992;  // 2^53
    const bool is_whole =
        std::abs(number) < first_inexact && std::fmod(std::abs(number), 10.0) != 0;
    if (std::abs(number) >= longest && !is_whole) {
        return fmt::format("{:.14E}", number);
    }
    std::array<char, 400> digits{};
    const auto end = std::to_chars(
        digits.data(), digits.data() + digits.size(), number, std::chars_format::fixed
    );
    return {digits.data(), end.ptr};
}

// Whether `h]`, `mm]` or the like follows: hours, minutes or seconds that go on counting.
bool is_elapsed(std::string_view format) {
    const std::string_view inside = format.substr(0, format.find(']'));
    return !inside.empty() && std::strchr("hmsHMS", inside.front()) != nullptr &&
           inside.find_first_not_of(inside.front()) == std::string_view::npos;
}

class SheetRows final : public Rows {
public:
    SheetRows(
        ByteStreamPtr text,
        std::shared_ptr<const WorkbookParts> shared,
        std::shared_ptr<const std::vector<MergedCell>> merged
    )
        : elements_(std::move(text), "row"),
          shared_(std::move(shared)),
          merged_(std::move(merged)) {}

    bool next(Row& row) override {
        const pugi::xml_node element = elements_.next();
        if (!element) {
            return false;
        }
        line_ = element.attribute("r").as_ullong(line_ + 1);
        row.line = line_;
        row.read_error = {};
        row.is_hidden = element.attribute("hidden").as_bool();
        row.notes.clear();
        cells_.clear();
        for (const pugi::xml_node& cell : element.children()) {
            const std::size_t column = column_of(cell.attribute("r").value(), cells_.size());
            if (column >= cells_max) {
                continue;  // far to the right there are only remarks
            }
            cells_.resize(std::max(cells_.size(), column + 1));
            cells_[column] = text_in(cell);
            if (const CellStyle style = style_of(cell); style.digits > cells_[column].size()) {
                row.notes.push_back({.column_index = column, .digits = style.digits});
            } else if (style.has_pattern && style.shown == Shown::number) {
                row.notes.push_back({.column_index = column, .has_pattern = true});
            }
        }
        repeat_merged(row);
        row.cells.assign(cells_.begin(), cells_.end());
        return true;
    }

private:
    // A cell that was merged over several rows has its text in the first of them.
    void repeat_merged(Row& row) {
        for (; next_merged_ < merged_->size() && (*merged_)[next_merged_].first <= line_;
             ++next_merged_) {
            const MergedCell& cell = (*merged_)[next_merged_];
            if (cell.column < cells_.size() && cell.first == line_) {
                open_.insert_or_assign(cell.column, std::pair(cell.last, cells_[cell.column]));
            }
        }
        std::erase_if(open_, [&](const auto& open) { return open.second.first < line_; });
        for (const auto& [column, last_and_text] : open_) {
            cells_.resize(std::max(cells_.size(), column + 1));
            cells_[column] = last_and_text.second;
            row.notes.push_back({.column_index = column, .is_merged = true});
        }
    }

    CellStyle style_of(const pugi::xml_node& cell) const {
        const std::size_t style = cell.attribute("s").as_uint();
        return style < shared_->styles.size() ? shared_->styles[style] : CellStyle{};
    }

    std::string text_in(const pugi::xml_node& cell) const {
        const std::string_view type = cell.attribute("t").value();
        if (type == "inlineStr") {
            return text_of(child(cell, "is"));
        }
        const std::string_view value = child(cell, "v").text().get();
        if (type == "s") {
            std::size_t index = 0;
            std::from_chars(value.data(), value.data() + value.size(), index);
            return std::string(shared_->texts.at(index));
        }
        if (type == "b") {
            return value == "1" ? "TRUE" : "FALSE";
        }
        if (value.empty() || (!type.empty() && type != "n")) {
            return std::string(value);
        }
        double number = 0;
        const auto read = std::from_chars(value.data(), value.data() + value.size(), number);
        if (read.ptr != value.data() + value.size() || !std::isfinite(number)) {
            return std::string(value);
        }
        const Shown shown = style_of(cell).shown;
        return shown == Shown::number ? number_text(number)
                                      : date_text(number, shared_->since_1904, shown);
    }

    XmlElements elements_;
    std::shared_ptr<const WorkbookParts> shared_;
    std::shared_ptr<const std::vector<MergedCell>> merged_;  // in the order of their first rows
    std::size_t next_merged_ = 0;
    // By column, the last row and the text of the one that reaches this row or further.
    std::map<std::size_t, std::pair<std::uint64_t, std::string>> open_;
    std::vector<std::string> cells_;
    std::uint64_t line_ = 0;
};

}  // namespace

Workbook::Workbook(const Archive& archive) : archive_(archive) {
    const pugi::xml_document part = read_part(archive, "xl/workbook.xml");
    const pugi::xml_document relations = read_part(archive, "xl/_rels/workbook.xml.rels");
    const pugi::xml_node root = part.document_element();
    std::map<std::string_view, std::string> parts;  // by the ID of their relation
    for (const pugi::xml_node& relation : relations.document_element().children()) {
        const std::string target = relation.attribute("Target").value();
        parts[relation.attribute("Id").value()] =
            target.starts_with('/') ? target.substr(1) : "xl/" + target;
    }
    for (const pugi::xml_node& sheet : child(root, "sheets").children()) {
        const std::string_view state = sheet.attribute("state").value();
        std::string_view id;
        for (const pugi::xml_attribute& attribute : sheet.attributes()) {
            const std::string_view name = attribute.name();
            id = name.ends_with(":id") ? attribute.value() : id;
        }
        const std::string name = std::exchange(parts[id], "");  // a part is only one sheet
        if (archive.has(name) && !state.ends_with("idden")) {
            sheets_.push_back({
                .name = sheet.attribute("name").value(),
                .part = name,
                .merged = std::make_shared<std::vector<MergedCell>>(read_merged(archive, name)),
            });
        }
    }
    shared_ = std::make_shared<const WorkbookParts>(WorkbookParts{
        .texts = read_texts(archive),
        .styles = read_styles(archive),
        .since_1904 = child(root, "workbookPr").attribute("date1904").as_bool(),
    });
}

RowsPtr Workbook::rows(const Sheet& sheet) const {
    return std::make_unique<SheetRows>(archive_.stream(sheet.part), shared_, sheet.merged);
}

Shown shown_by(std::string_view format) {
    char closing = '\0';
    bool day = false;
    bool month = false;  // or minutes
    bool clock = false;
    for (std::size_t i = 0; i < format.size(); ++i) {
        const char c = format[i];
        if (closing != '\0') {
            closing = c == closing ? '\0' : closing;
        } else if (c == '"') {
            closing = '"';
        } else if (c == '[' && is_elapsed(format.substr(i + 1))) {
            clock = true;
            closing = ']';
        } else if (c == '[') {
            closing = ']';  // a colour or a language
        } else if (c == '\\' || c == '_' || c == '*') {
            ++i;
        } else if (std::strchr("hsHS", c) != nullptr) {
            clock = true;
        } else {
            day = day || std::strchr("ydYD", c) != nullptr;
            month = month || std::strchr("mM", c) != nullptr;
        }
    }
    if (clock) {
        return day ? Shown::day_and_clock : Shown::clock;
    }
    return day || month ? Shown::day : Shown::number;
}

std::string date_text(double serial, bool since_1904, Shown shown) {
    constexpr std::int64_t day_s = 86'400;
    constexpr std::int64_t first_day = -25'569;  // 1899-12-30
    constexpr std::int64_t close_s = 120;
    constexpr std::int64_t longest_s = 1'000 * day_s;
    if (serial < 0 || serial > 2'958'466) {  // year 9999
        return number_text(serial);
    }
    auto seconds = static_cast<std::int64_t>(std::llround(serial * 86'400.0));
    if (shown == Shown::day && (seconds + close_s) % day_s <= 2 * close_s) {
        seconds = (seconds + close_s) / day_s * day_s;
    }
    const bool is_clock = seconds < (shown == Shown::clock ? longest_s : day_s);
    const std::int64_t of_day = is_clock ? seconds : seconds % day_s;
    const std::string clock =
        fmt::format("{:02}:{:02}:{:02}", of_day / 3'600, of_day / 60 % 60, of_day % 60);
    if (is_clock) {
        return clock;
    }
    const Day day = seconds / day_s + first_day + (since_1904 ? 1'462 : 0);
    return to_text(civil_from_day(day)) + ' ' + clock;
}

namespace {

// Real tables shrink to a tenth or less, those with a constant row to a hundredth. Deflate ends at
// a thousandth.
constexpr std::uint64_t ratio_max = 300;
constexpr std::uint64_t harmless_bytes = 256'000'000;

void fail_if_system_error(int zip_code) {
    if (zip_code == ZIP_ER_OPEN || zip_code == ZIP_ER_READ || zip_code == ZIP_ER_MEMORY) {
        system_failure("the system failed to read the zip file (libzip error {})", zip_code);
    }
}

// libzip alone would take GBK for CP437.
std::string zip_entry_name(zip_t* archive, zip_uint64_t index) {
    const char* const raw = zip_get_name(archive, index, ZIP_FL_ENC_RAW);
    const char* const guessed = zip_get_name(archive, index, 0);
    if (raw == nullptr || guessed == nullptr) {
        return "";
    }
    const std::string name = decoded_file_name(raw);
    return name != raw ? name : guessed;
}

class EntryStream final : public ByteStream {
public:
    EntryStream(std::shared_ptr<zip> archive, zip_file_t* file, std::uint64_t size)
        : archive_(std::move(archive)),
          file_(file, &zip_fclose),
          left_(size) {}

    std::size_t read(char* to, std::size_t max) override {
        const zip_int64_t count = zip_fread(file_.get(), to, max);
        const bool ends_early = count == 0 && left_ > 0 && max > 0;
        if (count < 0 || static_cast<std::uint64_t>(count) > left_ || ends_early) {
            fail_if_system_error(zip_error_code_zip(zip_file_get_error(file_.get())));
            read_error("the file is damaged; get it again");
        }
        left_ -= static_cast<std::uint64_t>(count);
        return static_cast<std::size_t>(count);
    }

private:
    std::shared_ptr<zip> archive_;  // outlives its open file
    std::unique_ptr<zip_file_t, int (*)(zip_file_t*)> file_;
    std::uint64_t left_;
};

bool is_extra(std::string_view name) {
    const std::string_view last = name.substr(name.rfind('/') + 1);
    return last.empty() || last.starts_with('.') || name.starts_with("__MACOSX/") ||
           last == "Thumbs.db" || last == "desktop.ini";
}

}  // namespace

Archive::Archive(const Input& input) : input_(input) {
    int error = 0;
    zip_t* const opened = zip_open(input.path().c_str(), ZIP_RDONLY, &error);
    if (opened == nullptr) {
        fail_if_system_error(error);
        read_error("the file is cut off or damaged; get it again");
    }
    zip_ = std::shared_ptr<zip>(opened, &zip_discard);
    const zip_int64_t count = zip_get_num_entries(opened, 0);
    for (zip_int64_t i = 0; i < count; ++i) {
        const std::string name = zip_entry_name(opened, static_cast<zip_uint64_t>(i));
        if (!is_extra(name)) {
            names_.emplace_back(name);
        }
    }
}

bool Archive::has(std::string_view name) const {
    return std::ranges::find(names_, name) != names_.end();
}

ByteStreamPtr Archive::stream(const std::string& name) const {
    const auto count = static_cast<zip_uint64_t>(zip_get_num_entries(zip_.get(), 0));
    auto index = static_cast<zip_uint64_t>(zip_name_locate(zip_.get(), name.c_str(), 0));
    for (zip_uint64_t i = 0; index >= count && i < count; ++i) {
        index = zip_entry_name(zip_.get(), i) == name ? i : index;
    }
    zip_stat_t about;
    zip_stat_init(&about);
    if (zip_stat_index(zip_.get(), index, 0, &about) != 0) {
        read_error("there is no {} in it", name);
    }
    if (about.encryption_method != ZIP_EM_NONE) {
        read_error("{} has a password; save it without one", name);
    }
    if (about.comp_method == ZIP_CM_DEFLATE64) {
        read_error(
            "it is packed with Deflate64, as Windows does above 2 GB; use gzip, or zip with Deflate"
        );
    }
    if (about.size > harmless_bytes && about.size / ratio_max > about.comp_size) {
        read_error(
            "{} would unpack to {} MB from {} KB; a table does not shrink that much",
            name,
            about.size / 1'000'000,
            about.comp_size / 1'000
        );
    }
    zip_file_t* const file = zip_fopen_index(zip_.get(), index, 0);
    if (file == nullptr) {
        fail_if_system_error(zip_error_code_zip(zip_get_error(zip_.get())));
        read_error("{} cannot be unpacked: {}", name, zip_strerror(zip_.get()));
    }
    return std::make_unique<EntryStream>(zip_, file, about.size);
}

std::string Archive::text(const std::string& name, std::size_t max) const {
    Window window(stream(name));
    for (std::size_t min = 1 << 16; !window.ended(); min *= 2) {
        window.want(min);
        if (window.text().size() > max) {
            read_error("{} is longer than {} MB", name, max / 1'000'000);
        }
    }
    return std::string(window.text());
}

}  // namespace tanji::table
