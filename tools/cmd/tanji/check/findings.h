// Prints what the checks of receipts, anchors and seals have found: a tick for each step, and a
// statement of what is proven, as text or JSON.

#pragma once

#include "ledger/governance/genesis.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/audit/anchor_check.h"
#include "tools/lib/audit/proven.h"
#include "tools/lib/audit/seal_check.h"

#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// Prints the message of a check, with a tick if something is proven and a cross if it is invalid.
void print_finding(const CliContext& tool, AnchorStatus standing, std::string_view message);
void print_seals(const CliContext& tool, const CheckedSeals& seals);
// Says which ledger has ended, where and why.
void print_succession(const CliContext& tool, const ledger::Genesis& successor);

// A verified revocation.
struct TakenBack {
    std::string day;
    std::string reason;
};

// Everything that a file proves.
struct Verified {
    std::vector<Shown> shown;  // at least one
    Proven proven;
    std::vector<TakenBack> revocations;
    std::vector<std::string> unproven;  // fields of a certificate that the receipt does not prove
    std::vector<CheckedAnchor> anchors = {};
    CheckedSeals seals = {};
    std::string opened_name = {};  // of a person, behind the commitment in a certificate
};

// Prints one tick for each successful step of every receipt. With --json it prints one object per
// receipt, and the last one says what is proven if `is_good`: the file is as certified as required.
void print_ticks(
    const CliContext& tool, const std::string& file, const Verified& verified, bool is_good
);
// Prints the summary: what is proven, and what the file cannot know.
void print_end(const CliContext& tool, const std::string& file, const Verified& verified);

}  // namespace tanji::tools
