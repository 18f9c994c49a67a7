#include "tools/lib/audit/audit_withheld.h"

#include "ledger/base/crypto.h"
#include "ledger/declarations/declaration.h"

#include <vector>

namespace tanji::tools {
namespace {

// Reads single entries of a log. Ascending indexes cost one request for each bundle.
class EntryFetcher {
public:
    EntryFetcher(AuditSource source, TreeSize size, LogTree& audited)
        : source_(std::move(source)),
          size_(size),
          audited_(audited) {}

    // Fails as unproven if the entry is neither masked nor in the audited tree. The result is valid
    // until the next call.
    const ledger::BundledEntry& at(LeafIndex index) {
        const std::uint64_t n = index / ledger::tile_entries;
        if (entries_.empty() || file_.tile.n != n) {
            const auto read = [&](const std::string& name) { return source_.get(name); };
            file_ = read_bundle_file(read, n, size_);
            entries_ = file_.read_entries();
        }
        const ledger::BundledEntry& entry = entries_.at(index % ledger::tile_entries);
        if (entry.order_index == 0 && !audited_.has_leaf(index, entry.text)) {
            not_proven("the original that was served for leaf {} is not in the log", index);
        }
        return entry;
    }

private:
    AuditSource source_;
    TreeSize size_;
    LogTree& audited_;
    BundleFile file_;
    std::vector<ledger::BundledEntry> entries_;
};

}  // namespace

void WithheldAudit::take_masked(LeafIndex first, std::span<const ledger::BundledEntry> entries) {
    for (LeafIndex index = first; const ledger::BundledEntry& entry : entries) {
        if (entry.order_index != 0) {
            digests_[index] = sha256(entry.text);
            masking_[entry.order_index] = index;
        }
        ++index;
    }
}

void WithheldAudit::take(LeafIndex index, const ledger::Leaf& leaf) {
    if (leaf.is_masked && masking_.contains(index)) {
        not_proven("the order in leaf {} is masked itself, which no true order can cause", index);
    }
    if (!leaf.applied || leaf.type != ledger::declaration_type) {
        return;
    }
    if (const auto body = ledger::declaration_in(leaf); body && body->replaces) {
        if (const auto old = order_by_id_.find(body->replaces->hex()); old != order_by_id_.end()) {
            orders_.at(old->second).lifted_in = index;
        }
    }
    if (const auto terms = ledger::order_in(leaf)) {
        orders_[index] = {.terms = *terms, .is_obeyed = masking_.contains(index)};
        order_by_id_[leaf.id.hex()] = index;
    }
}

void WithheldAudit::check_orders(LogTree& audited, AuditSource source) {
    std::multimap<LeafIndex, ListedOrder*> by_entry;
    for (auto& [index, order] : orders_) {
        by_entry.emplace(order.terms.about, &order);
    }
    EntryFetcher log(std::move(source), audited.size(), audited);
    for (const auto& [about, order] : by_entry) {
        if (const auto masked = digests_.find(about); masked != digests_.end()) {
            order->fits = masked->second == order->terms.digest;
            continue;
        }
        const ledger::BundledEntry& entry = log.at(about);
        if (entry.order_index != 0) {
            fail(Cause::unavailable, "leaf {} was withheld during the audit: try again", about);
        }
        order->fits = ledger::masked_as_ordered(order->terms, entry.text).has_value();
    }
}

std::optional<LeafIndex> WithheldAudit::compare(
    LogTree& audited, AuditSource other, TreeSize size, const std::string& name
) const {
    EntryFetcher log(std::move(other), size, audited);
    std::optional<LeafIndex> without_original;
    for (const auto& [index, digest] : digests_) {
        if (index >= size) {
            break;
        }
        const ledger::BundledEntry& entry = log.at(index);
        const auto masked = ledger::mask_entry(entry.text);
        if (!masked || sha256(masked->text) != digest) {
            not_proven(
                "{} shows other contents for the withheld leaf {}: a registrar has signed a false "
                "order, or that source lies",
                name,
                index
            );
        }
        if (entry.order_index != 0) {
            without_original = index;
        }
    }
    return without_original;
}

}  // namespace tanji::tools
