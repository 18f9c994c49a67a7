#include "tests/fuzz/fuzz.h"
#include "tools/lib/facts/fact.h"

using namespace tanji;
using tanji::fuzz::require;

// A gateway's stored facts. What can be read can be written and read again.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const auto rewritten = [](ByteView bytes) -> std::optional<Bytes> {
        auto read = facts::decode_facts(bytes);
        if (!read) {
            return std::nullopt;
        }
        std::vector<facts::Fact*> pointers;
        for (facts::Fact& fact : *read) {
            pointers.push_back(&fact);
        }
        return facts::encode_facts(pointers);
    };
    if (const auto bytes = rewritten(tanji::fuzz::bytes_of(data, size))) {
        require(bytes->size() <= size && rewritten(*bytes) == bytes);
    }
    return 0;
}
