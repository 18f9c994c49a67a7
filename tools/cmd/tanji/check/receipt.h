// `tanji receipt` downloads the receipt of a command or record: its leaf, inclusion proof and
// signed checkpoint, with the private parts that the caller may read. It can wait for the quorum's
// cosignatures and add anchors. The proofs are not verified here (see verify.h). `tanji anchor
// save` exports an RFC 3161 timestamp for `openssl ts -verify`.

#pragma once

#include "ledger/base/ids.h"
#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/client/remote.h"

#include <string>

namespace tanji::tools {

// Returns a receipt of the node with the anchors that cover it. Its leaf, and that of its
// attestation, are then proven under the checkpoint that most outsiders have anchored. Fails as
// uncertified (7) if there is none yet. The checkpoint also has the leaf `covering`, so several
// receipts can have the same one.
std::string with_anchors(Remote& remote, const std::string& receipt, LeafIndex covering = 0);

// The receipt of a record. It has only a hash of the record unless --token-file or the holder's
// --key allows more. REQUIRES: options.record.
std::string receipt_of_record(CliContext& tool, Remote& remote, const ReceiptOptions& options);

}  // namespace tanji::tools
