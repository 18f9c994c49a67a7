#pragma once

#include "ledger/ledger.h"
#include "node/replica/ports.h"
#include "node/storage/execution_note.h"
#include "node/storage/log_store.h"
#include "node/telemetry/metrics.h"
#include "node/threads/work_thread.h"

#include <atomic>
#include <chrono>
#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <variant>

namespace tanji::node {

// A committed block that cannot be applied: it needs missing records, or its execution has ended
// the node twice.
struct WaitingBlock {
    ledger::BlockIndex block = 0;
    std::variant<ledger::MissingRecords, ExecutionPlace> why;
};

// The thread that writes the ledger: it applies committed blocks in order and stores certificates.
// If a block has to wait, all after it wait, too.
class LedgerThread : public Applier {
public:
    struct Callbacks {
        std::function<
            void(ledger::Applied, const ledger::DecodedBlock&, std::optional<ledger::TimeMs> due)>
            applied;
        std::function<void(ledger::TreeSize)> certified;
        // The state after each block at which every node makes a snapshot.
        std::function<void(std::shared_ptr<const ledger::Reader>)> snapshot_due;
        // A block waits. Nothing: it waits no longer.
        std::function<void(const std::optional<WaitingBlock>&)> waits = [](const auto&) {};
        // The records of these batches are missing, but no block needs them yet. `all`: there are
        // no others.
        std::function<void(std::vector<ledger::MissingRecords>, bool all)> note_missing =
            [](const auto&, bool) {};
    };
    struct Options {
        std::int64_t flush_s = 30;  // applied blocks go to disk after this time at the latest
        std::uint64_t snapshot_every_blocks = 65'536;
        std::size_t accounts_bytes = 1 << 20;  // of memory for accounts that are known to exist
        std::string note;  // where it writes down what it executes (ExecutionNote); empty: nowhere
    };

    // The references have to outlive this object.
    LedgerThread(
        ledger::Store& store, LogStore& log, Options options, Metrics& metrics, Callbacks callbacks
    );

    void apply(consensus::Index index, SealedBlockPtr block) override;
    ledger::Status check_guards(const ledger::ParsedCommand& command, ledger::TimeMs now)
        const override;
    ledger::TimeMs time_of_next(ledger::TimeMs now) const override;
    void keep(const ledger::CheckpointCertificate& certificate) override;
    std::optional<ledger::BlockRow> row(ledger::BlockIndex block) const override;
    ledger::Hash root_at(ledger::TreeSize size) const override;
    ledger::Hash leaf_at(ledger::LeafIndex index) const override;
    std::vector<ledger::Hash> consistency(ledger::TreeSize from, ledger::TreeSize to)
        const override;

    // Copies the records that the ledger still reads from blocks below `first`, and flushes
    // everything applied. Then calls `done` on this thread, unless records are missing. REQUIRES:
    // these blocks are applied.
    void release_blocks_before(ledger::BlockIndex first, std::function<void()> done);
    // Flushes everything that is applied or kept, and then calls `done` on this thread.
    void flush_then(std::function<void()> done);

    // Gives back the records of a batch, as an attachment. Calls `done` on this thread, with the
    // refusal of ledger::put_records if they are wrong. Then a block that waited for them is
    // applied, and all after it.
    void put_records(
        const ledger::CommandId& batch,
        ledger::Bytes records,
        std::function<void(const ledger::Status&)> done
    );

    // Call these only before the first apply(), or from `callbacks` on this thread.
    const ledger::Ledger& ledger() const { return ledger_; }
    // The block in the log at which this node has stopped. Its predecessors are applied.
    std::optional<WaitingBlock> stopped_at() const;

    // A block whose execution takes so long that it may never end. Any thread may call.
    std::optional<ledger::BlockIndex> endless_block() const;
    // Counts that block as one that has ended the node. Call it before the process ends without
    // stop().
    void give_up() const;
    // Executes a block again that has ended the node. Any thread may call.
    void try_again();

    // Flushes what waits for the next block to be flushed. Call it about once a second, because the
    // next block may come hours later.
    void tick();

    // Applies the waiting blocks, flushes the store and ends the thread.
    void stop();

private:
    ledger::DecodedBlock next_from_disk(ledger::BlockIndex index);
    void apply_until(consensus::Index index, const SealedBlockPtr& block);
    void apply_block(const ledger::DecodedBlock& block, bool replaying);
    void go_on();
    bool is_stopped() const { return note_ && note_->current().is_stopped(); }
    void catch_up_to(ledger::BlockIndex last);
    std::expected<ledger::Applied, ledger::MissingRecords> execute(
        const ledger::DecodedBlock& block, const ledger::Hash& hash
    );
    void count(const ledger::Applied& applied, const ledger::DecodedBlock& block);
    void flush_in_time(bool replaying);
    void flush_if_due();
    void flush();

    ledger::Store& store_;
    LogStore& log_;
    Options options_;
    std::chrono::steady_clock::time_point flushed_;
    bool is_flushed_ = true;
    bool replaying_ = false;
    std::atomic<ledger::BlockIndex> last_from_disk_ = 0;  // of the blocks that are to be applied
    std::atomic<ledger::BlockIndex> last_ = 0;            // the last block that is to be applied
    std::optional<WaitingBlock> waiting_;
    std::atomic<ledger::BlockIndex> executing_ = 0;
    std::atomic<std::chrono::steady_clock::time_point> executing_since_;
    std::optional<ExecutionNote> note_;
    Metrics& metrics_;
    Callbacks callbacks_;
    ledger::Ledger ledger_;
    std::future<ledger::DecodedBlock> ahead_;  // the next one of these blocks
    WorkThread thread_;                        // last, because it uses all members above
};

// Reads blocks from the log for a ledger. Ends the process if a block cannot be read.
ledger::Ledger::BlockReader block_reader(const LogStore& log);

}  // namespace tanji::node
