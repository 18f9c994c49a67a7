#pragma once

#include "ledger/base/rules.h"
#include "node/replica/replica.h"
#include "node/setup/setup.h"
#include "tools/cmd/demo/alliance.h"

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

namespace tanji::node::test {

using SealedBlocks = std::vector<SealedBlockPtr>;

inline constexpr TimeMs start_ms = 1'795'219'200'000;

// Node 1 in a cluster of three: its event loop with ports whose disk and network work at once, and
// whose ledger never applies anything. The test sends the messages of node 2.
class OneOfThree : public testing::Test,
                   public Disk,
                   public Transport,
                   public Applier,
                   public Clock,
                   public Observer {
protected:
    OneOfThree() : OneOfThree({"127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3"}) {}
    // For tests that need more voters.
    explicit OneOfThree(const std::vector<std::string>& addresses)
        : alliance_(build_demo(
              {.seed = 7, .nodes = addresses.size(), .time = start_ms, .addresses = addresses}
          )),
          membership_history_(ledger::genesis_memberships(alliance_.genesis)),
          block_builder_(alliance_.genesis.ledger, alliance_.nodes[1].log) {
        const Bytes genesis = ledger::genesis_block(alliance_.file, alliance_.genesis.time);
        genesis_header_ = genesis.substr(0, ledger::header_bytes);
        genesis_ = ref_of(ledger::decode_block(genesis, {})->header, genesis.size());
        last_ = genesis_;
        written_ = {genesis_};
    }

    // Starts the node's event loop with the membership of its ledger.
    void start() { start({genesis_}, genesis_header_); }
    // The same with the blocks that it has written, if none was replaced.
    void restart() { start(written_, last_written_header_); }
    void start(const std::vector<consensus::BlockRef>& log, const Bytes& last_header) {
        const consensus::Membership membership =
            to_consensus(membership_history_.newest().membership);
        consensus::RestoredState restored;
        restored.log = log;
        restored.term = log.back().at.term;
        restored.marked = consensus::id_of(log.back());
        restored.membership = membership;
        restored.applied = 1;
        ReplicaSettings settings;
        settings.last_block_time = start_ms;
        settings.last_header = last_header;
        settings.times = {{.index = 1, .hash = genesis_.hash, .time = start_ms}};
        settings.membership_history =
            std::make_shared<const ledger::MembershipHistory>(membership_history_);
        const ledger::NodeRow& self = *membership_history_.node(1);
        replica_ = std::make_unique<Replica>(
            settings,
            restored,
            CosignerIdentity{
                .node = 1,
                .name = ledger::parse_vkey(self.cosign)->name,
                .program = "test",
                .log = alliance_.nodes[0].log,
                .cosign = alliance_.nodes[0].cosign,
                .cosigner_set = cosigner_set_of(membership_history_),
                .membership = membership,
            },
            CosignedHead{},
            alliance_.genesis.ledger,
            Ports{.disk = *this, .wire = *this, .applier = *this, .clock = *this, .observer = *this}
        );
    }

    // The ports
    void write(DiskWrite write) override {
        unwritten_ = write.token;
        for (const SealedBlockPtr& block : write.blocks) {
            written_.push_back(block->ref);
            last_written_header_ = block->bytes->substr(0, ledger::header_bytes);
        }
    }
    void persist_head(const CosignedHead&) override {}
    void read(consensus::Index, std::uint64_t, std::uint64_t, Read) override {}
    void send(consensus::NodeId to, PeerMessage message) override {
        sent_.emplace_back(to, std::move(message));
    }
    void fence_peer(consensus::NodeId, consensus::Incarnation) override {}
    void disconnect_peer(consensus::NodeId node) override { hung_up_.push_back(node); }
    void apply(consensus::Index, SealedBlockPtr) override {}
    std::uint64_t rules() const override { return newest_rules; }
    void persist(const ledger::CheckpointCertificate&) override {}
    std::optional<ledger::BlockRow> row(BlockIndex) const override { return {}; }
    Hash root_at(TreeSize) const override { return {}; }
    Hash leaf_at(LeafIndex) const override { return {}; }
    std::vector<Hash> consistency(TreeSize, TreeSize) const override { return {}; }
    TimeMs now_ms() const override { return start_ms + 1'000; }
    void sealed(std::size_t, std::size_t) override {}
    void certified(TreeSize, std::optional<TimeMs>) override {}
    void role_changed(const consensus::Status&) override {}
    void peer_event(consensus::NodeId, std::string_view event, const std::string&) override {
        events_.emplace_back(event);
    }
    void quarantined(Quarantine reason, const std::string&) override { quarantine_ = reason; }
    void evidence(const ledger::Evidence& evidence) override { evidence_.push_back(evidence); }
    void divergence(const std::string&) override {}

    // What node 2 does
    // A block that follows the last one.
    std::shared_ptr<SealedBlock> seal(
        consensus::Term term,
        std::uint64_t number,
        const std::optional<consensus::Membership>& membership = {}
    ) {
        return seal_with(block_builder_, term, number, membership);
    }
    std::shared_ptr<SealedBlock> seal_with(
        BlockBuilder& builder,
        consensus::Term term,
        std::uint64_t number,
        const std::optional<consensus::Membership>& membership
    ) {
        const consensus::BlockRequest request = {
            .slot =
                {
                    .at = {.term = term, .index = last_.at.index + 1},
                    .prev = last_.hash,
                    .membership = number,
                },
            .kind = membership ? consensus::Kind::membership : consensus::Kind::commands,
            .membership = membership,
        };
        auto block = std::make_shared<SealedBlock>(*builder.seal(request, now_ms(), {}));
        last_ = block->ref;
        return block;
    }
    std::vector<SignedVote> votes_for(
        consensus::NodeId candidate,
        consensus::Term term,
        const std::vector<consensus::NodeId>& voters
    ) const {
        const Bytes vote = ledger::vote_message(alliance_.genesis.ledger, term, candidate);
        std::vector<SignedVote> votes;
        for (const consensus::NodeId voter : voters) {
            votes.push_back({.voter = voter, .signature = alliance_.nodes[voter - 1].log.sign(vote)}
            );
        }
        return votes;
    }
    // With its signed vote, or with the votes of all nodes for it.
    RaftMessage message_of_2(const consensus::Message& message) const {
        RaftMessage made = {.message = message, .blocks = {}, .last_header = {}, .clock = now_ms()};
        const consensus::Term term = consensus::term_of(message);
        made.votes = is_from_leader(made)
                         ? votes_for(2, term, membership_history_.membership(1)->membership.voters)
                         : votes_for(1, term, {2});
        return made;
    }
    void says(const consensus::Message& message, const SealedBlocks& blocks = {}) {
        replica_->received(2, 1, message_of_2(message), blocks);
        settle();
    }
    void sends(consensus::Term term, consensus::Index commit, const SealedBlocks& blocks) {
        consensus::Append append;
        append.term = term;
        append.prev = {.term = 0, .index = 1};
        append.prev_hash = blocks.front()->ref.prev;
        const auto before = replica_->status().last;
        if (before.index > 1) {
            append.prev = before;
        }
        append.commit = commit;
        append.count = blocks.size();
        says(append, blocks);
    }
    void settle() {
        replica_->run();
        while (const auto token = std::exchange(unwritten_, std::nullopt)) {
            replica_->wrote(*token);
            replica_->run();
        }
    }
    consensus::Index last() const { return replica_->status().last.index; }

    DemoAlliance alliance_;
    ledger::MembershipHistory membership_history_;
    BlockBuilder block_builder_;
    Bytes genesis_header_;
    consensus::BlockRef genesis_;
    consensus::BlockRef last_;
    std::vector<consensus::BlockRef> written_;
    Bytes last_written_header_;
    std::unique_ptr<Replica> replica_;
    std::optional<consensus::Token> unwritten_;
    std::vector<std::pair<consensus::NodeId, PeerMessage>> sent_;
    std::vector<std::string> events_;
    std::vector<ledger::Evidence> evidence_;
    std::vector<consensus::NodeId> hung_up_;
    Quarantine quarantine_ = Quarantine::none;
};

}  // namespace tanji::node::test
