// The backup format and its reader. A backup holds the newest snapshots, the blocks after them in
// append-only segment files, and the proofs for both. It has neither keys nor Raft hard state, so
// the old node cannot be started from it and contradict itself (docs/formats.md, "Backups").
// backup_run.h writes backups, and restore.h verifies and restores them.

#pragma once

#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/governance/genesis.h"
#include "ledger/log/block.h"
#include "ledger/snapshot/stored_records.h"
#include "node/snapshot/folder.h"
#include "node/storage/directory.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace tanji::node {

// The blocks of a backup. Each file is named after its first block, and has one block after the
// other: `u32 length ‖ block`. Files only grow, so an interrupted run leaves whole blocks and
// perhaps a part of one, which is not read.
class BackupBlocks {
public:
    // Takes the files that follow one another up to block `last`, or up to the last block before it
    // that can be read. Other files are left alone.
    static BackupBlocks open(const std::string& folder, BlockIndex last);

    // Both are 0 if there is no block.
    BlockIndex first() const { return first_; }
    BlockIndex last() const { return last_; }

    // The stored bytes. The caller checks them. REQUIRES: first() <= index <= last().
    Result<Bytes> read(BlockIndex index) const;

    // Follows the hashes back from block `last`, whose hash is `wanted`, at most to block `first`.
    // Returns the oldest block from which all are whole and accepted, or else `last + 1`.
    BlockIndex first_linked(
        BlockIndex first,
        BlockIndex last,
        Hash wanted,
        const std::function<bool(const ledger::BlockHeader&)>& accepts
    ) const;
    // Files in which a wrong length or a torn end hides blocks of the backup.
    const std::vector<std::string>& torn_files() const { return torn_files_; }

    // The last file, up to block last(). It has no blocks if there is none.
    struct End {
        BlockIndex first = 0;
        std::uint64_t blocks = 0;
        std::uint64_t bytes = 0;
    };
    End end() const;
    // Deletes all other files, and those that have only blocks below `first`.
    Status retain_from(BlockIndex first) const;
    // Also deletes the blocks below `first` in a file with later ones, which it writes anew without
    // them.
    Status truncate_before(BlockIndex first) const;

private:
    struct File {
        std::string path;
        std::vector<std::uint64_t> ends;  // where each block ends

        std::uint64_t begin_of(std::size_t number) const {
            return number == 0 ? 0 : ends[number - 1];
        }
    };
    static File measure(const std::string& path);
    BlockIndex end_of(std::map<BlockIndex, File>::const_iterator file) const;

    std::string folder_;
    std::map<BlockIndex, File> files_;  // by their first block
    std::vector<std::string> torn_files_;
    BlockIndex first_ = 0;
    BlockIndex last_ = 0;
};

// The header of a block whose body matches it.
std::optional<ledger::BlockHeader> header_of_whole(ByteView block);

// The path of the file that begins with that block.
std::string block_file_in(const std::string& folder, BlockIndex first);

// The files and folders of a backup.
struct BackupFiles {
    std::string path;

    std::string head() const { return path + "/backup.json"; }
    std::string lock() const { return path + "/lock"; }
    // A long reader locks this folder instead, and runs then delete nothing.
    std::string reading() const { return path + "/reading"; }
    std::string genesis() const { return path + "/genesis.json"; }
    std::string snapshots() const { return path + "/snapshots"; }
    std::string blocks() const { return path + "/blocks"; }
    std::string checksums() const { return path + "/checksums"; }
};

// The SHA-256 of the files that a backup copies as they are, because no hash in the ledger covers
// all of them. A file gets its first line after it is written, and another one before it is
// replaced. So it matches one of its lines after a crash too, and while a check reads beside a run.
class Checksums {
public:
    static Result<Checksums> read(const BackupFiles& files);

