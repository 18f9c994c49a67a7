// The admin listener: status and operator commands.
#include "tests/api/listener.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::api {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class Admin : public testing::Test {
protected:
    Admin() : listener_(node_, Settings{.admin = true}), client_(client_of(listener_.url())) {}

    ClientReply post(std::string_view target, std::string body) {
        auto reply = client_.post(target, "application/json", std::move(body));
        EXPECT_TRUE(reply) << target;
        return reply.value_or(ClientReply{});
    }
    const std::vector<std::string>& acts() const { return listener_.acting.acts; }

    SmallNode node_;
    Listener listener_;
    Client client_;
};

TEST_F(Admin, ATransferHandsLeadershipToTheChosenMember) {
    const ClientReply named = post("/admin/transfer", R"({"to":"mall"})");
    EXPECT_EQ(named.status, 200);
    EXPECT_EQ(named.body, R"({"leader":2,"member":"mall","term":4})");
    EXPECT_EQ(post("/admin/transfer", R"({"to":null})").status, 200);
    EXPECT_THAT(acts(), ElementsAre("transfer mall", "transfer "));
}

TEST_F(Admin, ATransferToAnUnknownMemberNamesIt) {
    const ClientReply reply = post("/admin/transfer", R"({"to":"shop"})");
    EXPECT_EQ(reply.status, 404);
    EXPECT_THAT(reply.body, HasSubstr("shop does not take part"));
}

TEST_F(Admin, DrainAndLogLevelReachTheNode) {
    EXPECT_EQ(post("/admin/drain", "{}").body, R"({"draining":true})");
    EXPECT_EQ(post("/admin/log-level", R"({"level":"debug"})").body, R"({"level":"debug"})");
    EXPECT_THAT(acts(), ElementsAre("drain", "level debug"));
}

// A web page in the operator's browser can send a form to a loopback address, but no JSON.
TEST_F(Admin, AFormFromABrowserDoesNothing) {
    for (const std::string_view type : {"text/plain", "application/x-www-form-urlencoded", ""}) {
        const auto reply = client_.post("/admin/drain", type, "{}");
        ASSERT_TRUE(reply);
        EXPECT_EQ(reply->status, 415) << type;
    }
    EXPECT_EQ(client_.get("/admin/drain")->status, 405);
    EXPECT_THAT(acts(), IsEmpty());
}

// A browser that wants to send JSON to another origin asks first.
TEST_F(Admin, NoOtherOriginIsPermitted) {
    const auto reply = client_.send({
        .method = "OPTIONS",
        .target = "/admin/drain",
        .fields =
            {{"Origin", "https://evil.example"},
             {"Access-Control-Request-Method", "POST"},
             {"Access-Control-Request-Headers", "content-type"}},
        .body = {},
    });
    ASSERT_TRUE(reply);
    EXPECT_EQ(reply->field("access-control-allow-origin"), nullptr);
    EXPECT_EQ(reply->field("access-control-allow-headers"), nullptr);
    const auto sent = client_.send({
        .method = "POST",
        .target = "/admin/drain",
        .fields = {{"Content-Type", "application/json"}, {"Sec-Fetch-Site", "cross-site"}},
        .body = "{}",
    });
    ASSERT_TRUE(sent);
    EXPECT_EQ(sent->status, 403);
    EXPECT_THAT(acts(), IsEmpty());
}

TEST_F(Admin, ABrowserGetsTheOperatorsPageAndAProgramDoesNot) {
    const auto page = client_.send(
        {.method = "GET", .target = "/", .fields = {{"Accept", "text/html"}}, .body = {}}
    );
    ASSERT_TRUE(page);
    EXPECT_EQ(page->status, 200);
    EXPECT_THAT(page->body, HasSubstr("pages/operator-"));
    EXPECT_THAT(*page->field("content-security-policy"), HasSubstr("frame-ancestors 'none'"));
    EXPECT_EQ(client_.get("/")->status, 404);
}

TEST_F(Admin, ThePageHasTheManualOfThisProgram) {
    EXPECT_THAT(client_.get("/manual/operating.md")->body, HasSubstr("# Operating"));
    EXPECT_THAT(client_.get("/manual/storage.md")->body, HasSubstr("## Make room"));
    EXPECT_EQ(client_.get("/manual/api.md")->status, 404);
}

TEST_F(Admin, AnInvalidBodyDoesNothing) {
    for (const std::string_view body :
         {"", "[]", "{", R"({"level":1})", R"({"level":"info","x":1})"}) {
        EXPECT_EQ(post("/admin/log-level", std::string(body)).status, 400) << body;
    }
    EXPECT_EQ(post("/admin/drain", R"({"now":true})").status, 400);
    EXPECT_EQ(post("/admin/transfer", "{}").status, 400);
    EXPECT_THAT(acts(), IsEmpty());
}

TEST_F(Admin, TheStatusShowsTheLagOfEachNode) {
    const auto reply = client_.get("/admin/status");
    ASSERT_TRUE(reply);
    for (const std::string_view part :
         {R"("role":"leader","term":3,"leader":1,"last_index":9)",
          R"("recovering":false,"quarantine":null)",
          R"({"node":2,"member":"mall","voter":true,"leader":false,"connected":false,)",
          R"("match":7,"lag":2,"clock_offset_ms":-12,"cosigned_size":0,"rules_known":null,)"
          R"("why":null})",
          R"("cosigned_size":0,"rules_known":2,"why":null})",
          R"("checks":{"disk":true},"failed":[])",
          R"("erasure":{"until":0,"waits":""})"}) {
        EXPECT_THAT(reply->body, HasSubstr(std::string(part)));
    }
}

TEST_F(Admin, ThePublicListenerHasNoAdminRoutes) {
    const Listener open(node_);
    Client stranger = client_of(open.url());
    for (const std::string_view target :
         {"/admin/drain", "/admin/transfer", "/admin/log-level", "/admin/status"}) {
        EXPECT_EQ(stranger.post(target, "application/json", "{}")->status, 404) << target;
    }
    EXPECT_THAT(open.acting.acts, IsEmpty());
}

TEST_F(Admin, ThePublicClusterListShowsLeaderAndConnections) {
    const Listener open(node_);
    const std::string body = client_of(open.url()).get("/v1/cluster")->body;
    EXPECT_THAT(
        body, HasSubstr(R"({"node":1,"member":"metro","address":"127.0.0.1:8461","voter":true,)")
    );
    EXPECT_THAT(
        body,
        HasSubstr(R"("voter":true,"leader":false,"answers":false,)"
                  R"("applied_index":null,"cosigned_size":0})")
    );
}

}  // namespace
}  // namespace tanji::api
