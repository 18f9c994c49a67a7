// Decides when a node writes the snapshots that an erasure needs, and when it purges what is older.
// A purge rewrites the whole state. The ledger requests a snapshot on each of the two days after an
// erasure, so in a city on every day. A large node meets only the first request of each cycle of
// four UTC days, and the last request, after which the ledger would ask no more. It adds no block
// of its own choice while it is healthy, so it shares its snapshots with nodes that meet every
// request. Each decision follows from the state and the snapshots on disk, so a restart forgets no
// erasure.

#pragma once

#include "ledger/base/ids.h"
#include "ledger/base/time.h"
#include "ledger/state/store/store.h"

#include <span>

namespace tanji::node {

// Why a node may write a snapshot of the block that it has just applied.
struct SnapshotOccasion {
    bool is_requested = false;  // by the ledger, after an erasure
    bool is_regular = false;
    bool begins_day = false;  // the first block of a UTC day
};

struct SnapshotPoint {
    BlockIndex block = 0;
    TimeMs time = 0;  // of that block
    bool is_certified = false;
    // Enough voters have confirmed it or a newer one. Assumed while it is being written.
    bool is_shared = true;
};

struct PurgeCycle {
    bool is_large = false;    // storage.purge_cycle_from_mb
    bool is_alone = false;    // for a while, too few voters have had any of this node's snapshots
    bool may_decline = true;  // false after a failure

    // Whether the node writes a snapshot of `state`. `own` includes one that waits or is being
    // written.
    bool writes(
        const ledger::Reader& state,
        const SnapshotOccasion& occasion,
        std::span<const SnapshotPoint> own
    ) const;

    // The cut-off: snapshots and blocks up to this block hold erased data, and are purged now. A
    // certified snapshot is newer. 0: there is none. `kept` has the newest snapshot first.
    BlockIndex cutoff(const ledger::Reader& state, std::span<const SnapshotPoint> kept, TimeMs now)
        const;
};

}  // namespace tanji::node
