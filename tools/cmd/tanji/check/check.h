// Options and entry points of the subcommands that verify a ledger without trusting a node: `trust`
// pins it (trust.h), `receipt` downloads inclusion proofs (receipt.h), `verify` checks them offline
// (verify.h), `audit` replays the whole transparency log (audit.h), and `watch` monitors nodes for
// forks (watch.h).

#pragma once

#include "tools/cmd/terminal/cli_context.h"

#include <cstdint>
#include <string>
#include <vector>

namespace tanji::tools {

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

struct AuditOptions {
    std::string debts = {};  // a programme whose debts are checked too, with the key of its owner
    std::string source;      // a node's URL, or the folder of an earlier --save
    std::string save;
    std::uint64_t from = 0;         // signatures of earlier leaves are not checked
    unsigned jobs = 0;              // 0: one per core
    std::string anchors = {};       // the file that names trusted outsiders; empty: the user's own
    std::string anchors_from = {};  // folder with anchors that the auditor kept
    std::string compare = {};       // another node or copy that must be consistent with it
    std::uint64_t accept_lost = 0;  // anchored leaves that a successor may have dropped
    std::string statement = {};     // a year

    // With --statement, --from also skips the records of earlier batches and of other years.
    bool skips(std::uint64_t submitted, const std::string& credit_class) const {
        return !statement.empty() && from > 0 &&
               (submitted < from || !credit_class.ends_with(statement));
    }
};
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
