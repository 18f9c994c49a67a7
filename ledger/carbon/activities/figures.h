// Published totals of credits, from rules 4 on (docs/rules.md, "Figures"). Balances change at once,
// but a leaf shows no amounts. Each change goes into the private gap of a cell (class, region and
// month), and the gap is published as one signed figure when it contains new activities of k
// people. Those activities are in no earlier figure, so no difference of figures concerns fewer
// people (a differencing attack). Whole tonnes are published without waiting, so the figures of a
// class are always within a tonne of its supply. Public and private values are in separate rows.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/archive.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/methodology/methodology.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/log/batch.h"
#include "ledger/state/store/overlay.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::ledger {

struct FigureCell {
    std::string credit_class;
    std::string region;  // of the batch's header
    std::string month;   // YYYY-MM, in which its period ends: December of its class at the latest

    auto operator<=>(const FigureCell&) const = default;
};

FigureCell cell_of(
    const BatchHeader& header, std::string_view credit_class, int utc_offset_minutes
);
// Reads the header from the leaf of the submission.
FigureCell cell_of(const Reader& reader, const BatchRow& row, const Methodology& methodology);
// The cell in the key of a row, after its prefix.
FigureCell cell_of_key(ByteView rest);

// --- Public rows: they follow from the log ---

struct ClassFigures {
    // The sum of a leaf's figures counts as issued if it is positive, else as revoked.
    Amount issued = 0;  // also the last issue serial
    Amount revoked = 0;
    Amount tonnes = 0;  // the sum of the figures that belong to no cell
    // What was public as issued and reversed before rules 4.
    Amount issued_before = 0;
    Amount revoked_before = 0;

    Amount grams() const { return issued - revoked; }

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(issued, revoked, tonnes, issued_before, revoked_before);
    }
};

// Nothing until the class has a figure, unless it had credits before rules 4.
std::optional<ClassFigures> find_class_figures(const Reader& reader, std::string_view credit_class);
std::vector<std::pair<std::string, ClassFigures>> find_class_figures(const Reader& reader);
// Up to `limit` cells after `after` that have figures, sorted, each with their sum. Those of all
// classes if `credit_class` is empty.
std::vector<std::pair<FigureCell, Amount>> find_cell_figures(
    const Reader& reader,
    std::string_view credit_class = {},
    const std::optional<FigureCell>& after = std::nullopt,
    std::size_t limit = SIZE_MAX
);

// --- Private rows ---

// A batch that was issued or lowered under rules 4. Only `revoked` is a secret.
struct BatchFigure {
    FigureCell cell;
    bool is_older = false;        // issued before rules 4
    bool is_venues = false;       // no person has a record in it
    bool has_own_figure = false;  // the grams that it issued are public
    bool is_changed = false;      // records were revoked or replaced
    Amount revoked = 0;           // under rules 4

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(text(cell.credit_class), text(cell.region), text(cell.month));
        archive(is_older, is_venues, has_own_figure, is_changed, revoked);
    }
};
std::optional<BatchFigure> find_batch_figure(const Reader& reader, const CommandId& batch);

// A person's grams from records that are in no published total.
struct FreshShare {
    UserId account;
    Amount grams = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(account, grams);
    }
};

inline constexpr std::size_t fresh_shares_max = 1'000;

struct CellGap {
    Amount grams = 0;               // issued less revoked, less the cell's figures
    std::uint64_t changes = 0;      // how many issues and revocations it contains
    std::vector<FreshShare> fresh;  // the largest ones, sorted by account
    // The sum of the shares that left the list. Their grams may still be in the gap, so the listed
    // ones have to outweigh them.
    Int128 removed = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(grams, changes, counted<std::uint16_t>(fresh, fresh_shares_max), removed);
    }
};
CellGap find_gap(const Reader& reader, const FigureCell& cell);

// The supply of a class less its figures: less than a tonne, up or down.
Amount find_unpublished(const Reader& reader, std::string_view credit_class);

// --- Changes. A leaf reports one, which sets effects.figures. REQUIRES: rules 4 or later. ---

// What a batch loses when records are revoked or replaced.
struct LoweredBatch {
    CommandId id;
    const BatchRow& row;  // without these records, and before this leaf is added
    const Methodology& methodology;
    Amount grams = 0;              // by how much its allocations fall
    std::vector<UserId> accounts;  // of these records, sorted
};

// Reports that `row.grams` were issued, and gives the row its serial numbers if they become public.
// `shares` has every account with a record that counts, sorted, with its fresh grams or 0. For a
// correction, `replaced` is what the old batch loses, and nothing is fresh. Refuses with
// `amount_overflow` if the figures of the class would become too large.
Status report_issue(
    Execution& execution,
    const CommandId& id,
    BatchRow& row,
    const Methodology& methodology,
    std::vector<FreshShare> shares,
    const LoweredBatch* replaced = nullptr
);
Status report_revocation(Execution& execution, const LoweredBatch& lowered);

// Removes the account from the fresh shares of the batch's cell. Returns how many bytes it read.
std::size_t forget_fresh_share(State& state, const CommandId& batch, const UserId& account);

}  // namespace tanji::ledger
