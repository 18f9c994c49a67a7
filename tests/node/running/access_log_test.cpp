// access.log of a running node: who has read what, and what was answered.
#include "api/client/client.h"
#include "ledger/base/json.h"
#include "tests/node/running/node_fixture.h"

#include <sstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>

namespace tanji::node {
namespace {

class AccessLogOfANode : public testing::Test {
protected:
    api::ClientReply read(const std::string& target, const std::string& token) {
        auto client = api::Client::open(
            {.url = fmt::format("http://127.0.0.1:{}", node_.port()),
             .timeout_ms = 30'000,
             .ca_file = {}}
        );
        const auto reply = client->send(
            {.target = target,
             .fields = {{"Authorization", "Bearer " + token}, {"Tanji-Purpose", "support"}},
             .body = {}}
        );
        EXPECT_TRUE(reply) << target;
        return reply.value_or(api::ClientReply{});
    }
    // Its lines so far.
    std::vector<JsonValue> lines() const {
        std::vector<JsonValue> parsed;
        std::istringstream text(test::content_of(node_.file("node/access.log")));
        for (std::string line; std::getline(text, line);) {
            auto value = parse_tolerant_json(line);
            EXPECT_TRUE(value) << line;
            parsed.push_back(value ? std::move(*value) : JsonValue{});
        }
        return parsed;
    }
    static std::string member(const JsonValue& line, std::string_view name) {
        const JsonValue* found = line.find(name);
        return found == nullptr ? "nothing" : to_canonical_text(*found);
    }

    test::RunningNode node_;
};

TEST_F(AccessLogOfANode, SaysWhoReadWhatForWhatAndWhatWasAnswered) {
    const TimeMs before = test::RunningNode::now_ms();
    const api::ClientReply reply = read("/v1/accounts/metro", node_.token());
    ASSERT_EQ(reply.status, 200) << reply.body;
    const auto written = lines();  // before the answer
    ASSERT_EQ(written.size(), 1U);
    const JsonValue& line = written.front();
    EXPECT_GE(std::stoll(member(line, "ts")), before);
    EXPECT_EQ(member(line, "route"), R"("getAccount")");
    EXPECT_EQ(member(line, "method"), R"("GET")");
    EXPECT_EQ(member(line, "status"), "200");
    EXPECT_EQ(member(line, "in"), "0");
    EXPECT_EQ(member(line, "out"), std::to_string(reply.body.size()));
    EXPECT_EQ(member(line, "request"), "\"" + *reply.field("X-Request-Id") + "\"");
    EXPECT_EQ(member(line, "address"), R"("127.0.0.0/24")");
    EXPECT_EQ(member(line, "member"), R"("metro")");
    EXPECT_EQ(member(line, "account"), R"("metro")");
    EXPECT_EQ(member(line, "purpose"), R"("support")");
    EXPECT_EQ(member(line, "caller"), "\"" + node_.token().substr(4, 8) + "\"");
}

// The operator of metro's node can make a token for any member, and use it.
TEST_F(AccessLogOfANode, SaysWhoMadeATokenForAnotherMember) {
    ASSERT_EQ(read("/v1/accounts/metro", node_.token()).status, 200);
    ASSERT_EQ(read("/v1/accounts/shop", node_.other_token()).status, 200);
    const auto written = lines();
    ASSERT_EQ(written.size(), 2U);
    EXPECT_EQ(member(written[0], "member"), R"("metro")");
    EXPECT_EQ(member(written[0], "token_by"), "nothing");
    EXPECT_EQ(member(written[1], "member"), R"("shop")");
    EXPECT_EQ(member(written[1], "token_by"), R"("metro")");
}

TEST_F(AccessLogOfANode, HasNoLineForAReadThatWasNotAllowed) {
    EXPECT_EQ(read("/v1/accounts/metro", node_.other_token()).status, 403);
    EXPECT_TRUE(lines().empty());
}

}  // namespace
}  // namespace tanji::node
