#include "tools/lib/table/table_finder.h"

#include "tools/lib/table/encoding.h"

#include <algorithm>
#include <cassert>
#include <functional>
#include <map>
#include <ranges>
#include <set>

#include <fmt/ranges.h>

namespace tanji::assets {
extern const std::string_view column_words;
}  // namespace tanji::assets

namespace tanji::table {
namespace {

constexpr std::size_t header_rows = 50;  // how far down a header may stand

std::size_t names_in(const std::vector<std::string>& names) {
    return static_cast<std::size_t>(std::ranges::count_if(names, [](const std::string& name) {
        return !name.empty();
    }));
}

// Columns of one name are `km`, `km (2)` and so on, so that a map can mean each of them.
std::vector<std::string> deduplicate_names(std::vector<std::string> names) {
    std::map<std::string, int, std::less<>> seen;
    for (std::string& name : names) {
        if (const int count = name.empty() ? 1 : ++seen[name]; count > 1) {
            name += fmt::format(" ({})", count);
        }
    }
    return names;
}

// Says which of the wanted names several columns have, of which only the first is wanted.
Message duplicates_text(
    const std::vector<std::string>& names, const std::vector<std::string>& wanted
) {
    std::set<std::string> twins;
    for (const std::string& name : wanted) {
        const auto column_index = find_column(names, name);
        const std::string next = column_index ? names[*column_index] + " (2)" : "";
        if (column_index && find_column(names, next) && !find_column(wanted, next)) {
            twins.insert(names[*column_index]);
        }
    }
    Message words;
    for (const std::string& name : twins) {
        words += tr(", the first of several columns {}", name);
    }
    return words;
}

// Whether a row can be the header of a table of which nothing is known: names, and no numbers.
bool looks_like_header(const std::vector<std::string>& names) {
    const auto is_name = [](const std::string& name) {
        return !name.empty() && name.find_first_not_of("0123456789.,:-+/ TZ") != std::string::npos;
    };
    const auto is_time = [&](const std::string& name) {
        return !is_name(name) && name.contains(':') && name.contains(' ');
    };
    const auto named = std::ranges::count_if(names, is_name);
    // Columns in between can be unnamed. Empty cells at the end are the padding of a title.
    const bool has_unnamed = named * 2 > std::ssize(names) && !names.back().empty() &&
                             named + std::ranges::count(names, "") == std::ssize(names);
    return names.size() > 1 && (named >= std::ssize(names) - 1 || has_unnamed) &&
           std::ranges::none_of(names, is_time);
}

// `Account Number: 1234` in one cell.
std::optional<std::pair<std::string, std::string>> title_in(const std::vector<std::string>& names) {
    if (names.size() != 1) {
        return std::nullopt;
    }
    const std::string text = ordinary(names[0]);
    const std::size_t colon = text.find(':');
    const std::string_view name = trimmed(std::string_view(text).substr(0, colon));
    if (colon == std::string::npos || name.empty() || (name.back() >= '0' && name.back() <= '9')) {
        return std::nullopt;  // 13:51 is a time
    }
    return std::pair(
        std::string(name), std::string(trimmed(std::string_view(text).substr(colon + 1)))
    );
}

// The first of the wanted names that is missing, or an empty text.
std::string missing_in(
    const std::vector<std::string>& names, const std::vector<std::string>& wanted
) {
    for (const std::string& name : wanted) {
        if (!find_column(names, name)) {
            return name;
        }
    }
    return {};
}

void read_through(const Layout& layout) try {
    const RowsPtr rows = layout.open();
    for (Row row; rows->next(row);) {
    }
} catch (const ReadError&) {
    return;  // the next sheet may be the wanted one
}

using WordLists = std::map<std::string, Words, std::less<>>;

// `status: state, result`
WordLists read_word_lists(std::string_view text) {
    WordLists lists;
    for (const auto part : std::views::split(text, '\n')) {
        std::string_view line(part.begin(), part.end());
        const std::size_t colon = line.find(": ");
        if (line.starts_with('#') || colon == std::string_view::npos) {
            continue;
        }
        Words& words = lists[std::string(line.substr(0, colon))];
        for (std::size_t at = colon; at < line.size(); at = line.find(", ", at)) {
            at += 2;
            const std::string_view word = line.substr(at, line.find(", ", at) - at);
            words.push_back({std::string(word), name_key(word)});
        }
    }
    return lists;
}

}  // namespace

// Adds the wanted columns that stand only in lines above the header. False if one of them is
// nowhere, or if the header itself has too few of them.
bool TableFinder::add_titles(
    const std::vector<std::string>& wanted, const Titles& above, Table& table
) {
    for (const std::string& name : wanted) {
        if (find_column(table.columns_, name)) {
            continue;
        }
        const auto title = std::ranges::find_if(above, [&](const auto& line) {
            return name_key(line.first) == name_key(name);
        });
        if (title == above.end()) {
            return false;
        }
        table.columns_.push_back(title->first);
        table.same_cells_.push_back(title->second);
    }
    return table.same_cells_.empty() || 2 * table.same_cells_.size() < wanted.size();
}

bool TableFinder::has_required_columns(const std::vector<std::string>& names) const {
    if (wanted_.is_header) {
        return wanted_.is_header(names);
    }
    return !wanted_.any_columns && std::ranges::any_of(wanted_.columns, [&](const auto& wanted) {
        return missing_in(names, wanted).empty();
    });
}

bool TableFinder::try_header(const Layout& layout, const Header& header, const Titles& above) {
    if (names_in(header.names) > names_in(widest_)) {
        widest_ = header.names;
        widest_line_ = header.line;
        widest_words_ = layout.words;
        widest_details_ = layout.details;
    }
    std::vector<std::string> names = deduplicate_names(header.names);
    // pandas and R write no name above their index, which often has the times.
    const auto wants_index = [](const auto& wanted) {
        return find_column(wanted, "unnamed").has_value();
    };
    if (!names.empty() && names[0].empty() &&
        (wanted_.any_columns || std::ranges::any_of(wanted_.columns, wants_index))) {
        names[0] = "unnamed";
    }
    // A map can name the columns of the hours themselves.
    auto hours = find_hour_columns(header.names);
    if (hours && has_required_columns(names)) {
        hours.reset();
    }
    const std::size_t variants =
        wanted_.any_columns || wanted_.is_header ? 1 : wanted_.columns.size();
    for (std::size_t i = 0; i < variants; ++i) {
        Table table;
        table.names_ = header.names.size();
        table.hours_ = hours;
        table.columns_ = hours ? without_hours(names, *hours) : names;
        const bool fits =
            wanted_.is_header ? wanted_.is_header(table.columns_)
            : wanted_.any_columns
                ? looks_like_header(hours ? without_hours(header.names, *hours) : header.names)
                : add_titles(wanted_.columns[i], above, table);
        if (!fits) {
            continue;
        }
        if (wanted_.any_columns) {
            for (const auto& [name, cell] : above) {
                table.columns_.push_back(name);
                table.same_cells_.push_back(cell);
            }
        }
        table.open_ = layout.open;
        table.fills_rows_ = layout.fills_rows;
        table.keeps_ragged_cells_ = wanted_.keeps_ragged_cells;
        table.header_line_ = header.line;
        table.cells_ = header.cells;
        table.found_ = layout.words + layout.details;
        table.separator_ = layout.separator;
        if (encoding_ && encoding_->name != "UTF-8" && layout.separator == '\0') {
            table.found_ += tr(", encoded in {}", encoding_->name);  // the words of CSV say it
        }
        if (header.line > 1) {
            table.found_ += tr(", columns in line {}", header.line);
        }
        if (table.hours_) {
            table.found_ += tr(", {} columns for the times of a day", table.hours_->count);
        }
        if (!wanted_.any_columns) {
            table.found_ += duplicates_text(names, wanted_.columns[i]);
        }
        table.variant_ = i;
        const bool is_shown =
            !wanted_.any_columns && !std::ranges::all_of(wanted_.columns[i], is_ascii);
        if (encoding_) {
            table.encoding_ = encoding_->name;
            table.is_encoding_guessed_ =
                encoding_->is_detected && encoding_->name != "UTF-8" && !is_shown;
        }
        tables_.push_back(std::move(table));
        return true;
    }
    return false;
}

TableFinder::TableSample TableFinder::sample_of_rows(const Layout& layout) {
    const RowsPtr rows = layout.open();
    TableSample front;
    for (Row row; front.size() < header_rows && rows->next(row);) {
        Header header{.names = {}, .cells = row.cells.size(), .line = row.line};
        for (const std::string_view cell : row.cells) {
            header.names.emplace_back(trimmed(cell));
        }
        while (!header.names.empty() && header.names.back().empty()) {
            header.names.pop_back();
        }
        front.push_back(std::move(header));
    }
    return front;
}

// Names in two rows, of which the first tells those of the second apart:
//
//     ride;planned;;actual;
//     ;start;end;start;end
//
// They are `planned start` and so on. Nothing for other rows.
std::optional<TableFinder::Header> TableFinder::joined(const Header& groups, const Header& header) {
    Header both = header;
    both.names.resize(std::max(groups.names.size(), header.names.size()));
    const std::vector<std::string> below = both.names;
    std::string group;
    bool has_wide_group = false;
    std::set<std::string> seen;
    for (std::size_t i = 0; i < below.size(); ++i) {
        const std::string above = i < groups.names.size() ? groups.names[i] : "";
        const bool is_twin = !below[i].empty() && std::ranges::count(below, below[i]) > 1;
        group = above.empty() ? group : above;
        both.names[i] = is_twin ? group + ' ' + below[i] : above + below[i];
        has_wide_group = has_wide_group || (is_twin && above.empty());
        // Below a usual header, the first row of the table has a value for each name.
        const bool is_value = !is_twin && !above.empty() && !below[i].empty();
        if (is_value || (is_twin && !seen.insert(both.names[i]).second)) {
            return std::nullopt;
        }
    }
    return has_wide_group && looks_like_header(both.names) ? std::optional(std::move(both))
                                                           : std::nullopt;
}

// Whether a header with a single row stands here, and another table with other columns follows:
//
//     Meter;From;To;Unit
//     1111;2026-12-01;2026-12-10;W
//     Time;Value
//     2026-12-01T00:30:00+01:00;400
bool TableFinder::is_table_above(const TableSample& front, std::size_t column_index) {
    if (column_index + 3 >= front.size()) {
        return false;
    }
    const Header& header = front[column_index];
    const Header& next = front[column_index + 2];
    return header.cells > 1 && next.cells > 1 && front[column_index + 1].cells == header.cells &&
           next.cells != header.cells && front[column_index + 3].cells == next.cells &&
           looks_like_header(header.names) && !looks_like_header(front[column_index + 1].names) &&
           looks_like_header(next.names) && !looks_like_header(front[column_index + 3].names);
}

bool TableFinder::try_layout(const Layout& layout) {
    const bool is_found = find_header(layout);
    if (reads_through_) {
        read_through(layout);
    }
    return is_found || reads_through_;
}

bool TableFinder::find_header(const Layout& layout) {
    if (!layout.has_header) {
        return try_header(layout, {layout.columns, layout.columns.size(), 0}, layout.titles);
    }
    const TableSample front = sample_of_rows(layout);
    const auto widest =
        std::ranges::max_element(front, {}, [](const Header& row) { return row.names.size(); });
    if (widest != front.end() && widest->names.size() > numbered_.columns.size()) {
        numbered_ = layout;
        numbered_.details += tr(", without a header");
        numbered_.has_header = false;
        while (numbered_.columns.size() < widest->names.size()) {
            numbered_.columns.push_back(fmt::format("column {}", numbered_.columns.size() + 1));
        }
    }
    Titles above;
    Titles above_pair;
    const Header* pair = nullptr;  // two names can be a title or the header of a narrow table
    for (std::size_t column_index = 0; column_index < front.size(); ++column_index) {
        const Header& header = front[column_index];
        if (is_table_above(front, column_index) && !has_required_columns(header.names)) {
            const std::vector<std::string>& cells = front[++column_index].names;
            for (std::size_t i = 0; i < std::min(header.names.size(), cells.size()); ++i) {
                above.emplace_back(header.names[i], cells[i]);
            }
            std::erase_if(above, [](const auto& title) {
                return title.first.empty() || title.second.empty();
            });
            continue;
        }
        const auto both = column_index + 1 < front.size() ? joined(header, front[column_index + 1])
                                                          : std::nullopt;
        if (both && try_header(layout, *both, above)) {
            return true;
        }
        const bool is_pair = header.names.size() == 2;
        if (!(is_pair && wanted_.any_columns) && try_header(layout, header, above)) {
            return true;
        }
        if (is_pair) {
            above_pair = pair == nullptr ? above : above_pair;
            pair = pair == nullptr ? &header : pair;
            above.emplace_back(header.names[0], header.names[1]);
        } else if (auto title = title_in(header.names)) {
            above.push_back(*std::move(title));
        }
    }
    return wanted_.any_columns && pair != nullptr && try_header(layout, *pair, above_pair);
}

Table TableFinder::take() {
    constexpr std::size_t numbered_min = 3;  // any text has one or two columns
    if (tables_.empty() && (wanted_.any_columns ? numbered_.columns.size() >= numbered_min
                                                : has_required_columns(numbered_.columns))) {
        try_layout(numbered_);
    }
    if (!tables_.empty()) {
        // A wrong separator gives fewer columns, or takes a later line for the header.
        const auto likely = [](const Table& table) {
            const std::size_t count =
                table.header_line_ == 0 ? table.names_ : table.columns_.size();
            return std::pair(count, -static_cast<std::int64_t>(table.header_line_));
        };
        Table taken =
            wanted_.any_columns ? *std::ranges::max_element(tables_, {}, likely) : tables_.front();
        for (const Table& table : tables_) {
            taken.lists_.insert(taken.lists_.end(), table.separator_ == 0 ? 1 : 0, table.columns_);
        }
        return taken;
    }
    if (widest_.empty()) {
        read_error("there are no rows in it");
    }
    if (wanted_.any_columns) {
        read_error("no row has the names of columns");
    }
    // The list that comes closest says what is missing.
    std::string missing;
    std::string needed;
    std::size_t fewest = std::string::npos;
    for (const std::vector<std::string>& wanted : wanted_.columns) {
        const auto count =
            static_cast<std::size_t>(std::ranges::count_if(wanted, [&](const std::string& name) {
                return !find_column(widest_, name);
            }));
        if (count < fewest) {
            fewest = count;
            missing = missing_in(widest_, wanted);
            needed = fmt::to_string(fmt::join(std::set(wanted.begin(), wanted.end()), ", "));
        }
    }
    std::string names;
    for (const std::string& name : widest_) {
        if (names.size() > 300) {
            names += ", …";
            break;
        }
        names += names.empty() ? "" : ", ";
        names += name;
    }
    // Under RedactedValues the file's own headings cannot be quoted, because they may be a card.
    if (tr("{}", names).english != names) {
        throw ReadError(
            tr("there is no column {}. The file needs these headings: ", missing) + Message(needed)
        );
    }
    read_error(
        "there is no column {}. Read as {}{}, {} has: {}",
        missing,
        widest_words_,
        widest_details_,
        widest_line_ == 0 ? tr("each entry") : tr("line {}", widest_line_),
        names
    );
}

const Words& words(std::string_view list) {
    static const WordLists lists = read_word_lists(assets::column_words);
    const auto found = lists.find(list);
    assert(found != lists.end());
    return found->second;
}

bool has_word(std::string_view name, const Words& words) {
    const std::string key = name_key(name);
    return std::ranges::any_of(words, [&](const Word& word) { return key.contains(word.key); });
}

bool matches_word(std::string_view cell, const Words& words) {
    const std::string key = name_key(cell);
    return std::ranges::any_of(words, [&](const Word& word) {
        return is_ascii(word.key) ? key == word.key : key.contains(word.key);
    });
}

}  // namespace tanji::table
