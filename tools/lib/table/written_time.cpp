#include "tools/lib/table/written_time.h"

#include "ledger/base/text.h"
#include "tools/lib/table/encoding.h"
#include "tools/lib/table/table_finder.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

namespace tanji::table {
namespace {

// What East Asian dates have in the place of separators.
constexpr std::array<std::pair<std::string_view, std::string_view>, 13> signs{{
    {"年", "-"},
    {"月", "-"},
    {"日", " "},
    {"号", " "},
    {"时", ":"},
    {"時", ":"},
    {"点", ":"},
    {"分", ":"},
    {"秒", ""},
    {"上午", " AM "},
    {"下午", " PM "},
    {"−", "-"},
    {"‐", "-"},
}};

constexpr std::array<std::string_view, 12> months{
    "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"
};

bool is_letter(char c) {
    return c >= 'a' && c <= 'z';
}

bool begins_word(const Words& words, std::string_view text, std::size_t min) {
    return text.size() >= min &&
           std::ranges::any_of(words, [&](const Word& word) { return word.key.starts_with(text); });
}

// The English month that a word or the front of one means, if only one can be meant: `jui` is June
// or July in French.
std::string_view month_of(std::string_view text) {
    constexpr std::size_t shortest = 3;
    static const auto names = [] {
        std::array<const Words*, months.size()> lists{};
        for (std::size_t i = 0; i < lists.size(); ++i) {
            lists[i] = &words("month " + std::to_string(i + 1));
        }
        return lists;
    }();
    std::string_view found;
    for (std::size_t i = 0; i < months.size(); ++i) {
        if (begins_word(*names[i], text, shortest)) {
            if (!found.empty()) {
                return {};
            }
            found = months[i];
        }
    }
    return found;
}

// A piece of a text: letters, or what stands between two words.
struct Piece {
    std::string text;
    bool is_word = false;
};

std::vector<Piece> pieces_of(std::string_view text) {
    std::vector<Piece> pieces;
    for (const char c : text) {
        const char small = to_lower(c);
        if (pieces.empty() || pieces.back().is_word != is_letter(small)) {
            pieces.push_back({.text = {}, .is_word = is_letter(small)});
        }
        pieces.back().text += small;
    }
    return pieces;
}

// `p. m.` is one word in three pieces: true if it begins here.
bool is_half_day(const std::vector<Piece>& pieces, std::size_t at) {
    return at + 2 < pieces.size() && (pieces[at].text == "a" || pieces[at].text == "p") &&
           pieces[at + 2].text == "m" &&
           pieces[at + 1].text.find_first_not_of(". ") == std::string::npos;
}

// English months, and no words that only belong to a language.
std::string in_english(std::vector<Piece> pieces) {
    static const Words& weekdays = words("weekday");
    static const Words& beside = words("beside a time");
    std::size_t last_month = 0;
    for (std::size_t i = 0; i < pieces.size(); ++i) {
        last_month = pieces[i].is_word && !month_of(pieces[i].text).empty() ? i : last_month;
    }
    std::string text;
    for (std::size_t i = 0; i < pieces.size(); ++i) {
        const std::string& piece = pieces[i].text;
        const bool is_front = text.find_first_not_of(' ') == std::string::npos;
        if (!pieces[i].is_word) {
            // The dot of an abbreviation ends no number.
            const bool is_dot = i > 0 && pieces[i - 1].is_word && piece.starts_with('.');
            text += is_dot ? ' ' + piece.substr(1) : piece;
        } else if (i == last_month && !month_of(piece).empty()) {
            text += month_of(piece);
        } else if (is_half_day(pieces, i)) {
            text += piece + "m ";
            i += 2;
        } else if (piece == "h" && !text.empty() && is_digit(text.back())) {
            text += i + 1 < pieces.size() && is_digit(pieces[i + 1].text[0]) ? ":" : "";
        } else if (std::ranges::find(beside, piece, &Word::key) != beside.end() ||
                   (is_front && (i < last_month || begins_word(weekdays, piece, 2)))) {
            text += ' ';
        } else {
            text += piece;
        }
    }
    return text;
}

// The date first, then the time of day, and then everything else, such as `PM` and `CST`.
std::string in_usual_order(std::string_view text) {
    std::array<std::string, 3> parts;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find(' '), text.size());
        const std::string_view word = text.substr(0, end);
        text.remove_prefix(std::min(end + 1, text.size()));
        if (word.find_first_not_of(",.;") == std::string_view::npos) {
            continue;  // it stood behind a word that is gone
        }
        const bool is_offset = word.starts_with('+') || word.starts_with('-');
        const bool is_date = std::ranges::any_of(word, is_digit) ||
                             std::ranges::any_of(months, [&](std::string_view month) {
                                 return word.contains(month);
                             });
        std::string& part = parts[is_offset || !is_date ? 2 : word.contains(':') ? 1 : 0];
        part += ' ';
        part += word;
    }
    return std::string(trimmed(parts[0] + parts[1] + parts[2]));
}

