// Character encoding detection, and streaming conversion to UTF-8 with ICU. Detection uses the
// byte-order mark (BOM), UTF-8 validity, uchardet and a heuristic for GB18030 against Big5, and
// says when its result is only a guess. Also Unicode normalisation (NFKC) and case folding, for
// comparing names.

#pragma once

#include "tools/lib/table/input.h"

#include <string>
#include <string_view>

namespace tanji::table {

// How the characters of a file are written as bytes.
struct Encoding {
    std::string name = "UTF-8";  // for ICU and for people
    bool plain = true;           // valid UTF-8, which needs no conversion
    bool guessed = false;        // the bytes fit, but could be another encoding
    std::string other = {};      // that is just as likely
    std::string example = {};  // the first line in which it makes a difference, as it stands there
};

// Reads the whole stream, because the first character beyond ASCII may be in the last row.
// Refuses a file that is not text.
Encoding find_encoding(ByteStream& bytes);

// Whether a name such as `GB18030` belongs to an encoding that can be read.
bool is_encoding(const std::string& name);

// The same text in UTF-8. Bytes without a meaning become U+FFFD.
ByteStreamPtr to_utf8(ByteStreamPtr bytes, const Encoding& encoding);

std::string decoded(std::string_view bytes, const std::string& encoding);

// What stands for bytes without a meaning, in UTF-8.
inline constexpr std::string_view damaged_character = "\xEF\xBF\xBD";

// Without blanks and invisible characters at both ends.
std::string_view trimmed(std::string_view text);

// The text with ordinary characters in place of full-width ones (Unicode NFKC).
std::string ordinary(std::string_view text);

// The same without the accents of its letters: `aout` for `août`.
std::string strip_accents(std::string_view text);

// Equal for texts that differ only in letter case, width and blanks at both ends.
std::string folded(std::string_view text);

// Equal for names that differ only in letter case, blanks, `_` and `-`.
std::string name_key(std::string_view name);

// Whether a text has only ASCII characters.
bool is_ascii(std::string_view text);

}  // namespace tanji::table
