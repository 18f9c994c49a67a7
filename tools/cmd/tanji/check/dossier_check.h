// Verifies an evidence bundle that `tanji dossier` wrote, without a node.
// The files must match SHA256SUMS, and every receipt must verify under the policies that follow
// from the bundle's genesis file. The bundle thus proves itself only relative to a ledger ID, which
// the reader has to confirm out of band.

#pragma once

#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/audit/follow.h"
#include "tools/lib/trust/dossier_trust.h"

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// Verifies that the files are those in SHA256SUMS, and every receipt. Without --policy, the genesis
// file in the folder is the root of trust.
void verify_dossier(CliContext& tool, const VerifyOptions& options, const std::string& folder);

}  // namespace tanji::tools
