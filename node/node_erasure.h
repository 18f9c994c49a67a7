// Physically deletes erased personal data from this node's disk; the ledger changes only its own
// rows (ledger/erasure). When a purge is due (snapshot/purge_cycle.h), older snapshots and the
// blocks before them are deleted. A background thread then compacts both RocksDB stores, and purges
// the record archive, access log, disclosure store and other files. Progress is recorded only after
// all of this, so an interrupted pass is repeated. The same thread compresses rotated access
// logs, so that it never copies a file while it masks it.

#pragma once

#include "api/routes/admin.h"
#include "ledger/base/ids.h"
#include "ledger/base/time.h"
#include "ledger/state/store/store.h"
#include "node/base/work_thread.h"
#include "node/node_context.h"
#include "node/service/cluster_status.h"
#include "node/service/disclosure_store.h"
#include "node/snapshot/snapshots.h"
#include "node/storage/log_store.h"
#include "node/storage/log_writer.h"
#include "node/telemetry/access_log.h"

#include <atomic>
#include <chrono>
#include <functional>
#include <mutex>
#include <optional>
#include <string>

namespace tanji::node {

class NodeErasure {
public:
    // Keeps references.
    struct Dependencies {
        NodeContext& context;
        const ledger::Store& store;
        LogStore& log;
        LogWriter& writer;
        Snapshots& snapshots;
        CurrentView& view;
        AccessLog& access_log;
        DisclosureStore& reads;
        // Why no old block may be deleted here, as a sentence. Empty: nothing prevents it.
        std::function<std::string()> keeps_blocks;
        std::function<std::uint64_t()> archive_passes;
    };
    explicit NodeErasure(const Dependencies& parts);

    // Starts a pass if one is due. Returns at once. Call it once a second.
    void look(std::chrono::steady_clock::time_point now);
    // Blocks were pruned, so the next look() need not wait for its period. Any thread may call.
    void note_pruned() { has_pruned_ = true; }

    struct Progress {
        BlockIndex until = 0;  // everything up to this block is gone
        // The first day whose erased texts are still here. Nothing: there are none.
        std::optional<TimeMs> since = {};
        TimeMs due = 0;        // when they have to be gone
        std::string why = {};  // it is still here, as a sentence
    };
    // Any thread may call.
    Progress progress() const;
    // The same for `tanjid status`. Any thread may call.
    api::ErasureReading reading() const;
    // What an operator should know when it takes too long. Empty otherwise. Any thread may call.
    std::string warning() const;

    // REQUIRES: before the writer stops.
    void stop();

private:
    void work();
    void compress_logs();
    BlockIndex gone_until() const;
    std::string why_here(BlockIndex erased) const;
    void remove_rest(BlockIndex until);
    void renew_view();
    Status erase_reads();
    bool rest(std::uint64_t bytes) const;
    void finish(BlockIndex until, const Status& records);
    void note(BlockIndex erased);
    void report_lateness();

    Dependencies dependencies_;
    std::atomic<bool> stops_ = false;
    std::atomic<bool> is_busy_ = false;
    std::atomic<bool> has_pruned_ = false;
    std::chrono::steady_clock::time_point looked_;
    bool is_first_look_ = true;  // used by thread_ only
    std::chrono::steady_clock::time_point compress_at_;
    std::string logged_;  // the last warning; used by look() only
    mutable std::mutex mutex_;
    Progress progress_;  // protected by mutex_
    WorkThread thread_;  // last, because it uses all members above
};

}  // namespace tanji::node
