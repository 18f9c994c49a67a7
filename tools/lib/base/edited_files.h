// Texts, tokens and secrets in files that people edit. An editor that saves a secret again can
// change its bytes, and with them every account or code derived from it. So a secret has several
// readings, and each caller takes the one that its ledger, database or records confirm.

#pragma once

#include "ledger/base/bytes.h"
#include "tools/lib/text/edited_text.h"

#include <filesystem>
#include <string>
#include <vector>

namespace tanji::tools {

// A file as decode_text() gives it. Fails with the file's name.
std::string read_text_file(const std::filesystem::path& path, std::size_t bytes_max);

// The first line of a secret file that is not empty, without blanks.
std::string read_token_file(const std::filesystem::path& path);

struct SecretFile {
    enum class Form : std::uint8_t {
        hex,         // a line of lower-case digits for at least 16 bytes
        nearly_hex,  // such digits with blanks, in upper case or in another encoding, or one fewer
        raw,         // a passphrase, or binary
    };

    std::string path;
    Form form = Form::raw;
    // Never empty. The first is the file's literal value: the digits of Form::hex, otherwise its
    // bytes. The others are what it may have been before it was saved again.
    std::vector<Bytes> readings;
    std::string essence;  // is the same after the file was saved again; as secret as the file
    Message flaw;         // a clause that says why it seems to have been saved again, or empty

    const Bytes& literal() const { return readings.front(); }
    // For a secret on which nothing depends yet: digits rather than their bytes.
    const Bytes& likeliest() const {
        return form == Form::nearly_hex ? readings.back() : literal();
    }
    // What to tell a user when literal() is used despite a flaw.
    Message literal_warning() const;
};

// Both fail if there are neither 32 digits nor 32 bytes.
SecretFile parse_secret(const std::string& path, const std::string& bytes);
SecretFile read_secret_file(const std::filesystem::path& path);

}  // namespace tanji::tools
