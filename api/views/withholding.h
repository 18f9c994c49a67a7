// How a node obeys a registrar's orders (ledger/log/mask.h). The store keeps every byte. Handlers
// get a MaskedView, whose reader masks the ordered entries, and the same texts in the rows of their
// objects. So no route has to know what is withheld, except those that prove an entry. An order
// counts only if this node computes both of its hashes itself.

#pragma once

#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/log/mask.h"
#include "ledger/view.h"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace tanji::ledger {
struct ParsedCommand;
}

namespace tanji::api {

// An order that was neither withdrawn nor replaced.
struct CurrentOrder {
    ledger::WithholdingOrder terms;
    LeafIndex index = 0;  // of its own leaf
    TimeMs time = 0;
    Bytes row = {};                     // the key of the row that repeats the entry's texts, if any
    std::set<std::string> hidden = {};  // those texts
};

class Masks;

// Follows the orders from view to view. Not thread-safe.
class Withholder {
public:
    // The view that the API serves: `view` itself while there is no order. It costs what has been
    // logged since the last call. REQUIRES: the view is not older than that of the last call.
    std::shared_ptr<const ledger::View> mask(std::shared_ptr<const ledger::View> view);

private:
    bool drop_ended_orders(const ledger::View& view);
    bool add_new_orders(const ledger::View& view);

    TreeSize followed_ = 0;
    std::map<LeafIndex, CurrentOrder> orders_;  // by their own leaves
    std::shared_ptr<const Masks> masks_;
};

// These take any view. One that Withholder has not masked withholds nothing.

// The view with the true texts. It lives as long as `view`.
const ledger::View& unmasked(const ledger::View& view);
// `other`, which must be made from unmasked(view), under the same orders.
std::shared_ptr<const ledger::View> masked_like(
    const ledger::View& view, std::shared_ptr<const ledger::View> other
);
// The order by which the view masks this entry, or null.
const CurrentOrder* order_masking(const ledger::View& view, LeafIndex leaf);
// Refuses with `withheld` if there is one.
Status check_not_withheld(const ledger::View& view, LeafIndex leaf);
// The time of the newest order about an entry of this offer.
std::optional<TimeMs> offer_withheld_at(const ledger::View& view, std::string_view offer);
// Refuses with `withheld` if the command's entry would copy the withheld title of an inventory.
Status check_copies_no_title(const ledger::View& view, const ledger::ParsedCommand& command);

}  // namespace tanji::api