// The same time as parse_normalized() reads it, in ASCII:
//
//     2026年6月4日 下午1:51           2026-6-4 PM 1:51
//     mar. 2 juin 2026 à 13h51       2 jun 2026 13:51
//     Thu Jun 04 13:51:00 CST 2026   jun 04 2026 13:51:00 CST
//
// The first function only replaces signs, and is enough for most files. The second one also knows
// the months of other languages, and puts the date in front.
std::string normalize_signs(std::string_view text) {
    std::string plain = ordinary(text);
    for (const auto& [sign, replacement] : signs) {
        for (std::size_t at = plain.find(sign); at != std::string::npos;
             at = plain.find(sign, at)) {
            plain.replace(at, sign.size(), replacement);
        }
    }
    while (plain.ends_with(' ') || plain.ends_with(':')) {
        plain.pop_back();
    }
    return plain;
}

std::string normalize_words(std::string_view text) {
    return in_usual_order(in_english(pieces_of(strip_accents(text))));
}

using Form = ParsedTime::Form;

constexpr std::string_view no_time = "is not a date with a time of day";
constexpr std::string_view no_clock = "has no time of day";

struct Number {
    std::int64_t value = 0;
    std::size_t digits = 0;
};

// Reads numbers, words and signs from the front of a text.
class Reader {
public:
    explicit Reader(std::string_view text) : left_(text) {}

    Number number(std::size_t max = 18) {
        Number read;
        while (read.digits < left_.size() && read.digits < max && is_digit(left_[read.digits])) {
            read.value = 10 * read.value + (left_[read.digits++] - '0');
        }
        left_.remove_prefix(read.digits);
        return read;
    }
    // One of the signs, or 0.
    char sign(std::string_view signs_taken) {
        if (left_.empty() || !signs_taken.contains(left_.front())) {
            return '\0';
        }
        const char taken = left_.front();
        left_.remove_prefix(1);
        return taken;
    }
    bool blanks(std::string_view taken = " ") {
        const std::size_t count = std::min(left_.find_first_not_of(taken), left_.size());
        left_.remove_prefix(count);
        return count > 0;
    }
    // The position of the word at the front in a list of words, which may be abbreviated to `min`
    // letters. 0 if it is not among them.
    int word(std::string_view words, std::size_t min) {
        std::size_t length = 0;
        while (length < left_.size() && to_lower(left_[length]) >= 'a' &&
               to_lower(left_[length]) <= 'z') {
            ++length;
        }
        int digit_weight = 1;
        for (std::size_t at = 0; length >= min && at < words.size(); ++digit_weight) {
            const std::size_t end = std::min(words.find(' ', at), words.size());
            const std::string_view candidate = words.substr(at, end - at);
            if (std::ranges::equal(
                    left_.substr(0, length), candidate.substr(0, length), {}, to_lower
                )) {
                left_.remove_prefix(length);
                return digit_weight;
            }
            at = end + 1;
        }
        return 0;
    }
    bool done() const { return left_.empty(); }
    std::string_view left() const { return left_; }

private:
    std::string_view left_;
};

constexpr std::string_view month_letters =
    "january february march april may june july august september october november december";
constexpr std::string_view weekdays = "monday tuesday wednesday thursday friday saturday sunday";

