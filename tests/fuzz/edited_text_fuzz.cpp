#include "tests/fuzz/fuzz.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/base/edited_files.h"

using namespace tanji;
using tanji::fuzz::require;

// A file that a person has edited, as a text and as a secret.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string bytes(tanji::fuzz::bytes_of(data, size));
    const auto decoded = decode_text(bytes);
    if (decoded) {
        const std::string marked = "\xEF\xBB\xBF" + *decoded;
        require(decoded->contains('\0') || decode_text(marked).value_or("?") == *decoded);
        require(find_blank(without_blanks(*decoded)).empty());
        require(find_invisible(*decoded).empty() || !identifier_fault(*decoded).empty());
    }
    find_mistyped(decoded.value_or(bytes), 1 + size % 3, 1 + size % 17);
    const std::string lines = decode_lines(bytes);
    require(lines.empty() || (lines.ends_with('\n') && !lines.contains("\r\n")));

    const auto secret = tools::try_call([&] { return tools::parse_secret("file", bytes); });
    require(secret.has_value() == (size >= 32));
    if (secret) {
        // Accounts depend on the literal value, so it never changes.
        const auto digits = from_hex(bytes.substr(0, bytes.find_last_not_of("\r\n") + 1));
        require(secret->literal() == (digits && digits->size() >= 16 ? *digits : bytes));
        require(secret->likeliest() == secret->literal() || !secret->flaw.empty());
    }
    return 0;
}
