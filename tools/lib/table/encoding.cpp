#include "tools/lib/table/encoding.h"

#include "tools/lib/table/table_finder.h"
#include "tools/lib/text/edited_text.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <cstring>
#include <vector>

#include <uchardet/uchardet.h>
#include <unicode/bytestream.h>
#include <unicode/normalizer2.h>
#include <unicode/ucnv.h>

namespace tanji::table {
namespace {

// What the characters of a Chinese text are probably written in.
struct ChineseEncoding {
    std::string name = "GB18030";
    std::string other = {};  // just as likely, because the text is short
};

// Characters of two bytes.
struct Pairs {
    int usual = 0;
    int low = 0;  // with a letter or a sign of ASCII as the second byte
};

Pairs count_pairs(std::string_view text) {
    Pairs pairs;
    for (std::size_t i = 0; i + 1 < text.size(); ++i) {
        if (static_cast<unsigned char>(text[i]) >= 0x80) {
            ++i;
            ++(static_cast<unsigned char>(text[i]) < 0x80 ? pairs.low : pairs.usual);
        }
    }
    return pairs;
}

// Whether the text has words in GB18030 that the importer knows from the columns of such files.
bool has_known_words(std::string_view text) {
    constexpr std::size_t two_characters = 6;  // in UTF-8; a single one can stand there by accident
    constexpr auto lists = std::to_array<std::string_view>(
        {"person",
         "number",
         "station",
         "start",
         "end",
         "time",
         "distance",
         "energy",
         "mass",
         "status",
         "cancelled",
         "sum",
         "property"}
    );
    const std::string read = decoded(text, "GB18030");
    return std::ranges::any_of(lists, [&](std::string_view list) {
        return std::ranges::any_of(words(list), [&](const Word& word) {
            return !is_ascii(word.text) && word.text.size() >= two_characters &&
                   read.contains(word.text);
        });
    });
}

// GB18030 and Big5 use the same bytes for other characters.
ChineseEncoding guess_chinese(std::string_view text) {
    if (has_known_words(text)) {
        return {};
    }
    // In Big5, two of five characters have a low second byte. In GB18030, only rare ones do.
    const auto [usual, low] = count_pairs(text);
    const int for_big5 = 8 * low - usual;
    constexpr int clear = 2;
    return for_big5 >= clear    ? ChineseEncoding{.name = "Big5"}
           : for_big5 <= -clear ? ChineseEncoding{}
                                : ChineseEncoding{.other = "Big5"};
}

constexpr std::size_t chunk_bytes = 1 << 18;
constexpr std::size_t sample_bytes = 1 << 18;  // what uchardet gets to see

std::size_t ascii_prefix(std::string_view text) {
    std::size_t at = 0;
    for (; at + 8 <= text.size(); at += 8) {
        std::uint64_t word = 0;
        std::memcpy(&word, text.data() + at, 8);
        if ((word & 0x8080'8080'8080'8080U) != 0) {
            break;
        }
    }
    while (at < text.size() && static_cast<unsigned char>(text[at]) < 0x80) {
        ++at;
    }
    return at;
}

// Counts the characters beyond ASCII that are valid UTF-8, and the bytes that are not.
class Utf8Count {
public:
    void add(std::string_view text) {
        std::size_t at = 0;
        while (at < text.size()) {
            if (missing_ == 0) {
                at += ascii_prefix(text.substr(at));
                if (at < text.size()) {
                    begin(static_cast<unsigned char>(text[at++]));
                }
                continue;
            }
            const auto byte = static_cast<unsigned char>(text[at]);
            if (byte < low_ || byte > high_) {
                ++broken;
                missing_ = 0;
                continue;  // the byte may begin another character
            }
            low_ = 0x80;
            high_ = 0xBF;
            characters += --missing_ == 0 ? 1U : 0U;
            ++at;
        }
    }
    std::uint64_t characters = 0;
    std::uint64_t broken = 0;

private:
    void begin(unsigned char byte) {
        low_ = byte == 0xE0 ? 0xA0 : byte == 0xF0 ? 0x90 : 0x80;
        high_ = byte == 0xED ? 0x9F : byte == 0xF4 ? 0x8F : 0xBF;
        missing_ = byte >= 0xC2 && byte <= 0xDF   ? 1
                   : byte >= 0xE0 && byte <= 0xEF ? 2
                   : byte >= 0xF0 && byte <= 0xF4 ? 3
                                                  : 0;
        broken += missing_ == 0 ? 1 : 0;
    }

    int missing_ = 0;
    unsigned char low_ = 0x80;
    unsigned char high_ = 0xBF;
};

// Whether all characters beyond ASCII have two bytes, as in the encodings of China and Korea. In
// Western texts, letters with accents rarely stand side by side.
bool is_in_pairs(std::string_view sample) {
    std::size_t run = 0;
    for (const char c : sample) {
        const auto byte = static_cast<unsigned char>(c);
        if (byte > 0xA0 && byte < 0xFF) {
            ++run;
        } else if (run % 2 == 1 || byte >= 0x80) {
            return false;
        }
    }
    return run % 2 == 0;
}

// The lines with characters beyond ASCII. Of a line that the chunk cuts, only the front counts, so
// that no character loses its first byte.
std::string telling_lines(std::string_view chunk, bool is_first) {
    std::string lines;
    std::size_t at = is_first ? 0 : chunk.find('\n');
    while (at < chunk.size()) {
        const std::size_t end = std::min(chunk.find('\n', at + 1), chunk.size());
        const std::string_view line = chunk.substr(at, end - at);
        lines += is_ascii(line) ? "" : line;
        at = end;
    }
    return lines;
}

// A short text fits several encodings, and then uchardet often names a wrong one.
Encoding guess(std::string_view sample) {
    constexpr std::size_t short_bytes = 60;  // beyond ASCII
    const std::unique_ptr<struct uchardet, void (*)(uchardet_t)> detector(
        uchardet_new(), &uchardet_delete
    );
    uchardet_handle_data(detector.get(), sample.data(), sample.size());
    uchardet_data_end(detector.get());
    std::string name = uchardet_get_charset(detector.get());
    name = name == "UHC" ? "windows-949" : name;  // Korean, as ICU calls it
    // Windows calls its own set by the name of the narrower one.
    const bool is_western = name == "ISO-8859-1" || name == "WINDOWS-1252";
    const bool is_short =
        short_bytes > static_cast<std::size_t>(std::ranges::count_if(sample, [](char c) {
            return !is_ascii({&c, 1});
        }));
    const bool is_chinese = name == "BIG5" || name == "GB18030" || !is_encoding(name);
    const bool can_be_chinese = (is_western || is_short) && is_in_pairs(sample);
    if (!is_chinese && !can_be_chinese && !(is_short && has_known_words(sample))) {
        return {.name = is_western ? "windows-1252" : name, .plain = false, .guessed = true};
    }
    const std::string_view line = trimmed(sample.substr(0, sample.find('\n', 1)));
    const ChineseEncoding chinese = guess_chinese(sample);
    constexpr auto neighbours =
        std::to_array<std::string_view>({"EUC-KR", "windows-949", "EUC-JP", "SHIFT_JIS"});
    const bool is_open = std::ranges::count(neighbours, name) > 0 && !has_known_words(sample);
    return {
        .name = chinese.name,
        .plain = false,
        .guessed = true,
        .other = is_open ? name : chinese.other,
        .example = std::string(line),
    };
}

class Converted final : public ByteStream {
public:
    Converted(ByteStreamPtr bytes, const std::string& encoding)
        : bytes_(std::move(bytes)),
          in_(chunk_bytes),
          from_(open(encoding)),
          to_(open("UTF-8")) {}

    std::size_t read(char* to, std::size_t max) override {
        char* target = to;
        while (target == to && !done_) {
            if (source_ == limit_ && !ended_) {
                const std::size_t count = bytes_->read(in_.data(), in_.size());
                source_ = in_.data();
                limit_ = source_ + count;
                ended_ = count == 0;
            }
            UErrorCode error = U_ZERO_ERROR;
            ucnv_convertEx(
                to_.get(),
                from_.get(),
                &target,
                to + max,
                &source_,
                limit_,
                pivot_.data(),
                &pivot_source_,
                &pivot_target_,
                pivot_.data() + pivot_.size(),
                false,
                ended_,
                &error
            );
            if (U_FAILURE(error) && error != U_BUFFER_OVERFLOW_ERROR) {
                read_error("the text cannot be decoded; save the file as UTF-8");
            }
            done_ = ended_ && error != U_BUFFER_OVERFLOW_ERROR;
        }
        return static_cast<std::size_t>(target - to);
    }

private:
    using Converter = std::unique_ptr<UConverter, void (*)(UConverter*)>;

    static Converter open(const std::string& encoding) {
        UErrorCode error = U_ZERO_ERROR;
        Converter opened(ucnv_open(encoding.c_str(), &error), &ucnv_close);
        assert(U_SUCCESS(error));  // find_encoding names only what ICU knows
        return opened;
    }

    ByteStreamPtr bytes_;
    std::vector<char> in_;
    const char* source_ = nullptr;
    const char* limit_ = nullptr;
    Converter from_;
    Converter to_;
    std::array<UChar, 4'096> pivot_{};
    UChar* pivot_source_ = pivot_.data();
    UChar* pivot_target_ = pivot_.data();
    bool ended_ = false;
    bool done_ = false;
};

std::string normalised(std::string_view text, const icu::Normalizer2* form) {
    std::string normal;
    icu::StringByteSink<std::string> sink(&normal);
    const icu::StringPiece piece(text.data(), static_cast<std::int32_t>(text.size()));
    UErrorCode error = U_ZERO_ERROR;
    form->normalizeUTF8(0, piece, sink, nullptr, error);
    return U_SUCCESS(error) ? normal : std::string(text);
}

// Blanks beyond ASCII that spreadsheets and web pages leave behind, and marks without a width.
constexpr std::array<std::string_view, 8> invisible{
    "\xC2\xA0",      // no-break space
    "\xE3\x80\x80",  // the full-width blank
    "\xE2\x80\xAF",  // narrow no-break space
    "\xE2\x80\x89",  // thin space
    "\xE2\x80\x8B",  // zero width
    "\xE2\x80\x8E",  // left to right
    "\xE2\x80\x8F",  // right to left
    "\xEF\xBB\xBF",  // byte-order mark
};

}  // namespace

Encoding find_encoding(ByteStream& bytes) {
    std::vector<char> chunk(chunk_bytes);
    Utf8Count utf8;
    std::string sample;
    for (bool first = true;; first = false) {
        const std::string_view text(chunk.data(), bytes.read(chunk.data(), chunk.size()));
        if (text.empty()) {
            break;
        }
        if (first) {
            if (const auto wide = wide_encoding(text); !wide.empty()) {
                return {.name = std::string(wide), .plain = false};
            }
            if (text.substr(0, 4'096).contains('\0')) {
                read_error("this is not a text file; save the table as .csv or .xlsx");
            }
        }
        utf8.add(text);
        if (sample.size() < sample_bytes && !is_ascii(text)) {
            sample += telling_lines(text, first);
        }
    }
    // In other encodings, few characters look like UTF-8. With many of them, some are damaged.
    if (utf8.broken == 0 || utf8.characters > 2 * utf8.broken) {
        return {.plain = utf8.broken == 0};
    }
    return guess(sample);
}

bool is_encoding(const std::string& name) {
    UErrorCode error = U_ZERO_ERROR;
    const std::unique_ptr<UConverter, void (*)(UConverter*)> known(
        ucnv_open(name.c_str(), &error), &ucnv_close
    );
    return !name.empty() && U_SUCCESS(error);
}

ByteStreamPtr to_utf8(ByteStreamPtr bytes, const Encoding& encoding) {
    return encoding.plain ? std::move(bytes)
                          : std::make_unique<Converted>(std::move(bytes), encoding.name);
}

std::string decoded(std::string_view bytes, const std::string& encoding) {
    const ByteStreamPtr stream =
        to_utf8(stream_of(std::string(bytes))(), {.name = encoding, .plain = false});
    std::string text;
    std::string piece(4'096, '\0');
    while (const std::size_t count = stream->read(piece.data(), piece.size())) {
        text.append(piece, 0, count);
    }
    return text;
}

bool is_ascii(std::string_view text) {
    return ascii_prefix(text) == text.size();
}

std::string_view trimmed(std::string_view text) {
    for (bool more = true; more;) {
        more = false;
        while (!text.empty() && static_cast<unsigned char>(text.front()) <= ' ') {
            text.remove_prefix(1);
        }
        while (!text.empty() && static_cast<unsigned char>(text.back()) <= ' ') {
            text.remove_suffix(1);
        }
        if (text.empty() || (static_cast<unsigned char>(text.front()) < 0x80 &&
                             static_cast<unsigned char>(text.back()) < 0x80)) {
            return text;
        }
        for (const std::string_view blank : invisible) {
            if (text.starts_with(blank.front()) && text.starts_with(blank)) {
                text.remove_prefix(blank.size());
                more = true;
            }
            if (text.ends_with(blank.back()) && text.ends_with(blank)) {
                text.remove_suffix(blank.size());
                more = true;
            }
        }
    }
    return text;
}

std::string ordinary(std::string_view text) {
    if (is_ascii(text)) {
        return std::string(text);
    }
    UErrorCode error = U_ZERO_ERROR;
    return normalised(text, icu::Normalizer2::getNFKCInstance(error));
}

std::string strip_accents(std::string_view text) {
    if (is_ascii(text)) {
        return std::string(text);
    }
    UErrorCode error = U_ZERO_ERROR;
    const std::string apart = normalised(text, icu::Normalizer2::getNFKDInstance(error));
    std::string plain;
    for (std::size_t at = 0; at < apart.size(); ++at) {
        // Accents are the characters from U+0300 to U+036F.
        const bool is_accent =
            apart[at] == '\xCC' || (apart[at] == '\xCD' && apart[at + 1] < '\xB0');
        at += is_accent ? 1 : 0;
        plain.append(is_accent ? 0 : 1, apart[std::min(at, apart.size() - 1)]);
    }
    return plain;
}

std::string folded(std::string_view text) {
    UErrorCode error = U_ZERO_ERROR;
    return normalised(trimmed(text), icu::Normalizer2::getNFKCCasefoldInstance(error));
}

std::string name_key(std::string_view name) {
    std::string key = folded(name);
    std::erase_if(key, [](char c) { return c == ' ' || c == '_' || c == '-' || c == '\n'; });
    return key;
}

}  // namespace tanji::table
