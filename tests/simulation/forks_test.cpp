#include "tests/simulation/scripted_cluster.h"

// An elected leader of four voters tells some of the others that a block of its own is committed.
namespace tanji::simulation {
namespace {

using Repair = node::Fork::Repair;
using Nodes = node::Fork::Nodes;

class Forks : public testing::Test, public ScriptedCluster {
protected:
    Forks() : ScriptedCluster(four_voters(), 1) {
        start();
        faulty_ = &leader();
        for (const auto& member : members_) {
            if (member.get() != faulty_) {
                honest_.push_back(member.get());
            }
        }
        last_ = faulty_->replica().status().last;
        last_hash_ = faulty_->head().block_hash;
    }

    // Blocks with different variants differ.
    node::BlockBytes block(consensus::Term term, TimeMs variant) {
        const consensus::BlockRequest request = {
            .slot = {.at = {term, last_.index + 1}, .prev = last_hash_.bytes, .membership = 1},
            .kind = consensus::Kind::commands,
            .membership = {},
        };
        node::BlockBuilder builder(alliance_.ledger(), alliance_.keys(faulty_->id()).log);
        return builder.seal(request, founded_ms + 10'000 + variant, {})->bytes;
    }
    void deceive(const Member& member, TimeMs variant, bool is_committed = true) {
        node::RaftMessage lie;
        lie.blocks = {block(last_.term, variant)};
        const Index commit = last_.index + (is_committed ? 1 : 0);
        lie.message = consensus::Append{last_.term, last_, last_hash_.bytes, 1, commit, {}};
        faulty_->send_raw(member.id(), std::make_shared<const node::PeerMessage>(lie));
    }
    void leave() {
        run(second / 10);
        faulty_->crash();
        run(30 * second);
    }
    void open_account() {
        const Wish wish = {.number = 1, .account = 1, .not_after = founded_ms + ms_per_day};
        faulty_->submit(wish, true, 5'000, [](const Result<node::Reply>&) {});
        run(second / 10);
    }
    bool passes(NodeId from, NodeId to, const node::PeerMessage& message) override {
        return !loses_ || !loses_(from, to, message);
    }

    std::function<bool(NodeId from, NodeId to, const node::PeerMessage&)> loses_;
    Member* faulty_ = nullptr;
    std::vector<Member*> honest_;
    consensus::Position last_;
    Hash last_hash_;

private:
    static Weather four_voters() {
        Weather weather;
        weather.voters = 4;
        weather.lie = Lie::false_commit;  // so the judge checks only what is certified
        return weather;
    }
    void SetUp() override { weather_.liar = faulty_->id(); }
};

TEST_F(Forks, ThreeHistoriesNeedASuccessorFromTheLastCommonBlock) {
    for (std::size_t i = 0; i < honest_.size(); ++i) {
        deceive(*honest_[i], static_cast<TimeMs>(i));
    }
    leave();
    for (const Member* member : honest_) {
        const node::Fork fork = member->fork().value();
        EXPECT_EQ(fork.last_common, last_.index);
        EXPECT_EQ(fork.dissenters.size(), 2U);
        EXPECT_EQ(fork.culprits, Nodes{faulty_->id()});
        EXPECT_EQ(fork.repair, Repair::successor);
        EXPECT_EQ(fork.last_to_keep, last_.index);
        EXPECT_EQ(fork.ahead, Nodes{});
    }
}

// With the faulty node's signature, the two could have certified their block.
TEST_F(Forks, TheSuccessorKeepsWhatTwoHonestVotersShare) {
    deceive(*honest_[0], 0);
    deceive(*honest_[1], 0);
    deceive(*honest_[2], 1);
    leave();
    EXPECT_EQ(honest_[0]->fork().value().last_to_keep, last_.index + 1);
    EXPECT_EQ(honest_[1]->fork().value().ahead, Nodes{});
    EXPECT_EQ(honest_[2]->fork().value().ahead, (Nodes{honest_[0]->id(), honest_[1]->id()}));
}

TEST_F(Forks, TheSuccessorKeepsWhatAnAbsentVoterMayHaveCosigned) {
    loses_ = [this](NodeId, NodeId to, const node::PeerMessage& message) {
        return to == honest_[2]->id() || std::holds_alternative<node::HistoryReply>(message) ||
               std::holds_alternative<node::CertificateBroadcast>(message);
    };
    open_account();
    honest_[1]->crash();
    loses_ = [this](NodeId from, NodeId, const node::PeerMessage& message) {
        const auto* raft_message = std::get_if<node::RaftMessage>(&message);
        const bool is_lie =
            raft_message != nullptr && !raft_message->blocks.empty() && raft_message->votes.empty();
        return from == faulty_->id() && !is_lie;
    };
    deceive(*honest_[2], 0);
    leave();
    const node::Fork fork = honest_[0]->fork().value();
    EXPECT_EQ(fork.silent, (Nodes{std::from_range, std::set{faulty_->id(), honest_[1]->id()}}));
    EXPECT_EQ(fork.last_to_keep, last_.index + 1);
}

TEST_F(Forks, ALeaderCannotForkCertifiedHistoryByShowingAnotherBlockOfItsOwn) {
    open_account();
    const node::ForkReport report = {
        .header = block(last_.term, 0)->substr(0, ledger::header_bytes),
        .votes = {},
        .committed = last_.index + 1,
    };
    loses_ = [this](NodeId from, NodeId, const node::PeerMessage& message) {
        return from == faulty_->id() && std::holds_alternative<node::HistoryReply>(message);
    };
    for (int round = 0; round < 30; ++round) {
        faulty_->send_raw(honest_[0]->id(), std::make_shared<const node::PeerMessage>(report));
        run(second);
        EXPECT_EQ(honest_[0]->fork(), std::nullopt);
    }
}

TEST_F(Forks, ABlockThatOnlyOneNodeHasCommittedIsAForkOnceTheOthersMoveOn) {
    honest_[0]->replica().set_electable(false);
    deceive(*honest_[0], 0);
    deceive(*honest_[1], 1, false);
    deceive(*honest_[2], 1, false);
    leave();
    for (const Member* member : honest_) {
        EXPECT_EQ(member->fork().value().last_common, last_.index);
    }
}

TEST_F(Forks, ADeceivedNodeLeavesIfAMajorityGoesOn) {
    deceive(*honest_[0], 0);
    run(90 * second);  // the leader's next block is due after a minute
    EXPECT_EQ(honest_[0]->fork().value().repair, Repair::replace_this_node);
    EXPECT_TRUE(honest_[0]->is_quarantined());
    const node::Fork fork = honest_[1]->fork().value();
    EXPECT_EQ(fork.repair, Repair::replace_dissenters);
    EXPECT_EQ(fork.dissenters, Nodes{honest_[0]->id()});
}

TEST_F(Forks, UncommittedBlocksAreNoFork) {
    for (std::size_t i = 0; i < honest_.size(); ++i) {
        deceive(*honest_[i], static_cast<TimeMs>(i), false);
    }
    leave();
    for (const Member* member : honest_) {
        EXPECT_EQ(member->fork(), std::nullopt);
        EXPECT_GT(member->head().block, last_.index);
    }
}

TEST_F(Forks, ABlockThatAVoterHasSignedOnlyForItselfIsNoFork) {
    const node::ForkReport report = {
        .header = block(last_.term + 7, 0)->substr(0, ledger::header_bytes),
        .votes = {},
        .committed = last_.index + 1,
    };
    leave();
    faulty_->start();
    for (int round = 0; round < 30; ++round) {
        faulty_->send_raw(honest_[0]->id(), std::make_shared<const node::PeerMessage>(report));
        run(second / 10);
        EXPECT_EQ(honest_[0]->fork(), std::nullopt);
    }
    faulty_->crash();
    run(30 * second);
    EXPECT_EQ(honest_[0]->fork(), std::nullopt);
}

}  // namespace
}  // namespace tanji::simulation
