#include "ledger/state/execution/guards.h"

#include "ledger/carbon/parties/member.h"
#include "ledger/governance/new_key.h"
#include "ledger/governance/proposals.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/schema.h"
#include "tests/ledger/script.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

// Nodes keep commands out of blocks that do harm under the rules in force.
namespace tanji::ledger::test {
namespace {

constexpr std::string_view grant_acquirer =
    R"({"member":"one","role":"acquirer","scope":[],"rank":null,"until":null})";

Order order_of(std::string type, std::string_view body, std::vector<std::string> signers) {
    static int orders = 0;
    Order order;
    order.type = std::move(type);
    order.body = body;
    order.signers = std::move(signers);
    order.id = id_named(fmt::format("guarded {}", ++orders));
    return order;
}

// What a node says before it lets the command into a block.
Status at_door(World& world, const Order& order) {
    const auto parsed =
        parse_command(world.sign(order), world.ledger_id(), rules_in_force(world.store()));
    EXPECT_TRUE(parsed);
    return world.ledger().check_guards(**parsed, world.now);
}

// The keys of both governors end after ten days. A venue has a key without an end.
void end_all_governors(Script& script) {
    script.line("member one operator until 10");
    script.line("member two until 10");
    script.given("one open u1 venue");
}

TEST(Guards, OnlyMembersAndVenuesPutPayloadsIntoThePublicLog) {
    Script script(2);
    script.line("member one operator");
    script.given("one open u1");
    script.given("one open hall venue");
    World& world = script.world();
    const auto publish = [&](std::vector<std::string> signers) {
        return at_door(
            world, order_of("factors.publish", R"({"document":"a name"})", std::move(signers))
        );
    };
    const Status refused = publish({"u1"});
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, ErrorCode::signatures_insufficient);
    EXPECT_TRUE(publish({"one"}));
    EXPECT_TRUE(publish({"hall"}));
    EXPECT_TRUE(publish({"u1", "one"}));
    // What a block does stays what it was.
    const Order order = order_of("factors.publish", R"({"document":"a name"})", {"u1"});
    EXPECT_FALSE(world.seal(order).outcome->applied());
}

TEST(Guards, NobodyDecidesForGovernorsWhoseKeysHaveEnded) {
    Script script(2);
    end_all_governors(script);
    World& world = script.world();
    const Order grant = order_of("role.grant", grant_acquirer, {"u1"});
    EXPECT_TRUE(at_door(world, grant)) << "the ledger refuses it and records that";
    script.line("later 10 days");
    const Status refused = at_door(world, order_of("role.grant", grant_acquirer, {"u1"}));
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, ErrorCode::signatures_insufficient);
    EXPECT_EQ(refused.error().detail, "0 of 0 governors signed, 1 are needed");
    // What a block does under rules 2 stays what it was.
    EXPECT_TRUE(world.seal(order_of("role.grant", grant_acquirer, {"u1"})).outcome->applied());
}

TEST(Guards, ADecisionCannotWaitForTheLastKeyToEnd) {
    Script script(2);
    end_all_governors(script);
    World& world = script.world();
    script.line("later 9 days");
    Order grant = order_of("role.grant", grant_acquirer, {"u1"});
    EXPECT_TRUE(at_door(world, grant));
    grant.not_after = world.now + 2 * ms_per_day;
    EXPECT_FALSE(at_door(world, grant));
    grant.signers = {"one", "two"};
    EXPECT_TRUE(at_door(world, grant)) << "governors go on deciding to the end";
}

// At the end of its time the ledger would refuse the grant, but not before.
TEST(Guards, ADecisionThatExpiresWhileItWaitsDoesHarmBefore) {
    Script script(2);
    end_all_governors(script);
    World& world = script.world();
    script.line("later 9 days");
    const auto grant_until = [&](TimeMs until) {
        const std::string body = fmt::format(
            R"({{"member":"one","role":"acquirer","scope":[],"rank":null,"until":{}}})", until
        );
        Order grant = order_of("role.grant", body, {"u1"});
        grant.not_after = world.now + 3 * ms_per_day;
        return grant;
    };
    EXPECT_FALSE(at_door(world, grant_until(world.now + 2 * ms_per_day)));
    script.line("later 1 days");
    EXPECT_FALSE(at_door(world, grant_until(world.now + ms_per_day)));
}

