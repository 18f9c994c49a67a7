#include "node/storage/log_writer.h"

#include "node/base/file.h"
#include "node/storage/directory.h"

#include <chrono>
#include <utility>

namespace tanji::node {
namespace {

using Steady = std::chrono::steady_clock;

double seconds_since(Steady::time_point start) {
    return std::chrono::duration<double>(Steady::now() - start).count();
}

}  // namespace

LogWriter::LogWriter(
    LogStore& log,
    SuperblockFile superblock,
    std::uint64_t term,
    std::uint64_t vote,
    Metrics& metrics,
    Callbacks callbacks
)
    : log_(log),
      superblock_(std::move(superblock)),
      next_(superblock_.current()),
      metrics_(metrics),
      callbacks_(std::move(callbacks)),
      record_archive_(folder_of(log.directory())) {
    next_.term = term;
    next_.vote = vote;
    marked_ = {.term = next_.block_term, .index = next_.block_index};
    archiver_.post([this] { record_archive_.look(); });
}

consensus::Position LogWriter::marked() const {
    const std::lock_guard lock(mutex_);
    return marked_;
}

void LogWriter::read(
    consensus::Index first, std::uint64_t count, std::uint64_t bytes_max, Read done
) {
    std::uint64_t cuts = 0;
    {
        const std::lock_guard lock(mutex_);
        cuts = cuts_;
    }
    reader_.post([this, first, count, bytes_max, cuts, done = std::move(done)] {
        std::vector<BlockBytes> blocks;
        std::uint64_t bytes = 0;
        const auto scanned = log_.scan(first, first + count - 1, [&](BlockIndex, ByteView block) {
            bytes += block.size();
            if (!blocks.empty() && bytes > bytes_max) {
                return false;
            }
            blocks.push_back(std::make_shared<const Bytes>(block));
            return true;
        });
        if (!scanned && !was_truncated_since(cuts)) {
            stop_process(scanned.error().detail);
        }
        callbacks_.in_loop([done, blocks = std::move(blocks)]() mutable { done(std::move(blocks)); }
        );
    });
}

// Whether the requested blocks may have been replaced in the meantime.
bool LogWriter::was_truncated_since(std::uint64_t cuts) const {
    const std::lock_guard lock(mutex_);
    return cuts_ != cuts;
}

void LogWriter::prune(BlockIndex first, std::function<void()> done) {
    archiver_.post([this, first, done = std::move(done)] {
        if (first <= log_.first()) {
            return;
        }
        const auto saved = record_archive_.persist(log_, first, callbacks_.eraser(), [this] {
            return !stopping_;
        });
        if (saved.value_or(false)) {
            if (const auto pruned = log_.prune(first); !pruned) {
                stop_process(pruned.error().detail);
            }
            metrics_.set(Gauge::log_first_block, static_cast<double>(log_.first()));
            callbacks_.in_loop(done);
        }
    });
}

void LogWriter::erase_in_archive(
    std::function<bool(std::uint64_t bytes)> rest, std::function<void(const Status&)> done
) {
    archiver_.post([this, rest = std::move(rest), done = std::move(done)] {
        done(record_archive_.erase(callbacks_.eraser(), rest));
    });
}

std::string LogWriter::archive_warning() {
    if (archiver_.waiting() == 0) {
        archiver_.post([this] { record_archive_.look(); });
    }
    return record_archive_.warning();
}

void LogWriter::stop() {
    stopping_ = true;
    archiver_.stop();
    reader_.stop();
    thread_.stop();
}

// New blocks replace waiting ones with the same index, so that one write contains each index once.
void LogWriter::write(DiskWrite write) {
    {
        const std::lock_guard lock(mutex_);
        waiting_.token = write.token;
        if (!write.blocks.empty()) {
            const consensus::Index first = write.blocks.front()->ref.at.index;
            std::erase_if(waiting_.blocks, [&](const SealedBlockPtr& block) {
                return block->ref.at.index >= first;
            });
            waiting_.blocks.insert(waiting_.blocks.end(), write.blocks.begin(), write.blocks.end());
        }
        if (write.hard_state) {
            waiting_.hard_state = write.hard_state;
        }
        if (write.superblock) {
            waiting_.superblock = write.superblock;
        }
    }
    thread_.post([this] { flush(); });
}

void LogWriter::persist_head(const CosignedHead& head) {
    {
        const std::lock_guard lock(mutex_);
        waiting_.head = head;
    }
    thread_.post([this] { flush(); });
}

// Writes the log first and the superblock second. So a marked block is always on disk, and an
// unmarked one was never acknowledged (docs/formats.md, "The mark").
void LogWriter::append(const Waiting& merged) {
    std::vector<StoredBlock> blocks;
    blocks.reserve(merged.blocks.size());
    for (const SealedBlockPtr& block : merged.blocks) {
        blocks.push_back({.index = block->ref.at.index, .bytes = *block->bytes});
    }
    std::optional<HardState> hard_state;
    if (merged.hard_state) {
        next_.term = merged.hard_state->term;
        next_.vote = merged.hard_state->vote.value_or(0);
        hard_state = HardState{
            .term = next_.term, .vote = next_.vote, .superblock_seq = superblock_.next_seq()
        };
    }
    if (merged.superblock) {
        next_.block_term = merged.superblock->at.term;
        next_.block_index = merged.superblock->at.index;
        next_.block_hash.bytes = merged.superblock->hash;
    }
    if (!blocks.empty() && blocks.front().index <= log_.last()) {
        const std::lock_guard lock(mutex_);
        ++cuts_;
    }
    if (!blocks.empty() || hard_state) {
        const auto start = Steady::now();
        if (const auto appended = log_.append(blocks, hard_state); !appended) {
            stop_process(appended.error().detail);
        }
        metrics_.observe(Distribution::log_append_seconds, seconds_since(start));
    }
}

void LogWriter::flush() {
    Waiting merged;
    {
        const std::lock_guard lock(mutex_);
        merged = std::exchange(waiting_, Waiting{});
    }
    if (merged.token.value == 0 && !merged.head) {
        return;  // an earlier flush has already written it
    }
    append(merged);
    if (merged.head) {
        next_.cosigned_block = merged.head->block;
        next_.cosigned_size = merged.head->size;
        next_.cosigned_root = merged.head->root;
        next_.cosigned_time = merged.head->time_s;
    }
    const auto start = Steady::now();
    if (const auto marked = superblock_.write(next_); !marked) {
        stop_process(marked.error().detail);
    }
    metrics_.observe(Distribution::log_sync_seconds, seconds_since(start));
    {
        const std::lock_guard lock(mutex_);
        marked_ = {.term = next_.block_term, .index = next_.block_index};
    }
    if (merged.token.value != 0) {
        callbacks_.wrote(merged.token);
    }
    if (merged.head) {
        callbacks_.head_persisted(*merged.head);
    }
}

}  // namespace tanji::node
