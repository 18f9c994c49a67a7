#include "node/snapshot/install.h"

#include "ledger/base/rules.h"
#include "ledger/log/block.h"
#include "ledger/log/checkpoint.h"
#include "ledger/state/execution/tree_store.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"
#include "node/base/file.h"
#include "node/storage/superblock.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

std::string new_ledger_of(const DataDirectory& directory) {
    return directory.ledger() + ".new";
}

std::string install_of(const DataDirectory& directory) {
    return directory.snapshots() + "/install";
}

// Stores the certificate if it is for exactly this tree. For a later one the leaves are missing
// here.
void save_certificate(ledger::Store& store, const SnapshotFolder::Fetching& fetched) {
    const auto checkpoint = ledger::checkpoint_in(fetched.certificate);
    if (checkpoint && checkpoint->size == fetched.manifest.size) {
        store.write({{ledger::schema::certificate(checkpoint->size), fetched.certificate}});
        store.flush();
    }
}

// Refuses a state that does not contain the tree that this node cosigned. Such a state has another
// history, and only this node's own ledger proves that. REQUIRES: `store` has the manifest's state.
Status check_cosigned(
    const Superblock& superblock,
    const ledger::SnapshotManifest& manifest,
    const ledger::Store& store
) {
    const bool is_before =
        superblock.cosigned_size > 0 &&
        (superblock.cosigned_block <= manifest.block || superblock.cosigned_size <= manifest.size);
    const bool same =
        !is_before || (superblock.cosigned_size <= manifest.size &&
                       ledger::root_at(superblock.cosigned_size, ledger::stored_nodes(store)) ==
                           superblock.cosigned_root);
    return same ? Status{}
                : refuse(
                      ErrorCode::internal,
                      "the snapshot of block {} contradicts what this node cosigned: {} leaves "
                      "after block {} with another root. Nothing was changed",
                      manifest.block,
                      superblock.cosigned_size,
                      superblock.cosigned_block
                  );
}

// Makes `ledger.new` from the chunks. If they do not match the manifest, deletes everything and
// returns false.
Result<bool> build_state(
    const DataDirectory& directory,
    const ledger::RocksOptions& options,
    const SnapshotFolder::Fetching& fetched,
    std::vector<std::string>& notes
) {
    SnapshotFolder folder(directory.snapshots());
    TRY_ASSIGN(auto superblock, read_superblock(directory));
    TRY_ASSIGN(auto store, ledger::open_rocks_store(new_ledger_of(directory), options));
    const auto loaded = folder.load_fetched(fetched, *store);
    if (loaded) {
        TRY(check_cosigned(superblock, fetched.manifest, *store));
        save_certificate(*store, fetched);
        return true;
    }
    if (loaded.error().reason == rules_unknown) {
        return std::unexpected(loaded.error());  // kept, so that a newer program can install it
    }
    store.reset();
    notes.push_back(fmt::format(
        "the snapshot of block {} is dropped: {}", fetched.manifest.block, loaded.error().detail
    ));
    auto dropped = folder.abort_download();
    dropped = dropped ? remove_folder(new_ledger_of(directory)) : dropped;
    return dropped ? Result<bool>(false) : refusal(dropped);
}

bool holds(const LogStore& log, const ledger::SnapshotManifest& manifest) {
    const auto base = log.base();
    const auto block = log.block(manifest.block);
    const bool is_base = base && log.first() == manifest.block + 1;
    if (!is_base && (!block || !*block)) {
        return false;
    }
    const ByteView bytes = is_base ? *base : **block;
    const auto header =
        ledger::decode_header(bytes.substr(0, std::min(bytes.size(), ledger::header_bytes)));
    return header && ledger::hash_of(*header) == manifest.block_hash;
}

// Block `index` of the log, or the header of its base.
Result<std::optional<Bytes>> block_or_base(const LogStore& log, BlockIndex index) {
    return index + 1 == log.first() ? Result<std::optional<Bytes>>(log.base()) : log.block(index);
}

// Checks that the log contains the last applied block and continues after it.
Status check_head(const ledger::Store& store, const LogStore& log) {
    const auto head = ledger::load<ledger::Head>(store, ledger::schema::head());
    const BlockIndex applied = head ? head->block : 0;
    if (log.base() && applied + 1 < log.first()) {
        return refuse(
            ErrorCode::pruned,
            "it has applied block {}, the log begins with block {}",
            applied,
            log.first()
        );
    }
    if (applied == 0) {
        return {};
    }
    if (head->block > log.last()) {
        return refuse(
            ErrorCode::internal,
            "it has applied block {}, the log ends at block {}",
            head->block,
            log.last()
        );
    }
    const auto block = block_or_base(log, head->block);
    if (!block || !*block) {
        return refuse(ErrorCode::internal, "block {} cannot be read from the log", head->block);
    }
    const auto header = ledger::decode_header(
        ByteView(**block).substr(0, std::min((*block)->size(), ledger::header_bytes))
    );
    if (!header || header->ledger != head->ledger || ledger::hash_of(*header) != head->block_hash) {
        return refuse(
            ErrorCode::internal, "its block {} differs from the one in the log", head->block
        );
    }
    return {};
}

