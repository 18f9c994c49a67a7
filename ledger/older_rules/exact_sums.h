// What the leaves of rules 1 to 3 show of credits and points: their exact sums, where later rules
// publish figures (ledger/carbon/activities/figures.h). Rules 3 refuse a batch whose sums would not
// be k-anonymous.

#pragma once

#include "ledger/base/result.h"
#include "ledger/carbon/activities/batch_records.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/parties/scheme.h"

#include <span>

namespace tanji::ledger::older_rules {

// Under rules 3: refuses a submission with `crowd_too_small` unless its sums are k-anonymous.
Status check_crowd(const Reader& reader, std::span<const AccountShare> shares);

// Under rules 1 and 2: the allocation of a closed account, whose credits go to the class's reserve.
AllocationRow given_to_reserve(const Scheme& scheme, AllocationRow given);

// Gives the batch its serial numbers, and puts its sums into the leaf. Under rules 3 it refuses
// with `crowd_too_small`. REQUIRES: the batch's credits are booked.
Status report_sums(
    Execution& execution,
    const CommandId& id,
    BatchEditor& batch,
    const Scheme& scheme,
    std::span<const FreshShare> shares
);

// Removes the moves between accounts from a leaf of rules 3. Rules 1 and 2 show them.
void hide_transfers(Execution& execution);

}  // namespace tanji::ledger::older_rules
