#pragma once

#include "tests/simulation/electors.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace tanji::simulation {

// Decides which faults happen and when. There are never more than the cluster must survive: at any
// time only a minority of voters has a damaged or lost disk.
class Nemesis {
public:
    Nemesis(World& world, Members& members);

    void begin();
    // Starts no new faults. Existing ones stay.
    void freeze() { frozen_ = true; }
    bool is_frozen() const { return frozen_; }
    void start(NodeId node);
    void crash(NodeId node);
    // Nodes that are only in one of the lists cannot communicate with nodes that are only in the
    // other.
    void split(const NodeList& one, const NodeList& other);
    const std::map<std::string, std::uint64_t>& counts() const { return counts_; }
    // It greets every node that it reaches, and is greeted by them.
    void connect_to_all(NodeId node);

private:
    void storm_on();
    void mislead_all_clocks();
    void strike();
    void cut_something();
    void heal_something();
    void damage(NodeId node);
    bool may_damage(NodeId node) const;
    void reconnect(NodeId a, NodeId b);
    bool happens(std::uint64_t ppm_per_second) { return draw_.chance(ppm_per_second / 5); }
    NodeId any() { return draw_.between(1, members_.size()); }
    Member& member(NodeId node) const { return *members_.at(node - 1); }

    World& world_;
    Members& members_;
    Draw draw_;
    Draw time_server_;
    bool is_time_wrong_ = false;
    bool frozen_ = false;
    std::map<std::string, std::uint64_t> counts_;
};

}  // namespace tanji::simulation
