// Logs that do not begin with block 1, because they were pruned or begin after a snapshot.
#include "node/base/file.h"
#include "node/snapshot/install.h"
#include "node/storage/log_recovery.h"
#include "node/storage/startup.h"
#include "tests/node/snapshot/snapshot_fixture.h"

namespace tanji::node {
namespace {

namespace fs = std::filesystem;
using test::append_blocks;
using testing::HasSubstr;

class PrunedLog : public test::StorageTest {
protected:
    PrunedLog() : test::StorageTest(40) {}

    void prune_below(BlockIndex first) {
        const auto storage = start();
        ASSERT_TRUE(storage) << storage.error().message;
        ASSERT_TRUE(storage->log->prune(first));
    }
    std::expected<Storage, StartError> start_installed(BlockIndex block) {
        return open_storage(
            directory_,
            identity_,
            {.has_peers = true,
             .first = history_.first_block(),
             .installed = history_.bytes(block).substr(0, ledger::header_bytes)}
        );
    }
    // Replaces the ledger with the state of that block.
    void write_state(BlockIndex block) {
        fs::remove_all(directory_.ledger());
        auto store = ledger::open_rocks_store(directory_.ledger(), {});
        ASSERT_TRUE(store);
        ledger::Changes rows;
        test::state_at(history_, block)->scan({}, {}, [&](auto key, auto value) {
            rows.emplace(key, value);
            return true;
        });
        (*store)->write(rows);
        (*store)->flush();
    }
    BlockIndex applied(const OpenedLedger& opened) {
        const auto head = ledger::load<ledger::Head>(*opened.store, ledger::schema::head());
        return head ? head->block : 0;
    }
};

TEST_F(PrunedLog, KeepsTheHeaderBeforeItsFirstBlock) {
    run(20);
    prune_below(8);
    const auto storage = start();
    ASSERT_TRUE(storage) << storage.error().message;
    EXPECT_FALSE(storage->recovering);
    EXPECT_EQ(storage->log->first(), 8U);
    EXPECT_EQ(storage->last, 20U);
    EXPECT_EQ(*storage->log->base(), history_.bytes(7).substr(0, ledger::header_bytes));
    EXPECT_EQ(storage->log->block(7).value(), std::nullopt);
    EXPECT_EQ(storage->log->block(8).value(), history_.bytes(8));
    int visited = 0;
    EXPECT_TRUE(storage->log->scan(3, 20, [&](auto, auto) { return ++visited > 0; }));
    EXPECT_EQ(visited, 0) << "who reads what was pruned meanwhile gets nothing, and no alarm";
}

// RocksDB keeps deleted rows in its tables. People may have had them erased.
TEST_F(PrunedLog, LosesTheDeletedBlocksWhenItsTablesAreCompacted) {
    run(20);
    prune_below(3);  // writes the others into a table
    prune_below(8);
    const std::string signature = history_.bytes(5).substr(ledger::header_bytes - 32, 32);
    const auto is_on_disk = [&] {
        return std::ranges::any_of(test::contents(directory_.log()), [&](const auto& file) {
            return file.second.contains(signature);
        });
    };
    EXPECT_TRUE(is_on_disk());
    const auto storage = start();
    ASSERT_TRUE(storage) << storage.error().message;
    std::atomic<bool> stops = false;
    EXPECT_TRUE(storage->log->compact_tables(stops));
    EXPECT_FALSE(is_on_disk());
    EXPECT_EQ(storage->log->block(8).value(), history_.bytes(8));
    EXPECT_EQ(storage->log->last(), 20U);
}

// A new follower may need older blocks while an order to prune is still being carried out.
TEST_F(PrunedLog, AnOlderOrderChangesNothing) {
    run(20);
    prune_below(8);
    prune_below(5);
    const auto storage = start();
    ASSERT_TRUE(storage) << storage.error().message;
    EXPECT_EQ(storage->log->first(), 8U);
    EXPECT_EQ(*storage->log->base(), history_.bytes(7).substr(0, ledger::header_bytes));
}

TEST_F(PrunedLog, CanBeExtendedAndPrunedAgain) {
    run(20);
    prune_below(8);
    run(25);
    prune_below(25);
    auto storage = start();
    ASSERT_TRUE(storage) << storage.error().message;
    EXPECT_EQ(storage->log->first(), 25U);
    append_blocks(*storage, history_, 26, 27);
    EXPECT_EQ(storage->log->last(), 27U);
}

TEST_F(PrunedLog, TheCoreStartsFromItsBase) {
    run(20);
    {
        const auto storage = start();
        ASSERT_TRUE(storage->log->prune(20));
    }
    const auto storage = start();
    const auto found = read_log(*storage->log, *storage, storage->superblock.current(), 19, {});
    ASSERT_TRUE(found);
    ASSERT_EQ(found->restored.log.size(), 2U);
    EXPECT_EQ(found->restored.log.front().at.index, 19U);
    EXPECT_EQ(found->restored.log.front().hash, history_.hash(19).bytes);
    EXPECT_EQ(found->restored.first, 20U);
    EXPECT_EQ(found->times.size(), 2U);
    const consensus::Raft raft(consensus::Settings{}, found->restored);
    EXPECT_EQ(raft.status().last.index, 20U);
}

TEST_F(PrunedLog, ADamagedOneIsRebuiltFromItsBase) {
    run(60);
    prune_below(30);
    run(61);  // its journal has the last blocks
    const std::string journal = test::journal_of(directory_.log());
    test::flip_bit(journal, fs::file_size(journal) / 2);
    const auto storage = start();
    ASSERT_TRUE(storage) << storage.error().message;
    EXPECT_FALSE(kept_aside().empty());
    EXPECT_EQ(storage->log->last(), storage->last);
    if (storage->log->base()) {
        EXPECT_EQ(storage->log->first(), 30U);
        for (auto index = storage->log->first(); index <= storage->last; ++index) {
            EXPECT_EQ(storage->log->block(index).value(), history_.bytes(index));
        }
    } else {
        EXPECT_EQ(storage->last, 1U) << "the base was lost with the rest: a newcomer's log";
    }
    EXPECT_TRUE(storage->recovering);
    EXPECT_EQ(storage->superblock.current().block_index, 61U) << "and its claim stays";
}

TEST_F(PrunedLog, BeginsAfterTheBlockOfAnInstalledState) {
    run(5);
    auto storage = start_installed(9);
    ASSERT_TRUE(storage) << storage.error().message;
    EXPECT_FALSE(storage->recovering) << "what it acknowledged is before the snapshot";
    EXPECT_EQ(storage->last, 9U);
    EXPECT_EQ(storage->superblock.current().block_index, 9U);
    EXPECT_EQ(storage->superblock.current().block_hash, history_.hash(9));
    const auto found = read_log(*storage->log, *storage, storage->superblock.current(), 9, {});
    ASSERT_TRUE(found);
    ASSERT_EQ(found->restored.log.size(), 1U);
    EXPECT_EQ(found->last_header, history_.bytes(9).substr(0, ledger::header_bytes));
    append_blocks(*storage, history_, 10, 11);
    EXPECT_EQ(storage->log->first(), 10U);
}

TEST_F(PrunedLog, KeepsTheBlocksAfterTheInstalledOne) {
    run(12);
    const auto storage = start_installed(9);
    ASSERT_TRUE(storage) << storage.error().message;
    expect_blocks(*storage, 12);
}

// The readable part of the log ends before the snapshot, so the node would never reach its own
// block 9, although that one is valid. The blocks after it were acknowledged and must be kept.
TEST_F(PrunedLog, BeginsAfterTheInstalledBlockIfEarlierOnesAreDamaged) {
    run(12);
    {
        const auto storage = start();
        ASSERT_TRUE(storage);
        const Bytes misdirected = history_.bytes(3);
        const StoredBlock fifth{5, misdirected};
        ASSERT_TRUE(storage->log->append({&fifth, 1}, std::nullopt));
        for (BlockIndex index = 6; index <= 12; ++index) {
            const Bytes bytes = history_.bytes(index);
            const StoredBlock block{index, bytes};
            ASSERT_TRUE(storage->log->append({&block, 1}, std::nullopt));
        }
    }
    const auto storage = start_installed(9);
    ASSERT_TRUE(storage) << storage.error().message;
    EXPECT_EQ(storage->log->first(), 10U);
    EXPECT_EQ(storage->last, 12U);
    EXPECT_FALSE(storage->recovering) << "block 12, which it acknowledged, is there";
}

// The node had acknowledged block 12 of an old leader. The snapshot is from a later term, which
// proves that block 12 was never committed.
TEST_F(PrunedLog, ALaterTermContradictsASuperblockAboveTheSnapshot) {
    run(12);
    const Hash marked = history_.hash(12);
    history_.fork(6, 2);
    const auto storage = start_installed(9);
    ASSERT_TRUE(storage) << storage.error().message;
    EXPECT_EQ(storage->last, 9U);
    EXPECT_EQ(storage->log->first(), 10U);
    EXPECT_FALSE(storage->recovering) << "block 9 is of a later term than the marked one";
    EXPECT_NE(storage->superblock.current().block_hash, marked);
}

TEST_F(PrunedLog, ALostLedgerIsRebuiltFromASnapshot) {
    run(20);
    SnapshotFolder own(directory_.snapshots());
    test::make_snapshot(own, history_, 8);
    test::make_snapshot(own, history_, 16);
    prune_below(9);
    write_state(20);
    const auto storage = start();
    EXPECT_EQ(applied(*open_ledger_store(directory_, {}, *storage->log)), 20U);
    fs::remove_all(directory_.ledger());
    EXPECT_EQ(applied(*open_ledger_store(directory_, {}, *storage->log)), 16U);
    // The newest snapshot is damaged, so the other one is used.
    fs::remove_all(directory_.ledger());
    test::flip_bit(fmt::format("{}/{:020}/chunk-00000000.zst", directory_.snapshots(), 16), 99);
    EXPECT_EQ(applied(*open_ledger_store(directory_, {}, *storage->log)), 8U);
    fs::remove_all(directory_.ledger());
    fs::remove_all(directory_.snapshots());
    const auto none = open_ledger_store(directory_, {}, *storage->log);
    ASSERT_FALSE(none);
    EXPECT_EQ(none.error().code, ErrorCode::pruned);
    EXPECT_FALSE(exists(directory_.ledger()));
}

TEST_F(PrunedLog, ALedgerOlderThanTheLogIsRefused) {
    run(20);
    SnapshotFolder own(directory_.snapshots());
    test::make_snapshot(own, history_, 16);
    prune_below(12);
    write_state(5);
    const auto storage = start();
    {
        const auto opened = open_ledger_store(directory_, {}, *storage->log);
        ASSERT_TRUE(opened) << opened.error().detail;
        EXPECT_EQ(applied(*opened), 16U);
        EXPECT_THAT(opened->notes.front(), HasSubstr("begins with block 12"));
    }
    write_state(11);
    EXPECT_EQ(applied(*open_ledger_store(directory_, {}, *storage->log)), 11U)
        << "exactly its base";
}

// A dishonest node deceived this one, so it cosigned another tree than the others have. If their
// state replaced its own, nothing would show that.
TEST_F(PrunedLog, ASnapshotThatContradictsACosignatureIsNotInstalled) {
    run(5);
    write_state(5);
    SnapshotFolder theirs(folder_ / "theirs");
    SnapshotFolder own(directory_.snapshots());
    test::fetch_all(theirs, own, test::make_snapshot(theirs, history_, 9));
    const auto cosigned = [&](BlockIndex block, TreeSize size, const char* leaf) {
        auto superblock = SuperblockFile::open(directory_.superblock());
        Superblock next = superblock->current();
        next.cosigned_block = block;
        next.cosigned_size = size;
        next.cosigned_root = ledger::leaf_hash(leaf);
        ASSERT_TRUE(superblock->write(next));
    };
    std::vector<std::string> notes;
    const std::string one_leaf(test::only_leaf);
    for (const auto& [size, leaf] : {std::pair(1U, "another leaf"), {2U, one_leaf.c_str()}}) {
        cosigned(5, size, leaf);
        const auto before = test::contents(directory_.ledger());
        const auto refused = install_state(directory_, {}, notes);
        ASSERT_FALSE(refused) << size;
        EXPECT_THAT(refused.error().detail, HasSubstr("contradicts what this node cosigned"));
        EXPECT_EQ(test::contents(directory_.ledger()), before);
        EXPECT_TRUE(own.fetching()) << "it is kept to be looked at";
    }
    cosigned(5, 1, one_leaf.c_str());
    EXPECT_EQ(
        install_state(directory_, {}, notes).value(),
        history_.bytes(9).substr(0, ledger::header_bytes)
    );
}

TEST_F(PrunedLog, ASnapshotThatDoesNotMatchItsManifestIsDropped) {
    run(5);
    write_state(5);
    SnapshotFolder theirs(folder_ / "theirs");
    SnapshotFolder own(directory_.snapshots());
    test::fetch_all(theirs, own, test::make_snapshot(theirs, history_, 9));
    test::flip_bit(directory_.snapshots() + "/fetching/chunk-00000000.zst", 77);
    std::vector<std::string> notes;
    EXPECT_EQ(install_state(directory_, {}, notes).value(), std::nullopt);
    EXPECT_THAT(notes.front(), HasSubstr("dropped"));
    EXPECT_FALSE(own.fetching());
    const auto storage = start();
    EXPECT_EQ(applied(*open_ledger_store(directory_, {}, *storage->log)), 5U);
}

TEST_F(PrunedLog, AStartWithMissingChunksContinuesTheFetch) {
    run(5);
    write_state(5);
    SnapshotFolder theirs(folder_ / "theirs");
    SnapshotFolder own(directory_.snapshots());
    const auto manifest = test::make_snapshot(theirs, history_, 9, 1);
    ASSERT_GT(manifest.chunks, 1U);
    test::fetch_all(theirs, own, manifest);
    fs::remove(directory_.snapshots() + "/fetching/chunk-00000001.zst");
    std::vector<std::string> notes;
    EXPECT_EQ(install_state(directory_, {}, notes).value(), std::nullopt);
    EXPECT_TRUE(notes.empty());
    ASSERT_TRUE(own.fetching()) << "what is there is not fetched again";
    EXPECT_EQ(own.fetching()->missing, std::set<std::uint32_t>{1});
    const auto storage = start();
    EXPECT_EQ(applied(*open_ledger_store(directory_, {}, *storage->log)), 5U);
}

}  // namespace
}  // namespace tanji::node
