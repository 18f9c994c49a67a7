#include "tools/cmd/tanji/mirror/new_orders.h"

#include "ledger/declarations/declaration.h"

#include <deque>

namespace tanji::tools {

void NewOrders::take(LeafIndex index, ByteView text) {
    if (!text.contains(ledger::declaration_type)) {
        return;
    }
    const ledger::Leaf leaf = ledger::read_leaf(text).value_or(ledger::Leaf{});
    if (const auto body = ledger::declaration_in(leaf); body && body->replaces) {
        by_id_.erase(body->replaces->hex());
    }
    if (const auto terms = ledger::order_in(leaf)) {
        by_id_[leaf.id.hex()] = {.terms = *terms, .index = index, .text = std::string(text)};
    }
}

std::vector<BundleFile> NewOrders::carry_out(const ReadBundle& read) const {
    std::map<std::uint64_t, std::vector<const Order*>> by_bundle;
    for (const auto& [id, order] : by_id_) {
        by_bundle[order.terms.about / ledger::tile_entries].push_back(&order);
    }
    std::vector<BundleFile> changed;
    for (const auto& [n, orders] : by_bundle) {
        const BundleFile stored = read(n);
        auto entries = stored.read_entries();
        std::deque<std::string> masks;  // the entries point into them
        for (const Order* order : orders) {
            ledger::BundledEntry& entry = entries.at(order->terms.about % ledger::tile_entries);
            auto masked = ledger::masked_as_ordered(order->terms, entry.text);
            // An order can name the hash of a masked text, which is not in the tree.
            if (masked && entry.order_index == 0) {
                entry.text = masks.emplace_back(std::move(masked->text));
                entry.order_index = order->index;
                entry.order = order->text;
            }
        }
        if (!masks.empty()) {
            BundleFile& file = changed.emplace_back(BundleFile{.tile = stored.tile, .bytes = {}});
            file.tile.level = ledger::masked_entries_level;
            for (const ledger::BundledEntry& entry : entries) {
                append_bundled(file.bytes, entry);
            }
        }
    }
    return changed;
}

}  // namespace tanji::tools
