// Delivers commands. deliver() first saves the request in an outbox on disk, where it survives a
// crash of the program until its outcome is known. An outcome counts only with a receipt that the
// ledger's pin verifies (node_trust.h): a false proof is an unknown outcome, never a refusal. The
// outcome becomes output and an exit status.

#pragma once

#include "ledger/log/command.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/client/compose.h"

#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// One request that contains one command, byte for byte as it is sent.
struct OutboxEntry {
    CommandId id;
    std::string path;  // /v1/commands, /v1/activities
    std::string content_type;
    std::string signature;  // the Tanji-Signature field; empty if the body is an envelope
    std::string body;
};

// The outbox has one file per command: `$XDG_STATE_HOME/tanji/outbox/<id>`.
void save_to_outbox(const OutboxEntry& outbox_entry);
void forget(const CommandId& id);
std::vector<OutboxEntry> load_outbox();

// A command that is still in the outbox, so the ledger may or may not have executed it.
struct Unanswered {
    ledger::Envelope envelope;
    ledger::Command command;
};
Unanswered read_unanswered(std::string_view envelope);
// Without batches, and without files that cannot be read, which `tanji resume` reports.
std::vector<Unanswered> unanswered_commands();

// Commands whose first attempt a node refused without a record. It may have passed them on all the
// same. They are in `$XDG_STATE_HOME/tanji/refused`, so `tanji resume` does not send them.
std::vector<Unanswered> refused_commands();

// The envelope as a request to POST /v1/commands.
OutboxEntry pack(const ledger::Envelope& envelope);

// The node's answer to a command.
struct Delivered {
    CommandId id;
    int status = 0;
    JsonValue reply;    // the complete reply
    JsonValue outcome;  // the outcome object if the command was executed, otherwise null
    std::string code;   // the error code, empty if it was applied
    std::string detail;
    std::string detail_zh;
    std::string reason;
    bool lacks_certificate = false;  // only for a sale, and then conclude() fails

    bool applied() const { return status >= 200 && status < 300; }
};

// How long a node may take to certify a sale by default. Short, because a customer is waiting.
inline constexpr unsigned pos_timeout_s = 3;

// Failure::reason after a receipt did not verify.
inline constexpr std::string_view proof_failed = "proof_failed";

struct Delivery {
    bool dry_run = false;
    // `committed` takes the node's word. `certified` differs from the default only for a sale,
    // which then waits as long as other commands.
    std::string until = {};
};

// Saves the entry in the outbox and sends it. Retries while there is no reply or a retryable one,
// for at most --timeout seconds. Only a verified outcome removes it from the outbox, or a refusal
// of its very first attempt. Fails as uncertified if the quorum has not signed in time, except for
// a sale, whose till shows that state.
Delivered deliver(
    const CliContext& tool,
    Remote& remote,
    const OutboxEntry& outbox_entry,
    const Delivery& delivery
);

// The same for a command that an earlier run may have sent. A refusal without proof does not fail,
// so that it stops no other command: it is returned with the code `outcome_unknown`.
Delivered redeliver(
    const CliContext& tool,
    Remote& remote,
    const OutboxEntry& outbox_entry,
    const Delivery& delivery
);

// Like sign_and_send_many(), with the outcomes verified. Nothing is saved.
std::vector<CommandReply> deliver_group(
    const CliContext& tool,
    Remote& remote,
    const LedgerInfo& facts,
    const std::vector<ledger::Envelope>& commands,
    const SigningKey& key
);

// For a command that a node only lists as applied. Fails unless its receipt says so.
void check_applied(const CliContext& tool, Remote& remote, const CommandId& command);

// Asks the node for a dry run, once and without saving anything. The envelope needs no signatures,
// so that the node never gets a command that it could execute. What such a dry run tells about
// single rides and accounts is shown only with a credential for them, in `fields`.
Delivered simulate(Remote& remote, const ledger::Envelope& envelope, const Fields& fields = {});

// The exit status for several commands: that of the first refused one, otherwise that of the first
// one that lacks its certificate, otherwise success.
void conclude(const std::vector<Delivered>& delivered);

// Prints the outcomes as a table, or as one JSON document per line.
void print_outcomes(const CliContext& tool, const std::vector<Delivered>& delivered);

// Saves the receipt, if the outcome has one.
void save_receipt(const Delivered& delivered, const std::string& file);

}  // namespace tanji::tools
