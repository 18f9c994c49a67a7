// A light client for the consortium's membership. From a pinned genesis file it derives the current
// members, keys and quorum policy, reading only the governance leaves. The node only says where to
// look: leaf 0 must be the pinned genesis, each leaf needs an inclusion proof, each change a
// decision that the governors signed, and the last policy must certify the checkpoint. New
// voters count by the rule of ledger/verify/audit/signers.h.

#pragma once

#include "ledger/carbon/parties/member.h"
#include "ledger/governance/genesis.h"
#include "ledger/governance/membership.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/policy.h"
#include "ledger/verify/audit/signers.h"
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

// Fails as unavailable after a minute or 64 MiB, because a dishonest node could list without end.
GetText with_limits(GetText get);

// What decides if no quorum of the pinned voters vouches for new ones.
struct FollowOptions {
    ledger::Confirmation confirmation = {};
    // Set only by a reader that has no pin, and so takes the ledger itself from its source. It gets
    // that source's voters too, with this warning if no certificates lead to them.
    std::function<void(const Message&)> warn_unpinned = {};
};

// Reads the checkpoint of a signed note. Fails as unproven if it has none.
ledger::Checkpoint checkpoint_in(std::string_view note);

// What a genesis file determines: ID, origin, first policy, and the ledgers before a successor.
ledger::Pinned pinned_by(const ledger::Genesis& genesis);

// Adds the policies of all later memberships in `membership_history`. The result counts only once
// accept_signers() has accepted that history.
ledger::Pinned followed(ledger::Pinned pinned, const ledger::MembershipHistory& membership_history);

// The policies of all memberships, as a policy file.
std::string policies_text(const ledger::MembershipHistory& membership_history);

// The certificates that a node lists.
std::vector<ledger::HandoverProof> fetch_handovers(const GetText& get);

// Like ledger::endorsement_of(), but fails as unproven where that returns `none`, unless the reader
// has no pin.
ledger::Endorsement accept_signers(
    const ledger::MembershipHistory& claimed,
    std::string_view note,
    std::span<const ledger::HandoverProof> handovers,
    const ledger::Pinned& known,
    const FollowOptions& options
);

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
    std::vector<ledger::HandoverProof> handovers = {};
};

struct FollowResult {
    ledger::MembershipHistory membership_history;
    ledger::NoteVerdict checkpoint;       // certified by the newest policy
    std::vector<EndedLedger> ended;       // the first one first
    std::vector<ledger::Member> members;  // and their keys, also former ones; without most shops
    std::vector<ledger::KeyRow> keys;
    AllianceLeaves proof;  // all this follows from it and the genesis file
    ledger::Endorsement endorsement = ledger::Endorsement::none;
};

// Follows the members, keys and nodes from `genesis` up to the newest certified checkpoint of a
// node. `known` has the policies that were proven before. Fails as unproven if the node's leaves do
// not prove its checkpoint. It applies with_limits().
FollowResult follow_memberships(
    const GetText& get,
    const ledger::Genesis& genesis,
    const ledger::Pinned& known,
    const FollowOptions& options
);
// The same without a node.
FollowResult follow_leaves(
    AllianceLeaves shown,
    const ledger::Genesis& genesis,
    const ledger::Pinned& known,
    const FollowOptions& options
);

}  // namespace tanji::tools
