#include "ledger/older_rules/upgrade.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/account.h"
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

// Freezes and disputes that are in force at the upgrade to rules 7 lose their end.
void prolong_freezes(State& state, TimeMs now) {
    for (auto& [account, guard] : named_rows<AccountGuard>(state, schema::all_account_guards())) {
        const auto change = guard.has_change(now) ? guard.change : AccountGuard::Change::none;
        if (change == AccountGuard::Change::disputed) {
            guard.change_at = time_never;
        } else if (!guard.is_frozen(now) || change == AccountGuard::Change::recovery) {
            continue;
        }
        guard.frozen_until = time_never;
        save(state, schema::account_guard(account), guard);
    }
}

}  // namespace

void upgrade_state(State& state, std::uint64_t rules, std::uint64_t next, BlockIndex block) {
    const TimeMs now = load<BlockRow>(state, schema::block(block)).value_or(BlockRow{}).time;
    if (has_fixed_members(rules)) {
        list_member_keys(state);
    }
    if (lacks_k_anonymity(rules) && !lacks_k_anonymity(next)) {
        store_anonymity_threshold(state, read_genesis(*state.get(schema::genesis()))->k_anonymity);
        save(state, schema::before_k_anonymity(), block);
    }
    if (has_exact_sums(rules) && !has_exact_sums(next)) {
        begin_figures(state);
        state.put(schema::due(schema::Due::backlog, now, {}), {});
    }
    if (lets_freezes_expire(rules) && !lets_freezes_expire(next)) {
        prolong_freezes(state, now);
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
