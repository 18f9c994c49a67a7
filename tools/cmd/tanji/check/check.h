// Options and entry points of the subcommands that verify a ledger without trusting a node: `trust`
// pins it (trust.h), `receipt` downloads inclusion proofs (receipt.h), `verify` checks them offline
// (verify.h), `audit` replays the whole transparency log (audit.cpp), and `watch` monitors nodes
// for forks (watch.h).

#pragma once

#include "tools/cmd/terminal/cli_context.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/audit/audit_options.h"

#include <cstdint>
#include <string>
#include <vector>

namespace tanji::tools {

// Adds --anchors, the file that names trusted outsiders.
void add_anchors_options(Subcommand& command, std::string& file);

struct TrustOptions {
    std::string file = {};
    std::string node = {};  // update: empty for --node
    std::string confirmed_policy = {};
};
void add_trust(CliContext& tool, const TrustOptions& options);
void list_trust(CliContext& tool);
void update_trust(CliContext& tool, const TrustOptions& options);

struct ReceiptOptions {
    std::string id;
    std::optional<std::uint32_t> record;
    std::string account;  // the record's account; empty: the account remembered for --key
    bool upgrade = false;
    std::string save;
    bool anchored = false;
    bool sealed = false;
    std::string anchors = {};  // the file that names the signers of seals; empty: the user's own
};
void fetch_receipt(CliContext& tool, const ReceiptOptions& options);

struct VerifyOptions {
    std::vector<std::string> files;
    std::string leaf;          // for a plain tlog-proof: the file with the text of the leaf
    bool committed = false;    // also accept what is committed but not certified
    std::string anchors = {};  // the file that names trusted outsiders; empty: the user's own
    // For a declaration: its file, the pack of its kind, and whether to ask a node for its state.
    std::string declared_file = {};
    std::string kind = {};
    bool online = false;
};
void verify_files(CliContext& tool, const VerifyOptions& options);

void audit(CliContext& tool, const AuditOptions& options);

struct WatchOptions {
    std::vector<std::string> nodes;  // URLs
    bool once = false;
    std::string every = "1m";
    std::string stalled = "10m";  // a node may be behind the others for this long
    std::string late = "3h";      // a leaf may be without an anchor for this long
    std::string run;              // a shell command for each alarm
    std::string anchors;          // the file that names trusted outsiders; empty: the user's own
};
void watch(CliContext& tool, const WatchOptions& options);

}  // namespace tanji::tools
