// Table::open() and Table::of_text(). They detect a file's format by its magic bytes and first
// characters, unpack a zip file, and offer each possible layout to the TableFinder. Well-known
// formats that are not supported are refused with a remedy. JSON and JSON Lines are read here too,
// with Boost.JSON's streaming (SAX) parser, which flattens nested objects into dotted column names.

#include "tools/lib/table/csv.h"
#include "tools/lib/table/encoding.h"
#include "tools/lib/table/green_button.h"
#include "tools/lib/table/input.h"
#include "tools/lib/table/packed_file.h"
#include "tools/lib/table/table_finder.h"
#include "tools/lib/table/trial.h"
#include "tools/lib/table/workbook.h"

#include <algorithm>
#include <array>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include <boost/json/basic_parser_impl.hpp>

namespace tanji::table {

// JSON as rows. The text is read a piece at a time, so that it can be of any length.

namespace json = boost::json;

namespace {

// One list of entries in a JSON text: the lines of JSON Lines, a list at the top, or a list inside
// of an object, as APIs send it.
struct JsonList {
    std::string name;     // `data.sessions`; empty at the top
    bool is_top = false;  // the entries follow one another without a list, as in JSON Lines
    std::vector<std::string> columns = {};  // `token.uid` for `uid` in the member `token`
    // The fields beside the list, with their values. None if the text has several documents.
    std::vector<std::pair<std::string, std::string>> beside = {};
};

constexpr std::size_t piece_bytes = 16 * 1024;  // few entries at a time wait for their reader
constexpr std::size_t lists_max = 32;
constexpr std::size_t entry_memory_max = 16 << 20;

// An object that stands at the top or in a list. The lists inside of it belong to it.
struct JsonEntry {
    bool is_top = false;
    std::string list;  // its path: `data.sessions`, or empty
    // Names and texts: a number as it is written, `true`, `false`. `null` is an empty text.
    std::vector<std::pair<std::string, std::string>> members = {};
    std::size_t bytes = 0;   // of the texts; behind the longest row they are left out
    std::size_t memory = 0;  // of the members without their texts

    bool is_too_long() const { return bytes > row_bytes_max || memory > entry_memory_max; }
};
using TakeEntry = std::function<void(const JsonEntry&)>;

// Turns the events of the parser into entries.
class JsonEvents {
public:
    static constexpr std::size_t max_array_size = std::size_t(-1);
    static constexpr std::size_t max_object_size = std::size_t(-1);
    static constexpr std::size_t max_string_size = 1 << 20;
    static constexpr std::size_t max_key_size = 1'024;

    explicit JsonEvents(TakeEntry take) : take_(std::move(take)) {}

    std::uint64_t entries() const { return entries_; }

    bool on_document_begin(json::error_code&) { return true; }
    bool on_document_end(json::error_code&) {
        path_.clear();
        return true;
    }
    bool on_array_begin(json::error_code&) {
        open_.push_back({.is_list = true, .path = path_.size(), .is_entry = false});
        ++lists_;
        return true;
    }
    bool on_array_end(std::size_t, json::error_code&) {
        --lists_;
        return close();
    }
    bool on_object_begin(json::error_code&) {
        const bool is_top = open_.empty();
        const bool is_entry = is_top || (lists_ == 1 && open_.back().is_list);
        open_.push_back({.is_list = false, .path = path_.size(), .is_entry = is_entry});
        if (is_entry) {
            begun_.push_back({.is_top = is_top, .list = path_});
        }
        return true;
    }
    bool on_object_end(std::size_t, json::error_code&) {
        if (open_.back().is_entry) {
            take_(begun_.back());
            begun_.pop_back();
            ++entries_;
        }
        return close();
    }
    bool on_key_part(json::string_view part, std::size_t, json::error_code&) { return add(part); }
    bool on_key(json::string_view part, std::size_t, json::error_code&) {
        path_.resize(open_.back().path);
        path_ += path_.empty() ? "" : ".";
        path_ += text_;
        path_ += part;
        text_.clear();
        return true;
    }
    bool on_string_part(json::string_view part, std::size_t, json::error_code&) {
        return add(part);
    }
    bool on_string(json::string_view part, std::size_t, json::error_code&) { return value(part); }
    bool on_number_part(json::string_view part, json::error_code&) { return add(part); }
    bool on_int64(std::int64_t, json::string_view part, json::error_code&) { return value(part); }
    bool on_uint64(std::uint64_t, json::string_view part, json::error_code&) { return value(part); }
    bool on_double(double, json::string_view part, json::error_code&) { return value(part); }
    bool on_bool(bool is_true, json::error_code&) { return value(is_true ? "true" : "false"); }
    bool on_null(json::error_code&) { return value(""); }
    bool on_comment_part(json::string_view, json::error_code&) { return true; }
    bool on_comment(json::string_view, json::error_code&) { return true; }

private:
    struct Open {
        bool is_list = false;
        std::size_t path = 0;  // the length of its path
        bool is_entry = false;
    };

