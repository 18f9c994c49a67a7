// Evidence of equivocation, and the anchors in receipts. Evidence such as two conflicting signed
// checkpoints convicts the keys that signed both, and is verified offline. A contradiction between
// the log and a contract also needs a node of that chain. A receipt's anchors must cover its own
// checkpoint, and each source counts once towards the required number.

#pragma once

#include "ledger/log/evidence.h"
#include "ledger/log/policy.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/audit/anchor_check.h"
#include "tools/lib/audit/proven.h"
#include "tools/lib/trust/anchor_trust.h"

#include <span>
#include <string>
#include <vector>

namespace tanji::tools {

// Verifies a file of evidence offline and prints the guilty keys, one per line. Fails with
// Exit::unproven if it proves nothing, or if only an audit of the log could decide.
void verify_evidence(CliContext& tool, const std::string& file, const std::string& bytes);

// Verifies a file that says: the members signed another history than a contract on a chain holds.
// Fails as unproven if it is not so, and as unavailable if the chain could not be asked.
void verify_contradiction(
    CliContext& tool,
    const std::string& file,
    const std::string& bytes,
    const AnchorTrust& outsiders
);

// Adds the cosignatures of outside witnesses, which are in the anchors, to the receipt's
// checkpoint. So the reader's policy can demand them.
void add_outside_lines(ledger::Receipt& receipt);

// Checks the anchors that the receipts of one file carry. Fails as unproven if one is malformed, or
// is not about the checkpoint of all these receipts. REQUIRES: at least one receipt.
std::vector<CheckedAnchor> check_anchors(
    const CliContext& tool,
    const std::string& file,
    std::span<const Shown> shown,
    const AnchorTrust& trust
);

// Fails as unproven if fewer outsiders than the reader requires have proven something.
// Fails as unavailable instead if only the answer of a chain's node is missing for a reference.
void require_anchors(
    const std::string& file, std::span<const CheckedAnchor> anchors, const AnchorTrust& trust
);

}  // namespace tanji::tools
