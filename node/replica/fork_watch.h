// Notices a fork: an elected leader has made nodes commit different blocks, or has made one commit
// a block that the others will never take (docs/consensus.md, "Forks"). Raft alone would only
// stall.
//
// Every few seconds, a node compares the end of its log with that of each other member. If they
// differ, it finds the first differing block by bisection, and shows the other node its own header
// and the votes for its leader. The verdict rests on the headers that voters show. One that lies
// can thereby only mark itself as a node to replace.

#pragma once

#include "consensus/raft.h"
#include "node/replica/cosigner_set.h"
#include "node/replica/election_proofs.h"
#include "node/replica/log_tail.h"
#include "node/replica/ports.h"

#include <map>
#include <optional>
#include <set>
#include <string>

namespace tanji::node {

class ForkWatch {
public:
    // Keeps references.
    struct Dependencies {
        consensus::NodeId self;
        TimeMs tick_ms;
        const consensus::Raft& raft;
        const LogTail& tail;
        const CosignerSet& cosigner_set;
        ElectionProofs& elections;
        Ports ports;
    };
    explicit ForkWatch(const Dependencies& parts) : parts_(parts) {}

    void tick(consensus::Index cosigned_block, TreeSize certified_size);
    void received(consensus::NodeId from, const HistoryQuery& query);
    void received(consensus::NodeId from, const HistoryReply& reply);
    void received(consensus::NodeId from, const ForkReport& report);

    // Empty unless a fork has lasted for some seconds.
    const std::optional<Fork>& fork() const { return fork_; }

private:
    // A voter has another block than this node, and one of the two can never give way.
    struct Dissent {
        ledger::BlockHeader header;
        ForkReport report;
        std::uint64_t since_round = 0;
    };
    struct Peer {
        consensus::Index asked = 0;    // 0: no answer is expected
        consensus::Index agreed = 0;   // the bisection's bounds
        consensus::Index differs = 0;  // 0: no difference is known
        consensus::Index shared = 0;   // the last block that both nodes have committed alike
        std::optional<std::uint64_t> heard_in_round;
        std::optional<ledger::BlockHeader> shown;  // this node's first differing header
        std::optional<Dissent> dissent;
    };

    std::optional<Hash> hash_at(consensus::Index index) const;
    void begin_round(const consensus::Status& status);
    void ask(consensus::NodeId node, consensus::Index block);
    void show(consensus::NodeId node, const ledger::BlockHeader& header);
    consensus::NodeId leader_of(const ledger::BlockHeader& header) const;
    bool differs_first_at(const ledger::BlockHeader& header) const;
    bool is_irreconcilable(consensus::Index block, const ForkReport& report) const;
    std::optional<Fork> judge(const consensus::Status& status, consensus::Index cosigned_block)
        const;
    bool is_silent(const Peer& peer) const;
    void forget_overruled(const consensus::Status& status, TreeSize certified_size);
    consensus::Index maybe_certified(
        const consensus::Status& status, const Fork::Nodes& silent, consensus::Index cosigned_block
    ) const;
    bool is_outvoted(const consensus::Membership& membership) const;
    std::string to_text(const Fork& fork) const;

    Dependencies parts_;
    std::map<consensus::NodeId, Peer> peers_;
    std::set<consensus::NodeId> culprits_;
    std::optional<Fork> fork_;
    consensus::Index committed_ = 0;
    consensus::Term commit_term_ = 0;  // this node's term when it learned of `committed_`
    TimeMs round_age_ms_ = 0;
    std::uint64_t round_ = 0;
};

}  // namespace tanji::node
