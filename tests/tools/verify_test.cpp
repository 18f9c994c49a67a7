#include "ledger/base/json.h"
#include "ledger/verify/receipt/compact.h"
#include "ledger/verify/receipt/verification.h"
#include "tests/support/folders.h"
#include "tests/tools/desk_fixture.h"
#include "tools/cmd/tanji/check/check.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;

class VerifyTest : public DeskTest {
protected:
    Caught<void> verify(std::string_view bytes, bool committed = false) {
        VerifyOptions options;
        options.files = {write("file", bytes)};
        options.committed = committed;
        return try_call([&] { return verify_files(tool, options); });
    }
    void trust_policy() { tool.policy_file = golden_file("policy.txt"); }
    void trust_genesis_file() { tool.policy_file = golden_file("genesis.json"); }
};

TEST_F(VerifyTest, TheGoldenReceiptIsProvenByItsPolicyAlone) {
    trust_policy();
    const auto verified = verify(golden("receipt.json"));
    EXPECT_TRUE(verified) << verified.error().message;
    EXPECT_THAT(out.str(), HasSubstr("✓"));
}

TEST_F(VerifyTest, NothingIsProvenWithoutAPolicyOrAPin) {
    const auto verified = verify(golden("receipt.json"));
    ASSERT_FALSE(verified);
    EXPECT_EQ(verified.error().cause, Exit::usage);
    EXPECT_THAT(verified.error().message, HasSubstr("tanji trust add"));
}

TEST_F(VerifyTest, APinnedGenesisIsEnough) {
    ASSERT_NO_THROW(add_trust(tool, {golden_file("genesis.json")}));
    const auto verified = verify(golden("receipt.json"));
    EXPECT_TRUE(verified) << verified.error().message;
}

// Flips one bit in each byte, a different one each time.
TEST_F(VerifyTest, NoByteOfAReceiptCanChangeUnnoticed) {
    trust_genesis_file();
    const std::string good = golden("receipt.json");
    ASSERT_TRUE(verify(good));
    for (std::size_t i = 0; i < good.size(); ++i) {
        std::string bad = good;
        bad[i] = static_cast<char>(bad[i] ^ (1 << (i % 8)));
        const auto verified = verify(bad);
        ASSERT_FALSE(verified) << "byte " << i << ": " << bad.substr(i > 20 ? i - 20 : 0, 40);
        EXPECT_EQ(verified.error().cause, Exit::unproven) << i << verified.error().message;
        EXPECT_FALSE(verified.error().message.empty());
    }
}

TEST_F(VerifyTest, ADamagedPolicyMissesTheQuorum) {
    std::string policy = golden("policy.txt");
    const std::size_t witness = policy.find("witness metro");
    policy.erase(witness, policy.find('\n', witness) + 1 - witness);
    const std::size_t member = policy.find(" metro", policy.find("group"));
    policy.erase(member, 6);
    tool.policy_file = write("policy", policy);
    const auto verified = verify(golden("receipt.json"));
    ASSERT_FALSE(verified);
    EXPECT_EQ(verified.error().cause, Exit::unproven);
}

TEST_F(VerifyTest, ANewerFormatAsksForANewerRelease) {
    trust_policy();
    const std::vector<std::string> files = {
        R"({"receipt":2})",
        R"({"certificate":2})",
        R"({"certificate":1,"receipt":{"receipt":2}})",
        R"({"certificate":1,"receipts":[{"receipt":2}]})",
        R"({"receipt":1,"anchors":[{"anchor":2}]})",
        "c2sp.org/tlog-proof@v2\n",
        "TJC3:00",
        "TJC2:" + ledger::to_base41("\x0a{\"leaf\":9}"),
    };
    for (const std::string& bytes : files) {
        const auto verified = verify(bytes);
        ASSERT_FALSE(verified) << bytes;
        EXPECT_EQ(verified.error().cause, Exit::unproven) << bytes;
        EXPECT_THAT(verified.error().message, HasSubstr("install a release")) << bytes;
    }
}

TEST_F(VerifyTest, AFileThatIsNotAReceiptIsNotProven) {
    trust_policy();
    for (const std::string_view bytes : {"", "{}", "[]", "{\"receipt\":2}", "hello"}) {
        const auto verified = verify(bytes);
        ASSERT_FALSE(verified) << bytes;
        EXPECT_EQ(verified.error().cause, Exit::unproven) << bytes;
    }
}

// The test vectors contain receipts inside a larger document. This extracts them.
class VectorTest : public VerifyTest {
protected:
    void SetUp() override {
        const std::string text = read(std::string(tests::data_folder) + "/vectors/receipt.json");
        auto value = parse_tolerant_json(text);
        ASSERT_TRUE(value) << value.error().detail;
        vectors_ = std::move(*value);
        tool.policy_file = write("policy.txt", *vectors_.find("policy")->string());
    }
    JsonValue vectors_;
};

TEST_F(VectorTest, EveryReceiptHasTheVerdictOfTheVectors) {
    std::size_t tried = 0;
    for (const JsonValue& entry : *vectors_.find("receipts")->array()) {
        const std::string& name = *entry.find("name")->string();
        const std::string& expected = *entry.find("expect")->string();
        const std::string bytes = to_canonical_text(*entry.find("receipt"));
        if (name == "command signature wrong") {
            // signed by an account's key, which a policy does not contain; tests/proof covers it
            continue;
        }
        if (name == "another ledger id with the genesis leaf" || expected == "invalid") {
            EXPECT_FALSE(verify(bytes, true)) << name;
        } else if (expected == "committed") {
            EXPECT_FALSE(verify(bytes)) << name;
            const bool claims_more =
                entry.find("receipt")->find("certified")->boolean() != nullptr &&
                *entry.find("receipt")->find("certified")->boolean();
            EXPECT_EQ(verify(bytes, true).has_value(), !claims_more) << name;
        } else {
            const auto verified = verify(bytes);
            EXPECT_TRUE(verified) << name << ": " << verified.error().message;
        }
        ++tried;
    }
    EXPECT_GE(tried, 40U);
}

TEST_F(VectorTest, ACertificateWithAnExchangedReceiptIsNotProven) {
    const std::string good = to_canonical_text(*vectors_.find("certificate"));
    const auto verified = verify(good);
    EXPECT_TRUE(verified) << verified.error().message;
    std::string bad = good;
    const std::size_t grams = bad.find("\\\"grams\\\":");
    if (grams != std::string::npos) {
        bad[grams + 11] = bad[grams + 11] == '9' ? '8' : '9';
        EXPECT_FALSE(verify(bad));
    }
}

}  // namespace
}  // namespace tanji::tools
