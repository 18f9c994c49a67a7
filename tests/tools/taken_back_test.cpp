// What `tanji` says about a batch of which something was taken back.
#include "ledger/base/crypto.h"
#include "ledger/log/leaf.h"
#include "tests/tools/desk_fixture.h"
#include "tests/tools/fake_node.h"
#include "tools/cmd/tanji/activities/activity.h"

#include <map>

namespace tanji::tools {
namespace {

class RevokedBatchTest : public DeskTest {
protected:
    // An entry of the log about the batch. Its command has this body.
    static std::string leaf(std::string_view type, std::string_view body, bool applied = true) {
        const SigningKey key = SigningKey::from_seed(Bytes(32, '\7'));
        ledger::Leaf leaf;
        leaf.time = 1'797'999'504'000;  // noon of 23 December 2026 in China
        leaf.type = type;
        leaf.id = *CommandId::from_hex(std::string(32, '7'));
        leaf.signers = {key.id().hex()};
        leaf.payload = R"({"type":")" + std::string(type) + R"(","v":1,"ledger":")" +
                       std::string(64, 'a') + R"(","id":")" + leaf.id.hex() +
                       R"(","not_after":1,"salt":")" + std::string(32, '5') + R"(","body":)" +
                       std::string(body) + "}";
        leaf.signatures = {key.sign(leaf.payload)};
        leaf.applied = applied;
        if (!applied) {
            leaf.code = "revocation_too_late";
        }
        return to_text(leaf);
    }
    std::string text_of_batch(std::string_view leaves) {
        const FakeNode node([&](const FakeRequest& request) {
            JsonWriter out;
            out.open_object().member("text", entries.at(request.target)).close_object();
            return FakeReply{.body = out.take()};
        });
        tool.node = node.url();
        Remote remote(tool);
        const auto facts = parse_json(R"({"leaves":)" + std::string(leaves) + "}");
        return clawback_text(remote, facts.value());
    }

    std::map<std::string, std::string> entries = {
        {"/v1/leaves/5",
         leaf("activity.revoke", R"({"records":[[3,3],[10,14]],"reason":"false_data"})")},
        {"/v1/leaves/8", leaf("activity.revoke", R"({"records":[[1,1]],"reason":"consent"})", false)
        },
        {"/v1/leaves/9", leaf("activity.revoke", R"({"records":null,"reason":"wrong_method"})")},
    };
};

TEST_F(RevokedBatchTest, PrintsNothingForAnUnrevokedBatch) {
    EXPECT_EQ(text_of_batch("[3,4]"), "");
    EXPECT_EQ(text_of_batch("[3]"), "");
}

TEST_F(RevokedBatchTest, EachCorrectionNamesItsRecordsItsDayAndItsReason) {
    EXPECT_EQ(text_of_batch("[3,4,5]"), "records 3,10-14 on 2026-12-23, false_data");
    EXPECT_EQ(
        text_of_batch("[3,4,5,8,9]"),
        "records 3,10-14 on 2026-12-23, false_data; all that was left on 2026-12-23, wrong_method"
    ) << "the refused one took nothing back";
}

}  // namespace
}  // namespace tanji::tools
