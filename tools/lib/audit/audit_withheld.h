// The part of an audit that deals with withheld entries (ledger/log/mask.h). The replay takes a
// masked entry on the word of its order, so a registrar and a node together can pass off false
// contents. WithheldAudit exposes that wherever an original is at hand: it checks each order
// against the entry that the log has, and each masked entry against another source.

#pragma once

#include "ledger/log/leaf.h"
#include "ledger/log/mask.h"
#include "tools/lib/audit/log_tree.h"

#include <map>
#include <optional>
#include <span>
#include <string>

namespace tanji::tools {

struct ListedOrder {
    ledger::WithholdingOrder terms;
    bool is_obeyed = false;  // the log masks the entry by this order
    bool fits = true;        // false if it names other contents than the entry has
    std::optional<LeafIndex> lifted_in = {};
};

// Call take_masked() and take() in the order of the log, and the other functions afterwards.
class WithheldAudit {
public:
    // The entries from leaf `first` on. REQUIRES: their orders are proven.
    void take_masked(LeafIndex first, std::span<const ledger::BundledEntry> entries);
    // Fails as unproven if the leaf is masked, although it serves as an order.
    void take(LeafIndex index, const ledger::Leaf& leaf);

    // Reads the unmasked entries that have an order again. An order that does not fit fails no
    // audit, or the registrar alone could fail every audit for good.
    void check_orders(LogTree& audited, AuditSource source);
    // Fails as unproven if another source, with `size` leaves, shows other contents for a masked
    // entry. Returns an entry that it masks too, if there is one.
    std::optional<LeafIndex> compare(
        LogTree& audited, AuditSource other, TreeSize size, const std::string& name
    ) const;

    bool has_masked() const { return !digests_.empty(); }
    const std::map<LeafIndex, ListedOrder>& orders() const { return orders_; }

private:
    std::map<LeafIndex, ListedOrder> orders_;
    std::map<std::string, LeafIndex> order_by_id_;
    std::map<LeafIndex, Hash> digests_;       // of the masked entries
    std::map<LeafIndex, LeafIndex> masking_;  // the entry that each obeyed order masks
};

}  // namespace tanji::tools