    bool close() {
        path_.resize(open_.back().path);
        open_.pop_back();
        return true;
    }

    bool add(std::string_view part) {
        text_ += part;
        return true;
    }

    bool value(std::string_view last_part) {
        text_ += last_part;
        if (!begun_.empty() && !begun_.back().is_too_long()) {
            JsonEntry& entry = begun_.back();
            const std::size_t base = entry.list.empty() ? 0 : entry.list.size() + 1;
            entry.bytes += text_.size();
            entry.memory += path_.size() + sizeof(entry.members.front());
            entry.members.emplace_back(path_.substr(std::min(base, path_.size())), text_);
        }
        text_.clear();
        return true;
    }

    TakeEntry take_;
    std::vector<Open> open_;
    std::vector<JsonEntry> begun_;  // one at the top, and one in a list of it
    std::string path_;              // of the value that comes next: `data.sessions.kwh`
    std::string text_;              // of a key or value, as far as it was read
    std::size_t lists_ = 0;
    std::uint64_t entries_ = 0;  // that are complete
};

// Reads a JSON text, or several after one another.
class JsonWalk {
public:
    JsonWalk(ByteStreamPtr text, TakeEntry take)
        : window_(std::move(text)),
          parser_({.allow_comments = true, .allow_trailing_commas = true}, std::move(take)) {}

    // Reads the next piece. False at the end.
    bool step() {
        window_.want(piece_bytes);
        if (!begun_ && window_.text().starts_with("\xEF\xBB\xBF")) {
            window_.skip(3);
        }
        begun_ = true;
        std::string_view text = window_.text().substr(0, piece_bytes);
        if (!inside_) {
            const std::size_t blank = std::min(text.find_first_not_of(" \t\r\n"), text.size());
            window_.skip(blank);
            text.remove_prefix(blank);
            if (text.empty()) {
                return !window_.ended();
            }
            parser_.reset();
            inside_ = true;
        }
        json::error_code error;
        const std::size_t read = parser_.write_some(!text.empty(), text.data(), text.size(), error);
        if (error == json::error::incomplete) {
            read_error("the JSON text ends in the middle; the file is cut off");
        }
        if (error) {
            constexpr std::size_t shown = 20;
            const std::string_view wrong = text.substr(std::min(read, text.size()), shown);
            read_error(
                "this is not valid JSON after entry {}: {} at {}",
                parser_.handler().entries(),
                look_up(error.message()),
                trimmed(wrong.substr(0, wrong.find_first_of("\r\n")))
            );
        }
        window_.skip(read);
        inside_ = !parser_.done();
        return true;
    }

private:
    Window window_;
    json::basic_parser<JsonEvents> parser_;
    bool begun_ = false;
    bool inside_ = false;  // of a document
};

class JsonRows final : public Rows {
public:
    JsonRows(ByteStreamPtr text, const JsonList& list)
        : walk_(std::move(text), [this](const JsonEntry& entry) { take(entry); }),
          list_(list) {
        for (std::size_t i = 0; i < list_.columns.size(); ++i) {
            places_.emplace(list_.columns[i], i);
        }
    }

