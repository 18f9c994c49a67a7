// Header detection. For each candidate layout of a file (separator, sheet or JSON list), it
// searches the first 50 rows for the wanted columns. It copes with title lines, headers of two rows
// and duplicate names; if no layout fits, the error says what the file has instead. This module
// also has the multilingual vocabulary (words.txt) by which columns and cells are recognised.

#pragma once

#include "node/characters/encoding.h"
#include "tools/lib/table/table.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::table {

// The index of a column: with exactly this name, or else one that differs in letter case, blanks,
// `_` and `-` only.
std::optional<std::size_t> find_column(
    const std::vector<std::string>& columns, std::string_view name
);

// What a file says about all its rows: names, each with its value (`Account Number,1234`).
using Titles = std::vector<std::pair<std::string, std::string>>;

// One way to read a file as a table.
struct Layout {
    Message words;         // `CSV in UTF-8`
    Message details = {};  // `, separated by commas`
    std::function<RowsPtr()> open;
    char separator = '\0';  // of CSV
    bool fills_rows = false;
    bool has_header = true;                 // JSON names its columns in each entry
    std::vector<std::string> columns = {};  // without a header
    Titles titles = {};                     // the same
};

// Looks for the header in several ways to read a file.
class TableFinder {
public:
    explicit TableFinder(const Wanted& wanted) : wanted_(wanted) {}

    // Says how the next layouts are decoded.
    void use_encoding(const characters::Encoding& encoding) { encoding_ = encoding; }
    // From now on, try_layout() also reads all rows, and returns true.
    void read_layouts_through() { reads_through_ = true; }
    // True if the layout has a row with the wanted columns.
    bool try_layout(const Layout& layout);
    // The table of the first layout that had them. Throws a ReadError that says what is there
    // instead.
    Table take();

    std::size_t count() const { return tables_.size(); }

private:
    static bool add_titles(
        const std::vector<std::string>& wanted, const Titles& above, Table& table
    );
    struct Header {
        std::vector<std::string> names;
        std::size_t cells = 0;  // with those behind the last name
        std::uint64_t line = 0;
    };
    // The first rows of a file.
    using TableSample = std::vector<Header>;
    static TableSample sample_of_rows(const Layout& layout);
    static bool is_table_above(const TableSample& front, std::size_t column_index);
    static std::optional<Header> joined(const Header& groups, const Header& header);
    // Whether these are all columns of one of the wanted lists.
    bool has_required_columns(const std::vector<std::string>& names) const;
    bool find_header(const Layout& layout);
    bool try_header(const Layout& layout, const Header& header, const Titles& above);

    const Wanted& wanted_;
    bool reads_through_ = false;
    std::optional<characters::Encoding> encoding_;
    std::vector<Table> tables_;
    Layout numbered_;  // the widest layout, with numbers as the names of its columns
    // the row with the most columns, for the refusal
    std::vector<std::string> widest_;
    std::uint64_t widest_line_ = 0;
    Message widest_words_;
    Message widest_details_;
};

// The vocabulary.

struct Word {
    std::string text;  // in small letters
    std::string key;   // as name_key() writes it
};
using Words = std::vector<Word>;

// A list of words. REQUIRES: words.txt has it.
const Words& words(std::string_view list);

// Whether the name of a column has one of the words in it. Letter case, blanks, `_` and `-` make no
// difference.
bool has_word(std::string_view name, const Words& words);

// Whether a cell is one of the words. Chinese words can have others around them.
bool matches_word(std::string_view cell, const Words& words);

}  // namespace tanji::table
