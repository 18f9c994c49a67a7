// A longer correction period brings batches back into use whose records a node has pruned.
#include "ledger/snapshot/snapshot.h"
#include "ledger/snapshot/stored_records.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/schema.h"
#include "tests/ledger/script.h"

#include <utility>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::ledger {
namespace {

using test::dump;
using test::id_named;
using test::Script;
using test::World;
using testing::IsEmpty;

std::string terms(int correction_days) {
    return fmt::format(
        R"({{"scheme":"sz-ph","title":{{"en":"a","zh":"b"}},"authority":"test","issues":"credits",)"
        R"("accepts":["verified"],"reserve_ppm":100000,"correction_days":{},"obligation_days":90,)"
        R"("registrar":"registry","recovery_days":10}})",
        correction_days
    );
}

// A second node of the same ledger.
class Node {
public:
    explicit Node(const World& world) : world_(world), ledger_(*store_, blocks()) {}

    // Applies the blocks that the world has, up to the first one that needs missing records.
    std::optional<MissingRecords> follow() {
        while (ledger_.head().block < world_.blocks().size()) {
            const Bytes& next = world_.blocks()[ledger_.head().block];
            const auto applied = ledger_.apply(*decode_block(next, world_.ledger_id()));
            if (!applied) {
                return applied.error();
            }
            noticed_.insert(noticed_.end(), applied->missing.begin(), applied->missing.end());
        }
        return std::nullopt;
    }
    // Deletes all blocks but the last `rest`, unless records are missing.
    std::set<CommandPosition> prune(BlockIndex rest = 0) {
        const BlockIndex next = ledger_.head().block + 1 - rest;
        auto missing = retain_records(*store_, blocks(), next, ledger_.head().time);
        first_ = missing.empty() ? next : first_;
        return missing;
    }
    BlockReader blocks() {
        return [this](BlockIndex index) {
            return index < first_ ? std::nullopt : std::optional(world_.blocks().at(index - 1));
        };
    }
    std::optional<SnapshotManifest> snapshot() {
        return write_snapshot(*store_, blocks(), 1, [](ByteView) { return true; });
    }
    Store& store() { return *store_; }
    const Ledger& ledger() const { return ledger_; }
    const std::vector<MissingRecords>& noticed() const { return noticed_; }

private:
    const World& world_;
    std::unique_ptr<Store> store_ = make_memory_store();
    BlockIndex first_ = 1;
    Ledger ledger_;
    std::vector<MissingRecords> noticed_;
};

class MissingRecordsTest : public testing::Test {
protected:
    // B1 is issued, and can be corrected no more when the node deletes its blocks.
    MissingRecordsTest() {
        script_.line("use city.world");
        script_.given("governors as scheme.publish " + terms(0));
        script_.given("szmetro submit B1 ride G1 u1 21414 m, G2 u2 8570 m");
        script_.given("szmetro submit B2 ride G3 u1 8570 m");
        script_.line("later 2 days");
        script_.given("verico attest B1 accept");
        script_.line("later 1 days");
        script_.given("rideco open u7");
        node_.emplace(world());
        EXPECT_FALSE(node_->follow());
        EXPECT_THAT(node_->prune(), IsEmpty());
    }

    World& world() { return script_.world(); }
    CommandPosition place(const char* batch) {
        const auto row = find_batch(world().store(), id_named(batch));
        return {row->block, row->position};
    }
    MissingRecords records_of(const char* batch) {
        return {.batch = id_named(batch), .provider = "szmetro", .place = place(batch)};
    }
    Bytes attachment_of(const char* batch) {
        const auto [block, position] = place(batch);
        return read_stored(*command_in_block(world().blocks()[block - 1], position))->attachment;
    }
    std::vector<MissingRecords> missing_for(
        const std::string& type, const std::string& body, std::vector<std::string> signers
    ) {
        test::Order order;
        order.type = type;
        order.id = id_named(type + body);
        order.signers = std::move(signers);
        order.body = body;
        const auto command = parse_command(world().sign(order), world().ledger_id());
        EXPECT_TRUE(command) << command.error().detail;
        return ledger::missing_for(node_->store(), node_->blocks(), **command, world().now);
    }

