#include "node/snapshot/snapshots.h"

#include "node/setup/setup.h"
#include "snapshot_fixture.h"
#include "tests/support/soon.h"
#include "tools/cmd/demo/alliance.h"

#include <atomic>
#include <future>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::node {
namespace {

struct StoppedClock : Clock {
    TimeMs now_ms() const override { return now; }
    std::atomic<TimeMs> now = 0;
};

class OwnSnapshots : public testing::Test {
protected:
    // A node at block 12. All its snapshots have one leaf.
    OwnSnapshots() { state_->write({{ledger::schema::genesis(), demo_.file}}); }

    Snapshots::Dependencies parts() {
        return {
            .folder = place_ / "snapshots",
            .genesis = *genesis_,
            .cosigner_set = {},
            .blocks = test::blocks_of(history_),
            .clock = clock_,
            .metrics = metrics_,
            .view =
                [this] {
                    return std::make_shared<const ledger::View>(
                        state_, genesis_, test::blocks_of(history_)
                    );
                },
            .has_room = [](std::uint64_t) { return true; },
            .send = [](consensus::NodeId, const PeerMessage&) {},
            .log =
                [this](bool is_alarm, std::string_view, consensus::NodeId, const std::string&) {
                    alarms_ += is_alarm ? 1 : 0;
                },
            .flush = [](const std::function<void()>& done) { done(); },
            .may_prune = [](BlockIndex) {},
            .peers = [] { return std::vector<consensus::NodeId>(); },
            .learned = [](consensus::NodeId, const AllianceHistory&) {},
            .made = [](const ledger::SnapshotManifest&) {},
            .wants_restart = [] {},
        };
    }

    // Snapshots of blocks 4 and 8, and a certificate for them that a crash would take.
    void have_two_and_a_new_certificate() {
        SnapshotFolder folder(place_ / "snapshots");
        test::make_snapshot(folder, history_, 4);
        test::make_snapshot(folder, history_, 8);
        state_->write({{ledger::schema::certificate(1), "a note\n"}});
    }

    void erase_in_block(BlockIndex block) {
        state_->write({{ledger::schema::erased_day(0), encode(block)}});
    }

    // Notes which snapshots there are at each flush.
    Snapshots::Dependencies parts_that_note_flushes() {
        Snapshots::Dependencies noting = parts();
        noting.flush = [this](const std::function<void()>& done) {
            for (const auto& manifest : SnapshotFolder(place_ / "snapshots").kept()) {
                kept_at_flush_.push_back(manifest.block);
            }
            done();
        };
        return noting;
    }

    const test::TemporaryDirectory place_;
    test::History history_;
    const std::shared_ptr<ledger::Store> state_ = test::state_at(history_, 12);
    const DemoAlliance demo_ =
        build_demo({.seed = 7, .nodes = 1, .time = 1'790'000'000'000, .addresses = {"127.0.0.1:1"}}
        );
    const std::shared_ptr<const ledger::Genesis> genesis_ =
        std::make_shared<const ledger::Genesis>(demo_.genesis);
    StoppedClock clock_;
    Metrics metrics_ = Metrics("0", "0");
    std::atomic<int> alarms_ = 0;
    std::vector<BlockIndex> kept_at_flush_;
};

// The operator has to know it before the disk is full of blocks that no snapshot lets the node
// delete.
TEST_F(OwnSnapshots, SayWhyTheLastOneCouldNotBeWritten) {
    Snapshots::Dependencies full = parts();
    full.has_room = [](std::uint64_t) { return false; };
    Snapshots snapshots(full);
    EXPECT_EQ(snapshots.fault(), "");
    snapshots.due(state_);
    EXPECT_TRUE(tests::holds_soon([&] { return !snapshots.fault().empty(); }));
    EXPECT_EQ(snapshots.fault(), "the disk has too little free space for it");
    EXPECT_TRUE(metrics_.exposition().contains("tanji_snapshot_failed 1"));
    EXPECT_EQ(alarms_, 1);
    snapshots.stop();
}

TEST_F(OwnSnapshots, TheScrubReportsADamagedOneUntilThereIsANewOne) {
    have_two_and_a_new_certificate();
    Snapshots snapshots(parts());
    const auto go_on = [](std::uint64_t) { return true; };
    snapshots.scrub(go_on);
    snapshots.scrub([](std::uint64_t) { return false; });
    EXPECT_EQ(snapshots.fault(), "");
    test::flip_bit(place_ / "snapshots/00000000000000000004/manifest", 0);
    snapshots.scrub(go_on);
    EXPECT_THAT(snapshots.fault(), testing::HasSubstr("the snapshot of block 4"));
    EXPECT_EQ(alarms_, 1);
    snapshots.due(state_);
    EXPECT_TRUE(tests::holds_soon([&] { return snapshots.fault().empty(); }));
    snapshots.stop();
    EXPECT_FALSE(std::filesystem::exists(place_ / "snapshots/00000000000000000004"));
}

// An earlier flush would let a crash take the new snapshot for good.
TEST_F(OwnSnapshots, TheOldestGoesAfterTheCertificateOfTheNextIsOnTheDisk) {
    have_two_and_a_new_certificate();
    Snapshots snapshots(parts_that_note_flushes());
    snapshots.due(state_);
    EXPECT_TRUE(tests::holds_soon([&] { return snapshots.oldest() == 8; }));
    snapshots.stop();
    EXPECT_THAT(kept_at_flush_, testing::ElementsAre(12, 8, 4));
}

TEST_F(OwnSnapshots, OneWithErasedTextsGoesAfterTheCertificateOfTheNextIsOnTheDisk) {
    have_two_and_a_new_certificate();
    Snapshots::Dependencies erased = parts_that_note_flushes();
    erase_in_block(6);
    Snapshots snapshots(erased);
    snapshots.drop_erased(0);
    snapshots.drop_erased(0);
    EXPECT_TRUE(tests::holds_soon([&] { return snapshots.oldest() == 8; }));
    snapshots.stop();
    EXPECT_THAT(kept_at_flush_, testing::ElementsAre(8, 4));
}

// The ledger may be in a block that never ends.
TEST_F(OwnSnapshots, AStopDoesNotWaitForAFlushAndDropsNothing) {
    have_two_and_a_new_certificate();
    std::atomic<bool> is_asked = false;
    Snapshots::Dependencies stuck = parts();
    erase_in_block(6);
    stuck.flush = [&](const std::function<void()>&) { is_asked = true; };
    Snapshots snapshots(stuck);
    snapshots.drop_erased(0);
    EXPECT_TRUE(tests::holds_soon([&] { return is_asked.load(); }));
    snapshots.stop();
    EXPECT_EQ(snapshots.oldest(), 4U);
}

// The newest snapshot has 8 MiB, so every second one is skipped, such as that of block 12.
class LargeSnapshots : public OwnSnapshots {
protected:
    LargeSnapshots() {
        SnapshotFolder folder(place_ / "snapshots");
        test::make_snapshot(folder, history_, 4);
        test::make_snapshot(folder, history_, 8, 2);
        state_->write({
            {ledger::schema::certificate(1), "a note\n"},
            {ledger::schema::block(8), encode(ledger::BlockRow{})},
        });
        large_.every_blocks = 4;
        large_.may_prune = [this](BlockIndex first) { first_ = first; };
    }

