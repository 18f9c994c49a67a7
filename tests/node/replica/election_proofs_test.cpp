#include "ledger/governance/membership_decide.h"
#include "tests/node/replica/one_of_three.h"

// Node 2 claims to lead four nodes, with and without the votes for it.
namespace tanji::node {
namespace {

class Election : public test::OneOfThree {
protected:
    Election() : OneOfThree({"127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3", "127.0.0.1:4"}) {}

    // Whether node 1 then follows the sender.
    bool follows(consensus::Term term, std::vector<SignedVote> votes, consensus::NodeId from = 2) {
        now_ += ms_per_s;
        RaftMessage claim;
        claim.message = consensus::Heartbeat{.term = term, .commit = 1, .read = 0};
        claim.clock = now_;
        claim.votes = std::move(votes);
        replica_->received(from, 1, claim, test::SealedBlocks());
        settle();
        return replica_->status().leader == from && replica_->status().term == term;
    }
    void change_voters(std::vector<std::uint64_t> voters, std::vector<std::uint64_t> learners) {
        membership_history_.decision = ledger::OpenDecision{
            .id = {.bytes = {1}},
            .base = 1,
            .voters = std::move(voters),
            .learners = std::move(learners),
            .leaf = 1,
            .until = now_ + ms_per_day,
        };
    }
    void complete_change(ledger::MembershipHistory& history) const {
        while (const auto next = history.next()) {
            ASSERT_TRUE(ledger::add_membership(
                history, {.membership = *next, .block = 1, .leaf = 1, .time = now_}
            ));
        }
    }
    void campaign() {
        while (replica_->status().role != consensus::Role::pre_candidate) {
            replica_->tick();
            settle();
        }
        for (const consensus::NodeId voter : {2U, 3U}) {
            answers(voter, consensus::PreVoteReply{.term = 1, .granted = true}, {});
        }
    }
    void answers(consensus::NodeId from, consensus::Message reply, std::vector<SignedVote> votes) {
        RaftMessage message;
        message.message = std::move(reply);
        message.votes = std::move(votes);
        replica_->received(from, 1, message, test::SealedBlocks());
        settle();
    }
    template <typename Kind>
    bool has_sent() const {
        return std::ranges::any_of(sent_, [](const auto& sent) {
            return std::holds_alternative<Kind>(sent.second);
        });
    }

    TimeMs now_ms() const override { return now_; }
    std::uint64_t rules() const override { return rules_; }
    std::shared_ptr<const ledger::MembershipHistory> proven_memberships() const override {
        return proven_;
    }

