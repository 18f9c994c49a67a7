#include "consensus/raft.h"

#include <map>
#include <utility>

#include <gtest/gtest.h>

namespace tanji::consensus {
namespace {

// Node 1 leads, and has committed block 2. Writes and messages wait until the test releases them.
class EarlyCommit : public testing::Test {
protected:
    struct Node {
        Raft raft;
        Token unsynced = {};
        std::map<NodeId, std::vector<Message>> outbox = {};
        std::vector<ReadState> reads = {};
        std::size_t dropped_reads = 0;
    };

    void start(const std::vector<NodeId>& voters, const std::vector<NodeId>& learners = {}) {
        RestoredState restored;
        restored.log.emplace_back().at.index = 1;
        restored.marked = id_of(restored.log.back());
        restored.membership = {
            .number = 1, .voters = voters, .old_voters = {}, .learners = learners
        };
        restored.applied = 1;
        for (const NodeId id : members_of(restored.membership)) {
            Settings settings;
            settings.self = id;
            nodes_.emplace(id, Node{.raft = Raft(settings, restored)});
            raft(id).set_electable(id == 1);
        }
        for (int ticks = 0; ticks < 100; ++ticks) {
            for (auto& [id, each] : nodes_) {
                each.raft.tick();
                sync(id);
                for (const auto& other : nodes_) {
                    deliver(id, other.first);
                }
            }
        }
        ASSERT_EQ(committed(2), 2U);
    }

    Node& node(NodeId id) {
        Node& it = nodes_.at(id);
        for (Ready ready = it.raft.take_ready(); !ready.empty(); ready = it.raft.take_ready()) {
            it.unsynced = ready.write ? ready.write->token : it.unsynced;
            for (Send& send : ready.sends) {
                if (auto* append = std::get_if<Append>(&send.message)) {
                    for (Index i = 1; i <= append->count; ++i) {
                        append->blocks.push_back(blocks_.at(append->prev.index + i));
                    }
                }
                it.outbox[send.to].push_back(send.message);
            }
            if (ready.seal) {
                it.raft.propose(sealed(*ready.seal));
            }
            it.reads.insert(it.reads.end(), ready.reads.begin(), ready.reads.end());
            it.dropped_reads += ready.reads_dropped.size();
        }
        return it;
    }
    Raft& raft(NodeId id) { return node(id).raft; }
    Index committed(NodeId id) { return raft(id).status().committed; }
    void sync(NodeId id) { raft(id).wrote(node(id).unsynced); }
    void deliver(NodeId from, NodeId to) {
        for (const Message& message : std::exchange(node(from).outbox[to], {})) {
            raft(to).step(from, 1, message);
        }
    }
    void propose() {
        raft(1).propose(
            sealed({.slot = *raft(1).open_slot(), .kind = Kind::commands, .membership = {}})
        );
    }
    void announce() {
        propose();
        sync(1);
        ASSERT_TRUE(raft(1).announce(3));
    }
    void replicate(NodeId to) {
        deliver(1, to);
        sync(to);
    }
    static Durable notice(Term term = 1) { return {.term = term, .index = 3, .hash = {3}}; }

private:
    BlockRef sealed(const BlockRequest& request) {
        BlockRef& block = blocks_[request.slot.at.index];
        block.at = request.slot.at;
        block.prev = request.slot.prev;
        block.hash = {static_cast<std::uint8_t>(block.at.index)};
        block.kind = request.kind;
        block.membership = request.membership;
        return block;
    }

    std::map<NodeId, Node> nodes_;
    std::map<Index, BlockRef> blocks_;
};

TEST_F(EarlyCommit, NeedsTheSyncsOfLeaderAndFollower) {
    start({1, 2, 3});
    propose();
    EXPECT_FALSE(raft(1).announce(3));
    sync(1);
    EXPECT_TRUE(raft(1).announce(3));
    EXPECT_FALSE(raft(1).announce(3));
    deliver(1, 2);
    EXPECT_EQ(committed(2), 2U);
    sync(2);
    EXPECT_EQ(committed(2), 3U);
    EXPECT_EQ(committed(1), 2U);
}

TEST_F(EarlyCommit, ANoticeMayOvertakeItsBlockButMustHaveItsHash) {
    start({1, 2, 3});
    propose();
    raft(2).step(1, 1, notice());
    raft(3).step(1, 1, Durable{.term = 1, .index = 3, .hash = {9}});
    replicate(2);
    replicate(3);
    EXPECT_EQ(committed(2), 3U);
    EXPECT_EQ(committed(3), 2U);
}

TEST_F(EarlyCommit, FourVotersNeedAThirdCopyOnAVoter) {
    start({1, 2, 3, 4}, {5});
    announce();
    replicate(2);
    raft(2).step(5, 1, notice());
    deliver(1, 3);
    deliver(3, 2);
    EXPECT_EQ(committed(2), 2U);
    sync(3);
    deliver(3, 2);
    EXPECT_EQ(committed(2), 3U);
}

TEST_F(EarlyCommit, FollowersAloneCommitNothing) {
    start({1, 2, 3});
    propose();
    replicate(2);
    raft(2).step(3, 1, notice());
    EXPECT_EQ(committed(2), 2U);
}

TEST_F(EarlyCommit, NeitherANoticeNorABlockOfAnOlderTermCounts) {
    start({1, 2, 3});
    announce();
    deliver(1, 2);
    raft(2).step(1, 1, Heartbeat{.term = 3, .commit = 2, .read = 0});
    sync(2);
    EXPECT_EQ(committed(2), 2U);
    raft(2).step(1, 1, notice(3));
    EXPECT_EQ(committed(2), 2U);
}

TEST_F(EarlyCommit, NoNoticeCountsDuringAMembershipChange) {
    start({1, 2, 3});
    ASSERT_TRUE(
        raft(1).change_membership({.number = 0, .voters = {1, 2}, .old_voters = {}, .learners = {}})
    );
    for (const Index block : {3U, 4U}) {  // the joint one and the final one
        sync(1);
        EXPECT_FALSE(raft(1).announce(block));
        replicate(2);
        raft(2).step(1, 1, Durable{.term = 1, .index = block, .hash = raft(2).held(block)->hash});
        EXPECT_EQ(committed(2), block - 1);
        deliver(2, 1);
    }
}

TEST_F(EarlyCommit, AReadWaitsForWhatAFollowerMayHaveAnswered) {
    start({1, 2, 3});
    announce();
    replicate(2);
    ASSERT_EQ(committed(2), 3U);
    raft(1).request_read_index(7);
    deliver(1, 3);
    deliver(3, 1);
    EXPECT_TRUE(node(1).reads.empty());
    deliver(2, 1);
    ASSERT_EQ(node(1).reads.size(), 1U);
    EXPECT_EQ(node(1).reads[0].index, 3U);
}

TEST_F(EarlyCommit, ADeposedLeaderDropsAReadOfItsAnnouncedBlock) {
    start({1, 2, 3});
    announce();
    raft(1).request_read_index(7);
    deliver(1, 3);
    deliver(3, 1);
    raft(1).step(2, 1, Heartbeat{.term = 2, .commit = 2, .read = 0});
    EXPECT_EQ(node(1).dropped_reads, 1U);
}

}  // namespace
}  // namespace tanji::consensus
