#include "ledger/state/execution/tree_store.h"
#include "node/snapshot/folder.h"
#include "snapshot_fixture.h"

#include <filesystem>

namespace tanji::node {
namespace {

namespace fs = std::filesystem;
using test::make_snapshot;
using testing::ElementsAre;
using testing::IsEmpty;

class Folder : public testing::Test {
protected:
    std::vector<BlockIndex> kept() const {
        std::vector<BlockIndex> blocks;
        for (const auto& manifest : folder_.kept()) {
            blocks.push_back(manifest.block);
        }
        return blocks;
    }
    std::string chunk_of(BlockIndex block, int number) const {
        return fmt::format("{}/{:020}/chunk-{:08}.zst", folder_.path(), block, number);
    }

    test::TemporaryDirectory place_;
    SnapshotFolder folder_{place_ / "snapshots"};
    test::History history_;
};

TEST_F(Folder, OnlyLeavesBehindTheHorizonMayBeMissing) {
    const auto state = test::state_at(history_, 8);
    auto head = *ledger::load<ledger::Head>(*state, ledger::schema::head());
    ledger::State added(*state);
    ledger::StoredTree tree(added, head.size, head.edge);
    for (LeafIndex leaf = 1; leaf < 600; ++leaf) {
        tree.append(ledger::leaf_hash(std::to_string(leaf)));
    }
    tree.store();
    head.size = tree.size();
    head.root = tree.root();
    save(added, ledger::schema::head(), head);
    added.write_to(*state);
    const auto loads_after = [&](const ledger::Changes& changes) {
        state->write(changes);
        const auto made = folder_.make(*state, test::blocks_of(history_), 1, [] { return true; });
        return folder_.load_stored(**made, *ledger::make_memory_store()).has_value();
    };
    EXPECT_FALSE(loads_after({}));
    EXPECT_FALSE(loads_after({{ledger::schema::horizon(), encode(LeafIndex{599})}}));
    EXPECT_TRUE(loads_after({{ledger::schema::horizon(), encode(LeafIndex{600})}}));
    EXPECT_FALSE(loads_after({{ledger::schema::leaf(300), "forged"}}));
    EXPECT_TRUE(loads_after({{ledger::schema::leaf(300), "300"}}));
    Bytes tile = state->get(ledger::schema::tile(0, 2)).value();
    tile.back() ^= 1;
    EXPECT_FALSE(loads_after({{ledger::schema::tile(0, 2), tile}}));
    EXPECT_FALSE(loads_after({{ledger::schema::tile(0, 2), std::nullopt}}));
}

TEST_F(Folder, KeepsTheTwoNewest) {
    EXPECT_THAT(kept(), IsEmpty());
    for (const BlockIndex block : {4U, 8U, 12U}) {
        make_snapshot(folder_, history_, block);
    }
    EXPECT_THAT(kept(), ElementsAre(12, 8));
    EXPECT_EQ(folder_.header(12).value(), history_.bytes(12).substr(0, ledger::header_bytes));
}

// While too few members cosign, a new node can take no newer one.
TEST_F(Folder, KeepsTheNewestWithACertificate) {
    const auto make = [&](BlockIndex block, TreeSize certified) {
        const auto state = test::state_at(history_, block);
        auto head = *ledger::load<ledger::Head>(*state, ledger::schema::head());
        head.size = block;
        state->write({{ledger::schema::head(), encode(head)}});
        EXPECT_TRUE(folder_.make(
            *state, test::blocks_of(history_), 1, [] { return true; }, [=] { return certified; }
        ));
    };
    for (const BlockIndex block : {4U, 8U, 12U, 16U}) {
        make(block, 5);
    }
    EXPECT_THAT(kept(), ElementsAre(16, 12, 4));
    make(20, 13);
    EXPECT_THAT(kept(), ElementsAre(20, 16, 12));
    make(24, 24);
    EXPECT_THAT(kept(), ElementsAre(24, 20));
    make(28, 0);
    make(32, 0);
    EXPECT_THAT(kept(), ElementsAre(32, 28, 20)) << "others may have a certificate for the oldest";
}

// They have what people erased. A new node needs one with a certificate.
TEST_F(Folder, OlderOnesGoWhenANewerOneIsCertified) {
    for (const BlockIndex block : {4U, 8U}) {
        make_snapshot(folder_, history_, block);
    }
    EXPECT_TRUE(folder_.drop_until(6, 0));
    EXPECT_THAT(kept(), ElementsAre(8, 4)) << "it has no certificate";
    EXPECT_TRUE(folder_.drop_until(8, 1));
    EXPECT_THAT(kept(), ElementsAre(8, 4)) << "none is newer";
    EXPECT_TRUE(folder_.drop_until(6, 1));
    EXPECT_THAT(kept(), ElementsAre(8));
}

TEST_F(Folder, AnUnfinishedSnapshotIsNeverUsed) {
    make_snapshot(folder_, history_, 4);
    const auto given_up = folder_.make(
        *test::state_at(history_, 8, 3), test::blocks_of(history_), 1, [] { return false; }
    );
    ASSERT_TRUE(given_up);
    EXPECT_FALSE(*given_up);
    EXPECT_THAT(kept(), ElementsAre(4));
    make_snapshot(folder_, history_, 8, 1);
    EXPECT_THAT(kept(), ElementsAre(8, 4)) << "in place of what was left over";
    fs::remove(fmt::format("{}/{:020}/manifest", folder_.path(), 8));
    EXPECT_THAT(kept(), ElementsAre(4));
}

TEST_F(Folder, WorkersChangeNoByteAndReportTheirFailures) {
    const auto state = test::state_at(history_, 8, 9);
    const auto blocks = test::blocks_of(history_);
    const auto made = folder_.make(*state, blocks, 1, [] { return true; }).value();
    EXPECT_EQ(made, ledger::write_snapshot(*state, blocks, 1, [](ByteView) { return true; }));
    EXPECT_TRUE(folder_.check(made.value()));

    const auto failed = folder_.make(*state, blocks, 1, [&] {
        fs::create_directories(folder_.path() + "/making/chunk-00000001.zst");
        return true;
    });
    ASSERT_FALSE(failed);
    EXPECT_THAT(failed.error().detail, testing::HasSubstr("chunk-00000001.zst"));
}

TEST_F(Folder, ReturnsEachChunkWithItsProof) {
    const auto manifest = make_snapshot(folder_, history_, 8, 2);
    ASSERT_EQ(manifest.chunks, 3U);
    for (std::uint32_t number = 0; number < 3; ++number) {
        const auto piece = folder_.piece(manifest, number);
        ASSERT_TRUE(piece);
        EXPECT_EQ(piece->bytes.size(), manifest.bytes_of(number));
        EXPECT_TRUE(ledger::verify_inclusion(
            number, 3, ledger::leaf_hash(piece->bytes), piece->path, manifest.chunk_root
        ));
    }
    EXPECT_FALSE(folder_.piece(manifest, 3));
}

TEST_F(Folder, ADamagedChunkIsNeitherSentNorInstalled) {
    const auto manifest = make_snapshot(folder_, history_, 8, 2);
    const auto sound = ledger::make_memory_store();
    EXPECT_TRUE(folder_.load_stored(manifest, *sound));
    test::flip_bit(chunk_of(8, 1), 13);
    EXPECT_TRUE(folder_.piece(manifest, 0));
    EXPECT_FALSE(folder_.piece(manifest, 1));
    const auto store = ledger::make_memory_store();
    EXPECT_FALSE(folder_.load_stored(manifest, *store));
}

TEST_F(Folder, CompressionChangesNothingThatPeersSee) {
    std::vector<Bytes> chunks;
    const auto manifest = ledger::write_snapshot(
                              *test::state_at(history_, 8, 1),
                              test::blocks_of(history_),
                              1,
                              [&](ByteView chunk) {
                                  chunks.emplace_back(chunk);
                                  return true;
                              }
    ).value();
    EXPECT_EQ(make_snapshot(folder_, history_, 8, 1), manifest);
    EXPECT_LT(folder_.bytes_on_disk(8), manifest.bytes / 100);
    EXPECT_TRUE(folder_.piece(manifest, 0).value().bytes == chunks[0]);

    // A snapshot of storage format 2 has plain chunks.
    ASSERT_TRUE(fs::remove(chunk_of(8, 0)));
    test::put_content(fs::path(chunk_of(8, 0)).replace_extension(), chunks[0]);
    EXPECT_TRUE(folder_.piece(manifest, 0).value().bytes == chunks[0]);
    EXPECT_TRUE(folder_.load_stored(manifest, *ledger::make_memory_store()));
}

TEST_F(Folder, RefusesAChunkThatIsTruncatedOrInflates) {
    const auto manifest = make_snapshot(folder_, history_, 8);
    const Bytes whole = test::content_of(chunk_of(8, 0));
    // A valid frame with a window of 1 GiB, and 64 GiB in run-length blocks of 128 KiB.
    Bytes inflating("\x28\xb5\x2f\xfd\x00\xa0", 6);
    for (int block = 1; block < 1 << 19; ++block) {
        inflating.append("\x02\x00\x10x", 4);
    }
    inflating.append("\x03\x00\x10x", 4);
    for (const Bytes& bad :
         {inflating,
          Bytes(),
          whole.substr(0, whole.size() - 1),
          whole + whole,
          whole + Bytes(5U << 20U, 'x')}) {
        test::put_content(chunk_of(8, 0), bad);
        const auto checked = folder_.check(manifest);
        ASSERT_FALSE(checked);
        EXPECT_THAT(checked.error().detail, testing::HasSubstr("chunk-00000000.zst"));
    }
}

TEST_F(Folder, AFetchContinuesAfterARestart) {
    const auto manifest = make_snapshot(folder_, history_, 8, 2);
    SnapshotFolder other(place_ / "other");
    EXPECT_FALSE(other.fetching());
    ASSERT_TRUE(other.begin_download(
        {.manifest = manifest, .header = folder_.header(8).value(), .certificate = "a note\n"}
    ));
    ASSERT_TRUE(other.take_chunk(1, folder_.piece(manifest, 1).value().bytes));
    const auto found = SnapshotFolder(place_ / "other").fetching();
    ASSERT_TRUE(found);
    EXPECT_EQ(found->manifest, manifest);
    EXPECT_THAT(found->missing, ElementsAre(0, 2));
    EXPECT_THAT(other.kept(), IsEmpty());
    for (const std::uint32_t number : {0U, 2U}) {
        ASSERT_TRUE(other.take_chunk(number, folder_.piece(manifest, number).value().bytes));
    }
    ASSERT_TRUE(other.commit_fetched());
    ASSERT_EQ(other.kept().size(), 1U);
    EXPECT_TRUE(other.piece(manifest, 2)) << "it may be passed on now";
    EXPECT_FALSE(other.fetching());
}

}  // namespace
}  // namespace tanji::node
