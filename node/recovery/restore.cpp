#include "node/recovery/restore.h"

#include "ledger/log/block.h"
#include "ledger/state/rocks/rocks_store.h"
#include "ledger/state/store/schema.h"
#include "node/base/file.h"
#include "node/replica/cosigner_set.h"
#include "node/snapshot/alliance_history.h"
#include "node/snapshot/install.h"
#include "node/storage/log_store.h"
#include "node/storage/superblock.h"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

constexpr std::size_t bytes_at_once = 16U << 20U;

class Restoring {
public:
    Restoring(
        const Backup& backup,
        const DataDirectory& directory,
        const NodeIdentity& identity,
        const ledger::Confirmation& confirmation
    )
        : backup_(backup),
          directory_(directory),
          identity_(identity),
          confirmation_(confirmation) {}

    Result<BackupState> run(const std::function<void(BlockIndex block, BlockIndex last)>& progress);

private:
    Status load(const std::function<void(BlockIndex block, BlockIndex last)>& progress);
    Status fill_log();
    Status append_blocks(LogStore& log, BlockIndex first);
    Status copy_files() const;
    Status write_superblock() const;

    const Backup& backup_;
    const DataDirectory& directory_;
    const NodeIdentity& identity_;
    const ledger::Confirmation& confirmation_;
    BackupState state_;
    std::uint64_t last_term_ = 0;
};

// The certificate lets the node prove its leaves before it hears a newer one.
Status Restoring::load(const std::function<void(BlockIndex, BlockIndex)>& progress) {
    TRY_ASSIGN(auto store, ledger::open_rocks_store(directory_.ledger(), {}));
    TRY_ASSIGN(auto state, load_state(backup_, *store, progress, confirmation_.policy));
    state_ = std::move(state);
    if (!state_.are_voters_endorsed) {
        return refuse(
            ErrorCode::internal,
            "{}. Use a newer backup, or ask two members for the digest of their policy, and add "
            "--confirmed-policy",
            unendorsed_backup
        );
    }
    if (state_.certified > 0) {
        store->write({{ledger::schema::certificate(state_.certified), backup_.head().certificate}});
        store->flush();
    }
    return {};
}

Status Restoring::fill_log() {
    TRY_ASSIGN(
        auto log,
        LogStore::open(
            {.directory = directory_.log(), .identity = {identity_.ledger, identity_.node}}
        )
    );
    const BlockIndex linked = state_.first_linked;
    if (linked == 1) {
        return append_blocks(*log, 2);  // block 1 is there
    }
    // The log needs the header before its first block. If no snapshot has it, the oldest block
    // gives its own.
    const bool follows_snapshot = state_.snapshot && state_.snapshot->block + 1 == linked;
    const BlockIndex first = follows_snapshot ? linked : linked + 1;
    const auto header =
        follows_snapshot ? backup_.snapshots().header(first - 1) : backup_.blocks().read(first - 1);
    TRY_ASSIGN(
        const auto decoded,
        header ? ledger::decode_header(header->substr(0, ledger::header_bytes))
               : std::unexpected(header.error())
    );
    last_term_ = decoded.term;
    const auto begun = log->begin_after(header->substr(0, ledger::header_bytes));
    return begun ? append_blocks(*log, first) : begun;
}

// Up to the last block that was executed.
Status Restoring::append_blocks(LogStore& log, BlockIndex first) {
    std::vector<Bytes> waiting;
    std::size_t bytes = 0;
    for (BlockIndex index = first; index <= state_.head.block; ++index) {
        TRY_ASSIGN(auto block, backup_.blocks().read(index));
        last_term_ = ledger::decode_header(block.substr(0, ledger::header_bytes))->term;
        bytes += block.size();
        waiting.push_back(std::move(block));
        if (bytes < bytes_at_once && index < state_.head.block) {
            continue;
        }
        std::vector<StoredBlock> blocks;
        for (const Bytes& each : waiting) {
            blocks.push_back({.index = index + 1 - waiting.size() + blocks.size(), .bytes = each});
        }
        TRY(log.append(blocks, std::nullopt));
        waiting.clear();
        bytes = 0;
    }
    return {};
}

// The snapshot lets the node make its state again, and the rest is what only this backup may have.
Status Restoring::copy_files() const {
    std::vector<std::string> folders = {"/anchors", "/archive", "/evidence", "/records", "/report"};
    if (state_.snapshot) {
        folders.push_back(fmt::format("/snapshots/{:020}", state_.snapshot->block));
    }
    for (const std::string& folder : folders) {
        const auto copied = copy_folder(backup_.files().path + folder, directory_.path + folder);
        if (!copied) {
            return copied;
        }
    }
    const std::string decisions = alliance_file(backup_.files().path);
    return exists(decisions) ? copy_file(decisions, alliance_file(directory_.path)) : Status{};
}

