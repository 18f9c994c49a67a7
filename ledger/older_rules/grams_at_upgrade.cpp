#include "ledger/older_rules/grams_at_upgrade.h"

#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/parties/anonymity_set.h"
#include "ledger/log/entry.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"

#include <string>

namespace tanji::ledger::older_rules {

bool predates_upgrade(const Reader& reader, const BatchRow& batch) {
    return batch.block <= last_block_before_k_anonymity(reader);
}

std::optional<Amount> find_grams_at_upgrade(const Reader& reader, const CommandId& id) {
    return load<Amount>(reader, schema::grams_at_upgrade(id));
}

std::size_t save_grams_at_upgrade(State& state, const CommandId& id, const BatchRow& batch) {
    if (!predates_upgrade(state, batch) || find_grams_at_upgrade(state, id)) {
        return 0;
    }
    if (batch.leaves.size() <= 2) {  // submitted and issued, but never corrected
        save(state, schema::grams_at_upgrade(id), batch.grams);
        return 0;
    }
    Amount grams = 0;
    const auto texts = entries_at(state, schema::allocations(batch.leaves[1]));
    for (const std::string& text : texts) {
        const auto given = read_allocation(text);
        const auto now = given ? find_allocation(state, given->account.text(), id) : std::nullopt;
        grams += now ? now->grams : 0;
    }
    save(state, schema::grams_at_upgrade(id), grams);
    return texts.size();
}

}  // namespace tanji::ledger::older_rules
