// k-anonymous publication of corrections, only under rules 3
// (docs/rules.md, "Corrections and crowds"). Revoked credits become unusable at once, but their
// sums are queued until a large enough anonymity set is behind them. Corrections are grouped or
// withheld so that the difference of two published sums does not expose a few accounts (a
// differencing attack).

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/activities/revoke.h"
#include "ledger/state/store/overlay.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

namespace tanji::ledger::older_rules {

// What one account lost of a batch and is not public yet.
struct QueuedCorrection {
    std::uint32_t records = 0;
    Amount held = 0;      // grams that the account still had
    Amount spent = 0;     // grams that it had used or given away
    Amount reserved = 0;  // what the batch had reserved for them
    Amount unbacked = 0;  // points that it had spent
    // Grams had been issued for one of the records before. So they are part of an older total, and
    // become public only with the whole batch.
    bool issued_before = false;
    // Has to stay private, because the part of the batch that no correction names has to remain
    // k-anonymous.
    bool stays = false;
    // A registrar declared the records false. What the account had spent still reveals its other
    // rides, so it waits for an anonymity set, but does not count towards one.
    bool is_false = false;

    bool is_empty() const;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(records, held, spent, reserved, unbacked);
        archive(issued_before, stays, is_false);
    }
};

// Corrects the accounts at once, but books the sums only when they are k-anonymous.
Status correct_in_private(
    Execution& execution,
    const BatchEditor& editor,
    const CommandId& batch,
    const Losses& lost,
    const CorrectionTerms& terms
);

// After the upgrade to rules 4: books up to `max` queued corrections of one batch. Returns the
// batch and how many they were, or nothing if none is left that can be booked. REQUIRES: max > 0.
std::optional<std::pair<CommandId, std::size_t>> book_queued(
    Execution& execution, const ActivityTools& tools, std::size_t max
);

// The class in the key of such a row.
std::string class_of_queued(ByteView key);

}  // namespace tanji::ledger::older_rules
