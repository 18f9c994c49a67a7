#include "node/recovery/backup_run.h"

#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"
#include "ledger/erasure/erased_history.h"
#include "ledger/log/block.h"
#include "ledger/log/checkpoint.h"
#include "ledger/state/execution/decoded_block.h"
#include "ledger/state/rocks/rocks_store.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"
#include "node/base/file.h"
#include "node/recovery/snapshot_copy.h"
#include "node/replica/cosigner_set.h"
#include "node/storage/directory.h"
#include "node/storage/log_store.h"
#include "node/storage/superblock.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <filesystem>
#include <memory>
#include <string_view>
#include <thread>
#include <utility>

#include <fmt/format.h>
#include <sys/stat.h>

namespace tanji::node {
namespace {

// Adds blocks to a backup, and checks that each follows the one before it.
class BlockAppender {
public:
    // Continues behind the blocks that are there. `before` is the hash of the last of them, or zero
    // if the next block follows none of them.
    BlockAppender(
        BackupFiles files, const Hash& ledger, const Hash& before, const BackupBlocks& there
    );

    // Refused with `bad_request` if the block does not follow.
    Status add(BlockIndex index, ByteView bytes);
    // Everything is on disk when this returns, and the next reader reads it from there.
    Status finish();
    const Hash& last_hash() const { return before_; }

private:
    Status check(BlockIndex index, ByteView bytes);
    Status begin_file(BlockIndex index);
    Status write();

