#include "node/setup/tokens.h"

#include "api/client/client.h"
#include "api/server/credentials.h"
#include "node/setup/member_file.h"
#include "tests/node/running/node_fixture.h"
#include "tools/cmd/tanjid/admin_commands.h"

#include <algorithm>
#include <filesystem>
#include <thread>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

namespace tanji::node {
namespace {

using test::content_of;
using test::put_content;
using test::RunningNode;
using test::TemporaryDirectory;
using testing::HasSubstr;

constexpr TimeMs next_year = 1'830'000'000'000;

std::string id_of(const std::string& token) {
    return token.substr(4, 8);  // tm1.<id>.<secret>
}

TEST(Tokens, AnUnknownScopeIsRefused) {
    const TemporaryDirectory folder;
    const std::string file = folder / "tokens";
    const auto write = add_token(file, "metro", {"read", "write"}, next_year);
    ASSERT_FALSE(write);
    EXPECT_EQ(
        write.error().detail, "there is no scope write; the scopes are: read, stream, report, money"
    );
    EXPECT_FALSE(std::filesystem::exists(file));
}

TEST(Tokens, RepeatedScopesAreMerged) {
    const TemporaryDirectory folder;
    const std::string file = folder / "tokens";
    ASSERT_TRUE(add_token(file, "metro", {"read", "read", "read"}, next_year));
    const auto tokens = read_tokens(file);
    ASSERT_TRUE(tokens) << tokens.error().detail;
    EXPECT_EQ(tokens->front().scopes, std::vector<std::string>{"read"});
}

TEST(Tokens, TheFileKeepsItsModeAndOwner) {
    const TemporaryDirectory folder;
    const std::string file = folder / "tokens";
    ASSERT_TRUE(add_token(file, "metro", {"read"}, next_year));
    ASSERT_EQ(::chmod(file.c_str(), 0640), 0);
    const bool root = ::geteuid() == 0;
    if (root) {
        ASSERT_EQ(::chown(file.c_str(), 4711, 4712), 0);
    }
    ASSERT_TRUE(add_token(file, "metro", {"read"}, next_year));
    struct stat found{};
    ASSERT_EQ(::stat(file.c_str(), &found), 0);
    EXPECT_EQ(found.st_mode & 0777U, 0640U);
    EXPECT_EQ(found.st_uid, root ? 4711 : ::geteuid());
    if (root) {
        EXPECT_EQ(found.st_gid, 4712U);
    }
}

// Cases: a token file that `tanjid token` of root made before, and a new one.
TEST(Tokens, TokensMadeByRootStayReadableForTheNode) {
    if (::geteuid() != 0) {
        GTEST_SKIP() << "only root can give files away";
    }
    const TemporaryDirectory folder;
    const std::string file = folder / "tokens";
    ASSERT_EQ(::chown(folder.path().c_str(), 4711, 4712), 0);
    const auto owner = [&file] {
        struct stat found{};
        EXPECT_EQ(::stat(file.c_str(), &found), 0);
        return found.st_uid;
    };
    ASSERT_TRUE(add_token(file, "metro", {"read"}, next_year));
    EXPECT_EQ(owner(), 4711U);
    ASSERT_EQ(::chown(file.c_str(), 0, 0), 0);
    ASSERT_TRUE(add_token(file, "metro", {"read"}, next_year));
    EXPECT_EQ(owner(), 4711U);
}

TEST(Tokens, ConcurrentCommandsLoseNoToken) {
    const TemporaryDirectory folder;
    const std::string file = folder / "tokens";
    {
        std::vector<std::jthread> makers;
        for (int i = 0; i < 8; ++i) {
            makers.emplace_back([&] {
                for (int k = 0; k < 5; ++k) {
                    EXPECT_TRUE(add_token(file, "metro", {"read"}, next_year));
                }
            });
        }
    }
    EXPECT_EQ(read_tokens(file)->size(), 40U);
}

TEST(TokenFile, IsReadAgainAfterAChangeAndKeepsOldTokensIfUnreadable) {
    const TemporaryDirectory folder;
    const std::string file = folder / "tokens";
    std::vector<std::string> complaints;
    TokenFile tokens(file, [&](const std::string& why) { complaints.push_back(why); });
    EXPECT_TRUE(tokens.now().empty());
    const std::string first = add_token(file, "metro", {"read"}, next_year).value();
    EXPECT_EQ(tokens.now().size(), 1U);
    ASSERT_TRUE(revoke_token(file, id_of(first)));
    EXPECT_TRUE(tokens.now().empty());
    ASSERT_TRUE(add_token(file, "ev", {"read"}, next_year));
    ASSERT_EQ(tokens.now().size(), 1U);
    put_content(file, "no tokens\n");
    EXPECT_EQ(tokens.now().size(), 1U);
    EXPECT_EQ(tokens.now().size(), 1U);
    EXPECT_EQ(complaints.size(), 1U) << "told once for each change";
}

// `tanjid token` beside a running node.
class TokenCommands : public testing::Test {
protected:
    int status_with(const std::string& token) {
        auto client = api::Client::open(
            {.url = fmt::format("http://127.0.0.1:{}", node_.port()),
             .timeout_ms = 10'000,
             .ca_file = {}}
        );
        EXPECT_TRUE(client);
        const auto reply = client->send(
            {.target = "/v1/accounts/metro",
             .fields = {{"Authorization", "Bearer " + token}},
             .body = {}}
        );
        EXPECT_TRUE(reply);
        return reply ? reply->status : 0;
    }
    TokenOptions options() const {
        TokenOptions options;
        options.data_dir = node_.file("node");
        options.member = "metro";
        return options;
    }

