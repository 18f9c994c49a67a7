// The grams, points and verdicts of one year, for its statement (audit_statement.h).
//
// Amounts come from the totals of batches, which nodes keep for ever. Recomputing cannot supply
// them, because records close and are erased. It checks them instead, and so do the published
// figures; each amount says which of the two confirms it. Everything else comes from the audited
// log. Batches of grants are no reductions, and are only counted.

#pragma once

#include "ledger/carbon/activities/figures.h"
#include "tools/lib/audit/audit_coverage.h"
#include "tools/lib/audit/audit_records.h"
#include "tools/lib/client/check_context.h"

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

namespace tanji::tools {

struct GramTotals {
    Int128 issued = 0;
    Int128 reversed = 0;  // by revocations and corrections

    Int128 net() const { return issued - reversed; }
    void add(const GramTotals& other) {
        issued += other.issued;
        reversed += other.reversed;
    }
};

// What a node states about a batch.
struct StatedBatch {
    bool is_exact = false;  // otherwise the token got no amounts
    GramTotals grams;
    Amount points = 0;
    Amount points_reversed = 0;
};
using StatedBatches = std::map<CommandId, StatedBatch>;

// The year's batches as they were in the log of this size. Nothing if a later leaf has revoked or
// corrected one, because a node has only the present totals. Fails if the token gets none.
std::optional<StatedBatches> read_stated_batches(
    const CheckContext& tool, const std::string& year, TreeSize size
);

// What confirms an amount, the weakest first.
enum class AmountBasis : std::uint8_t { node, published, recomputed };

struct YearBooks {
    struct Grams {
        GramTotals totals;
        Int128 published = 0;
        AmountBasis basis = AmountBasis::recomputed;
    };
    struct Class {
        Grams all;  // its `published` includes the whole tonnes that have no month
        std::map<std::string, Grams> months;
    };
    struct Money {
        Int128 awarded = 0;  // by month of activity, like `reversed`
        Int128 reversed = 0;
        Int128 awarded_value = 0;  // net, at the price of the issue
        Int128 spent = 0;          // by month of booking, like `refunded`
        Int128 refunded = 0;
        Int128 spent_value = 0;  // net, at the price of the sale
    };
    struct Records {
        std::uint64_t submitted = 0;
        std::uint64_t not_issued = 0;  // their batches wait, were rejected or have lapsed
        Coverage issued;
    };
    struct Tally {
        std::uint64_t batches = 0;
        std::uint64_t records = 0;
    };
    struct Verdicts : Tally {
        Int128 grams = 0;
        TimeMs first = time_ms_max;
        TimeMs last = 0;
    };
    using Pair = std::array<std::string, 2>;

    std::string year;
    TimeMs reports_until = 0;
    std::set<std::string> schemes;
    std::set<std::string> providers;
    std::map<std::string, Hash> documents;  // methodologies and factors, by ref
    std::map<std::string, Message> titles;  // of the same
    std::map<std::string, Class> classes;
    std::map<std::string, Tally> unstated;  // by methodology: batches without totals for this token
    std::map<Pair, Int128> retired;         // by class and month of booking
    std::uint64_t cancellations = 0;        // their leaves hide the amounts
    std::map<Pair, std::map<std::string, Money>> money;  // by programme and currency, then month
    std::uint64_t grant_batches = 0;
    std::map<std::string, Records> records;  // by month of activity
    Coverage coverage;                       // of all issued batches
    std::map<Pair, Verdicts> verdicts;       // that issued a batch, by verifier and method
    std::map<std::string, std::map<std::string, Message>> samples;  // by month, then verifier
    std::map<Pair, Tally> findings;                                 // by kind and reason
};

class YearAudit {
public:
    YearAudit(const std::string& year, StatedBatches stated, ledger::Scratch& scratch);

    // REQUIRES: `replay` has taken this leaf last, and this object all before it.
    void take(const ledger::Leaf& leaf, const ledger::Replay& replay);

    // Fails as unproven if a total contradicts the records or the figures. Call it once, after all
    // leaves.
    YearBooks close(
        const ledger::Replay& replay, const CoveredBatches& covered, const RecordsAudit& records
    );

private:
    struct Price {
        YearBooks::Pair unit;  // programme and currency
        Amount micro_per_point = 0;
    };
    struct Batch {
        ledger::FigureCell cell;
        TimeMs issued_at = 0;
        YearBooks::Pair verdict;  // verifier and method
        std::optional<Price> price;
    };
    struct Cell : YearBooks::Grams {
        bool has_unpublished = false;
        bool has_stated = false;
        bool has_unstated = false;
    };

    static Price price_of(const ledger::Replay& replay, const std::string& programme);
    void take_submission(const ledger::Leaf& leaf, const ledger::Replay& replay);
    void take_verdict(const ledger::Leaf& leaf, const ledger::Replay& replay);
    void take_sample(const std::string& verifier, const std::string& text);
    void take_figures(const ledger::Leaf& leaf);
    void take_sale(const ledger::Leaf& leaf, const ledger::Replay& replay);
    void add_finding(const YearBooks::Pair& kind, std::uint64_t records);
    void add_issued(const CommandId& id, const CoveredBatch& covered, const RecordsAudit& records);
    void add_cells();

    YearBooks books_;
    StatedBatches stated_;
    AuditDocuments documents_;
    std::map<CommandId, Batch> batches_;  // of the year
    std::map<ledger::FigureCell, Cell> cells_;
    std::map<std::string, Int128> published_;     // by class
    ledger::RecentFirstMap<Amount> sale_prices_;  // for refunds, by redemption
};

}  // namespace tanji::tools