    BackupFiles files_;
    Hash ledger_;
    Hash before_;
    BackupBlocks::End end_;
    std::optional<AppendOnlyFile> file_;
    Bytes waiting_;
};

// A file of blocks is deleted as a whole, so none should be too large.
constexpr std::uint64_t blocks_per_file = 4'096;
constexpr std::uint64_t bytes_per_file = 64U << 20U;
constexpr std::size_t bytes_per_append = 1U << 20U;

BlockAppender::BlockAppender(
    BackupFiles files, const Hash& ledger, const Hash& before, const BackupBlocks& there
)
    : files_(std::move(files)),
      ledger_(ledger),
      before_(before),
      end_(there.end()) {}

Status BlockAppender::check(BlockIndex index, ByteView bytes) {
    const auto header = header_of_whole(bytes);
    if (!header || header->index != index || header->ledger != ledger_) {
        return refuse(ErrorCode::internal, "block {} of the node is damaged", index);
    }
    if (!before_.is_zero() && header->prev_hash != before_) {
        return refuse(
            ErrorCode::bad_request,
            "block {} of the node does not follow the last one in {}: they have different "
            "histories. Choose a new folder",
            index,
            files_.path
        );
    }
    before_ = ledger::hash_of(*header);
    return {};
}

Status BlockAppender::write() {
    return file_->append(std::exchange(waiting_, {}));
}

Status BlockAppender::finish() {
    if (!file_) {
        return {};
    }
    TRY(write());
    TRY(file_->sync());
    return sync_file_contents(block_file_in(files_.blocks(), end_.first));
}

Status BlockAppender::begin_file(BlockIndex index) {
    TRY(finish());
    const bool goes_on = !file_ && end_.blocks > 0 && index == end_.first + end_.blocks &&
                         end_.blocks < blocks_per_file && end_.bytes < bytes_per_file;
    if (!goes_on) {
        end_ = {.first = index, .blocks = 0, .bytes = 0};
    }
    TRY_ASSIGN(
        auto opened, AppendOnlyFile::open(block_file_in(files_.blocks(), end_.first), end_.bytes)
    );
    file_ = std::move(opened);
    return {};
}

Status BlockAppender::add(BlockIndex index, ByteView bytes) {
    TRY(check(index, bytes));
    const bool is_full = end_.blocks >= blocks_per_file || end_.bytes >= bytes_per_file;
    if (!file_ || is_full) {
        TRY(begin_file(index));
    }
    append_u32(waiting_, static_cast<std::uint32_t>(bytes.size()));
    waiting_ += bytes;
    end_.blocks += 1;
    end_.bytes += sizeof(std::uint32_t) + bytes.size();
    return waiting_.size() < bytes_per_append ? Status{} : write();
}

// What a node has at one moment, for a backup. The node may run, be stopped or be quarantined.
struct BackupSource {
    DataDirectory directory;
    LogIdentity who;
    std::unique_ptr<const LogStore> log;
    std::unique_ptr<const ledger::LiveStore> store;  // some seconds older than the log
    Bytes genesis;
    // The newest certificate, if there is one.
    std::string certificate;
    // The last block that can never be replaced: this node cosigned the tree after it, or the
    // certificate covers that tree. So it is also from before any quarantine.
    BlockIndex last = 0;
};

// The node replaces files while it runs. The next attempt finds the new ones.
constexpr int attempts_max = 5;
constexpr std::chrono::milliseconds pause_between(200);
constexpr std::size_t identity_bytes_enough = 4'096;

std::string newest_certificate(const ledger::Reader& store) {
    std::string note;
    store.scan_reverse(
        ledger::schema::all_certificates,
        ledger::schema::end_of(ledger::schema::all_certificates),
        [&](ByteView, ByteView value) {
            note = value;
            return false;
        }
    );
    return note;
}

// The block after which the tree has the size of the certificate. 0 if there is none.
BlockIndex certified_block(const ledger::Reader& store, const std::string& certificate) {
    const auto checkpoint = ledger::checkpoint_in(certificate);
    const auto head = ledger::load<ledger::Head>(store, ledger::schema::head());
    if (!checkpoint || !head) {
        return 0;
    }
    const auto row = [&](BlockIndex block) {
        return ledger::load<ledger::BlockRow>(store, ledger::schema::block(block));
    };
    const LocalTree tree = {
        .block = head->block, .size = head->size, .row = row, .root_at = {}, .leaf_at = {}
    };
    const BlockIndex block = tree.boundary(checkpoint->size).value_or(0);
    const auto found = row(block);
    return found && found->root == checkpoint->root ? block : 0;
}

Result<Bytes> genesis_file(const BackupSource& source) {
    if (auto stored = source.store->get(ledger::schema::genesis())) {
        return std::move(*stored);
    }
    const auto first = source.log->block(1);
    const auto block = first && *first ? ledger::decode_block(**first, source.who.ledger)
                                       : refuse(ErrorCode::internal, "block 1 is missing");
    return block ? Result<Bytes>(block->genesis_file) : std::unexpected(block.error());
}

// What is read first is the oldest, so the log has every block that the superblock and the state
// name.
Result<BackupSource> read_once(const DataDirectory& directory) {
    TRY_ASSIGN(const auto superblock, read_superblock(directory));
    BackupSource source = {
        .directory = directory,
        .who = {.ledger = superblock.ledger, .node = superblock.node},
        .log = nullptr,
        .store = nullptr,
        .genesis = {},
        .certificate = {},
        .last = 0,
    };
    TRY_ASSIGN(auto store, ledger::open_live_store(directory.ledger()));
    source.store = std::move(store);
    source.certificate = newest_certificate(*source.store);
    source.last =
        std::max(superblock.cosigned_block, certified_block(*source.store, source.certificate));
    TRY_ASSIGN(auto log, open_live_log({.directory = directory.log(), .identity = source.who}));
    source.log = std::move(log);
    TRY_ASSIGN(auto genesis, genesis_file(source));
    source.genesis = std::move(genesis);
    TRY(source.store->all_read());
    if (source.log->last() < source.last) {
        return refuse(
            ErrorCode::internal,
            "the node lacks the blocks {} to {}, and gets them from the others: try again when it "
            "is ready",
            source.log->last() + 1,
            source.last
        );
    }
    return source;
}

// Locks and changes nothing. Refused with `bad_request` if there is no node.
Result<BackupSource> read_source(const std::string& data_dir) {
    const DataDirectory directory = {.path = data_dir};
    const auto identity = read_file(directory.identity(), identity_bytes_enough);
    if (!identity) {
        return refuse(
            ErrorCode::bad_request,
            "{}: run this as root or as the node's user",
            identity.error().detail
        );
    }
    if (!*identity) {
        return refuse(ErrorCode::bad_request, "{} is not the data directory of a node", data_dir);
    }
    if (!exists(directory.ledger())) {
        return refuse(ErrorCode::bad_request, "the node in {} has never run", data_dir);
    }
    auto source = read_once(directory);
    for (int attempt = 1; !source && attempt < attempts_max; ++attempt) {
        std::this_thread::sleep_for(pause_between);
        source = read_once(directory);
    }
    return source;
}

// What a backup no longer needs.

inline constexpr std::size_t snapshots_retained = 2;

// Deletes all but the newest snapshots. REQUIRES: kept > 0.
Status drop_snapshots(const BackupFiles& files, std::size_t kept);

namespace fs = std::filesystem;

// Deletes the files of a folder whose names begin so, and that the node has no more.
void drop_missing(
    const BackupFiles& files,
    const BackupSource& source,
    std::string_view folder,
    std::string_view begin
) {
    std::error_code none;
    for (const auto& entry :
         fs::directory_iterator(fmt::format("{}/{}", files.path, folder), none)) {
        const std::string name = entry.path().filename().string();
        const auto own = fmt::format("{}/{}/{}", source.directory.path, folder, name);
        if (name.starts_with(begin) && !exists(own)) {
            fs::remove(entry.path(), none);
        }
    }
}

// Deletes snapshots that are older than all of the node, or have what the node has erased. The
// newest one stays.
Status drop_erased_snapshots(
    const BackupFiles& files, const BackupSource& source, BlockIndex erased
) {
    const BlockIndex first = source.log->first();
    // In a city, a later erasure follows every snapshot.
    const BlockIndex purged = ledger::erased_until(*source.store, first - 1);
    const auto all = SnapshotFolder(files.snapshots()).kept();
    for (std::size_t i = 1; i < all.size(); ++i) {
        const BlockIndex block = all[i].block;
        if (block <= purged || (block <= erased && block + 1 < first)) {
            return drop_snapshots(files, i);
        }
    }
    return {};
}

Status drop_snapshots(const BackupFiles& files, std::size_t kept) {
    const SnapshotFolder folder(files.snapshots());
    const auto all = folder.kept();
    return all.size() < kept ? Status() : folder.drop_before(all[kept - 1].block);
}

// Keeps the blocks that the node keeps, and those that the older snapshot needs. Deletes what the
// node has deleted because people had it erased. `has_new_snapshot`: this run took one.
Status drop_old(const BackupFiles& files, const BackupSource& source, bool has_new_snapshot) {
    const BlockIndex erased = ledger::erased_until(*source.store);
    auto dropped = drop_snapshots(files, snapshots_retained);
    dropped = dropped ? drop_erased_snapshots(files, source, erased) : dropped;
    if (!dropped) {
        return dropped;
    }
    drop_missing(files, source, "records", "");
    drop_missing(files, source, "evidence", "leader-fault-");
    if (!has_new_snapshot && erased == 0) {
        return {};  // the node deletes blocks after it made one
    }
    const auto snapshots = SnapshotFolder(files.snapshots()).kept();
    const BlockIndex needed = snapshots.empty() ? 1 : snapshots.back().block + 1;
    const BlockIndex first = std::min(needed, source.log->first());
    const auto blocks = BackupBlocks::open(files.blocks(), source.last);
    return blocks.first() <= erased ? blocks.truncate_before(first) : blocks.retain_from(first);
}

// Decisions, anchors, fork evidence, records that no block here has, and the debts that the report
// lists.
constexpr std::array copied_names = {"alliance.json", "anchors", "evidence", "records", "report"};
constexpr int failed_steps_max = 3;
constexpr std::uint64_t bytes_between_looks = 64U << 20U;  // at the free space

bool are_on_one_disk(const std::string& one, const std::string& other) {
    struct stat first{};
    struct stat second{};
    return ::stat(one.c_str(), &first) == 0 && ::stat(other.c_str(), &second) == 0 &&
           first.st_dev == second.st_dev;
}

bool is_inside(const std::string& path, const std::string& folder) {
    std::error_code none;
    const auto whole = fs::weakly_canonical(path, none);
    const auto relative = whole.lexically_relative(fs::weakly_canonical(folder, none));
    return !relative.empty() && *relative.begin() != "..";
}

// Refuses a folder with other content, because a run deletes old files.
Status check_is_free(const BackupFiles& files) {
    constexpr std::array own = {
        "lock",
        "lost+found",
        "copied-elsewhere",
        "backup.json",
        "checksums",
        "genesis.json",
        "alliance.json",
        "snapshots",
        "blocks",
        "anchors",
        "archive",
        "evidence",
        "records",
        "report"
    };
    std::error_code none;
    for (const auto& entry : fs::directory_iterator(files.path, none)) {
        // An interrupted first run may leave any of them, also under its first name.
        std::string name = entry.path().filename().string();
        if (name.ends_with(".new")) {
            name.resize(name.size() - 4);
        }
        if (std::ranges::find(own, name) == own.end()) {
            return refuse(
                ErrorCode::bad_request,
                "{} is neither empty nor a backup: {} is in it",
                files.path,
                name
            );
        }
    }
    return {};
}

// One step of a run, from one reading of the node: its new blocks, and a slice of a snapshot.
class BackupStep {
public:
    using Progress = std::function<void(BlockIndex block, BlockIndex last)>;