// The superblock records the restored blocks as acknowledged, like any others.
Status Restoring::write_superblock() const {
    TRY_ASSIGN(auto file, SuperblockFile::open(directory_.superblock()));
    Superblock superblock = file.current();
    superblock.block_term = last_term_;
    superblock.block_index = state_.head.block;
    superblock.block_hash = state_.head.block_hash;
    return file.write(superblock);
}

Result<BackupState> Restoring::run(
    const std::function<void(BlockIndex block, BlockIndex last)>& progress
) {
    if (backup_.head().ledger != identity_.ledger) {
        return refuse(
            ErrorCode::wrong_ledger,
            "{} is a backup of ledger {}, and the node belongs to {}",
            backup_.files().path,
            backup_.head().ledger.hex(),
            identity_.ledger.hex()
        );
    }
    auto status = load(progress);
    status = status ? fill_log() : status;
    status = status ? write_superblock() : status;
    status = status ? copy_files() : status;
    if (!status) {
        // The caller removes the rest. An error here does not matter beside the first one.
        for (const char* copied :
             {"/anchors",
              "/archive",
              "/evidence",
              "/records",
              "/report",
              "/snapshots",
              "/alliance.json"}) {
            static_cast<void>(remove_folder(directory_.path + copied));
        }
        return refusal(status);
    }
    return std::move(state_);
}

class BackupLoading {
public:
    BackupLoading(const Backup& backup, ledger::Store& store) : backup_(backup), store_(store) {}

    Status load_snapshot();
    void execute(const std::function<void(BlockIndex block, BlockIndex last)>& progress);
    Status check_certificate();
    void check_voters(const std::optional<Hash>& confirmed_policy);
    void check_unused_files();
    BackupState take() { return std::move(state_); }

private:
    template <typename... Args>
    void note(fmt::format_string<Args...> message, Args&&... args) {
        state_.errors.push_back(fmt::format(message, std::forward<Args>(args)...));
    }
    bool is_followed(const ledger::SnapshotManifest& manifest) const;

    const Backup& backup_;
    ledger::Store& store_;
    BackupState state_;
};

// Whether the blocks lead on from the snapshot, or it is the end itself.
bool BackupLoading::is_followed(const ledger::SnapshotManifest& manifest) const {
    const BackupBlocks& blocks = backup_.blocks();
    const bool has_next = manifest.block + 1 >= blocks.first() && manifest.block <= blocks.last();
    return manifest.ledger == backup_.head().ledger && manifest.block <= backup_.head().block &&
           (has_next || manifest.block == backup_.head().block);
}

Status BackupLoading::load_snapshot() {
    const SnapshotFolder folder = backup_.snapshots();
    for (const ledger::SnapshotManifest& manifest : folder.kept()) {
        if (!is_followed(manifest)) {
            continue;
        }
        if (const auto whole = folder.check(manifest); !whole) {
            state_.errors.push_back(snapshot_fault(manifest.block, whole.error().detail));
            continue;
        }
        state_.snapshot = manifest;
        return folder.load_stored(manifest, store_);
    }
    if (backup_.blocks().first() == 1) {
        return {};
    }
    return refuse(
        ErrorCode::internal,
        "{} has neither block 1 nor a whole snapshot that its blocks follow{}",
        backup_.files().path,
        state_.errors.empty() ? "" : ": " + state_.errors.front()
    );
}

void BackupLoading::execute(const std::function<void(BlockIndex, BlockIndex)>& progress) {
    BlockReplay replay(
        store_,
        backup_.head().ledger,
        backup_.block_reader(),
        [this](const ledger::MissingRecords& missing) {
            return find_returned_records(backup_.files().path, missing.batch);
        }
    );
    const BlockIndex last = backup_.blocks().last();
    bool goes_on = true;
    for (BlockIndex index = replay.head().block + 1; goes_on && index <= last; ++index) {
        const auto bytes = backup_.blocks().read(index);
        const auto applied =
            bytes ? replay.apply(index, *bytes) : Status(std::unexpected(bytes.error()));
        goes_on = applied.has_value();
        if (goes_on) {
            progress(index, last);
        } else if (applied.error().code == ErrorCode::records_missing) {
            state_.waits_for = applied.error().detail;
        } else {
            note("{}", applied.error().detail);
        }
    }
    // The next snapshot needs all of them, also those that no block asked for.
    for (const CommandId& batch : all_returned_records(backup_.files().path)) {
        const auto records = find_returned_records(backup_.files().path, batch);
        const auto put = ledger::put_records(store_, batch, records.value_or(""));
        if (!put && put.error().code != ErrorCode::batch_unknown) {
            note("{}", put.error().detail);
        }
    }
    state_.head = replay.head();
    const BackupHead& promised = backup_.head();
    if (goes_on && state_.head.block < promised.block) {
        note("blocks {} to {} are missing", state_.head.block + 1, promised.block);
    }
    if (state_.head.block == promised.block && state_.head.block_hash != promised.block_hash) {
        note("block {} is not the one that backup.json names", promised.block);
    }
    store_.flush();
}

