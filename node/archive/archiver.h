// Moves history to object storage without an S3 client. The node writes each file into a spool
// folder as soon as the ledger has completed it, rclone moves it to the store, and the node reads
// it back over plain HTTP. Two cursors follow the log: one writes, and one confirms two days later
// that the store has each file. The sweep cannot wait for either, so a stalled cursor raises an
// alarm, months before the horizon arrives. Without a store, a node writes only once the ledger has
// a horizon; the files then stay in the folder, and backups copy them.

#pragma once

#include "api/views/archive.h"
#include "node/archive/files.h"
#include "node/base/work_thread.h"

#include <array>
#include <atomic>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

namespace tanji::node {

class Archiver : public api::Archive {
public:
    using ViewPtr = ArchiveFiles::ViewPtr;

    struct Dependencies {
        std::string folder;
        std::string url;  // empty: there is no object store
        std::string data_dir;
        std::uint64_t free_bytes_min = 0;
        std::function<ViewPtr()> view;
        std::function<TimeMs()> now;
        std::function<bool()> is_quarantined;
        std::function<void(std::string_view event, const std::string& message)> warn;
        std::function<std::uint64_t()> store_bytes = [] { return std::uint64_t{0}; };
    };
    // REQUIRES: no block was applied since the node started.
    explicit Archiver(Dependencies parts);

    // Called once a second. Returns at once.
    void tick();
    void stop();
    // Two passes later, it holds no view from before. Thread-safe.
    std::uint64_t passes() const { return passes_; }
    // Why history is at risk. Empty if all is well. Thread-safe.
    std::string warning() const;
    // Whether the store had the size that calls for a horizon, up to ten minutes ago. Thread-safe.
    bool has_large_store() const { return has_large_store_; }

    void restore(ViewPtr view, Wanted wanted, Restored done) override;

private:
    struct Cursor {
        LeafIndex next = 0;
        LeafIndex single = 0;  // the next leaf of the incomplete bundle
    };
    using Visit = Status (Archiver::*)(const ArchiveFiles::File&);

    void measure_store();
    Status work();
    Status check_names_nobody(TimeMs now);
    Status retry_failed_read(TimeMs now);
    Status walk(const ViewPtr& view, TimeMs until, Cursor& cursor, Visit visit);
    Status write(const ArchiveFiles::File& file);
    Status confirm(const ArchiveFiles::File& file);
    Result<Bytes> download(const std::string& name, bool first_byte) const;
    Result<Bytes> fetch(const std::string& name) const;
    void report_lost(const std::string& message);
    std::string path_of(std::string_view name) const;

    Dependencies dependencies_;
    ArchiveFiles files_;
    // The state at the last pass, or at startup. It still has what a sweep deleted since, as
    // happens at once after a long outage or under a wrong clock.
    ViewPtr previous_;
    TreeSize size_at_start_;
    Cursor written_;
    Cursor confirmed_;
    Status confirmation_;
    TimeMs confirmed_at_ = 0;
    Status retry_;
    TimeMs retried_at_ = 0;
    bool has_whole_batches_ = false;
    TimeMs listed_at_ = 0;
    TimeMs measured_at_ = 0;
    std::atomic<std::uint64_t> passes_ = 0;
    std::atomic<bool> has_large_store_ = false;
    std::atomic<bool> is_busy_ = false;
    std::atomic<bool> stops_ = false;
    mutable std::mutex mutex_;
    std::string warning_;                // protected by mutex_
    std::optional<Wanted> failed_read_;  // protected by mutex_
    std::atomic<std::size_t> next_reader_ = 0;
    std::array<WorkThread, 2> readers_;
    WorkThread writer_;
};

}  // namespace tanji::node
