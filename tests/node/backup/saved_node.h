#pragma once

#include "ledger/state/rocks/rocks_store.h"
#include "ledger/state/store/schema.h"
#include "node/recovery/backup_run.h"
#include "node/recovery/restore.h"
#include "node/snapshot/alliance_history.h"
#include "node/snapshot/folder.h"
#include "node/snapshot/install.h"
#include "node/storage/startup.h"
#include "node/storage/superblock.h"
#include "tests/node/snapshot/alliance_fixture.h"
#include "tests/node/storage/temporary_directory.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include <gtest/gtest.h>

namespace tanji::node::test {

// The files of node 1 of an alliance, held open as a running node holds them.
class SavedNode {
public:
    SavedNode() {
        const Bytes& first = city.blocks().front();
        const auto header = ledger::decode_header(first.substr(0, ledger::header_bytes));
        const NodeIdentity identity = {
            .ledger = city.ledger_id(),
            .node = 1,
            .log_key = key_id(ledger::parse_vkey(city.membership_history().node(1)->log)->key),
        };
        EXPECT_TRUE(create_storage(
            directory(), identity, {.bytes = first, .hash = ledger::hash_of(*header)}
        ));
        lock_.emplace(DirectoryLock::take(directory()).value());
        log_ = LogStore::open(
                   {.directory = directory().log(), .identity = {identity.ledger, identity.node}}
        ).value();
        store_ = ledger::open_rocks_store(directory().ledger(), {}).value();
        replay_.emplace(
            *store_,
            identity.ledger,
            [this](BlockIndex index) { return city.blocks().at(index - 1); },
            [](const ledger::MissingRecords&) { return std::nullopt; }
        );
    }

    DataDirectory directory() const { return {.path = folder_ / "node"}; }
    std::string file(const std::string& name) const { return folder_ / name; }
    std::string backup() const { return folder_ / "backup"; }
    BlockIndex last() const { return city.blocks().size(); }

    // The alliance makes that many blocks, and the node stores, executes and cosigns them.
    void grow(int blocks) {
        for (int i = 0; i < blocks; ++i) {
            city.now += 1'000;
            city.tick();
        }
        store();
    }
    // One of the four nodes is replaced.
    void replace(std::uint64_t node) {
        city.replace(node);
        store();
        const auto view = ledger::Ledger(*store_, {}).view();
        const auto chain = alliance_history(*view, alliance_proof(*view), view->genesis());
        EXPECT_TRUE(write_alliance(alliance_file(directory().path), city.ledger_id(), *chain));
    }
    void make_snapshot() {
        const auto made = SnapshotFolder(directory().snapshots())
                              .make(
                                  *store_,
                                  [this](BlockIndex index) { return city.blocks().at(index - 1); },
                                  city.membership_history().newest().membership.number,
                                  [] { return true; }
                              );
        ASSERT_TRUE(made && *made);
    }
    // As if people had something erased that is in blocks up to this one.
    void record_erased(BlockIndex until, Day day = 1) {
        store_->write({{ledger::schema::erased_day(day), encode(until)}});
        store_->flush();
    }
    // Later snapshots have that many more chunks.
    void pad_state(std::size_t chunks) {
        store_->write({{"~padding", Bytes(chunks * ledger::snapshot_chunk_bytes, 'x')}});
    }
    void prune(BlockIndex first) { ASSERT_TRUE(log_->prune(first)); }
    // Closes the node's files.
    DataDirectory stop() {
        replay_.reset();
        store_.reset();
        log_.reset();
        lock_.reset();
        return directory();
    }

    Result<BackupDone> back_up(TimeMs now = 1'000) const {
        return write_backup(
            {.data_dir = directory().path, .to = backup(), .now = now, .min_free_bytes = 0},
            [](BlockIndex, BlockIndex) {}
        );
    }
    // With one chunk in each slice. `at_end` runs whenever the node's last block is copied.
    Result<BackupDone> back_up_slowly(const std::function<void()>& at_end) const {
        return write_backup(
            {.data_dir = directory().path, .to = backup(), .slice = {}},
            [&](BlockIndex block, BlockIndex last) {
                if (block == last) {
                    at_end();
                }
            }
        );
    }
    BlockIndex backed_up() const { return read_backup_head({.path = backup()}).value().block; }
    // The state of the backup, made in a store in memory.
    Result<BackupState> state() const {
        const auto found = Backup::open(backup());
        if (!found) {
            return std::unexpected(found.error());
        }
        const auto scratch = ledger::make_memory_store();
        return load_state(*found, *scratch, [](BlockIndex, BlockIndex) {});
    }

    ChangingAlliance city;

private:
    void store() {
        for (BlockIndex index = log_->last() + 1; index <= last(); ++index) {
            const StoredBlock block = {.index = index, .bytes = city.blocks().at(index - 1)};
            ASSERT_TRUE(log_->append({&block, 1}, std::nullopt));
        }
        for (BlockIndex index = replay_->head().block + 1; index <= last(); ++index) {
            const auto applied = replay_->apply(index, city.blocks().at(index - 1));
            ASSERT_TRUE(applied) << applied.error().detail;
        }
        const ledger::Head head = city.view()->head();
        store_->write({{ledger::schema::certificate(head.size), city.certificate()}});
        store_->flush();
        auto file = SuperblockFile::open(directory().superblock());
        Superblock superblock = file->current();
        superblock.block_index = head.block;
        superblock.block_hash = head.block_hash;
        superblock.cosigned_block = head.block;
        superblock.cosigned_size = head.size;
        superblock.cosigned_root = head.root;
        ASSERT_TRUE(file->write(superblock));
    }

    TemporaryDirectory folder_;
    std::optional<DirectoryLock> lock_;
    std::unique_ptr<LogStore> log_;
    std::unique_ptr<ledger::Store> store_;
    std::optional<BlockReplay> replay_;
};

}  // namespace tanji::node::test
