// An auditor asks a node of the chain for all anchors of the ledger's contract.
#include "ledger/governance/successor.h"
#include "tests/tools/anchor_fixture.h"
#include "tests/tools/fake_chain.h"
#include "tests/tools/small_chain.h"
#include "tools/cmd/tanji/check/check.h"
#include "tools/lib/audit/audit_history.h"
#include "tools/lib/audit/contract_check.h"
#include "tools/lib/audit/contract_reader.h"

#include <gmock/gmock.h>

namespace tanji::tools {
namespace {

using testing::HasSubstr;
using testing::Not;

class ContractAuditTest : public AnchoredTest {
protected:
    void SetUp() override {
        ASSERT_NO_THROW(add_trust(tool, {write("genesis.json", log.genesis_file())}));
        SmallLog early;
        early.leaves.resize(4);
        chain.accept(early.note());
        chain.accept(log.note());
        log.save(path("log"));
        options.source = path("log");
        options.jobs = 1;
        trust_chain();
    }
    // The auditor's file names the contract and a node of its chain.
    void trust_chain(const std::string& more = {}) {
        options.anchors = trust_file("", fmt::format("url = \"{}\"\n{}", chain.url(), more));
    }
    // All members agree on another past: bike's refused retirement had another reason. They also
    // anchor what came after it.
    void rewrite() {
        log.leaves.back().code = "class_unknown";
        log.append_refused("insufficient_credits");
        log.cosigned_at += 86'400;
        log.save(path("log"));
        chain.accept(log.note());
    }
    Exit exit_of_audit() {
        out.str("");
        const auto audited = try_call([&] { return audit(tool, options); });
        said = audited ? out.str() : out.str() + audited.error().message;
        return audited ? Exit::done : audited.error().cause;
    }

