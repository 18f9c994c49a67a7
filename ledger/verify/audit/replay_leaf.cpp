#include "ledger/verify/audit/replay_leaf.h"

#include "ledger/base/crypto.h"
#include "ledger/carbon/parties/permission.h"

#include <algorithm>

namespace tanji::ledger {

const KeyRow* genesis_key(const Genesis& genesis, const KeyId& id) {
    const auto found = std::ranges::find_if(genesis.keys, [&](const KeyRow& row) {
        return key_id(row.key) == id;
    });
    return found != genesis.keys.end() ? &*found : nullptr;
}

Amount moved(const Leaf& leaf, std::string_view from, std::string_view to) {
    Amount sum = 0;
    for (const Move& move : leaf.effects.credits) {
        if (move.from == from && move.to == to) {
            sum += move.amount;
        }
    }
    return sum;
}

bool are_sorted(const std::vector<Move>& moves) {
    const auto is_wrong = [](const Move& before, const Move& move) { return !(before < move); };
    return std::ranges::adjacent_find(moves, is_wrong) == moves.end();
}

std::vector<CommandId> objects_of(const Leaf& leaf) {
    std::vector<CommandId> ids;
    const JsonValue* objects = leaf.public_part.find("objects");
    if (objects == nullptr || objects->array() == nullptr) {
        return ids;
    }
    for (const JsonValue& each : *objects->array()) {
        const std::string* text = each.string();
        ids.push_back(
            text != nullptr ? CommandId::from_hex(*text).value_or(CommandId{}) : CommandId{}
        );
    }
    return ids;
}

Signed::Signed(const Reader& state, const Leaf& leaf)
    : changes(state),
      execution{
          .state = changes,
          .now = leaf.time,
          .block = leaf.block,
          .rules = newest_rules,
          .id = leaf.id,
          .digest = leaf.digest,
      } {
    for (const std::string& signer : leaf.signers) {
        const auto id = KeyId::from_hex(signer);
        if (auto key = id ? find_key(state, *id) : std::nullopt) {
            // GovernanceReplay::check_signers() refuses a service key that may not sign the leaf.
            key->command = key->command || key->is_service();
            execution.signers.push_back({.id = *id, .row = std::move(*key)});
        }
    }
}

bool signed_by(const Reader& state, const Leaf& leaf, std::string_view member) {
    return signed_for_settlement(Signed(state, leaf).execution, member);
}

Amount points_from(const Leaf& leaf, PointsBucket bucket) {
    Amount sum = 0;
    for (const Move& move : leaf.effects.points) {
        sum += move.from == name_of(bucket) ? move.amount : 0;
    }
    return sum;
}

Amount points_into(const Leaf& leaf, PointsBucket bucket) {
    Amount sum = 0;
    for (const Move& move : leaf.effects.points) {
        sum += move.to == name_of(bucket) ? move.amount : 0;
    }
    return sum;
}

}  // namespace tanji::ledger