TEST(Guards, AnAcquirerGoesOnManagingItsShopsWithoutGovernors) {
    Script script(2);
    script.line("member one acquirer operator until 10");
    script.line("member two until 10");
    World& world = script.world();
    script.given(R"(one as key.add {"member":"one","key":$key(one/desk command)})");
    script.given(
        R"(one as shop.enrol {"shop":"kiosk","name":{"en":"K","zh":"K"},"region":"440300",)"
        R"("keys":[$key(kiosk/kiosk command)]})"
    );
    script.given(R"(one as member.suspend {"member":"kiosk","reason":"holiday"})");
    script.line("later 10 days");
    const std::string body = R"({"shop":"stall","name":{"en":"S","zh":"S"},"region":"440300",)"
                             R"("keys":[]})";
    EXPECT_TRUE(at_door(world, order_of("shop.enrol", body, {"desk"})));
    const std::string restore = R"({"member":"kiosk"})";
    EXPECT_TRUE(at_door(world, order_of("member.restore", restore, {"desk"})));
}

TEST(Guards, ACommandThatTheLedgerRefusesGetsItsLeaf) {
    Script script(2);
    script.line("use city.world");
    script.given(R"(governors as member.remove {"member":"utility","successor":null,"reason":"x"})"
    );
    World& world = script.world();
    const std::string remove = R"({"member":"late","successor":"utility","reason":"x"})";
    const std::vector<std::string> governors = {
        "acme", "evpower", "fitapp", "mall", "mapapp", "payapp", "registry", "rideco", "szmetro"
    };
    const Order order = order_of("member.remove", remove, governors);
    EXPECT_TRUE(at_door(world, order));
    EXPECT_EQ(world.seal(order).outcome->error->code, ErrorCode::signatures_insufficient);
}

TEST(Guards, ClosedShopsAndTheirHeirsFormNoCircle) {
    Script script(2);
    script.line("use city.world");
    for (const std::string_view row : {
             R"(governors as role.grant {"member":"mall","role":"acquirer","scope":[],"rank":null,"until":null})",
             R"(mall as shop.enrol {"shop":"kiosk","name":{"en":"K","zh":"K"},"region":"440300","keys":[]})",
             R"(mall as member.remove {"member":"kiosk","successor":"evpower","reason":"x"} signed by mall+evpower)",
         }) {
        script.given(row);
    }
    World& world = script.world();
    const std::string remove = R"({"member":"evpower","successor":"kiosk","reason":"x"})";
    const std::vector<std::string> governors = {
        "acme", "evpower", "fitapp", "mall", "mapapp", "payapp", "registry", "rideco", "szmetro"
    };
    const Status refused = at_door(world, order_of("member.remove", remove, governors));
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, ErrorCode::member_in_use);
    EXPECT_EQ(refused.error().reason, "successor");
    EXPECT_THAT(refused.error().detail, testing::HasSubstr("name another successor"));
    EXPECT_TRUE(world.seal(order_of("member.remove", remove, governors)).outcome->applied());
}

// The keys of all others end. So nobody could decide any more after ten days.
TEST(Guards, TheLastGovernorWithoutAnEndStays) {
    Script script(2);
    script.line("member one");
    script.line("member two until 10");
    script.line("member three until 10");
    World& world = script.world();
    const std::string suspend = R"({"member":"one","reason":"x"})";
    const Status refused = at_door(world, order_of("member.suspend", suspend, {"two", "three"}));
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, ErrorCode::last_governor);

    script.given(
        R"(three as proposal.open {"action":{"type":"member.suspend","v":1,"body":{"member":"one","reason":"x"}},"expires_at":$ms(7)} as P1)"
    );
    const auto vote = [&](bool approve) {
        return order_of(
            "proposal.vote",
            fmt::format(
                R"({{"proposal":"{}","digest":"{}","approve":{}}})",
                id_named("P1").hex(),
                find_proposal(world.store(), id_named("P1"))->digest.hex(),
                approve
            ),
            {"two"}
        );
    };
    const Status last_vote = at_door(world, vote(true));
    ASSERT_FALSE(last_vote);
    EXPECT_EQ(last_vote.error().code, ErrorCode::last_governor);
    EXPECT_TRUE(at_door(world, vote(false)));
}

TEST(Guards, AViewSaysHowLongSomebodyGoverns) {
    Script script(2);
    end_all_governors(script);
    World& world = script.world();
    EXPECT_EQ(governed_until(*world.view()), world.view()->genesis().time + 10 * ms_per_day);
    const Order step = order_of("rules.activate", R"({"rules":3,"block":null})", {"one", "two"});
    EXPECT_EQ(at_door(world, step).error().code, ErrorCode::last_governor);
    script.given(R"(one as key.add {"member":"one","key":$key(one/spare governor)})");
    EXPECT_EQ(governed_until(*world.view()), time_never);
    EXPECT_TRUE(at_door(world, step));
}

// They have to add keys without an end in time. Until then they decide as before.
TEST(Guards, GovernorsWhoseKeysAllEndGoOnDeciding) {
    Script script(2);
    end_all_governors(script);
    World& world = script.world();
    const std::string suspend = R"({"member":"one","reason":"x"})";
    EXPECT_TRUE(at_door(world, order_of("member.suspend", suspend, {"one", "two"})));
}