// Reads the date. False if there is none.
bool read_date(Reader& in, ParsedTime& time) {
    if (in.word(weekdays, 3) != 0) {
        in.blanks(", .");
    }
    if (const int month = in.word(month_letters, 3); month != 0) {  // June 4, 2026
        in.blanks(" .-/");
        const Number day = in.number(2);
        in.blanks(" ,-/");
        const Number year = in.number(4);
        time.form = Form::month_first;
        time.date = {month, static_cast<int>(day.value), static_cast<int>(year.value)};
        time.has_short_year = year.digits == 2;
        return day.digits > 0 && (year.digits == 4 || time.has_short_year);
    }
    const Number first = in.number(4);
    const char between = in.sign("-/. ");
    if (first.digits == 0 || between == '\0') {
        return false;
    }
    in.blanks();
    if (const int month = in.word(month_letters, 3); month != 0) {  // 4 June 2026, 2026-Jun-04
        in.blanks(" .,-/");
        const Number last = in.number(4);
        time.form = first.digits == 4 ? Form::year_first : Form::day_first;
        time.date = {static_cast<int>(first.value), month, static_cast<int>(last.value)};
        time.has_short_year = first.digits <= 2 && last.digits == 2;
        return time.has_short_year ||
               (last.digits > 0 && (first.digits == 4) != (last.digits == 4));
    }
    const Number second = in.number(2);
    if (between == ' ' || second.digits == 0 || in.sign({&between, 1}) == '\0') {
        return false;
    }
    in.blanks();
    const Number third = in.number(4);
    time.date = {
        static_cast<int>(first.value), static_cast<int>(second.value), static_cast<int>(third.value)
    };
    time.form = first.digits == 4 ? Form::year_first
                : between == '.'  ? Form::day_first
                                  : Form::open;
    if (third.digits > 0 && std::max(first.digits, third.digits) == 2) {
        time.form = Form::open;
        time.has_short_year = true;
        return true;
    }
    return first.digits == 4 ? third.digits == 1 || third.digits == 2
                             : first.digits <= 2 && third.digits == 4;
}

// `Z`, `UTC`, `+08:00`, `+0800`, `-05`, `GMT+0800 (CST)`, `CEST`. False for anything else.
bool read_offset(Reader& in, ParsedTime& time) {
    in.blanks();
    if (in.done()) {
        return true;
    }
    if (const ZoneName* const zone = find_zone_name(in.left())) {
        if (zone->is_clear()) {
            time.offset_minutes = zone->offsets[0];
        } else {
            time.zone = zone;
        }
        return true;
    }
    const bool named = in.word("utc gmt", 3) != 0 || in.sign("Zz") != '\0';
    const char side = in.sign("+-");
    if (side != '\0') {
        const Number hours = in.number(2);
        in.sign(":");
        const Number minutes = in.number(2);
        const bool good = hours.digits > 0 && hours.value <= 14 && minutes.value < 60 &&
                          minutes.digits != 1 && (named || hours.digits == 2);
        const auto offset = static_cast<int>(60 * hours.value + minutes.value);
        time.offset_minutes = side == '+' ? offset : -offset;
        if (!good) {
            return false;
        }
    } else if (named) {
        time.offset_minutes = 0;
    }
    in.blanks();
    return in.done() || (side != '\0' && in.left().starts_with('(') && in.left().ends_with(')'));
}

// Buses and trains run on after midnight, and some timetables go on counting: 25:10 is 1:10 on the
// next day.
bool is_clock(const ParsedTime& time) {
    constexpr int hours_max = 30;
    return time.minute < 60 && time.second < 60 && time.hour < hours_max;
}

// Reads the time of day and what follows it.
bool read_clock(Reader& in, ParsedTime& time) {
    int half = in.word("am pm", 2);
    in.blanks();
    const Number hour = in.number(2);
    const bool colon = in.sign(":") != '\0';
    const Number minute = in.number(2);
    if (hour.digits == 0 || !colon || minute.digits != 2) {
        return false;
    }
    time.hour = static_cast<int>(hour.value);
    time.minute = static_cast<int>(minute.value);
    if (in.sign(":") != '\0') {
        const Number second = in.number(2);
        if (second.digits != 2 || (in.sign(".,") != '\0' && in.number().digits == 0)) {
            return false;
        }
        time.second = static_cast<int>(second.value);
    }
    in.blanks();
    half = half != 0 ? half : in.word("am pm", 2);
    if (half != 0) {
        if (time.hour < 1 || time.hour > 12) {
            return false;
        }
        time.hour = time.hour % 12 + (half == 2 ? 12 : 0);
    }
    return is_clock(time) && read_offset(in, time);
}

