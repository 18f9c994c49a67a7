// Replays governance from genesis on: members, keys, roles, schemes, thresholds, proposals and
// cluster memberships. All of it follows from public leaves: each decision needs the signatures of
// the governors of its time. A node can omit or re-date leaves, so signers.h decides whether the
// result counts. Decisions are executed with the ledger's own code, on a state that has nothing
// else. ChainTimeReplay collects the recorded blocks of public chains (chain_time.h).

#pragma once

#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/governance/chain_time.h"
#include "ledger/governance/genesis.h"
#include "ledger/governance/membership.h"
#include "ledger/log/leaf.h"
#include "ledger/state/store/overlay.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

namespace tanji::ledger {

class GovernanceReplay {
public:
    // Begins with the first ledger, if this one is a successor. REQUIRES: `genesis` was read from
    // its file, and outlives this object.
    explicit GovernanceReplay(const Genesis& genesis);

    // Whether a leaf must be passed to feed().
    static bool concerns(const Leaf& leaf);
    static bool concerns(std::string_view type);

    // REQUIRES: concerns(leaf), check_leaf passed, and leaves are fed in the order of their
    // indexes.
    Status feed(const Leaf& leaf, LeafIndex index);

    // For all other leaves: checks that the members' keys that signed were valid then, and verifies
    // the signatures of keys that genesis does not have.
    Status check_signers(const Leaf& leaf) const;
    // Executes an applied declaration again, with the roles that its signers had then.
    Status feed_declaration(const Leaf& leaf, LeafIndex index);

    // Drops a decision that expired before this leaf. Needed by callers that may not have seen the
    // leaf that says so.
    void drop_expired_decision(const Leaf& next);

    // Moves on to the rules of a block. feed() does it too, but other leaves also need their rules.
    void begin_block(BlockIndex block);
    // The rules under which the leaves of that block are made.
    std::uint64_t rules() const { return rules_; }
    const MembershipHistory& membership_history() const { return membership_history_; }
    // Members, keys, roles, schemes and proposals after the last leaf.
    const Reader& state() const { return *state_; }
    // The action {"type","v","body"} that this leaf executed by a vote. Nothing if it did not.
    std::optional<JsonValue> executed_action(const Leaf& leaf) const;

private:
    Status feed_decision(const Leaf& leaf, LeafIndex index);
    Status feed_change(const Leaf& leaf, LeafIndex index);
    Status feed_abandon(const Leaf& leaf);
    Status feed_expired(const Leaf& leaf, LeafIndex index);
    Status feed_successor(const Leaf& leaf, LeafIndex index);
    bool has_expired(TimeMs now) const;

    const Genesis& last_;
    const Genesis* genesis_;  // of the ledger to which the next leaf belongs
    std::unique_ptr<Store> nothing_;
    std::unique_ptr<State> state_;
    MembershipHistory membership_history_;
    std::uint64_t rules_;  // under which the next leaf was made
    TimeMs time_ = 0;      // of the last leaf
};

// Collects the blocks of public chains that nodes recorded in the log.
class ChainTimeReplay {
public:
    // REQUIRES: `leaf` is an applied chain.observe, leaves are fed in order, and
    // `membership_history` is that of the leaf's time. Refuses the leaf if no node with a vote
    // signed it, or if it breaks the limits of that node.
    Status feed(const Leaf& leaf, LeafIndex index, const MembershipHistory& membership_history);

    // A successor of the ledger has other nodes, and counts them from 1 again.
    void forget_nodes() { newest_.clear(); }

    const std::vector<Observation>& observations() const { return observations_; }

private:
    std::vector<Observation> observations_;
    std::map<std::uint64_t, Observation> newest_;  // by node
};

// The blocks of this chain that a tree of `size` leaves covers, those with the highest numbers
// first. The tree is later than the first one whose hash is really on the chain. The nodes that
// recorded the ones before it lied.
std::vector<Observation> observed_before(
    std::span<const Observation> all, std::uint64_t chain, TreeSize size
);

}  // namespace tanji::ledger
