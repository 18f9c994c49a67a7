// How a mirror obeys a registrar's orders (ledger/log/mask.h). It collects those among the leaves
// that are new to it, and masks their entries in its own bundles, whatever its source serves. So a
// run costs nothing for earlier orders, and only a run with --all sees that one was lifted.

#pragma once

#include "ledger/log/mask.h"
#include "tools/cmd/tanji/mirror/mirror.h"

#include <map>
#include <string>
#include <vector>

namespace tanji::tools {

class NewOrders {
public:
    // REQUIRES: leaves are taken in their order.
    void take(LeafIndex index, ByteView text);
    // The bundles that change. An order whose hashes are not those of its entry masks nothing.
    // REQUIRES: all leaves that were taken are certified.
    std::vector<BundleFile> carry_out(const ReadBundle& read) const;

private:
    struct Order {
        ledger::WithholdingOrder terms;
        LeafIndex index = 0;
        std::string text;
    };
    std::map<std::string, Order> by_id_;
};

}  // namespace tanji::tools
