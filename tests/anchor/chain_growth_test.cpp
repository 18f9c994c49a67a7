#include "tests/anchor/chain_alliance.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

// Members that anchor in a contract which wants a proof of growth, and members that left a
// contract.
namespace tanji::node {
namespace {

using test::ChainAlliance;
using testing::HasSubstr;

ledger::ContractAnchor anchor_of(const ledger::View& view, TreeSize size) {
    return {.size = size, .root = view.root_at(size), .note = {}};
}

TEST(ChainGrowth, MembersSendTheProof) {
    ChainAlliance alliance;
    for (int i = 0; i < 300; ++i) {
        alliance.ledger.grow();
        alliance.step();
    }
    EXPECT_GE(alliance.chain.anchors().size(), 4U);
    EXPECT_EQ(alliance.chain.reverted(), 0U);
    EXPECT_EQ(alliance.state(0).failed, "");
}

TEST(ChainGrowth, AnAnchorThatWasOutrunGetsANewProof) {
    ChainAlliance alliance;
    for (int i = 0; i < 5; ++i) {
        alliance.ledger.grow();
    }
    for (int i = 0; i < 60 && alliance.chain.pool() == 0; ++i) {
        alliance.work();
    }
    ASSERT_EQ(alliance.chain.pool(), 1U);
    // An anchor of fewer leaves gets into a block first, in which the waiting one is too cheap.
    const auto view = alliance.ledger.view();
    alliance.chain.base_fee *= 100;
    alliance.chain.accept(anchor_of(*view, alliance.ledger.size() - 2));
    alliance.chain.base_fee /= 100;
    for (int i = 0; i < 10; ++i) {
        alliance.work();
    }
    alliance.chain.mine();
    EXPECT_EQ(alliance.chain.head().anchor.size, alliance.ledger.size());
    EXPECT_EQ(alliance.chain.reverted(), 0U);
}

TEST(ChainGrowth, OnTheFirstContractANodeAsksForTheMoveUntilItIsDone) {
    ChainAlliance alliance;
    alliance.chain.kind = ledger::ContractKind::counts_leaves;
    for (int i = 0; i < 240; ++i) {
        alliance.step();
        ASSERT_THAT(anchor_warning(alliance.state(0), 0), HasSubstr("`tanjid chain move --begin`"));
    }
    EXPECT_TRUE(alliance.chain.anchors().empty());
    EXPECT_EQ(alliance.chain.reverted(), 0U);
    alliance.chain.leave_to(
        *ledger::parse_chain_address("0x00000000000000000000000000000000000000bb")
    );
    alliance.run(60);
    EXPECT_THAT(alliance.state(0).failed, HasSubstr("have left the contract"));
}

TEST(ChainGrowth, ANodeNamesTheContractToWhichTheMembersLeft) {
    ChainAlliance alliance;
    alliance.run(30);
    alliance.chain.leave_to(
        *ledger::parse_chain_address("0x00000000000000000000000000000000000000bb")
    );
    alliance.ledger.grow();
    alliance.run(240);
    EXPECT_EQ(alliance.chain.anchors().size(), 1U);
    EXPECT_THAT(
        alliance.state(0).failed,
        HasSubstr("have left the contract 0x00000000000000000000000000000000000000aa to "
                  "0x00000000000000000000000000000000000000bb")
    );
}

// Hosted nodes search few blocks at once.
TEST(ChainGrowth, ANodeThatCannotFindTheNewContractSaysWhomToAsk) {
    ChainAlliance alliance;
    alliance.run(30);
    alliance.chain.leave_to(
        *ledger::parse_chain_address("0x00000000000000000000000000000000000000bb")
    );
    alliance.members[0].faults.searches = false;
    alliance.ledger.grow();
    alliance.run(240);
    EXPECT_THAT(
        alliance.state(0).failed,
        HasSubstr("The members have probably left this contract: ask them for the new address")
    );
}

}  // namespace
}  // namespace tanji::node
