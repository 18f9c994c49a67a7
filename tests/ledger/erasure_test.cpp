// What a person did is gone from the whole store after an erasure, and every proof stays.
#include "ledger/erasure/erasure.h"

#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/points/redemption.h"
#include "ledger/erasure/erased_history.h"
#include "ledger/log/batch.h"
#include "ledger/log/block.h"
#include "ledger/log/entry.h"
#include "ledger/log/merkle.h"
#include "ledger/snapshot/snapshot.h"
#include "ledger/snapshot/stored_records.h"
#include "ledger/state/store/schema.h"
#include "tests/ledger/recomputed_records.h"
#include "tests/ledger/result_texts.h"
#include "tests/ledger/script.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::ledger {
namespace {

using test::dump;
using test::Script;
using test::World;

constexpr TimeMs day = ms_per_day;

BlockReader old_blocks_of(const World& world) {
    return [&world](BlockIndex index) { return std::optional(world.blocks().at(index - 1)); };
}
BlockReader pruned_blocks() {
    return [](BlockIndex) { return std::optional<Bytes>(); };
}

void ask(Script& script, const std::string& account) {
    script.given(
        account + " as account.erase {\"account\":\"$account(" + account +
        ")\",\"instruction\":null}"
    );
}

// u1 and two others ride, buy, retire and are refused something.
void live(Script& script) {
    script.line("use city.world");
    script.given("governors publish programme sz-points");
    script.given("mall offer mall.tea 10 sz-points");
    script.given("szmetro award u1 500 sz-points");
    script.given("u1 reserve 1 mall.tea as R1");
    script.given("mall confirm R1");
    script.given("szmetro submit B1 ride G1 u1 21414 m, G2 u2 8570 m, G3 p1 3210 m");
    script.line("later 2 days");
    script.given("verico attest B1 accept");
    script.given("u1 retire 300 metro");
    script.row("u1 retire 123456 metro");  // refused with what the account has
}

// The kinds of rows that name the account in their keys or values, by the beginning of their keys.
std::set<std::string> rows_about(const Reader& reader, const Account& account) {
    const Bytes raw(account.user().view());
    std::set<std::string> found;
    for (const auto& [key, value] : dump(reader)) {
        const bool is_named = key.contains(account.text()) || value.contains(account.text()) ||
                              key.contains(raw) || value.contains(raw);
        if (is_named) {
            found.insert(
                key.starts_with("7") ? std::string(key.substr(1, key.find('\0') - 1))
                                     : std::string(1, key.front())
            );
        }
    }
    return found;
}

std::vector<Hash> hashes_of(const std::vector<std::string>& entries) {
    std::vector<Hash> hashes;
    for (const std::string& entry : entries) {
        hashes.push_back(entry_hash(entry));
    }
    return hashes;
}

void expect_proofs_hold(const View& view) {
    for (LeafIndex index = 0; index < view.head().size; ++index) {
        const auto leaf = read_leaf(*view.leaf_text(index));
        ASSERT_TRUE(leaf);
        if (const auto& lines = leaf->effects.lines) {
            EXPECT_EQ(tree_root(hashes_of(view.lines(index))), lines->root) << index;
        }
        if (const auto& allocations = leaf->effects.allocations) {
            EXPECT_EQ(tree_root(hashes_of(view.allocations(index))), allocations->root) << index;
        }
    }
}

TEST(Erasure, LeavesNothingThatAPersonDid) {
    Script script(3);
    live(script);
    World& world = script.world();
    const Account account = script.account("u1");
    EXPECT_THAT(rows_about(world.store(), account), ::testing::IsSupersetOf({"y", "L", "x", "t"}));

    ask(script, "u1");
    world.tick();
    // The node's copies of blocks lose the records, too.
    retain_records(world.store(), old_blocks_of(world), world.ledger().head().block + 1, world.now);
    // What stays is the account, its balances, the grams of a batch that can still be revoked, and
    // a purchase that can still be refunded.
    EXPECT_THAT(
        rows_about(world.store(), account),
        ::testing::IsSubsetOf(
            {"0", "A", "H", "K", "N", "R", "T", "a", "q", "u", "w", "z", "erase", "erased"}
        )
    );
    expect_proofs_hold(*world.view());

    world.now += 800 * day;  // after all corrections
    world.tick();            // the points expire, which is newer than the request
    ask(script, "u1");
    world.tick();
    retain_records(world.store(), pruned_blocks(), world.ledger().head().block + 1, world.now);
    EXPECT_THAT(
        rows_about(world.store(), account),
        ::testing::IsSubsetOf({"H", "K", "N", "a", "u", "erase", "erased"})
    );
    EXPECT_EQ(find_erasure(*world.view(), account.text())->rest_at, 0);
    world.expect_replay_is_equal();
}

TEST(Erasure, LeavesTheResultsOfOthersProvable) {
    Script script(3);
    live(script);
    ask(script, "u1");
    script.world().tick();
    const auto view = script.world().view();
    const CommandId id = test::id_named("B1");
    const auto batch = find_batch(*view, id);
    const auto records = view->records(*batch);
    const auto results = result_texts(*view, id);
    ASSERT_TRUE(batch && records);
    EXPECT_TRUE((*records)[0].is_erased());
    EXPECT_EQ((*records)[0].start, 0);
    EXPECT_FALSE((*records)[1].is_erased());
    const auto submitted = read_leaf(*view->leaf_text(batch->leaves.front()));
    EXPECT_EQ(tree_root(hashes_of(results)), submitted->effects.results_root);
    EXPECT_EQ(records_root(*records), find_batch_sample(*view, id)->records_root);
}

TEST(Erasure, IsTheSameInSnapshotsOfNodesWithAndWithoutOldBlocks) {
    Script script(3);
    live(script);
    World& world = script.world();
    ask(script, "u1");
    world.tick();
    const auto write = [&](const BlockReader& blocks) {
        Bytes all;
        const auto manifest = write_snapshot(world.store(), blocks, 1, [&](ByteView chunk) {
            all += chunk;
            return true;
        });
        EXPECT_TRUE(manifest);
        return all;
    };
    const Bytes with_blocks = write(old_blocks_of(world));
    retain_records(world.store(), old_blocks_of(world), world.ledger().head().block + 1, world.now);
    EXPECT_EQ(write(pruned_blocks()), with_blocks);
}

// A revocation takes the grams from that account, so a node may need the record back until then.
TEST(Erasure, ArchivedRecordsNameTheAccountOnlyWhileTheyCanBeCorrected) {
    Script script(3);
    live(script);
    World& world = script.world();
    ask(script, "u1");
    world.tick();
    const auto batch = find_batch(*world.view(), test::id_named("B1"));
    const Bytes account(script.account("u1").user().view());
    Bytes saved = *command_in_block(*old_blocks_of(world)(batch->block), batch->position);
    const auto root = [&] {
        return records_root(*read_attachment(read_stored(saved)->attachment));
    };
    const Hash signed_root = root();
    saved = for_archive(world.store(), ErasedPeople(world.store()), saved);
    EXPECT_TRUE(saved.contains(account));
    world.now += 800 * day;
    world.tick();
    saved = for_archive(world.store(), ErasedPeople(world.store()), saved);
    EXPECT_FALSE(saved.contains(account));
    EXPECT_TRUE(saved.contains(script.account("u2").user().view()));
    EXPECT_EQ(root(), signed_root);
}

TEST(Erasure, WantsASnapshotOnEachOfTheNextTwoDays) {
    Script script(3);
    live(script);
    World& world = script.world();
    ask(script, "u1");
    EXPECT_THAT(world.tick().erased.accounts, ::testing::ElementsAre(script.account("u1").text()));
    const BlockIndex erased = world.ledger().head().block;
    EXPECT_EQ(erased_until(*world.view()), erased);
    EXPECT_EQ(erased_until(*world.view(), erased), erased);
    EXPECT_EQ(erased_until(*world.view(), erased - 1), 0);  // the day has more
    std::vector<bool> wanted;
    for (int i = 0; i < 4; ++i) {
        world.now += day;
        wanted.push_back(world.tick().erased.wants_snapshot);
        EXPECT_FALSE(world.tick().erased.wants_snapshot);  // once a day
    }
    EXPECT_THAT(wanted, ::testing::ElementsAre(true, true, false, false));
    EXPECT_TRUE(erased_since(*world.view(), erased));
    EXPECT_FALSE(erased_since(*world.view(), erased + 1));
}

// A batch that waits for its verdict needs its records whole. They go with the verdict.
TEST(Erasure, WaitsForAVerdict) {
    Script script(3);
    live(script);
    script.given("szmetro submit B2 ride G8 u1 21414 m, G9 u2 8570 m");
    ask(script, "u1");
    World& world = script.world();
    world.tick();
    const auto is_erased = [&] {
        const auto view = world.view();
        return view->records(*find_batch(*view, test::id_named("B2")))->front().is_erased();
    };
    EXPECT_FALSE(is_erased());
    script.line("later 2 days");
    script.given("verico attest B2 reject");
    EXPECT_TRUE(is_erased());
    EXPECT_EQ(erased_until(*world.view()), world.ledger().head().block);
    // The event was freed, because the record was still whole.
    script.given("szmetro submit B3 ride G8 u1 21414 m, G9 u2 8570 m");
}

// Whoever has a credential computes again what is left, and believes the hashes of the rest.
TEST(Erasure, LeavesABatchThatAnAuditCanCheck) {
    Script script(3);
    live(script);
    ask(script, "u1");
    World& world = script.world();
    world.tick();
    script.given("payapp submit B2 ride G1 u1 21414 m, G7 u2 8570 m, G8 p1 8570 m");
    script.line("later 2 days");
    script.given("verico attest B2 accept");
    const auto view = world.view();
    test::ViewedBatches batches(*view);
    std::uint64_t recomputed = 0;
    auto leaves = test::leaves_of(*view);
    const auto audited = test::audit_records(leaves, batches, {}, &recomputed);
    EXPECT_TRUE(audited) << audited.error().detail;
    EXPECT_GT(recomputed, 5U);

    // A wrong gram of somebody else is still found.
    for (Leaf& leaf : leaves) {
        if (leaf.effects.batch && leaf.effects.batch->issue) {
            ++leaf.effects.batch->issue->grams;
            break;
        }
    }
    EXPECT_FALSE(test::audit_records(leaves, batches, {}, &recomputed));
    world.expect_audit_agrees();
}

// A node that is behind must not take what others have erased since.
TEST(Erasure, GivesNoErasedRecordsToANodeThatNeedsThem) {
    Script script(3);
    live(script);
    script.given("szmetro submit B2 ride G8 u1 21414 m, G9 u2 8570 m days");
    World& world = script.world();
    const auto behind = make_memory_store();
    Changes rows;
    for (const auto& [key, value] : dump(world.store())) {
        rows.emplace(key, value);
    }
    behind->write(rows);
    ask(script, "u1");
    script.line("later 2 days");
    script.given("verico attest B2 accept");
    const auto view = world.view();
    const auto erased = view->record_bytes(*find_batch(*view, test::id_named("B2")));
    const auto put = put_records(*behind, test::id_named("B2"), *erased);
    ASSERT_FALSE(put);
    EXPECT_EQ(put.error().code, ErrorCode::erased);
    EXPECT_TRUE(put_records(world.store(), test::id_named("B2"), *erased));
}

}  // namespace
}  // namespace tanji::ledger
