#include "ledger/base/rules.h"
#include "ledger/snapshot/snapshot.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/schema.h"
#include "tests/ledger/script.h"

#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

// Which version of the rules applies to a block, and how newer versions are refused.
namespace tanji::ledger::test {
namespace {

const std::string what_to_install =
    fmt::format("install a release of Tanji that knows rules {}", newest_rules + 1);

void go_on_under_newer_rules(Script& script) {
    script.line("use city.world");
    World& world = script.world();
    auto head = load<Head>(world.store(), schema::head());
    head->rules = newest_rules + 1;
    world.store().write({{schema::head(), encode(*head)}});
    world.reopen();
}

Changes head_with_rules(const Reader& store, std::uint64_t rules) {
    auto head = load<Head>(store, schema::head());
    head->rules = rules;
    return {{schema::head(), encode(*head)}};
}

CommandRow row_of(Script& script, const RowResult& result) {
    const auto leaf = read_leaf(*script.world().store().get(schema::leaf(result.leaf)));
    return *load<CommandRow>(script.world().store(), schema::command(leaf->id));
}

TEST(RulesVersion, ANewLedgerBeginsWithTheNewestRules) {
    EXPECT_EQ(Genesis().rules, newest_rules);
}

TEST(RulesVersion, EachBlockUsesTheVersionInForceBeforeIt) {
    Script script(1);
    script.line("use city.world");
    script.given("szmetro submit B1 ride G1 u1 8570 m");
    const RowResult before = script.row("payapp submit B2 ride G1 u2 8570 m");
    EXPECT_EQ(before.code, "activity_conflict");
    script.world().store().write(head_with_rules(script.world().store(), 2));
    script.world().reopen();
    const RowResult after = script.row("payapp submit B3 ride G1 u2 8570 m");
    EXPECT_EQ(after.code, before.code);

    const CommandRow old = row_of(script, before);
    EXPECT_FALSE(old.detail.empty());
    EXPECT_TRUE(old.message.empty());
    const CommandRow now = row_of(script, after);
    EXPECT_TRUE(now.detail.empty());
    EXPECT_FALSE(now.message.empty());
    ASSERT_EQ(script.world().refusals().size(), 2U);
    EXPECT_EQ(script.world().refusals()[0], script.world().refusals()[1]);
}

TEST(RulesVersion, TheGovernorsMoveALedgerToRulesTwo) {
    Script script(1);
    script.line("use city.world");
    World& world = script.world();
    const std::string admit = R"(governors as member.suspend {"member":"mall","reason":"x"})";
    EXPECT_EQ(script.row(admit).code, "command_type_unknown");  // rules 1 do not know it
    const std::uint64_t block = world.ledger().head().block + 3;
    const std::string body = fmt::format(R"({{"rules":2,"block":{}}})", block);
    EXPECT_EQ(script.row("u1 as rules.activate " + body).code, "signatures_insufficient");
    EXPECT_EQ(script.row("governors as rules.activate " + body).code, "ok");
    EXPECT_EQ(world.ledger().head().rules, 2U);
    EXPECT_EQ(script.row(admit).code, "ok");
    EXPECT_EQ(keys_of(world.store(), "mall").size(), 1U);
    world.expect_replay_is_equal();
    world.expect_audit_agrees();
}

// A redemption that began under rules 1 ends under rules 2, whose public leaves say less.
TEST(RulesVersion, AnAuditFollowsSalesOverTheStep) {
    Script script(1);
    for (const char* line : {
             "use city.world",
             "given governors publish programme plain-points",
             "given rideco award u1 100 plain-points",
             "given mall offer mall.tea 10 plain-points stock=5",
             "given u1 reserve 1 mall.tea as T1",
             "given u1 reserve 1 mall.tea as T2",
             "given mall confirm T1",
             "given governors as rules.activate {\"rules\":2,\"block\":null}",
             "given u1 reserve 1 mall.tea as T3",
             "given mall confirm T2",
             "given mall refund T1 10 return",
             "given mall release T3",
         }) {
        script.line(line);
    }
    script.world().expect_audit_agrees();
}

TEST(RulesVersion, TheStepWaitsForTheChosenBlock) {
    Script script(1);
    script.line("use city.world");
    World& world = script.world();
    const std::uint64_t next = world.ledger().head().block + 1;
    const auto activate = [&](std::uint64_t block) {
        return script
            .row(fmt::format(R"(governors as rules.activate {{"rules":2,"block":{}}})", block))
            .code;
    };
    EXPECT_EQ(activate(next), "time_invalid");
    EXPECT_EQ(activate(next + 9), "ok");
    EXPECT_EQ(activate(next + 5), "ok");  // a later decision counts
    while (world.ledger().head().block < next + 4) {
        EXPECT_EQ(world.ledger().head().rules, 1U);
        world.tick();
    }
    EXPECT_EQ(world.ledger().head().rules, 2U);
}

// An envelope holds 16 signatures, so the governors of a large alliance send several.
TEST(RulesVersion, TheVotesOfSeveralCommandsAddUp) {
    Script script(1);
    std::vector<std::string> members;
    for (int number = 10; number < 40; ++number) {
        members.push_back(fmt::format("gov{}", number));
        script.line("member " + members.back());
    }
    World& world = script.world();
    const auto vote = [&](std::size_t first, std::size_t count, std::string_view block) {
        const std::vector<std::string> signers(
            members.begin() + static_cast<std::ptrdiff_t>(first),
            members.begin() + static_cast<std::ptrdiff_t>(first + count)
        );
        return script
            .row(fmt::format(
                R"({} as rules.activate {{"rules":2,"block":{}}} signed by {})",
                signers.front(),
                block,
                fmt::join(signers, "+")
            ))
            .code;
    };
    const auto votes = [&] { return find_activation_votes(world.store(), world.now).votes.size(); };
    EXPECT_EQ(vote(0, 10, "null"), "ok");
    EXPECT_EQ(vote(0, 10, "null"), "ok");  // the same governors again
    EXPECT_EQ(vote(10, 9, "null"), "ok");
    EXPECT_EQ(vote(20, 10, "900"), "ok");  // these want another block
    EXPECT_EQ(votes(), 29U);
    EXPECT_EQ(world.ledger().head().rules, 1U);
    EXPECT_EQ(vote(20, 1, "null"), "ok");  // the twentieth of thirty
    EXPECT_EQ(world.ledger().head().rules, 2U);
    EXPECT_EQ(votes(), 0U);
    world.expect_replay_is_equal();
    world.expect_audit_agrees();
}

TEST(RulesVersion, AVoteForNewerRulesCountsForThirtyDays) {
    Script script(1);
    script.line("member ann");
    script.line("member bob");
    const std::string body = R"( as rules.activate {"rules":2,"block":null})";
    script.given("ann" + body);
    script.line("later 31 days");
    script.given("bob" + body);
    EXPECT_EQ(script.world().ledger().head().rules, 1U);
    script.given("ann" + body);
    EXPECT_EQ(script.world().ledger().head().rules, 2U);
}

std::string with_version(std::string payload, std::string_view version) {
    const std::string old = "\"v\":1";
    return payload.replace(payload.find(old), old.size(), "\"v\":" + std::string(version));
}

// The refusal must be exactly that of the first release.
TEST(RulesVersion, VersionOneRefusesASecondVersionOfABody) {
    Script script(1);
    script.line("use city.world");
    World& world = script.world();
    const std::string payload = world
                                    .sign(
                                        {.type = "offer.close",
                                         .body = R"({"offer":"shop.latte"})",
                                         .signers = {"shop"},
                                         .id = id_named("close"),
                                         .not_after = 0,
                                         .records = {}}
                                    )
                                    .envelope.payload;
    for (const std::string_view version : {"0", "2", "3"}) {
        const auto refused = read_command(with_version(payload, version), 1);
        ASSERT_FALSE(refused);
        EXPECT_EQ(refused.error().code, ErrorCode::command_malformed);
        EXPECT_EQ(refused.error().pointer, "/v");
        EXPECT_EQ(refused.error().detail, fmt::format("v is {}, not within 1..1", version));
    }
    EXPECT_EQ(read_command(with_version(payload, "2"), 2)->version, 2U);
    EXPECT_FALSE(read_command(with_version(payload, "3"), 2));
}

// No command has a second version of its body yet. Rules 2 refuse it with the same message.
TEST(RulesVersion, RefusesAVersionThatTheCommandDoesNotHave) {
    Script script;
    script.line("use city.world");
    World& world = script.world();
    StoredCommand command = world.sign(
        {.type = "offer.close",
         .body = R"({"offer":"shop.latte"})",
         .signers = {"shop"},
         .id = id_named("close"),
         .not_after = 0,
         .records = {}}
    );
    EXPECT_TRUE(parse_command(command, world.ledger_id()));
    command.envelope.payload = with_version(command.envelope.payload, "2");
    const auto refused = parse_command(command, world.ledger_id());
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, ErrorCode::command_malformed);
    EXPECT_EQ(refused.error().pointer, "/v");
    EXPECT_EQ(refused.error().detail, "v is 2, not within 1..1");
}

TEST(RulesVersion, AnUnknownVersionSaysWhatToInstall) {
    EXPECT_TRUE(check_known(1));
    EXPECT_TRUE(check_known(newest_rules));
    EXPECT_FALSE(check_known(0));
    const auto refused = check_known(newest_rules + 1);
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().reason, rules_unknown);
    EXPECT_THAT(refused.error().detail, testing::HasSubstr(what_to_install));
}

