// Objections to a batch during its public notice: declarations of the kind `objection` about the
// leaf of its submission. One is open until it is withdrawn, or a registrar answers it.

#pragma once

#include "ledger/base/result.h"
#include "ledger/carbon/activities/commands.h"
#include "ledger/carbon/parties/execution.h"

namespace tanji::ledger {

// Refuses to accept a waiting batch that has an open objection. The batch can still be rejected.
Status check_objections(const Execution& execution, const ActivityAttest& attest);

}  // namespace tanji::ledger
