// --node names several nodes: one of them is asked, and the next one if it fails.
#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/tanji/command_line.h"
#include "tools/lib/client/remote.h"

#include <algorithm>

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

namespace tanji::tools {
namespace {

// A port of this test that refuses connections, because nothing listens there.
class ClosedPort {
public:
    ClosedPort() : socket_(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof address;
        auto* raw = reinterpret_cast<sockaddr*>(&address);
        EXPECT_EQ(bind(socket_, raw, size), 0);
        EXPECT_EQ(getsockname(socket_, raw, &size), 0);
        url_ = fmt::format("http://127.0.0.1:{}", ntohs(address.sin_port));
    }
    ~ClosedPort() { close(socket_); }
    ClosedPort(const ClosedPort&) = delete;
    ClosedPort& operator=(const ClosedPort&) = delete;

    const std::string& url() const { return url_; }

private:
    int socket_;
    std::string url_;
};

FakeReply serves_well(const FakeRequest&) {
    return {.status = 200, .body = "{}"};
}
FakeReply limits_rate(const FakeRequest&) {
    return {.status = 429, .body = R"({"code":"rate_limited"})"};
}
// Says that it is ready, but cannot serve any request.
FakeReply drains(const FakeRequest& request) {
    return {.status = request.target == "/readyz" ? 200 : 503, .body = R"({"code":"draining"})"};
}

class NodesTest : public DeskTest {
protected:
    Caught<Reply> post(const std::string& nodes, std::string_view body = "the same bytes") {
        tool.node = nodes;
        return try_call([&] { return Remote(tool).post("/v1/commands", "application/json", body); }
        );
    }
    static std::size_t count(const FakeNode& node, std::string_view target) {
        return static_cast<std::size_t>(
            std::ranges::count(node.requests(), target, &FakeRequest::target)
        );
    }

