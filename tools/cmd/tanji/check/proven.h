// Turns verified receipts into what `tanji verify` prints: a tick for each step, and a statement of
// what is proven, as text or JSON. Its facts come from the leaves, the disclosed parts of the
// receipts, the trusted keys, and documents whose digests the leaf names. The verification itself
// is in verify.h, and the phrasing in wording.h.

#pragma once

#include "ledger/base/json.h"
#include "ledger/carbon/methodology/methodology.h"
#include "ledger/log/batch.h"
#include "ledger/verify/receipt/receipt.h"
#include "ledger/verify/receipt/verification.h"
#include "tools/cmd/tanji/check/anchor_check.h"
#include "tools/cmd/tanji/check/seal_check.h"
#include "tools/cmd/tanji/check/wording.h"
#include "tools/cmd/tanji/trust/trust.h"
#include "tools/cmd/terminal/cli_context.h"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// A receipt that was verified.
struct Shown {
    ledger::Receipt receipt;
    ledger::Verdict verdict;
};

// What the receipts in one file prove together, about a command or about a record and its
// attestation.
struct Proven {
    std::string subject;  // the leaf's type, `record` or `refused`
    Facts facts;

    std::string message(std::string_view language) const;
    // Whether a later revocation is possible. Only activities can be revoked.
    bool is_revocable() const;
};

// Collects what was proven. Days are in the ledger's time zone, or in UTC if only a policy is
// known. `documents` may contain the methodology of the batch, which says what was measured and in
// which unit. REQUIRES: at least one receipt.
Proven proven_by(
    std::span<const Shown> shown,
    const Trust& trust,
    std::span<const std::string> documents,
    std::string_view language
);

// Whether a batch is worded as grants. A receipt does not show what its scheme issues, so this goes
// by the kind of its methodology, or by the name if that is null.
bool names_grants(const ledger::BatchHeader& header, const ledger::Methodology* methodology);

// How many records these ranges of a verdict or revocation name.
std::uint64_t count_in_ranges(std::span<const std::pair<std::uint32_t, std::uint32_t>> ranges);

// The local day of a time, as YYYY-MM-DD.
std::string day_of(const Trust& trust, TimeS time);

// What the body of a command about members, keys or terms says, for its message. Nothing for other
// types.
Facts decision_facts(std::string_view type, const JsonValue& body, int utc_offset_minutes);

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
