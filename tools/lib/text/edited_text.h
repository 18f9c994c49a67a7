// Reads the small files that people edit, paste and mail, such as settings, maps and invitations.
// It decodes what editors save, and names characters that look right on a screen but are not. Its
// messages quote no letter or digit of a file, which may hold secrets.

#pragma once

#include "tools/lib/text/message.h"

#include <cstddef>
#include <expected>
#include <string>
#include <string_view>

namespace tanji {

// UTF-8, UTF-16 or GB18030 (GBK) as UTF-8 without a byte-order mark. Line ends stay, except that CR
// becomes LF in a text without LF. The error has the line and column of the first byte that is not
// clearly one of these encodings.
std::expected<std::string, Message> decode_text(std::string_view bytes);

// The same for formats that allow only LF: each line ends with LF and no blank, and the last is not
// empty. Bytes that cannot be decoded stay, because comments may have any encoding.
std::string decode_lines(std::string_view bytes);

// Without white space and invisible characters, also between words.
std::string without_blanks(std::string_view text);

// These return a clause such as "line 3, column 7 has a byte-order mark (U+FEFF)", or nothing.
// Lines and columns count characters from 1.

// The first invisible character outside # comments. Space, tab and line ends do not count.
Message find_invisible(std::string_view text);
// The first character that without_blanks() removes.
Message find_blank(std::string_view text);
// The invisible character, curly quotation mark or full-width sign that may have stopped a parser
// at this place.
Message find_mistyped(std::string_view text, std::size_t line, std::size_t column);

// The message, followed by such a clause if there is one.
Message with_cause(const Message& message, const Message& cause);

// Why a text cannot become a permanent identifier: it has an invisible character. Otherwise empty.
Message identifier_fault(std::string_view text);

}  // namespace tanji
