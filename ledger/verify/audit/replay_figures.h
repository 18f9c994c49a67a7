// The public audit of figures, from rules 4 on (ledger/carbon/activities/figures.h). Leaves hide
// what a batch gave or lost, so this checks what follows from them alone: each figure belongs to a
// batch of its leaf, k accounts precede each `crowd`, `whole` repeats the figure of an unchanged
// batch, `venues` never take back more than they gave, and `tonnes` stand for a cell with
// unpublished changes. It adds the figures up, and compares each class's retirements with them.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/log/batch.h"
#include "ledger/log/leaf.h"
#include "ledger/state/store/store.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>

namespace tanji::ledger {

// The cell of a batch, from the header in its leaf and the time zone of its methodology.
FigureCell cell_of_submission(const BatchHeader& header, int utc_offset_minutes);

// The batch from which an applied leaf takes grams: by a revocation, a correction, or the sweep
// that books the queued corrections of rules 3.
std::optional<CommandId> batch_lowered_by(const Leaf& leaf);

class FiguresReplay {
public:
    using Classes = std::map<std::string, ClassSupply, std::less<>>;

    // `alliance` has the schemes and k. From rules 4 on, this object updates `classes`. REQUIRES:
    // both outlive it.
    FiguresReplay(const Reader& alliance, Classes& classes)
        : alliance_(alliance),
          classes_(classes) {}

    void add_batch(const CommandId& id, FigureCell cell) { batches_[id].cell = std::move(cell); }
    // Takes every applied leaf, also under earlier rules. REQUIRES: its batches were added.
    Status feed(const Leaf& leaf, std::uint64_t rules);

    // How many figures were published.
    std::uint64_t count() const { return count_; }

private:
    struct Batch {
        FigureCell cell;
        std::optional<Int128> own;     // its grams, while they are public and it is unchanged
        std::optional<Int128> venues;  // its grams, if each change of them is public
    };
    using Figures = std::span<const FigureEffect>;

    // Each of these takes the figures that it explains from the front of `rest`.
    Status feed_loss(const Leaf& leaf, Batch& batch, const Batch* issued, Figures& rest);
    Status feed_issue(const Leaf& leaf, Batch& batch, bool may_be_venues, Figures& rest);
    Status feed_class(const Leaf& leaf, const std::string& name, bool has_grams, Figures& rest);
    Status feed_retirement(const Leaf& leaf);

    const Reader& alliance_;
    Classes& classes_;
    std::map<CommandId, Batch> batches_;
    // The cells with unpublished changes, each with the accounts that got grams in them. An account
    // counts once for each batch.
    std::map<FigureCell, std::uint64_t> waiting_;
    std::map<std::string, Int128> tonnes_;  // by class
    std::set<std::string> lowered_;         // classes that had a revocation or correction
    std::uint64_t venues_ = 0;              // accounts
    std::uint64_t count_ = 0;
};

}  // namespace tanji::ledger
