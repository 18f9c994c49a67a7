// Disaster recovery from a backup: loads a snapshot and replays the blocks after it. The backup is
// not trusted; hashes, signatures and the cosigned checkpoint are verified from genesis on. A
// damaged tail only makes the restored state older. The result seeds a new node, never the lost
// one, which could contradict what it has signed since the backup.

#pragma once

#include "ledger/base/result.h"
#include "ledger/ledger.h"
#include "ledger/snapshot/snapshot.h"
#include "ledger/verify/audit/signers.h"
#include "node/recovery/backup.h"
#include "node/storage/directory.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace tanji::node {

inline constexpr const char* unendorsed_backup =
    "no hand-over certificates in the backup lead from genesis to its voters";

// What a backup led to.
struct BackupState {
    // The snapshot that was loaded. Nothing: all blocks were executed.
    std::optional<ledger::SnapshotManifest> snapshot;
    ledger::Head head;  // after the last executed block
    // The first block from which hashes lead on to that state.
    BlockIndex first_linked = 1;
    // The leaves that a certificate proves, from genesis on. 0: there is none.
    TreeSize certified = 0;
    // Whether certificates lead from genesis, or from a confirmed policy, to the state's voters.
    bool are_voters_endorsed = false;
    // The batch whose records are missing, so that no block after head.block could be executed.
    std::string waits_for;
    // What is damaged or missing in any file. The state is right, but may end earlier or have begun
    // with an older snapshot.
    std::vector<std::string> errors;
};

// Loads the newest whole snapshot into an empty store, executes the blocks after it, and flushes.
// Verifies every hash and signature, and the certificate with the keys that genesis and the
// decisions of the governors name. Then reads the files that the state did not need. `progress`
// gets the block that was executed and the last one.
//
// Refused if no state can be made, or if it contradicts the certificate. Then the store is useless.
Result<BackupState> load_state(
    const Backup& backup,
    ledger::Store& store,
    const std::function<void(BlockIndex block, BlockIndex last)>& progress,
    const std::optional<Hash>& confirmed_policy = {}
);

// Fills the new data directory of a new node from a backup: the state, the blocks, the snapshot
// that leads on to them, and the membership decisions. The node's first start goes on with the next
// block, which the other nodes have.
//
// A damaged end of the backup is left out, and the result names it. Refused if the backup belongs
// to another ledger, leads to no state, or lacks endorsed voters. REQUIRES: create_storage()
// made the directory, and nothing has used it.
Result<BackupState> restore_backup(
    const Backup& backup,
    const DataDirectory& directory,
    const NodeIdentity& identity,
    const std::function<void(BlockIndex block, BlockIndex last)>& progress,
    const ledger::Confirmation& confirmation = {}
);

}  // namespace tanji::node
