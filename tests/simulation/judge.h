#pragma once

#include "consensus/types.h"
#include "ledger/ledger.h"
#include "node/replica/cosigner_set.h"
#include "node/replica/ports.h"
#include "tests/simulation/account_model.h"
#include "tests/simulation/history.h"
#include "tests/simulation/network.h"
#include "tests/simulation/sim_disk.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace tanji::simulation {

using consensus::Term;

// Checks everything that happens, with the rules C1 to C15 of tests/simulation/README.md. Keeps the
// first error.
class Judge {
public:
    Judge(Timeline& timeline, Alliance& alliance, const Weather& weather);

    bool has_fault() const { return !fault_.empty(); }
    const std::string& fault() const { return fault_; }
    void blame(std::string_view checker, const std::string& what);
    // With dishonest nodes, only certified data is safe.
    bool is_strict() const { return weather_.lie == Lie::none; }
    bool is_honest(NodeId node) const { return node != weather_.liar || is_strict(); }

    // During the run
    void restarted(NodeId node, const SimDisk& disk, const consensus::Status& status);
    void wrote(NodeId node, const node::DiskWrite& write);
    void marked(NodeId node, const SimSuperblock& superblock);
    void superblock_was_damaged(NodeId node) { of(node).superblock.reset(); }
    void ran(NodeId node, const consensus::Status& status);
    void sent(NodeId node, NodeId to, const node::PeerMessage& message, const SimDisk& disk);
    void applied(
        NodeId node,
        const ledger::Applied& applied,
        const ledger::DecodedBlock& block,
        const ledger::Reader& after
    );
    void kept(NodeId node, const ledger::CheckpointCertificate& certificate);
    void quarantined(NodeId node, node::Quarantine reason, const std::string& message);
    void saw_evidence(NodeId node, const ledger::Evidence& evidence);
    void saw_fork(NodeId node, const node::Fork& fork);
    void saw_event(NodeId node, std::string_view event, const std::string& message);

    // At the end
    // Replays the whole committed history with a small model and with a new ledger.
    void replay();
    void check(const History& history);
    // Checks that for every lie that an honest node could see, some node has evidence.
    void check_lies();
    // Checks the tree of a running node against every certificate.
    void check_tree(NodeId node, const ledger::Reader& store, const ledger::Head& head);

    Index committed() const { return committed_.size(); }
    // The newest committed membership.
    const consensus::Membership& membership() const { return membership_; }
    // The newest roster that an honest node has applied.
    const ledger::MembershipHistory& membership_history() const { return membership_history_; }
    TreeSize certified() const { return certified_; }
    std::uint64_t early_commits() const { return early_commits_; }
    std::uint64_t convictions() const { return convictions_; }
    std::uint64_t forks() const { return forks_.size(); }
    std::uint64_t roots_compared() const { return roots_compared_; }
    std::uint64_t states_compared() const { return states_compared_; }
    // The number of histories for which the search found a valid order, and of those for which it
    // gave up.
    std::uint64_t searched() const { return searched_; }
    std::uint64_t given_up() const { return given_up_; }

private:
    struct Seen {
        std::vector<consensus::Hash> log;  // [0] is block 1; the log of the node, synced or not
        Index committed = 0;
        bool fit = true;
        // All blocks that this process ever had.
        std::map<consensus::Position, consensus::Hash> held;
        bool removed = false;  // whether this process reported that it was removed
        bool quiet = false;    // whether it should be silent
        TreeSize kept = 0;     // size of its newest certificate
        std::optional<SimSuperblock> superblock;
        std::map<TreeSize, Hash> said;  // heads that it cosigned for any node
        std::map<Term, Index> synced;   // the last block of each term that it synced in that term
    };
    struct Root {
        TreeSize size = 0;
        Hash root;
        NodeId node = 0;
    };
    struct Committed {
        consensus::Hash hash{};
        NodeId by = 0;
        consensus::Term in = 0;  // term in which the first node committed it
    };

    Seen& of(NodeId node) { return seen_[node]; }
    void check_acknowledged(NodeId node, Index index, const SimDisk& disk, std::string_view what);
    void check_early_commit(NodeId node, const consensus::Status& status);
    void check_order(const History& history);
    void search(const History& history);
    void check_removed(NodeId node, const consensus::Status& status);
    bool execute(const ledger::DecodedBlock& block, const ledger::Applied& applied);
    // Checks that all nodes have the same rows after that block.
    void compare_states(
        const std::string& whose, const ledger::BlockHeader& header, const ledger::Reader& after
    );

    Timeline& timeline_;
    Alliance& alliance_;
    const Weather& weather_;
    std::string fault_;
    std::map<NodeId, Seen> seen_;
    std::map<Term, NodeId> leaders_;
    std::map<std::pair<Term, Index>, consensus::Hash> blocks_;
    std::vector<Committed> committed_;                   // [0] is block 1
    std::map<consensus::Hash, node::BlockBytes> bytes_;  // bytes of written blocks
    // Memberships by the block that introduced them.
    std::map<consensus::Hash, consensus::Membership> introduced_;
    consensus::Membership membership_;
    ledger::MembershipHistory membership_history_;
    Index memberships_of_ = 1;  // the block after which `membership_history_` was valid
    ledger::Pinned pinned_;     // its policies
    std::map<std::pair<Index, Hash>, Root> roots_;  // roots after each block
    // Digest of all rows after some blocks.
    std::map<std::pair<Index, Hash>, Hash> states_;
    std::map<TreeSize, Hash> certificates_;
    std::map<TreeSize, Hash> sizes_;  // roots of committed trees
    TreeSize certified_ = 0;
    // Positions at which an honest node had the other block in its log.
    std::set<consensus::Position> forks_;
    // Positions for which an honest node has an evidence file.
    std::set<consensus::Position> convicted_;
    std::uint64_t early_commits_ = 0;
    std::uint64_t convictions_ = 0;
    std::uint64_t roots_compared_ = 0;
    std::uint64_t states_compared_ = 0;
    std::uint64_t searched_ = 0;
    std::uint64_t given_up_ = 0;
    AccountModel model_;
};

}  // namespace tanji::simulation