    // Copies a file of a data directory, or all files below a folder, unless the backup has them.
    // Everything is on disk and was read back when this returns.
    Status copy_new(const std::string& data_dir, const std::string& name);
    // Removes the lines of files that neither the backup nor the node has any more, such as those
    // of an archive that was uploaded.
    Status forget_deleted(const std::string& data_dir);
    // A sentence for each listed file that has changed or is missing.
    std::vector<std::string> find_damage() const;

private:
    Status copy(const std::string& from, const std::string& name);
    Status add(const std::string& name, const std::string& digest);
    Status check(const std::string& name) const;

    BackupFiles files_;
    std::map<std::string, std::set<std::string>> digests_;  // in hex, by the file's name
    std::uint64_t bytes_ = 0;                               // of the list's whole lines
};

// How far a backup reaches. Each run writes this last, so everything up to here is complete.
struct BackupHead {
    Hash ledger;
    std::uint64_t node = 0;  // from which the last run read
    TimeMs time = 0;         // of the last run
    BlockIndex block = 0;    // the last block. It is final
    Hash block_hash;
    std::string certificate;  // the newest signed checkpoint that the node had; may be empty

    bool operator==(const BackupHead&) const = default;
};
std::string to_text(const BackupHead& head);
// Refused with `not_found` if there is no backup.
Result<BackupHead> read_backup_head(const BackupFiles& files);

// Reads a backup. Nothing is verified yet: load_state() does that (restore.h). No run changes
// the backup while this object exists, except after allow_runs().
class Backup {
public:
    // Refused with `not_found` if there is no backup.
    static Result<Backup> open(const std::string& path);

    // Lets runs add to the backup from now on. What this object reads stays. Refused if another
    // reader has done the same.
    Status allow_runs();

    const BackupFiles& files() const { return files_; }
    const BackupHead& head() const { return head_; }
    const ledger::Genesis& genesis() const { return genesis_; }
    SnapshotFolder snapshots() const { return SnapshotFolder(files_.snapshots()); }
    // They end before head().block if some cannot be read.
    const BackupBlocks& blocks() const { return blocks_; }
    const Checksums& checksums() const { return checksums_; }

    // A block, or nothing if it is not here or cannot be read. Keeps a reference to this object.
    ledger::BlockReader block_reader() const;

private:
    Backup(
        BackupFiles files,
        std::optional<DirectoryLock> lock,
        BackupHead head,
        ledger::Genesis genesis,
        BackupBlocks blocks,
        Checksums checksums
    );

    BackupFiles files_;
    std::optional<DirectoryLock> lock_;  // nothing on a medium that cannot be written
    BackupHead head_;
    ledger::Genesis genesis_;
    BackupBlocks blocks_;
    Checksums checksums_;
};

// The file `last-backup` in the data directory: from it the node knows how old its backup is.
struct LastBackup {
    TimeMs time = 0;
    BlockIndex block = 0;
    std::string to;
    bool is_on_same_disk = false;  // as the node, and not marked as `copied-elsewhere`

    bool operator==(const LastBackup&) const = default;
};

Status write_last_backup(const std::string& data_dir, const LastBackup& done);
// Nothing if there was none, or if the file is damaged.
std::optional<LastBackup> read_last_backup(const std::string& data_dir);

// What an operator should know if there is no backup of the last day on another disk, or nothing.
// In the first day after the node has `started`, only an old backup is reported.
std::string backup_warning(const std::optional<LastBackup>& last, TimeMs started, TimeMs now);

// Records of old batches that a node got back after it had deleted them. No block here has them,
// and the next snapshot is the first one with them. Until then, a backup needs them as files, one
// for each batch, each with the batch's attachment (ledger/log/batch.h). This is their folder in a
// data directory or in a backup.
std::string returned_records_folder(const std::string& path);

Status save_returned_records(const std::string& path, const CommandId& batch, ByteView records);
std::optional<Bytes> find_returned_records(const std::string& path, const CommandId& batch);
// Their batches.
std::vector<CommandId> all_returned_records(const std::string& path);
void drop_returned_records(const std::string& path, const CommandId& batch);
// Deletes those that the newest snapshot is sure to have. Call it when a snapshot was written or
// deleted.
void drop_old_records(const std::string& data_dir);

}  // namespace tanji::node
