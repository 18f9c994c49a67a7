#include "ledger/governance/successor_state.h"

#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/governance/membership.h"
#include "ledger/governance/membership_decide.h"
#include "ledger/governance/proposals.h"
#include "ledger/log/note.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace tanji::ledger {
namespace {

void erase_all(State& state, ByteView prefix) {
    std::vector<Bytes> keys;
    state.scan(prefix, schema::end_of(prefix), [&](ByteView key, ByteView) {
        keys.emplace_back(key);
        return true;
    });
    for (const Bytes& key : keys) {
        state.erase(key);
    }
}

// Readers find the leaves about nodes in the rows that are about to go. So those leaves get into
// the list of all other decisions.
void list_memberships(State& state) {
    for (const LeafIndex leaf : leaves_about_nodes(state, read_membership_history(state))) {
        state.put(schema::decided_leaf(leaf), {});
    }
}

// So many of these voters have to be gone that neither list keeps a majority.
std::uint64_t ends_needed(const Membership& membership, std::size_t voters) {
    std::size_t majority = membership.voters.size() / 2 + 1;
    if (membership.is_joint()) {
        majority = std::min(majority, membership.old_voters.size() / 2 + 1);
    }
    return voters - majority + 1;
}

}  // namespace

SuccessorTerms successor_terms(
    const Reader& state, TimeMs time, const std::vector<KeyId>& revoked
) {
    SuccessorTerms terms;
    std::vector<std::string> governors = governors_at(state, time);
    if (governors.empty()) {
        time = std::min(time, governed_until(state) - 1);
        governors = governors_at(state, time);
    }
    for (const std::string& governor : governors) {
        for (const KeyRow& key : keys_of(state, governor)) {
            const bool counts = !std::ranges::binary_search(revoked, key_id(key.key));
            if (key.governor && key.valid_at(time) && counts) {
                terms.governors.push_back({.member = governor, .key = key.key});
            }
        }
    }
    std::ranges::sort(terms.governors);
    const Threshold threshold = threshold_of(state, "membership");
    terms.signatures = std::max<std::uint64_t>(1, signatures_needed(threshold, governors.size()));
    const MembershipHistory membership_history = read_membership_history(state);
    const Membership& membership = membership_history.newest().membership;
    for (const NodeRow& node : membership_history.nodes) {
        if (membership.has_voter(node.node)) {
            terms.voters.push_back(
                {.node = node.node, .member = node.member, .log = parse_vkey(node.log)->key}
            );
        }
    }
    terms.ends = ends_needed(membership, terms.voters.size());
    return terms;
}

Status check_plan(const Reader& state, const SuccessorPlan& plan) {
    const MembershipHistory membership_history = read_membership_history(state);
    if (plan.cut.ledger != membership_history.ledger) {
        return refuse(
            ErrorCode::wrong_ledger, "the successor file goes on with {}", plan.cut.ledger.hex()
        );
    }
    if (plan.terms != successor_terms(state, plan.cut.time, plan.revoked)) {
        return refuse(
            ErrorCode::signatures_insufficient,
            "the successor file names other governors or old nodes than the ledger"
        );
    }
    if (plan.origin == membership_history.origin) {
        return refuse(ErrorCode::membership_invalid, "a successor needs an origin of its own");
    }
    std::set<PublicKey> taken;
    for (const NodeRow& node : membership_history.nodes) {
        // After a fork, a voter may stay as it is. All that it signs names the ledger or origin.
        const auto continues_it = [&](const GenesisNode& next) {
            return next.member == node.member && next.peer == node.peer &&
                   parse_vkey(next.log)->key == parse_vkey(node.log)->key &&
                   parse_vkey(next.cosign)->key == parse_vkey(node.cosign)->key;
        };
        if (!membership_history.newest().membership.has_voter(node.node) ||
            std::ranges::none_of(plan.nodes, continues_it)) {
            taken.insert_range(keys_of_node(node));
        }
    }
    const auto is_taken = [&](const PublicKey& key) {
        return !taken.insert(key).second || find_key(state, key_id(key));
    };
    const auto check_member = [&](const std::string& member) {
        return find_member(state, member)
                   ? Status()
                   : Status(refuse(ErrorCode::member_unknown, "no member {}", member));
    };
    for (const GenesisNode& node : plan.nodes) {
        TRY(check_member(node.member));
        const std::array keys = {
            parse_vkey(node.log)->key, parse_vkey(node.cosign)->key, node.peer
        };
        if (std::ranges::any_of(keys, is_taken)) {
            return refuse(
                ErrorCode::key_exists,
                "the new node of {} has a key that the old ledger knows: make new keys in a new "
                "directory",
                node.member
            );
        }
    }
    for (const KeyId& key : plan.revoked) {
        const auto row = find_key(state, key);
        if (!row || !row->of_member() || !row->valid_at(plan.cut.time)) {
            return refuse(
                ErrorCode::key_not_found, "no member has a valid key {} to revoke", key.hex()
            );
        }
    }
    for (const MemberKey& each : plan.keys) {
        TRY(check_member(each.member));
        if (is_taken(each.key)) {
            return refuse(ErrorCode::key_exists, "key {} is registered", key_id(each.key).hex());
        }
    }
    return {};
}