    std::string printed(int (*run)(const TokenOptions&), const TokenOptions& with, int expected) {
        testing::internal::CaptureStdout();
        testing::internal::CaptureStderr();
        EXPECT_EQ(run(with), expected);
        refused_ = testing::internal::GetCapturedStderr();
        return testing::internal::GetCapturedStdout();
    }

    RunningNode node_;
    std::string refused_;
};

TEST_F(TokenCommands, TakeEffectAtOnce) {
    std::string token = printed(run_token_add, options(), 0);
    token.pop_back();
    EXPECT_EQ(status_with(token), 200);
    TokenOptions revoked = options();
    revoked.id = id_of(token);
    EXPECT_EQ(
        printed(run_token_revoke, revoked, 0),
        "revoked " + revoked.id + " of metro (read): a running node refuses it from now on\n"
    );
    EXPECT_EQ(status_with(token), 401);
    EXPECT_EQ(status_with(node_.token()), 200);
}

TEST_F(TokenCommands, RefuseInvalidArguments) {
    TokenOptions nobody = options();
    nobody.member = "nobody";
    printed(run_token_add, nobody, 1);
    EXPECT_THAT(refused_, HasSubstr("there is no member nobody; the members are: ev, metro, "));
    TokenOptions elsewhere = options();
    elsewhere.data_dir = node_.file("nothing");
    for (auto* run : {run_token_add, run_token_list, run_token_revoke}) {
        printed(run, elsewhere, 1);
        EXPECT_THAT(refused_, HasSubstr("nothing is not the data directory of a node"));
    }
    EXPECT_FALSE(std::filesystem::exists(elsewhere.data_dir));
}

TEST_F(TokenCommands, ListSaysUntilWhen) {
    const std::string file = options().file();
    ASSERT_TRUE(write_tokens(file, {}));
    const std::string token = add_token(file, "ev", {"read", "stream"}, 4'000'000'000'000).value();
    const std::string old = add_token(file, "metro", {"read"}, 1'700'000'000'000).value();
    EXPECT_EQ(
        printed(run_token_list, options(), 0),
        id_of(token) + "  ev  read,stream  until 2096-10-02 07:06 UTC\n" + id_of(old) +
            "  metro  read  until 2023-11-14 22:13 UTC  expired\n"
    );
}

}  // namespace
}  // namespace tanji::node
