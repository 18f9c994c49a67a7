// The steps of `tanjid successor repair`, which replaces a forked ledger by a successor in place.
// The voters keep their keys and addresses, except those that evidence convicts or that the others
// exclude. So each member can derive the plan from its own data, and signs only a plan that equals
// it. Settings stay as they are, because only the genesis file and the ledger's own files in the
// data directory change.

#pragma once

#include "ledger/governance/successor.h"
#include "node/setup/config.h"
#include "node/storage/directory.h"
#include "node/storage/superblock.h"

namespace tanji::node {

// The members whose nodes the others leave out without evidence.
struct Exclusion {
    std::vector<std::string> members;
    bool are_faulty = false;  // otherwise they are only gone, and a faulty one may still sign
};

// The others take the signature or end of a member whose node stays to mean that it has passed
// check_repair(), and cosigns no more. So `sign` and `end` refuse it with needs_repair().
bool keeps_node_of(const ledger::SuccessorPlan& plan, std::string_view member);
bool is_repair(const ledger::SuccessorPlan& plan);
Status check_may_end(const DataDirectory& directory, const ledger::SuccessorPlan& plan);
// The same for `repair`, with the key of another member than the node's.
Status check_may_sign(
    const DataDirectory& directory, const ledger::SuccessorPlan& plan, std::string_view member
);
Status needs_repair(std::string_view member);

// Drops the signatures of members whose nodes the plan leaves out. They could otherwise complete a
// file that an honest member has refused.
ledger::Succession without_convicted(ledger::Succession succession);

// A ledger's ID depends on the signatures in its file, so copies must not be completed in parallel.
// Only this member adds the last end. It follows from the plan alone, and so is the same in each
// copy.
std::string finisher_of(const ledger::Succession& succession);
// The members that keep a node, and have not signed. No node ends before they have, so that the
// others can still exclude one: without it, the successor might never reach a quorum.
std::vector<std::string> awaited_signers(const ledger::Succession& succession);
Result<bool> is_due_to_end(const DataDirectory& directory, const ledger::Succession& succession);

// Refuses a file for another ledger than the node's, so that it stops no node in vain.
Status check_continues(const DataDirectory& directory, const ledger::Succession& offered);

// Stops the process that uses the directory, if any, and waits until it has exited.
Status stop_node(const DataDirectory& directory);

// The following functions need a stopped node.

// The plan that keeps this node's history up to block `until`.
Result<ledger::Succession> plan_repair(
    const DataDirectory& directory, BlockIndex until, const Exclusion& excluded
);

// Refuses another member's plan unless it equals this node's, and keeps what may be certified. It
// may continue a history that this node lacks, if enough other voters have agreed to it.
Status check_repair(
    const DataDirectory& directory, const ledger::Succession& offered, const Exclusion& excluded
);

// Call it before the member signs. The others take that to mean that this node cosigns no more.
// Refuses if the node has run since `checked` was read, before the plan's check.
Status keep_stopped(const DataDirectory& directory, const Superblock& checked);

// Whether the node already belongs to that ledger.
bool is_installed(const DataDirectory& directory, const ledger::Genesis& successor);

// Builds the successor's node beside the old one, and replaces the genesis file. A node that lacks
// the kept history will fetch the state from the others. The old data stays, so this can be
// repeated with another complete file.
Status prepare_successor(const Config& config, const ledger::Genesis& successor);

// Replaces the old node by the prepared one, if there is one. A repeat finishes an interrupted
// call.
Status switch_to_successor(const DataDirectory& directory);

}  // namespace tanji::node