Result<std::unique_ptr<ledger::Store>> open_checked(
    const std::string& path,
    const ledger::RocksOptions& options,
    const LogStore& log,
    bool reads_all
) {
    if (reads_all && exists(path)) {
        auto checked = check_tables(path);
        checked =
            checked ? ledger::check_tag_tables(path, [](std::uint64_t) { return true; }) : checked;
        TRY(checked);
    }
    TRY_ASSIGN(auto store, ledger::open_rocks_store(path, options));
    TRY(check_head(*store, log));
    return store;
}

template <typename... Args>
std::unexpected<Error> bad_block(fmt::format_string<Args...> message, Args&&... args) {
    return refuse(ErrorCode::internal, message, std::forward<Args>(args)...);
}

}  // namespace

Result<std::optional<Bytes>> install_state(
    const DataDirectory& directory,
    const ledger::RocksOptions& options,
    std::vector<std::string>& notes
) {
    if (!exists(install_of(directory))) {
        TRY(remove_folder(new_ledger_of(directory)));
        const auto fetched = SnapshotFolder(directory.snapshots()).fetching();
        if (!fetched || !fetched->missing.empty()) {
            return std::nullopt;
        }
        auto built = build_state(directory, options, *fetched, notes);
        if (!built || !*built) {
            return built ? Result<std::optional<Bytes>>(std::nullopt) : refusal(built);
        }
        TRY(write_file(install_of(directory), fetched->header, 0600, Existing::replace));
    }
    TRY_ASSIGN(auto header, read_file(install_of(directory), ledger::header_bytes));
    if (exists(new_ledger_of(directory))) {
        auto swapped = remove_folder(directory.ledger());
        swapped = swapped ? rename_synced(new_ledger_of(directory), directory.ledger()) : swapped;
        TRY(swapped);
    }
    const auto decoded = ledger::decode_header(*header);
    if (!decoded) {
        return refuse(ErrorCode::internal, "{} is not a block header", install_of(directory));
    }
    notes.push_back(fmt::format("the state after block {} is installed", decoded->index));
    return header;
}

Status finish_install(const DataDirectory& directory) {
    SnapshotFolder folder(directory.snapshots());
    TRY(folder.commit_fetched());
    return remove_folder(install_of(directory));
}

Result<BlockIndex> restore_ledger(
    const DataDirectory& directory, const ledger::RocksOptions& options, const LogStore& log
) {
    const SnapshotFolder folder(directory.snapshots());
    for (const ledger::SnapshotManifest& manifest : folder.kept()) {
        if (!holds(log, manifest)) {
            continue;
        }
        TRY(remove_folder(new_ledger_of(directory)));
        TRY_ASSIGN(auto store, ledger::open_rocks_store(new_ledger_of(directory), options));
        const auto loaded = folder.load_stored(manifest, *store);
        store.reset();
        if (!loaded) {
            continue;
        }
        TRY(rename_synced(new_ledger_of(directory), directory.ledger()));
        return manifest.block;
    }
    return refuse(
        ErrorCode::pruned,
        "blocks before {} are pruned, and no snapshot here leads on to them",
        log.first()
    );
}

Result<OpenedLedger> open_ledger_store(
    const DataDirectory& directory,
    const ledger::RocksOptions& options,
    const LogStore& log,
    bool reads_all
) {
    OpenedLedger opened;
    auto store = open_checked(directory.ledger(), options, log, reads_all);
    if (store) {
        opened.store = std::move(*store);
        return opened;
    }
    if (store.error().code == ErrorCode::storage_full) {
        return refusal(store);  // the store itself may be fine
    }
    const std::string moved_to = directory.aside("ledger", 1);
    if (exists(directory.ledger())) {
        TRY(rename_synced(directory.ledger(), moved_to));
    }
    if (log.base()) {
        TRY_ASSIGN(const auto restored, restore_ledger(directory, options, log));
        opened.notes.push_back(fmt::format(
            "the ledger store is made again from the snapshot of block {}: {}",
            restored,
            store.error().detail
        ));
        TRY_ASSIGN(auto again, open_checked(directory.ledger(), options, log, true));
        opened.store = std::move(again);
        return opened;
    }
    auto empty = ledger::open_rocks_store(directory.ledger(), options);
    if (!empty) {
        // The reason is not damage but, for example, a full disk. Put the old store back.
        TRY(remove_folder(directory.ledger()));
        TRY(exists(moved_to) ? rename_synced(moved_to, directory.ledger()) : Status{});
        return refusal(store);
    }
    opened.store = std::move(*empty);
    opened.notes.push_back(fmt::format(
        "the ledger store cannot be used: {}. It is kept in {} and made again from the "
        "blocks",
        store.error().detail,
        moved_to
    ));
    return opened;
}