TEST(RulesVersion, AnUnknownVersionInGenesisSaysWhatToInstall) {
    Genesis genesis = empty_genesis(1'772'409'600'000);
    genesis.rules = newest_rules + 1;
    const auto refused = read_genesis(genesis_text(genesis));
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().pointer, "/rules");
    EXPECT_THAT(refused.error().detail, testing::HasSubstr(what_to_install));
}

TEST(RulesVersion, RefusesASnapshotWithAnUnknownVersion) {
    Script script;
    go_on_under_newer_rules(script);
    std::vector<Bytes> chunks;
    const auto manifest = write_snapshot(
        script.world().store(),
        [&](BlockIndex index) { return std::optional(script.world().blocks().at(index - 1)); },
        1,
        [&](ByteView chunk) {
            chunks.emplace_back(chunk);
            return true;
        }
    );
    ASSERT_TRUE(manifest);
    const auto store = make_memory_store();
    SnapshotLoader loader(*store);
    for (const Bytes& chunk : chunks) {
        ASSERT_TRUE(loader.take(chunk));
    }
    const auto refused = loader.finish(*manifest);
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().reason, rules_unknown);
}

TEST(RulesVersionDeathTest, NoBlockIsAppliedUnderAnUnknownVersion) {
    Script script;
    go_on_under_newer_rules(script);
    EXPECT_DEATH(script.world().tick(), "check_known");
}

}  // namespace
}  // namespace tanji::ledger::test
