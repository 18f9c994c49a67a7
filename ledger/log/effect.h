// The public effects of a command as its leaf stores them, and their JSON form. They name no user's
// account: postings appear as totals, and private entries (entry.h) as a count and a Merkle root.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"
#include "ledger/base/json.h"
#include "ledger/base/time.h"
#include "ledger/log/entry.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::ledger {

// The sum of all lines with the same unit, from and to. Never 0.
struct Move {
    std::string unit;  // credit class or programme
    std::string from;  // bucket
    std::string to;
    Amount amount = 0;

    auto operator<=>(const Move&) const = default;
};

struct CountRoot {
    std::uint64_t count = 0;
    Hash root;

    bool operator==(const CountRoot&) const = default;
};

// What was issued for a batch. If the scheme does not book credits, no serial numbers are used and
// both are 0.
struct IssueEffect {
    Amount grams = 0;
    Amount reserved = 0;
    Amount points = 0;
    Amount first = 0;  // first and last serial number
    Amount last = 0;

    bool operator==(const IssueEffect&) const = default;
};

struct BatchEffect {
    CommandId id;
    std::string state;
    std::optional<IssueEffect> issue = {};

    bool operator==(const BatchEffect&) const = default;
};

struct RedemptionEffect {
    CommandId id;
    std::string state;
    std::optional<TimeMs> until;

    bool operator==(const RedemptionEffect&) const = default;
};

struct RetirementEffect {
    CommandId id;
    Amount first = 0;
    Amount last = 0;

    bool operator==(const RetirementEffect&) const = default;
};

struct DocumentEffect {
    std::string ref;
    Hash digest;

    bool operator==(const DocumentEffect&) const = default;
};

struct ProgrammeEffect {
    std::string slug;
    std::uint64_t version = 0;

    bool operator==(const ProgrammeEffect&) const = default;
};

struct OfferEffect {
    std::string id;
    std::uint64_t revision = 0;
    std::string state;

    bool operator==(const OfferEffect&) const = default;
};

struct ObligationEffect {
    std::string member;
    std::string scheme;
    Amount owed = 0;          // the total after the command
    bool is_rounded = false;  // down to whole tonnes, from rules 4 on

    bool operator==(const ObligationEffect&) const = default;
};

struct CountsEffect {
    std::uint64_t counted = 0;
    std::uint64_t cut = 0;
    std::uint64_t capped = 0;
    std::uint64_t zero = 0;
    std::uint64_t ineligible = 0;
    std::uint64_t conflict = 0;

    bool operator==(const CountsEffect&) const = default;
};

struct ClearingEffect {
    std::string unit;
    std::string debtor;
    std::string creditor;
    Amount points = 0;
    Amount value = 0;

    bool operator==(const ClearingEffect&) const = default;
};

struct PolicyEffect {
    std::uint64_t version = 0;
    Hash digest;

    bool operator==(const PolicyEffect&) const = default;
};

// Corrections that were booked together, so that they are indistinguishable.
struct BookedEffect {
    std::uint64_t batches = 0;
    std::uint64_t records = 0;
    std::uint64_t accounts = 0;
    Amount grams = 0;

    bool operator==(const BookedEffect&) const = default;
};

// A published change of a class's grams, from rules 4 on (ledger/carbon/activities/figures.h).
struct FigureEffect {
    std::string credit_class;
    std::optional<std::string> region;  // nothing for whole tonnes
    std::string month;                  // YYYY-MM; only with a region
    Int128 grams = 0;
    std::string basis;  // crowd, tonnes, venues, whole

    bool operator==(const FigureEffect&) const = default;
};

// What an accepted correction did to the batch that it corrects.
struct ReplacedEffect {
    CommandId batch;
    std::uint64_t records = 0;  // how many were replaced
    std::string state;          // of that batch afterwards

    bool operator==(const ReplacedEffect&) const = default;
};

// How much an inventory emitted, and what covers it after the command.
struct InventoryEffect {
    CommandId id;
    std::string title;
    Date from;
    Date to;
    std::optional<std::string> verifier;
    Amount emitted = 0;
    Amount green = 0;                    // covered by green certificates
    Amount retired = 0;                  // covered by retirements
    std::optional<Amount> outside = {};  // covered by credits of other registries, if there are any
    std::string state;

    bool operator==(const InventoryEffect&) const = default;
};

// What became of a proposal. `code` is set if its action was refused.
struct ProposalEffect {
    CommandId id;
    std::string state;
    std::optional<std::string> code;

    bool operator==(const ProposalEffect&) const = default;
};

// The members of `effects`, in the order in which they are written. Empty ones are left out.
struct Effects {
    std::optional<BatchEffect> batch;
    std::optional<RedemptionEffect> redemption;
    std::optional<RetirementEffect> retirement;
    std::optional<DocumentEffect> document;
    std::optional<ProgrammeEffect> programme;
    std::optional<OfferEffect> offer;
    std::optional<ObligationEffect> obligation;
    std::optional<CountsEffect> counts;
    std::optional<Int128> counted_ug;  // until rules 2
    std::optional<Hash> results_root;
    std::optional<CountRoot> conflicts;
    std::vector<Move> credits;  // sorted by (unit, from, to), without duplicates
    std::vector<Move> points;   // likewise
    std::vector<ClearingEffect> clearing;
    std::optional<CountRoot> lines;
    std::optional<CountRoot> allocations;
    std::optional<std::uint64_t> membership;  // its number
    std::optional<PolicyEffect> policy;
    std::optional<ProposalEffect> proposal;
    std::optional<CountRoot> debts;  // from rules 2 on, in place of `clearing`
    // From rules 3 on:
    std::optional<std::uint64_t> accounts;  // how many have records that count, of a submission
    std::optional<BookedEffect> booked;
    std::optional<InventoryEffect> inventory;
    // From rules 4 on:
    std::vector<FigureEffect> figures;
    std::optional<ReplacedEffect> replaced;

    bool operator==(const Effects&) const = default;
};

void write(JsonWriter& out, const Effects& effects);
// Reports errors at /effects/… . It does not check order and spelling, because read_leaf compares
// the leaf as a whole.
Effects read_effects(const JsonValue& value, const std::string& pointer, JsonErrors& errors);

}  // namespace tanji::ledger
