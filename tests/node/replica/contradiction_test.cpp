#include "ledger/base/json.h"
#include "ledger/base/rules.h"
#include "ledger/log/evidence.h"
#include "node/replica/certification.h"
#include "tests/node/replica/small_alliance.h"

#include <gtest/gtest.h>

// A quorum signed another history than this node has.
namespace tanji::node {
namespace {

using small::noon;

constexpr TreeSize leaves = 6;

small::Tree tree_with(std::string_view third) {
    small::Tree tree;
    for (const std::string_view leaf :
         {std::string_view("one"),
          std::string_view("two"),
          third,
          std::string_view("four"),
          std::string_view("five")}) {
        tree.add({std::string(leaf)});
    }
    return tree;
}

class Contradiction : public testing::Test, Disk, Transport, Applier, Clock, Observer {
protected:
    Contradiction()
        : own_(tree_with("three")),
          other_(tree_with("another")),
          certification_(
              CosignRounds::Pace{},
              CosignerIdentity{
                  .node = 1,
                  .name = alliance_.cosigner(1),
                  .program = "test",
                  .log = alliance_.log(1),
                  .cosign = alliance_.cosign(1),
                  .cosigner_set = alliance_.cosigner_set(),
                  .membership = {},
              },
              CosignedHead{},
              Ports{
                  .disk = *this, .wire = *this, .applier = *this, .clock = *this, .observer = *this
              }
          ) {
        certification_.restore_head(own_.head());
    }

    // Node 2 leads, and its blocks claim the other tree.
    void hear_a_claim_of_node_2() {
        ledger::BlockHeader header;
        header.leader = alliance_.log(2).id();
        header.claim_index = other_.block();
        header.claim_size = other_.size();
        header.claim_root = other_.root();
        certification_.applied(own_.head(), header);
    }
    // Node 2 answers all questions about its tree.
    void node_2_answers() {
        while (!sent_.empty()) {
            for (const PeerMessage& message : std::exchange(sent_, {})) {
                if (const auto* block = std::get_if<RootQuery>(&message)) {
                    certification_.received(2, answer_of(*block, other_.own()));
                } else if (const auto* leaf = std::get_if<LeafQuery>(&message)) {
                    certification_.received(2, answer_of(*leaf, other_.own()));
                }
            }
        }
    }
    void hear(const std::string& note) { certification_.received(2, CertificateBroadcast{note}); }

    // The keys that are proven guilty, according to the evidence file.
    std::vector<ledger::NoteKey> convicted(const ledger::Evidence& evidence) {
        const auto read = ledger::read_evidence(to_text(evidence));
        EXPECT_TRUE(read);
        std::vector<ledger::NoteKey> known;
        for (const CosignVoter& voter : alliance_.cosigner_set().voters) {
            known.push_back(voter.cosign);
        }
        const auto guilty = ledger::convict(std::get<ledger::CheckpointFork>(*read), known);
        EXPECT_TRUE(guilty) << guilty.error().detail;
        return guilty ? *guilty : std::vector<ledger::NoteKey>();
    }
    ledger::NoteKey key_of(consensus::NodeId node) const {
        return alliance_.cosigner_set().voters.at(node - 1).cosign;
    }