    // Adds what it does to `done`.
    BackupStep(const BackupRequest& request, BackupSource source, BackupDone& done)
        : request_(request),
          files_{.path = request.to},
          source_(std::move(source)),
          done_(done) {}

    // Returns whether the run is complete. Refused with `pruned` if the node deleted or moved what
    // was needed: read it again.
    Result<bool> run(const Progress& progress);

private:
    Status check_history() const;
    Status check_room(std::uint64_t bytes) const;
    SnapshotCopy copy_of(const ledger::SnapshotManifest& manifest) const {
        return {source_.directory.snapshots(), files_.snapshots(), manifest};
    }
    std::optional<ledger::SnapshotManifest> wanted_snapshot() const;
    Status make_room(const std::optional<ledger::SnapshotManifest>& wanted, bool is_read) const;
    Result<bool> take_snapshot(const ledger::SnapshotManifest& wanted);
    struct Begun {
        BackupBlocks blocks = {};
        Hash last_hash = {};  // zero if there are none
    };
    Begun begun_blocks() const;
    Status take_blocks(const Begun& begun, const Progress& progress);
    Status read_back(BlockIndex first) const;
    Status take_files() const;
    bool has_state_for(BlockIndex first) const;
    Result<bool> commit_blocks(const Progress& progress);
    Status finish();

