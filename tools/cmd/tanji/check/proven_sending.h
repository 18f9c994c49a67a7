// Sends the commands after which goods or money change hands, and `tanji resume`, which repeats
// them. If the ledger is pinned (trust.h), their outcome counts only with a verified receipt. Until
// then the command stays in the outbox, and a false proof is an unknown outcome, never a refusal.
// Without a pin, the node's word counts, after a warning.

#pragma once

#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/client/receipt_verifier.h"

#include <memory>
#include <optional>
#include <string_view>

namespace tanji::tools {

// How long a node may take to certify by default. Short, because a customer is waiting.
inline constexpr unsigned pos_timeout_s = 3;

// Failure::reason after a receipt did not verify.
inline constexpr std::string_view proof_failed = "proof_failed";

// A verifier for the node's ledger, if --policy or a pin names it or a ledger that it succeeds.
// Otherwise null. A node cannot avoid verification by naming another ledger: that fails as unproven
// with --policy, and if a pinned ledger has `signer` in its genesis file or has been used with it.
std::unique_ptr<ReceiptVerifier> pinned_verifier(
    const CliContext& tool, Remote& remote, const std::optional<KeyId>& signer
);
// The same for the key of --key, if there is one.
std::unique_ptr<ReceiptVerifier> pinned_verifier(const CliContext& tool, Remote& remote);

void warn_of_missing_pin(const CliContext& tool);

// Like add_send_options(), but `until` is empty by default.
void add_proven_options(Subcommand& command, SendOptions& send);

// Like deliver(). With a pin it waits for certification, unless `until` is `committed`. A reply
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

// For a command that a node only lists as applied. With a pin, fails unless its receipt says so.
void check_applied(const CliContext& tool, Remote& remote, const CommandId& command);

void register_resume(Group& top);

}  // namespace tanji::tools
