#include "ledger/older_rules/unbacked_offset.h"

#include "ledger/carbon/points/award.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/state/store/schema.h"

#include <algorithm>

namespace tanji::ledger::older_rules {

UnbackedOffset::UnbackedOffset(Execution& execution, const BatchRow& batch)
    : execution_(execution) {
    constexpr std::size_t predecessors_max = 8;  // each costs one read per account
    const State& state = execution.state;
    for (LeafIndex leaf = batch.follows; leaf != 0 && predecessors_.size() < predecessors_max;) {
        const CommandId id = *CommandId::from(*state.get(schema::batch_of_leaf(leaf)));
        const BatchRow old = *find_batch(state, id);
        if (old.programme_version == 0 || old.programme != batch.programme ||
            execution.now > correctable_until(state, id, old)) {
            break;
        }
        const auto terms = find_programme(state, old.programme, old.programme_version);
        predecessors_.push_back({id, old.leaves.at(1), sponsor_of(*terms, old.provider)});
        leaf = old.follows;
    }
}

Amount UnbackedOffset::take(const Programme& programme, const Account& account, Int128 earned) {
    State& state = execution_.state;
    Amount offset = 0;
    for (const Predecessor& old : predecessors_) {
        auto row = find_allocation(state, account.text(), old.id);
        if (!row || row->unbacked == 0 || earned <= offset) {
            continue;
        }
        // An erasure's row begins with the leaf of its request, and covers what came before.
        const auto erasure = state.get(schema::erasure(account.text()));
        if (erasure && read_u64(*erasure) > old.issued) {
            continue;
        }
        const auto part = static_cast<Amount>(std::min<Int128>(row->unbacked, earned - offset));
        row->unbacked -= part;
        save(state, schema::allocation(account.text(), old.id), *row);
        add_unbacked(state, programme.slug, old.sponsor, -part);
        offset += part;
    }
    return offset;
}

}  // namespace tanji::ledger::older_rules
