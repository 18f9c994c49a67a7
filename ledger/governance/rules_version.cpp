#include "ledger/governance/rules_version.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/older_rules/upgrade.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <utility>

namespace tanji::ledger {
namespace {

constexpr TimeMs vote_ms = 30 * ms_per_day;  // a vote for newer rules counts that long

}  // namespace

RulesActivate RulesActivate::read(JsonReader& body) {
    RulesActivate activate;
    activate.rules = body.integer("rules", 1, UINT32_MAX);
    activate.block = body.is_null("block") ? 0 : body.integer("block", 1, json_integer_max);
    return activate;
}

Status RulesActivate::apply(Execution& execution) const {
    const std::vector<std::string> governors = governors_at(execution.state, execution.now);
    std::vector<std::string> signing;
    std::ranges::copy_if(governors, std::back_inserter(signing), [&](const std::string& governor) {
        return signed_by_governor(execution, governor);
    });
    if (signing.empty()) {
        return refuse(ErrorCode::signatures_insufficient, "no governor signed");
    }
    if (rules != execution.rules + 1) {
        return refuse(
            ErrorCode::rules_not_next, "rules {} are next, not {}", execution.rules + 1, rules
        );
    }
    if (block != 0 && block <= execution.block) {
        return refuse_at(
            ErrorCode::time_invalid,
            "/body/block",
            "block {} is not after block {}",
            block,
            execution.block
        );
    }
    ActivationVotes agreed = find_activation_votes(execution.state, execution.now);
    for (const std::string& governor : signing) {
        std::erase_if(agreed.votes, [&](const auto& vote) { return vote.member == governor; });
        agreed.votes.push_back({.member = governor, .block = block, .at = execution.now});
    }
    TRY(check_room_for_votes(agreed.votes.size()));
    const auto count = std::ranges::count_if(agreed.votes, [&](const ActivationVote& vote) {
        return vote.block == block && std::ranges::count(governors, vote.member) > 0;
    });
    const Threshold threshold = threshold_of(execution.state, "rules");
    if (std::cmp_less(count, signatures_needed(threshold, governors.size()))) {
        save(execution.state, schema::activation_votes(), agreed);
        return {};
    }
    const Activation activation = {
        .rules = rules,
        .block = block == 0 ? execution.block + 1 : block,
    };
    save(execution.state, schema::activation(), activation);
    execution.state.erase(schema::activation_votes());
    return {};
}

ActivationVotes find_activation_votes(const Reader& reader, TimeMs now) {
    auto found = load<ActivationVotes>(reader, schema::activation_votes());
    std::vector<ActivationVote> votes =
        found ? std::move(found->votes) : std::vector<ActivationVote>();
    std::erase_if(votes, [&](const ActivationVote& vote) { return vote.at + vote_ms <= now; });
    return {.votes = std::move(votes)};
}

std::optional<Activation> find_activation(const Reader& reader) {
    return load<Activation>(reader, schema::activation());
}

std::uint64_t rules_after(State& state, std::uint64_t rules, BlockIndex block) {
    const auto activation = find_activation(state);
    if (!activation || block + 1 < activation->block) {
        return rules;
    }
    state.erase(schema::activation());
    state.erase(schema::activation_votes());
    older_rules::upgrade_state(state, rules, activation->rules, block);
    return activation->rules;
}

}  // namespace tanji::ledger
