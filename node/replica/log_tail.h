// An in-memory cache of the end of the Raft log. The consensus layer knows blocks by reference
// only; this module resolves the references to bytes, headers and times. Applying a new block and
// replicating it to a follower that is close behind thus need no disk read. At most 512 applied
// blocks or 32 MiB stay cached.

#pragma once

#include "node/replica/ports.h"

#include <deque>
#include <map>
#include <optional>
#include <vector>

namespace tanji::node {

// Keeps the newest blocks of the log in memory. Blocks that wait to be applied are kept parsed.
// Applied ones are kept as bytes, for followers that are close behind. All others are read from
// disk.
class RecentBlocks {
public:
    // Replaces the block with the same index, and drops all after it. There are never gaps.
    void put(SealedBlockPtr block);
    // Null if the block is not here or already applied.
    SealedBlockPtr unapplied(consensus::Index index) const;
    // Null if the block is not here.
    BlockBytes bytes(consensus::Index index) const;
    // Keeps only the bytes of blocks up to `index`, and drops the oldest.
    void applied(consensus::Index index);

private:
    struct CachedBlock {
        SealedBlockPtr sealed;  // null once applied
        BlockBytes bytes;
    };

    const CachedBlock* find(consensus::Index index) const;

    consensus::Index first_ = 0;
    consensus::Index applied_ = 0;
    std::deque<CachedBlock> cache_;
    std::uint64_t cached_bytes_ = 0;
};

// A block of the log, and its time.
struct BlockTime {
    consensus::Index index = 0;
    consensus::Hash hash{};
    TimeMs time = 0;
};

// The blocks at the end of the log, with their times and headers.
class LogTail {
public:
    // What the disk had at the start.
    struct Found {
        std::vector<BlockTime> times;  // of every block that the consensus layer knows
        Bytes last_header;             // of the newest block
        TimeMs last_time = 0;          // of the newest block
    };
    explicit LogTail(const Found& found);

    // Makes a block available to the consensus layer until forget_offered().
    void offer(SealedBlockPtr block) { offered_[block->ref.hash] = std::move(block); }
    // The log now ends with these blocks. They replace whatever had their index or a higher one.
    // REQUIRES: each block was offered.
    std::vector<SealedBlockPtr> append(const std::vector<consensus::BlockRef>& taken);
    void forget_offered() { offered_.clear(); }
    void applied(consensus::Index index);

    // Null if the block is not in memory, or was applied.
    SealedBlockPtr unapplied(consensus::Index index) const { return blocks_.unapplied(index); }
    // Null if the block is not in memory.
    BlockBytes bytes(consensus::Index index) const { return blocks_.bytes(index); }
    std::optional<ledger::BlockHeader> header_of(const consensus::BlockId& block) const;
    // The header of the block that a candidate claims as its last.
    Bytes header_at(const consensus::Position& claimed) const;
    // Known for the last applied block and all blocks after it.
    std::optional<TimeMs> time_of(consensus::Index index, const consensus::Hash& hash) const;
    // Likewise.
    std::optional<Hash> hash_at(consensus::Index index) const;
    // The time of the newest block.
    TimeMs last_time() const { return last_time_; }

private:
    RecentBlocks blocks_;
    std::map<consensus::Hash, SealedBlockPtr> offered_;
    std::map<consensus::Index, BlockTime> times_;
    Bytes last_header_;
    Bytes header_before_;  // of the newest block before the last append()
    TimeMs last_time_ = 0;
};

}  // namespace tanji::node
