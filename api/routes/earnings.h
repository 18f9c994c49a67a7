// What an attestation, a correction or a revocation changes in each account's grams, by day of
// activity, for the notice `earned`.
//
// An account's grams are the micrograms of its valid records in a batch and that batch's
// corrections, rounded down once, before any reserve or deficit. A change is the difference between
// the grams before and after one leaf. Both follow from the log and the stored results, so every
// node computes the same changes at any later time, and the changes of a batch sum to zero once all
// its records are revoked. Erased records name no account and are left out.

#pragma once

#include "api/views/record_list.h"
#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/log/leaf.h"
#include "ledger/view.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>

namespace tanji::api {

struct AccountEarnings {
    // Unique in the leaf, and unaffected by the erasure of other accounts.
    std::uint32_t position = 0;
    UserId account;
    std::map<Day, Int128> grams;  // changes by local day; none is zero
    // A deficit or rounding may have made the issued grams differ. Unlike the rest, this depends on
    // the current state.
    bool needs_recount = false;
};

// The part of a leaf's earnings that a caller wants. Only these accounts are added up.
struct EarningsQuery {
    std::uint32_t from = 0;  // the first position
    std::function<bool(const UserId&)> is_wanted;
    std::function<bool(const AccountEarnings&)> visit;  // by position, until it returns false
};

// Visits nothing unless the leaf issued or revoked records. Returns how many records its batches
// have. Refuses with `pruned` if this node no longer has them.
Result<std::size_t> visit_earnings(
    RecordCache& cache,
    const ledger::View& view,
    LeafIndex index,
    const ledger::Leaf& leaf,
    const EarningsQuery& query
);

}  // namespace tanji::api
