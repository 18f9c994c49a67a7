// Decodes the small files that people edit, paste and mail, and finds the characters in them that
// look right on a screen but are not. It writes no messages: those of the tools are translated,
// and a node's are not.

#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

namespace tanji::characters {

// Lines and columns count characters from 1.
struct Place {
    std::size_t line = 1;
    std::size_t column = 1;
};

struct Character {
    std::uint32_t code = 0;
    std::string_view bytes;  // in the searched text
    std::size_t line = 1;
    std::size_t column = 1;
};

// UTF-8, UTF-16 or GB18030 (GBK) as UTF-8 without a byte-order mark. Line ends stay, except that CR
// becomes LF in a text without LF. The error is the first byte that is not clearly one of these
// encodings.
std::expected<std::string, Place> decode(std::string_view bytes);
// The same for formats that allow only LF: each line ends with LF and no blank, and the last is not
// empty. Bytes that cannot be decoded stay, because comments may have any encoding.
std::string decode_lines(std::string_view bytes);

// Without white space and invisible characters, also between words.
std::string without_blanks(std::string_view text);

// The first character that without_blanks() removes.
std::optional<Character> first_blank(std::string_view text);
// The first of those that is no space, tab or line end.
std::optional<Character> first_invisible(std::string_view text);
std::optional<Character> first_invisible_outside_comments(std::string_view text);
// The invisible character, curly quotation mark or full-width sign that may have stopped a parser
// at this place.
std::optional<Character> mistyped_at(std::string_view text, Place place);

// What such a character is, in English, such as "a no-break space".
std::string_view kind_of(const Character& character);

}  // namespace tanji::characters
