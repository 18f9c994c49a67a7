#include "tests/simulation/scripted_cluster.h"

#include <gtest/gtest.h>

// Counts the message delays until a command is answered. A message takes longer than all syncs and
// executions together.
namespace tanji::simulation {
namespace {

class DistantCluster : public ScriptedCluster {
public:
    static constexpr Micros delay = 100'000;

    explicit DistantCluster(std::uint64_t voters)
        : ScriptedCluster(
              {.voters = voters, .delay_min = delay, .delay_mean = 0, .certify_interval_ms = 3'000},
              1
          ) {
        start();
    }

    void submit(Member& node, bool until_certified) {
        ++commands_;
        node.submit(
            Wish{.number = commands_, .account = commands_, .not_after = founded_ms + ms_per_day},
            until_certified,
            5'000,
            [this, until_certified, began = timeline_.now()](const Result<node::Reply>& reply) {
                EXPECT_TRUE(reply && (reply->certified || !until_certified));
                delays = (timeline_.now() - began) / delay;
            }
        );
    }
    std::uint64_t delays_at(Member& node, bool until_certified = true) {
        delays = 0;
        submit(node, until_certified);
        run(second);
        return delays;
    }

    std::uint64_t delays = 0;  // of the last answer
    std::uint64_t notices = 0;
    std::set<NodeId> older;  // nodes of another release, which get no durability notices
    bool loses_offers = false;
    bool loses_acknowledgements = false;

private:
    bool passes(NodeId from, NodeId to, const node::PeerMessage& message) override {
        const auto* raft = std::get_if<node::RaftMessage>(&message);
        if (raft != nullptr && std::holds_alternative<consensus::Durable>(raft->message)) {
            ++notices;
            if (older.contains(from) || older.contains(to)) {
                return false;
            }
        }
        if (raft != nullptr && std::holds_alternative<consensus::AppendReply>(raft->message) &&
            loses_acknowledgements) {
            return false;
        }
        const auto* reply = std::get_if<node::CosignReply>(&message);
        return reply == nullptr || reply->round != 0 || !loses_offers;
    }

    std::uint64_t commands_ = 0;
};

TEST(RoundTrips, ThreeVotersCertifyInOneAndMoreVotersInOneAndAHalf) {
    for (const std::uint64_t voters : {3U, 4U, 5U, 7U}) {
        DistantCluster cluster(voters);
        const std::uint64_t delays = voters == 3 ? 2 : 3;
        for (int i = 0; i < 5; ++i) {
            EXPECT_EQ(cluster.delays_at(cluster.leader()), delays) << voters;
            EXPECT_EQ(cluster.delays_at(cluster.follower()), delays + 2) << voters;
        }
    }
}

TEST(RoundTrips, AFollowerWritesItsSuperblockOnceForTheBlockAndOnceForTheRoot) {
    DistantCluster cluster(3);
    const std::uint64_t before = cluster.follower().disk().superblock().seq;
    cluster.delays_at(cluster.leader());
    EXPECT_EQ(cluster.follower().disk().superblock().seq, before + 2);
}

TEST(RoundTrips, OlderNodesAndLostOffersCostAtMostTheSecondOne) {
    DistantCluster cluster(3);
    cluster.older = {cluster.follower().id()};
    EXPECT_EQ(cluster.delays_at(cluster.leader()), 2U);
    cluster.older = {cluster.leader().id()};
    EXPECT_EQ(cluster.delays_at(cluster.leader()), 4U);
    cluster.older = {};
    cluster.loses_offers = true;
    EXPECT_EQ(cluster.delays_at(cluster.leader()), 4U);
}

TEST(RoundTrips, AReadAtTheLeaderSeesWhatOnlyFollowersHaveCommitted) {
    DistantCluster cluster(3);
    cluster.loses_acknowledgements = true;
    cluster.submit(cluster.leader(), true);
    cluster.run(2 * DistantCluster::delay);
    ASSERT_TRUE(cluster.follower().has_account(1));
    ASSERT_FALSE(cluster.leader().has_account(1));
    bool is_seen = false;
    cluster.leader().read(5'000, [&](const Result<BlockIndex>& block) {
        is_seen = block && cluster.leader().has_account(1);
    });
    cluster.run(second);
    cluster.loses_acknowledgements = false;
    cluster.run(second);
    EXPECT_TRUE(is_seen);
}

// Such a round would be refused as `smaller`, and block the next one until its timeout.
TEST(RoundTrips, NoRoundOpensBelowAnAnnouncedBlock) {
    DistantCluster cluster(3);
    cluster.delays_at(cluster.leader());
    cluster.delays_at(cluster.leader(), false);
    cluster.run(second + DistantCluster::delay);  // the interval ends during the next command
    EXPECT_EQ(cluster.delays_at(cluster.leader()), 2U);
}

TEST(RoundTrips, OnlySmallBlocksWithAnAwaitedCertificateAreAnnounced) {
    DistantCluster cluster(3);
    cluster.submit(cluster.leader(), false);
    cluster.run(DistantCluster::delay);
    for (int i = 0; i < 9; ++i) {
        cluster.submit(cluster.leader(), true);
    }
    cluster.run(second);
    cluster.delays_at(cluster.follower(), false);
    EXPECT_EQ(cluster.notices, 0U);
    cluster.delays_at(cluster.leader());
    EXPECT_EQ(cluster.notices, 2U);
}

}  // namespace
}  // namespace tanji::simulation