    TimeMs now_ = test::start_ms + 1'000;
    std::uint64_t rules_ = newest_rules;
    std::shared_ptr<const ledger::MembershipHistory> proven_;
};

TEST_F(Election, ALeaderNeedsTheVotesOfAMajority) {
    start();
    EXPECT_FALSE(follows(5, {}));
    EXPECT_FALSE(follows(5, votes_for(2, 5, {2, 3})));
    EXPECT_EQ(replica_->status().term, 0U);
    EXPECT_EQ(events_, std::vector<std::string>{"leader.unproven"});
    EXPECT_TRUE(follows(5, votes_for(2, 5, {2, 3, 4})));
}

TEST_F(Election, AVoteCountsOnceAndOnlyForItsCandidateAndTerm) {
    start();
    EXPECT_FALSE(follows(5, votes_for(2, 5, {2, 3, 3})));
    EXPECT_FALSE(follows(5, votes_for(3, 5, {2, 3, 4})));
    EXPECT_FALSE(follows(5, votes_for(2, 4, {2, 3, 4})));
    std::vector<SignedVote> borrowed = votes_for(2, 5, {2, 3, 3});
    borrowed.back().voter = 4;
    EXPECT_FALSE(follows(5, borrowed));
}

TEST_F(Election, AnEarlierVictoryProvesNoLaterTerm) {
    start();
    ASSERT_TRUE(follows(5, votes_for(2, 5, {2, 3, 4})));
    sends(5, 1, {seal(5, 1)});
    EXPECT_FALSE(follows(6, {}));
}

TEST_F(Election, AnUnprovenNodeGetsNoBlockCommittedAndDeposesNobody) {
    start();
    ASSERT_TRUE(follows(5, votes_for(3, 5, {2, 3, 4}), 3));
    for (const consensus::Term term : {5U, 6U}) {
        now_ += ms_per_s;
        last_ = genesis_;
        RaftMessage lie;
        lie.message = consensus::Append{term, genesis_.at, genesis_.hash, 1, 2, {}};
        lie.votes = votes_for(2, term, {2});
        replica_->received(2, 1, lie, test::SealedBlocks{seal(term, 1)});
        settle();
    }
    EXPECT_EQ(last(), 1U);
    EXPECT_EQ(replica_->status().leader, 3U);
}

TEST_F(Election, OnlyTheLeaderGetsAnAnswerToACosignRequest) {
    start();
    const CosignRequest request = {.round = 1, .block = 1, .note = "note"};
    ASSERT_TRUE(follows(5, votes_for(2, 5, {2, 3, 4})));
    replica_->received(3, request);
    EXPECT_FALSE(has_sent<CosignReply>());
    replica_->received(2, request);
    EXPECT_TRUE(has_sent<CosignReply>());
}

TEST_F(Election, ACosignRequestThatOvertakesTheProofIsAnsweredAfterIt) {
    start();
    replica_->received(2, CosignRequest{.round = 1, .block = 1, .note = "note"});
    EXPECT_FALSE(has_sent<CosignReply>());
    ASSERT_TRUE(follows(5, votes_for(2, 5, {2, 3, 4})));
    EXPECT_TRUE(has_sent<CosignReply>());
}

TEST_F(Election, BeforeRules7ALeaderMayBeOfAReleaseWithoutProofs) {
    rules_ = 6;
    start();
    EXPECT_TRUE(follows(5, {}));
}

TEST_F(Election, LearnersAndFormerVotersDoNotCount) {
    change_voters({1, 4}, {2, 3});
    complete_change(membership_history_);
    proven_ = std::make_shared<const ledger::MembershipHistory>(membership_history_);
    start();
    EXPECT_FALSE(follows(5, votes_for(2, 5, {2, 3, 4})));
}

TEST_F(Election, TheNewVotersOfAJointPhaseSuffice) {
    change_voters({1, 3, 4}, {2});
    const auto joint = to_consensus(*membership_history_.next());
    start();
    EXPECT_FALSE(follows(6, votes_for(3, 6, {3, 4}), 3));
    sends(5, 1, {seal(5, 2, joint)});
    EXPECT_TRUE(follows(6, votes_for(3, 6, {3, 4}), 3));
}

TEST_F(Election, ALeaderOutlivesTheVotersThatElectedIt) {
    start();
    sends(5, 1, {seal(5, 1)});
    ASSERT_EQ(last(), 2U);
    restart();
    EXPECT_FALSE(follows(5, {}, 3));
    EXPECT_TRUE(follows(5, {}));
}

TEST_F(Election, ALaggingNodeAcceptsVotersThatAreProven) {
    start();
    EXPECT_FALSE(follows(5, votes_for(2, 5, {2, 3})));
    change_voters({1, 2, 3}, {4});
    complete_change(membership_history_);
    proven_ = std::make_shared<const ledger::MembershipHistory>(membership_history_);
    EXPECT_TRUE(follows(5, votes_for(2, 5, {2, 3})));
}

TEST_F(Election, ALaggingNodeAcceptsWitnessesThatKnowNewerVoters) {
    start();
    EXPECT_FALSE(follows(5, {}));
    EXPECT_TRUE(has_sent<LeaderQuery>());
    replica_->received(3, LeaderReply{.term = 5, .leader = 2, .membership = 3});
    EXPECT_FALSE(follows(5, {})) << "one witness may be faulty";
    replica_->received(4, LeaderReply{.term = 5, .leader = 2, .membership = 1});
    EXPECT_FALSE(follows(5, {})) << "with the same voters, it would have had to count votes";
    replica_->received(4, LeaderReply{.term = 5, .leader = 3, .membership = 3});
    EXPECT_FALSE(follows(5, {}));
    replica_->received(2, LeaderReply{.term = 5, .leader = 2, .membership = 3});
    EXPECT_TRUE(follows(5, {}));
}

TEST_F(Election, ACandidateCountsOnlySignedVotesAndSendsThem) {
    start();
    campaign();
    const consensus::VoteReply granted = {.term = 1, .granted = true};
    answers(2, granted, votes_for(1, 1, {2}));
    answers(3, granted, {});
    answers(3, granted, votes_for(2, 1, {3}));
    EXPECT_EQ(replica_->status().role, consensus::Role::candidate);
    answers(4, granted, votes_for(1, 1, {4}));
    EXPECT_EQ(replica_->status().role, consensus::Role::leader);
    EXPECT_EQ(std::get<RaftMessage>(sent_.back().second).votes, votes_for(1, 1, {2, 4, 1}));
}

TEST_F(Election, TwoLeadersOfATermConvictThoseWhoVotedForBoth) {
    start();
    ASSERT_TRUE(follows(5, votes_for(2, 5, {2, 3, 4})));
    EXPECT_FALSE(follows(5, votes_for(3, 5, {1, 3, 4}), 3));
    std::vector<ledger::NoteKey> keys;
    keys.reserve(membership_history_.nodes.size());
    for (const ledger::NodeRow& node : membership_history_.nodes) {
        keys.push_back(*ledger::parse_vkey(node.log));
    }
    std::vector<ledger::NoteKey> guilty;
    for (const ledger::Evidence& evidence : evidence_) {
        const auto convicted =
            ledger::read_evidence(to_text(evidence)).and_then([&](const auto& read) {
                return convict(read, keys);
            });
        ASSERT_TRUE(convicted) << convicted.error().detail;
        guilty.append_range(*convicted);
    }
    EXPECT_EQ(guilty, (std::vector{keys.at(2), keys.at(3)}));

    auto framed = std::get<ledger::DoubleVote>(evidence_.front());
    framed.b.candidate = 4;
    EXPECT_FALSE(convict(framed, keys));
    framed.b = framed.a;
    EXPECT_FALSE(convict(framed, keys));
}

}  // namespace
}  // namespace tanji::node
