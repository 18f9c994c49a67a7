// State pruning behind the history horizon (docs/rules.md, "History horizon"). A sweep moves the
// cursor over the leaves that are older than the retention period, and deletes what each has
// stored. It makes no leaf and changes no balance. The work is incremental: each block has a small
// budget, and a row records where the next one resumes. Allocations and results stay until their
// batch can be neither attested nor corrected, and are then added to lifetime totals.

#pragma once

#include "ledger/carbon/parties/execution.h"
#include "ledger/state/store/horizon_row.h"

namespace tanji::ledger {

// What remains of a batch's results and allocations. The row exists from their first deletion on.
struct PrunedBatch {
    // What was left of the deleted allocations after corrections. For an erased account, what it
    // was given.
    Amount grams = 0;
    Amount points = 0;
    Bytes later;  // see find_later_flags()

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(grams, points, text(later));
    }
};
std::optional<PrunedBatch> find_pruned_batch(const Reader& reader, const CommandId& batch);

// For a batch whose results were pruned: StoredResult::Later of each record, one byte each. Empty
// if nothing happened to any record after the submission.
Bytes find_later_flags(const Reader& reader, const CommandId& batch);

// Whether the sweep is in the middle of the leaf's lines. The rest no longer matches its root.
bool are_lines_partial(const Reader& reader, LeafIndex leaf);

// An unfinished sweep resumes after this pause, which leaves most of the time to commands.
inline constexpr TimeMs pruning_pause_ms = 10;

// Does one block's share of the sweep, and moves its timer (Due::history) on from `due`.
void prune_history(const Execution& execution, TimeMs due);

}  // namespace tanji::ledger
