// Prints the result of an audit as text or JSON: what was verified, the totals of each credit
// class, which anchors confirm the log, and what could not be checked. It also checks the chain
// blocks that nodes recorded in the log. These bound a leaf's time from below, as anchors do from
// above.

#pragma once

#include "ledger/base/json.h"
#include "ledger/governance/chain_time.h"
#include "ledger/governance/genesis.h"
#include "ledger/log/policy.h"
#include "ledger/verify/audit/replay.h"
#include "tools/cmd/tanji/month/settled.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/audit/anchor_check.h"
#include "tools/lib/audit/audit_custody.h"
#include "tools/lib/audit/audit_history.h"
#include "tools/lib/audit/audit_records.h"
#include "tools/lib/audit/audit_withheld.h"
#include "tools/lib/audit/seal_check.h"
#include "tools/lib/trust/anchor_trust.h"

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace tanji::tools {

// The result of a successful audit.
struct Audited {
    const ledger::Genesis& genesis;
    const ledger::NoteVerdict& checkpoint;
    const ledger::Replay& replay;
    const AuditHistory& history;
    const CoveredBatches& covered;
    CheckedSeals seals = {};
    std::map<LeafIndex, ListedOrder> orders = {};
    bool lacks_originals = false;           // the node refused those of masked entries to the token
    const DebtsAudit* debts = nullptr;      // null unless they were checked
    const RecordsAudit* records = nullptr;  // null unless records were computed again
    const CustodyAudit* custody = nullptr;  // null without a token
    TreeSize savings = 0;     // so many leaves have the sums that members signed; 0: not known
    TreeSize savings_2 = 0;   // the same for their version 2
    TimeMs pruned_until = 0;  // private data up to this time was not audited
    // false: the ledger's identity comes only from the log itself
    bool is_pinned = true;
    double seconds = 0;
    double cpu_seconds = 0;  // of all threads
    std::optional<JsonValue> statement = {};
};

void print_audit(const CliContext& tool, const Audited& audited);

// A block of a public chain that a node recorded in the log. If the chain has that block, the leaf
// and all after it were written later than the block.
struct RecordedBlock {
    ledger::Observation recorded;
    AnchorStatus standing = AnchorStatus::open;  // `invalid`: the chain has another block
    std::string message;
};

// Finds the newest recorded block that is really on the chain, for each chain that the reader
// trusts. Before it come the false ones that were found on the way, one by each node. Asks a node
// of the chain if the reader's file names one.
std::vector<RecordedBlock> check_recorded_blocks(
    const CliContext& tool, std::span<const ledger::Observation> all, const AnchorTrust& trust
);

// {"chain","block","hash","leaf","node","standing","sentence"}
void write(JsonWriter& out, const RecordedBlock& checked);

}  // namespace tanji::tools
