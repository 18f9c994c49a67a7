// An archive of the activity records whose blocks this node has pruned. A court or an audit may
// want them long after the ledger needs them. They wait in the folder `old-records` until an
// operator moves them to long-term storage, and the node never deletes them. If the folder has a
// file `kept-by`, another member keeps them, and this node saves none. Erasure of personal data
// also reaches this archive, and the other leftover files of a node.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "node/storage/directory.h"
#include "node/storage/log_store.h"

#include <cstdint>
#include <functional>
#include <mutex>
#include <string>
#include <vector>

namespace tanji::node {

class RecordArchive {
public:
    // Returns a stored command without the records that users have erased. The same bytes if there
    // are none.
    using Redactor = std::function<Bytes(Bytes stored)>;

    explicit RecordArchive(const std::string& data_dir);

    // Saves the batches in the blocks of the log below `first`, each as the two files that `tanji
    // import` writes. They are on disk when it returns. Refused if a file cannot be written, or
    // would fill the disk: the blocks must then stay. Returns false if `go_on` did.
    // REQUIRES: one thread, which also calls erase() and look().
    Result<bool> persist(
        const LogStore& log,
        BlockIndex first,
        const Redactor& without_erased,
        const std::function<bool()>& go_on
    );
    // Removes from all saved files what users have erased since. `rest` is called after so many
    // bytes, and returns false to end.
    Status erase(
        const Redactor& without_erased, const std::function<bool(std::uint64_t bytes)>& rest
    );

    // Reads the folder if files came or went since the last call. With hundreds of thousands of
    // files, that takes seconds.
    void look();
    // Why the last persist() failed, or that the records take much space, as of the last look().
    // Empty if neither. Any thread may call.
    std::string warning() const;

private:
    struct Content {
        std::vector<std::string> containers;  // the larger of a batch's two files
        std::uint64_t bytes = 0;
    };
    struct Sums {
        std::uint64_t batches = 0;
        std::uint64_t bytes = 0;
    };

    Content read() const;
    // Adds to `used`, the bytes in the folder.
    Status archive_block(ByteView block, const Redactor& without_erased, std::uint64_t& used) const;
    Status erase_in(const std::string& container, const Redactor& without_erased) const;
    Status save(const std::string& path, ByteView content) const;

    std::string folder_;
    std::int64_t changed_ns_ = 0;  // of the folder, when look() read it
    mutable std::mutex mutex_;
    Sums sums_;            // protected by mutex_
    std::string failure_;  // of the last persist(); protected by mutex_
};

// The stored command of a batch in `old-records`, not verified. Empty if it is not there.
Bytes find_old_batch(const std::string& data_dir, const CommandId& batch);

// Deletes the files that a node keeps for operators and that may have texts erased since, in blocks
// up to `last`: damaged logs and ledgers, commands of blocks that were truncated, and proofs of a
// leader's fault. Such a proof has a whole command, and cannot be checked without it. Returns a
// sentence for each file or folder, for the node's log.
std::vector<std::string> remove_erased_files(const DataDirectory& directory, BlockIndex last);

// Up to which block everything is gone that users have erased, as this node has noted it. 0:
// nothing was erased yet.
BlockIndex read_erased(const DataDirectory& directory);
Status write_erased(const DataDirectory& directory, BlockIndex last);

}  // namespace tanji::node
