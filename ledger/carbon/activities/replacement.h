// Atomic corrections (version 3 of activity.submit; docs/rules.md, "Replacement"). Each record of a
// correction is matched with a record of an issued batch when it is submitted. The attestation
// replaces that record in one step or leaves it as it was, so an event has one owner at all times.
// Only an account's difference in grams earns or loses points.

#pragma once

#include "ledger/base/result.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/older_rules/unbacked_offset.h"

#include <cstdint>
#include <map>
#include <optional>
#include <tuple>
#include <vector>

namespace tanji::ledger {

// Refuses with `revocation_too_late` once the corrected batch can no longer be changed.
Status check_correction_period(const Execution& execution, const CorrectionRow& correction);

// The batch that a correction names, while the correction is submitted. It is not changed.
class CorrectedBatch {
public:
    // Refuses in this order: batch_unknown, signatures_insufficient, batch_state,
    // revocation_too_late. REQUIRES: header.replaces, and its provider has signed.
    static Result<CorrectedBatch> find(
        Execution& execution, const ActivityTools& tools, const BatchHeader& header
    );

    // Refuses with `methodology_not_valid` if a loss would leave the methodology that has its
    // deficit, and with `programme_not_applicable` if the header changes or drops the programme.
    Status check_terms(const BatchHeader& header, const Methodology& methodology) const;
    // Finds the old record for the next record of the correction. Refuses with `record_invalid` and
    // the reason `erased` or `not_in_batch`.
    Status match(const Methodology& methodology, const Record& record);

    // Gives back, in `state`, what the matched records use of their caps.
    void lower_caps(State& state) const;
    // What the correction's record inherits. Its grams are never fresh (figures.h).
    SourceMemory memory_of(std::uint32_t index) const;
    const CorrectionRow& correction() const { return correction_; }
    bool has_programme() const { return old_.row().programme_version != 0; }

private:
    // An event, or a subject with the start and the end of its interval.
    using SourceKey = std::tuple<Source, Tag, TimeS, TimeS>;
    static SourceKey key_of(const Record& record);

    CorrectedBatch(const Reader& reader, BatchEditor old, CorrectionRow correction);

    const Reader& reader_;
    BatchEditor old_;
    CorrectionRow correction_;
    std::map<SourceKey, std::uint32_t> unmatched_;
};

// The old batch's side of an accepted correction. issue() calls the functions in their order.
class Replacement {
public:
    // What an account has of the old batch.
    struct OldShare {
        AllocationRow before;
        AllocationRow after = {};
        Int128 rest = 0;  // micrograms that join its sum in the correction
    };

    // Keeps the references. REQUIRES: `batch` is a correction that is not issued yet.
    Replacement(Execution& execution, BatchEditor& batch) : execution_(execution), batch_(batch) {}

    // Excludes the records whose old ones were revoked, replaced or erased meanwhile, and lets the
    // others take over. The correction inherits `leaves_shortfall`. Refuses with
    // `revocation_too_late`.
    Status replace_records(const ActivityTools& tools);
    // The accounts of replaced and replacing records that have an allocation in the old batch.
    const std::map<Account, OldShare>& shares() const { return shares_; }

    // The version of the programme that awarded the old batch's points, if it had any.
    const std::optional<Programme>& old_programme() const { return old_programme_; }
    // Awards or takes back the points for the account's difference, now that it gets `grams` from
    // the correction. Returns the points of its new allocation. REQUIRES: old_programme().
    Result<Amount> settle_points(
        const Programme& current,
        const Account& account,
        Amount grams,
        older_rules::UnbackedOffset& offset
    );

    // Takes back the old grams, reports both batches to the figures, and stores the old one. The
    // new grams come first, so an account that has given its grams away still covers them.
    Status finish(const CommandId& id, std::vector<FreshShare> issued);

private:
    bool can_replace(std::uint32_t index) const;
    void split_allocations(const std::map<Account, Int128>& lost);

    Execution& execution_;
    BatchEditor& batch_;
    std::optional<BatchEditor> old_;  // nothing if it was revoked meanwhile
    std::optional<Programme> old_programme_;
    std::map<Account, OldShare> shares_;
    std::vector<UserId> replaced_;  // the account of each replaced record
    Amount unbacked_ = 0;
};

}  // namespace tanji::ledger
