// The layout of a dossier, and the trust that follows from the files in it.

#pragma once

#include "tools/lib/client/memberships.h"
#include "tools/lib/trust/trust.h"

#include <filesystem>
#include <functional>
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

// {"checkpoint","leaves":[{"leaf_index","leaf","proof"}]}, and "handovers" if there are any
std::string to_text(const AllianceLeaves& shown);
AllianceLeaves read_alliance_leaves(std::string_view json);

// The ledger of a dossier, with all policies and keys since its founding. They follow from the
// reader's pin, or else from the genesis file in the folder. The ledgers before it come behind it.
std::vector<Trust> trust_of_dossier(
    const std::filesystem::path& folder,
    const std::function<void(const Message&)>& warn_unpinned = [](const Message&) {}
);

// The same, for changes that were followed already. REQUIRES: trust.genesis.
std::vector<Trust> with_changes(Trust trust, const FollowResult& changes);

}  // namespace tanji::tools
