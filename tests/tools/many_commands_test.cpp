#include "ledger/log/group.h"
#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tools/lib/client/compose.h"

#include <algorithm>
#include <array>

// Many commands at once, at a node that limits their rate.
namespace tanji::tools {
namespace {

constexpr std::string_view line_applied = R"({"status":201,"body":{}})";
constexpr std::string_view line_limited =
    R"({"status":429,"body":{"code":"rate_limited","detail":"try again","retry_after_s":0}})";
constexpr std::string_view line_exists =
    R"({"status":409,"body":{"code":"account_exists","detail":"there is one"}})";

std::string lines_of(const std::vector<std::string_view>& lines) {
    std::string text;
    for (const std::string_view line : lines) {
        text.append(line).append("\n");
    }
    return text;
}

class ManyCommands : public DeskTest {
protected:
    // The answers of the node to one request after the other.
    Caught<std::vector<CommandReply>> send(
        std::vector<std::string> commands, std::vector<FakeReply> replies
    ) {
        std::size_t next = 0;
        const FakeNode node([&](const FakeRequest&) { return replies.at(next++); });
        tool.node = node.url();
        Remote remote(tool);
        auto answers = try_call([&] { return send_many(remote, commands); });
        for (const FakeRequest& request : node.requests()) {
            bodies_.push_back(request.body);
        }
        return answers;
    }

    // Signs the commands a, b and c. Returns what the node was asked.
    std::vector<FakeRequest> sign_and_send(std::uint64_t rules, std::vector<FakeReply> replies) {
        std::size_t next = 0;
        const FakeNode node([&](const FakeRequest&) { return replies.at(next++); });
        tool.node = node.url();
        Remote remote(tool);
        LedgerInfo facts;
        facts.rules = rules;
        const auto answers = sign_and_send_many(remote, facts, unsigned_, custodian_);
        EXPECT_TRUE(answers.at(0).applied() && answers.at(1).applied());
        EXPECT_EQ(answers.at(2).code, "account_exists");
        return node.requests();
    }

    const SigningKey custodian_ = SigningKey::generate();
    const std::vector<ledger::Envelope> unsigned_{
        ledger::sign_command("a", {}), ledger::sign_command("b", {}), ledger::sign_command("c", {})
    };
    std::vector<std::string> bodies_;
};

TEST_F(ManyCommands, WhatTheNodeWantsLaterIsSentAgain) {
    const auto answers = send(
        {"a", "b", "c"},
        {{.status = 200, .body = lines_of({line_applied, line_limited, line_exists})},
         {.status = 429, .body = R"({"code":"rate_limited"})"},
         {.status = 200, .body = lines_of({line_applied})}}
    );
    ASSERT_TRUE(answers) << answers.error().message;
    EXPECT_EQ(bodies_, (std::vector<std::string>{"a\nb\nc\n", "b\n", "b\n"}));
    EXPECT_TRUE((*answers)[0].applied());
    EXPECT_TRUE((*answers)[1].applied());
    EXPECT_EQ((*answers)[2].code, "account_exists");
}

TEST_F(ManyCommands, UnderRules3EachRequestHasOneSignature) {
    const auto requests = sign_and_send(
        3,
        {{.status = 200,
          .body =
              fmt::format(R"({{"answers":[{},{},{}]}})", line_applied, line_limited, line_exists)},
         {.status = 200, .body = fmt::format(R"({{"answers":[{}]}})", line_applied)}}
    );
    ASSERT_EQ(requests.size(), 2U);
    EXPECT_EQ(requests[0].target, "/v1/groups");
    EXPECT_EQ(requests[0].body, to_text(sign_group(unsigned_, std::array{&custodian_})));
    EXPECT_EQ(
        requests[1].body, to_text(ledger::sign_group({unsigned_[1]}, std::array{&custodian_}))
    );
}

TEST_F(ManyCommands, UnderRules2EachCommandHasItsOwn) {
    const auto requests = sign_and_send(
        2, {{.status = 200, .body = lines_of({line_applied, line_applied, line_exists})}}
    );
    ASSERT_EQ(requests.size(), 1U);
    EXPECT_EQ(requests[0].target, "/v1/commands");
    EXPECT_TRUE(requests[0].body.starts_with(
        to_text(ledger::sign_command("a", std::array{&custodian_})) + "\n"
    ));
}

TEST_F(ManyCommands, ARequestHasFiveHundredAtMost) {
    std::vector<std::string_view> many(500, line_applied);
    const auto answers = send(
        std::vector<std::string>(501, "x"),
        {{.status = 200, .body = lines_of(many)}, {.status = 200, .body = lines_of({line_applied})}}
    );
    ASSERT_TRUE(answers) << answers.error().message;
    EXPECT_TRUE(std::ranges::all_of(*answers, &CommandReply::applied));
    EXPECT_EQ(bodies_.back(), "x\n");
}

TEST_F(ManyCommands, AnyOtherRefusalOfARequestEndsIt) {
    const auto answers = send({"a"}, {{.status = 400, .body = R"({"code":"bad_request"})"}});
    ASSERT_FALSE(answers);
    EXPECT_EQ(answers.error().code, "bad_request");
}

TEST_F(ManyCommands, EveryCommandNeedsItsAnswer) {
    const auto answers = send({"a", "b"}, {{.status = 200, .body = lines_of({line_applied})}});
    ASSERT_FALSE(answers);
    EXPECT_EQ(answers.error().cause, Exit::unavailable);
}

}  // namespace
}  // namespace tanji::tools
