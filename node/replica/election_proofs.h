// Proofs of election (docs/consensus.md, "Proof of election"). Raft believes any node that claims
// to lead a newer term. Here voters sign their votes, the leader sends them with each Append and
// Heartbeat, and a follower verifies them once for each term, before Raft sees the message. An
// elected leader can still lie; fork_watch.h notices that.

#pragma once

#include "consensus/raft.h"
#include "node/replica/cosigner_set.h"
#include "node/replica/log_tail.h"
#include "node/replica/ports.h"

#include <map>
#include <optional>
#include <vector>

namespace tanji::node {

class ElectionProofs {
public:
    // Keeps references. `cosigner_set` is that of the newest applied membership.
    struct Dependencies {
        consensus::NodeId self;
        const Hash& ledger;
        const SigningKey& log_key;
        const consensus::Raft& raft;
        const LogTail& tail;
        const CosignerSet& cosigner_set;
        Ports ports;
    };
    explicit ElectionProofs(const Dependencies& parts) : parts_(parts) {}

    // Signs a granted vote, or adds the leader's proof. REQUIRES: this node's vote is durable.
    void attach(consensus::NodeId to, RaftMessage& message);
    // Whether Raft may see the message. It may not see a granted vote without its signature, nor
    // the Append or Heartbeat of a node that has not proven its election.
    bool admit(consensus::NodeId from, const RaftMessage& message);

    // Votes that another node has kept of an earlier election. Returns whether `leader` has won it.
    bool learn(
        consensus::Term term, consensus::NodeId leader, const std::vector<SignedVote>& votes
    );
    // Empty if this process has not seen that election.
    std::vector<SignedVote> votes_of(consensus::Term term, consensus::NodeId leader) const;
    // Voters that have signed votes for two candidates in one term.
    const std::vector<consensus::NodeId>& double_voters() const { return double_voters_; }

    // A node that lags behind a change of voters cannot count the votes. It asks those that it
    // knows whom they follow, and has the node's owner prove the voters of a newer certificate.
    void received(consensus::NodeId from, const LeaderQuery& query);
    void received(consensus::NodeId from, const LeaderReply& reply);
    void received(consensus::NodeId from, const CertificateBroadcast& certificate);

    // The node whose claim this one has refused since it last had a leader. 0: none.
    consensus::NodeId doubted() const { return doubted_; }

private:
    using Election = std::pair<consensus::Term, consensus::NodeId>;
    struct Tally {
        std::vector<SignedVote> votes;  // verified, each voter once
        bool is_won = false;
    };

    bool is_demanded() const;
    bool admit_vote(consensus::NodeId from, consensus::Term term, const RaftMessage& message);
    bool admit_leader(const Election& claim, const std::vector<SignedVote>& votes);
    bool has_block_of(const Election& claim) const;
    bool is_confirmed(const Election& claim) const;
    void doubt(const Election& claim);
    SignedVote sign(const Election& election) const;
    bool is_valid(const Election& election, const SignedVote& vote, const CosignerSet& keys) const;
    Tally& tally_of(const Election& election);
    void report_double_votes(const Election& election, const CosignerSet& keys);
    std::vector<consensus::Membership> memberships_in_log() const;

    Dependencies parts_;
    std::map<Election, Tally> tallies_;  // of the last few terms
    Election accepted_;
    consensus::NodeId doubted_ = 0;
    std::map<consensus::NodeId, TimeMs> refused_at_;
    std::map<consensus::NodeId, LeaderReply> followed_;  // each voter's last answer
    std::vector<consensus::NodeId> double_voters_;
};

}  // namespace tanji::node
