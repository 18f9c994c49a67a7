#include "tools/lib/trust/anchor_trust.h"

#include "tests/tools/anchor_fixture.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;

class AnchorTrustTest : public AnchoredTest {
protected:
    std::string error(const std::string& text) const {
        const auto read = try_call([&] { return find_anchor_trust(write("trust.toml", text)); });
        EXPECT_FALSE(read) << text;
        EXPECT_EQ(read ? Exit::done : read.error().cause, Exit::usage);
        return read ? std::string() : read.error().message;
    }
};

TEST_F(AnchorTrustTest, ReadsEverySection) {
    write("blocks.txt", "# of my own node\n7 0x" + std::string(64, 'a') + "\n");
    const auto trust = try_call([&] {
        return find_anchor_trust(trust_file(
            "require = 2",
            "url = \"http://127.0.0.1:8545\"\nheaders = \"blocks.txt\"\nfinal_blocks = 12\n"
        ));
    });
    ASSERT_TRUE(trust) << trust.error().message;
    EXPECT_EQ(trust->require, 2U);
    EXPECT_THAT(trust->timestamp_roots, HasSubstr("BEGIN CERTIFICATE"));
    ASSERT_EQ(trust->witnesses.size(), 1U);
    EXPECT_EQ(trust->witnesses.front().name, "witness.example/w1");
    ASSERT_EQ(trust->chains.size(), 1U);
    EXPECT_EQ(trust->chains.front().id, 5'555U);
    EXPECT_EQ(trust->chains.front().contract, "0x5fbdb2315678afecb367f032d93f642f64180aa3");
    EXPECT_EQ(trust->chains.front().headers.at(7).hex(), std::string(64, 'a'));
    EXPECT_EQ(trust->chains.front().final_blocks, 12U);
}

TEST_F(AnchorTrustTest, WithoutAFileNobodyIsTrusted) {
    const auto trust = try_call([&] { return find_anchor_trust(""); });
    ASSERT_TRUE(trust) << trust.error().message;
    EXPECT_TRUE(trust->witnesses.empty());
    EXPECT_EQ(trust->require, 0U);
}

TEST_F(AnchorTrustTest, ErrorsNameTheLine) {
    EXPECT_THAT(error("require = 1\nwitnes = 3"), HasSubstr("line 2: the file has no key witnes"));
    EXPECT_THAT(error("require = \"two\""), HasSubstr("line 1: require is not a whole number"));
    EXPECT_THAT(error("\n[[witness]]\nvkey = 7"), HasSubstr("line 3: vkey is not a text"));
    EXPECT_THAT(error("[witness]\nvkey = \"x\""), HasSubstr("write [[witness]]"));
    EXPECT_THAT(error("[[chain]]\ncontract = \"0x12\""), HasSubstr("line 1: id is missing"));
    EXPECT_THAT(error("[[timestamp]]\nca_file = \"none.pem\""), HasSubstr("cannot read"));
    EXPECT_THAT(error("require = "), HasSubstr("line 1"));
    const std::string log_vkey =
        to_vkey(ledger::log_key("log.example", SigningKey::generate().public_key()));
    EXPECT_THAT(
        error("[[witness]]\nvkey = \"" + log_vkey + "\""), HasSubstr("the log key of log.example")
    );
}

}  // namespace
}  // namespace tanji::tools
