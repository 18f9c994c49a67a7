#include "tools/lib/base/format.h"

#include "ledger/base/text.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <cstdint>

#include <arpa/inet.h>
#include <fmt/format.h>

namespace tanji::tools {
namespace {

constexpr std::size_t decimals = 6;
constexpr std::int64_t unit = 1'000'000;

// The code point at `at`, and its length in bytes. REQUIRES: valid UTF-8, which all JSON text is.
std::pair<std::uint32_t, std::size_t> code_point(std::string_view text, std::size_t at) {
    const auto byte = [&](std::size_t i) { return static_cast<std::uint8_t>(text[at + i]); };
    const std::uint8_t lead = byte(0);
    const std::size_t length = lead < 0x80 ? 1 : lead < 0xE0 ? 2 : lead < 0xF0 ? 3 : 4;
    if (length == 1 || at + length > text.size()) {
        return {lead, 1};
    }
    std::uint32_t point = lead & (0xFFU >> (length + 1));
    for (std::size_t i = 1; i < length; ++i) {
        point = (point << 6U) | (byte(i) & 0x3FU);
    }
    return {point, length};
}

bool is_obeyed(std::uint32_t point) {
    return point < 0x20 || (point >= 0x7F && point < 0xA0) ||  // C0, DEL, C1
           (point >= 0x200B && point <= 0x200F) ||             // zero width, direction marks
           (point >= 0x2028 && point <= 0x202E) ||             // line ends, direction overrides
           (point >= 0x2060 && point <= 0x206F) || point == 0xFEFF;
}

std::string quoted_text(std::string_view text) {
    std::string out = "\"";
    for (std::size_t at = 0; at < text.size();) {
        const auto [point, length] = code_point(text, at);
        if (is_obeyed(point)) {
            out += fmt::format("\\u{:04x}", point);
        } else {
            out += point == '"' || point == '\\' ? "\\" : "";
            out += text.substr(at, length);
        }
        at += length;
    }
    return out + '"';
}

constexpr int zone_of_china = 480;
constexpr int easternmost_zone = 840;  // as in a genesis file

std::atomic<int> zone_in_use = zone_of_china;

std::size_t edit_distance(std::string_view a, std::string_view b) {
    std::vector<std::size_t> row(b.size() + 1);
    for (std::size_t j = 0; j <= b.size(); ++j) {
        row[j] = j;
    }
    for (std::size_t i = 1; i <= a.size(); ++i) {
        std::size_t diagonal = row[0];
        row[0] = i;
        for (std::size_t j = 1; j <= b.size(); ++j) {
            const std::size_t above = row[j];
            row[j] =
                std::min({above + 1, row[j - 1] + 1, diagonal + (a[i - 1] == b[j - 1] ? 0U : 1U)});
            diagonal = above;
        }
    }
    return row[b.size()];
}

}  // namespace

Message day_text(const Date& date) {
    return tr_in("date and year", "{} {}", day_in_year(date), date.year);
}

Message day_in_year(const Date& date) {
    constexpr std::array month_names{
        "January",
        "February",
        "March",
        "April",
        "May",
        "June",
        "July",
        "August",
        "September",
        "October",
        "November",
        "December",
    };
    const Message month(
        month_names.at(static_cast<std::size_t>(date.month - 1)), std::to_string(date.month)
    );
    return tr_in("day and month", "{} {}", date.day, month);
}

std::string exact_money(Int128 micro) {
    const Int128 size = micro < 0 ? -micro : micro;
    std::string rest = fmt::format("{:06}", static_cast<std::int64_t>(size % unit));
    while (rest.size() > 2 && rest.ends_with('0')) {
        rest.pop_back();
    }
    return fmt::format("{}{}.{}", micro < 0 ? "-" : "", to_decimal(size / unit), rest);
}

std::optional<Amount> parse_money(std::string_view text) {
    const std::size_t point = text.find('.');
    const std::string_view whole = text.substr(0, point);
    std::string digits(whole);
    if (point != std::string_view::npos) {
        const std::string_view rest = text.substr(point + 1);
        if (rest.empty() || rest.size() > decimals) {
            return std::nullopt;
        }
        digits += rest;
        digits.append(decimals - rest.size(), '0');
    } else {
        digits.append(decimals, '0');
    }
    digits.erase(0, std::min(digits.find_first_not_of('0'), digits.size() - 1));
    return whole.empty() ? std::nullopt : parse_amount(digits);
}

std::string to_indented(const JsonValue& value, const std::string& indent) {
    if (value.string() != nullptr) {
        return quoted_text(*value.string());
    }
    if (value.is_scalar()) {
        return to_canonical_text(value);
    }
    const std::string deeper = indent + "  ";
    std::string out;
    if (const JsonValue::Object* object = value.object()) {
        for (const JsonMember& member : *object) {
            out +=
                fmt::format("{}\n{}{}: ", out.empty() ? "" : ",", deeper, quoted_text(member.name));
            out += to_indented(member.value, deeper);
        }
        return out.empty() ? "{}" : "{" + out + "\n" + indent + "}";
    }
    // Short values share one line, as in [[1, 5]].
    bool side_by_side = true;
    for (const JsonValue& element : *value.array()) {
        side_by_side = side_by_side && element.is_scalar();
    }
    for (const JsonValue& element : *value.array()) {
        out += out.empty() ? "" : side_by_side ? ", " : ",";
        out += side_by_side ? "" : "\n" + deeper;
        out += to_indented(element, deeper);
    }
    return side_by_side ? "[" + out + "]" : "[" + out + "\n" + indent + "]";
}

int ledger_zone() {
    return zone_in_use;
}

void use_ledger_zone(int utc_offset_minutes) {
    zone_in_use = utc_offset_minutes;
}

void note_ledger_zone(std::string_view header) {
    const auto minutes = parse_amount(header);
    if (minutes && *minutes <= easternmost_zone) {
        use_ledger_zone(static_cast<int>(*minutes));
    }
}

std::string with_separators(Int128 number) {
    std::string text = to_decimal(number);
    const std::size_t first = text.starts_with('-') ? 1 : 0;
    for (std::size_t end = text.size(); end > first + 3;) {
        end -= 3;
        text.insert(end, "\u202F");
    }
    return text;
}

std::string micrograms_text(Int128 micrograms) {
    return with_separators(micrograms) + " µg";
}

std::string local_time_text(TimeMs time) {
    const int offset = ledger_zone();
    const std::string local = date_time_text(time / tanji::ms_per_s, offset);
    return fmt::format("{} +{:02}:{:02}", local, offset / 60, offset % 60);
}

TimeMs now_ms() {
    return std::chrono::duration_cast<std::chrono::milliseconds>(
               std::chrono::system_clock::now().time_since_epoch()
    )
        .count();
}

std::optional<Amount> parse_weight(std::string_view text) {
    int places = 0;
    if (text.ends_with("kg")) {
        places = 3;
        text.remove_suffix(2);
    } else if (text.ends_with('g')) {
        text.remove_suffix(1);
    } else if (text.ends_with('t')) {
        places = 6;
        text.remove_suffix(1);
    } else {
        return std::nullopt;  // registries count tonnes, and the ledger grams
    }
    std::string digits(text.substr(0, text.find('.')));
    std::string fraction;
    if (text.find('.') != std::string_view::npos) {
        fraction = text.substr(text.find('.') + 1);
        while (fraction.ends_with('0')) {
            fraction.pop_back();
        }
    }
    if (digits.empty() || fraction.size() > static_cast<std::size_t>(places)) {
        return std::nullopt;
    }
    fraction.resize(static_cast<std::size_t>(places), '0');
    digits += fraction;
    digits.erase(0, std::min(digits.find_first_not_of('0'), digits.size() - 1));
    const auto grams = parse_amount(digits);
    return grams && *grams > 0 ? grams : std::nullopt;
}

std::optional<std::int64_t> parse_duration(std::string_view text) {
    if (text.empty()) {
        return std::nullopt;
    }
    std::int64_t unit_s = 1;
    switch (text.back()) {
        case 's':
            break;
        case 'm':
            unit_s = 60;
            break;
        case 'h':
            unit_s = 3'600;
            break;
        case 'd':
            unit_s = 86'400;
            break;
        default:
            return std::nullopt;
    }
    const auto count = parse_amount(text.substr(0, text.size() - 1));
    return count && *count > 0 && *count <= 1'000'000 ? std::optional(*count * unit_s)
                                                      : std::nullopt;
}

std::optional<std::vector<std::pair<std::uint32_t, std::uint32_t>>> parse_ranges(
    std::string_view text
) {
    std::vector<std::pair<std::uint32_t, std::uint32_t>> ranges;
    const auto number = [](std::string_view digits) -> std::optional<std::uint32_t> {
        const auto value = parse_amount(digits);
        return value && *value < 10'000 ? std::optional(static_cast<std::uint32_t>(*value))
                                        : std::nullopt;
    };
    while (!text.empty()) {
        const std::string_view part = text.substr(0, text.find(','));
        text.remove_prefix(std::min(text.size(), part.size() + 1));
        const std::size_t dash = part.find('-');
        const auto first = number(part.substr(0, dash));
        const auto last = dash == std::string_view::npos ? first : number(part.substr(dash + 1));
        if (!first || !last || *last < *first ||
            (!ranges.empty() && *first <= ranges.back().second)) {
            return std::nullopt;
        }
        ranges.emplace_back(*first, *last);
    }
    return ranges.empty() ? std::nullopt : std::optional(ranges);
}

std::optional<unsigned> parse_ip_prefix(const std::string& text) {
    const std::size_t slash = text.find('/');
    const bool is_v6 = text.contains(':');
    const unsigned bits = is_v6 ? 128 : 32;
    const auto length =
        slash == std::string::npos ? bits : parse_int<unsigned>(text.substr(slash + 1));
    in6_addr address{};
    const bool is_address =
        is_plain_text(text) &&
        inet_pton(is_v6 ? AF_INET6 : AF_INET, text.substr(0, slash).c_str(), &address) == 1;
    return is_address && length && *length <= bits ? length : std::nullopt;
}

std::optional<std::string> closest_match(
    std::string_view word, const std::vector<std::string>& candidates
) {
    std::optional<std::string> best;
    std::size_t min = std::max<std::size_t>(2, word.size() / 3) + 1;
    for (const std::string& candidate : candidates) {
        const std::size_t distance = edit_distance(word, candidate);
        if (distance < min) {
            min = distance;
            best = candidate;
        }
    }
    return best;
}

std::string_view utf8_prefix(std::string_view text, std::size_t bytes_max) {
    std::size_t end = std::min(text.size(), bytes_max);
    while (end > 0 && end < text.size() && (static_cast<unsigned char>(text[end]) & 0xc0U) == 0x80
    ) {
        --end;
    }
    return text.substr(0, end);
}

}  // namespace tanji::tools
