#include "ledger/log/leaf.h"
#include "ledger/log/mask.h"
#include "ledger/log/merkle.h"
#include "tests/fuzz/fuzz.h"

using namespace tanji;
using namespace tanji::ledger;
using tanji::fuzz::require;

namespace {

template <typename Entry>
void check_entry(const Result<Entry>& entry, ByteView input) {
    require(!entry || to_text(*entry) == input);
}

// Readers accept only a masked entry that masking leaves unchanged.
void check_mask(ByteView input) {
    if (const auto masked = mask_entry(input)) {
        const auto again = mask_entry(masked->text);
        require(again && again->text == masked->text && again->hidden.empty());
    }
}

void check_masked_bundle(ByteView input) {
    const auto entries = read_masked_bundle(input, 0);
    if (!entries) {
        return;
    }
    Bytes written;
    for (const BundledEntry& entry : *entries) {
        require(entry.order_index != 0 || entry.hash == leaf_hash(entry.text));
        append_bundled(written, entry);
    }
    require(written == input);
}

}  // namespace

// A leaf of the public log, the entries below it, and a bundle of masked entries. Each has exactly
// one text.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const ByteView input = tanji::fuzz::bytes_of(data, size);
    if (const auto leaf = read_leaf(input)) {
        require(to_text(*leaf) == input);
        const auto nobody = [](const KeyId&) -> std::optional<PublicKey> { return {}; };
        if (check_payload(*leaf, Hash{}, nobody)) {
            // The payload contains its ledger id, which is never zero.
            require(leaf->leaf_class != LeafClass::open || leaf->payload.find(Hash{}.hex()) != 0);
        }
    }
    check_mask(input);
    check_masked_bundle(input);
    check_entry(read_line(input), input);
    check_entry(read_allocation(input), input);
    check_entry(read_result(input), input);
    check_entry(read_conflict(input), input);
    return 0;
}
