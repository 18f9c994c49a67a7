// The API's view of the archive, which holds what the history horizon or pruning has deleted. The
// archive verifies its files against the ledger and lays their rows over a View, so a handler reads
// old data with the same code as recent data. node/archive implements it.

#pragma once

#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/view.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

namespace tanji::api {

class Archive {
public:
    struct Leaves {
        LeafIndex from = 0;
        LeafIndex until = 0;
    };
    // The records, results and allocations of a batch.
    struct Batch {
        CommandId id;
    };
    // Rows of a closed clearing month, counted from 0.
    struct MonthRows {
        CommandId closing;
        std::uint64_t from = 0;
        std::uint64_t until = 0;
    };
    using Wanted = std::variant<Leaves, Batch, MonthRows>;
    using Restored = std::function<void(Result<std::shared_ptr<const ledger::View>>)>;

    virtual ~Archive() = default;

    // Calls `done` from any thread, with `view` and the wanted rows. Refuses with `pruned` if a
    // file is missing or was changed, and with `overloaded` if the store is unreachable or busy.
    // REQUIRES: the ledger had these rows.
    virtual void restore(
        std::shared_ptr<const ledger::View> view, Wanted wanted, Restored done
    ) = 0;
};

// When the history horizon next passes a leaf. Nothing if the ledger keeps its history, which the
// longest retention period also stands for.
std::optional<TimeMs> next_pruning(const ledger::View& view);

// What has happened to each record of a batch, also after the horizon has deleted its results.
std::vector<ledger::StoredResult::Later> later_changes(
    const ledger::Reader& state, const CommandId& batch
);

}  // namespace tanji::api