    // The ports
    void write(DiskWrite) override {}
    void persist_head(const CosignedHead&) override {}
    void read(consensus::Index, std::uint64_t, std::uint64_t, Read) override {}
    void send(consensus::NodeId, PeerMessage message) override {
        sent_.push_back(std::move(message));
    }
    void disconnect_peer(consensus::NodeId) override {}
    void fence_peer(consensus::NodeId, consensus::Incarnation) override {}
    void apply(consensus::Index, SealedBlockPtr) override {}
    void persist(const ledger::CheckpointCertificate& certificate) override {
        kept_.push_back(certificate);
    }
    std::optional<ledger::BlockRow> row(BlockIndex block) const override { return own_.row(block); }
    std::uint64_t rules() const override { return newest_rules; }
    Hash root_at(TreeSize size) const override { return own_.root_at(size); }
    Hash leaf_at(LeafIndex index) const override { return own_.leaves()[index]; }
    std::vector<Hash> consistency(TreeSize from, TreeSize to) const override {
        return ledger::consistency_proof(from, to, [this](int level, std::uint64_t index) {
            const auto width = std::size_t{1} << static_cast<unsigned>(level);
            return ledger::tree_root(std::span(own_.leaves()).subspan(index * width, width));
        });
    }
    TimeMs now_ms() const override { return noon + 1'000; }
    void sealed(std::size_t, std::size_t) override {}
    void certified(TreeSize, std::optional<TimeMs>) override {}
    void role_changed(const consensus::Status&) override {}
    void peer_event(consensus::NodeId, std::string_view, const std::string&) override {}
    void quarantined(Quarantine, const std::string&) override {}
    void evidence(const ledger::Evidence& evidence) override { evidence_.push_back(evidence); }
    void divergence(const std::string& report) override { reports_.push_back(*parse_json(report)); }

    small::Alliance alliance_{4};
    small::Tree own_;
    small::Tree other_;
    std::vector<ledger::CheckpointCertificate> kept_;
    std::vector<ledger::Evidence> evidence_;
    std::vector<PeerMessage> sent_;
    std::vector<JsonValue> reports_;
    Certification certification_;
};

TEST_F(Contradiction, TheEvidenceFileProvesWhichNodesCosignedBothHistories) {
    hear(alliance_.note(1, leaves, own_.root(), {1, 2, 3}));
    ASSERT_EQ(kept_.size(), 1U);
    EXPECT_TRUE(evidence_.empty());
    hear(alliance_.note(2, leaves, other_.root(), {2, 3, 4}));
    EXPECT_TRUE(certification_.is_halted());
    ASSERT_EQ(evidence_.size(), 2U);
    EXPECT_EQ(ledger::kind_of(evidence_.front()), "wrong-root");
    EXPECT_EQ(convicted(evidence_.back()), (std::vector{key_of(2), key_of(3)}));
}

TEST_F(Contradiction, ASmallerContradictingTreeIsEvidenceToo) {
    hear(alliance_.note(1, leaves, own_.root(), {1, 2, 3}));
    hear(alliance_.note(2, 4, other_.root_at(4), {2, 3, 4}));
    ASSERT_EQ(evidence_.size(), 2U);
    EXPECT_EQ(convicted(evidence_.back()), (std::vector{key_of(2), key_of(3)}));
}

TEST_F(Contradiction, WithoutAnOwnCertificateTheFileProvesNothing) {
    hear(alliance_.note(2, leaves, other_.root(), {2, 3, 4}));
    EXPECT_TRUE(certification_.is_halted());
    ASSERT_EQ(evidence_.size(), 1U);
    EXPECT_EQ(ledger::kind_of(evidence_.front()), "wrong-root");
}

TEST_F(Contradiction, TheReportNamesTheBlockAtOnceAndThenTheLeaf) {
    hear_a_claim_of_node_2();
    node_2_answers();
    ASSERT_EQ(reports_.size(), 2U);
    for (const JsonValue& report : reports_) {
        EXPECT_EQ(*report.find("block")->integer(), 4U) << "genesis, one, two, and then another";
        EXPECT_EQ(*report.find("other")->find("node")->integer(), 2U);
    }
    hear_a_claim_of_node_2();
    node_2_answers();
    ASSERT_EQ(reports_.size(), 2U) << "the same is not told again";
    EXPECT_TRUE(reports_.front().find("leaf")->is_null());
    const JsonValue* leaf = reports_.back().find("leaf");
    EXPECT_EQ(*leaf->find("index")->integer(), 3U);
    EXPECT_EQ(*leaf->find("own")->string(), to_base64(own_.leaves()[3].view()));
    EXPECT_EQ(*leaf->find("other")->string(), to_base64(other_.leaves()[3].view()));
}

}  // namespace
}  // namespace tanji::node
