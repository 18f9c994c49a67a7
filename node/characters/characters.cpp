#include "node/characters/characters.h"

#include <algorithm>
#include <array>
#include <bit>
#include <functional>
#include <ranges>
#include <utility>

#include <iconv.h>

namespace tanji::characters {
namespace {

constexpr std::string_view utf8_mark = "\xEF\xBB\xBF";

// Returns the first character that is wanted. Bytes that are not UTF-8 get arbitrary codes.
std::optional<Character> find_character(
    std::string_view text, const std::function<bool(const Character&)>& is_wanted
) {
    for (Character each; !text.empty(); text.remove_prefix(each.bytes.size())) {
        const auto lead = static_cast<unsigned char>(text.front());
        const auto length = static_cast<unsigned>(std::countl_one(lead));
        each.bytes = text.substr(0, std::max(length, 1U));
        each.code = lead & (0x7FU >> length);
        for (const char next : each.bytes.substr(1)) {
            each.code = (each.code << 6U) | (static_cast<unsigned char>(next) & 0x3FU);
        }
        if (is_wanted(each)) {
            return each;
        }
        each.line += lead == '\n' ? 1U : 0U;
        each.column = lead == '\n' ? 1 : each.column + 1;
    }
    return std::nullopt;
}

// Unicode's controls, White_Space and Default_Ignorable_Code_Point, and the blank Braille pattern.
bool is_blank(const Character& character) {
    constexpr auto ranges = std::to_array<std::pair<std::uint32_t, std::uint32_t>>({
        {0x00, 0x20},       {0x7F, 0xA0},       {0xAD, 0xAD},     {0x34F, 0x34F},
        {0x61C, 0x61C},     {0x115F, 0x1160},   {0x1680, 0x1680}, {0x17B4, 0x17B5},
        {0x180B, 0x180F},   {0x2000, 0x200F},   {0x2028, 0x202F}, {0x205F, 0x206F},
        {0x2800, 0x2800},   {0x3000, 0x3000},   {0x3164, 0x3164}, {0xFE00, 0xFE0F},
        {0xFEFF, 0xFEFF},   {0xFFA0, 0xFFA0},   {0xFFF0, 0xFFF8}, {0x1BCA0, 0x1BCA3},
        {0x1D173, 0x1D17A}, {0xE0000, 0xE0FFF},
    });
    return std::ranges::any_of(ranges, [&](const auto& range) {
        return character.code >= range.first && character.code <= range.second;
    });
}

bool is_among(const Character& character, std::string_view characters) {
    return characters.contains(character.bytes);
}

bool is_invisible(const Character& character) {
    return is_blank(character) && !is_among(character, " \t\r\n");
}

bool is_curly_quote(const Character& character) {
    return is_among(character, "“”‘’„「」『』＂＇");
}

bool is_full_width(const Character& character) {
    return is_among(character, "，。、：；＝＃．－＿／【】［］｛｝");
}

struct Conversion {
    std::string text;  // up to the first invalid byte
    bool is_complete = false;
};

Conversion convert_to_utf8(std::string bytes, const std::string& encoding) {
    iconv_t converter = iconv_open("UTF-8", encoding.c_str());
    if (reinterpret_cast<std::intptr_t>(converter) == -1) {
        return {};
    }
    std::string text(2 * bytes.size(), '\0');  // two bytes become at most four
    char* from = bytes.data();
    char* to = text.data();
    std::size_t unread = bytes.size();
    std::size_t room = text.size();
    iconv(converter, &from, &unread, &to, &room);
    iconv_close(converter);
    text.resize(text.size() - room);
    text.erase(0, text.starts_with(utf8_mark) ? utf8_mark.size() : 0);
    return {.text = std::move(text), .is_complete = unread == 0};
}

bool starts_with_utf8_hanzi(std::string_view bytes) {
    const auto is_in = [&](std::size_t at, unsigned low, unsigned high) {
        const unsigned byte = at < bytes.size() ? static_cast<unsigned char>(bytes[at]) : 0U;
        return byte >= low && byte <= high;
    };
    return is_in(0, 0xE4, 0xE9) && is_in(1, 0x80, 0xBF) && is_in(2, 0x80, 0xBF);
}

// Big5, Western encodings and damaged UTF-8 are often valid GBK too. But in real GBK most
// characters belong to GB 2312, whose bytes are above 0xA0. It hardly ever has controls, two
// Chinese characters in UTF-8, or the rows of kana and private use, where Big5 has its most
// frequent characters.
bool is_probably_gbk(std::string_view bytes) {
    std::size_t common = 0;
    std::size_t rare = 0;
    std::size_t foreign = 0;
    for (std::size_t at = 0; at + 1 < bytes.size(); ++at) {
        const auto lead = static_cast<unsigned char>(bytes[at]);
        if (lead < 0x80) {
            foreign += lead < 0x20 && !std::string_view("\t\r\n").contains(bytes[at]) ? 1U : 0U;
            continue;
        }
        const bool is_utf8 = starts_with_utf8_hanzi(bytes.substr(at)) &&
                             starts_with_utf8_hanzi(bytes.substr(at + 3));
        const auto trail = static_cast<unsigned char>(bytes[++at]);
        if (is_utf8 || (lead >= 0xA4 && lead <= 0xAF && (trail > 0xA0 || lead < 0xAA))) {
            ++foreign;
        } else if (lead > 0xA0 && trail > 0xA0) {
            common += lead == 0xA1 ? 2U : 1U;  // one punctuation mark is evidence enough
        } else {
            ++rare;
        }
    }
    return common > rare && common >= 8 * foreign + 2;
}

}  // namespace

std::string_view wide_encoding(std::string_view begin) {
    if (begin.starts_with(std::string_view("\xFF\xFE\0\0", 4))) {
        return "UTF-32LE";
    }
    if (begin.starts_with("\xFF\xFE")) {
        return "UTF-16LE";
    }
    if (begin.starts_with("\xFE\xFF")) {
        return "UTF-16BE";
    }
    std::array<std::size_t, 2> zeros{};
    const std::string_view front = begin.substr(0, 4'096);
    for (std::size_t i = 0; i < front.size(); ++i) {
        zeros[i % 2] += front[i] == '\0' ? 1U : 0U;
    }
    const std::size_t many = front.size() / 5;
    if (zeros[1] > many && zeros[0] * 8 < zeros[1]) {
        return "UTF-16LE";
    }
    if (zeros[0] > many && zeros[1] * 8 < zeros[0]) {
        return "UTF-16BE";
    }
    return {};
}

std::expected<std::string, Place> decode(std::string_view bytes) {
    const std::string wide(wide_encoding(bytes));
    Conversion read = convert_to_utf8(std::string(bytes), wide.empty() ? "UTF-8" : wide);
    if (!read.is_complete && wide.empty() && !bytes.starts_with(utf8_mark) &&
        is_probably_gbk(bytes)) {
        read = convert_to_utf8(std::string(bytes), "GB18030");
    }
    if (!read.text.contains('\n')) {
        std::ranges::replace(read.text, '\r', '\n');
    }
    if (read.is_complete) {
        return std::move(read.text);
    }
    read.text += '?';  // in the place of the invalid byte
    const auto last = find_character(read.text, [&](const Character& each) {
        return each.bytes.data() + each.bytes.size() == read.text.data() + read.text.size();
    });
    return std::unexpected(Place{last->line, last->column});
}

std::string decode_lines(std::string_view bytes) {
    const std::string text = decode(bytes).value_or(std::string(bytes));
    const auto trimmed = [](std::string_view part) {
        return part.substr(0, part.find_last_not_of(" \t\r\n") + 1);
    };
    std::string lines;
    for (const auto line : std::views::split(trimmed(text), '\n')) {
        lines += trimmed({line.begin(), line.end()});
        lines += '\n';
    }
    return lines;
}

std::string without_blanks(std::string_view text) {
    std::string visible;
    find_character(text, [&](const Character& each) {
        visible += is_blank(each) ? "" : each.bytes;
        return false;
    });
    return visible;
}

std::optional<Character> first_blank(std::string_view text) {
    return find_character(text, is_blank);
}

std::optional<Character> first_invisible(std::string_view text) {
    return find_character(text, is_invisible);
}

std::optional<Character> first_invisible_outside_comments(std::string_view text) {
    std::size_t commented_line = 0;
    return find_character(text, [&](const Character& each) {
        commented_line = each.code == '#' ? each.line : commented_line;
        return each.line != commented_line && is_invisible(each);
    });
}

// A parser stops at a wrong sign. But a wrong closing quotation mark leaves the string open, so it
// stops later in the line.
std::optional<Character> mistyped_at(std::string_view text, Place place) {
    std::optional<Character> last;
    find_character(text, [&](const Character& each) {
        const bool is_there = each.line == place.line && each.column == place.column;
        const bool is_suspect =
            is_invisible(each) || is_curly_quote(each) || (is_there && is_full_width(each));
        last = each.line == place.line && is_suspect ? each : last;
        return is_there;
    });
    return last;
}

std::string_view kind_of(const Character& character) {
    return is_curly_quote(character)          ? "a Chinese or curly quotation mark"
           : is_full_width(character)         ? "a full-width sign"
           : character.bytes == utf8_mark     ? "a byte-order mark"
           : character.code == 0xA0           ? "a no-break space"
           : is_among(character, "\r\n")      ? "a line break"
           : is_among(character, " \t\u3000") ? "a space"
                                              : "an invisible character";
}

}  // namespace tanji::characters
