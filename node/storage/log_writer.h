// The event loop's Disk: asynchronous writes with group commit. One thread combines all waiting
// writes: first blocks and hard state in one synced write, then the superblock in another, and then
// the callbacks. A failed fsync ends the process. Two more threads read blocks for lagging
// followers, and archive the records of old blocks and prune those.

#pragma once

#include "node/base/work_thread.h"
#include "node/replica/ports.h"
#include "node/storage/log_store.h"
#include "node/storage/old_records.h"
#include "node/storage/superblock.h"
#include "node/telemetry/metrics.h"

#include <atomic>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace tanji::node {

class LogWriter : public Disk {
public:
    struct Callbacks {
        std::function<void(consensus::Token)> wrote;
        std::function<void(const CosignedHead&)> head_persisted;
        // Runs a task on the event loop's thread.
        std::function<void(std::function<void()>)> in_loop;
        // Makes the function that removes from batches what users have erased until now.
        std::function<RecordArchive::Redactor()> eraser = [] {
            return [](Bytes stored) { return stored; };
        };
    };

    // References to `log` and `metrics` have to outlive this object.
    LogWriter(
        LogStore& log,
        SuperblockFile superblock,
        std::uint64_t term,
        std::uint64_t vote,
        Metrics& metrics,
        Callbacks callbacks
    );

    void write(DiskWrite write) override;
    void persist_head(const CosignedHead& head) override;
    void read(consensus::Index first, std::uint64_t count, std::uint64_t bytes_max, Read done)
        override;

    // The block that the superblock names. It and all blocks before it are on disk. Any thread may
    // call.
    consensus::Position marked() const;

    // Deletes blocks below `first`, then calls `done` on the event loop's thread. Before that, it
    // saves the records in them (old_records.h). If that fails, the blocks stay until the next
    // call. `done` is not called if no block was deleted.
    void prune(BlockIndex first, std::function<void()> done);

    // Removes from the saved records what users have erased, as RecordArchive::erase(), and then
    // calls `done` on the same thread. Any thread may call.
    void erase_in_archive(
        std::function<bool(std::uint64_t bytes)> rest, std::function<void(const Status&)> done
    );
    // What an operator should know about the saved records (old_records.h), as of the last call.
    // Any thread may call.
    std::string archive_warning();

    // Writes what is waiting, then ends the threads.
    void stop();

private:
    struct Waiting {
        consensus::Token token;
        std::vector<SealedBlockPtr> blocks;
        std::optional<consensus::HardState> hard_state;
        std::optional<consensus::BlockId> superblock;
        std::optional<CosignedHead> head;
    };

    bool was_truncated_since(std::uint64_t cuts) const;
    void flush();
    void append(const Waiting& merged);

    LogStore& log_;
    SuperblockFile superblock_;
    Superblock next_;  // content of the next superblock
    Metrics& metrics_;
    Callbacks callbacks_;
    mutable std::mutex mutex_;
    Waiting waiting_;
    consensus::Position marked_;
    std::uint64_t cuts_ = 0;  // how often blocks on disk were replaced
    RecordArchive record_archive_;
    std::atomic<bool> stopping_ = false;
    // Last, because they use all members above.
    WorkThread archiver_;
    WorkThread reader_;
    WorkThread thread_;
};

}  // namespace tanji::node
