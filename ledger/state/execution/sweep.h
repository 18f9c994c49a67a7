// Sweeps, the ledger's deterministic timers: holds, points, batches and proposals that are due by
// ledger time are processed at the start of a block, from an index ordered by deadline. A budget
// bounds the work per block. Expired points and holds are refused by ledger time, not by the sweep,
// so nothing expired can be used while sweeps are behind.

#pragma once

#include "ledger/base/time.h"
#include "ledger/carbon/activities/commands.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/state/store/schema.h"
#include "ledger/state/store/store.h"

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::ledger {

// What the sweeps of one block can still do. The rest is left for the next blocks.
struct SweepBudget {
    std::size_t items = 1'000;  // of all kinds
    // Records in batches that lapse, from rules 3 on. The largest batch fits.
    std::uint64_t records = batch_records_max;
    // What one leaf lists, from rules 3 on. Leaves have at most 65,535 bytes, and the last item can
    // go beyond this by some hundred.
    std::size_t leaf_bytes = 60'000;
};

// The kinds of sweeps in their order, with the types of their leaves.
struct SweepKind {
    schema::Due due;
    std::string_view type;
    bool names_objects;  // whether the leaf lists the ids; lots are not public
};
inline constexpr std::array<SweepKind, 7> sweep_kinds = {{
    {schema::Due::hold, "redemption.expire", true},
    {schema::Due::mature, "points.mature", false},
    {schema::Due::expire, "points.expire", false},
    {schema::Due::lapse, "activity.lapse", true},
    {schema::Due::abandon, "membership.abandon", true},
    {schema::Due::proposal, "proposal.expire", true},
    {schema::Due::backlog, "backlog.book", true},
}};

// Books the items of one kind that are due at or before the execution's time, in the order of (due
// time, key), until the budget or the leaf is used up.
struct Swept {
    std::size_t items = 0;
    std::vector<CommandId> objects;
    bool is_leaf_full = false;  // more may be due, for a second leaf. From rules 3 on
};
Swept sweep(
    Execution& execution, const ActivityTools& tools, const SweepKind& kind, SweepBudget& left
);

// Caches the next deadline of each kind. A scan of the store would step over the tombstones of
// everything that was done before, for every block again.
class NextDue {
public:
    // Keeps the reference.
    explicit NextDue(const Reader& store);

    // Nothing if there is no such deadline.
    std::optional<TimeMs> of(schema::Due kind);
    // The earliest time of all kinds.
    std::optional<TimeMs> of_all();
    // Where a scan from this key may begin instead, with the same result.
    ByteView skip_tombstones(ByteView from) const;
    // To be called for every write to the store.
    void wrote(const State& state);

private:
    struct First {
        Bytes from;  // the first row of this kind has this key or a later one
        bool is_known = false;
        std::optional<TimeMs> time;  // of the row `from`, if it is known
    };

    First& first_of(schema::Due kind) { return first_.at(static_cast<std::size_t>(kind)); }

    const Reader& store_;
    std::array<First, schema::due_kinds.size()> first_;
};

}  // namespace tanji::ledger
