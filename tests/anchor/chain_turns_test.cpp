#include "tests/anchor/chain_alliance.h"

#include <random>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

// Which member writes the next checkpoint to the chain, and when another one takes over.
namespace tanji::node {
namespace {

using test::ChainAlliance;
using test::ChainMember;
using test::doubled;
using test::sizes_of;

TEST(ChainTurns, MembersRotateAndAllKeepTheAnchors) {
    ChainAlliance alliance;
    for (int i = 0; i < 600; ++i) {
        alliance.ledger.grow();
        alliance.step();
    }
    alliance.run(100);
    const auto anchored = sizes_of(alliance.chain);
    EXPECT_GE(anchored.size(), 9U);
    EXPECT_LE(anchored.size(), 12U) << "one a minute, by one of the three";
    EXPECT_EQ(alliance.chain.reverted(), 0U);
    for (std::size_t i = 0; i < 3; ++i) {
        EXPECT_EQ(sizes_of(*alliance.members.at(i).store), anchored);
        EXPECT_EQ(alliance.state(i).size, *anchored.rbegin());
        EXPECT_EQ(alliance.state(i).failed, "");
    }
}

TEST(ChainTurns, AnUnchangedLedgerIsAnchoredOnce) {
    ChainAlliance alliance;
    alliance.run(600);
    EXPECT_EQ(alliance.chain.anchors().size(), 1U);
}

TEST(ChainTurns, TheNextMemberTakesOver) {
    ChainAlliance alliance;
    alliance.members[0].faults.silent = true;  // the first anchor is its turn
    alliance.run(30);
    EXPECT_EQ(alliance.chain.anchors().size(), 1U);
    EXPECT_EQ(alliance.chain.reverted(), 0U);
    EXPECT_THAT(alliance.state(0).failed, testing::HasSubstr("no answer"));
}

TEST(ChainTurns, MembersRotateEvenIfAnAnchorIsAlwaysDue) {
    ChainAlliance alliance(1);
    for (int i = 0; i < 60; ++i) {
        alliance.ledger.grow();
        alliance.work();
        for (std::uint64_t block = 0; block <= test::SimulatedChain::final_after; ++block) {
            alliance.chain.mine();
        }
    }
    EXPECT_GE(alliance.chain.anchors().size(), 50U);
    EXPECT_EQ(doubled(alliance.chain), 0U);
}

TEST(ChainTurns, AMemberWhoseChainAnswersAgainWaitsForTheOneThatTookOver) {
    ChainAlliance alliance;
    alliance.members[0].faults.silent = true;
    for (int i = 0; i < 60 && alliance.chain.pool() == 0; ++i) {
        alliance.work();
    }
    alliance.members[0].faults.silent = false;
    alliance.work();
    EXPECT_EQ(alliance.chain.pool(), 1U);
    alliance.run(60);
    EXPECT_EQ(alliance.chain.anchors().size(), 1U);
    EXPECT_EQ(doubled(alliance.chain), 0U);
}

// The other member asks for signatures again and again, but has no money.
TEST(ChainTurns, NobodyWaitsForeverForAnotherMember) {
    ChainAlliance alliance;
    alliance.members[1].faults.silent = true;
    alliance.members[2].faults.silent = true;
    for (int i = 0; i < 20; ++i) {
        const std::string note = alliance.ledger.view()->certificate()->note;
        alliance.ask(alliance.members[1], note);
        alliance.step();
    }
    EXPECT_EQ(alliance.chain.anchors().size(), 1U);
}

// A schedule of faults.
class ChainSchedule : public testing::TestWithParam<unsigned> {
protected:
    ChainSchedule() { alliance_.chain.has_free_gas = GetParam() > 8; }

    unsigned below(unsigned max) { return static_cast<unsigned>(random_() % max); }

    void break_something(ChainMember& member) {
        switch (below(12)) {
            case 0:
                member.faults.silent = true;
                break;
            case 1:
                member.faults.garbled = true;
                break;
            case 2:
                member.faults.lies = true;
                break;
            case 3:
                alliance_.chain.drop_pool();
                break;
            case 4:
                alliance_.chain.reorganise(1 + below(3), below(2) == 0);
                break;
            case 5:
                alliance_.chain.base_fee = 1'000'000'000ULL * (1 + below(60));
                break;
            case 6:
            case 7:
                member.faults.calls_left = static_cast<int>(below(12));
                break;
            default:
                member.faults = {.calls_left = member.faults.calls_left};
        }
    }

    std::mt19937 random_{GetParam()};
    ChainAlliance alliance_;
};

TEST_P(ChainSchedule, LosesNoAnchorAndRaisesNoFalseAlarm) {
    constexpr int seconds = 1'800;
    for (int i = 0; i < seconds; ++i) {
        if (below(4) == 0) {
            alliance_.ledger.grow();
        }
        if (below(5) == 0) {
            break_something(alliance_.members.at(below(3)));
        }
        alliance_.step();
    }
    for (ChainMember& member : alliance_.members) {
        member.faults = {};
    }
    alliance_.chain.base_fee = 1'000'000'000;
    alliance_.ledger.grow();
    alliance_.run(180);

    const auto anchored = sizes_of(alliance_.chain);
    EXPECT_EQ(*anchored.rbegin(), alliance_.ledger.size());
    EXPECT_GE(anchored.size(), seconds / 60 / 2) << "many are missing";
    EXPECT_LE(anchored.size(), seconds / 60 + 8) << "some are there without need";
    for (const ChainMember& member : alliance_.members) {
        EXPECT_EQ(sizes_of(*member.store), anchored);
    }
}

// One is possible: a chain answers a member again in the second in which another member takes over.
TEST_P(ChainSchedule, BadAnswersDoubleHardlyAnyAnchor) {
    for (int i = 0; i < 900; ++i) {
        if (below(4) == 0) {
            alliance_.ledger.grow();
        }
        if (below(5) == 0) {
            ChainMember& member = alliance_.members.at(below(3));
            const unsigned fault = below(4);
            member.faults = {.silent = fault == 0, .garbled = fault == 1};
        }
        alliance_.step();
    }
    EXPECT_GE(alliance_.chain.anchors().size(), 7U);
    EXPECT_LE(doubled(alliance_.chain), 1U);
}

INSTANTIATE_TEST_SUITE_P(Seeds, ChainSchedule, testing::Range(1U, 11U));

}  // namespace
}  // namespace tanji::node
