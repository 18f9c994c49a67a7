// The offline integrity check of a stopped node's data directory. It verifies the hash chain and
// signatures of the blocks, the superblock, all invariants and all cosigned checkpoints. It replays
// the blocks into a scratch store, from a snapshot if the log is pruned, and compares every
// replicated key with the node's state. It also reads all snapshots and anchors, and the archived
// files that are on this disk. It repairs nothing.

#pragma once

#include "ledger/base/result.h"

#include <cstdint>
#include <functional>
#include <string>

namespace tanji::node {

struct FsckReport {
    std::uint64_t first = 1;  // first block that was executed again
    std::uint64_t blocks = 0;
    std::uint64_t leaves = 0;
    std::uint64_t keys = 0;          // keys of the ledger store that were compared
    std::uint64_t certificates = 0;  // certificates whose signatures and roots were checked
    std::string root;                // root of the tree after the last block, in hex
};

// Also executes the blocks that the node has not executed yet, and looks for the records that it
// needs. Needs space for a second ledger store while it runs. An error names the first difference.
// `bad_request` means that nothing was checked, because the directory is invalid or in use.
// `progress` gets the current and the last block.
Result<FsckReport> fsck(
    const std::string& data_dir,
    const std::function<void(std::uint64_t block, std::uint64_t last)>& progress
);

}  // namespace tanji::node
