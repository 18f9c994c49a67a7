#include "ledger/declarations/kind.h"
#include "ledger/snapshot/snapshot.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/verify/audit/replay.h"
#include "ledger/verify/receipt/compact.h"
#include "tests/ledger/script.h"

#include <random>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::ledger::test {
namespace {

class Declarations : public testing::Test {
protected:
    Declarations() {
        script_.line("use city.world");
        body_.account = *Account::parse("mall");
        body_.kind = "epd";
        body_.subject = "beam";
        body_.title = "Steel";
    }

    Order order(std::vector<std::string> signers) {
        JsonWriter out;
        body_.write_members(out.open_object());
        Order made;
        made.type = declaration_type;
        made.body = out.name("instruction").null().close_object().take();
        made.signers = std::move(signers);
        made.id = id_named(fmt::format("declaration {}", ++orders_));
        return made;
    }
    Leaf file(std::vector<std::string> signers) {
        return script_.world().seal(order(std::move(signers))).leaf.value();
    }

    Script script_{4};
    DeclarationFile body_;
    int orders_ = 0;
};

TEST_F(Declarations, OlderRulesDoNotKnowTheType) {
    World& world = script_.world();
    for (std::uint64_t rules = 1; rules <= 3; ++rules) {
        const auto parsed = parse_command(world.sign(order({"mall"})), world.ledger_id(), rules);
        ASSERT_FALSE(parsed);
        EXPECT_EQ(parsed.error().code, ErrorCode::command_type_unknown);
    }
}

TEST_F(Declarations, BothDaysOfThePeriodAreValid) {
    body_.from = civil_from_day(10);
    body_.until = civil_from_day(12);
    const Declaration row = declaration_row(body_, {}, 0);
    EXPECT_EQ(row.state_on(9), "pending");
    EXPECT_EQ(row.state_on(10), "valid");
    EXPECT_EQ(row.state_on(12), "valid");
    EXPECT_EQ(row.state_on(13), "expired");
}

TEST_F(Declarations, TheAuditFindsAnAppliedLeafWithARoleThatTheSignerLacked) {
    body_.signers = {{"acme", Role::verifier}};
    Leaf forged = file({"mall", "acme"});
    forged.applied = true;
    forged.code.reset();
    const auto view = script_.world().view();
    Replay replay(view->genesis());
    for (LeafIndex index = 0; index + 1 < view->head().size; ++index) {
        ASSERT_TRUE(replay.feed(*read_leaf(*view->leaf_text(index))));
    }
    const Status fed = replay.feed(forged);
    ASSERT_FALSE(fed);
    EXPECT_THAT(fed.error().detail, testing::HasSubstr("acme is not verifier"));
}

TEST_F(Declarations, OnlyTheRegistrarOfItsSchemeClosesAnObjectionAlsoAfterASnapshot) {
    World& world = script_.world();
    script_.given(R"(governors as role.grant {"member":"acme","role":"registrar","scope":["ant"],)"
                  R"("rank":null,"until":null})");
    script_.given("szmetro submit B1 ride G1 u1 8570 m");
    body_.kind = "objection";
    body_.about = world.view()->head().size - 1;
    body_.replaces = file({"mall"}).id;

    const BlockReader blocks = [&](BlockIndex index) {
        return std::optional(world.blocks().at(index - 1));
    };
    const auto store = make_memory_store();
    SnapshotLoader loader(*store);
    const auto manifest = write_snapshot(world.store(), blocks, 1, [&](ByteView chunk) {
        return loader.take(chunk).has_value();
    });
    ASSERT_TRUE(manifest && loader.finish(*manifest));

    body_.kind = "answer";
    body_.about.reset();
    body_.account = *Account::parse("acme");
    body_.signers = {{"acme", Role::registrar}};
    EXPECT_EQ(file({"acme"}).code, "role_missing");
    body_.signers.push_back({"registry", Role::registrar});
    const CommandId answer = file({"acme", "registry"}).id;
    world.expect_audit_agrees();

    Ledger joined(*store, blocks);
    while (joined.head().block < world.blocks().size()) {
        ASSERT_TRUE(
            joined.apply(*decode_block(world.blocks()[joined.head().block], world.ledger_id()))
        );
    }
    EXPECT_EQ(joined.head().root, world.ledger().head().root);
    EXPECT_EQ(find_declarations(*store, {.kind = "objection"}).rows.at(0).ended_by, answer);
}

TEST_F(Declarations, BoundedSearchesFindEachMatchOnceNewestFirst) {
    script_.world().thorough = false;
    std::mt19937 random(7);
    std::vector<CommandId> wanted;
    for (int i = 0; i < 40; ++i) {
        body_.kind = random() % 2 == 0 ? "epd" : "epd-2";
        body_.title = random() % 3 == 0 ? "Wood" : "钢 Steel";
        const CommandId id = file({"mall"}).id;
        if (body_.kind == "epd" && body_.title != "Wood") {
            wanted.insert(wanted.begin(), id);
        }
    }
    DeclarationQuery query = {
        .owner = "mall", .kind = "epd", .text = "钢 sT", .limit = 2, .examined_max = 3
    };
    std::vector<CommandId> ids;
    int pages = 0;
    for (std::optional<LeafIndex> next = UINT64_MAX; next; ++pages) {
        query.newest = *next;
        const auto found = find_declarations(*script_.world().view(), query);
        EXPECT_LE(found.rows.size(), 2U);
        std::ranges::transform(found.rows, std::back_inserter(ids), &Declaration::id);
        next = found.next;
    }
    EXPECT_EQ(ids, wanted);
    EXPECT_GE(pages, 14);
    script_.world().expect_audit_agrees();
}

TEST_F(Declarations, FourFiguresAndTwoCosignersFitACodeInALogOfThirtyMillionLeaves) {
    body_.subject = std::string(128, 's');
    body_.title = std::string(128, 't');
    body_.digest = hash_named("file");
    body_.media_type = "application/json";
    body_.until = Date();
    for (const char* name : {"product", "transport", "use-phase", "end-of-life"}) {
        body_.figures.push_back({name, "-12345.6789", "kgCO2e"});
    }
    body_.signers = {{"verico", Role::verifier}, {"registry", Role::registrar}};
    CompactCertificate code;
    code.leaf = file({"mall", "verico", "registry"});
    ASSERT_TRUE(code.leaf.applied);
    code.index = code.size = code.leaf.block = 30'000'000;
    code.path.resize(25);
    code.cosignatures = {{1, 1'800'000'000, {}}, {2, 1'800'000'000, {}}, {3, 1'800'000'000, {}}};
    EXPECT_TRUE(to_text(code));
}

TEST(DeclaredDecimal, IsExactAndHasOneSpelling) {
    EXPECT_EQ(canonical_decimal("1.50E+2"), "150");
    EXPECT_EQ(canonical_decimal("-1.08e-06"), "-0.00000108");
    EXPECT_EQ(canonical_decimal("-0.0"), "0");
    EXPECT_EQ(canonical_decimal("+009007199254740993.10"), "9007199254740993.1");
    for (const char* bad : {"", ".", "-", "1,5", "1.2.3", "1e", "1e+-2", "1e40", "NaN", "1 kg"}) {
        EXPECT_FALSE(canonical_decimal(bad)) << bad;
    }
}

TEST(DeclarationKinds, TheFirstPointerThatMatchesCounts) {
    const auto file = *parse_tolerant_json(R"({"n":null,"a/~":[{"v":1},{"v":2.50},{"v":1}]})");
    EXPECT_THAT(texts_at(file, {"/n", "/a~1~0/*/v"}), testing::ElementsAre("1", "2.50"));
    EXPECT_THAT(texts_at(file, {"/a~1~0/1/v", "/a~1~0/0/v"}), testing::ElementsAre("2.50"));
}

}  // namespace
}  // namespace tanji::ledger::test