    bool next(Row& row) override {
        if (!ready_.empty()) {
            ready_.pop_front();  // the row that the caller had
        }
        while (ready_.empty()) {
            if (!walk_.step()) {
                return false;
            }
        }
        const std::vector<std::string>& cells = ready_.front();
        row.line = ++count_;
        row.read_error = cells.empty() ? tr("the entry is too long") : Message();
        row.cells.assign(cells.begin(), cells.end());
        return true;
    }

private:
    void take(const JsonEntry& entry) {
        if (entry.is_top != list_.is_top || entry.list != list_.name) {
            return;
        }
        std::vector<std::string>& cells = ready_.emplace_back();
        if (entry.is_too_long()) {
            return;
        }
        cells.resize(list_.columns.size());
        for (const auto& [name, text] : entry.members) {
            if (const auto it = places_.find(name); it != places_.end()) {
                std::string& cell = cells[it->second];
                cell += cell.empty() ? "" : " ";  // the values of a list inside of the entry
                cell += text;
            }
        }
    }

    JsonWalk walk_;
    JsonList list_;
    std::map<std::string, std::size_t, std::less<>> places_;
    std::deque<std::vector<std::string>> ready_;  // the cells of entries; none if it is too long
    std::uint64_t count_ = 0;
};

// Finds the lists and the names of their columns. Reads the whole text, because the last entry may
// have a member that no other one has.
std::vector<JsonList> find_json_lists(const OpenStream& open) {
    std::vector<JsonList> lists;
    std::uint64_t documents = 0;
    JsonEntry top;
    JsonWalk walk(open(), [&](const JsonEntry& entry) {
        if (entry.is_top && documents++ == 0) {
            top = entry;
        }
        auto list = std::ranges::find_if(lists, [&](const JsonList& other) {
            return other.is_top == entry.is_top && other.name == entry.list;
        });
        if (list == lists.end() && lists.size() == lists_max) {
            return;
        }
        if (list == lists.end()) {
            list = lists.insert(
                entry.is_top ? lists.begin() : list, {.name = entry.list, .is_top = entry.is_top}
            );
        }
        std::vector<std::string>& columns = list->columns;
        std::size_t next = 0;  // most entries have their members in the same order
        for (const auto& [name, text] : entry.members) {
            if (next == columns.size() || columns[next] != name) {
                next = static_cast<std::size_t>(std::ranges::find(columns, name) - columns.begin());
            }
            if (next == columns.size() && columns.size() < cells_max) {
                columns.push_back(name);
            }
            next = std::min(next + 1, columns.size());
        }
    });
    while (walk.step()) {
    }
    top.members.resize(documents == 1 ? std::min(top.members.size(), cells_max) : 0);
    for (JsonList& list : lists) {
        std::ranges::copy_if(top.members, std::back_inserter(list.beside), [&](const auto& field) {
            return !list.is_top && std::ranges::count(list.columns, field.first) == 0;
        });
    }
    return lists;
}

// The entries of a list as rows with its columns. What an entry does not have is an empty cell.
RowsPtr json_rows(ByteStreamPtr text, const JsonList& list) {
    return std::make_unique<JsonRows>(std::move(text), list);
}

// Format detection.

constexpr std::size_t first_bytes = 1 << 20;

// Formats that are refused, with what to do.
struct UnsupportedFormat {
    std::string_view begin;
    std::string_view message;
};
constexpr std::string_view old_workbook("\xD0\xCF\x11\xE0", 4);
// NEM12, EDIFACT and X12, in which utilities tell one another what meters show.
constexpr std::string_view meter_messages =
    "this file is made for the programs of utilities and has no columns; export the readings as a "
    "table";
constexpr std::array<UnsupportedFormat, 14> foreign{{
    {old_workbook,
     "this is a workbook of the old format .xls, or one with a password; save it as .xlsx"},
    {"\x1F\x8B", "this file is packed with gzip; unpack it with gunzip"},
    {"BZh", "this file is packed with bzip2; unpack it with bunzip2"},
    {"\xFD"
     "7zXZ",
     "this file is packed with xz; unpack it with unxz"},
    {"7z\xBC\xAF", "this is a 7z archive; unpack it first"},
    {"Rar!", "this is a RAR archive; unpack it first"},
    {"%PDF", "this is a PDF; export the table as .csv or .xlsx"},
    {"PAR1", "this is a Parquet file; export the table as .csv"},
    {"SQLite format 3", "this is a database; export the table as .csv"},
    {"100,NEM12", meter_messages},
    {"100,NEM13", meter_messages},
    {"UNA:+", meter_messages},
    {"UNB+", meter_messages},
    {"ISA*", meter_messages},
}};

Message separator_name(char separator) {
    switch (separator) {
        case ',':
            return tr("commas");
        case ';':
            return tr("semicolons");
        case '\t':
            return tr("tabs");
        default:
            return tr("other signs");
    }
}

bool begins_json(std::string_view line) {
    return line.starts_with('{') || line.starts_with('[');
}

// The line in which JSON begins behind others that are not a table: ```json, or a comment. 0 for
// any other text. Lines that begin with // are JSON for this program.
std::size_t line_of_json(std::string_view front) {
    constexpr std::size_t max_lines = 20;
    bool only_comments = true;
    for (std::size_t line = 1; line <= max_lines && !front.empty(); ++line) {
        const std::size_t end = std::min(front.find('\n'), front.size());
        const std::string_view text = trimmed(front.substr(0, end));
        front.remove_prefix(std::min(end + 1, front.size()));
        if (begins_json(text)) {
            return only_comments ? 1 : line;
        }
        const bool is_comment = text.starts_with("//") || text.empty();
        if (!is_comment && !text.starts_with("```") && !text.starts_with('#')) {
            return 0;
        }
        only_comments = only_comments && is_comment;
    }
    return 0;
}

std::string first_bytes_of(const OpenStream& open) {
    Window window(open());
    window.want(first_bytes);
    return std::string(window.text().substr(0, first_bytes));
}

void try_csv(
    const OpenStream& text, const std::string& coding, const Wanted& wanted, TableFinder& finder
) {
    const std::string front = first_bytes_of(text);
    const char line_end = front.contains('\n') || !front.contains('\r') ? '\n' : '\r';
    std::string separators = ",;\t|";
    if (wanted.separator != '\0') {
        std::erase(separators, wanted.separator);
        separators.insert(separators.begin(), wanted.separator);
    }
    for (const char separator : separators) {
        const Dialect dialect{.separator = separator, .line_end = line_end};
        const bool found = finder.try_layout({
            .words = tr("CSV in {}", coding),
            .details = tr(", separated by {}", separator_name(separator)),
            .open = [text, dialect] { return std::make_unique<CsvRows>(text(), dialect); },
            .separator = separator,
        });
        if (found && !wanted.any_columns) {
            return;
        }
    }
}

void try_json(const OpenStream& text, const Wanted& wanted, TableFinder& finder) {
    for (const JsonList& list : find_json_lists(text)) {
        const bool found = finder.try_layout({
            .words = list.is_top         ? Message("JSON Lines", "JSON Lines")
                     : list.name.empty() ? Message("JSON", "JSON")
                                         : tr("JSON, the entries of {}", list.name),
            .open = [text, list] { return json_rows(text(), list); },
            .fills_rows = true,
            .has_header = false,
            .columns = list.columns,
            .titles = list.beside,
        });
        if (found && !wanted.any_columns) {
            return;
        }
    }
}

void try_green_button(const OpenStream& text, TableFinder& finder) {
    const GreenButtonRows rows = green_button_rows(text);
    finder.try_layout({
        .words =
            rows.has_other_series
                ? tr("Green Button (ESPI), of each meter the series with the shortest intervals")
                : tr("Green Button (ESPI)"),
        .open = rows.open,
        .has_header = false,
        .columns = {green_button_columns.begin(), green_button_columns.end()},
    });
}

// A text in any encoding: JSON, CSV or Green Button.
void try_text(const OpenStream& bytes, const Wanted& wanted, TableFinder& finder) {
    const std::string front = first_bytes_of(bytes);
    if (front.empty()) {
        read_error("the file is empty");
    }
    for (const auto& [begin, message] : foreign) {
        if (front.starts_with(begin)) {
            throw ReadError(look_up(message));
        }
    }
    const std::size_t begin =
        front.find_first_not_of(std::string_view("\xEF\xBB\xBF\xFE\xFF\0 \t\r\n", 10));
    const char first = begin == std::string::npos ? '\0' : front[begin];
    const std::size_t json_line = line_of_json(front);
    const bool is_json = first == '{' || first == '[' || json_line == 1;
    if (!is_json && json_line > 1) {
        read_error("the JSON begins in line {}; remove the lines before it", json_line);
    }
    const bool is_meter_feed = first == '<' && is_green_button(front);
    if (first == '<' && !is_meter_feed) {
        read_error("this is a web page or XML; open it in a spreadsheet and save it as .xlsx");
    }
    if (!is_json && !is_meter_feed && front.size() == first_bytes &&
        front.find_first_of("\r\n") == std::string::npos) {
        read_error("the first line is longer than a megabyte; this is not a table");
    }
    const TextFile text = open_text(bytes, wanted.encoding);
    finder.use_encoding(text.encoding);
    if (is_json) {
        try_json(text.open, wanted, finder);
    } else if (is_meter_feed) {
        try_green_button(text.open, finder);
    } else {
        try_csv(text.open, text.encoding.name, wanted, finder);
    }
}

void try_workbook(const Archive& archive, TableFinder& finder) {
    const Workbook book(archive);
    std::string with_columns;
    for (const Workbook::Sheet& sheet : book.sheets()) {
        const bool found = finder.try_layout({
            .words = tr("XLSX, sheet {}", sheet.name),
            .open = [book, sheet] { return book.rows(sheet); },
            .fills_rows = true,
        });
        if (found) {
            with_columns += (with_columns.empty() ? "" : ", ") + sheet.name;
        }
    }
    if (finder.count() > 1) {
        read_error(
            "several sheets have these columns: {}. Save each of them as a file of its own",
            with_columns
        );
    }
}

void try_file(const Input& input, const Wanted& wanted, TableFinder& finder, bool inside);

// The only table in a zip file.
void try_archive(const Archive& archive, const Wanted& wanted, TableFinder& finder, bool inside) {
    if (archive.has("xl/workbook.xml")) {
        try_workbook(archive, finder);
        return;
    }
    if (archive.has("content.xml")) {
        read_error("this is an OpenDocument file; save it as .xlsx or .csv");
    }
    if (inside) {
        read_error("there is another zip file in the zip file; unpack it first");
    }
    if (archive.names().size() != 1) {
        read_error(
            "the zip file has {} files, not one; unpack it and name the ones to import",
            archive.names().size()
        );
    }
    const OpenStream open = [archive] { return archive.stream(archive.names().front()); };
    if (first_bytes_of(open).starts_with("PK")) {
        // A workbook in a zip file: its parts are not read in their order.
        try_file(Input::copy_of(*open()), wanted, finder, true);
    } else {
        try_text(open, wanted, finder);
    }
}

void try_file(const Input& input, const Wanted& wanted, TableFinder& finder, bool inside) {
    const OpenStream bytes = [input] { return input.stream(); };
    const std::string front = first_bytes_of(bytes);
    if (front.starts_with("PK\x03\x04") || front.starts_with("PK\x05\x06")) {
        try_archive(Archive(input), wanted, finder, inside);
    } else {
        try_text(bytes, wanted, finder);
    }
}

// The table that `look` finds, or what it throws as a refusal.
template <typename Look>
Result<Table> table_by(const Wanted& wanted, const Look& look) {
    try {
        TableFinder finder(wanted);
        look(finder);
        return finder.take();
    } catch (const ReadError& read_error) {
        return std::unexpected(read_error.message);
    }
}

}  // namespace

void read_all_rows(const std::string& path) try {
    const Wanted nothing;
    const auto read = [&](const Input& input) {
        static_cast<void>(table_by(nothing, [&](TableFinder& finder) {
            finder.read_layouts_through();
            try_file(without_gzip(input), nothing, finder, false);
        }));
    };
    const Input whole = without_gzip(Input::open(path));
    read(whole);
    if (const PackedFile packed(whole.path()); packed.members().size() > 1) {
        for (const std::string& member : packed.members()) {
            read(packed.open(member));
        }
    }
} catch (const ReadError&) {
    return;  // the program meets it too, and reports it
}

Result<Table> Table::open(const std::string& path, const Wanted& wanted) {
    return table_by(wanted, [&](TableFinder& finder) {
        try_file(without_gzip(open_after_trial(path)), wanted, finder, false);
    });
}

Result<Table> Table::of_text(std::string text, const Wanted& wanted) {
    return table_by(wanted, [&](TableFinder& finder) {
        try_text(stream_of(std::move(text)), wanted, finder);
    });
}

}  // namespace tanji::table
