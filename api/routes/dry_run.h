// Keeps dry runs and error messages from being an oracle for private state. The outcome of a
// command depends on the state of what it names, so only a party to that account, redemption, batch
// or clearing month may learn it (docs/api.md, "Dry runs"). Other callers get a refusal that does
// not depend on that state.

#pragma once

#include "api/http/exchange.h"
#include "api/service/service.h"
#include "ledger/view.h"

namespace tanji::api {

// Settles a dry run whose caller is not a party, before it is executed: its outcome becomes a
// refusal that does not depend on the state. Leaves every other command as it is.
void guard_dry_run(
    const Request& request, const ledger::View& view, Result<CheckedCommand>& command
);

// The refusal of an executed command, without the details that the caller may not read. Its code is
// in the public leaf anyway. REQUIRES: the command was refused, and `view` is not older than that.
Error redacted_refusal(
    const Request& request,
    const ledger::View& view,
    const SignedCommand& command,
    const Submitted& submitted
);

}  // namespace tanji::api