    Snapshots::Dependencies large_ = parts();
    std::atomic<BlockIndex> first_ = 0;
};

TEST_F(LargeSnapshots, AreSkippedAfterARestart) {
    Snapshots snapshots(large_);
    EXPECT_FALSE(snapshots.wants(*state_, {.is_regular = true}));
    EXPECT_TRUE(tests::holds_soon([&] { return first_ == 5; }));
    snapshots.stop();
}

TEST_F(LargeSnapshots, AreNotSkippedAfterOneFailed) {
    large_.has_room = [](std::uint64_t) { return false; };
    Snapshots snapshots(large_);
    snapshots.due(state_);
    EXPECT_TRUE(tests::holds_soon([&] { return !snapshots.fault().empty(); }));
    EXPECT_TRUE(snapshots.wants(*state_, {.is_regular = true}));
    snapshots.stop();
}

TEST_F(LargeSnapshots, ThatNoVoterSharesAreNotSkippedAndReleaseOnlyErasedBlocks) {
    erase_in_block(2);
    Snapshots snapshots(large_);
    EXPECT_TRUE(tests::holds_soon([&] {
        clock_.now += 60'000;
        snapshots.tick();
        return !snapshots.are_shared();
    }));
    EXPECT_TRUE(snapshots.wants(*state_, {.is_regular = true}));
    snapshots.drop_erased(0);
    EXPECT_TRUE(tests::holds_soon([&] { return first_ == 3; }));
    snapshots.stop();
}

// A node that catches up would otherwise overtake the snapshot that the others have.
TEST_F(OwnSnapshots, OneThatWaitsCountsForItsCycleUnlessItFails) {
    auto head = ledger::load<ledger::Head>(*state_, ledger::schema::head()).value();
    head.time = 4 * ms_per_day;
    state_->write({
        {ledger::schema::head(), encode(head)},
        {ledger::schema::erased_snapshots(), encode(std::uint8_t{1})},
    });
    std::promise<bool> has_room;
    std::future<bool> room = has_room.get_future();
    Snapshots::Dependencies large = parts();
    large.cycle_from_bytes = 0;
    large.has_room = [&](std::uint64_t) { return room.get(); };
    Snapshots snapshots(large);
    const auto meets_request = [&] { return snapshots.wants(*state_, {.is_requested = true}); };
    EXPECT_TRUE(meets_request());
    snapshots.due(state_);
    EXPECT_FALSE(meets_request());
    has_room.set_value(false);
    EXPECT_TRUE(tests::holds_soon(meets_request));
    snapshots.stop();
}

TEST_F(LargeSnapshots, TravelCompressed) {
    Chunk sent;
    large_.send = [&](consensus::NodeId, PeerMessage message) {
        sent = std::get<Chunk>(std::move(message));
    };
    const SnapshotFolder folder(place_ / "snapshots");
    const auto manifest = folder.kept().front();
    Snapshots snapshots(large_);
    snapshots.heard(2, FetchChunk{.digest = digest_of(manifest), .number = 0});
    snapshots.stop();
    EXPECT_TRUE(sent.is_compressed);
    const Bytes stored = folder.piece(manifest, 0).value().bytes;
    EXPECT_TRUE(decompress_chunk(sent.bytes, ledger::snapshot_chunk_bytes) == stored);
}

}  // namespace
}  // namespace tanji::node
