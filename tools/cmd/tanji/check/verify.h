// `tanji verify`: offline verification of receipts, C2SP tlog-proof files, certificates and their
// QR codes, fork evidence and dossiers, each recognised by its content. The ledger library checks
// the inclusion proof and the cosignatures against the trusted policy (trust.h). This module also
// requires the quorum unless --committed is given, enough anchors, and that no known successor has
// lost the leaf. It contacts only a chain node that the user configured, and with --online the
// ledger's node about a declaration. If a file could be genuine, but this release or its trusted
// keys cannot tell, it is unproven too, and the message says what is missing.

#pragma once

#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/trust/anchor_trust.h"

#include <string>
#include <string_view>

namespace tanji::tools {

// Verifies a receipt, a certificate or evidence, and prints what it proves. `name` is that of the
// file, for messages. The file that --leaf names is read, too.
void verify_content(
    CliContext& tool,
    const VerifyOptions& options,
    const AnchorTrust& outsiders,
    const std::string& name,
    std::string bytes
);

// The code of a certificate in the address that an ordinary scanner reads from a paper. Other texts
// stay as they are.
std::string_view code_in_address(std::string_view text);

}  // namespace tanji::tools
