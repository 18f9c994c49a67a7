// Witness cosigning of checkpoints on one node. Raft orders the blocks; a certificate proves to
// outsiders that a quorum of voters computed the same Merkle root from them. This class runs rounds
// while the node leads (cosign_rounds.h), cosigns (cosigner.h), verifies certificates
// (certificates.h), and halts the node if its tree has diverged (divergence.h). Those parts only
// decide, and this class carries it out through the ports.

#pragma once

#include "node/replica/certificates.h"
#include "node/replica/cosign_rounds.h"
#include "node/replica/cosigner.h"
#include "node/replica/divergence.h"

#include <map>
#include <optional>
#include <string>
#include <variant>

namespace tanji::node {

// The identity and keys with which a node certifies.
struct CosignerIdentity {
    consensus::NodeId node = 0;
    std::string name;  // name of the cosign key
    std::string program;
    const SigningKey& log;
    const SigningKey& cosign;
    CosignerSet cosigner_set;
    consensus::Membership membership;
};

class Certification {
public:
    // `last` is the newest cosigned head according to the superblock. Keeps references to the keys
    // in `identity` and to the ports.
    Certification(
        const CosignRounds::Pace& pace,
        CosignerIdentity identity,
        const CosignedHead& last,
        const Ports& ports
    );

    // Replaces the voters whose signatures count.
    void set_cosigners(CosignerSet cosigner_set, consensus::Membership membership);
    // The newest block that was applied before this start. With it the node can check certificates
    // and cosign before the next block comes, which may take an hour.
    void restore_head(const CosignedHead& head) { head_ = head; }
    // The newest certificate that was stored before this start.
    void restore_certificate(const ledger::CheckpointCertificate& certificate);
    void lead(bool leads);
    // Sends the newest certificate to a node that has connected again. It may have missed it, and
    // without new blocks the next one may take a minute.
    void greet(consensus::NodeId node);
    // A block was applied. If its header states the tree root that its leader had after an earlier
    // block, this node compares that root with its own.
    void applied(const CosignedHead& head, const ledger::BlockHeader& header);
    void received(consensus::NodeId from, const CosignRequest& request);
    void received(consensus::NodeId from, const CosignReply& reply);
    void received(consensus::NodeId from, const CertificateBroadcast& found);
    void received(consensus::NodeId from, const RootQuery& query);
    void received(consensus::NodeId from, const RootReply& reply);
    void received(consensus::NodeId from, const LeafQuery& query);
    void received(consensus::NodeId from, const LeafReply& reply);
    void head_persisted(const CosignedHead& head);
    // A certificate of that size is stored. Returns the time since its round began, if this node
    // leads.
    std::optional<TimeMs> stored(TreeSize size);
    // That leader broke a rule in the current term, so this node does not cosign its heads.
    void fault_of(const PublicKey& log_key);
    void tick(bool fit);
    // Opens a round if one is due. `awaited`: a client waits for a certificate.
    void run(bool awaited);
    // `leader`, which may be this node, has announced that block (consensus/early_commit.h).
    // Another voter offers its cosignature if that is its newest applied block, and so a committed
    // one.
    void announced(consensus::NodeId leader, BlockIndex block);

    TreeSize applied_size() const { return head_.size; }
    TreeSize certified_size() const { return rounds_.certified_size(); }
    // The block of the newest cosigned head. It and the blocks before it are never truncated.
    consensus::Index floor() const { return cosigner_.last().block; }
    bool is_halted() const { return halted_; }
    bool is_uncertifiable() const { return rounds_.is_uncertifiable(ports_.clock.now_ms()); }
    const CosignerSet& cosigner_set() const { return identity_.cosigner_set; }

private:
    LocalTree tree() const;
    Condition condition() const;
    void take(const Cosigner::Step& step);
    void answer(const Cosigner::Answer& answer);
    void answered(consensus::NodeId from, const CosignReply& reply);
    void count_offers();
    void take(const Certificates::CheckResult& found);
    void accuse(const ledger::CheckpointCertificate& against, const Hash& own_root);
    void publish(const ledger::CheckpointCertificate& certificate);
    void persist(const ledger::CheckpointCertificate& certificate);
    void broadcast_certificate();
    void rebroadcast_certificate();
    void disagree(consensus::NodeId peer, TreeSize size, const Hash& root);
    void continue_bisection();
    void begin_leaf_search();
    void continue_leaf_search();
    void ask_again();
    void halt(const std::string& message);

    CosignerIdentity identity_;
    Ports ports_;
    CosignRounds rounds_;
    Cosigner cosigner_;
    Certificates certificates_;
    RootMismatches root_mismatches_;
    std::optional<Bisection> bisection_;
    DivergenceReport divergence_;            // as last reported
    std::optional<LeafSearch> leaf_search_;  // for the leaf in that block
    std::uint32_t bisection_ticks_ = 0;      // ticks since the last answer
    CosignedHead head_;
    // The leader had this node's root just before `head_`, which has not been offered yet.
    bool may_offer_ = false;
    // Each voter's last unsolicited cosignature. Its `round` is set when a round takes it.
    std::map<consensus::NodeId, CosignReply> offers_;
    std::vector<PublicKey> faulty_;
    ledger::CheckpointCertificate newest_;  // last stored certificate; size 0: none
    std::uint32_t uncertified_ticks_ = 0;   // since then, while the tree was larger
    bool fit_ = true;
    bool halted_ = false;
};

}  // namespace tanji::node
