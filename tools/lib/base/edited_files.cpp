#include "tools/lib/base/edited_files.h"

#include "ledger/base/text.h"
#include "node/characters/encoding.h"
#include "tools/lib/base/files.h"

#include <algorithm>

namespace tanji::tools {
namespace {

constexpr std::size_t secret_length_min = 32;  // digits or bytes

// The first run of lower-case hexadecimal digits that is long enough for a secret, or empty.
std::string secret_digits_in(const std::string& text) {
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t end =
            std::min(text.find_first_not_of("0123456789abcdef", at), text.size());
        if (end - at >= secret_length_min) {
            return text.substr(at, end - at);
        }
        at = end + 1;
    }
    return {};
}

}  // namespace

std::string read_text_file(const std::filesystem::path& path, std::size_t bytes_max) {
    auto text = decode_text(read_file(path, bytes_max));
    if (!text) {
        fail(Cause::usage, with_subject(path.string(), text.error()));
    }
    return *std::move(text);
}

std::string read_token_file(const std::filesystem::path& path) {
    const std::string lines = decode_lines(read_secret(path));
    return without_blanks(lines.substr(0, lines.find('\n', lines.find_first_not_of('\n'))));
}

Message SecretFile::literal_warning() const {
    return tr(
        "{} is read as raw bytes, although {}: compare it with your backup, and never save it "
        "again",
        path,
        flaw
    );
}

SecretFile parse_secret(const std::string& path, const std::string& bytes) {
    using Form = SecretFile::Form;
    if (bytes.size() < secret_length_min) {
        fail(
            "{} is not a secret: expected 32 bytes, or hexadecimal digits (openssl rand -hex 32)",
            path
        );
    }
    const std::string line = bytes.substr(0, bytes.find_last_not_of("\r\n") + 1);
    if (const auto value = from_hex(line); value && line.size() >= secret_length_min) {
        return {.path = path, .form = Form::hex, .readings = {*value}, .essence = line, .flaw = {}};
    }
    const std::string lines = decode_lines(bytes);
    const std::string visible = lowercase(without_blanks(lines));
    const bool is_nearly_hex = !visible.empty() && secret_digits_in(visible) == visible;
    const std::string digits = is_nearly_hex ? visible : secret_digits_in(lowercase(lines));
    SecretFile secret{
        .path = path,
        .form = is_nearly_hex ? Form::nearly_hex : Form::raw,
        .readings = {bytes},
        .essence = digits.empty() ? visible : digits,
        .flaw = {},
    };
    if (digits.empty() && !decode_text(bytes)) {
        return secret;  // binary
    }
    if (!is_nearly_hex) {
        const std::string phrase = lines.substr(0, lines.size() - 1);
        secret.readings.insert(secret.readings.end(), {lines, phrase, phrase + "\r\n"});
    }
    if (const auto value = from_hex(digits); value && !digits.empty()) {
        secret.readings.push_back(*value);
    }
    const std::string_view wide = characters::wide_encoding(bytes);
    const Message character = is_nearly_hex ? find_blank(line) : find_invisible(bytes);
    secret.flaw = !wide.empty()            ? tr("it is saved as {}", wide)
                  : digits.size() % 2 == 1 ? tr("it has an odd number of hexadecimal digits")
                  : !character.empty()     ? character
                  : is_nearly_hex          ? tr("it has upper-case hexadecimal digits")
                  : !digits.empty()        ? tr("it has other text beside its hexadecimal digits")
                  : bytes.contains("\r\n") ? tr("it has Windows line ends")
                                           : Message();
    return secret;
}

SecretFile read_secret_file(const std::filesystem::path& path) {
    return parse_secret(path.string(), read_secret(path));
}

}  // namespace tanji::tools
