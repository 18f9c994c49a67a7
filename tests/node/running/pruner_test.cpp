// The order of a pruning pass, on a real store. The stories `erasure` and `records` prune batches.

#include "node/pruner.h"

#include "ledger/log/block.h"
#include "ledger/state/rocks/rocks_store.h"
#include "ledger/state/store/horizon_row.h"
#include "ledger/state/store/schema.h"
#include "tests/node/snapshot/alliance_fixture.h"
#include "tests/node/storage/temporary_directory.h"
#include "tests/support/soon.h"
#include "tools/cmd/demo/alliance.h"

#include <atomic>
#include <future>
#include <memory>

#include <gtest/gtest.h>

namespace tanji::node {
namespace {

// The store has the copy of a batch that is no longer needed.
class PruningPass : public testing::Test {
protected:
    PruningPass() {
        constexpr TimeMs founded = 1'790'000'000'000;
        const DemoAlliance demo =
            build_demo({.seed = 7, .nodes = 1, .time = founded, .addresses = {"127.0.0.1:1"}});
        const Bytes genesis = ledger::genesis_block(demo.file, founded);
        const StoredBlock block = {.index = 1, .bytes = genesis};
        EXPECT_TRUE(log_->append({&block, 1}, HardState{}));
        store_->write({{obsolete_, "records"}});
        store_->flush();
        ledger_ = std::make_unique<LedgerThread>(
            *store_, *log_, LedgerThread::Options{}, metrics_, LedgerThread::Callbacks{}
        );
        pruner_ = std::make_unique<Pruner>(Pruner::Dependencies{
            .store = *store_,
            .blocks = [this](BlockIndex block
                      ) { return block == 1 ? block_reader(*log_)(1) : later_block_; },
            .ledger = *ledger_,
            .pass_started = [this](BlockIndex) { ++passes_; },
            .note_missing = [](const auto&, BlockIndex) {},
            .after_snapshots = [this](const Pruner::Done& done) { snapshot_.set_value(done); },
            .delete_blocks = [this](BlockIndex) { ++deletions_; },
        });
    }

    test::TemporaryDirectory folder_;
    std::optional<Bytes> later_block_;
    Bytes obsolete_ = ledger::schema::retained_command(1, 0);
    std::unique_ptr<LogStore> log_ = LogStore::create({.directory = folder_ / "log"}).value();
    std::unique_ptr<ledger::Store> store_ =
        ledger::open_rocks_store(folder_ / "ledger", {}).value();
    Metrics metrics_ = Metrics("0", "0");
    std::atomic<int> passes_ = 0;
    std::atomic<int> deletions_ = 0;
    std::promise<Pruner::Done> snapshot_;
    std::future<Pruner::Done> awaited_snapshot_ = snapshot_.get_future();
    std::unique_ptr<LedgerThread> ledger_;
    std::unique_ptr<Pruner> pruner_;
};

TEST_F(PruningPass, DeletesBlocksAfterTheFlushAndThePendingSnapshots) {
    pruner_->prune(1);
    const Pruner::Done end_snapshot = awaited_snapshot_.get();
    EXPECT_FALSE(ledger::open_live_store(folder_ / "ledger").value()->get(obsolete_));
    EXPECT_EQ(deletions_, 0);
    end_snapshot();
    EXPECT_TRUE(tests::holds_soon([&] { return deletions_ == 1; }));
}

TEST_F(PruningPass, KeepsHandoverCertificatesBehindTheHorizon) {
    test::ChangingAlliance city;
    const auto certify = [&] {
        Bytes key = ledger::schema::certificate(city.view()->head().size);
        store_->write({{key, city.certificate()}});
        return key;
    };
    const Bytes ordinary = certify();
    city.replace(4);
    const Bytes handover = certify();
    const Bytes genesis = ledger::schema::genesis();
    for (const ByteView table :
         {ByteView(genesis), ledger::schema::all_nodes, ledger::schema::all_memberships}) {
        city.store().scan(table, ledger::schema::end_of(table), [&](ByteView key, ByteView row) {
            store_->write({{Bytes(key), Bytes(row)}});
            return true;
        });
    }
    store_->write({{ledger::schema::horizon(), encode(ledger::Horizon{.cursor = 100})}});
    ledger::BlockHeader header = ledger::decode_header(city.offer().header).value();
    header.claim_size = 100;
    later_block_ = encode_header(header);

    pruner_->prune(2);
    awaited_snapshot_.wait();
    EXPECT_FALSE(store_->get(ordinary));
    EXPECT_TRUE(store_->get(handover));
}

TEST_F(PruningPass, RunsOnceForRepeatedRequests) {
    pruner_->prune(1);
    const Pruner::Done end_snapshot = awaited_snapshot_.get();
    for (int i = 0; i < 17; ++i) {
        pruner_->prune(1);
    }
    end_snapshot();
    EXPECT_TRUE(tests::holds_soon([&] { return deletions_ == 2; }));
    pruner_->stop();
    EXPECT_EQ(passes_, 1);
}

TEST_F(PruningPass, StopsWhileTheLedgerHangsAndDeletesNothing) {
    std::promise<void> resumes;
    ledger_->write_then({}, [resumed = resumes.get_future().share()] { resumed.wait(); });
    pruner_->prune(1);
    EXPECT_TRUE(tests::holds_soon([&] { return passes_ == 1; }));
    pruner_->stop();
    resumes.set_value();
    EXPECT_EQ(deletions_, 0);
}

}  // namespace
}  // namespace tanji::node
