#include "tools/lib/table/count_lines.h"

#include "ledger/base/text.h"
#include "tools/lib/table/encoding.h"
#include "tools/lib/table/table_finder.h"

#include <algorithm>
#include <charconv>
#include <optional>

namespace tanji::table {
namespace {

constexpr std::string_view count_digits = "0123456789";
constexpr std::string_view around_label = "\t ,;:|=#*()[]";

// Tabs separate the cells, except in 共1,234笔, which a CSV file splits at its comma.
std::string joined_cells(std::span<const std::string_view> cells) {
    std::string text;
    bool may_continue = false;
    for (const std::string_view cell : cells) {
        (text += may_continue ? ',' : '\t') += folded(cell);
        may_continue = is_digit(text.back()) && (may_continue || !is_digit(cell.front()));
    }
    return text;
}

// The last phrase of the text before a number, as name_key() writes it.
std::string label_in(std::string_view text) {
    text = text.substr(0, text.find_last_not_of(around_label) + 1);
    return name_key(text.substr(text.find_last_of(is_ascii(text) ? "\t,;|#(" : "\t,;|#( ") + 1));
}

// Takes a number off the front. Nothing if it is a decimal, a date, a time or too long for a count.
std::optional<std::uint64_t> take_count(std::string_view& text) {
    constexpr std::uint64_t first_date = 19'700'101;
    std::string digits;
    bool is_whole = true;
    for (bool more = true; more;) {
        const std::size_t end = std::min(text.find_first_not_of(count_digits), text.size());
        digits += text.substr(0, end);
        text.remove_prefix(end);
        const std::size_t next = std::min(text.find_first_not_of(count_digits, 1), text.size());
        const bool is_group = next == 4 && (text[0] == ',' || text[0] == ' ');
        more = is_group || (next > 1 && std::string_view(".-/:").contains(text[0]));
        is_whole = is_whole && (!more || text[0] == ',');
        text.remove_prefix(more ? 1 : 0);
    }
    std::uint64_t number = first_date;
    std::from_chars(digits.data(), digits.data() + digits.size(), number);
    return is_whole && number < first_date ? std::optional(number) : std::nullopt;
}

bool is_listed(std::string_view list, std::string_view key) {
    return std::ranges::count(words(list), key, &Word::key) > 0;
}

// Nothing if the words around a number do not make it a count of rows.
std::optional<StatedCount::Kind> labelled_kind(std::string_view label, std::string_view behind) {
    behind = trimmed(behind);
    const std::string_view unit = behind.substr(0, behind.find_first_of("\t ,;:|.()[]"));
    const bool has_unit = is_listed("row unit", unit.substr(0, unit.find("。")));
    if ((is_listed("row count", label) && !unit.starts_with("万")) ||
        (is_listed("all rows", label) && has_unit)) {
        return StatedCount::Kind::all;
    }
    const bool is_part = unit.starts_with("笔") || unit == "records" || label.ends_with("笔数");
    return is_part ? std::optional(StatedCount::Kind::part) : std::nullopt;
}

}  // namespace

CountLine read_count_line(std::span<const std::string_view> cells, bool is_below_header) {
    const std::string joined = joined_cells(cells);
    std::string_view text = joined;
    const std::size_t begin = std::min(text.find_first_not_of(around_label), text.size());
    const std::size_t end = std::min(text.find_first_of("\t ,;:|=0123456789", begin), text.size());
    const std::string_view mark = text.substr(begin, end - begin);
    // T can also begin a row that was cut off.
    const bool is_short_trailer =
        is_listed("short trailer", mark) && cells.size() <= 4 && end < text.size() &&
        !is_digit(text[end]) &&
        text.find_first_not_of("0123456789\t ,;|.-", end) == std::string_view::npos;
    const bool is_trailer = is_below_header && (is_short_trailer || is_listed("trailer", mark));
    text.remove_prefix(is_trailer ? end : 0);
    CountLine line{.counts = {}, .is_summary = is_trailer};
    const bool begins_total = has_word(mark, words("total"));
    const bool names_lines = joined.contains("line") || joined.contains("行数");
    for (bool is_first = true; text.find_first_of(count_digits) != std::string_view::npos;
         is_first = false) {
        const std::size_t at = text.find_first_of(count_digits);
        const std::string label = label_in(text.substr(0, at));
        text.remove_prefix(at);
        const auto number = take_count(text);
        auto kind = labelled_kind(label, text);
        bool may_count_lines = names_lines || text.starts_with("行");
        const std::string ending = name_key(text.substr(0, text.find_last_not_of(").") + 1));
        if (is_first && label.empty() && is_listed("query result", ending)) {
            kind = StatedCount::Kind::all;
            may_count_lines = false;
        } else if (is_trailer && label.empty()) {
            may_count_lines = may_count_lines || (!kind && is_ascii(joined));
            kind = kind ? StatedCount::Kind::all : StatedCount::Kind::unlabelled;
        }
        if (number && kind) {
            line.counts.push_back({*number, *kind, may_count_lines});
            line.is_summary = line.is_summary || begins_total || is_first;
        }
    }
    return line;
}

}  // namespace tanji::table
