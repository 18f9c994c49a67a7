// A ledger that goes on under rules of a later release.
#include "ledger/base/rules.h"
#include "ledger/state/execution/decoded_block.h"
#include "ledger/state/store/schema.h"
#include "node/ledger_thread.h"
#include "node/setup/config.h"
#include "node/setup/setup.h"
#include "tests/node/storage/temporary_directory.h"
#include "tools/cmd/demo/alliance.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace tanji::node {
namespace {

// The next block is not in the log: looking for it would end the process as a failed disk does.
void apply_the_next_block(const std::string& folder) {
    const DemoAlliance alliance =
        build_demo({.seed = 7, .nodes = 1, .time = 1'790'000'000'000, .addresses = {"127.0.0.1:1"}}
        );
    const auto store = ledger::make_memory_store();
    const Bytes genesis = ledger::genesis_block(alliance.file, alliance.genesis.time);
    ledger::Ledger founded(*store, [](BlockIndex) { return std::optional<Bytes>(); });
    EXPECT_TRUE(founded.apply(*ledger::decode_block(genesis, {})));
    auto head = ledger::load<ledger::Head>(*store, ledger::schema::head());
    head->rules = newest_rules + 1;
    store->write({{ledger::schema::head(), encode(*head)}});

    const auto log = LogStore::create(
        {.directory = folder, .identity = {.ledger = alliance.genesis.ledger, .node = 1}}
    );
    Metrics metrics("test", "test");
    LedgerThread thread(*store, **log, {}, metrics, {});
    thread.apply(head->block + 1, nullptr);
    thread.stop();
}

TEST(NewerRulesDeathTest, ANodeStopsBeforeItAppliesABlock) {
    const test::TemporaryDirectory folder;
    EXPECT_EXIT(
        apply_the_next_block(folder / "log"),
        testing::ExitedWithCode(exit_configuration),
        fmt::format("install a release of Tanji that knows rules {}", newest_rules + 1)
    );
}

}  // namespace
}  // namespace tanji::node
