#include "tests/model/city.h"
#include "tests/simulation/life.h"

#include <algorithm>

#include <gtest/gtest.h>

// Nodes that join or come back, and need the help of people for it.
namespace tanji::simulation {
namespace {

constexpr Micros joins_within = 60 * second;
constexpr Index blocks_until_pruned = 20;

Story story_of(std::uint64_t voters) {
    model::city_rules = newest_rules;
    model::city_upgrades = false;
    model::city_crowd = 1;
    Story story;
    story.rules = model::city_rules;
    story.voters = voters;
    story.snapshot_every = 4;
    story.keep_blocks = 1;
    for (const model::CityMember& member : model::city_members()) {
        story.keys.push_back(member.name);
    }
    return story;
}

class Joining : public testing::Test {
protected:
    explicit Joining(std::uint64_t voters = 1) : story_(story_of(voters)), life_(story_, "") {}

    Life& life() { return life_; }

    void replace_the_only_node() {
        Decision decision =
            life_.newcomer(life_.judge().membership_history().node(1)->member, true);
        decision.remove = {1};
        carry_out(decision);
        ASSERT_EQ(life_.judge().membership().voters, NodeList{2});
        // A node writes alliance.json a second after the change.
        const Member& node = *life_.nodes().front();
        ASSERT_TRUE(life_.run(joins_within, [&] { return node.proven_membership() == 5; }));
    }
    void prune_the_first_block() {
        Member& node = *life_.nodes().front();
        // Ends at a snapshot, so that the block of the next election does not bring a new one.
        const Index pruned_at = node.head().block + blocks_until_pruned;
        while (node.head().block < pruned_at || node.head().block % story_.snapshot_every != 0) {
            ASSERT_TRUE(life_.ask(node, life_.observation(node.id()), true, joins_within));
        }
        ASSERT_GT(node.disk().first(), 1U);
    }
    void add_learner() { carry_out(life_.newcomer(life_.members_without_node().front(), false)); }
    bool all_follow() {
        return life_.run(joins_within, [&] {
            const std::vector<Member*> nodes = life_.nodes();
            return std::ranges::all_of(nodes, [&](const Member* node) {
                return node->is_up() && node->head().root == nodes.front()->head().root;
            });
        });
    }

private:
    void carry_out(const Decision& decision) {
        ASSERT_EQ(life_.decide(*life_.nodes().front(), decision, joins_within), "ok");
        life_.start_newcomers();
        ASSERT_TRUE(life_.run(joins_within, [&] {
            return !life_.judge().membership_history().decision &&
                   !life_.judge().membership().is_joint();
        }));
    }

    Story story_;
    Life life_;
};

// None of the nodes in the genesis file is left, so the operators of new ones copy alliance.json.
// Some of them copy it from a node that has just begun itself.
TEST_F(Joining, SeveralNodesJoinAtOnce) {
    replace_the_only_node();
    prune_the_first_block();
    for (int i = 0; i < 5; ++i) {
        add_learner();
    }
    EXPECT_TRUE(all_follow());
}

// Two of five voters lose their state, and the others can commit but not certify.
class TwoOfFiveLost : public Joining {
protected:
    TwoOfFiveLost() : Joining(5) {}

    void SetUp() override {
        prune_the_first_block();
        ASSERT_TRUE(all_follow());
    }
    void lose_two_states() {
        for (Member* each : life().nodes()) {
            each->crash();
            if (each->id() > 3) {
                each->lose_state();
            }
        }
    }
    bool certifies() {
        Member& node = *life().nodes().front();
        return life().ask(node, life().observation(node.id()), true, joins_within).has_value();
    }
};

TEST_F(TwoOfFiveLost, BothComeBackAfterAllNodesCrashed) {
    lose_two_states();
    life().calm();
    EXPECT_TRUE(certifies());
    EXPECT_TRUE(all_follow());
    EXPECT_EQ(life().judge().membership().voters.size(), 5U);
}

TEST_F(TwoOfFiveLost, TheGovernorsRemoveOneIfAThirdHasNoSnapshot) {
    Member& third = *life().nodes().at(2);
    third.lose_snapshots();
    lose_two_states();
    // The simulated governors act only under a leader that offers a snapshot.
    third.start();
    third.replica().set_electable(false);
    life().calm();
    EXPECT_TRUE(certifies());
    EXPECT_TRUE(all_follow());
    EXPECT_EQ(life().judge().membership().voters, (NodeList{1, 2, 3, 5}));
}

}  // namespace
}  // namespace tanji::simulation