// What the governors need to return: a command key each that has not ended.
std::string return_of_one(Script& script) {
    end_all_governors(script);
    script.given(R"(one as key.add {"member":"one","key":$key(one/desk-1 command)})");
    script.given(R"(two as key.add {"member":"two","key":$key(two/desk-2 command)})");
    script.line("later 11 days");
    const SigningKey key = key_named("one-again");
    const Bytes claim =
        key_proof_bytes(script.world().ledger_id(), "one", member_key_purpose, key.public_key());
    return fmt::format(
        R"({{"member":"one","key":{{"public":"{}","purposes":["governor"],"until":null,)"
        R"("refund_limit":null,"proof":"{}"}}}})",
        to_base64(key.public_key().view()),
        to_base64(key.sign(claim).view())
    );
}

TEST(Guards, ThoseWhoGovernedLastCanReturnTogether) {
    Script script(2);
    const std::string body = return_of_one(script);
    World& world = script.world();
    for (const std::vector<std::string>& too_few :
         {std::vector<std::string>{"u1"}, {"desk-1"}, {"desk-1", "u1"}}) {
        const Status refused = at_door(world, order_of("key.add", body, too_few));
        ASSERT_FALSE(refused);
        EXPECT_EQ(refused.error().code, ErrorCode::signatures_insufficient);
    }
    const Order together = order_of("key.add", body, {"desk-1", "desk-2"});
    ASSERT_TRUE(at_door(world, together));
    EXPECT_TRUE(world.seal(together).outcome->applied());
    EXPECT_EQ(world.view()->governors(), std::vector<std::string>{"one"});
    EXPECT_FALSE(world.seal(order_of("role.grant", grant_acquirer, {"u1"})).outcome->applied());
}

TEST(Guards, NobodyElseReturnsWithThem) {
    Script script(2);
    const std::string body = return_of_one(script);
    World& world = script.world();
    std::string command_key = body;
    command_key.replace(command_key.find("governor"), 8, "command");
    const std::vector<std::string> both = {"desk-1", "desk-2"};
    EXPECT_FALSE(at_door(world, order_of("key.add", command_key, both)));
    EXPECT_FALSE(at_door(world, order_of("role.grant", grant_acquirer, both)));
}

// A leader asks again when the first one has been executed.
TEST(Guards, TwoSuspensionsAreHarmlessOnlyAlone) {
    for (const std::uint64_t rules : {2U, 3U}) {
        Script script(rules);
        script.line("member four until 10");
        script.line("member one");
        script.line("member three until 10");
        script.line("member two");
        World& world = script.world();
        const std::vector<std::string> governors = {"four", "one", "three", "two"};
        const auto suspend = [&](std::string_view member, std::vector<std::string> signers) {
            const std::string body = fmt::format(R"({{"member":"{}","reason":"x"}})", member);
            return order_of("member.suspend", body, std::move(signers));
        };
        const Order first = suspend("one", {"four", "three", "two"});
        const Order second = suspend("two", {"four", "three"});
        ASSERT_TRUE(at_door(world, first));
        ASSERT_TRUE(world.seal(first).outcome->applied());
        if (rules == 2) {
            EXPECT_EQ(at_door(world, second).error().code, ErrorCode::last_governor);
        }
        const auto executed = world.seal(second);
        EXPECT_EQ(executed.outcome->applied(), rules == 2) << "closed rules stay as they are";
    }
}

TEST(Guards, OnlyWhatCanEndTheGovernorsGoesAlone) {
    Script script(2);
    script.line("member one");
    World& world = script.world();
    const auto alone = [&](const Order& order) {
        return is_exclusive(**parse_command(world.sign(order), world.ledger_id()));
    };
    EXPECT_TRUE(alone(order_of("member.suspend", R"({"member":"one","reason":"x"})", {"one"})));
    EXPECT_TRUE(alone(order_of("rules.activate", R"({"rules":3,"block":null})", {"one"})));
    EXPECT_FALSE(alone(order_of("role.grant", grant_acquirer, {"one"})));
    EXPECT_FALSE(alone(order_of("member.restore", R"({"member":"one"})", {"one"})));
}

TEST(Guards, RulesThreeRefuseItThemselves) {
    Script script(3);
    script.line("member one");
    script.line("member two until 10");
    World& world = script.world();
    const std::string suspend = R"({"member":"one","reason":"x"})";
    const Order order = order_of("member.suspend", suspend, {"one", "two"});
    EXPECT_TRUE(at_door(world, order));
    EXPECT_EQ(world.seal(order).outcome->error->code, ErrorCode::last_governor);
}

}  // namespace
}  // namespace tanji::ledger::test
