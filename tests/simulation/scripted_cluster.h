#pragma once

#include "tests/simulation/member.h"
#include "tests/simulation/nemesis.h"

#include <gtest/gtest.h>

namespace tanji::simulation {

// A cluster whose commands and faults a test chooses. The judge checks each step.
class ScriptedCluster {
public:
    ScriptedCluster(const Weather& weather, std::uint64_t seed)
        : seed_(seed),
          weather_(weather),
          alliance_(weather.voters, 0, 0) {
        for (NodeId node = 1; node <= weather.voters; ++node) {
            members_.push_back(std::make_unique<Member>(world_, node, alliance_.cosigner(node)));
        }
    }
    virtual ~ScriptedCluster() = default;

    Member& leader() { return *members_.at(members_.front()->replica().status().leader - 1); }
    Member& follower() { return *members_.at(leader().id() % members_.size()); }
    void run(Micros time) {
        timeline_.run_until(timeline_.now() + time, [] { return false; });
        EXPECT_EQ(judge_.fault(), "");
    }

protected:
    // Returns when there is a leader.
    void start() {
        for (const auto& member : members_) {
            nemesis_.start(member->id());
        }
        run(10 * second);
    }
    // Whether the message reaches its receiver.
    virtual bool passes(NodeId from, NodeId to, const node::PeerMessage& message) = 0;
    void deliver(NodeId from, NodeId to, const Network::Lives& lives, const MessagePtr& message) {
        if (passes(from, to, *message)) {
            members_.at(to - 1)->hear(from, lives, message);
        }
    }

    std::uint64_t seed_;
    Weather weather_;
    Timeline timeline_;
    Alliance alliance_;
    Judge judge_{timeline_, alliance_, weather_};
    Network network_{timeline_, weather_, seed_, std::bind_front(&ScriptedCluster::deliver, this)};
    Members members_;
    World world_{
        .timeline = timeline_,
        .weather = weather_,
        .alliance = alliance_,
        .network = network_,
        .judge = judge_,
        .seed = seed_,
        .trace = {},
        .ttl_of = [this](NodeId node) { return members_.at(node - 1)->life(); },
        .changing = {},
        .offer = {},
        .executed = {},
        .start = {},
    };
    Nemesis nemesis_{world_, members_};
};

}  // namespace tanji::simulation
