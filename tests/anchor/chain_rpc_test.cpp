#include "api/client/client.h"
#include "ledger/anchor/chain_reference.h"
#include "node/anchors/chain_contract.h"
#include "node/anchors/chain_source.h"
#include "tests/anchor/anchored_ledger.h"
#include "tests/anchor/chain_alliance.h"
#include "tests/anchor/rpc_chain.h"

#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <memory>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

// A node that anchors through the JSON-RPC interface of a chain like Ethereum: a block every twelve
// seconds, which is final after about a quarter of an hour.
namespace tanji::node {
namespace {

using test::sample_place;
using testing::HasSubstr;

constexpr int blocks_an_hour = 300;

class ChainByRpc : public testing::Test {
protected:
    ChainByRpc() {
        chain_.now = 1'795'219'200'000;
        chain_.epoch = 32;
        chain_.add_signer(key_.address());
        rpc_.sender = key_.address();
        for (int i = 0; i < 100; ++i) {
            chain_.mine();
        }
        start();
    }

    void start() { start(rpc_.door()); }
    void start(const ledger::EvmClient& door) {
        source_ = std::make_unique<ChainSource>(ChainSource::Dependencies{
            .settings = {.url = "http://chain.example", .id = 5555, .contract = {}, .key = {}},
            .place = sample_place(),
            .key = key_,
            .tools = {
                .view = [this] { return shown_ ? shown_ : ledger_.view(); },
                .now = [this] { return chain_.now; },
                .store = *store_,
                .folder = folder_.path(),
                .evidence = folder_ / "evidence"
            },
            .members = {
                .signatures = [this](const std::string& note) { return sign(note); },
                .turn = [](std::uint32_t) { return 0U; },
                .asked = [] { return AnchorRequest(); },
                .contradicts = [this](bool it_does) { is_contradicted_ = it_does; }
            },
            .notes = notes_,
            .contract = std::make_unique<RpcContract>(RpcContract::Dependencies{
                .chain = door,
                .place = sample_place(),
                .account = key_.address(),
                .ledger = ledger_.id(),
            }),
        });
    }

    MemberSignatures sign(const std::string& note) {
        EXPECT_TRUE(notes_.persist(note));
        const auto anchor = *ledger::contract_anchor_of(note);
        MemberSignatures signatures;
        signatures.signatures[key_.address()] = key_.sign(anchor_digest(sample_place(), anchor));
        return signatures;
    }

    void pass_hours(int hours) {
        for (int hour = 0; hour < hours; ++hour) {
            ledger_.grow();
            pass(blocks_an_hour);
        }
    }
    // Enough members signed another history, and somebody sent it.
    void anchor_false_history() {
        ledger_.grow();
        chain_.accept(false_anchor(ledger_.size()));
    }
    static ledger::ContractAnchor false_anchor(TreeSize size) {
        return *ledger::contract_anchor_of(test::AnchoredLedger::note(size, Hash{{7}}));
    }

    std::ptrdiff_t count_evidence() const {
        std::error_code none;
        return std::distance(
            std::filesystem::directory_iterator(folder_ / "evidence", none),
            std::filesystem::directory_iterator()
        );
    }

    void pass(int blocks) {
        for (int i = 0; i < blocks; ++i) {
            for (int second = 0; second < 12; second += 4) {
                chain_.now += 4'000;
                source_->work({});
            }
            chain_.mine();
        }
    }

