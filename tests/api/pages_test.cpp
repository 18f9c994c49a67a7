// The pages for browsers: who gets them, and that a browser runs nothing else.
#include "api/routes/assets.h"
#include "tests/api/desk.h"

#include <regex>

#include <gtest/gtest.h>

namespace tanji::api {
namespace {

class Pages : public ::testing::Test {
protected:
    Response ask(std::string target, std::vector<Field> fields) {
        return desk_.ask({.target = std::move(target), .fields = std::move(fields)});
    }
    Response open_first_page() {
        return ask(
            "/", {{"accept", "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8"}}
        );
    }
    static std::string code(const Response& response) {
        const auto problem = parse_tolerant_json(response.body);
        const auto* named = problem ? problem->find("code") : nullptr;
        return named != nullptr && named->string() != nullptr ? *named->string() : "";
    }

    SmallNode node_;
    Desk desk_{node_};
};

TEST_F(Pages, ABrowserGetsThePageAndEveryFileThatItNames) {
    const Response page = open_first_page();
    ASSERT_EQ(page.status, 200);
    EXPECT_EQ(page.content_type, "text/html; charset=utf-8");
    const std::regex file(R"re((?:src|href)="(pages/[^"]+)")re");
    std::size_t files = 0;
    for (std::sregex_iterator found(page.body.begin(), page.body.end(), file), end; found != end;
         ++found, ++files) {
        const Response named = ask("/" + (*found)[1].str(), {});
        EXPECT_EQ(named.status, 200) << (*found)[1];
        EXPECT_EQ(*named.field("Cache-Control"), "public, max-age=31536000, immutable");
    }
    EXPECT_GE(files, 2U);  // a script and a style
}

// The browser asks for some answers before any script has run.
TEST_F(Pages, WhatIsAskedForEarlyExists) {
    const Response page = open_first_page();
    const std::regex early(R"re(as="fetch" crossorigin="anonymous" href="([^"]+)")re");
    std::size_t asked = 0;
    for (std::sregex_iterator found(page.body.begin(), page.body.end(), early), end; found != end;
         ++found, ++asked) {
        EXPECT_NE(code(ask("/" + (*found)[1].str(), {})), "unknown_endpoint") << (*found)[1];
    }
    EXPECT_GE(asked, 2U);
}

TEST_F(Pages, RunsNoScriptsButItsOwnAndAsksNoOtherHost) {
    const std::string policy = *open_first_page().field("Content-Security-Policy");
    EXPECT_TRUE(policy.starts_with("default-src 'none'; script-src 'self'; ")) << policy;
    EXPECT_FALSE(policy.contains("unsafe"));
    EXPECT_FALSE(policy.contains("http"));
}

TEST_F(Pages, MayCallTheGatewaysOfTheSettings) {
    EXPECT_FALSE(ask("/v1/ledger", {}).body.contains("gateways"));
    desk_.settings().gateways = {{"wallet", "https://gw.example"}, {"verifier", "/verifier"}};
    const std::string policy = *open_first_page().field("Content-Security-Policy");
    EXPECT_TRUE(policy.contains("connect-src 'self' https://gw.example/; ")) << policy;
    const std::string_view named =
        R"("gateways":{"wallet":"https://gw.example","verifier":"/verifier"})";
    EXPECT_TRUE(ask("/v1/ledger", {}).body.contains(named));
}

TEST_F(Pages, RootReplyIsUnchangedForApiClients) {
    for (const std::string_view accept : {"*/*", "application/json", "", "text/html;q=0, */*"}) {
        const Response answer = ask("/", {{"accept", std::string(accept)}});
        EXPECT_EQ(answer.status, 404) << accept;
        EXPECT_EQ(code(answer), "unknown_endpoint");
    }
    EXPECT_EQ(code(ask("/", {})), "unknown_endpoint");
}

TEST_F(Pages, HonorAcceptEncoding) {
    const Response plain = ask("/pages/tanji.html", {});
    const Response small = ask("/pages/tanji.html", {{"accept-encoding", "br, gzip"}});
    EXPECT_EQ(plain.field("Content-Encoding"), nullptr);
    EXPECT_EQ(*small.field("Content-Encoding"), "gzip");
    EXPECT_TRUE(small.body.starts_with("\x1f\x8b"));
    EXPECT_LT(small.body.size() * 2, plain.body.size());
    const Response unwanted = ask("/pages/tanji.html", {{"accept-encoding", "gzip;q=0"}});
    EXPECT_EQ(unwanted.body, plain.body);
}

TEST_F(Pages, AreNotSentAgainToThoseWhoHaveThem) {
    const std::string tag = *ask("/pages/tanji.html", {}).field("ETag");
    const Response again = ask("/pages/tanji.html", {{"if-none-match", tag}});
    EXPECT_EQ(again.status, 304);
    EXPECT_TRUE(again.body.empty());
}

TEST_F(Pages, AFileThatDoesNotExistIsNotFound) {
    EXPECT_EQ(code(ask("/pages/nothing.js", {})), "not_found");
}

}  // namespace
}  // namespace tanji::api
