#include "ledger/state/execution/due_item.h"

#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/points/lot.h"
#include "ledger/carbon/points/redemption.h"
#include "ledger/governance/membership_decide.h"
#include "ledger/governance/proposals.h"

namespace tanji::ledger {

DueItem item_of(ByteView key) {
    return {.due = schema::due_time(key), .what = Bytes(schema::due_object(key))};
}

std::vector<DueItem> items_due(
    const Reader& reader, schema::Due kind, TimeMs now, std::size_t max
) {
    std::vector<DueItem> items;
    if (max == 0) {
        return items;
    }
    reader.scan(schema::all_due(kind), schema::due_until(kind, now), [&](ByteView key, ByteView) {
        items.push_back(item_of(key));
        return items.size() < max;
    });
    return items;
}

std::uint64_t records_of(const Reader& reader, schema::Due kind, const DueItem& item) {
    return kind == schema::Due::lapse ? find_batch(reader, *CommandId::from(item.what))->count : 0;
}

void carry_out_due(
    Execution& execution, const ActivityTools& tools, schema::Due kind, const DueItem& item
) {
    switch (kind) {
        case schema::Due::hold:
            expire_hold(execution, *CommandId::from(item.what));
            break;
        case schema::Due::mature:
            mature(execution, lot_of_key(item.what), item.due);
            break;
        case schema::Due::expire:
            expire(execution, lot_of_key(item.what));
            break;
        case schema::Due::lapse:
            lapse(execution, tools, *CommandId::from(item.what));
            break;
        case schema::Due::abandon:
            abandon_decision(execution.state, *CommandId::from(item.what));
            break;
        case schema::Due::proposal:
            expire_proposal(execution.state, *CommandId::from(item.what), execution.leaf);
            break;
        case schema::Due::erase:    // makes no leaf (ledger/erasure/erasure.h)
        case schema::Due::sales:    // likewise (ledger/history/sales_pruning.h)
        case schema::Due::history:  // likewise (ledger/history/horizon.h)
        case schema::Due::backlog:  // has a sweep of its own
            break;
    }
}

}  // namespace tanji::ledger