    FakeChain chain{log.genesis().ledger};
    AuditOptions options;
    std::string said;
};

TEST_F(ContractAuditTest, AllAnchorsAreCompared) {
    EXPECT_EQ(exit_of_audit(), Exit::done) << said;
    EXPECT_THAT(said, HasSubstr("all 2 anchors are this history. The newest has 7 of 7 leaves"));
    EXPECT_THAT(said, HasSubstr("audit: ok"));
}

// The newest anchor fits the other past, but an earlier one does not.
TEST_F(ContractAuditTest, ARewrittenPastIsFoundWithTheAddressAlone) {
    rewrite();
    EXPECT_EQ(exit_of_audit(), Exit::unproven);
    EXPECT_THAT(
        said,
        HasSubstr(
            "another history: the contract holds another root for the first 7 leaves (block 12)"
        )
    );
    EXPECT_THAT(said, HasSubstr("has both roots"));
    EXPECT_THAT(said, Not(HasSubstr("audit: ok")));
}

TEST_F(ContractAuditTest, TheCheckpointOfTheOtherPastConvictsItsSigners) {
    keep("kept", anchor(ledger::AnchorKind::witness, log.note()));
    options.anchors_from = path("kept");
    rewrite();
    EXPECT_EQ(exit_of_audit(), Exit::unproven);
    EXPECT_THAT(said, HasSubstr("(block 12). " + path("state")));
    EXPECT_THAT(said, HasSubstr("keys that signed both histories"));
}

TEST_F(ContractAuditTest, AWatchOnThisMachineKnowsItToo) {
    rewrite();
    ASSERT_EQ(exit_of_audit(), Exit::unproven);
    const auto node = serve("log");
    WatchOptions watched;
    watched.nodes = {node->url()};
    watched.once = true;
    const auto seen = try_call([&] { return watch(tool, watched); });
    ASSERT_FALSE(seen);
    EXPECT_EQ(seen.error().cause, Exit::fork);
    EXPECT_THAT(out.str(), HasSubstr("holds another root for the first 7 leaves"));
    EXPECT_THAT(out.str(), Not(HasSubstr("one history")));
}

// Even if the chain does not answer any more.
TEST_F(ContractAuditTest, TheNextAuditKnowsItToo) {
    rewrite();
    ASSERT_EQ(exit_of_audit(), Exit::unproven);
    options.anchors = trust_file();
    EXPECT_EQ(exit_of_audit(), Exit::unproven);
    EXPECT_THAT(said, HasSubstr("as an earlier audit found"));
}

TEST_F(ContractAuditTest, AnOldCopyIsComparedUpToItsEnd) {
    SmallLog grown;
    grown.append_refused("insufficient_credits");
    chain.accept(grown.note());
    EXPECT_EQ(exit_of_audit(), Exit::done) << said;
    EXPECT_THAT(said, HasSubstr("the first 2 of 3 anchors are this history"));
}

// The members have set their clocks back, so the log seems to be signed before the anchor.
TEST_F(ContractAuditTest, AServerHasToShowWhatWasAnchoredByTheAuditorsClock) {
    log.leaves.resize(5);
    log.save(path("log"));
    const auto node = serve("log");
    options.source = node->url();
    EXPECT_EQ(exit_of_audit(), Exit::unavailable) << said;
    EXPECT_THAT(said, HasSubstr("? this server shows 5 leaves, but the log already had 7"));
    EXPECT_THAT(said, Not(HasSubstr("audit: ok")));
    chain.time = now_ms() / tanji::ms_per_s;  // anchored while the audit runs
    EXPECT_EQ(exit_of_audit(), Exit::done) << said;
}

TEST_F(ContractAuditTest, AServerHasToShowWhatTheLastAuditSaw) {
    options.anchors = trust_file();
    ASSERT_EQ(exit_of_audit(), Exit::done) << said;
    log.leaves.resize(5);
    log.save(path("log"));
    EXPECT_EQ(exit_of_audit(), Exit::done) << "a folder may be an old copy: " << said;
    const auto node = serve("log");
    options.source = node->url();
    EXPECT_EQ(exit_of_audit(), Exit::unavailable) << said;
    EXPECT_THAT(said, HasSubstr("but the log already had 7"));
}

TEST_F(ContractAuditTest, AnEndThatWasCutOffIsFound) {
    log.leaves.resize(5);
    log.cosigned_at += 86'400;
    log.save(path("log"));
    EXPECT_EQ(exit_of_audit(), Exit::unproven);
    EXPECT_THAT(said, HasSubstr("the end was cut off: the contract knows 7 leaves (block 12)"));
}

// What a node of the chain answers wrongly is neither an alarm nor a confirmation.
TEST_F(ContractAuditTest, AChainThatLiesOrIsSilentProvesNothing) {
    const std::string zero = "\"0x" + std::string(64, '0') + "\"";
    const std::string other = "\"0x" + std::string(64, '7') + "\"";
    const std::vector<std::pair<std::string, std::string>> lies{
        {"eth_chainId", "\"0x1\""},
        {"eth_chainId", "silent"},
        {"eth_getCode", "\"0x\""},
        {"eth_getCode", "\"0x6001\""},
        {"eth_getStorageAt", zero},
        {"eth_getStorageAt", other},
        {"eth_getLogs", "[]"},
        {"eth_getLogs", "silent"},
        {"eth_getBlockByNumber", "null"},
    };
    for (const bool is_rewritten : {false, true}) {
        if (is_rewritten) {
            std::filesystem::remove_all(path("state")
            );  // the auditor has not seen the true history
            rewrite();
        }
        for (const auto& [method, lie] : lies) {
            chain.lie([&](const std::string& asked, const std::string&) {
                return asked == method ? lie : "";
            });
            EXPECT_EQ(exit_of_audit(), Exit::unavailable) << method << ' ' << lie << ": " << said;
            EXPECT_THAT(said, HasSubstr("? the contract was not compared: "));
            EXPECT_THAT(said, Not(HasSubstr("audit: ok")));
        }
    }
    chain.lie({});
    EXPECT_EQ(exit_of_audit(), Exit::unproven) << said;
}

TEST_F(ContractAuditTest, AChangedEventDoesNotAddUp) {
    const std::string root = ledger::contract_anchor_of(log.note())->root.hex();
    chain.lie([&](const std::string& method, const std::string& truth) {
        std::string lie = method == "eth_getLogs" ? truth : "";
        const std::size_t place = lie.find(root);
        return place != std::string::npos ? lie.replace(place, 2, "77") : lie;
    });
    EXPECT_EQ(exit_of_audit(), Exit::unavailable) << said;
    EXPECT_THAT(said, HasSubstr("do not add up"));
}

// Somebody else's chain may have the same id, and the same contract at the same address.
TEST_F(ContractAuditTest, AnotherChainWithTheSameIdIsRecognisedByABlock) {
    write("blocks.txt", fmt::format("11 0x{}\n", chain.block_hash(11).hex()));
    trust_chain("headers = \"blocks.txt\"");
    EXPECT_EQ(exit_of_audit(), Exit::done) << said;
    write("blocks.txt", fmt::format("11 0x{}\n", chain.block_hash(1).hex()));
    EXPECT_EQ(exit_of_audit(), Exit::unavailable);
    EXPECT_THAT(said, HasSubstr("is a node of another chain"));
}

TEST_F(ContractAuditTest, LaterAuditsAskOnlyForNewAnchors) {
    ASSERT_EQ(exit_of_audit(), Exit::done);
    EXPECT_EQ(chain.calls("eth_getLogs"), 2U);
    const std::size_t before = chain.calls();
    ASSERT_EQ(exit_of_audit(), Exit::done);
    EXPECT_EQ(chain.calls("eth_getLogs"), 2U);
    EXPECT_EQ(chain.calls() - before, 7U);
    rewrite();
    EXPECT_EQ(exit_of_audit(), Exit::unproven) << said;
    EXPECT_EQ(chain.calls("eth_getLogs"), 3U);
}

TEST_F(ContractAuditTest, AContractThatLostItsAnchorsIsNotThatOfBefore) {
    ASSERT_EQ(exit_of_audit(), Exit::done);
    const FakeChain other(log.genesis().ledger);
    options.anchors = trust_file("", fmt::format("url = \"{}\"", other.url()));
    EXPECT_EQ(exit_of_audit(), Exit::unavailable) << said;
    EXPECT_THAT(said, HasSubstr("does not have the 2 anchors that were there before"));
    const auto memory = memory_of(
        {.chain = SmallChain::id,
         .contract = ledger::parse_chain_address(SmallChain::contract).value()}
    );
    EXPECT_THAT(said, HasSubstr("remove " + memory.string()));
}

// It has checked by itself that each anchor continues the last one.
class ProvenGrowthAuditTest : public ContractAuditTest {
protected:
    void SetUp() override {
        ContractAuditTest::SetUp();
        chain.use(ledger::ContractKind::proves_growth);
    }
};

TEST_F(ProvenGrowthAuditTest, TheNewestAnchorStandsForAll) {
    EXPECT_EQ(exit_of_audit(), Exit::done) << said;
    EXPECT_THAT(said, HasSubstr("all 2 anchors are this history. The newest has 7 of 7 leaves"));
    const std::size_t before = chain.calls();
    EXPECT_EQ(exit_of_audit(), Exit::done) << said;
    EXPECT_EQ(chain.calls() - before, 7U);
    EXPECT_EQ(chain.calls("eth_getLogs"), 0U);
}

TEST_F(ProvenGrowthAuditTest, ARewrittenPastIsFound) {
    log.leaves.back().code = "class_unknown";
    log.append_refused("insufficient_credits");
    log.save(path("log"));
    EXPECT_EQ(exit_of_audit(), Exit::unproven) << said;
    EXPECT_THAT(said, HasSubstr("another root for the first 7 leaves (block 12)"));
}

TEST_F(ProvenGrowthAuditTest, AnOldCopyIsComparedWithAnEarlierAnchor) {
    log.leaves.resize(5);
    log.save(path("log"));
    EXPECT_EQ(exit_of_audit(), Exit::done) << said;
    EXPECT_THAT(said, HasSubstr("the first 1 of 2 anchors are this history"));
}

// It has more leaves than the newest anchor, but did not keep all of those.
TEST_F(ProvenGrowthAuditTest, SuccessorIsComparedUpToRetainedSize) {
    const auto succession = std::make_shared<ledger::Succession>();
    succession->before = log.genesis();
    succession->plan.cut.size = 5;
    ledger::Genesis successor = log.genesis();
    successor.ledger = sha256("successor");
    successor.succession = succession;
    log.leaves.resize(5);
    for (int i = 0; i < 3; ++i) {
        log.append_refused("insufficient_credits");
    }
    const TrustedChain trusted{
        .id = SmallChain::id,
        .contract = std::string(SmallChain::contract),
        .url = chain.url(),
        .headers = {}
    };
    const auto fits = [&] {
        log.save(path("log"));
        auto tree = LogTree::open(AuditSource::of(tool, path("log")), path("log"));
        ContractCheck contract(tool, trusted, successor, tree.size());
        const auto same = try_call([&] {
            return contract.compare(tree, {}, {}, [](const Hash&) { return std::string(); });
        });
        said = same ? contract.compared().front().message : same.error().message;
        return same.has_value();
    };
    EXPECT_TRUE(fits()) << said;
    EXPECT_THAT(
        said,
        HasSubstr("1 of 2 anchors are this history, and the others have leaves that "
                  "this ledger did not keep from the one before: 2 anchored leaves are lost")
    );
    const auto verdict = [&](std::uint64_t accepted) {
        options.accept_lost = accepted;
        auto history = AuditHistory::open(options);
        AuditSource source = AuditSource::of(tool, path("log"));
        auto tree = LogTree::open(AuditSource::of(tool, path("log")), path("log"));
        EXPECT_NO_THROW(history.gather(tool, successor, tree.checkpoint(), source));
        EXPECT_NO_THROW(history.compare(tool, tree, {}));
        const auto judged = try_call([&] { history.verdict(); });
        return judged ? Exit::done : judged.error().cause;
    };
    EXPECT_EQ(verdict(0), Exit::lost);
    EXPECT_EQ(verdict(1), Exit::lost);
    EXPECT_EQ(verdict(2), Exit::done);
    log.leaves[3].code = "class_unknown";
    EXPECT_FALSE(fits()) << said;
    EXPECT_THAT(said, HasSubstr("another root for the first 4 leaves"));
}

TEST_F(ProvenGrowthAuditTest, AWrongRootAloneIsNoAlarm) {
    const std::string root = ledger::contract_anchor_of(log.note())->root.hex();
    chain.lie([&](const std::string& method, const std::string& truth) {
        const bool is_root = method == "eth_getStorageAt" && truth.contains(root);
        return is_root ? "\"0x" + std::string(64, '7') + "\"" : std::string();
    });
    EXPECT_EQ(exit_of_audit(), Exit::unavailable) << said;
    EXPECT_THAT(said, HasSubstr("contradicts itself"));
}

// The old contract gets no more anchors, so it says nothing of later leaves.
TEST_F(ContractAuditTest, AContractThatTheMembersLeftIsNotEnough) {
    const std::string next = "0x00000000000000000000000000000000000000b2";
    chain.leave_for(ledger::parse_chain_address(next).value());
    for (const auto kind :
         {ledger::ContractKind::counts_leaves, ledger::ContractKind::proves_growth}) {
        std::filesystem::remove_all(path("state"));
        chain.use(kind);
        trust_chain();
        EXPECT_EQ(exit_of_audit(), Exit::unavailable) << said;
        EXPECT_THAT(said, HasSubstr("all 2 anchors are this history"));
        EXPECT_THAT(said, HasSubstr("? the members have left the contract"));
        EXPECT_THAT(said, HasSubstr("for " + next));
    }
    FakeChain later(log.genesis().ledger);
    later.accept(log.note());
    trust_chain(fmt::format(
        "\n[[chain]]\nid = {}\ncontract = \"{}\"\nurl = \"{}\"\n", SmallChain::id, next, later.url()
    ));
    EXPECT_EQ(exit_of_audit(), Exit::done) << said;
    EXPECT_THAT(said, Not(HasSubstr("have left")));
}

// Many nodes for everybody refuse to search more than a few blocks.
TEST_F(ContractAuditTest, ChainWithoutSearchCannotFindTheSuccessor) {
    ASSERT_EQ(exit_of_audit(), Exit::done) << said;
    chain.leave_for(
        ledger::parse_chain_address("0x00000000000000000000000000000000000000b2").value()
    );
    chain.lie([](const std::string& method, const std::string&) {
        return method == "eth_getLogs" ? "silent" : "";
    });
    EXPECT_EQ(exit_of_audit(), Exit::unavailable) << said;
    EXPECT_THAT(said, HasSubstr("all 2 anchors are this history"));
    EXPECT_THAT(said, HasSubstr("? the members have perhaps left the contract"));
}

TEST_F(ContractAuditTest, NoQueryWithoutAChainNode) {
    options.anchors = trust_file();
    EXPECT_EQ(exit_of_audit(), Exit::done) << said;
    EXPECT_THAT(said, HasSubstr("nobody asked the chain"));
    EXPECT_EQ(chain.calls(), 0U);
}

TEST_F(ContractAuditTest, TheContractOfAnotherLedgerIsNotCompared) {
    chain.ledger = sha256("another ledger");
    EXPECT_EQ(exit_of_audit(), Exit::unavailable) << said;
    EXPECT_THAT(said, HasSubstr("it is that of ledger " + chain.ledger.hex()));
}

TEST_F(ContractAuditTest, OneFileMayNameTheContractsOfSeveralLedgers) {
    const FakeChain other(sha256("another ledger"));
    const auto name_too = [&](std::string_view contract) {
        options.anchors = trust_file(
            fmt::format(
                "[[chain]]\nid = {}\ncontract = \"{}\"\nurl = \"{}\"\n",
                SmallChain::id,
                contract,
                other.url()
            ),
            fmt::format("url = \"{}\"", chain.url())
        );
    };
    name_too("0x00000000000000000000000000000000000000b2");
    EXPECT_EQ(exit_of_audit(), Exit::done) << said;
    EXPECT_THAT(said, HasSubstr("all 2 anchors are this history"));
    EXPECT_THAT(said, HasSubstr("it is that of ledger " + other.ledger.hex()));
    // Two nodes of a chain say different things of one contract.
    std::filesystem::remove_all(path("state"));
    name_too(SmallChain::contract);
    EXPECT_EQ(exit_of_audit(), Exit::unavailable) << said;
}

}  // namespace
}  // namespace tanji::tools