    test::AnchoredLedger ledger_;
    std::shared_ptr<const ledger::View> first_ = ledger_.view();
    std::shared_ptr<const ledger::View> shown_;  // null: the newest one
    test::SimulatedChain chain_{sample_place(), ledger_.id(), 1};
    test::RpcChain rpc_{chain_, ledger_.id()};
    ledger::ChainKey key_ = *ledger::ChainKey::from_text(std::string(64, '1'));
    test::TemporaryDirectory folder_{test::memory_folder()};
    SignedCheckpoints notes_{folder_ / "notes"};
    std::unique_ptr<AnchorStore> store_ = std::move(AnchorStore::open(folder_ / "anchors").value());
    std::unique_ptr<ChainSource> source_;
    bool is_contradicted_ = false;
};

// The ledger itself grows once an hour, by the block of the chain that a node records.
TEST_F(ChainByRpc, AnIdleNodeAsksLessThanAThousandTimesADay) {
    pass(2 * blocks_an_hour);
    rpc_.forget_calls();
    const std::size_t before = chain_.anchors().size();
    pass_hours(24);
    EXPECT_LE(rpc_.calls(), 900) << "and some for the ledger's time";
    RecordProperty("calls", rpc_.calls());
    EXPECT_GE(chain_.anchors().size(), before + 23);
    EXPECT_EQ(source_->state().failed, "");
    EXPECT_FALSE(source_->state().late);
    EXPECT_GE(store_->list({.limit = 100}).size(), before + 22);
}

// reth by default: -32602. FISCO BCOS and Conflux: -32601.
TEST_F(ChainByRpc, AnchorsWithoutProofs) {
    for (const std::string code : {"-32602", "-32601", "-32600"}) {
        rpc_.proof_refusal = code;
        const std::size_t before = chain_.anchors().size();
        pass_hours(3);
        EXPECT_GE(chain_.anchors().size(), before + 3) << code;
        EXPECT_EQ(source_->state().failed, "") << code;
        EXPECT_GE(source_->state().size, ledger_.size() - 1) << code;
    }
}

TEST_F(ChainByRpc, StoresAReferenceOnlyWhereNothingIsProven) {
    const auto newest = [&] { return store_->find(store_->list({.limit = 1}).at(0).id).value(); };
    pass_hours(2);
    EXPECT_FALSE(is_chain_reference(newest()));

    rpc_.proof_refusal = "-32601";
    pass_hours(2);
    const ledger::Anchor anchor = newest();
    const auto reference = ledger::read_chain_reference(anchor);
    ASSERT_TRUE(reference) << reference.error().detail;
    EXPECT_EQ(reference->place, sample_place());

    auto door = rpc_.door();
    const auto fetch = [&](const std::string& note) {
        return fetch_chain_reference(door, sample_place(), reference->block, note).value();
    };
    EXPECT_EQ(fetch(anchor.note), anchor);
    const auto other_root = test::AnchoredLedger::note(checkpoint_of(anchor).size, Hash{{7}});
    EXPECT_EQ(fetch(other_root), std::nullopt);
}

TEST_F(ChainByRpc, StoresReferencesAfterTheChainAddsAHeaderField) {
    pass_hours(2);
    rpc_.has_future_field = true;
    pass_hours(3);
    EXPECT_EQ(source_->state().failed, "");
    const ledger::Anchor newest = store_->find(store_->list({.limit = 1}).at(0).id).value();
    EXPECT_TRUE(is_chain_reference(newest));
    EXPECT_GE(checkpoint_of(newest).size, ledger_.size() - 1);
}

// A hosted node that keeps the state of two minutes only.
TEST_F(ChainByRpc, NeedsNoOldStateOfTheChain) {
    rpc_.kept_states = 10;
    pass_hours(3);
    EXPECT_GE(chain_.anchors().size(), 3U);
    EXPECT_EQ(source_->state().failed, "");
    EXPECT_GE(source_->state().size, ledger_.size() - 1);
}

TEST_F(ChainByRpc, ANodeThatIsContradictedSignsAndSendsNothing) {
    pass_hours(2);
    anchor_false_history();
    pass(10);
    EXPECT_THAT(source_->state().failed, HasSubstr("has an anchor with another root"));
    EXPECT_EQ(source_->state().contradicts, "") << "its block may still be replaced";
    EXPECT_TRUE(is_contradicted_);

    const std::size_t anchors = chain_.anchors().size();
    pass_hours(3);
    EXPECT_THAT(source_->state().contradicts, HasSubstr("another root for the first"));
    EXPECT_TRUE(is_contradicted_);
    EXPECT_EQ(chain_.anchors().size(), anchors);

    // A true anchor, by others, does not make the false one good.
    chain_.accept(*ledger::contract_anchor_of(ledger_.view()->certificate()->note));
    pass_hours(2);
    start();
    EXPECT_TRUE(is_contradicted_) << "also before the first look";
    rpc_.forget_calls();
    pass_hours(24);
    EXPECT_THAT(source_->state().contradicts, HasSubstr("another root for the first"));
    EXPECT_EQ(chain_.anchors().size(), anchors + 1);
    EXPECT_LE(rpc_.calls(), 1'000);
}

TEST_F(ChainByRpc, ALyingNodeOfTheChainCausesNoLastingAlarm) {
    rpc_.proof_refusal = "-32601";  // otherwise it could not lie about final blocks
    pass_hours(2);
    rpc_.lie = [](ledger::ContractHead& head) {
        head.anchor.root = Hash{{7}};
        head.running = next_running(head.running, head.anchor);
        ++head.anchors;
    };
    pass_hours(2);
    EXPECT_NE(source_->state().contradicts, "");
    EXPECT_EQ(count_evidence(), 1);
    rpc_.lie = {};
    pass_hours(2);
    EXPECT_EQ(source_->state().contradicts, "");
    EXPECT_FALSE(is_contradicted_);
    EXPECT_EQ(source_->state().failed, "");
    EXPECT_GE(source_->state().size, ledger_.size() - 1);
}

TEST_F(ChainByRpc, ANodeOfTheChainCannotLieAboutWhatItHasToProve) {
    pass_hours(2);
    rpc_.lie = [](ledger::ContractHead& head) { head.anchor.root = Hash{{7}}; };
    start();
    pass_hours(2);
    EXPECT_EQ(source_->state().contradicts, "");
    EXPECT_THAT(source_->state().failed, HasSubstr("does not prove what it says"));
    rpc_.lie = {};
    pass_hours(2);
    EXPECT_EQ(source_->state().failed, "");
}

// Somebody set `chain.url` to a private chain that has the same id, and the contract's address.
class WrongChain : public ChainByRpc {
protected:
    WrongChain() {
        wrong_.now = chain_.now;
        wrong_.add_signer(key_.address());
        wrong_rpc_.sender = key_.address();
    }
    static void mine(test::SimulatedChain& chain, int blocks) {
        for (int i = 0; i < blocks; ++i) {
            chain.mine();
        }
    }
    void expect_alarm_on_wrong_chain() {
        wrong_.accept(false_anchor(ledger_.size()));
        mine(wrong_, 100);
        start(wrong_rpc_.door());
        pass(10);
        EXPECT_NE(source_->state().contradicts, "");
    }
    void expect_that_all_is_well() {
        EXPECT_EQ(source_->state().contradicts, "");
        EXPECT_EQ(source_->state().failed, "");
        EXPECT_GE(source_->state().size, ledger_.size() - 1);
    }

    test::SimulatedChain wrong_{sample_place(), ledger_.id(), 1};
    test::RpcChain wrong_rpc_{wrong_, ledger_.id()};
};

TEST_F(WrongChain, CausesNoLastingAlarm) {
    pass_hours(3);
    expect_alarm_on_wrong_chain();
    start();
    pass_hours(2);
    expect_that_all_is_well();
}

TEST_F(WrongChain, CausesNoLastingAlarmIfItIsLonger) {
    pass_hours(3);
    mine(wrong_, 5'000);
    expect_alarm_on_wrong_chain();
    start();
    pass_hours(2);
    expect_that_all_is_well();
}

// No new anchor shows that the false one is not there, because this node alone anchors.
TEST_F(WrongChain, CausesNoLastingAlarmIfItHasTheSameAnchorsBefore) {
    pass_hours(3);
    pass(100);
    for (const LocatedAnchor& placed : chain_.anchors()) {
        wrong_.accept(placed.anchor);
    }
    mine(wrong_, 1'500);
    ledger_.grow();
    expect_alarm_on_wrong_chain();
    start();
    pass(10);
    EXPECT_NE(source_->state().contradicts, "") << "its node may only be behind";
    pass_hours(5);
    expect_that_all_is_well();
}

TEST_F(WrongChain, DoesNotHideAFalseAnchorOfTheRightOne) {
    ledger_.grow();
    const auto before = ledger_.view();
    ledger_.grow();
    const auto newest = *ledger::contract_anchor_of(ledger_.view()->certificate()->note);
    wrong_.accept(*ledger::contract_anchor_of(before->certificate()->note));
    chain_.accept(false_anchor(before->certificate()->size));
    for (test::SimulatedChain* chain : {&wrong_, &chain_}) {
        chain->accept(newest);
        mine(*chain, 100);
    }
    start(wrong_rpc_.door());
    pass(10);
    EXPECT_EQ(source_->state().contradicts, "");
    start();
    pass(10);
    EXPECT_THAT(source_->state().contradicts, HasSubstr("another root for the first 2 leaves"));
}

// Years of anchors are more than a node asks for at once.
TEST_F(ChainByRpc, ANodeThatLostItsMemoryFindsAnOldFalseAnchor) {
    anchor_false_history();
    for (int i = 0; i < 250; ++i) {
        ledger_.grow();
        chain_.accept(*ledger::contract_anchor_of(ledger_.view()->certificate()->note));
    }
    const std::size_t anchors = chain_.anchors().size();
    pass(blocks_an_hour);
    EXPECT_THAT(source_->state().contradicts, HasSubstr("another root for the first 2 leaves"));
    EXPECT_EQ(chain_.anchors().size(), anchors);
}

// All members put back old copies, and went on from there. Reading all anchors takes several looks.
TEST_F(ChainByRpc, ANodeWithoutMemorySendsNoRewrittenHistory) {
    for (int i = 0; i < 150; ++i) {
        ledger_.grow();
        chain_.accept(false_anchor(ledger_.size()));
    }
    ledger_.grow();
    for (int i = 0; i < blocks_an_hour; ++i) {
        chain_.now += 12'000;
        chain_.mine();
    }
    const std::size_t anchors = chain_.anchors().size();
    pass(2);
    EXPECT_TRUE(is_contradicted_);
    EXPECT_THAT(source_->state().failed, HasSubstr("has an anchor with another root"));
    pass_hours(2);
    EXPECT_THAT(source_->state().contradicts, HasSubstr("another root for the first 2 leaves"));
    EXPECT_EQ(chain_.anchors().size(), anchors);
}

TEST_F(ChainByRpc, AnAlarmLastsWhenTheChainsNodeDeletesOldEvents) {
    anchor_false_history();
    ledger_.grow();
    chain_.accept(*ledger::contract_anchor_of(ledger_.view()->certificate()->note));
    pass(blocks_an_hour);
    ASSERT_NE(source_->state().contradicts, "");
    const std::size_t anchors = chain_.anchors().size();
    rpc_.first_events = chain_.anchors().back().block;
    pass_hours(2);
    EXPECT_NE(source_->state().contradicts, "");
    EXPECT_THAT(source_->state().failed, HasSubstr("The alarm lasts until"));
    EXPECT_EQ(chain_.anchors().size(), anchors);
}

// The same file as before, but the ledger of a backup.
TEST_F(ChainByRpc, ARestoredNodeWaitsForTheOthers) {
    pass_hours(3);
    shown_ = first_;
    start();
    pass(2 * blocks_an_hour);
    EXPECT_EQ(source_->state().contradicts, "");
    EXPECT_FALSE(is_contradicted_);
}

}  // namespace
}  // namespace tanji::node
