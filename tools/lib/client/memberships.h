// A light client for the consortium's membership. From a pinned genesis file it derives the current
// members, keys and quorum policy, reading only the governance leaves. The node only says where to
// look: leaf 0 must be the pinned genesis, each leaf needs an inclusion proof, each change a
// decision that the governors signed, and the last policy must certify the checkpoint.

#pragma once

#include "ledger/carbon/parties/member.h"
#include "ledger/governance/genesis.h"
#include "ledger/governance/membership.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/policy.h"
#include "tools/lib/client/remote.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// Sends a GET for a target to a node, and returns the body of a successful reply. Otherwise it
// throws a Failure, with the cause `not_found` for status 404, as Remote::get_text does.
using GetText = std::function<std::string(const std::string& target)>;

// REQUIRES: `remote` outlives the result.
inline GetText getter_of(Remote& remote) {
    return [&remote](const std::string& target) { return remote.get_text(target); };
}

// Reads the checkpoint of a signed note. Fails as unproven if it has none.
ledger::Checkpoint checkpoint_in(std::string_view note);

// What a genesis file determines: ID, origin, first policy, and the ledgers before a successor.
ledger::Pinned pinned_by(const ledger::Genesis& genesis);

// Adds the policies of all later memberships in `membership_history`.
ledger::Pinned followed(ledger::Pinned pinned, const ledger::MembershipHistory& membership_history);

// A ledger before the pinned one, up to the leaf with which its successor began.
struct EndedLedger {
    ledger::MembershipHistory membership_history;
    TreeSize size = 0;
};

// The leaves that changed a consortium, as a node shows them or a file has kept them. Untrusted
// until follow_leaves() has verified them.
struct AllianceLeaves {
    struct Shown {
        LeafIndex index = 0;
        std::string text;
        std::string proof;  // tlog-proof@v1 for the size of the checkpoint
    };

    std::string checkpoint;     // signed
    std::vector<Shown> leaves;  // ascending, the first one is leaf 0
};

struct FollowResult {
    ledger::MembershipHistory membership_history;
    ledger::NoteVerdict checkpoint;       // certified by the newest policy
    std::vector<EndedLedger> ended;       // the first one first
    std::vector<ledger::Member> members;  // and their keys, also former ones; without most shops
    std::vector<ledger::KeyRow> keys;
    AllianceLeaves proof;  // all this follows from it and the genesis file
};

// Follows the members, keys and nodes from `genesis` up to the newest certified checkpoint of a
// node. `known` has the policies that were proven before. Fails as unproven if the node's leaves do
// not prove its checkpoint.
FollowResult follow_memberships(
    const GetText& get, const ledger::Genesis& genesis, const ledger::Pinned& known
);
// The same without a node.
FollowResult follow_leaves(
    AllianceLeaves shown, const ledger::Genesis& genesis, const ledger::Pinned& known
);

}  // namespace tanji::tools
