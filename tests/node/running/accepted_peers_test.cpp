#include "node/peers/accepted_peers.h"

#include "node/base/file.h"
#include "node/setup/config.h"
#include "node/setup/setup.h"
#include "tests/node/running/cluster_fixture.h"
#include "tests/node/running/running_cluster.h"
#include "tools/cmd/demo/alliance.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

// Which peers a node knows if its own ledger does not name them.
namespace tanji::node {
namespace {

using test::content_of;
using test::RunningCluster;
using test::TemporaryDirectory;
using testing::ElementsAre;
using testing::HasSubstr;

ledger::MembershipHistory memberships_of_four() {
    DemoRequest request{.seed = 1, .nodes = 4, .time = 1'795'219'200'000};
    for (int node = 1; node <= 4; ++node) {
        request.addresses.push_back("127.0.0.1:" + std::to_string(9'000 + node));
    }
    return ledger::genesis_memberships(build_demo(request).genesis);
}

const Hash some_ledger = sha256("a ledger");

auto numbers(const std::vector<PeerNode>& nodes) {
    std::vector<consensus::NodeId> all;
    for (const PeerNode& node : nodes) {
        all.push_back(node.node);
    }
    return all;
}

TEST(AcceptedPeers, AreTheMembersAndTheNodesOfAnOpenDecision) {
    ledger::MembershipHistory membership_history = memberships_of_four();
    ledger::NodeRow fifth = membership_history.nodes.back();
    fifth.node = 5;
    ledger::NodeRow gone = fifth;
    gone.node = 6;
    membership_history.nodes.push_back(fifth);
    membership_history.nodes.push_back(gone);
    EXPECT_THAT(numbers(known_peers(membership_history).nodes), ElementsAre(1, 2, 3, 4));
    membership_history.decision = ledger::OpenDecision{
        .id = {}, .base = 1, .voters = {1, 2, 3, 4}, .learners = {5}, .leaf = 1, .until = 1
    };
    EXPECT_THAT(numbers(known_peers(membership_history).nodes), ElementsAre(1, 2, 3, 4, 5));
    EXPECT_THAT(known_peers(membership_history).voters, ElementsAre(1, 2, 3, 4));
}

TEST(AcceptedPeers, AreReadAsTheyWereWritten) {
    const TemporaryDirectory folder;
    const std::string path = peers_file(folder.path());
    EXPECT_EQ(read_peers(path, some_ledger).value(), AcceptedPeers());
    const AcceptedPeers peers = known_peers(memberships_of_four());
    ASSERT_TRUE(write_peers(path, some_ledger, peers));
    EXPECT_EQ(read_peers(path, some_ledger).value(), peers);
}

TEST(AcceptedPeers, AFileOfAnotherLedgerOrACutOneIsRefusedByName) {
    const TemporaryDirectory folder;
    const std::string path = peers_file(folder.path());
    ASSERT_TRUE(write_peers(path, some_ledger, known_peers(memberships_of_four())));
    const auto other = read_peers(path, sha256("another"));
    ASSERT_FALSE(other);
    EXPECT_THAT(other.error().detail, HasSubstr("peers.json belongs to ledger"));
    const std::string whole = content_of(path);
    for (const std::size_t length : {std::size_t{0}, whole.size() / 2, whole.size() - 3}) {
        ASSERT_TRUE(write_file(path, whole.substr(0, length), 0600, Existing::replace));
        const auto cut = read_peers(path, some_ledger);
        ASSERT_FALSE(cut) << length;
        EXPECT_THAT(cut.error().detail, HasSubstr("peers.json"));
    }
}

TEST(AcceptedPeers, OfANewerMembershipAddToThoseOfTheLedger) {
    const ledger::MembershipHistory membership_history = memberships_of_four();
    AcceptedPeers remembered = {
        .membership = 2,
        .nodes =
            {{.node = 4, .address = "elsewhere:1", .key = {}},
             {.node = 7, .address = "seven:1", .key = {}}},
        .voters = {4, 7}
    };
    const auto known = accepted_peers(membership_history, remembered).nodes;
    EXPECT_THAT(numbers(known), ElementsAre(1, 2, 3, 4, 7));
    EXPECT_EQ(known.at(3), peer_of(membership_history.nodes.at(3)));
    remembered.membership = 1;
    EXPECT_EQ(accepted_peers(membership_history, remembered), known_peers(membership_history));
}

// Genesis named only this node. Others joined later, and then the node lost its log.
TEST(AcceptedPeers, ANodeThatHadPeersRecoversFromThem) {
    RunningCluster alliance({"metro"});
    alliance.stop(0);
    const auto loaded = load_config(alliance.alliance().nodes.at(0).folder + "/node.toml", {});
    ASSERT_TRUE(loaded);
    const std::string data = loaded->config.node.data_dir;
    ASSERT_TRUE(remove_folder(data + "/log"));
    auto logger = Logger::open({.level = LogLevel::info, .file = data + "/again.log"});
    ASSERT_TRUE(logger);
    const auto alone = Node::start(loaded->config, {.quick_stop = true}, **logger);
    ASSERT_FALSE(alone);
    EXPECT_THAT(alone.error().message, HasSubstr("log"));
    const auto starts = [&] {
        return Node::start(loaded->config, {.quick_stop = true}, **logger).has_value();
    };

    const Hash& ledger = alliance.alliance().genesis.ledger;
    AcceptedPeers peers = read_peers(peers_file(data), ledger).value();
    ASSERT_THAT(numbers(peers.nodes), ElementsAre(1));
    peers.membership = 2;
    peers.nodes.push_back(
        {.node = 2, .address = "127.0.0.1:9", .key = test::peer_key(2).public_key()}
    );
    ASSERT_TRUE(write_peers(peers_file(data), ledger, peers));
    EXPECT_FALSE(starts()) << "a learner need not have what the one voter acknowledged";
    peers.voters.insert(2);
    ASSERT_TRUE(write_peers(peers_file(data), ledger, peers));
    const auto among_others = Node::start(loaded->config, {.quick_stop = true}, **logger);
    ASSERT_TRUE(among_others) << among_others.error().message;
    EXPECT_FALSE((*among_others)->is_ready());
    EXPECT_EQ(read_peers(peers_file(data), ledger).value(), peers);
}

}  // namespace
}  // namespace tanji::node
