// Sends the commands after which goods or money change hands. Their outcome counts only with a
// receipt that the ledger's pin verifies (node_trust.h). Until then the command stays in the
// outbox, and a false proof is an unknown outcome, never a refusal.

#pragma once

#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/client/receipt_verifier.h"

#include <optional>
#include <string_view>

namespace tanji::tools {

// How long a node may take to certify by default. Short, because a customer is waiting.
inline constexpr unsigned pos_timeout_s = 3;

// Failure::reason after a receipt did not verify.
inline constexpr std::string_view proof_failed = "proof_failed";

// A verifier with trust_for_node(), for the key of --key if there is one.
ReceiptVerifier pinned_verifier(const CliContext& tool, Remote& remote);

// Like add_send_options(), but `until` is empty by default.
void add_proven_options(Subcommand& command, SendOptions& send);

// Like deliver(). It waits for certification, unless `until` is `committed`. A reply
// that says `certified` has then been verified, and conclude() fails for one that does not.
Delivered deliver_proven(
    const CliContext& tool,
    Remote& remote,
    const OutboxEntry& outbox_entry,
    std::string_view until,
    Delivery delivery
);
// Like send_draft().
std::optional<Delivered> send_proven(
    const CliContext& tool,
    Remote& remote,
    const LedgerInfo& facts,
    const Draft& draft,
    const SendOptions& send
);

// For a command that a node only lists as applied. Fails unless its receipt says so.
void check_applied(const CliContext& tool, Remote& remote, const CommandId& command);

}  // namespace tanji::tools
