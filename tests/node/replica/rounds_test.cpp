#include "tests/node/replica/small_leader.h"

#include <gtest/gtest.h>

namespace tanji::node {
namespace {

using small::Leader;
using small::noon;

TEST(CosignRounds, OnlyOneRoundIsOpenAndTheNextCoversAllNewBlocks) {
    Leader metro(2);
    ASSERT_TRUE(metro.open());
    metro.grow("c");
    metro.grow("d");
    metro.now += 1'000;
    EXPECT_FALSE(metro.open(true)) << "even if somebody waits";
    const std::uint64_t size = 3;
    auto reply = metro.good(1);
    for (const consensus::NodeId node : {1U, 2U}) {
        reply.line = metro.alliance.line(node, size, metro.tree.root_at(size), noon / 1000);
        metro.hears(node, reply);
    }
    const auto next = metro.open();
    ASSERT_TRUE(next);
    EXPECT_EQ(next->block, 4);
    EXPECT_EQ(next->note, metro.alliance.note(1, 5, metro.tree.root(), {}));
}

TEST(CosignRounds, AnAnnouncedBlockDelaysSmallerRoundsUntilTheTimeoutAndThenReplacesThem) {
    Leader metro(3);
    metro.rounds.announced(metro.tree.block() + 1, metro.now);
    EXPECT_FALSE(metro.open(true));
    metro.now += 2'000;
    EXPECT_TRUE(metro.open(true));
    EXPECT_FALSE(metro.open(true));
    metro.grow("c");
    EXPECT_TRUE(metro.open(true));
    EXPECT_FALSE(metro.open(true));
}

// Followers store certificates, too, but no round of theirs has a beginning.
TEST(CosignRounds, OnlyALeaderKnowsWhenItsRoundBegan) {
    Leader metro(1);
    EXPECT_FALSE(metro.rounds.opened_at());
    ASSERT_TRUE(metro.open());
    EXPECT_EQ(metro.rounds.opened_at(), metro.now);
    metro.rounds.lead(false);
    EXPECT_FALSE(metro.rounds.opened_at());
    metro.rounds.lead(true);
    EXPECT_FALSE(metro.rounds.opened_at());
}

TEST(CosignRounds, WaitsForTheIntervalUnlessAClientWaits) {
    Leader metro(1);
    ASSERT_TRUE(metro.open());
    metro.cosigns(1);
    metro.grow("c");
    metro.now += 49;
    EXPECT_FALSE(metro.open());
    EXPECT_TRUE(metro.open(true));
    metro.cosigns(1);
    metro.grow("d");
    metro.now += 50;
    EXPECT_TRUE(metro.open());
}

TEST(CosignRounds, AnUnchangedTreeIsCosignedAgainAfterTheRefreshTime) {
    Leader metro(1);
    ASSERT_TRUE(metro.open());
    ASSERT_TRUE(metro.cosigns(1).certificate);
    metro.now += 59'999;
    EXPECT_FALSE(metro.open(true));
    metro.now += 1;
    ASSERT_TRUE(metro.open());
    const auto heard = metro.cosigns(1);
    ASSERT_TRUE(heard.certificate);
    EXPECT_EQ(
        heard.certificate->note, metro.alliance.note(1, 3, metro.tree.root(), {1}, noon / 1000 + 60)
    );
}

TEST(CosignRounds, WithoutAQuorumTheNextRoundStartsAfterTwoSeconds) {
    Leader metro(3);
    ASSERT_TRUE(metro.open());
    metro.cosigns(1);
    metro.grow("c");
    metro.now += 1'999;
    EXPECT_FALSE(metro.open());
    metro.now += 1;
    const auto next = metro.open();
    ASSERT_TRUE(next);
    EXPECT_EQ(next->note, metro.alliance.note(1, 4, metro.tree.root(), {}));
    metro.cosigns(2);
    EXPECT_TRUE(metro.cosigns(3).certificate);
}

TEST(CosignRounds, ANewRoundOverTheSameTreeKeepsItsCosignatures) {
    Leader metro(3);
    ASSERT_TRUE(metro.open());
    metro.cosigns(1);
    metro.now += 2'000;
    ASSERT_TRUE(metro.open());
    const auto heard = metro.cosigns(2);
    ASSERT_TRUE(heard.certificate);
    EXPECT_EQ(metro.standing(heard.certificate->note), ledger::Finality::certified);
}

TEST(CosignRounds, LateAnswersMakeASecondCompleteCertificate) {
    Leader metro(4);
    ASSERT_TRUE(metro.open());
    metro.cosigns(1);
    metro.cosigns(2);
    ASSERT_TRUE(metro.cosigns(3).certificate);
    const auto late = metro.cosigns(4);
    ASSERT_TRUE(late.certificate);
    EXPECT_EQ(late.certificate->note, metro.alliance.note(1, 3, metro.tree.root(), {1, 2, 3, 4}));
    EXPECT_FALSE(metro.cosigns(4).certificate) << "once";
}

TEST(CosignRounds, TheCompleteCertificateWaitsForTheLastAnswer) {
    Leader metro(6);  // the quorum is 4
    ASSERT_TRUE(metro.open());
    for (const consensus::NodeId node : {1U, 2U, 3U}) {
        metro.cosigns(node);
    }
    ASSERT_TRUE(metro.cosigns(4).certificate);
    EXPECT_FALSE(metro.cosigns(5).certificate) << "farm has not answered";
    EXPECT_TRUE(metro.cosigns(6).certificate);
    metro.now += 60'000;
    ASSERT_TRUE(metro.open());
    metro.refuses(5, "behind");
    for (const consensus::NodeId node : {1U, 2U, 3U}) {
        metro.cosigns(node);
    }
    ASSERT_TRUE(metro.cosigns(4).certificate);
    EXPECT_TRUE(metro.cosigns(6).certificate);
    EXPECT_FALSE(metro.cosigns(5).certificate) << "at most once";
}

TEST(CosignRounds, ALateRefusalMakesNoSecondCertificate) {
    Leader metro(5);
    ASSERT_TRUE(metro.open());
    metro.refuses(5, "behind");
    for (const consensus::NodeId node : {1U, 2U, 3U}) {
        EXPECT_FALSE(metro.cosigns(node).certificate);
    }
    EXPECT_TRUE(metro.cosigns(4).certificate);
    EXPECT_FALSE(metro.refuses(5, "behind").certificate);
}

TEST(CosignRounds, LateAnswersCountOnlyUntilTheNextRoundEnds) {
    Leader metro(3);
    ASSERT_TRUE(metro.open());
    const auto late = metro.good(3);
    metro.cosigns(1);
    ASSERT_TRUE(metro.cosigns(2).certificate);
    metro.grow("c");
    metro.now += 50;
    ASSERT_TRUE(metro.open());
    EXPECT_TRUE(metro.hears(3, late).certificate);
    metro.cosigns(1);
    ASSERT_TRUE(metro.cosigns(2).certificate);
    EXPECT_FALSE(metro.hears(3, late).counted);
}

TEST(CosignRounds, LosingLeadershipDropsTheRoundAndGainingItStartsOne) {
    Leader metro(3);
    ASSERT_TRUE(metro.open());
    const auto reply = metro.good(2);
    metro.cosigns(1);
    metro.rounds.lead(false);
    EXPECT_FALSE(metro.hears(2, reply).counted);
    metro.now += 100'000;
    EXPECT_FALSE(metro.open(true));
    metro.rounds.lead(true);
    metro.rounds.certified(3);
    EXPECT_TRUE(metro.open()) << "the certificate may have been lost";
}

TEST(CosignRounds, NeverAsksForASmallerTreeThanThisNodeCosigned) {
    Leader metro(1);
    CosignRounds restarted(CosignRounds::Pace{}, metro.alliance.log(1), 4);
    restarted.lead(true);
    restarted.applied(metro.tree.head());
    EXPECT_FALSE(restarted.open(noon, true, metro.alliance.cosigner_set()));
    metro.grow("c");
    restarted.applied(metro.tree.head());
    EXPECT_TRUE(restarted.open(noon, true, metro.alliance.cosigner_set()));
}

TEST(CosignRounds, ACertificateFromElsewhereNeedsNoRoundOfItsOwn) {
    Leader metro(1);
    ASSERT_TRUE(metro.open());
    metro.cosigns(1);
    metro.grow("c");
    metro.rounds.certified(4);
    metro.now += 50;
    EXPECT_FALSE(metro.open());
}

TEST(CosignRounds, AClockThatIsSetBackStopsNothing) {
    Leader metro(2);
    ASSERT_TRUE(metro.open());
    metro.now -= 3'600'000;
    ASSERT_TRUE(metro.open()) << "the open round's two seconds are over by any clock";
    metro.cosigns(1);
    EXPECT_TRUE(metro.cosigns(2).certificate);
}

TEST(CosignRounds, AnotherRootIsReported) {
    Leader metro(4);
    ASSERT_TRUE(metro.open());
    const auto heard = metro.refuses(3, "divergent");
    ASSERT_TRUE(heard.dissent);
    EXPECT_EQ(heard.dissent->node, 3);
    EXPECT_EQ(heard.dissent->size, 3);
    EXPECT_FALSE(heard.counted);
    EXPECT_FALSE(metro.refuses(2, "behind").dissent);
}

TEST(CosignRounds, IsUncertifiableAfterAMinuteOfDivergenceThatLeavesNoQuorum) {
    Leader metro(4);  // the quorum is 3, so two divergent voters are too many
    ASSERT_TRUE(metro.open());
    metro.refuses(3, "divergent");
    metro.now += 120'000;
    EXPECT_FALSE(metro.rounds.is_uncertifiable(metro.now)) << "three are left";
    metro.refuses(4, "divergent");
    metro.now += 59'999;
    EXPECT_FALSE(metro.rounds.is_uncertifiable(metro.now));
    metro.now += 1;
    EXPECT_TRUE(metro.rounds.is_uncertifiable(metro.now));
    ASSERT_TRUE(metro.open());
    metro.cosigns(4);
    EXPECT_FALSE(metro.rounds.is_uncertifiable(metro.now)) << "it agrees again";
}

TEST(CosignRounds, MembersThatAreMerelyAbsentDoNotMakeItUncertifiable) {
    Leader metro(4);
    ASSERT_TRUE(metro.open());
    metro.cosigns(1);
    for (const consensus::NodeId node : {2U, 3U, 4U}) {
        metro.refuses(node, "behind");
    }
    metro.now += 600'000;
    EXPECT_FALSE(metro.rounds.is_uncertifiable(metro.now));
}

}  // namespace
}  // namespace tanji::node