// A number alone: of a spreadsheet, Unix time, or a date without separators.
std::expected<ParsedTime, std::string_view> read_number(std::string_view text) {
    Reader in(text);
    const Number whole = in.number();
    ParsedTime time;
    std::string_view decimals;
    if (in.sign(".,") != '\0') {
        decimals = in.left();
        if (!std::ranges::all_of(decimals, is_digit)) {
            return std::unexpected(no_time);
        }
    } else if (!in.done()) {
        return std::unexpected(no_time);
    }
    if (whole.digits == 10 || whole.digits == 13) {
        time.form = Form::unix_time;
        time.number = whole.digits == 10 ? whole.value : whole.value / 1'000;
        return time;
    }
    if ((whole.digits == 12 || whole.digits == 14) && decimals.empty()) {  // 20260604135100
        const std::int64_t value = whole.digits == 14 ? whole.value : whole.value * 100;
        const auto part = [&](std::int64_t unit, std::int64_t size) {
            return static_cast<int>(value / unit % size);
        };
        time.date = {part(10'000'000'000, 10'000), part(100'000'000, 100), part(1'000'000, 100)};
        time.hour = part(10'000, 100);
        time.minute = part(100, 100);
        time.second = part(1, 100);
        return is_clock(time) ? std::expected<ParsedTime, std::string_view>(time)
                              : std::unexpected(no_time);
    }
    if (whole.value < 20'000 || whole.value > 80'000) {  // 1954 to 2119
        return std::unexpected(whole.digits == 8 ? no_clock : no_time);
    }
    constexpr std::int64_t billion = 1'000'000'000;
    std::int64_t fraction = 0;
    for (std::size_t i = 0; i < 9; ++i) {
        fraction = 10 * fraction + (i < decimals.size() ? decimals[i] - '0' : 0);
    }
    time.form = Form::day_number;
    time.number = 86'400 * whole.value + (86'400 * fraction + billion / 2) / billion;
    time.decimals = static_cast<unsigned>(decimals.size());
    return time;
}

// Reads what is in ASCII.
std::expected<ParsedTime, std::string_view> parse_normalized(std::string_view text) {
    if (std::ranges::all_of(text, [](char c) { return is_digit(c) || c == '.' || c == ','; }) &&
        std::ranges::count(text, '.') <= 1) {
        return read_number(text);
    }
    Reader in(text);
    ParsedTime time;
    if (!read_date(in, time)) {
        return std::unexpected(no_time);
    }
    if (in.done()) {
        return std::unexpected(no_clock);
    }
    if (!in.blanks(" ,|") && in.sign("Tt") == '\0') {
        return std::unexpected(no_time);
    }
    if (!read_clock(in, time)) {
        return std::unexpected(no_time);
    }
    return time;
}

constexpr ZoneName clear(std::string_view name, int hours) {
    return {name, {60 * hours, 60 * hours, 60 * hours}};
}

constexpr std::array<ZoneName, 33> names{{
    {"CST", {480, -360, -300}},
    {"CDT", {-300, -240, -240}},
    {"EST", {-300, 600, 600}},
    {"PST", {-480, 480, 480}},
    {"BST", {60, 360, 360}},
    {"IST", {330, 120, 60}},
    {"AST", {-240, 180, 180}},
    clear("EDT", -4),
    clear("MST", -7),
    clear("MDT", -6),
    clear("PDT", -7),
    clear("AKST", -9),
    clear("AKDT", -8),
    clear("HST", -10),
    clear("WET", 0),
    clear("WEST", 1),
    clear("CET", 1),
    clear("CEST", 2),
    clear("MET", 1),
    clear("MEST", 2),
    clear("MEZ", 1),
    clear("MESZ", 2),
    clear("EET", 2),
    clear("EEST", 3),
    clear("MSK", 3),
    clear("HKT", 8),
    clear("SGT", 8),
    clear("JST", 9),
    clear("KST", 9),
    clear("AEST", 10),
    clear("AEDT", 11),
    clear("NZST", 12),
    clear("NZDT", 13),
}};

}  // namespace

std::expected<ParsedTime, std::string_view> parse_time_cell(std::string_view text) {
    constexpr std::size_t longest = 80;
    text = trimmed(text);
    if (text.empty()) {
        return std::unexpected("is empty");
    }
    std::string replaced;
    if (!is_ascii(text)) {
        replaced = normalize_signs(text);
        text = replaced;
    }
    const auto time = parse_normalized(text);
    if (time || time.error() == no_clock || text.size() > longest) {
        return time;
    }
    const std::string other = normalize_words(text);
    return other == text ? time : parse_normalized(other);
}

const ZoneName* find_zone_name(std::string_view text) {
    const auto upper = [](char c) { return c >= 'a' && c <= 'z' ? c - 'a' + 'A' : c; };
    const auto* const found = std::ranges::find_if(names, [&](const ZoneName& zone) {
        return std::ranges::equal(text, zone.name, {}, upper);
    });
    return found == names.end() ? nullptr : found;
}

}  // namespace tanji::table
