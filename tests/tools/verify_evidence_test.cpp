#include "ledger/base/json.h"
#include "tests/support/folders.h"
#include "tests/tools/desk_fixture.h"
#include "tools/cmd/tanji/check/check.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;
using testing::Not;

// The golden evidence files are about the sample log. Its policy is in the same folder.
class VerifyEvidenceTest : public DeskTest {
protected:
    VerifyEvidenceTest() {
        tool.policy_file = std::string(tests::data_folder) + "/golden/proof/policy.txt";
    }

    static std::string evidence_file(const std::string& kind) {
        return std::string(tests::data_folder) + "/golden/evidence/" + kind + ".json";
    }
    Caught<void> verify(const std::string& file, bool as_evidence = true) {
        VerifyOptions options;
        options.files = {file};
        if (as_evidence) {
            options.files.insert(options.files.begin(), "evidence");
        }
        out.str("");
        return try_call([&] { return verify_files(tool, options); });
    }
};

TEST_F(VerifyEvidenceTest, EachGoldenFileProvesWhoIsGuilty) {
    for (const std::string kind :
         {"block-fork", "checkpoint-fork", "leader-fault", "certificate-conflict"}) {
        for (const bool named : {true, false}) {
            const auto verified = verify(evidence_file(kind), named);
            EXPECT_TRUE(verified) << kind << ": " << verified.error().message;
            EXPECT_THAT(out.str(), HasSubstr("tanji.test/sample+")) << kind;
        }
    }
}

TEST_F(VerifyEvidenceTest, OnlyCosignersOfBothSidesAreGuilty) {
    ASSERT_TRUE(verify(evidence_file("checkpoint-fork")));
    for (const std::string member : {"bike", "mall", "power"}) {
        EXPECT_THAT(out.str(), HasSubstr("tanji.test/sample/" + member + "+"));
    }
    EXPECT_THAT(out.str(), Not(HasSubstr("tanji.test/sample/metro+")));
}

TEST_F(VerifyEvidenceTest, AWrongRootNeedsTheLog) {
    const auto verified = verify(evidence_file("wrong-root"));
    ASSERT_FALSE(verified);
    EXPECT_EQ(verified.error().cause, Exit::unproven);
    EXPECT_THAT(verified.error().message, HasSubstr("tanji audit"));
}

TEST_F(VerifyEvidenceTest, InvalidEvidenceExitsWithFour) {
    const auto good = read(evidence_file("block-fork"));
    auto bad = good;
    bad[bad.size() / 2] = bad[bad.size() / 2] == 'A' ? 'B' : 'A';
    for (const std::string& text : {bad, std::string("{}"), std::string(), std::string("hello")}) {
        const auto verified = verify(write("bad", text));
        ASSERT_FALSE(verified) << text;
        EXPECT_EQ(verified.error().cause, Exit::unproven) << text;
    }
    tool.policy_file = golden_file("policy.txt");
    const auto strangers = verify(evidence_file("block-fork"));
    ASSERT_FALSE(strangers) << "keys of another log";
    EXPECT_EQ(strangers.error().cause, Exit::unproven);
}

TEST_F(VerifyEvidenceTest, TheJsonNamesTheKindAndTheGuilty) {
    tool.json = true;
    ASSERT_TRUE(verify(evidence_file("block-fork")));
    const auto printed = parse_json(out.str());
    ASSERT_TRUE(printed) << out.str();
    EXPECT_EQ(*printed->find("kind")->string(), "block-fork");
    EXPECT_EQ(printed->find("guilty")->array()->size(), 1);
}

}  // namespace
}  // namespace tanji::tools
