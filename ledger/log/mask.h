// Withheld entries (docs/formats.md, "Masked entries"). A registrar can order that nodes serve an
// entry in its masked form, which has no free text but everything that an audit replays. The order
// is itself an entry, and binds both hashes: that of the entry, which stays in the tree, and that
// of its masked form. So a reader who has proven the order can rely on the masked entry's numbers.
//
// The masked form is a released format: orders name its digest for ever.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/log/leaf.h"

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::ledger {

// The kind of the declarations that are orders.
inline constexpr std::string_view withheld_kind = "withheld";
inline constexpr std::string_view masked_text = "***";

struct MaskedEntry {
    Leaf leaf;
    std::string text;              // the canonical text of `leaf`
    std::set<std::string> hidden;  // the free texts that were replaced
};
// Masking a masked entry changes nothing. Refuses an entry that programs must be able to hash, such
// as an applied decision, a batch or an order.
Result<MaskedEntry> mask_entry(ByteView text);

struct WithholdingOrder {
    LeafIndex about = 0;
    Hash subject;  // the leaf hash of that entry
    Hash digest;   // the SHA-256 of its masked form
};
// Nothing unless the leaf is an applied declaration of the kind `withheld` that names both hashes,
// and that its owner has signed as a registrar.
std::optional<WithholdingOrder> order_in(const Leaf& leaf);
// Nothing unless the entry and its masked form have the hashes that the order names.
std::optional<MaskedEntry> masked_as_ordered(const WithholdingOrder& order, ByteView text);

// An entry as a bundle of masked entries has it.
struct BundledEntry {
    ByteView text;
    LeafIndex order_index = 0;  // 0: `text` is the entry itself
    ByteView order = {};        // the text of that leaf
    Hash hash = {};             // in the tree; append_bundled() ignores it
};
void append_bundled(Bytes& bundle, const BundledEntry& entry);
// The entries from leaf `first` on, as views into the bundle. Refuses a masked entry that its order
// does not name. The caller must prove that the log has each order.
Result<std::vector<BundledEntry>> read_masked_bundle(ByteView bundle, LeafIndex first);

}  // namespace tanji::ledger
