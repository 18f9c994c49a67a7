// Disaster recovery after a permanent loss of quorum: makes the file of a successor ledger,
// collects its signatures, and seeds the new nodes. The state is rebuilt by verified replay from a
// backup or a stopped node. Governors sign the plan, and old voters are fenced: each records its
// end in its superblock before it signs, so that it never starts again.

#pragma once

#include "ledger/base/crypto.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/governance/successor.h"
#include "ledger/log/evidence.h"
#include "node/storage/directory.h"

#include <string>
#include <vector>

namespace tanji::node {

struct PlanRequest {
    std::string from;      // a backup, or a stopped node's data directory
    BlockIndex until = 0;  // the last block to keep; 0: the last one that is left
    std::string origin;    // empty: derived from the old one
    std::string reason;
    // Of `tanjid init --keys-only`, one for each new node. Without any, the voters keep their keys.
    std::vector<std::string> member_files;
    std::vector<std::string> revoked;  // ids of keys that were revoked after the last block
    std::string scratch;               // a folder for a copy of the state
    TimeMs now = 0;
    std::vector<ledger::Evidence> evidence = {};  // voters that it convicts are not kept
    std::vector<std::string> excluded = {};       // nor are those of these members
};
Result<ledger::Succession> plan_successor(const PlanRequest& request);

// Signs the plan as a governor. With `disk_lost` also says that the old nodes of its member lost
// their disks, so that they sign nothing more. Returns the member.
Result<std::string> sign_successor(
    ledger::Succession& succession, const SigningKey& key, bool disk_lost
);

// Ends the stopped node in this directory. With a complete file, any node of a ledger before can
// end, and signs nothing. Returns the number of the node. Refused if it has ended for another
// successor. `key_file` has its log key, or a governor key of its member.
Result<std::uint64_t> end_node(
    ledger::Succession& succession, const DataDirectory& directory, const std::string& key_file
);

// Adds the signatures of a copy that others signed. Refused if the copy has another plan. If both
// are complete, they are different ledgers. Then the one with the lower id counts for everybody,
// and stays as it is.
Status merge_signatures(ledger::Succession& into, const ledger::Succession& copy);

// Fills the new data directory of a node with the state with which the successor begins. `from` is
// what is left of the old ledger, from any member. REQUIRES: create_storage() made the directory,
// and nothing has used it.
Status fill_successor(
    const std::string& from, const ledger::Genesis& successor, const DataDirectory& directory
);

}  // namespace tanji::node
