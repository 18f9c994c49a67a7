// Verifies an evidence bundle that `tanji dossier` wrote, without a node, and defines its layout.
// The files must match SHA256SUMS, and every receipt must verify under the policies that follow
// from the bundle's genesis file. The bundle thus proves itself only relative to a ledger ID, which
// the reader has to confirm out of band.

#pragma once

#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/tanji/check/follow.h"
#include "tools/cmd/tanji/check/trust.h"
#include "tools/cmd/terminal/cli_context.h"

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

namespace dossier {

// Receipts, and what says whose signatures count: everything that tanji.html reads.
inline constexpr std::string_view proofs = "proofs";
inline constexpr std::string_view genesis = "proofs/genesis.json";
// Only if nodes have changed since the founding, for programs that read policies.
inline constexpr std::string_view policies = "proofs/policies.txt";
// The leaves that changed the consortium: they prove the policies and keys from the genesis file.
inline constexpr std::string_view alliance = "alliance.json";
inline constexpr std::string_view sums = "SHA256SUMS";

}  // namespace dossier

// Verifies that the files are those in SHA256SUMS, and every receipt. Without --policy, the genesis
// file in the folder is the root of trust.
void verify_dossier(CliContext& tool, const VerifyOptions& options, const std::string& folder);

// The ledger of a dossier, with all policies and keys since its founding. They follow from the
// reader's pin, or else from the genesis file in the folder. The ledgers before it come behind it.
std::vector<Trust> trust_of_dossier(
    const std::filesystem::path& folder,
    const std::function<void(const Message&)>& warn_unpinned = [](const Message&) {}
);

// The same, for changes that were followed already. REQUIRES: trust.genesis.
std::vector<Trust> with_changes(Trust trust, const FollowResult& changes);

}  // namespace tanji::tools
