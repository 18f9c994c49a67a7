// What an audit learns from a witness, from the node's own evidence and from old receipts.
#include "ledger/anchor/chain_contradiction.h"
#include "ledger/log/evidence.h"
#include "tests/tools/anchor_fixture.h"
#include "tests/tools/fake_chain.h"
#include "tests/tools/small_chain.h"
#include "tools/cmd/tanji/check/check.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;
using testing::Not;

class ExternalRepliesTest : public AnchoredTest {
protected:
    void SetUp() override {
        ASSERT_NO_THROW(add_trust(tool, {write("genesis.json", log.genesis_file())}));
        before_ = log.note();
        receipt_ = to_text(log.receipt(6));
        options.jobs = 1;
        options.anchors = write("nobody.toml", "");
        save();
    }
    void save() {
        log.save(path("log"));
        options.source = path("log");
    }
    // All members agree on another past.
    void rewrite() {
        log.leaves.back().code = "class_unknown";
        log.append_refused("insufficient_credits");
        log.cosigned_at += 86'400;
        save();
    }
    Exit exit_of_audit() {
        out.str("");
        const auto audited = try_call([&] { return audit(tool, options); });
        said = audited ? out.str() : out.str() + audited.error().message;
        return audited ? Exit::done : audited.error().cause;
    }
    // The witness shows the newest checkpoint that it has cosigned.
    std::unique_ptr<FakeNode> witness(const std::string& note) {
        const ledger::Anchor cosigned = anchor(ledger::AnchorKind::witness, note);
        const std::string file = "/w/" + sha256(log.genesis().origin).hex() + "/checkpoint";
        auto server = std::make_unique<FakeNode>([=](const FakeRequest& request) {
            return request.target == file ? FakeReply{200, note + cosigned.proof}
                                          : FakeReply{404, "{}"};
        });
        options.anchors = write(
            "witness.toml",
            fmt::format(
                "[[witness]]\nvkey = \"{}\"\nurl = \"{}/w/\"\n", witness_vkey(), server->url()
            )
        );
        return server;
    }
    // A node with this file of evidence.
    std::unique_ptr<FakeNode> node_with(const std::string& name, const std::string& evidence) {
        const std::string list = fmt::format(R"({{"data":[{{"name":"{}"}}],"next":null}})", name);
        auto node =
            std::make_unique<FakeNode>([=, folder = path("log")](const FakeRequest& request) {
                if (request.target.starts_with("/v1/")) {
                    return FakeReply{200, request.target == "/v1/evidence" ? list : evidence};
                }
                const std::string file = folder + request.target.substr(std::string("/log").size());
                return std::filesystem::is_regular_file(file) ? FakeReply{200, read(file)}
                                                              : FakeReply{404, "{}"};
            });
        options.source = node->url();
        return node;
    }

    AuditOptions options;
    std::string said;
    std::string before_;   // the checkpoint of the true history
    std::string receipt_;  // of its last leaf
};

TEST_F(ExternalRepliesTest, AWitnessIsAskedForItsNewestCheckpoint) {
    const auto server = witness(before_);
    EXPECT_EQ(exit_of_audit(), Exit::done) << said;
    EXPECT_THAT(said, HasSubstr("says the witness witness.example/w1"));
    rewrite();
    EXPECT_EQ(exit_of_audit(), Exit::unproven);
    EXPECT_THAT(said, HasSubstr("the newest checkpoint of the witness witness.example/w1"));
    EXPECT_THAT(said, HasSubstr("keys that signed both histories"));
}

TEST_F(ExternalRepliesTest, ASilentWitnessConfirmsNothing) {
    static_cast<void>(witness(before_));  // it has ended
    EXPECT_EQ(exit_of_audit(), Exit::unavailable);
    EXPECT_THAT(said, HasSubstr("? the witness witness.example/w1: "));
    EXPECT_THAT(said, Not(HasSubstr("audit: ok")));
}

TEST_F(ExternalRepliesTest, AnOldReceiptIsEnoughWithoutAnAnchor) {
    std::filesystem::create_directories(path("kept"));
    write("kept/ride.json", receipt_);
    options.anchors_from = path("kept");
    EXPECT_EQ(exit_of_audit(), Exit::done) << said;
    rewrite();
    EXPECT_EQ(exit_of_audit(), Exit::unproven);
    EXPECT_THAT(said, HasSubstr("this is another history than before"));
    EXPECT_THAT(said, HasSubstr("kept/ride.json has 7 leaves"));
}

// The node is honest, and all members have restored an old backup by mistake.
TEST_F(ExternalRepliesTest, TheNodesOwnEvidenceIsRead) {
    rewrite();
    const ledger::CheckpointFork fork{
        .a = before_, .b = log.note(), .prefix_root = {}, .prefix_proof = {}
    };
    const auto node = node_with(file_name(fork), to_text(fork));
    EXPECT_EQ(exit_of_audit(), Exit::unproven) << said;
    EXPECT_THAT(said, HasSubstr("checkpoint-fork-"));
    EXPECT_THAT(said, HasSubstr(" has 7 leaves with the root "));
}

// It may be a false alarm of long ago, because nobody deletes the file.
TEST_F(ExternalRepliesTest, WhatTheNodeSaysOfAContractIsDecidedByTheChain) {
    const Hash own = ledger::checkpoint_in(before_)->root;
    const ledger::ChainContradiction contradiction{
        .place =
            {.chain = SmallChain::id,
             .contract = ledger::parse_chain_address(SmallChain::contract).value()},
        .placed = {.anchor = {.size = 7, .root = sha256("other"), .note = {}}, .block = 11},
        .own_root = own,
        .own_note = before_,
        .own_proof = {},
    };
    const auto node = node_with(file_name(contradiction), to_text(contradiction));
    EXPECT_EQ(exit_of_audit(), Exit::done) << said;
    EXPECT_THAT(said, HasSubstr("? this node says itself that the contract"));
    // The node believed a chain that lied.
    FakeChain chain(log.genesis().ledger);
    chain.accept(before_);
    options.anchors = trust_file("", fmt::format("url = \"{}\"", chain.url()));
    EXPECT_EQ(exit_of_audit(), Exit::done) << said;
}

TEST_F(ExternalRepliesTest, AContradictionIsVerifiedWithTheChain) {
    FakeChain chain(log.genesis().ledger);
    chain.accept(before_);
    options.anchors = trust_file("", fmt::format("url = \"{}\"", chain.url()));
    rewrite();
    ASSERT_EQ(exit_of_audit(), Exit::unproven);
    const std::size_t begin = said.find(path("state"));
    ASSERT_NE(begin, std::string::npos) << said;
    VerifyOptions evidence;
    evidence.files = {said.substr(begin, said.find(' ', begin) - begin)};
    evidence.anchors = options.anchors;
    const auto verified = try_call([&] { return verify_files(tool, evidence); });
    ASSERT_TRUE(verified) << verified.error().message;
    EXPECT_THAT(out.str(), HasSubstr("signed another history than the contract"));
    evidence.anchors = write("nobody.toml", "");
    EXPECT_EQ(
        try_call([&] { return verify_files(tool, evidence); }).error().cause, Exit::unavailable
    );
}

}  // namespace
}  // namespace tanji::tools
