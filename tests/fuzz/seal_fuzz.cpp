#include "tests/fuzz/fuzz.h"
#include "tools/lib/seal/seal.h"

using namespace tanji;
using tanji::fuzz::require;

// Seals, as mirrors serve them and receipts carry them.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const ByteView input = tanji::fuzz::bytes_of(data, size);
    if (const auto seal = tools::read_seal(input)) {
        require(input.starts_with(tools::signed_text(*seal)) && tools::to_note(*seal) == input);
        require(is_slug(seal->signer) && seal->checkpoint.size > 0);
    }
    return 0;
}
