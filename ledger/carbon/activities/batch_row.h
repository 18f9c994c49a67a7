// The stored form of a batch: its state (submitted, then issued, rejected or lapsed; an issued one
// can be revoked), each record's result, each account's allocation, and its sampling history. The
// records themselves are stored only in their block. BatchEditor loads both for an attestation, a
// revocation, a correction or a lapse.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/archive.h"
#include "ledger/base/ids.h"
#include "ledger/base/outcome.h"
#include "ledger/base/time.h"
#include "ledger/carbon/activities/commands.h"
#include "ledger/carbon/activities/double_counting.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/log/record.h"
#include "ledger/state/store/overlay.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::ledger {

enum class BatchState : std::uint8_t { submitted, issued, rejected, lapsed, revoked };
std::string_view name_of(BatchState state);

// A batch as the ledger stores it. The signed header is not repeated here, because it is in the
// leaf.
struct BatchRow {
    BatchState state = BatchState::submitted;
    std::string provider;
    std::string scheme;
    std::string methodology;  // ref
    std::string factors;      // ref
    std::string credit_class;
    std::string programme;                // slug, or empty
    std::uint32_t programme_version = 0;  // the version that awarded its points
    std::uint32_t count = 0;
    std::array<std::uint32_t, 6> counts{};  // records per outcome, in the order of Outcome
    Int128 counted_ug = 0;
    std::string verifier = {};
    Amount grams = 0;
    Amount reserved = 0;
    Amount points = 0;
    Amount first = 0;  // first and last issue serial; 0 if none were issued
    Amount last = 0;
    TimeMs submitted_at = 0;
    TimeMs issued_at = 0;
    BlockIndex block = 0;           // the block with its records
    std::uint32_t position = 0;     // position of the command in that block
    std::uint32_t live = 0;         // number of records that still count
    std::vector<LeafIndex> leaves;  // every leaf that changed it, from the submission on
    // From rules 4 on: the submission of the provider's batch that its header names in `corrects`.
    LeafIndex follows = 0;
    // From rules 5 on. Whether points that it loses become a shortfall if they were spent: it was
    // issued under those rules, and so was the batch that it corrects.
    bool leaves_shortfall = false;
    bool is_grant = false;  // its scheme issues grants (grants.h)
    // When the earning terms of its records began. It stands for their times, which are private.
    TimeMs earns_from = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(state, text(provider), text(scheme), text(methodology), text(factors));
        archive(text(credit_class), text(programme), programme_version, count);
        for (std::uint32_t& each : counts) {
            archive(each);
        }
        archive(counted_ug, text(verifier), grams, reserved, points, first, last);
        archive(
            submitted_at, issued_at, block, position, live, counted<std::uint16_t>(leaves, 65'535)
        );
        trailing(archive, follows, leaves_shortfall, is_grant, earns_from);
    }
};

// The stored result of one record. The results of a batch are stored together in one value.
struct StoredResult {
    std::uint8_t outcome = 0;  // an Outcome as a number
    // What happened to the record after the submission.
    enum class Later : std::uint8_t { nothing, excluded, revoked, freed, replaced };
    Later later = Later::nothing;
    Amount micrograms = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(outcome, later, micrograms);
    }
};

// The record's entry in the tree of the batch's results. `hash` is that of the record. Results have
// a salt from rules 3 on.
RecordResult result_entry(
    std::uint32_t index,
    const Record& record,
    const Hash& hash,
    const StoredResult& stored,
    bool has_salt
);

struct StoredResults {
    std::vector<StoredResult> records;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(counted<std::uint16_t>(records, 10'000));
    }
};

// What an account got from a batch, less what was revoked.
struct AllocationRow {
    Int128 micrograms = 0;
    Amount grams = 0;
    Amount reserved = 0;
    Amount held = 0;
    Amount points = 0;
    Amount unbacked = 0;  // from rules 4 on: points that it lost and could not give back

    // The allocation once its sum is `sum`. Its grams never rise, and its points stay.
    AllocationRow lowered_to(Int128 sum, std::int64_t reserve_ppm) const;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(micrograms, grams, reserved, held, points);
        trailing(archive, unbacked);
    }
};

std::optional<BatchRow> find_batch(const Reader& reader, const CommandId& batch);
// The version of the programme whose earning terms a submitted batch gets if it is issued now. From
// rules 5 on, that of a correction is the one of the corrected batch. Nothing without a programme.
std::optional<Programme> find_earning_version(
    const Execution& execution, const CommandId& id, const BatchRow& row
);
// Up to `limit` batches with ids above `after` for which `wanted` returns true, sorted by id.
std::vector<std::pair<CommandId, BatchRow>> find_batches(
    const Reader& reader,
    const std::optional<CommandId>& after,
    std::size_t limit,
    const std::function<bool(const CommandId&, const BatchRow&)>& wanted
);
// Batches that wait for a verifier. Those that may wait longest, which are mostly the newest ones,
// come first.
std::vector<CommandId> find_waiting_batches(const Reader& reader, std::size_t limit);
// The outcome and micrograms of each record of a batch.
StoredResults find_results(const Reader& reader, const CommandId& batch);
// What the account has from the batch.
std::optional<AllocationRow> find_allocation(
    const Reader& reader, std::string_view account, const CommandId& batch
);
// What the account got from each batch, sorted by batch id.
std::vector<std::pair<CommandId, AllocationRow>> find_allocations(
    const Reader& reader, std::string_view account
);

