// The leader's side of checkpoint cosigning. In a round it asks every voter, including itself, to
// cosign its newest tree head, and makes a certificate once the cosignatures satisfy the policy's
// quorum. Only one round is open at a time, and an idle tree is cosigned again to keep it fresh.
// This class only decides. The caller sends and stores.

#pragma once

#include "ledger/base/crypto.h"
#include "node/replica/cosigner_set.h"
#include "node/replica/peer_message.h"
#include "node/replica/ports.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>

namespace tanji::node {

class CosignRounds {
public:
    struct Pace {
        TimeMs interval_ms = 50;     // between rounds that no client waits for
        TimeMs refresh_ms = 60'000;  // between rounds if the tree does not grow
        TimeMs timeout_ms = 2'000;   // a round without a quorum ends after this time
        // How long a quorum must be impossible before is_uncertifiable().
        TimeMs uncertifiable_after_ms = 60'000;
    };

    // `cosigned` is the last size that this node cosigned, according to the superblock. No round is
    // below it. Keeps a reference to the key.
    CosignRounds(const Pace& pace, const SigningKey& log, TreeSize cosigned);

    // Leadership begins or ends. Drops all rounds with the cosignatures collected in them.
    // Certificates that were made stay valid.
    void lead(bool leads);
    // The newest block that this node has applied.
    void applied(const CosignedHead& head) { newest_ = head; }
    // A certificate of that size is stored. This node or another one made it.
    void certified(TreeSize size) { certified_ = std::max(certified_, size); }
    // The voters will cosign that block without a request, and then refuse smaller trees. So no
    // round opens until it is applied here, or `timeout_ms` has passed.
    void announced(BlockIndex block, TimeMs now) {
        announced_ = block;
        announced_at_ = now;
    }
    // The number of the round that collects cosignatures of that tree; 0: none.
    std::uint64_t round_of(TreeSize size, const Hash& root) const;

    // Opens a round if one is due, and returns the request for every voter, including this node. A
    // round is due if this node leads, the tree has grown or the refresh time is over, no other
    // round is open or it has timed out, and a client waits or the interval has passed.
    std::optional<CosignRequest> open(TimeMs now, bool awaited, const CosignerSet& cosigner_set);

    // A voter has another root at that size.
    struct RootMismatch {
        consensus::NodeId node = 0;
        TreeSize size = 0;
        Hash root;
    };
    struct Heard {
        bool counted = false;  // a new, valid cosignature of its sender
        // Set when the quorum is reached. Set once more, with all cosignatures, when every voter
        // has answered that answered the round before.
        std::optional<ledger::CheckpointCertificate> certificate;
        std::optional<RootMismatch> dissent;
    };
    // An answer from that node. It counts only if it is a cosignature by the node's own key over
    // the tree head of a round that still collects answers.
    Heard answered(
        consensus::NodeId from,
        const CosignReply& reply,
        TimeMs now,
        const CosignerSet& cosigner_set
    );

    // Whether for `uncertifiable_after_ms` so many voters have answered `divergent` that the others
    // are too few for a quorum. Disconnected voters do not count as divergent.
    bool is_uncertifiable(TimeMs now) const;

    TreeSize certified_size() const { return certified_; }
    // When the newest round of this leadership began.
    std::optional<TimeMs> opened_at() const {
        return leads_ && opened_at_ != 0 ? std::optional(opened_at_) : std::nullopt;
    }

private:
    struct Round {
        std::uint64_t number = 0;
        CosignedHead head;
        ledger::Checkpoint checkpoint;
        ledger::NoteLine log;
        std::map<consensus::NodeId, ledger::NoteLine> lines;  // cosignatures
        std::map<consensus::NodeId, ledger::NoteLine> logs;   // log lines of the other voters
        // Names of the signers of `lines` in the policy.
        std::set<std::string, std::less<>> witnesses;
        std::set<consensus::NodeId> fresh;  // nodes that cosigned in this round
        std::set<consensus::NodeId> refused;
        std::size_t certified_with = 0;  // number of cosignatures in its last certificate

        bool has_answer_of(consensus::NodeId node) const {
            return lines.contains(node) || refused.contains(node);
        }
    };

    bool is_due(TimeMs now, bool awaited) const;
    Round* find(std::uint64_t number);
    bool count(
        Round& round,
        consensus::NodeId from,
        const CosignReply& reply,
        const CosignerSet& cosigner_set
    );
    std::optional<ledger::CheckpointCertificate> settle(
        Round& round, const CosignerSet& cosigner_set
    );
    void record_silent_voters(const CosignerSet& cosigner_set);
    void check_quorum_possible(TimeMs now, const CosignerSet& cosigner_set);

    Pace pace_;
    const SigningKey& log_;
    bool leads_ = false;
    bool fresh_ = true;  // no round of this leadership has ended yet
    CosignedHead newest_;
    BlockIndex announced_ = 0;
    TimeMs announced_at_ = 0;
    TreeSize floor_ = 0;
    TreeSize certified_ = 0;  // largest size with a stored certificate
    TreeSize settled_ = 0;    // largest size certified by a round of this node
    std::uint64_t number_ = 0;
    TimeMs opened_at_ = 0;  // 0: no round of this leadership
    std::optional<Round> open_;
    std::optional<Round> closed_;                       // certified, but still collecting answers
    std::map<consensus::NodeId, std::uint64_t> times_;  // time of the last counted cosignature
    std::set<consensus::NodeId> divergent_;             // voters whose last answer was `divergent`
    std::set<consensus::NodeId> silent_;  // voters that did not answer the last round that ended
    std::optional<TimeMs> no_quorum_since_;
};

}  // namespace tanji::node