    ClosedPort away_;
};

TEST_F(NodesTest, AnotherOneIsAskedWhileTheFirstIsAway) {
    const FakeNode second(serves_well);
    const auto reply = post(fmt::format("{}, {}/", away_.url(), second.url()));
    ASSERT_TRUE(reply) << reply.error().message;
    EXPECT_EQ(reply->status, 200);
    EXPECT_EQ(count(second, "/v1/commands"), 1U);
}

TEST_F(NodesTest, ANodeThatIsNotReadyGetsNoCommand) {
    const FakeNode first([](const FakeRequest&) { return FakeReply{.status = 503, .body = "{}"}; });
    const FakeNode second(serves_well);
    ASSERT_TRUE(post(first.url() + "," + second.url()));
    EXPECT_EQ(count(first, "/v1/commands"), 0U);
}

TEST_F(NodesTest, RateLimitedReadsAreRetried) {
    int requests = 0;
    const FakeNode node([&](const FakeRequest& request) {
        return ++requests % 2 == 1 ? limits_rate(request) : serves_well(request);
    });
    tool.node = node.url();
    EXPECT_EQ(Remote(tool).get("/v1/offers").status, 200);
    EXPECT_EQ(Remote(tool).query("/v1/recompute", "{}", {}).status, 200);
    EXPECT_EQ(node.requests().size(), 4U);
}

TEST_F(NodesTest, RetriesEndAtTheTimeout) {
    const FakeNode node(limits_rate);
    tool.node = node.url();
    tool.timeout_s = 1;
    const auto offers = Remote(tool).try_json("/v1/offers");
    ASSERT_FALSE(offers);
    EXPECT_EQ(offers.error().code, "rate_limited");
    EXPECT_LE(count(node, "/v1/offers"), 6U) << "the request, and five retries a second";
}

TEST_F(NodesTest, ProbesAndWritesReturnARateLimitAtOnce) {
    const FakeNode node(limits_rate);
    EXPECT_EQ(Remote({.nodes = node.url(), .read_retry_s = 0}).get("/v1/ledger").status, 429);
    EXPECT_EQ(unwrap(post(node.url())).status, 429);
    EXPECT_EQ(node.requests().size(), 2U);
}

// A command has an id, so the ledger executes it once even if both nodes have it.
TEST_F(NodesTest, TheNextOneGetsTheSameBytes) {
    const FakeNode first(drains);
    const FakeNode second(serves_well);
    const auto reply = post(first.url() + "," + second.url(), "a signed command");
    ASSERT_TRUE(reply);
    EXPECT_EQ(reply->status, 200);
    for (const FakeNode* node : {&first, &second}) {
        ASSERT_EQ(count(*node, "/v1/commands"), 1U);
        EXPECT_EQ(node->requests().back().body, "a signed command");
    }
}

TEST_F(NodesTest, IfAllFailTheLastReplyCounts) {
    const FakeNode first(drains);
    const auto reply = post(fmt::format("{},{}", first.url(), away_.url()));
    ASSERT_TRUE(reply);
    EXPECT_EQ(reply->status, 503);
    EXPECT_EQ(post(fmt::format("{0},{0}", away_.url())).error().cause, Exit::unavailable);
}

TEST_F(NodesTest, AnAddressThatIsNoUrlIsFoundBeforeItIsNeeded) {
    const FakeNode first(serves_well);
    const auto reply = post(first.url() + ",metro.example:8460");
    ASSERT_FALSE(reply);
    EXPECT_EQ(reply.error().cause, Exit::usage);
    EXPECT_NE(reply.error().message.find("metro.example:8460 is not the URL"), std::string::npos);
    EXPECT_TRUE(first.requests().empty());
}

TEST_F(NodesTest, ASingleNodeIsAskedAtOnce) {
    const FakeNode only(drains);
    const auto reply = post(only.url());
    ASSERT_TRUE(reply);
    EXPECT_EQ(reply->status, 503);
    EXPECT_EQ(only.requests().size(), 1U);
}

TEST_F(NodesTest, TheListShowsWhereTheyAreNow) {
    const FakeNode node([](const FakeRequest& request) {
        EXPECT_EQ(request.target, "/v1/cluster");
        return FakeReply{
            .status = 200,
            .body = R"({"data":[{"node":1,"member":"metro","address":"a.example:8461",)"
                    R"("voter":true,"leader":true,"answers":true},{"node":5,"member":"rail",)"
                    R"("address":"b.example:8461","voter":false,"leader":false,"answers":false}]})"
        };
    });
    tool.node = node.url();
    ASSERT_EQ(CommandLine(tool).run({"node", "list"}), 0);
    EXPECT_EQ(
        out.str(),
        "NODE  MEMBER  ADDRESS         VOTES  ANSWERS\n"
        "1     metro   a.example:8461  yes    yes, leads\n"
        "5     rail    b.example:8461  no     no\n"
    );
}

TEST_F(NodesTest, TheReceiptOfARecordWaitsForTheQuorumOrFails) {
    std::atomic<int> certified = 0;
    std::atomic<int> step = 1;
    const FakeNode node([&](const FakeRequest& request) -> FakeReply {
        if (request.target == "/v1/ledger") {
            return {.body = fmt::format(R"({{"size":3,"certified_size":{}}})", certified += step)};
        }
        return {.body = fmt::format(R"({{"certified":{}}})", certified >= 3)};
    });
    tool.node = node.url();
    const ReceiptOptions options = {
        .id = std::string(32, 'a'), .record = 0, .account = {}, .upgrade = true, .save = {}
    };
    fetch_receipt(tool, options);
    EXPECT_EQ(out.str(), "{\"certified\":true}\n");

    certified = 0;
    step = 0;
    tool.timeout_s = 1;
    const auto fetched = try_call([&] { return fetch_receipt(tool, options); });
    ASSERT_FALSE(fetched);
    EXPECT_EQ(fetched.error().cause, Exit::uncertified);
}

}  // namespace
}  // namespace tanji::tools