Status check_founded_by(const Reader& state, const Genesis& successor) {
    const auto head = load<Head>(state, schema::head());
    const Genesis* next = &successor;
    while (next->succession != nullptr && next->succession->before.ledger != head->ledger) {
        next = &next->succession->before;
    }
    if (next->succession == nullptr) {
        return refuse(
            ErrorCode::wrong_ledger, "{} goes on with another ledger", successor.ledger.hex()
        );
    }
    const Succession& succession = *next->succession;
    std::size_t max = 0;
    std::uint64_t needed = 0;
    for (const TimeMs time : {succession.plan.cut.time, head->time}) {
        const SuccessorTerms terms = successor_terms(state, time);
        std::set<std::string> signers;
        for (const MemberKey& governor : terms.governors) {
            const auto signature =
                std::ranges::find(succession.signatures, key_id(governor.key), &PlanSignature::key);
            if (signature != succession.signatures.end()) {
                signers.insert(governor.member);
            }
        }
        if (signers.size() >= terms.signatures) {
            return {};
        }
        max = std::max(max, signers.size());
        needed = terms.signatures;
    }
    return refuse(
        ErrorCode::signatures_insufficient,
        "{} of the governors that are known here signed it, {} are needed",
        max,
        needed
    );
}

JsonValue::Object public_succession(const Genesis& successor) {
    const Succession& succession = *successor.succession;
    return {
        {.name = "ledger", .value = {.value = successor.ledger.hex()}},
        {.name = "continues", .value = {.value = succession.before.ledger.hex()}},
        {.name = "successor", .value = {.value = to_text(succession)}},
    };
}

void reset_for_successor(State& state, const Genesis& successor, LeafIndex leaf) {
    list_memberships(state);
    if (const auto decision = load<OpenDecision>(state, schema::open_decision())) {
        abandon_decision(state, decision->id);
    }
    for (const CommandId& id : open_proposals(state)) {
        expire_proposal(state, id, leaf);
    }
    for (const ByteView prefix :
         {schema::all_nodes,
          schema::all_memberships,
          schema::all_addresses,
          schema::all_observations}) {
        erase_all(state, prefix);
    }
    const SuccessorPlan& plan = successor.succession->plan;
    if (!plan.keys.empty() || !plan.revoked.empty()) {
        list_member_keys(state);  // under rules 1 they are not listed yet
    }
    for (const KeyId& key : plan.revoked) {
        auto row = *find_key(state, key);
        row.until = std::min(row.until, successor.time);
        save_key(state, row);
    }
    for (const MemberKey& each : plan.keys) {
        KeyRow row;
        row.owner = each.member;
        row.command = true;
        row.governor = true;
        row.key = each.key;
        row.from = successor.time;
        save_key(state, row);
    }
    state.put(schema::genesis(), successor.file);
}

}  // namespace tanji::ledger
