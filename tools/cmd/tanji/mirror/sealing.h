// `tanji mirror --seal`: extends the SM3 tree by the mirror's new leaves, and has an external
// command sign its root. The signer is asked only for a certified log that extends its last seal.

#pragma once

#include "tools/cmd/tanji/mirror/mirror.h"
#include "tools/lib/seal/seal.h"
#include "tools/lib/seal/sm3_tree.h"

namespace tanji::tools {

// The keys of the signer that --seal names, if any. Fails unless it has one, and --sign is given.
std::vector<SealSigner> find_seal_keys(const MirrorOptions& options);

// A locked mirror whose tiles of level 0 were verified against its checkpoint.
struct LogToSeal {
    std::filesystem::path folder;  // its subfolder `log`
    Hash ledger;
    ReadBundle read;
    Sm3Tree::WriteFile stage;
    std::vector<SealSigner> keys;
};

// Stages the new SM3 tiles, and last a new seal if the log has grown. With --all, it stages all
// tiles and always a seal. The caller publishes them in this order, unless it fails.
void stage_seal(const CliContext& tool, const MirrorOptions& options, const LogToSeal& log);

}  // namespace tanji::tools
