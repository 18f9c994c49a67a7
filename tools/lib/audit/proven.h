// Turns verified receipts into a statement of what is proven. Its facts come from the leaves, the
// disclosed parts of the receipts, the trusted keys, and documents whose digests the leaf names.
// The phrasing is in wording.h.

#pragma once

#include "ledger/base/json.h"
#include "ledger/carbon/methodology/methodology.h"
#include "ledger/log/batch.h"
#include "ledger/verify/receipt/receipt.h"
#include "ledger/verify/receipt/verification.h"
#include "tools/lib/audit/wording.h"
#include "tools/lib/trust/trust.h"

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

}  // namespace tanji::tools