// What makes a batch a correction (replacement.h).
struct CorrectionRow {
    CommandId corrects;
    TimeMs until = 0;  // correctable_until() of that batch
    // For each record, the index of the one that it replaces.
    std::vector<std::uint32_t> replaces;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(corrects, until, counted<std::uint16_t>(replaces, 10'000));
    }
};

// Nothing unless the batch was submitted with version 3 of the body.
std::optional<CorrectionRow> find_correction(const Reader& reader, const CommandId& batch);
// The last moment at which the batch can be revoked or corrected. A correction does not extend that
// of the batch that it corrects. REQUIRES: the batch was issued.
TimeMs correctable_until(const Reader& reader, const CommandId& id, const BatchRow& row);
// Whether the batch is issued, and nodes keep its records until that moment. Before rules 4 they
// dropped those of a batch in which no record counts.
bool is_correctable(const Reader& reader, const BatchRow& row);

// What the ledger stores about the records of a batch besides their results, from rules 3 on. The
// lists are sorted.
struct BatchSample {
    Hash records_root;
    // Records that were in the sample of a batch that was rejected, or were drawn and found wrong
    // in one that was accepted. They must be checked again, so a provider gains nothing by sending
    // them once more for another draw.
    std::vector<std::uint32_t> drawn_before;
    // Records for which grams were issued once, and that were freed by a correction. Their accounts
    // are part of a published total, so they count for no other anonymity set.
    std::vector<std::uint32_t> issued_before;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(records_root, counted<std::uint16_t>(drawn_before, 10'000));
        archive(counted<std::uint16_t>(issued_before, 10'000));
    }
};

// Nothing for batches of earlier rules.
std::optional<BatchSample> find_batch_sample(const Reader& reader, const CommandId& batch);
// Called when a batch is submitted. `memories` has what is remembered of each record's source.
void save_batch_sample(
    State& state,
    const CommandId& id,
    const Hash& records_root,
    std::span<const SourceMemory> memories
);

// A submitted batch with its records and results, loaded to be changed.
class BatchEditor {
public:
    // Refuses with `pruned` if the records are gone. That can only happen in a dry run, while
    // blocks are being pruned, and never when a block is applied. REQUIRES: the batch exists.
    static Result<BatchEditor> find(
        Execution& execution, const ActivityTools& tools, const CommandId& id
    );

    BatchRow& row() { return row_; }
    const BatchRow& row() const { return row_; }
    std::vector<StoredResult>& results() { return results_.records; }
    const std::vector<StoredResult>& results() const { return results_.records; }
    const Record& record(std::uint32_t index) const { return batch_->records[index]; }
    const std::vector<Record>& records() const { return batch_->records; }
    const Methodology& methodology() const { return methodology_; }
    const std::optional<CorrectionRow>& correction() const { return correction_; }

    // Whether the record still counts: its outcome is counted or cut, and it was neither excluded
    // nor revoked.
    bool is_live(std::uint32_t index) const;

    // Refuses with `index_invalid` unless every record in the ranges still counts.
    Status check_ranges(const IndexRanges& ranges) const;

    // Whether the batch came under earlier rules, which made its sums public.
    bool has_public_sums() const { return !sample_; }
    // Whether grams were issued for the record in an earlier batch.
    bool was_issued_before(std::uint32_t index) const;
    // Remembers that the verifier drew the record, once its source is freed.
    void remember_drawn(std::uint32_t index) { drawn_.insert(index); }

    // What the ledger remembers of the record's source when it is freed or corrected.
    SourceMemory memory_of(std::uint32_t index) const;

    // Frees the record's event or interval, so that another record can claim it. A correction has
    // none before its issue. REQUIRES: the record is not in conflict and was not freed before.
    void free_source(std::uint32_t index);
    // Gives back what the record used of its caps. REQUIRES: its outcome is counted or cut.
    void lower_caps(std::uint32_t index);
    // Gives back the record's caps, if it counts, and notes why it no longer does. Its source
    // stays.
    void withdraw(std::uint32_t index, StoredResult::Later later);
    // Frees the source and gives back the caps of all records that are neither in conflict nor
    // freed.
    void free_all_records();

    // Stores the batch and its results, and adds the current leaf to those that changed the batch.
    void save_changes();

private:
    BatchEditor(
        Execution& execution,
        const ActivityTools& tools,
        const CommandId& id,
        BatchRow row,
        std::shared_ptr<const DecodedBatch> batch
    );

    bool owns_sources() const { return !correction_ || row_.issued_at != 0; }

    Execution& execution_;
    CommandId id_;
    BatchRow row_;
    StoredResults results_;
    std::optional<BatchSample> sample_;
    std::optional<CorrectionRow> correction_;
    std::set<std::uint32_t> drawn_;
    std::vector<std::uint32_t> drawn_in_corrections_;  // sorted
    std::shared_ptr<const DecodedBatch> batch_;
    const Methodology& methodology_;
};

// Ends a batch that was not attested in time, like a rejection.
void lapse(Execution& execution, const ActivityTools& tools, const CommandId& id);

// The time at which the batch lapses unless it was attested before.
TimeMs deadline_of(const Methodology& methodology, const BatchRow& row);
// Removes the batch's deadline for attestation. REQUIRES: its state is `submitted`.
void remove_deadline(
    Execution& execution, const Methodology& methodology, const CommandId& id, const BatchRow& row
);

}  // namespace tanji::ledger
