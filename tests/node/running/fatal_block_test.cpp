// A block that has ended the node is not executed again, until somebody or something says
// otherwise.
#include "ledger/base/crypto.h"
#include "ledger/log/block.h"
#include "ledger/state/execution/decoded_block.h"
#include "node/ledger_thread.h"
#include "node/service/stopped_block.h"
#include "node/setup/setup.h"
#include "node/storage/superblock.h"
#include "tests/node/storage/temporary_directory.h"
#include "tools/cmd/demo/alliance.h"

#include <optional>
#include <vector>

#include <gtest/gtest.h>

namespace tanji::node {
namespace {

constexpr TimeMs demo_begins = 1'790'000'000'000;

// A node with three blocks after genesis. Its leader had executed block 2 when it made block 4.
class FatalBlock : public testing::Test {
protected:
    FatalBlock()
        : alliance_(
              build_demo({.seed = 7, .nodes = 1, .time = demo_begins, .addresses = {"127.0.0.1:1"}})
          ),
          log_(std::move(*LogStore::create(
              {.directory = folder_ / "log",
               .identity = {.ledger = alliance_.genesis.ledger, .node = 1}}
          ))) {
        append(ledger::genesis_block(alliance_.file, demo_begins), 1);
        append(empty_block(2, 1), 2);
        append(empty_block(3, 2), 3);
        append(empty_block(4, 2), 4);
    }

    void append(const Bytes& block, BlockIndex index) {
        last_ = *ledger::decode_header(block.substr(0, ledger::header_bytes));
        hashes_.push_back(ledger::hash_of(last_));
        const StoredBlock stored = {.index = index, .bytes = block};
        ASSERT_TRUE(log_->append({&stored, 1}, HardState{}));
    }
    Bytes empty_block(BlockIndex index, BlockIndex executed) const {
        ledger::BlockHeader header;
        header.kind = ledger::BlockKind::commands;
        header.ledger = alliance_.genesis.ledger;
        header.term = 1;
        header.index = index;
        header.time_ms = demo_begins + static_cast<TimeMs>(index);
        header.membership = 1;
        header.prev_hash = ledger::hash_of(last_);
        header.body_root = ledger::body_root(std::vector<Bytes>());
        header.claim_index = executed;
        return ledger::encode_block(header, {});
    }

    // The process executes this block, and crashes.
    void crash_at(BlockIndex block) {
        CrashMarker note(note_);
        note.begin(block, hashes_.at(block - 1));
        note.give_up();
    }

    // Starts, and lets the thread apply everything.
    void run(bool tries_again = false) {
        std::vector<std::optional<WaitingBlock>> waits;
        LedgerThread::Callbacks heard{
            .applied = [](const auto&, const auto&, auto) {},
            .certified = [](auto) {},
            .snapshot_due = [](auto) {},
            .waits = [&](const auto& waiting) { waits.push_back(waiting); },
        };
        LedgerThread thread(*store_, *log_, {.note = note_}, metrics_, heard);
        stopped_at_start_ = thread.stopped_at();
        thread.apply(4, nullptr);
        if (tries_again) {
            thread.try_again();
        }
        thread.stop();
        waits_ = std::move(waits);
        executed_ = thread.ledger().head().block;
    }

    test::TemporaryDirectory folder_;
    DemoAlliance alliance_;
    std::unique_ptr<LogStore> log_;
    std::unique_ptr<ledger::Store> store_ = ledger::make_memory_store();
    std::string note_ = folder_ / "executing";
    Metrics metrics_{"test", "test"};
    ledger::BlockHeader last_;
    std::vector<Hash> hashes_;
    std::optional<WaitingBlock> stopped_at_start_;
    std::vector<std::optional<WaitingBlock>> waits_;
    BlockIndex executed_ = 0;
};

TEST_F(FatalBlock, IsTheFirstThatIsNotExecuted) {
    crash_at(3);
    crash_at(3);
    run();
    ASSERT_TRUE(stopped_at_start_);
    EXPECT_EQ(stopped_at_start_->block, 3U);
    EXPECT_EQ(executed_, 2U);
    ASSERT_EQ(waits_.size(), 1U);
    EXPECT_EQ(std::get<ExecutionPoint>(waits_[0]->why).hash, hashes_[2]);
}

TEST_F(FatalBlock, IsExecutedWhenTheNodeTriesAgain) {
    crash_at(3);
    crash_at(3);
    run(true);
    EXPECT_EQ(executed_, 4U);
    ASSERT_EQ(waits_.size(), 2U);
    EXPECT_FALSE(waits_[1]) << "the node still calls itself stopped";
    EXPECT_EQ(read_crash_marker(note_)->fatal.block, 0U);
}

// After the block was cut, another leader's block can be in its place.
TEST_F(FatalBlock, DoesNotStopTheNodeOnceAnotherOneIsInItsPlace) {
    hashes_[2] = sha256("the block that was cut");
    crash_at(3);
    crash_at(3);
    run();
    EXPECT_FALSE(stopped_at_start_);
    EXPECT_EQ(executed_, 4U);
}

TEST_F(FatalBlock, IsKnownToBeExecutedElsewhereFromLaterBlocks) {
    EXPECT_TRUE(has_leader_executed(*log_, 2));
    EXPECT_FALSE(has_leader_executed(*log_, 3));
    EXPECT_FALSE(has_leader_executed(*log_, 4));
}

// The node has lost its note, or an earlier release wrote none.
TEST_F(FatalBlock, CountsAsExecutedIfTheNodeHasCosignedIt) {
    const DataDirectory directory = {.path = folder_.path()};
    EXPECT_EQ(noted_in(directory).executed, 0U);
    Superblock superblock;
    superblock.cosigned_block = 3;
    ASSERT_TRUE(SuperblockFile::create(directory.superblock(), superblock));
    EXPECT_EQ(noted_in(directory).executed, 3U);
}

}  // namespace
}  // namespace tanji::node
