#include "node/peers/peer_messenger.h"

#include "tests/node/peers/replaced_nodes.h"
#include "tests/node/running/running_cluster.h"
#include "tests/support/soon.h"

#include <gtest/gtest.h>

namespace tanji::node {
namespace {

using test::ReplacedNodes;
using tests::holds_soon;

// A node's messenger without the node: what its ledger says is given.
class Speaker {
public:
    Speaker(
        const ReplacedNodes& alliance,
        std::uint64_t node,
        const ledger::MembershipHistory& membership_history,
        const std::string& program = "test"
    )
        : key_(alliance.key_of(node)),
          store_(ledger::make_memory_store()),
          messenger_(PeerMessenger::Dependencies{
              .options =
                  {
                      .listen = alliance.now.node(node)->address,
                      .self = node,
                      .ledger = alliance.alliance.genesis.ledger,
                      .nodes = {},
                      .program = program,
                      .present =
                          [number = membership_history.newest().membership.number] {
                              return Present{.marked = {}, .membership = number};
                          },
                      .ignored =
                          [this] {
                              using Until = std::map<consensus::NodeId, TimeMs>;
                              return ignored_ == 0 ? Until() : Until{{ignored_.load(), 1}};
                          },
                  },
              .key = key_,
              .ledger = alliance.alliance.genesis.ledger,
              .membership_history =
                  std::make_shared<const ledger::MembershipHistory>(membership_history),
              .remembered = {},
              .state = *store_,
              .in_loop = [](const std::function<void(Replica&)>&) {},
              .refused = [](std::string_view, const Refusal&) {},
              .on_snapshot_message = [](consensus::NodeId, const PeerMessage&) { return true; },
              .needs_snapshot = [](consensus::NodeId) {},
          }) {
        const auto started = messenger_.start();
        EXPECT_TRUE(started) << started.error().detail;
    }
    ~Speaker() { messenger_.stop(); }
    Speaker(const Speaker&) = delete;
    Speaker& operator=(const Speaker&) = delete;

    AcceptedPeers a_second_passes() { return messenger_.exchange_peers(); }
    void ignore(consensus::NodeId node) {
        ignored_ = node;
        messenger_.close_ignored();
    }
    void ask(int times) {
        for (int i = 0; i < times; ++i) {
            messenger_.ping_peers();
        }
    }
    PeerStatus link_with(std::uint64_t node) const {
        const auto all = messenger_.status();
        const auto found = std::ranges::find(all, node, &PeerStatus::node);
        return found != all.end() ? *found : PeerStatus();
    }
    const PeerMessenger& messenger() const { return messenger_; }
    bool talks_to(std::uint64_t node) const { return link_with(node).connected(); }

private:
    std::atomic<consensus::NodeId> ignored_ = 0;
    SigningKey key_;
    std::unique_ptr<ledger::Store> store_;
    PeerMessenger messenger_;
};

TEST(PeerMessenger, ANodeThatKnowsGenesisAloneLetsInALeaderThatJoinedLater) {
    const ReplacedNodes alliance(test::some_port());
    Speaker metro(alliance, 1, alliance.now);
    Speaker leader(alliance, 5, alliance.now);
    Speaker joining(alliance, 6, alliance.genesis);
    ASSERT_TRUE(holds_soon([&] { return joining.talks_to(1); }));
    EXPECT_FALSE(joining.talks_to(5));
    AcceptedPeers remembered;
    ASSERT_TRUE(holds_soon([&] {
        metro.a_second_passes();
        remembered = joining.a_second_passes();
        return joining.talks_to(5) && leader.talks_to(6);
    }));
    EXPECT_EQ(remembered.membership, 2U);
    EXPECT_TRUE(remembered.voters.contains(5));
}

TEST(PeerMessenger, AnIgnoredVoterIsShutOutWithTheNodesThatOnlyItListed) {
    const ReplacedNodes alliance(test::some_port());
    Speaker liar(alliance, 1, alliance.now);
    const Speaker invented(alliance, 5, alliance.now);
    Speaker honest(alliance, 2, alliance.genesis);
    ASSERT_TRUE(holds_soon([&] {
        liar.a_second_passes();
        honest.a_second_passes();
        return honest.talks_to(1) && honest.talks_to(5);
    }));
    honest.ignore(1);
    EXPECT_EQ(honest.a_second_passes(), known_peers(alliance.genesis));
    EXPECT_TRUE(holds_soon([&] {
        const auto refusal = liar.messenger().refusal_of(2);
        const PeerStatus link = honest.link_with(1);
        return refusal && refusal->code == "ignored" && !link.inbound_control &&
               !link.control.connected;
    }));
}

TEST(PeerMessenger, OnlyTheSameProgramGetsDurabilityNotices) {
    const ReplacedNodes alliance(test::some_port());
    const Speaker metro(alliance, 1, alliance.now);
    const Speaker same(alliance, 2, alliance.now);
    const Speaker upgraded(alliance, 5, alliance.now, "newer");
    const PeerMessenger& messenger = metro.messenger();
    EXPECT_TRUE(holds_soon([&] { return messenger.may_commit_early(2); }));
    ASSERT_TRUE(holds_soon([&] { return metro.talks_to(5); }));
    EXPECT_FALSE(messenger.may_commit_early(5));
}

// The event loop of these nodes does nothing, so no question is answered.
TEST(PeerMessenger, ANodeThatHangsIsNoLongerConnected) {
    const ReplacedNodes alliance(test::some_port());
    Speaker metro(alliance, 1, alliance.now);
    const Speaker hung(alliance, 2, alliance.now);
    ASSERT_TRUE(holds_soon([&] { return metro.talks_to(2); }));
    metro.ask(4);
    EXPECT_TRUE(metro.talks_to(2));
    metro.ask(1);
    EXPECT_FALSE(metro.talks_to(2));
    EXPECT_FALSE(metro.link_with(2).hangs());
    metro.ask(10);
    EXPECT_TRUE(metro.link_with(2).hangs());
}

}  // namespace
}  // namespace tanji::node