Status BackupLoading::check_certificate() {
    const std::string& certificate = backup_.head().certificate;
    if (certificate.empty()) {
        return {};
    }
    const auto view = ledger::Ledger(store_, backup_.block_reader()).view();
    const auto history = alliance_history(*view, state_.head.size, backup_.genesis());
    if (!history) {
        note("the members do not follow from genesis: {}", history.error().detail);
        return {};
    }
    const auto verdict =
        ledger::check_note(certificate, cosigner_set_of(history->membership_history()).pinned);
    if (!verdict) {
        note("its certificate: {}", verdict.error().detail);
        return {};
    }
    const auto& [origin, size, root] = verdict->checkpoint;
    if (verdict->finality != ledger::Finality::certified) {
        note("too few nodes signed its certificate");
        return {};
    }
    if (size > state_.head.size) {
        if (state_.head.block == backup_.head().block) {
            note("its certificate is for {} leaves, and {} are here", size, state_.head.size);
        }
        return {};  // the blocks after it could not be executed
    }
    if (view->root_at(size) != root) {
        return refuse(
            ErrorCode::internal,
            "the first {} leaves are not those that the members certified",
            size
        );
    }
    state_.certified = size;
    return {};
}

// A node takes its voters from the state, which no certificate covers.
bool has_same_nodes(const ledger::MembershipHistory& one, const ledger::MembershipHistory& other) {
    const auto is_same = [](const auto& row, const auto& other_row) {
        return encode(row) == encode(other_row);
    };
    const auto is_same_node = [&](const ledger::NodeRow& node) {
        const bool is_only_planned = one.from(node.node) == 0;
        return is_only_planned || is_same(node, *other.node(node.node));
    };
    return one.ledger == other.ledger &&
           std::ranges::equal(one.memberships, other.memberships, is_same) &&
           std::ranges::all_of(one.nodes, is_same_node);
}

// The backup's certificate may lie beyond a damaged block, so that of alliance.json counts too.
void BackupLoading::check_voters(const std::optional<Hash>& confirmed_policy) {
    if (state_.head.block == 0) {
        return;
    }
    const auto view = ledger::Ledger(store_, backup_.block_reader()).view();
    const ledger::MembershipHistory restored = view->membership_history();
    const ledger::MembershipHistory founders = ledger::genesis_memberships(backup_.genesis());
    const auto stored = read_alliance(alliance_file(backup_.files().path), founders.ledger);
    const AllianceProof proof = stored ? stored->proof : AllianceProof{};
    const auto endorses = [&](const std::string& note) {
        const auto history = alliance_history(*view, {note, proof.handovers}, backup_.genesis());
        return history && history->is_endorsed(founders, confirmed_policy) &&
               has_same_nodes(restored, history->membership_history());
    };
    state_.are_voters_endorsed = has_same_nodes(restored, founders) ||
                                 endorses(backup_.head().certificate) || endorses(proof.note);
}

void BackupLoading::check_unused_files() {
    const BackupBlocks& blocks = backup_.blocks();
    const BlockReplay executed(store_, backup_.head().ledger, backup_.block_reader(), {});
    if (const auto& snapshot = state_.snapshot) {
        state_.first_linked =
            blocks.first_linked(1, snapshot->block, snapshot->block_hash, [&](const auto& header) {
                return executed.has_whole_signature(header);
            });
    }
    if (blocks.last() > 0 && state_.first_linked > blocks.first()) {
        note("block {} is damaged or missing", state_.first_linked - 1);
    }
    for (const std::string& path : blocks.torn_files()) {
        note("{} ends within a block", path);
    }
    for (std::string& damage : executed.find_damage(backup_.snapshots())) {
        if (std::ranges::find(state_.errors, damage) == state_.errors.end()) {
            state_.errors.push_back(std::move(damage));
        }
    }
    std::ranges::move(backup_.checksums().find_damage(), std::back_inserter(state_.errors));
}

}  // namespace

Result<BackupState> restore_backup(
    const Backup& backup,
    const DataDirectory& directory,
    const NodeIdentity& identity,
    const std::function<void(BlockIndex block, BlockIndex last)>& progress,
    const ledger::Confirmation& confirmation
) {
    return Restoring(backup, directory, identity, confirmation).run(progress);
}

Result<BackupState> load_state(
    const Backup& backup,
    ledger::Store& store,
    const std::function<void(BlockIndex block, BlockIndex last)>& progress,
    const std::optional<Hash>& confirmed_policy
) {
    BackupLoading loading(backup, store);
    TRY(loading.load_snapshot());
    loading.execute(progress);
    TRY(loading.check_certificate());
    loading.check_voters(confirmed_policy);
    loading.check_unused_files();
    return loading.take();
}

}  // namespace tanji::node
