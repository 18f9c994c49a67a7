#pragma once

#include "tests/simulation/member.h"

namespace tanji::simulation {

// A voter or learner that keeps claiming terms that it has not won. It sends blocks of its own as
// committed, with its own vote and those that it has seen for others. Nothing may come of that, so
// all checkers stay in force.
class Usurper {
public:
    Usurper(World& world, Member& member);

    std::uint64_t claims() const { return claims_; }

private:
    void claim();
    node::RaftMessage claim_of(consensus::Term term);

    World& world_;
    Member& member_;
    Draw draw_;
    std::vector<node::SignedVote> seen_votes_;  // of its last victory, if any
    std::uint64_t claims_ = 0;
};

}  // namespace tanji::simulation
