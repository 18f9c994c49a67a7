#include "ledger/governance/membership.h"

#include "ledger/base/text.h"
#include "ledger/governance/membership_decide.h"
#include "ledger/governance/successor.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/policy.h"
#include "ledger/state/store/overlay.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cassert>
#include <iterator>

namespace tanji::ledger {
namespace {

using Numbers = std::vector<std::uint64_t>;

bool ascends(const Numbers& list) {
    return std::ranges::adjacent_find(list, std::greater_equal()) == list.end() &&
           (list.empty() || list.front() != 0);
}

}  // namespace

bool Membership::has_voter(std::uint64_t node) const {
    return std::ranges::contains(voters, node) || std::ranges::contains(old_voters, node);
}

bool Membership::has(std::uint64_t node) const {
    return has_voter(node) || std::ranges::contains(learners, node);
}

Bytes to_bytes(const Membership& membership) {
    return encode(membership);
}

Result<Membership> read_membership(ByteView bytes) {
    Membership read;
    if (!decode(bytes, read)) {
        return refuse(ErrorCode::command_malformed, "the membership is truncated or too long");
    }
    Numbers twice;
    std::ranges::set_intersection(read.voters, read.learners, std::back_inserter(twice));
    const bool sound = ascends(read.voters) && ascends(read.old_voters) && ascends(read.learners) &&
                       twice.empty() && !read.voters.empty() && read.number >= 2;
    if (!sound) {
        return refuse(ErrorCode::command_malformed, "invalid membership lists");
    }
    return read;
}

const NodeRow* MembershipHistory::node(std::uint64_t number) const {
    return number >= 1 && number <= nodes.size() ? &nodes[number - 1] : nullptr;
}

const MembershipRow* MembershipHistory::membership(std::uint64_t number) const {
    return number >= 1 && number <= memberships.size() ? &memberships[number - 1] : nullptr;
}

std::optional<Membership> MembershipHistory::next() const {
    const Membership& now = newest().membership;
    Membership next = now;
    if (now.is_joint()) {
        next.old_voters.clear();
    } else if (decision) {
        next = next_lists(now, *decision);
        next.old_voters = now.voters;
        next.decision = decision->id;
    } else {
        return std::nullopt;
    }
    next.number = now.number + 1;
    return next;
}

std::string MembershipHistory::policy(const MembershipRow& row) const {
    const auto voters_of = [&](const Numbers& list) {
        std::vector<PolicyVoter> voters;
        for (const std::uint64_t number : list) {
            const NodeRow& named = *node(number);
            voters.push_back({
                .member = named.member,
                .log = *parse_vkey(named.log),
                .cosign = *parse_vkey(named.cosign),
            });
        }
        return voters;
    };
    return policy_text(
        row.membership.number,
        row.policy_from(),
        voters_of(row.membership.voters),
        voters_of(row.membership.old_voters),
        min_cosigners
    );
}

std::uint64_t MembershipHistory::from(std::uint64_t node) const {
    const auto found = std::ranges::find_if(memberships, [&](const MembershipRow& row) {
        return row.membership.has(node);
    });
    return found == memberships.end() ? 0 : found->membership.number;
}

std::uint64_t MembershipHistory::until(std::uint64_t node) const {
    const std::uint64_t first = from(node);
    if (first == 0 || newest().membership.has(node)) {
        return 0;
    }
    const auto gone = std::find_if(
        memberships.begin() + static_cast<std::ptrdiff_t>(first),
        memberships.end(),
        [&](const MembershipRow& row) { return !row.membership.has(node); }
    );
    assert(gone != memberships.end());
    return gone->membership.number;
}

MembershipHistory genesis_memberships(const Genesis& genesis) {
    MembershipHistory membership_history;
    membership_history.ledger = genesis.ledger;
    membership_history.origin = genesis.origin;
    membership_history.min_cosigners = genesis.min_cosigners.value_or(0);
    MembershipRow first;
    first.membership.number = 1;
    first.time = genesis.time;
    if (genesis.succession != nullptr) {
        first.block = first_block(genesis);
        first.leaf = genesis.succession->plan.cut.size;
    }
    for (const GenesisNode& node : genesis.nodes) {
        membership_history.nodes.push_back({
            .node = node.node,
            .member = node.member,
            .address = node.address,
            .log = node.log,
            .cosign = node.cosign,
            .peer = node.peer,
        });
        (node.voter ? first.membership.voters : first.membership.learners).push_back(node.node);
    }
    membership_history.memberships.push_back(std::move(first));
    return membership_history;
}

MembershipHistory read_membership_history(const Reader& reader) {
    const auto genesis = read_genesis(*reader.get(schema::genesis()));
    assert(genesis.has_value());
    return read_membership_history(reader, *genesis);
}

MembershipHistory read_membership_history(const Reader& reader, const Genesis& genesis) {
    MembershipHistory membership_history = genesis_memberships(genesis);
    std::ranges::move(
        all_rows<NodeRow>(reader, schema::all_nodes), back_inserter(membership_history.nodes)
    );
    for (NodeRow& node : membership_history.nodes) {
        node.address = reader.get(schema::node_address(node.node)).value_or(node.address);
    }
    std::ranges::move(
        all_rows<MembershipRow>(reader, schema::all_memberships),
        back_inserter(membership_history.memberships)
    );
    membership_history.decision = load<OpenDecision>(reader, schema::open_decision());
    return membership_history;
}

std::set<LeafIndex> leaves_about_nodes(
    const Reader& reader, const MembershipHistory& membership_history
) {
    std::set<LeafIndex> leaves;
    for (const MembershipRow& row : membership_history.memberships) {
        leaves.insert(row.leaf);
        const Bytes command = schema::command(row.membership.decision);
        if (const auto decision = load<CommandRow>(reader, command)) {
            leaves.insert(decision->leaf);
        }
    }
    if (membership_history.decision) {
        leaves.insert(membership_history.decision->leaf);
    }
    return leaves;
}

}  // namespace tanji::ledger