BlockReplay::BlockReplay(
    ledger::Store& store, const Hash& ledger, ledger::BlockReader blocks, FindRecords find_records
)
    : store_(store),
      ledger_(ledger),
      find_records_(std::move(find_records)),
      replayed_(store, std::move(blocks)) {
    if (head().block > 0) {
        take_log_keys(view()->membership_history());
    }
}

Status BlockReplay::apply(BlockIndex index, ByteView bytes) {
    const auto block = ledger::decode_block(bytes, ledger_);
    if (!block) {
        return bad_block("block {}: {}", index, block.error().detail);
    }
    if (block->header.index != index) {
        return bad_block("block {} is stored in the place of block {}", block->header.index, index);
    }
    TRY(check_hash_chain(block->header));
    if (index == 1) {
        const auto genesis = ledger::read_genesis(block->genesis_file);
        if (!genesis || genesis->ledger != ledger_) {
            return bad_block("block 1 has another genesis file");
        }
        take_log_keys(ledger::genesis_memberships(*genesis));
    } else if (auto is_signed = check_signature(block->header); !is_signed) {
        return is_signed;
    }
    TRY(check_known(head().rules));
    return execute(*block);
}

Status BlockReplay::check_hash_chain(const ledger::BlockHeader& header) const {
    if (header.index != head().block + 1 || header.ledger != ledger_) {
        return bad_block("block {} is in the wrong place", header.index);
    }
    const bool follows = header.index == 1 ||
                         (header.prev_hash == head().block_hash && header.time_ms >= head().time);
    return follows ? Status{}
                   : bad_block("block {} does not follow block {}", header.index, head().block);
}

Status BlockReplay::check_signature(const ledger::BlockHeader& header) const {
    const bool is_signed = std::ranges::any_of(log_keys_, [&](const PublicKey& key) {
        return key_id(key) == header.leader && ledger::verify_header(header, key);
    });
    return is_signed
               ? Status{}
               : bad_block("block {} is not signed by a log key of the membership", header.index);
}

// Nobody signs the first block of a ledger.
bool BlockReplay::has_whole_signature(const ledger::BlockHeader& header) const {
    return header.leader.is_zero() ? header.signature.is_zero()
                                   : check_signature(header).has_value();
}

bool BlockReplay::matches(const ledger::SnapshotManifest& manifest) const {
    const auto state = view();
    std::uint64_t membership = 0;
    for (const ledger::MembershipRow& row : state->membership_history().memberships) {
        membership = row.policy_from() <= manifest.size ? row.membership.number : membership;
    }
    return manifest.ledger == ledger_ && manifest.membership == membership &&
           manifest.size <= head().size && manifest.root == state->root_at(manifest.size);
}

std::vector<std::string> BlockReplay::find_damage(const SnapshotFolder& folder) const {
    std::vector<std::string> found = folder.find_damage();
    for (const ledger::SnapshotManifest& manifest : folder.kept()) {
        const auto header = ledger::decode_header(folder.header(manifest.block).value_or(""));
        if (header && manifest.block <= head().block &&
            !(has_whole_signature(*header) && matches(manifest))) {
            found.push_back(
                snapshot_fault(manifest.block, "its manifest or header does not match the ledger")
            );
        }
    }
    return found;
}

// Nodes are never removed from the membership history, only added.
void BlockReplay::take_log_keys(const ledger::MembershipHistory& membership_history) {
    for (std::size_t i = log_keys_.size(); i < membership_history.nodes.size(); ++i) {
        log_keys_.push_back(ledger::parse_vkey(membership_history.nodes[i].log)->key);
    }
}

Status BlockReplay::execute(const ledger::DecodedBlock& block) {
    for (;;) {
        const auto applied = replayed_.apply(block);
        if (applied) {
            if (applied->membership_history) {
                take_log_keys(*applied->membership_history);
            }
            return {};
        }
        if (!lend_records(applied.error())) {
            return refuse(
                ErrorCode::records_missing,
                "block {} cannot be executed: it needs {}",
                block.header.index,
                to_message(applied.error())
            );
        }
    }
}

Status BlockReplay::lend_records(const ledger::MissingRecords& missing) {
    const auto records = find_records_(missing);
    return records ? ledger::put_records(store_, missing.batch, *records)
                   : refuse(ErrorCode::records_missing, "{}", to_message(missing));
}

}  // namespace tanji::node
