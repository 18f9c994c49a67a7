// Builds the state at startup: installs a downloaded snapshot, rebuilds a damaged store, and
// replays untrusted blocks. A snapshot that contradicts what this node has cosigned is refused. The
// install is crash-safe: it runs before any store is open, in this order, and the next start
// resumes it.
//
//   1. snapshots/fetching has every chunk, each checked on arrival and synced.
//   2. ledger.new is made from them, checked as a whole, flushed and closed.
//   3. snapshots/install gets the header of the block. This is the commit point.
//   4. ledger.new is renamed to ledger.
//   5. The log begins after that block, unless it contains it. The superblock follows
//      (node/storage/startup.h).
//   6. snapshots/fetching becomes one of the retained snapshots.
//   7. snapshots/install is deleted.

#pragma once

#include "ledger/base/result.h"
#include "ledger/ledger.h"
#include "ledger/state/rocks/rocks_store.h"
#include "ledger/state/store/store.h"
#include "node/snapshot/folder.h"
#include "node/storage/directory.h"
#include "node/storage/log_store.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tanji::node {

// Does steps 1 to 4. Returns the header after which the log has to begin, or whose block it has to
// contain. Empty if there is nothing to install. Drops a snapshot that does not match its manifest
// and says so in `notes`. If the snapshot contradicts what this node cosigned according to its
// superblock, nothing changes and the call is refused.
Result<std::optional<Bytes>> install_state(
    const DataDirectory& directory,
    const ledger::RocksOptions& options,
    std::vector<std::string>& notes
);

// Does steps 6 and 7, after the log was adapted.
Status finish_install(const DataDirectory& directory);

// Makes a lost ledger again from the newest snapshot whose next block is in the log. Needed when
// the first blocks are pruned. Refused with `pruned` if there is no such snapshot. REQUIRES: there
// is no `ledger`.
Result<BlockIndex> restore_ledger(
    const DataDirectory& directory, const ledger::RocksOptions& options, const LogStore& log
);

struct OpenedLedger {
    std::unique_ptr<ledger::Store> store;
    std::vector<std::string> notes;  // for the node's log: what was moved aside, and why
};

// Opens the ledger store, or makes an empty one if there is none. A damaged store can be made again
// from the blocks. So it is moved to `ledger.damaged-<n>`, and an empty one takes its place. This
// happens if a table does not match its checksums, if the store does not open, or if it does not
// fit the log. A crash at any step is safe. All tables are checked if `reads_all` is true.
//
// If the first blocks of the log are pruned, the newest of this node's snapshots is used instead
// of an empty store.
//
// Refused with `pruned` if there is no such snapshot. Any other refusal means that no store can be
// opened at all. Then nothing was changed.
Result<OpenedLedger> open_ledger_store(
    const DataDirectory& directory,
    const ledger::RocksOptions& options,
    const LogStore& log,
    bool reads_all = true
);

// Executes blocks again, and trusts none of them: each has to follow the one before it, and to be
// signed by a log key of the consortium.
class BlockReplay {
public:
    // Returns the records of a batch that the store lacks, as an attachment, or nothing.
    using FindRecords = std::function<std::optional<Bytes>(const ledger::MissingRecords&)>;

    // Continues after the last block of the store. Keeps the reference. `blocks` reads the blocks
    // whose records are still needed.
    BlockReplay(
        ledger::Store& store,
        const Hash& ledger,
        ledger::BlockReader blocks,
        FindRecords find_records
    );

    // Executes the next block. An error names what is wrong with it. Its code is `records_missing`
    // if the block needs records that are missing here. Then nothing was changed.
    Status apply(BlockIndex index, ByteView bytes);

    // For a header whose hash is proven, because that does not cover the signature. REQUIRES: the
    // block is not after head().
    bool has_whole_signature(const ledger::BlockHeader& header) const;
    // Reads all snapshots, and compares what their manifests say with the executed blocks. Returns
    // a sentence for each damaged one.
    std::vector<std::string> find_damage(const SnapshotFolder& folder) const;

    const ledger::Head& head() const { return replayed_.head(); }
    std::shared_ptr<const ledger::View> view() const { return replayed_.view(); }

private:
    Status check_hash_chain(const ledger::BlockHeader& header) const;
    Status check_signature(const ledger::BlockHeader& header) const;
    bool matches(const ledger::SnapshotManifest& manifest) const;
    void take_log_keys(const ledger::MembershipHistory& membership_history);
    Status execute(const ledger::DecodedBlock& block);
    Status lend_records(const ledger::MissingRecords& missing);

    ledger::Store& store_;
    Hash ledger_;
    FindRecords find_records_;
    ledger::Ledger replayed_;
    std::vector<PublicKey> log_keys_;  // of all nodes that ever took part
};

}  // namespace tanji::node
