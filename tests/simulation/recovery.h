#pragma once

#include "tests/simulation/clients.h"
#include "tests/simulation/governance.h"
#include "tests/simulation/nemesis.h"

#include <map>
#include <set>
#include <string>

namespace tanji::simulation {

// The end of a run. All faults end for a random set of nodes that can continue (the core), and all
// others are cut off for good. The core then has a minute to agree, answer and certify.
class Recovery {
public:
    Recovery(
        World& world, Members& members, Nemesis& nemesis, Clients& clients, Governance& governance
    );

    enum class Excuse : std::uint8_t {
        none,
        lost,        // data that a majority acknowledged is missing
        time_ahead,  // only lost or removed voters could confirm the time of a block
        strangers    // the nodes that could continue joined while the others were offline
    };
    // Ends the faults. Returns a reason if nothing can be required of the core.
    Excuse mend();
    // Ends the faults for all nodes.
    void mend_all();
    void ask_everybody();
    // Called once a second. Does what the handbook tells an operator to do.
    void help();
    // Why the core has not recovered yet. Empty if it has.
    std::string missing();
    // Whether a node of the core does not know any node that could lead.
    bool has_strangers() const { return !helped_; }
    // Whether a node of the core refuses a block that is ahead of its clock, because too few of the
    // voters that it knows can confirm that time (docs/consensus.md, "Limits").
    bool awaits_absent_voter();

private:
    std::set<NodeId> draw_core(Draw& draw, bool all);
    bool can_elect(const std::set<NodeId>& core, bool among_strangers);
    bool has_all(NodeId node);
    consensus::Position claim_of(NodeId node);
    consensus::Position last_of(NodeId node);
    void cut_off(Draw& draw);
    void wake();
    bool can_certify() const;
    // The nodes of the core that are members now.
    std::vector<NodeId> members_of_core() const;
    std::string questions_of(NodeId node) const;
    Member& member(NodeId node) const { return *members_.at(node - 1); }

    World& world_;
    Members& members_;
    Nemesis& nemesis_;
    Clients& clients_;
    Governance& governance_;
    std::set<NodeId> core_;
    std::map<NodeId, std::set<std::string>> open_;  // requests without an answer
    bool helped_ = true;
};

}  // namespace tanji::simulation
