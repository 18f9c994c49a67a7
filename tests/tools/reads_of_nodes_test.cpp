// tanji reads asks every node that --node names, and merges what they say.
#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tools/cmd/tanji/reading/reading.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;

class DisclosuresOfNodesTest : public DeskTest {
protected:
    void SetUp() override { tool.token_file = write("token", "tm1.a.b\n"); }

    // The answer of a member's node: somebody has read something at this time.
    static FakeNode::Answer shown_by(const std::string& member, int time) {
        return [member, time](const FakeRequest&) {
            return FakeReply{
                .status = 200,
                .body = fmt::format(
                    R"({{"data":[{{"time":{},"times":1,"member":"verico","task":"verifier",)"
                    R"("what":"records","batch":null,"redemption":null,"token_by":null}}],)"
                    R"("next":null,"node_member":"{}","other_nodes":["ev","metro","wallet"],)"
                    R"("reads_more":false}})",
                    time,
                    member
                )
            };
        };
    }

    const ReadsOptions alice_{.account = std::string(32, 'a')};
};

TEST_F(DisclosuresOfNodesTest, AreMergedWithTheNewestFirst) {
    const FakeNode metro(shown_by("metro", 1'000));
    const FakeNode wallet(shown_by("wallet", 2'000));
    tool.node = metro.url() + "," + wallet.url();
    tool.json = true;
    ASSERT_NO_THROW(show_reads(tool, alice_));
    const std::string said = out.str();
    EXPECT_LT(said.find(R"("node_member":"wallet")"), said.find(R"("node_member":"metro")"))
        << said;
    EXPECT_THAT(err.str(), HasSubstr("Not asked: ev."));
}

TEST_F(DisclosuresOfNodesTest, AreNotCompleteIfANodeIsSilent) {
    const FakeNode metro(shown_by("metro", 1'000));
    const FakeNode silent([](const FakeRequest&) { return FakeReply{.status = 0, .body = {}}; });
    tool.node = metro.url() + "," + silent.url();
    const auto shown = try_call([&] { return show_reads(tool, alice_); });
    ASSERT_FALSE(shown);
    EXPECT_EQ(shown.error().cause, Exit::unavailable);
    EXPECT_THAT(out.str(), HasSubstr("verico"));
}

}  // namespace
}  // namespace tanji::tools