    Script script_{2};  // from rules 3 on, a batch keeps the days of its issue
    std::optional<Node> node_;
};

TEST_F(MissingRecordsTest, ABlockThatNeedsThemWaitsAndChangesNothing) {
    script_.given("governors as scheme.publish " + terms(365));
    EXPECT_FALSE(node_->follow());
    EXPECT_THAT(node_->noticed(), testing::ElementsAre(records_of("B1")));
    EXPECT_FALSE(node_->snapshot());
    EXPECT_THAT(node_->prune(), testing::ElementsAre(place("B1")));

    const Hash root = node_->ledger().head().root;
    script_.given("verico revoke B1 false_data");
    script_.given("rideco open u8");
    const auto before = dump(node_->store());
    EXPECT_EQ(node_->follow(), records_of("B1"));
    EXPECT_EQ(node_->follow(), records_of("B1"));
    EXPECT_EQ(dump(node_->store()), before);
    EXPECT_EQ(node_->ledger().head().root, root);

    ASSERT_TRUE(put_records(node_->store(), id_named("B1"), attachment_of("B1")));
    EXPECT_FALSE(node_->follow());
    EXPECT_EQ(node_->ledger().head().root, world().ledger().head().root);
    EXPECT_THAT(node_->prune(), IsEmpty());
}

// The first attempt saw the account that the block opens.
TEST_F(MissingRecordsTest, ABlockThatWaitedHasTheResultOfOneThatDidNot) {
    script_.given("governors as scheme.publish " + terms(365));
    for (const std::string_view line : {
             "block",
             "szmetro submit B3 ride G5 u9 8570 m   record_invalid",
             "rideco open u9                        ok",
             "szmetro submit B4 ride G6 u9 8570 m   ok",
             "verico revoke B1 false_data           ok",
             "end",
         }) {
        script_.line(line);
    }
    EXPECT_EQ(node_->follow(), records_of("B1"));
    ASSERT_TRUE(put_records(node_->store(), id_named("B1"), attachment_of("B1")));
    EXPECT_FALSE(node_->follow());
    EXPECT_EQ(node_->ledger().head().root, world().ledger().head().root);
}

TEST_F(MissingRecordsTest, WithThemTheSnapshotIsThatOfANodeThatNeverPruned) {
    Node complete(world());
    script_.given("governors as scheme.publish " + terms(365));
    EXPECT_FALSE(complete.follow());
    EXPECT_FALSE(node_->follow());
    ASSERT_TRUE(put_records(node_->store(), id_named("B1"), attachment_of("B1")));
    ASSERT_TRUE(node_->snapshot());
    EXPECT_EQ(node_->snapshot(), complete.snapshot());
}

// Another node may still have to execute the revocation, and has nobody else to ask.
TEST_F(MissingRecordsTest, TheyStayAsLongAsTheLastBlockThatNeededThem) {
    script_.given("governors as scheme.publish " + terms(365));
    EXPECT_FALSE(node_->follow());
    ASSERT_TRUE(put_records(node_->store(), id_named("B1"), attachment_of("B1")));
    script_.given("verico revoke B1 false_data");
    script_.given("rideco open u8");
    EXPECT_FALSE(node_->follow());
    const auto has_them = [&] {
        return find_stored_command(node_->store(), node_->blocks(), place("B1")).has_value();
    };
    EXPECT_THAT(node_->prune(2), IsEmpty());
    EXPECT_TRUE(has_them());
    EXPECT_THAT(node_->prune(1), IsEmpty());
    EXPECT_FALSE(has_them());
}

TEST_F(MissingRecordsTest, OtherRecordsAreRefused) {
    const auto put = [&](const char* batch, ByteView records) {
        const auto done = put_records(node_->store(), id_named(batch), records);
        return done ? "ok" : name_of(done.error().code);
    };
    const auto before = dump(node_->store());
    EXPECT_EQ(put("B1", attachment_of("B2")), "digest_mismatch");
    EXPECT_EQ(put("B9", attachment_of("B1")), "batch_unknown");
    EXPECT_EQ(put("B1", "no records"), "command_malformed");
    EXPECT_EQ(dump(node_->store()), before);
    EXPECT_EQ(put("B1", attachment_of("B1")), "ok");
}

TEST(MissingRecordsUnderRules3, ASealedBatchDoesNotTakeThemBack) {
    Script script(3);
    script.line("use city.world");
    script.line("szmetro submit B1 ride G1 u1 9000 m   ok leaf sealed");
    const Bytes records =
        read_stored(*command_in_block(script.world().blocks().back(), 0))->attachment;
    Node node(script.world());
    EXPECT_FALSE(node.follow());
    const auto done = put_records(node.store(), id_named("B1"), records);
    ASSERT_FALSE(done);
    EXPECT_THAT(done.error().detail, testing::HasSubstr("are not needed"));
}

TEST_F(MissingRecordsTest, ADecisionThatNeedsThemIsNoticedBeforeItIsTaken) {
    const std::vector<MissingRecords> b1 = {records_of("B1")};
    EXPECT_EQ(missing_for("scheme.publish", terms(365), {"acme"}), b1);
    EXPECT_THAT(missing_for("scheme.publish", terms(0), {"acme"}), IsEmpty());
    EXPECT_THAT(missing_for("scheme.publish", terms(365), {"u1"}), IsEmpty()) << "not a governor";

    // The votes for it are noticed, too, but not those against it.
    const std::string action = R"({"type":"scheme.publish","v":1,"body":)" + terms(365) + "}";
    const std::string proposal = R"({"action":)" + action + R"(,"expires_at":$ms(7)})";
    script_.given("acme as proposal.open " + proposal + " as P1");
    EXPECT_FALSE(node_->follow());
    const auto vote = [&](bool approves) {
        return missing_for(
            "proposal.vote",
            fmt::format(
                R"({{"proposal":"{}","digest":"{}","approve":{}}})",
                id_named("P1").hex(),
                test::hash_named("any").hex(),
                approves
            ),
            {"mall"}
        );
    };
    EXPECT_EQ(vote(true), b1);
    EXPECT_THAT(vote(false), IsEmpty());

    ASSERT_TRUE(put_records(node_->store(), id_named("B1"), attachment_of("B1")));
    EXPECT_THAT(vote(true), IsEmpty());
}

TEST_F(MissingRecordsTest, ARevocationNeedsThemOnlyWhileItIsPossible) {
    const std::string body = fmt::format(
        R"({{"batch":"{}","records":null,"reason":"other","free":false,"evidence":null}})",
        id_named("B1").hex()
    );
    EXPECT_THAT(missing_for("activity.revoke", body, {"verico"}), IsEmpty()) << "it is too late";
    const TimeMs right_time = std::exchange(world().now, world().now - 2 * ms_per_day);
    EXPECT_THAT(missing_for("activity.revoke", body, {"verico"}), IsEmpty())
        << "also if the node's clock is behind";
    world().now = right_time;
    script_.given("governors as scheme.publish " + terms(365));
    EXPECT_FALSE(node_->follow());
    EXPECT_THAT(
        missing_for("activity.revoke", body, {"verico"}), testing::ElementsAre(records_of("B1"))
    );
}

// Under rules 2 a node drops the records of Z1, in which nothing counts. It has to keep those of
// Z2.
TEST(PrunedBlocks, ANodeHasTheRecordsOfEveryBatchThatCanBeCorrected) {
    Script script(2);
    const auto play = [&](std::initializer_list<std::string_view> lines) {
        for (const std::string_view line : lines) {
            script.line(line);
        }
    };
    play({
        "crowd 3",
        "use city.world",
        "given szmetro submit B1 giant E1 u1 100 g, E2 u2 100 g",
        "given szmetro submit Z1 giant E3 u1 0 g",
        "given verico attest B1 accept",
        "given verico attest Z1 accept",
        R"(given governors as rules.activate {"rules":3,"block":null})",
        R"(given governors as rules.activate {"rules":4,"block":null})",
        "given szmetro submit Z2 giant E4 u1 0 g days",
    });
    const auto accept = [&](const char* batch) {
        return script.given(fmt::format(
            R"j(verico as activity.attest/3 {{"batch":"$id({})","verdict":"accept","except":[],)j"
            R"j("method":"all","draw":null,"level":"limited","statement":"a","report":"$hash(a)"}})j",
            batch
        ));
    };
    accept("Z2");
    Node node(script.world());
    EXPECT_FALSE(node.follow());
    EXPECT_THAT(node.prune(), IsEmpty());

    play({
        "szmetro submit C0 giant E3 u1 10 g replaces Z1   batch_state",
        "szmetro submit C1 giant E1 u1 130 g replaces B1  ok counted 1",
        "szmetro submit C2 giant E4 u1 7 g replaces Z2    ok counted 1",
    });
    EXPECT_FALSE(node.follow());
    EXPECT_THAT(node.prune(), IsEmpty());
    accept("C1");
    accept("C2");
    EXPECT_FALSE(node.follow());
    EXPECT_EQ(node.ledger().head().root, script.world().ledger().head().root);
    play({"see u1 giant 137", "see giant published 200 unpublished 37"});
}

}  // namespace
}  // namespace tanji::ledger
