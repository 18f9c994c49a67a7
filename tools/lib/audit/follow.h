// How a reader follows a pinned ledger: through changes of its consortium, which
// tools/lib/client/memberships.h proves, and to its successor. The module also tells
// which leaves a successor lost.

#pragma once

#include "ledger/governance/membership.h"
#include "ledger/log/checkpoint.h"
#include "tools/lib/audit/proven.h"
#include "tools/lib/client/check_context.h"
#include "tools/lib/client/memberships.h"
#include "tools/lib/client/remote.h"
#include "tools/lib/trust/trust.h"

#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// Without a pin, they warn in a note.
FollowOptions follow_options(const CheckContext& tool, const Trust& trust);

// A mirror or a saved audit has the hand-over certificates in this file of its log, one per line.
inline constexpr std::string_view handovers_file = "handovers";
// That file's text, from a node, a mirror or a folder. Empty if the source has none.
std::string read_handover_lines(const CheckContext& tool, const std::string& source);
std::vector<ledger::HandoverProof> parse_handover_lines(std::string_view lines);

// Fails as unproven unless the memberships count that were replayed from the whole log of `note`.
// REQUIRES: trust.pinned is of that ledger.
void accept_replayed(
    const CheckContext& tool,
    const Trust& trust,
    const ledger::MembershipHistory& replayed,
    std::string_view note,
    std::string_view handover_lines
);

// Fails with Cause::lost if a successor of this ledger is known that dropped one of these leaves.
// REQUIRES: the leaves are proven.
void check_retained(
    const CheckContext& tool,
    const std::string& file,
    const Trust& trust,
    const std::vector<Shown>& shown
);

// The file of the ledger to which a checkpoint of this origin belongs. Leaf 0 has only the genesis
// file of the first ledger, so a successor has to be known from --policy or a pin.
std::string founding_file(
    const CheckContext& tool, const std::string& genesis_in_leaf, const std::string& origin
);

// Fails with Cause::fork if another successor of one of the ledgers in this file is pinned.
void check_only_successor(const CheckContext& tool, const Trust& trust);

// Whether a checkpoint of an earlier ledger has leaves that its successor did not keep. Then the
// trusted log cannot continue it.
bool has_lost_leaves(const Trust& trust, const ledger::Checkpoint& checkpoint);

}  // namespace tanji::tools
