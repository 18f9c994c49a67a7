// Chooses the trust with which a command verifies its node's answers. The node names its ledger,
// so it must not get to choose one whose keys it has. A user without a pin therefore pins at first
// use, as SSH does, and each signing key is bound to the ledger on which it was first used.

#pragma once

#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/client/receipt_verifier.h"
#include "tools/lib/trust/trust.h"

#include <optional>

namespace tanji::tools {

// The trust for the node's ledger: from --policy, from a pin, or from a pin that this call makes if
// there is none and all answering nodes of --node serve that ledger. A demo is trusted without
// being pinned. Fails as unproven if the node serves another ledger, or not that of `signer`.
// If the ledger `expected` is pinned, the node is not asked for its own.
Trust trust_for_node(
    const CliContext& tool,
    Remote& remote,
    const std::optional<KeyId>& signer,
    const Hash& expected = {}
);

// A verifier with that trust, for the key of --key if there is one.
ReceiptVerifier pinned_verifier(const CliContext& tool, Remote& remote);

bool is_on_this_machine(const Remote& remote);

}  // namespace tanji::tools
