#include "consensus/raft.h"

#include <gtest/gtest.h>

namespace tanji::consensus {
namespace {

// Node 1 of three, which follows node 2 in term 1.
class Liveness : public testing::Test {
protected:
    Liveness() { hear(2, 1); }

    static RestoredState founded() {
        RestoredState restored;
        restored.log.emplace_back().at.index = 1;
        restored.marked = id_of(restored.log.back());
        restored.membership = {.number = 1, .voters = {1, 2, 3}, .old_voters = {}, .learners = {}};
        restored.applied = 1;
        return restored;
    }
    Term term() const { return raft_.status().term; }
    void hear(NodeId leader, Term term) { raft_.step(leader, 1, Heartbeat{.term = term}); }
    void wait(int timeouts, NodeId leader = 0) {
        for (int tick = 0; tick < 20 * timeouts; ++tick) {
            raft_.tick();
            if (leader != 0) {
                hear(leader, term());
            }
        }
    }
    bool grants_pre_vote(NodeId to) {
        raft_.step(to, 1, PreVote{.term = term() + 1, .last = raft_.status().last});
        return std::get<PreVoteReply>(raft_.take_ready().sends.back().message).granted;
    }

    Raft raft_{Settings{}, founded()};
};

TEST_F(Liveness, AnyTermUpToTheCeilingIsAdoptedAtOnce) {
    constexpr Term ceiling = Term{1} << 50U;
    raft_.set_term_ceiling(ceiling);
    raft_.take_ready();
    hear(3, ceiling + 1);
    EXPECT_EQ(term(), 1U);
    EXPECT_EQ(raft_.take_ready().notices.at(0).what, NoticeKind::term_too_high);
    hear(3, ceiling);
    EXPECT_EQ(term(), ceiling);
}

TEST_F(Liveness, AboveTheCeilingATermRisesByOnePerTick) {
    raft_.set_term_ceiling(0);
    hear(3, 2);
    hear(3, 3);
    EXPECT_EQ(term(), 2U);
    raft_.depose_leader();
    hear(2, 3);
    EXPECT_EQ(raft_.status().leader, 2U) << "the node's own term always counts";
}

TEST_F(Liveness, ADeposedLeaderGetsPreVotesOnlyIfNobodyElseLeads) {
    raft_.depose_leader();
    EXPECT_EQ(term(), 2U);
    EXPECT_TRUE(grants_pre_vote(3));
    wait(9);
    EXPECT_FALSE(grants_pre_vote(2));
    wait(1);
    EXPECT_TRUE(grants_pre_vote(2));
}

TEST_F(Liveness, ADeposedLeaderIsForgottenAfterTenMinutes) {
    raft_.depose_leader();
    wait(598, 3);
    wait(1);
    EXPECT_FALSE(grants_pre_vote(2));
    wait(1);
    EXPECT_TRUE(grants_pre_vote(2));
}

TEST_F(Liveness, ATransferAvoidsTheDeposedLeader) {
    raft_.depose_leader();
    wait(2);
    raft_.step(3, 1, PreVoteReply{.term = 3, .granted = true});
    raft_.wrote(raft_.take_ready().write->token);
    raft_.step(3, 1, VoteReply{.term = 3, .granted = true});
    for (const NodeId node : {2U, 3U}) {
        raft_.step(node, 1, AppendReply{.term = 3, .accepted = true, .index = 1, .hint = {}});
    }
    ASSERT_TRUE(raft_.transfer_to(0));
    EXPECT_EQ(std::get<TimeoutNow>(raft_.take_ready().sends.back().message).to, 3U);
}

}  // namespace
}  // namespace tanji::consensus