    const BackupRequest& request_;
    BackupFiles files_;
    BackupSource source_;
    std::optional<BackupHead> before_;  // nothing in a new backup
    BackupDone& done_;
};

Status BackupStep::check_history() const {
    if (before_ && before_->ledger != source_.who.ledger) {
        return refuse(
            ErrorCode::bad_request,
            "{} has a backup of ledger {}, and the node belongs to {}",
            files_.path,
            before_->ledger.hex(),
            source_.who.ledger.hex()
        );
    }
    if (source_.last == 0) {
        return refuse(
            ErrorCode::internal, "no block of the node is final yet: try again in a minute"
        );
    }
    if (before_ && source_.last < before_->block) {
        return refuse(
            ErrorCode::internal,
            "{} reaches block {}, and the node only {}: try again when it has caught up",
            files_.path,
            before_->block,
            source_.last
        );
    }
    return {};
}

// A full disk would stop the node.
Status BackupStep::check_room(std::uint64_t bytes) const {
    const std::uint64_t stays =
        are_on_one_disk(files_.path, request_.data_dir) ? request_.min_free_bytes : 0;
    const std::uint64_t free = free_bytes({.path = files_.path}).value_or(UINT64_MAX);
    return free >= bytes + stays
               ? Status{}
               : refuse(
                     ErrorCode::storage_full,
                     "{} has {} MB of free space, and the backup needs {}{}",
                     files_.path,
                     free >> 20U,
                     (bytes >> 20U) + 1,
                     stays == 0 ? "" : fmt::format(" beside the {} for the node", stays >> 20U)
                 );
}

// The node's newest final snapshot, unless the backup has it. A copy that has begun comes first, or
// frequent snapshots would keep a run from ending.
std::optional<ledger::SnapshotManifest> BackupStep::wanted_snapshot() const {
    auto all = SnapshotFolder(source_.directory.snapshots()).kept();
    std::erase_if(all, [&](const auto& manifest) { return manifest.block > source_.last; });
    const auto there = SnapshotFolder(files_.snapshots()).kept();
    if (all.empty() || std::ranges::find(there, all.front()) != there.end()) {
        return std::nullopt;
    }
    const auto begun = std::ranges::find_if(all, [&](const auto& manifest) {
        return copy_of(manifest).has_begun();
    });
    return begun != all.end() ? *begun : all.front();
}

// Before anything is written, so that a full disk does not prevent it.
Status BackupStep::make_room(const std::optional<ledger::SnapshotManifest>& wanted, bool is_read)
    const {
    if (!wanted || !copy_of(*wanted).has_begun()) {
        TRY(SnapshotCopy::discard(files_.snapshots()));
    }
    if (!wanted || is_read) {
        return {};
    }
    // After an interrupted run, the newest snapshot may lie beyond the head, which needs the older.
    const auto there = SnapshotFolder(files_.snapshots()).kept();
    if (!there.empty() && (!before_ || there.front().block <= before_->block)) {
        TRY(drop_snapshots(files_, snapshots_retained - 1));
    }
    return {};
}

// Copies one slice, and returns whether nothing is left.
Result<bool> BackupStep::take_snapshot(const ledger::SnapshotManifest& wanted) {
    const SnapshotCopy copy = copy_of(wanted);
    TRY(check_room(copy.bytes_left()));
    TRY_ASSIGN(const bool is_complete, copy.advance(request_.slice));
    if (is_complete) {
        done_.new_snapshot = wanted.block;
    }
    return is_complete;
}

// The blocks that are there, without a torn or damaged end.
BackupStep::Begun BackupStep::begun_blocks() const {
    for (BlockIndex last = before_ ? before_->block : 0; last > 0; --last) {
        auto there = BackupBlocks::open(files_.blocks(), last);
        last = there.last();
        const auto header = header_of_whole(last == 0 ? "" : there.read(last).value_or(""));
        if (header && (last < before_->block || ledger::hash_of(*header) == before_->block_hash)) {
            return {.blocks = std::move(there), .last_hash = ledger::hash_of(*header)};
        }
        if (last == 0) {
            break;
        }
    }
    return {};
}

Status BackupStep::take_blocks(const Begun& begun, const Progress& progress) {
    const BlockIndex next = std::max(begun.blocks.last() + 1, source_.log->first());
    BlockAppender appender(files_, source_.who.ledger, begun.last_hash, begun.blocks);
    Status status = make_directory(files_.blocks());
    std::uint64_t unlooked = bytes_between_looks;
    const auto take = [&](BlockIndex index, ByteView bytes) {
        unlooked += bytes.size();
        if (unlooked >= bytes_between_looks) {
            status = check_room(0);
            unlooked = 0;
        }
        status = status ? appender.add(index, bytes) : status;
        ++done_.new_blocks;
        progress(index, source_.last);
        return status.has_value();
    };
    if (status && next <= source_.last) {
        const auto read = source_.log->scan(next, source_.last, take);
        // The node may have moved blocks to another file while the log was opened.
        status = status && !read ? refuse(ErrorCode::pruned, "{}", read.error().detail) : status;
    }
    status = status ? appender.finish() : status;
    done_.head.block_hash = appender.last_hash();
    return status && next <= source_.last ? read_back(next) : status;
}

Status BackupStep::read_back(BlockIndex first) const {
    const BlockIndex linked =
        BackupBlocks::open(files_.blocks(), source_.last)
            .first_linked(first, source_.last, done_.head.block_hash, [](auto&) { return true; });
    if (linked > first) {
        return refuse(
            ErrorCode::internal,
            "block {} in {} has changed since it was written",
            linked - 1,
            files_.blocks()
        );
    }
    return {};
}

// Files that are small, or never change.
Status BackupStep::take_files() const {
    if (read_file(files_.genesis(), source_.genesis.size()) != std::optional(source_.genesis)) {
        TRY(write_file(files_.genesis(), source_.genesis, secret_mode, Existing::replace));
    }
    TRY_ASSIGN(auto checksums, Checksums::read(files_));
    TRY(checksums.forget_deleted(source_.directory.path));
    for (const char* name : copied_names) {
        TRY(checksums.copy_new(source_.directory.path, name));
    }
    // Without an object store, this folder has the only copy of what the horizon has deleted.
    return exists(source_.directory.archive_password())
               ? Status()
               : checksums.copy_new(source_.directory.path, "archive");
}

// Whether a restore could execute blocks that begin there.
bool BackupStep::has_state_for(BlockIndex first) const {
    const auto leads_on = [&](const ledger::SnapshotManifest& manifest) {
        return first <= manifest.block + 1 && manifest.block <= source_.last;
    };
    return first == 1 || std::ranges::any_of(SnapshotFolder(files_.snapshots()).kept(), leads_on);
}

// If the node has deleted the next block, the blocks begin anew with its first one. Until a
// snapshot leads on to them, this writes nothing and returns false.
Result<bool> BackupStep::commit_blocks(const Progress& progress) {
    Begun begun = begun_blocks();
    if (begun.blocks.last() + 1 < source_.log->first()) {
        begun = {};
    }
    if (!has_state_for(begun.blocks.last() == 0 ? source_.log->first() : begun.blocks.first())) {
        return false;
    }
    TRY(take_blocks(begun, progress));
    TRY(take_files());
    done_.head.ledger = source_.who.ledger;
    done_.head.node = source_.who.node;
    done_.head.time = request_.now;
    done_.head.block = source_.last;
    done_.head.certificate = source_.certificate;
    TRY(write_file(files_.head(), to_text(done_.head), secret_mode, Existing::replace));
    before_ = done_.head;
    return true;
}

Status BackupStep::finish() {
    TRY(remove_folder(files_.reading()));
    TRY(drop_old(files_, source_, done_.new_snapshot.has_value()));
    const auto noted = write_last_backup(
        request_.data_dir,
        {.time = request_.now,
         .block = done_.head.block,
         .to = absolute_path(request_.to),
         .is_on_same_disk = are_on_one_disk(request_.to, request_.data_dir) &&
                            !exists(request_.to + "/copied-elsewhere")}
    );
    done_.fault = noted ? "" : noted.error().detail;
    return {};
}

Result<bool> BackupStep::run(const Progress& progress) {
    if (auto head = read_backup_head(files_)) {
        before_ = std::move(*head);
    } else if (head.error().code != ErrorCode::not_found) {
        return refusal(head);
    }
    TRY(check_history());
    const bool is_read =
        exists(files_.reading()) && !DirectoryLock::take({.path = files_.reading()});
    const auto wanted = wanted_snapshot();
    TRY(make_room(wanted, is_read));
    TRY_ASSIGN(const bool has_blocks, commit_blocks(progress));
    TRY_ASSIGN(const bool has_snapshot, wanted ? take_snapshot(*wanted) : Result<bool>(true));
    if (!has_snapshot) {
        return false;
    }
    TRY_ASSIGN(const bool is_committed, has_blocks ? Result<bool>(true) : commit_blocks(progress));
    if (!is_committed) {
        return refuse(
            ErrorCode::pruned,
            "no final snapshot of the node leads on to the blocks for {}: try again in a minute, "
            "and then with a new folder",
            files_.path
        );
    }
    if (is_read) {
        done_.fault =
            "a check is reading the backup, so this run only added to it. The first run after the "
            "check deletes old files and updates the node's status";
        return true;
    }
    TRY(finish());
    return true;
}

}  // namespace

Result<BackupDone> write_backup(
    const BackupRequest& request,
    const std::function<void(BlockIndex block, BlockIndex last)>& progress
) {
    const BackupFiles files = {.path = request.to};
    if (is_inside(request.to, request.data_dir)) {
        return refuse(
            ErrorCode::bad_request,
            "{} is in the node's own directory, and would be lost with it",
            request.to
        );
    }
    auto source = read_source(request.data_dir);
    TRY(source);
    TRY(exists(files.head()) ? Status{} : check_is_free(files));
    TRY(make_directory(request.to));
    const auto lock = DirectoryLock::take({.path = request.to});
    TRY(lock);
    const auto begun = std::chrono::steady_clock::now();
    BackupRequest current = request;
    BackupDone done;
    for (int failures = 0;;) {
        auto is_complete = BackupStep(current, std::move(*source), done).run(progress);
        if (is_complete.value_or(false)) {
            return done;
        }
        failures = is_complete ? 0 : failures + 1;
        if (!is_complete &&
            (is_complete.error().code != ErrorCode::pruned || failures == failed_steps_max)) {
            return refusal(is_complete);
        }
        const auto elapsed = std::chrono::steady_clock::now() - begun;
        current.now = request.now + elapsed / std::chrono::milliseconds(1);
        source = read_source(request.data_dir);
        TRY(source);
    }
}

}  // namespace tanji::node
