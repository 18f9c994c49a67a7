#include "ledger/activities/grams_at_step.h"

#include "ledger/command/entry.h"
#include "ledger/parties/crowd.h"
#include "ledger/store/entry_rows.h"
#include "ledger/store/schema.h"

namespace tanji::ledger {

bool is_from_before_step(const Reader& reader, const BatchRow& batch) {
    return batch.block <= last_block_before_crowds(reader);
}

std::optional<Amount> find_grams_at_step(const Reader& reader, const CommandId& id) {
    return load<Amount>(reader, schema::grams_at_step(id));
}

std::size_t keep_grams_at_step(State& state, const CommandId& id, const BatchRow& batch) {
    if (!is_from_before_step(state, batch) || find_grams_at_step(state, id)) {
        return 0;
    }
    if (batch.leaves.size() <= 2) {  // submitted and issued, but never corrected
        save(state, schema::grams_at_step(id), batch.grams);
        return 0;
    }
    Amount grams = 0;
    const auto texts = entries_at(state, schema::allocations(batch.leaves[1]));
    for (const std::string& text : texts) {
        const auto given = read_allocation(text);
        const auto now = given ? find_allocation(state, given->account.text(), id) : std::nullopt;
        grams += now ? now->grams : 0;
    }
    save(state, schema::grams_at_step(id), grams);
    return texts.size();
}

}  // namespace tanji::ledger
