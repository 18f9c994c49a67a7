// Proves the current membership without the state, as a light client would: by replaying the public
// governance entries from genesis on. A node needs this chain of trust to check a snapshot whose
// voters it does not know yet. The entries come from peers, each with an inclusion proof, or from
// the file `alliance.json`, and are verified in both cases.

#pragma once

#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/governance/genesis.h"
#include "ledger/log/checkpoint.h"
#include "ledger/snapshot/snapshot.h"
#include "ledger/verify/audit/replay_governance.h"
#include "ledger/verify/audit/signers.h"
#include "ledger/view.h"
#include "node/replica/peer_message.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::node {

// What the rule of signers.h needs beside the leaves.
struct AllianceProof {
    std::string note;  // the checkpoint to which their paths lead; empty if none is certified yet
    std::vector<ledger::HandoverProof> handovers = {};
};

// The leaves that changed the consortium, and the memberships that follow from them.
class AllianceHistory {
public:
    // REQUIRES: the genesis outlives this object.
    explicit AllianceHistory(const ledger::Genesis& genesis)
        : genesis_(genesis),
          replay_(genesis) {}

    // Takes the next leaf. Refused if it does not follow from genesis and the leaves before it, for
    // example because the governors of that time did not sign it. Do not use the object after that.
    Status add(ProvenLeaf decision);

    // Whether the proof's checkpoint has all these leaves, and the pinned voters or those that a
    // person has confirmed vouch for it. Without that, one governor may have invented the history.
    bool is_endorsed(
        const ledger::MembershipHistory& pinned, const std::optional<Hash>& confirmed_policy
    ) const;

    const ledger::MembershipHistory& membership_history() const {
        return replay_.membership_history();
    }
    std::uint64_t membership() const { return membership_history().newest().membership.number; }
    const std::vector<ProvenLeaf>& decisions() const { return decisions_; }
    const AllianceProof& proof() const { return proof_; }
    void set_proof(AllianceProof proof) { proof_ = std::move(proof); }

private:
    const ledger::Genesis& genesis_;
    ledger::GovernanceReplay replay_;
    std::vector<ProvenLeaf> decisions_;
    AllianceProof proof_;
};

// The next page of such leaves, as large as a message should be.
AllianceReply alliance_page(const ledger::View& view, const AllianceQuery& query);

// The history up to the tree of `size` leaves, checked like one that comes from another node.
// Refused if new nodes could not follow it. REQUIRES: `genesis` outlives the history.
Result<AllianceHistory> alliance_history(
    const ledger::View& view, TreeSize size, const ledger::Genesis& genesis
);

// The same up to the proof's checkpoint, and with that proof.
Result<AllianceHistory> alliance_history(
    const ledger::View& view, AllianceProof proof, const ledger::Genesis& genesis
);
// The newest certificate in the view, and its hand-over certificates.
AllianceProof alliance_proof(const ledger::View& view);

// The leaves that changed the consortium, in a file beside the state. With them a node that lost
// its state knows the membership, even if no other node can tell it.

struct StoredAlliance {
    std::uint64_t membership = 0;  // to which the decisions lead; 0: there is no file
    std::vector<ProvenLeaf> decisions;
    AllianceProof proof;  // empty in the files of releases before 0.7.0
};

// The file's path in the data directory.
std::string alliance_file(const std::string& data_dir);

// Refuses a file that is invalid or of another ledger. The decisions are not verified yet.
Result<StoredAlliance> read_alliance(const std::string& path, const Hash& ledger);
// Replays all decisions again. The caller then asks is_endorsed().
Result<AllianceHistory> follow_alliance(StoredAlliance stored, const ledger::Genesis& genesis);

// The file is synced when this returns. Refused if the decisions are too long for it.
Status write_alliance(const std::string& path, const Hash& ledger, const AllianceHistory& history);

// Learns the membership when unknown voters offer a snapshot, or have elected the leader. Each node
// that names them has to prove it: it sends the leaves that changed the consortium, with their
// inclusion proofs in the tree of its newest certificate. They have to lead from genesis to the
// voters that made it, and the known voters have to vouch for that certificate (signers.h). A node
// that sends nothing or something wrong is skipped, and the next one is asked.
class AllianceFetch {
public:
    struct Dependencies {
        const ledger::Genesis& genesis;
        std::function<void(consensus::NodeId to, PeerMessage message)> send;
        // All nodes that may have a snapshot, except for this one.
        std::function<std::vector<consensus::NodeId>()> peers;
        std::function<
            void(consensus::NodeId peer, std::string_view event, const std::string& message)>
            alarm;
        // Called when the membership of an offer is proven. The offer is valid.
        std::function<void(
            consensus::NodeId from, const AllianceHistory& history, const ManifestReply& offer
        )>
            learned;
        // The policies that are applied or proven here. Null: only that of genesis.
        const ledger::Pinned* pinned = nullptr;
        ledger::Confirmation confirmation = {};
    };
    explicit AllianceFetch(Dependencies parts) : dependencies_(std::move(parts)) {}

    // A snapshot of an unknown membership.
    void offered(consensus::NodeId from, const ManifestReply& offer, TimeMs now);
    // A certificate of unknown voters. It counts as an offer without a snapshot.
    void certified(consensus::NodeId from, const std::string& note, TimeMs now);
    void received(consensus::NodeId from, const AllianceReply& page, TimeMs now);
    void tick(TimeMs now);

    // What this node is waiting for, as part of a sentence. Empty if no such snapshot is offered.
    std::string waits_for() const;

private:
    struct Offer {
        ManifestReply reply;
        ledger::SnapshotManifest manifest;
        ledger::Checkpoint newest;  // of the newest certificate, whose signatures are not checked
        TimeMs heard = 0;
        TimeMs tried = 0;  // when that node was last asked; 0: never

        std::string subject() const;
    };
    struct Asked {
        consensus::NodeId node = 0;
        Offer offer;
        AllianceHistory history;
        AllianceQuery query;
        std::vector<ledger::HandoverProof> handovers = {};
        std::uint64_t bytes = 0;
        TimeMs begun = 0;
        TimeMs until = 0;
    };

    void ask_next(TimeMs now);
    void ask(consensus::NodeId node, const Offer& offer, bool shops, TimeMs now);
    Status take(const AllianceReply& page);
    Status finish() const;
    void ask_for_handovers(LeafIndex from, TimeMs now);
    void take_handovers(const AllianceReply& page, TimeMs now);
    void conclude(TimeMs now);
    void refuse(const std::string& why, TimeMs now);
    void alarm_once(const Asked& about, std::string_view event, const std::string& message);

    Dependencies dependencies_;
    std::map<consensus::NodeId, Offer> offers_;  // the last one of each node
    std::optional<Asked> asked_;
    TimeMs ask_again_ = 0;
    std::map<consensus::NodeId, std::string> alarmed_;  // the last subject
};

}  // namespace tanji::node
