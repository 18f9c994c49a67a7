#include "ledger/audit/replay_governance.h"

#include "ledger/audit/replay_leaf.h"
#include "ledger/execution/parsed_command.h"
#include "ledger/governance/membership_decide.h"
#include "ledger/governance/successor_state.h"
#include "ledger/parties/permission.h"
#include "ledger/value/crypto.h"

#include <algorithm>
#include <array>
#include <cassert>

namespace tanji::ledger {
namespace {

// The types of leaves that change members, keys, roles, documents, terms or nodes.
constexpr std::array<std::string_view, 15> decided_nouns = {
    "draw_key",
    "event_key",
    "factors",
    "key",
    "member",
    "membership",
    "methodology",
    "node",
    "programme",
    "proposal",
    "role",
    "rules",
    "scheme",
    "shop",
    "threshold",
};

}  // namespace

GovernanceReplay::GovernanceReplay(const Genesis& genesis)
    : last_(genesis),
      genesis_(&first_genesis(genesis)),
      nothing_(make_memory_store()),
      state_(std::make_unique<State>(*nothing_)),
      roster_(first_roster(*genesis_)),
      rules_(genesis.rules) {
    store_genesis(*state_, *genesis_);
    list_member_keys(*state_);
}

bool GovernanceReplay::concerns(const Leaf& leaf) {
    return leaf.applied && concerns(leaf.type);
}

bool GovernanceReplay::concerns(std::string_view type) {
    return std::ranges::binary_search(decided_nouns, type.substr(0, type.find('.'))) ||
           type == continues_type;
}

// A decided step to newer rules counts from its block on.
void GovernanceReplay::begin_block(BlockIndex block) {
    const auto activation = find_activation(*state_);
    if (activation && activation->block <= block) {
        rules_ = rules_after(*state_, rules_, activation->block - 1);
    }
}

Status GovernanceReplay::feed(const Leaf& leaf, LeafIndex index) {
    begin_block(leaf.block);
    if (leaf.type == "membership.change") {
        return feed_change(leaf, index);
    }
    if (leaf.type == "membership.abandon") {
        return feed_abandon(leaf);
    }
    if (leaf.type == continues_type) {
        return feed_successor(leaf, index);
    }
    return leaf.type == "proposal.expire" ? feed_expired(leaf, index) : feed_decision(leaf, index);
}

Status GovernanceReplay::check_signers(const Leaf& leaf) const {
    Signed signing(*state_, leaf);
    if (auto valid = ledger::check_signers(signing.execution); !valid) {
        return inconsistent("its signature does not count: {}", valid.error().detail);
    }
    const bool has_new_key = std::ranges::any_of(signing.execution.signers, [&](const auto& each) {
        return genesis_key(*genesis_, each.id) == nullptr;
    });
    return has_new_key ? check_payload(
                             leaf,
                             genesis_->ledger,
                             [&](const KeyId& id) -> std::optional<PublicKey> {
                                 const auto key = find_key(*state_, id);
                                 return key ? std::optional(key->key) : std::nullopt;
                             }
                         )
                       : Status();
}

void GovernanceReplay::drop_expired_decision(const Leaf& next) {
    if (next.type != "membership.abandon" && has_expired(next.time)) {
        abandon_decision(*state_, roster_.decision->id);
        roster_.decision.reset();
    }
}

// Whether the deadline of the open decision has passed. There is none once a joint phase has begun,
// because that is always completed.
bool GovernanceReplay::has_expired(TimeMs now) const {
    const auto& open = roster_.decision;
    return open && !roster_.newest().membership.is_joint() && now >= open->until;
}

Status GovernanceReplay::feed_decision(const Leaf& leaf, LeafIndex index) {
    if (auto valid = check_signers(leaf); !valid) {
        return valid;
    }
    const auto body = read_command_body(leaf.payload);
    if (!body) {
        return std::unexpected(body.error());
    }
    Signed signing(*state_, leaf);
    Execution& execution = signing.execution;
    execution.leaf = index;
    execution.rules = rules_;
    execution.told = leaf.effects.proposal;
    const Status done = std::visit(
        [&](const auto& command) {
            if constexpr (requires { command.apply(execution); }) {
                return command.apply(execution);
            } else {
                return Status(inconsistent("it decides nothing"));
            }
        },
        *body
    );
    if (!done) {
        return inconsistent("its decision is invalid: {}", done.error().detail);
    }
    if (execution.effects.proposal != leaf.effects.proposal) {
        return inconsistent("the votes do not lead to the stated result");
    }
    state_->absorb(std::move(signing.changes));
    roster_ = read_roster(*state_, *genesis_);
    return {};
}

Status GovernanceReplay::feed_change(const Leaf& leaf, LeafIndex index) {
    const auto next = roster_.next();
    if (!next) {
        return inconsistent("the membership changes without a decision");
    }
    const MembershipRow row = {
        .membership = *next,
        .block = leaf.block,
        .leaf = index,
        .time = leaf.time,
    };
    const Roster before = roster_;
    const bool carried_out = add_membership(roster_, row);
    assert(carried_out);
    (void)carried_out;
    if (to_canonical_text(leaf.public_part) != to_canonical_text(public_change(roster_, row))) {
        return inconsistent("membership {} does not match the decision", next->number);
    }
    Effects effects;
    effects.membership = next->number;
    effects.policy = PolicyEffect{.version = next->number, .digest = sha256(roster_.policy(row))};
    if (!(leaf.effects == effects)) {
        return inconsistent("its policy does not match membership {}", next->number);
    }
    store_change(*state_, before, roster_);
    return {};
}

Status GovernanceReplay::feed_abandon(const Leaf& leaf) {
    if (!has_expired(leaf.time)) {
        return inconsistent("no decision on the membership had expired");
    }
    const CommandId id = roster_.decision->id;
    if (objects_of(leaf) != std::vector{id} || !(leaf.effects == Effects{})) {
        return inconsistent("it does not abandon the open decision {}", id.hex());
    }
    abandon_decision(*state_, id);
    roster_.decision.reset();
    return {};
}

Status GovernanceReplay::feed_expired(const Leaf& leaf, LeafIndex index) {
    for (const CommandId& id : objects_of(leaf)) {
        const auto found = find_proposal(*state_, id);
        if (!found || found->state != ProposalState::open || leaf.time < found->expires_at) {
            return inconsistent("proposal {} had not expired", id.hex());
        }
        expire_proposal(*state_, id, index);
    }
    return {};
}

Status GovernanceReplay::feed_successor(const Leaf& leaf, LeafIndex index) {
    std::vector<const Genesis*> ledgers = ledgers_before(last_);
    ledgers.push_back(&last_);
    const auto next = std::ranges::find(ledgers, genesis_) + 1;
    if (next == ledgers.end()) {
        return inconsistent(
            "the ledger goes on as {}: pin the file of that successor",
            leaf.public_part.text_in("ledger")
        );
    }
    const Genesis& successor = **next;
    const SuccessorPlan& plan = successor.succession->plan;
    if (to_canonical_text(leaf.public_part) !=
        to_canonical_text({.value = public_succession(successor)})) {
        return inconsistent(
            "the ledger goes on as {}, but the pinned successor is {}",
            leaf.public_part.text_in("ledger"),
            successor.ledger.hex()
        );
    }
    Effects effects;
    effects.policy = PolicyEffect{.version = 1, .digest = sha256(successor.policy())};
    if (index != plan.cut.size || leaf.block != plan.cut.block + 1 || leaf.time != successor.time ||
        !(leaf.effects == effects)) {
        return inconsistent("the successor begins at another place than its file says");
    }
    if (auto valid = check_plan(*state_, plan); !valid) {
        return inconsistent("{}", valid.error().detail);
    }
    begin_again(*state_, successor, index);
    genesis_ = &successor;
    roster_ = read_roster(*state_, successor);
    return {};
}

std::optional<JsonValue> GovernanceReplay::executed_action(const Leaf& leaf) const {
    const auto& effect = leaf.effects.proposal;
    if (!effect || effect->state != name_of(ProposalState::executed)) {
        return std::nullopt;
    }
    auto action = parse_json(find_proposal(*state_, effect->id)->action);
    assert(action.has_value());
    return std::move(*action);
}

}  // namespace tanji::ledger
