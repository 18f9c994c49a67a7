// `tanji mirror`: copies the public transparency log incrementally into static files (C2SP
// tlog-tiles) that any web server can serve. It publishes a checkpoint only if the quorum cosigned
// it, the leaves have its Merkle root and it extends the mirrored log. New files are staged and
// then renamed, the checkpoint last, so readers never see a checkpoint without its tiles. An
// interrupted run resumes, and flock() excludes a second writer.

#pragma once

#include "ledger/log/policy.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/audit/log_tree.h"

#include <cstdint>
#include <functional>
#include <string>

namespace tanji::tools {

struct MirrorOptions {
    std::string source;  // URL of a node or a mirror, or a folder from an earlier run
    std::string folder;
    bool all = false;          // read everything again, also what the mirror has
    std::string seal = {};     // name of the signer; empty: no seal
    std::string sign = {};     // its shell command
    std::string anchors = {};  // the file with its key; empty: the user's own
};
void mirror(CliContext& tool, const MirrorOptions& options);

// Returns entry bundle `n` of a log. Fails unless its entries can be read.
using ReadBundle = std::function<BundleFile(std::uint64_t n)>;

// The genesis file in leaf 0 of the first bundle.
std::string genesis_file_in(const BundleFile& first);

bool certifies(const ledger::Pinned& pinned, const std::string& note);

// Fails as unproven unless the members of the ledger certified this checkpoint, and returns their
// policies. The first one is that of --policy or of a pinned ledger, otherwise that of the log's
// own leaf 0. Later ones follow from the leaves, which are only read if no known policy suffices.
// `source` is the node or mirror that has the hand-over certificates.
ledger::Pinned check_certified(
    const CliContext& tool,
    const std::string& source,
    const std::string& note,
    const ReadBundle& read
);

}  // namespace tanji::tools
