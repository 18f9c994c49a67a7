#include "ledger/older_rules/upgrade.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/anonymity_set.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <iterator>

namespace tanji::ledger::older_rules {
namespace {

// Keeps what was public of each class at the upgrade to rules 4, before its supply becomes private.
void begin_figures(State& state) {
    for (const auto& [credit_class, supply] : find_classes(state)) {
        const ClassFigures before = {
            .issued = supply.issued,
            .revoked = supply.reversed,
            .issued_before = supply.issued,
            .revoked_before = supply.reversed,
        };
        save(state, schema::class_figures(credit_class), before);
    }
}

}  // namespace

void upgrade_state(State& state, std::uint64_t rules, std::uint64_t next, BlockIndex block) {
    if (has_fixed_members(rules)) {
        list_member_keys(state);
    }
    if (lacks_k_anonymity(rules) && !lacks_k_anonymity(next)) {
        store_anonymity_threshold(state, read_genesis(*state.get(schema::genesis()))->k_anonymity);
        save(state, schema::before_k_anonymity(), block);
    }
    if (has_exact_sums(rules) && !has_exact_sums(next)) {
        begin_figures(state);
        const TimeMs now = load<BlockRow>(state, schema::block(block)).value_or(BlockRow{}).time;
        state.put(schema::due(schema::Due::backlog, now, {}), {});
    }
}

std::vector<KeyRow> keys_in_genesis(const Genesis& genesis, std::string_view member) {
    std::vector<KeyRow> keys;
    std::ranges::copy_if(genesis.keys, std::back_inserter(keys), [&](const KeyRow& key) {
        return key.owner == member;
    });
    std::ranges::sort(keys, {}, [](const KeyRow& key) { return key_id(key.key); });
    return keys;
}

}  // namespace tanji::ledger::older_rules
