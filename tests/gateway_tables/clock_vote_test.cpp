#include "tools/gateway/core/clock_vote.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::gateway {
namespace {

// The right offset is 0, and the parameter is a wrong one. Only the node "0" is trusted.
class ClockVotes : public testing::TestWithParam<TimeMs> {
public:
    void hear(std::initializer_list<std::optional<TimeMs>> offsets) {
        for (int node = 0; const auto& offset : offsets) {
            vote.set_node_clock(std::to_string(node), node == 0, offset);
            ++node;
        }
    }

    static constexpr std::nullopt_t silent = std::nullopt;
    TimeMs wrong = GetParam();
    ClockVote vote;
};

TEST_P(ClockVotes, AnotherMembersNodeIsOutvoted) {
    hear({0, wrong, 0, 0});
    EXPECT_TRUE(vote.state().is_confirmed);
    EXPECT_EQ(vote.offset(), 0);
    EXPECT_EQ(vote.outvoted_lead("0"), 0);
    EXPECT_EQ(vote.outvoted_lead("1"), wrong);
    hear({0, silent});
    EXPECT_EQ(vote.outvoted_lead("1"), 0);
}

TEST_P(ClockVotes, TheTrustedNodeIsOutvoted) {
    hear({wrong, 0, 0, 0});
    EXPECT_TRUE(vote.state().is_confirmed);
    EXPECT_EQ(vote.offset(), 0);
    EXPECT_EQ(vote.credential_offset(), 0);
    EXPECT_EQ(vote.outvoted_lead("0"), wrong);
}

TEST_P(ClockVotes, TheOwnClockIsOutvotedAsSoonAsItJumps) {
    hear({0, 0, 0, 0});
    vote.set_own_clock(wrong);
    EXPECT_FALSE(vote.state().is_confirmed);
    EXPECT_EQ(vote.state().lead_ms, wrong);
    EXPECT_EQ(vote.offset(), 0);
    EXPECT_EQ(vote.credential_offset(), 0);
    EXPECT_EQ(vote.outvoted_lead("0"), 0);
    vote.set_own_clock(0);
    EXPECT_TRUE(vote.state().is_confirmed);
}

TEST_P(ClockVotes, TheTrustedNodeDecidesATie) {
    hear({0, wrong});
    EXPECT_TRUE(vote.state().is_confirmed);
    hear({wrong, 0});
    EXPECT_FALSE(vote.state().is_confirmed);
}

TEST_P(ClockVotes, ASoleNodeMovesNeitherJobsNorTokens) {
    hear({0});
    hear({wrong});
    EXPECT_FALSE(vote.state().is_confirmed);
    EXPECT_TRUE(vote.state().rests_on_one_node);
    EXPECT_EQ(vote.offset(), wrong);
    EXPECT_EQ(vote.confirmed_offset(), 0);
    EXPECT_EQ(vote.credential_offset(), 0);
}

TEST_P(ClockVotes, TokensUseTheLaterOfTwoClocksThatNeverAgreed) {
    hear({wrong});
    EXPECT_EQ(vote.credential_offset(), std::max<TimeMs>(wrong, 0));
}

TEST_P(ClockVotes, OneUntrustedNodeSetsNoTime) {
    hear({0, wrong, 0});
    hear({silent, wrong, silent});
    EXPECT_FALSE(vote.state().is_confirmed);
    EXPECT_EQ(vote.offset(), 0);
    hear({silent, clock_tolerance_ms, 0});
    EXPECT_TRUE(vote.state().is_confirmed);
    EXPECT_EQ(vote.offset(), 0);
}

TEST_P(ClockVotes, AnOutageConfirmsNoWrongClock) {
    vote.set_own_clock(wrong);
    hear({0, 0});
    hear({silent, silent});
    EXPECT_FALSE(vote.state().is_confirmed);
    EXPECT_EQ(vote.offset(), 0);
}

TEST_P(ClockVotes, WithinTheToleranceTheLaterClockCounts) {
    const TimeMs tolerated = std::clamp(wrong, -clock_tolerance_ms, clock_tolerance_ms);
    hear({tolerated});
    EXPECT_TRUE(vote.state().is_confirmed);
    EXPECT_EQ(vote.offset(), std::max<TimeMs>(tolerated, 0));
}

INSTANTIATE_TEST_SUITE_P(
    Wrong, ClockVotes, testing::Values(300'001, -300'001, 400 * ms_per_day, -400 * ms_per_day)
);

TEST(ClockVote, LedgerTimeThatIsAheadIsNoNodesClock) {
    constexpr TimeMs hour = 3'600'000;
    ClockVote vote;
    vote.set_node_clock("own", true, 23 * hour, 23 * hour);
    EXPECT_TRUE(vote.state().is_confirmed);
    EXPECT_EQ(vote.offset(), 0);
    EXPECT_EQ(vote.state().ledger_lead_ms, 23 * hour);

    vote.set_node_clock("own", true, 25 * hour, 25 * hour);
    EXPECT_FALSE(vote.state().is_confirmed);
    EXPECT_TRUE(vote.state().is_ledger_far_ahead());
}

}  // namespace
}  // namespace tanji::gateway
