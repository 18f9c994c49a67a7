// A program without a pin makes one at first use, and is then as strict as any other.
#include "tests/tools/desk_fixture.h"
#include "tests/tools/log_node.h"
#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/tanji/command/node_trust.h"

#include <filesystem>
#include <future>
#include <list>

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;

// The genesis file of a SmallLog, under another origin.
std::string genesis_with_origin(const std::string& origin) {
    const SmallLog small;
    std::string file = small.genesis_file();
    const auto replace = [&](const std::string& old, const std::string& fresh) {
        file.replace(file.find(old), old.size(), fresh);
    };
    const ledger::GenesisNode& node = small.genesis().nodes.front();
    const std::string cosigner = ledger::cosigner_name(origin, "bike");
    replace(node.log, to_vkey(ledger::log_key(origin, ledger::parse_vkey(node.log)->key)));
    replace(
        node.cosign, to_vkey(ledger::cosign_key(cosigner, ledger::parse_vkey(node.cosign)->key))
    );
    replace(small.genesis().origin + '"', origin + '"');
    return file;
}

class FirstPinTest : public DeskTest {
protected:
    std::string node_of(const SmallLog& served) {
        const auto answer = [served](const FakeRequest& request) {
            return answer_of(served, request.target);
        };
        return nodes_.emplace_back(answer).url();
    }
    std::string node_of(const std::string& genesis) {
        const auto answer = [genesis](const FakeRequest& request) {
            const std::string ledger = R"({"ledger":")" + sha256(genesis).hex() + R"("})";
            return FakeReply{.body = request.target == "/v1/genesis" ? genesis : ledger};
        };
        return nodes_.emplace_back(answer).url();
    }
    std::string silent_node() {
        return nodes_.emplace_back([](const FakeRequest&) { return FakeReply{0, {}}; }).url();
    }
    static Caught<Trust> use(CliContext& till, const std::string& nodes, const SigningKey& signer) {
        till.node = nodes;
        Remote remote(till);
        return try_call([&] { return trust_for_node(till, remote, signer.id()); });
    }
    Caught<Trust> use(const std::string& nodes) { return use(tool, nodes, key_); }
    std::string refusal(const std::string& nodes) {
        const auto trust = use(nodes);
        EXPECT_TRUE(!trust && trust.error().cause == Exit::unproven);
        return trust ? "" : trust.error().message;
    }

    SmallLog log_;
    const std::string other_ = genesis_with_origin("tanji.example/other");
    const SigningKey key_ = SigningKey::generate();

private:
    std::list<FakeNode> nodes_;
};

TEST_F(FirstPinTest, PrintsTheIdOnceAndThenRefusesOtherLedgersForEveryKey) {
    ASSERT_TRUE(use(node_of(log_) + "," + silent_node()));
    EXPECT_THAT(err.str(), HasSubstr("pinned ledger " + log_.genesis().ledger.hex()));
    err.str("");
    EXPECT_TRUE(use(node_of(log_)));
    EXPECT_EQ(err.str() + out.str(), "");
    EXPECT_THAT(refusal(node_of(other_)), HasSubstr("not the pinned one"));
    EXPECT_FALSE(use(tool, node_of(other_), SigningKey::generate()));
}

TEST_F(FirstPinTest, NodesOfDifferentLedgersPinNothing) {
    EXPECT_THAT(refusal(node_of(other_) + "," + node_of(log_)), HasSubstr("different ledgers"));
    EXPECT_THAT(pinned_ledgers(), IsEmpty());
}

TEST_F(FirstPinTest, AKeyStaysWithItsLedgerWhateverIsPinned) {
    ASSERT_TRUE(use(node_of(log_)));
    add_trust(tool, {.file = write("other.json", other_)});
    EXPECT_THAT(refusal(node_of(other_)), HasSubstr("this key belongs to ledger"));
    EXPECT_TRUE(use(tool, node_of(other_), SigningKey::generate()));
    std::filesystem::remove_all(path("config"));
    EXPECT_THAT(refusal(node_of(other_)), HasSubstr("this key belongs to ledger"));
}

TEST_F(FirstPinTest, AgreedVotersNeedNoHandOverButOnlyOnce) {
    log_.replace_node();
    log_.handovers.clear();
    const auto trust = use(node_of(log_) + "," + node_of(log_));
    ASSERT_TRUE(trust) << trust.error().message;
    EXPECT_EQ(ledger::newest_policy(trust->pinned).from, log_.leaves.size());
    const TreeSize first_pin = log_.leaves.size();
    log_.replace_node();
    log_.handovers.clear();
    EXPECT_EQ(ledger::newest_policy(use(node_of(log_)).value().pinned).from, first_pin);
}

TEST_F(FirstPinTest, ADisagreementAboutVotersPinsTheFounders) {
    SmallLog lying = log_;
    lying.replace_node();
    EXPECT_EQ(use(node_of(lying) + "," + node_of(log_)).value().pinned.policies.size(), 1U);
    EXPECT_THAT(err.str(), HasSubstr("the nodes name different voters"));
    EXPECT_EQ(use(node_of(lying)).value().pinned.policies.size(), 1U);
}

TEST_F(FirstPinTest, WithoutAPlaceForThePinOnlyAPolicyHelps) {
    write("config", "a file where the folder should be");
    const auto trust = use(node_of(log_));
    ASSERT_FALSE(trust);
    EXPECT_THAT(trust.error().message, HasSubstr("Set XDG_CONFIG_HOME to a writable folder"));
    tool.policy_file = write("genesis.json", log_.genesis_file());
    EXPECT_TRUE(use(node_of(log_)));
}

TEST_F(FirstPinTest, TillsThatStartAtOnceShareOnePin) {
    const std::string node = node_of(log_);
    const auto sell = [&] {
        std::ostringstream said;
        CliContext till{said, said};
        const auto trust = use(till, node, key_);
        EXPECT_TRUE(trust) << trust.error().message;
        return said.str().contains("at first use");
    };
    std::vector<std::future<bool>> tills(8);
    std::ranges::generate(tills, [&] { return std::async(std::launch::async, sell); });
    EXPECT_EQ(std::ranges::count_if(tills, &std::future<bool>::get), 1);
}

TEST_F(FirstPinTest, ADemoIsNeitherPinnedNorAcceptedInPlaceOfAPin) {
    const std::string demo = genesis_with_origin("tanji.example/demo");
    std::string again = demo;
    again.replace(again.find("Small"), 5, "Again");
    EXPECT_TRUE(use(node_of(demo)));
    EXPECT_EQ(err.str(), "") << "the user has started this one";
    std::string elsewhere = node_of(again);
    elsewhere.replace(elsewhere.find("127.0.0.1"), 9, "127.1");  // the same server
    EXPECT_TRUE(use(elsewhere));
    EXPECT_THAT(err.str(), HasSubstr("is a demo: anyone can sign for it"));
    ASSERT_TRUE(use(node_of(log_)));
    EXPECT_THAT(refusal(node_of(demo)), HasSubstr("not the pinned one"));
    add_trust(tool, {.file = write("demo.json", demo)});
    EXPECT_THAT(refusal(node_of(demo)), HasSubstr("this key belongs to ledger"));
}

}  // namespace
}  // namespace tanji::tools
