// What a valid plan may still get wrong. A risk stops the founding unless `accept_risks` names it,
// and then every member reads it before approving. A warning only informs the initiator.

#pragma once

#include "tools/cmd/tanji/founding/plan.h"

namespace tanji::tools::founding {

// Fills in the plan's risks and warnings. Fails if it does not accept a risk.
void check_risks(Plan& plan);

}  // namespace tanji::tools::founding
