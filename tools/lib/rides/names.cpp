#include "tools/lib/rides/names.h"

#include "ledger/base/ids.h"
#include "tools/lib/rides/record_maker.h"
#include "tools/lib/table/encoding.h"
#include "tools/lib/table/table_finder.h"

#include <algorithm>
#include <array>
#include <ranges>

#include <fmt/format.h>

namespace tanji::tools {
namespace {

using table::Row;

// The time of an event as a part of its number: written in one way, however the file prints it. To
// the minute it looks as in files of Citi Bike, some of which also print seconds.
std::string time_in_number(const table::Moment& local, bool to_minute) {
    const auto& [year, month, day] = local.date;
    return to_minute ? fmt::format("{}/{}/{} {}:{:02}", month, day, year, local.hour, local.minute)
                     : fmt::format(
                           "{} {:02}:{:02}:{:02}",
                           to_text(local.date),
                           local.hour,
                           local.minute,
                           local.second
                       );
}

std::optional<std::size_t> place_of(const table::Table& table, const std::string& column) {
    return column.empty() ? std::nullopt : std::optional(table.column_index(column));
}

std::string first_of(const std::vector<std::string>& columns) {
    return columns.empty() ? "" : columns.front();
}

struct Region {
    std::string code;
    std::string chinese;
    std::string english;
};

const std::vector<Region>& regions() {
    static const std::vector<Region> all = [] {
        std::vector<Region> read;
        for (const auto& [text, key] : table::words("region")) {  // `440300 深圳 Shenzhen`
            const std::size_t chinese = text.find(' ') + 1;
            const std::size_t english = text.find(' ', chinese) + 1;
            read.push_back(
                {text.substr(0, chinese - 1),
                 text.substr(chinese, english - 1 - chinese),
                 text.substr(english)}
            );
        }
        return read;
    }();
    return all;
}

// Whether a name can mean this region, if all lies in `around`. Many cities have a district of the
// same name, so that only the city tells which one is meant.
bool can_be(const Region& region, std::string_view around) {
    const bool is_district = !region.code.ends_with("00");
    const bool knows_city = around.size() == region.code.size() && !around.ends_with("0000");
    return around.empty() || region_covers(region.code, around) ||
           (region_covers(around, region.code) && (!is_district || knows_city));
}

// A province around the city says nothing new.
std::string smaller_one(const std::string& code, std::string_view around) {
    return !around.empty() && region_covers(code, around) ? std::string(around) : code;
}

// Takes what stands behind the name of a region: 市 of 深圳市.
bool take_ending(std::string_view& text) {
    constexpr auto endings = std::to_array<std::string_view>(
        {"特别行政区", "壮族自治区", "回族自治区", "维吾尔自治区", "自治区", "省", "市", "区", "县"}
    );
    const auto* const ending = std::ranges::find_if(endings, [&](std::string_view each) {
        return text.starts_with(each);
    });
    text.remove_prefix(ending == endings.end() ? 0 : ending->size());
    return ending != endings.end();
}

// Reads 广东省深圳市南山区 from the front.
std::optional<std::string> read_chinese(std::string_view text, std::string_view around) {
    std::string found;
    for (bool is_closed = true; !text.empty();) {
        const auto next = std::ranges::find_if(regions(), [&](const Region& region) {
            return text.starts_with(region.chinese) && region.code != found &&
                   (found.empty() || region_covers(found, region.code)) &&
                   can_be(region, found.empty() ? around : found);
        });
        if (next == regions().end()) {
            // 海南藏族自治州 is not in 海南, but 广州市天河区 is in 广州.
            return is_closed && !found.empty() ? std::optional(smaller_one(found, around))
                                               : std::nullopt;
        }
        found = next->code;
        text.remove_prefix(next->chinese.size());
        is_closed = take_ending(text);
    }
    return found.empty() ? std::nullopt : std::optional(smaller_one(found, around));
}

}  // namespace

Names::Names(const table::Table& table, const TableMap& map)
    : map_(map),
      account_(cells_of(table, {map.account})),
      operator_(cells_of(table, map.operator_columns)),
      number_(cells_of(table, map.number)),
      spare_(cells_of(table, {map.spare_number})),
      order_(cells_of(table, map.order)),
      region_(place_of(table, map.region)),
      evidence_(place_of(table, map.evidence)),
      start_(place_of(table, first_of(map.start))),
      end_(place_of(table, first_of(map.end))),
      guessed_encoding_(table.is_encoding_guessed() ? table.encoding() : "") {
    for (const KeyColumn& key : map.keys) {
        keys_.push_back(place_of(table, key.column));
    }
}

Names::Cells Names::cells_of(const table::Table& table, const std::vector<std::string>& columns)
    const {
    Cells cells;
    for (const std::string& column : columns) {
        const bool is_there = table::find_column(table.columns(), column).has_value();
        if (!column.empty() && (is_there || map_.spare_number.empty())) {
            const auto digits = map_.digits.find(column);
            cells.push_back(
                {.column = column,
                 .column_index = table.column_index(column),
                 .digits = digits == map_.digits.end() ? 0 : digits->second}
            );
        }
    }
    return cells;
}

void Names::see(const Row& row) {
    has_numbers_ = has_numbers_ || std::ranges::any_of(number_, [&](const Cell& cell) {
                       return !table::trimmed(row.cells[cell.column_index]).empty();
                   });
    for (Cells* const cells : {&account_, &operator_, &number_, &spare_, &order_}) {
        for (Cell& cell : *cells) {
            const std::string_view name = row.cells[cell.column_index];
            for (const table::CellNote& note : row.notes) {
                if (note.column_index == cell.column_index) {
                    cell.shown_digits = std::max(cell.shown_digits, note.digits);
                    cell.looks_different |= note.has_pattern || note.digits > 0;
                }
            }
            cell.looks_different |=
                name.starts_with('`') || name.starts_with('\'') || name.starts_with("=\"");
            cell.names.see(name);
            cell.cut.see(name, row.line);
            cell.rounded.see(name, row.line);
            if (!guessed_encoding_.empty() && guessed_name_.empty() && !table::is_ascii(name)) {
                guessed_name_ = table::trimmed(name);
                guessed_line_ = row.line;
            }
        }
    }
}

void Names::settle() {
    if (!guessed_name_.empty()) {
        table::read_error(
            "is {} the name in line {}? The file does not say how its characters are written, and "
            "{} is a guess. If it is right, say --encoding {}; if not, name the right one, or save "
            "the file as UTF-8",
            guessed_name_,
            guessed_line_,
            guessed_encoding_,
            guessed_encoding_
        );
    }
    if (!spare_.empty() && !has_numbers_) {
        number_ = std::move(spare_);
    }
    // Only the user knows whether a card ends with a zero.
    for (const Cells* const cells : {&account_, &operator_, &number_}) {
        for (const Cell& cell : *cells) {
            if (cell.digits == 0 && cell.cut.are_truncated()) {
                table::read_error(
                    "{} in line {} seems to have lost its last digits, like other long numbers of "
                    "the column {}: a spreadsheet keeps the first 15 and writes zeros for the "
                    "others. Export the column as text. If its numbers do end with zeros, write "
                    "digits.\"{}\" = {} into the map",
                    cell.cut.example(),
                    cell.cut.line(),
                    cell.column,
                    cell.column,
                    cell.cut.min_digits()
                );
            }
            if (cell.digits == 0 && cell.rounded.are_rounded()) {
                table::read_error(
                    "{} in line {} seems to be rounded, like all long numbers of the column {}: a "
                    "program kept them as decimals, and close ones became equal. Export the column "
                    "as text. If the numbers are right, write digits.\"{}\" = {} into the map",
                    cell.rounded.example(),
                    cell.rounded.line(),
                    cell.column,
                    cell.column,
                    cell.cut.min_digits()
                );
            }
        }
    }
}

Message Names::words() const {
    Message words = account_.empty() ? tr(", all rows for {}", map_.account_name) : Message();
    if (map_.meter && number_.size() == 1 &&
        (number_[0].column_index == start_ || number_[0].column_index == end_)) {
        words += tr(
            ", with the time {} as the number of the meter: other households will get the same one",
            number_[0].column
        );
    }
    for (const Cells* const cells : {&account_, &number_}) {
        for (const Cell& cell : *cells) {
            if (cell.digits == 0 && cell.shown_digits > 0) {
                words += tr(
                    ", with {} without the zeros that the sheet shows in front: digits.\"{}\" = {} "
                    "in the map keeps them",
                    cell.column,
                    cell.column,
                    cell.shown_digits
                );
            }
        }
    }
    return words;
}

Message Names::format_warning() const {
    if (account_.empty() || account_[0].digits > 0 || !account_[0].looks_different) {
        return {};
    }
    return tr(
        "{} is read as stored: with an apostrophe, backtick or formula, and without what a number "
        "format adds. Export it as plain text, or confirm its length under `digits` in the map",
        account_[0].column
    );
}

std::string Names::name(const Cell& cell, const Row& row) const {
    auto read = cell.names.read(row.cells[cell.column_index]);
    if (!read) {
        reject(row, "malformed", "{}", read.error());
    }
    std::string name = *std::move(read);
    if (std::ranges::any_of(name, [](char c) { return c >= 0 && c < ' '; })) {
        reject(
            row, "malformed", "{}: {} has a line break or an invisible character", cell.column, name
        );
    }
    if (name.empty()) {
        reject(row, "malformed", "the row has no {}", cell.column);
    }
    if (table::is_uninformative(name)) {
        reject(
            row, "malformed", "the row has no {}: {} stands for an empty cell", cell.column, name
        );
    }
    // 0 can be the number of a row, but not that of a person.
    constexpr std::size_t long_number = 8;
    if ((&cell == account_.data() || name.size() >= long_number) && table::is_placeholder(name) &&
        std::ranges::count(map_.not_placeholders, name) == 0) {
        reject(
            row,
            "placeholder",
            "{}: {} is a placeholder for a missing value; if it is real, list it under "
            "not_placeholders in the map",
            cell.column,
            name
        );
    }
    if (name.size() < cell.digits && name.find_first_not_of("0123456789") == std::string::npos) {
        name.insert(0, cell.digits - name.size(), '0');
    }
    return name;
}

std::string Names::account(const Row& row) const {
    if (account_.empty()) {
        return map_.account_name;
    }
    const Cell& cell = account_.front();
    std::string account = name(cell, row);
    if (table::is_total_label(account)) {
        reject(
            row,
            "malformed",
            "{}: {} stands for a sum; leave such rows out with `except` in the map",
            cell.column,
            account
        );
    }
    return map_.accounts_as_printed ? std::string(table::trimmed(row.cells[cell.column_index]))
                                    : account;
}

// The number of the event, from one or several columns.
std::string Names::number(const Cells& parts, const Row& row, const SourceRow& made) const {
    std::string text;
    for (const Cell& part : parts) {
        const bool is_end = part.column_index == end_;
        text += text.empty() ? "" : "/";
        text +=
            map_.zone && (is_end || part.column_index == start_)
                ? time_in_number(
                      map_.zone->to_local(is_end ? made.end : made.start), map_.number_has_minutes
                  )
                : name(part, row);
    }
    return text;
}

void Names::describe(const Row& row, SourceRow& made) const {
    std::string operated = operator_.empty() ? map_.operator_name : "";
    for (const Cell& cell : operator_) {
        operated += (operated.empty() ? "" : "/") + name(cell, row);
    }
    const EventFacts facts{
        .operator_name = operated,
        .number = map_.meter_number + number(number_, row, made),
        .start = made.start,
        .end = made.end,
        .utc_offset_minutes = map_.utc_offset_minutes,
    };
    made.operator_name = operated;
    made.event = event_text(map_.kind, facts);
    if (!order_.empty()) {
        std::string printed = operated;
        for (const Cell& part : order_) {
            printed += '/';
            printed += row.cells[part.column_index];
        }
        made.earlier_events = {std::move(printed)};
        try {
            made.earlier_events.push_back(operated + '/' + number(order_, row, made));
        } catch (const RejectedRow&) {
            // A row without one of these columns never had such a name.
        }
    }
    for (std::size_t i = 0; i < keys_.size(); ++i) {
        const KeyColumn& key = map_.keys[i];
        if (!keys_[i]) {
            made.keys.push_back(key.value);
            continue;
        }
        const std::string_view cell = row.cells[*keys_[i]];
        auto word = key.words.find(table::name_key(cell));
        if (word == key.words.end() && key.is_grid) {
            word = key.words.find(table::name_key(find_grid(table::trimmed(cell))));
        }
        if (word == key.words.end()) {
            reject(row, "key_unknown", "the map has no word {} for {}", cell, key.column);
        }
        made.keys.push_back(word->second);
    }
    if (region_) {
        made.region = table::trimmed(row.cells[*region_]);
    }
    if (evidence_) {
        made.evidence = table::trimmed(row.cells[*evidence_]);
    }
}

std::optional<std::string> find_region(std::string_view text, std::string_view around) {
    constexpr std::size_t code_digits = 6;
    const std::string name = table::ordinary(table::trimmed(text));
    const bool is_number = name.find_first_not_of("0123456789") == std::string::npos;
    if (is_region(name)) {
        return name;
    }
    if (is_number && (name.size() == 9 || name.size() == 12)) {  // with the street or the village
        const std::string code = name.substr(0, code_digits);
        return is_region(code) ? std::optional(code) : std::nullopt;
    }
    if (!table::is_ascii(name.substr(0, 1))) {
        return read_chinese(name, around);
    }
    std::string key = table::name_key(name);
    for (const std::string_view ending : {"district", "city", "province"}) {
        key.resize(key.size() - (key.ends_with(ending) ? ending.size() : 0));
    }
    const auto found = std::ranges::find_if(regions(), [&](const Region& region) {
        return table::name_key(region.english) == key && can_be(region, around);
    });
    return found == regions().end() ? std::nullopt
                                    : std::optional(smaller_one(found->code, around));
}

std::string find_grid(std::string_view text) {
    const std::string region = find_region(text, "CN").value_or("");
    for (const auto& [line, key] : table::words("grid")) {  // `cn-southwest 西南 500000 510000`
        for (const auto part : std::views::split(line, ' ')) {
            const std::string word(part.begin(), part.end());
            if (is_region(word) ? region_covers(word, region)
                                : text == word || text == word + "电网") {
                return line.substr(0, line.find(' '));
            }
        }
    }
    return {};
}

bool is_grid_key(const ledger::Key& key) {
    return std::ranges::all_of(key.values, [](const std::string& value) {
        return find_grid(value) == value;
    });
}

Message region_text(const std::string& code) {
    const auto found = std::ranges::find(regions(), code, &Region::code);
    return found == regions().end()
               ? Message(code)
               : tr_in("region", "{} ({})", code, Message(found->english, found->chinese));
}

}  // namespace tanji::tools
