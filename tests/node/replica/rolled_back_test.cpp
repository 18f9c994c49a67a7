#include "ledger/base/rules.h"
#include "node/replica/replica.h"
#include "node/setup/founding.h"
#include "node/setup/setup.h"
#include "tools/cmd/demo/alliance.h"

#include <set>
#include <utility>

#include <gtest/gtest.h>

namespace tanji::node {
namespace {

constexpr TimeMs rolled_back_start_ms = 1'795'219'200'000;

// The leader of three voters. The test controls its ports. Nothing is applied, because only
// acknowledgements matter here.
class RolledBackTest : public testing::Test,
                       public Disk,
                       public Transport,
                       public Applier,
                       public Clock,
                       public Observer {
protected:
    RolledBackTest()
        : alliance_(build_demo(
              {.seed = 7,
               .nodes = 3,
               .time = rolled_back_start_ms,
               .addresses = {"127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3"}}
          )) {
        const Bytes genesis = ledger::genesis_block(alliance_.file, rolled_back_start_ms);
        const auto decoded = ledger::decode_block(genesis, {});
        const auto membership_history = std::make_shared<const ledger::MembershipHistory>(
            ledger::genesis_memberships(alliance_.genesis)
        );
        consensus::RestoredState restored;
        restored.log = {ref_of(decoded->header, genesis.size())};
        restored.marked = id_of(restored.log.front());
        restored.membership = to_consensus(membership_history->newest().membership);
        restored.applied = 1;
        ReplicaSettings settings;
        settings.last_block_time = rolled_back_start_ms;
        settings.last_header = genesis.substr(0, ledger::header_bytes);
        settings.membership_history = membership_history;
        const CosignerSet cosigner_set = cosigner_set_of(*membership_history);
        replica_ = std::make_unique<Replica>(
            settings,
            restored,
            CosignerIdentity{
                .node = 1,
                .name = cosigner_set.voters.front().cosign.name,
                .program = "test",
                .log = alliance_.nodes.front().log,
                .cosign = alliance_.nodes.front().cosign,
                .cosigner_set = cosigner_set,
                .membership = restored.membership,
            },
            CosignedHead{},
            alliance_.genesis.ledger,
            Ports{.disk = *this, .wire = *this, .applier = *this, .clock = *this, .observer = *this}
        );
    }

    // The ports
    void write(DiskWrite write) override { unwritten_ = write.token; }
    void persist_head(const CosignedHead&) override {}
    void read(consensus::Index, std::uint64_t, std::uint64_t, Read) override {}
    void send(consensus::NodeId to, PeerMessage message) override {
        if (const auto* raft_message = std::get_if<RaftMessage>(&message);
            raft_message && to == 2) {
            answer_to(raft_message->message);
        }
    }
    void disconnect_peer(consensus::NodeId) override {}
    void fence_peer(consensus::NodeId node, consensus::Incarnation incarnation) override {
        turned_away_.emplace(node, incarnation);
    }
    void apply(consensus::Index, SealedBlockPtr) override {}
    std::uint64_t rules() const override { return newest_rules; }
    void persist(const ledger::CheckpointCertificate&) override {}
    std::optional<ledger::BlockRow> row(BlockIndex) const override { return std::nullopt; }
    Hash root_at(TreeSize) const override { return {}; }
    Hash leaf_at(LeafIndex) const override { return {}; }
    std::vector<Hash> consistency(TreeSize, TreeSize) const override { return {}; }
    TimeMs now_ms() const override { return rolled_back_start_ms; }
    void sealed(std::size_t, std::size_t) override {}
    void certified(TreeSize, std::optional<TimeMs>) override {}
    void role_changed(const consensus::Status& status) override { status_ = status; }
    void peer_event(consensus::NodeId, std::string_view event, const std::string&) override {
        events_.emplace(event);
    }
    void quarantined(Quarantine, const std::string&) override {}
    void evidence(const ledger::Evidence&) override {}
    void divergence(const std::string&) override {}

    // Node 2 grants every vote and acknowledges every block at once.
    void answer_to(const consensus::Message& message) {
        if (const auto* asks = std::get_if<consensus::PreVote>(&message)) {
            answers_.emplace_back(consensus::PreVoteReply{.term = asks->term, .granted = true});
        } else if (const auto* stands = std::get_if<consensus::Vote>(&message)) {
            answers_.emplace_back(consensus::VoteReply{.term = stands->term, .granted = true});
        } else if (const auto* append = std::get_if<consensus::Append>(&message)) {
            acknowledged_ = append->prev.index + append->count;
            answers_.emplace_back(consensus::AppendReply{
                .term = append->term,
                .accepted = true,
                .index = acknowledged_,
                .hint = {},
                .conflict = false,
            });
        }
    }
    void turn() {
        replica_->run();
        if (const auto token = std::exchange(unwritten_, std::nullopt)) {
            replica_->wrote(*token);
        }
        for (const consensus::Message& message : std::exchange(answers_, {})) {
            RaftMessage raft_message;
            raft_message.message = message;
            const Bytes vote = ledger::vote_message(alliance_.genesis.ledger, term_of(message), 1);
            raft_message.votes = {{.voter = 2, .signature = alliance_.nodes[1].log.sign(vote)}};
            replica_->received(2, 1, raft_message, std::vector<SealedBlockPtr>{});
        }
        replica_->run();
    }
    void joins(consensus::Incarnation incarnation, const consensus::Position& marked) {
        replica_->joined(2, incarnation, marked);
        turn();
    }
    // Node 1 leads, and node 2 has acknowledged its first block.
    void lead() {
        joins(1, {.term = 0, .index = 1});
        for (int i = 0; i < 200 && acknowledged_ < 2; ++i) {
            replica_->tick();
            turn();
        }
        turn();
        ASSERT_EQ(status_.role, consensus::Role::leader);
        ASSERT_EQ(acknowledged_, 2U);
    }

    DemoAlliance alliance_;
    std::unique_ptr<Replica> replica_;
    std::optional<consensus::Token> unwritten_;
    std::vector<consensus::Message> answers_;
    consensus::Index acknowledged_ = 0;
    consensus::Status status_;
    std::set<std::pair<consensus::NodeId, consensus::Incarnation>> turned_away_;
    std::set<std::string> events_;
};

TEST_F(RolledBackTest, ARestartedNodeWithAllItsBlocksIsAccepted) {
    lead();
    joins(2, {.term = status_.term, .index = 2});
    EXPECT_TRUE(turned_away_.empty());
    EXPECT_FALSE(events_.contains("rolled_back"));
}

TEST_F(RolledBackTest, ANodeRestartedWithAnOlderDiskIsRefused) {
    lead();
    joins(2, {.term = 0, .index = 1});
    EXPECT_EQ(
        turned_away_, (std::set<std::pair<consensus::NodeId, consensus::Incarnation>>{{2, 2}})
    );
    EXPECT_TRUE(events_.contains("rolled_back"));
}

}  // namespace
}  // namespace tanji::node
