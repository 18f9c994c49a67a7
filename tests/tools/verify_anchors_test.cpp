#include "tests/tools/anchor_fixture.h"
#include "tests/tools/small_chain.h"
#include "tools/cmd/tanji/check/check.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using ledger::AnchorKind;
using testing::HasSubstr;
using testing::Not;

class VerifyAnchorsTest : public AnchoredTest {
protected:
    void SetUp() override { tool.policy_file = write("genesis.json", log.genesis_file()); }

    Caught<void> verify(const std::string& receipt, const std::string& trusted) {
        VerifyOptions options;
        options.files = {write("receipt.json", receipt)};
        options.anchors = trusted;
        out.str("");
        return try_call([&] { return verify_files(tool, options); });
    }
    std::string anchored(const std::vector<AnchorKind>& kinds) const {
        std::vector<ledger::Anchor> anchors;
        for (const AnchorKind kind : kinds) {
            anchors.push_back(anchor(kind, log.note()));
        }
        return with_anchors(log.receipt(5), anchors);
    }
};

TEST_F(VerifyAnchorsTest, ReportsWhatEachAnchorProves) {
    const auto verified =
        verify(anchored({AnchorKind::timestamp, AnchorKind::witness}), trust_file());
    ASSERT_TRUE(verified) << verified.error().message;
    const std::string time = local_time_text(anchored_at * 1'000);
    EXPECT_THAT(
        out.str(),
        HasSubstr("✓ existed before " + time + ", says the time stamp authority CN = Stamps")
    );
    EXPECT_THAT(
        out.str(), HasSubstr("✓ existed before " + time + ", says the witness witness.example/w1")
    );
    EXPECT_THAT(out.str(), Not(HasSubstr("no anchor")));
}

TEST_F(VerifyAnchorsTest, TrustsOnlyConfiguredParties) {
    const std::string nobody = write("nobody.toml", "");
    ASSERT_TRUE(verify(anchored({AnchorKind::timestamp, AnchorKind::witness}), nobody));
    EXPECT_THAT(out.str(), HasSubstr("a time stamp that was not checked"));
    EXPECT_THAT(out.str(), HasSubstr("a cosignature that was not checked"));
    EXPECT_THAT(out.str(), Not(HasSubstr("existed before")));
}

TEST_F(VerifyAnchorsTest, TooFewAnchorsAreAFailureIfTheReaderRequiresMore) {
    const std::string two = trust_file("require = 2");
    EXPECT_TRUE(verify(anchored({AnchorKind::timestamp, AnchorKind::witness}), two));
    const auto twice_the_same = verify(anchored({AnchorKind::witness, AnchorKind::witness}), two);
    ASSERT_FALSE(twice_the_same);
    EXPECT_EQ(twice_the_same.error().cause, Exit::unproven);
    EXPECT_THAT(
        twice_the_same.error().message,
        HasSubstr("requires anchors by 2 outsiders, but the receipt has them by 1")
    );
    const auto none = verify(anchored({}), two);
    ASSERT_FALSE(none);
    EXPECT_THAT(none.error().message, HasSubstr("tanji receipt ID --anchored"));
}

TEST_F(VerifyAnchorsTest, AnAnchorOfAnotherCheckpointIsAFailure) {
    SmallLog later;
    later.append_refused("insufficient_credits");
    const auto verified = verify(
        with_anchors(log.receipt(5), {anchor(AnchorKind::witness, later.note())}), trust_file()
    );
    ASSERT_FALSE(verified);
    EXPECT_EQ(verified.error().cause, Exit::unproven);
    EXPECT_THAT(verified.error().message, HasSubstr("another checkpoint than the receipt"));
}

TEST_F(VerifyAnchorsTest, APolicyCanDemandAnOutsideWitness) {
    std::string policy = log.genesis().policy();
    const std::size_t last = policy.rfind("quorum ");
    const std::string members = policy.substr(last + 7, policy.find('\n', last) - last - 7);
    policy.replace(
        last,
        std::string::npos,
        fmt::format(
            "witness outside {}\ngroup both all {} outside\nquorum both\n", witness_vkey(), members
        )
    );
    tool.policy_file = write("strict.txt", policy);
    const auto verified = verify(anchored({AnchorKind::witness}), trust_file());
    EXPECT_TRUE(verified) << verified.error().message;
    EXPECT_THAT(out.str(), HasSubstr("outside"));
    EXPECT_FALSE(verify(anchored({AnchorKind::timestamp}), trust_file()));
}

// Anchors on a chain are proven as soon as the reader knows that the chain has the block.
class VerifyChainTest : public VerifyAnchorsTest {
protected:
    // A node of the chain that says which blocks are final, and has this one.
    std::unique_ptr<FakeNode> chain_node(std::uint64_t final_block, const std::string& hash) const {
        return std::make_unique<FakeNode>([=](const FakeRequest& request) {
            const bool asks_final = request.body.contains("finalized");
            const std::string result =
                request.body.contains("eth_chainId")
                    ? fmt::format("\"{:#x}\"", SmallChain::id)
                    : fmt::format(
                          R"({{"number":"{:#x}","hash":"{}","timestamp":"0x1"}})",
                          asks_final ? final_block : SmallChain::block,
                          hash
                      );
            return FakeReply{200, R"({"jsonrpc":"2.0","id":1,"result":)" + result + "}"};
        });
    }
    void verify_with(const std::string& of_chain) {
        const auto verified = verify(anchored({AnchorKind::chain}), trust_file("", of_chain));
        EXPECT_TRUE(verified) << verified.error().message;
    }

    const std::string hash_ = "0x" + SmallChain(log.note(), anchored_at).block_hash().hex();
    static constexpr const char* proven = "✓ existed before ";
};

TEST_F(VerifyChainTest, TheReaderLearnsWhichBlockHeHasToCompare) {
    verify_with("");
    EXPECT_THAT(out.str(), HasSubstr("if block 7 of chain 5555 has the hash " + hash_));
    EXPECT_THAT(out.str(), Not(HasSubstr(proven)));
}

TEST_F(VerifyChainTest, AListOfKnownBlocksDecides) {
    write("blocks.txt", "7 " + hash_ + "\n");
    verify_with("headers = \"blocks.txt\"\n");
    EXPECT_THAT(out.str(), HasSubstr(proven));
    write("blocks.txt", "7 0x" + std::string(64, 'e') + "\n");
    verify_with("headers = \"blocks.txt\"\n");
    EXPECT_THAT(out.str(), HasSubstr("✗ an anchor on chain 5555 that proves nothing"));
}

TEST_F(VerifyChainTest, ANodeOfTheChainDecides) {
    const auto final_node = chain_node(8, hash_);
    verify_with("url = \"" + final_node->url() + "/v3/key\"\n");
    EXPECT_THAT(out.str(), HasSubstr(proven));
    EXPECT_EQ(final_node->requests().front().target, "/v3/key");
    const auto early_node = chain_node(6, hash_);
    verify_with("url = \"" + early_node->url() + "\"\n");
    EXPECT_THAT(out.str(), HasSubstr("the newest final block is 6"));
    EXPECT_THAT(out.str(), Not(HasSubstr(proven)));
    const auto other_node = chain_node(8, "0x" + std::string(64, 'e'));
    verify_with("url = \"" + other_node->url() + "\"\n");
    EXPECT_THAT(out.str(), HasSubstr("block 7 there has another hash"));
}

// Every flipped byte either ends the verification, or leaves all the sentences that are proven as
// they are, or takes some away.
TEST_F(VerifyAnchorsTest, NoFlippedByteChangesWhatIsProven) {
    tool.json = true;
    const std::string trusted = trust_file();
    const std::string good = anchored({AnchorKind::timestamp, AnchorKind::witness});
    ASSERT_TRUE(verify(good, trusted));
    const std::string proven = out.str();
    const auto proven_messages = [](const std::string& text) {
        std::vector<std::string> messages;
        const auto value = parse_tolerant_json(text);
        for (const auto& one : *value->find("anchors")->array()) {
            if (*one.find("standing")->string() == "proven") {
                messages.push_back(*one.find("sentence")->string());
            }
        }
        return messages;
    };
    const auto allowed = proven_messages(proven);
    ASSERT_EQ(allowed.size(), 2U);
    std::size_t believed = 0;
    for (std::size_t i = good.find("\"anchors\""); i < good.size(); i += 7) {
        std::string bad = good;
        bad[i] = static_cast<char>(bad[i] ^ (1 << (i / 7 % 7)));
        if (!verify(bad, trusted)) {
            continue;
        }
        ++believed;
        for (const std::string& message : proven_messages(out.str())) {
            EXPECT_THAT(allowed, testing::Contains(message)) << "byte " << i;
        }
    }
    EXPECT_GT(believed, 0U);  // a damaged time stamp does not make the receipt worthless
}

}  // namespace
}  // namespace tanji::tools
