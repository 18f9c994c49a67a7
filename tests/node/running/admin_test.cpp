#include "api/client/client.h"
#include "tests/node/running/admin_status.h"
#include "tests/node/running/running_cluster.h"
#include "tests/support/soon.h"
#include "tools/cmd/tanjid/admin_commands.h"

#include <algorithm>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tanji::node {
namespace {

using test::RunningCluster;
using testing::HasSubstr;
using testing::Not;

bool has_failed(Node& node, std::string_view name) {
    const auto checks = node.service().readiness();
    const auto found = std::ranges::find(checks, name, &api::Check::name);
    return found != checks.end() && !found->ok;
}

TEST(StatusTable, ShowsTheLeaderTheProgressAndTheProblems) {
    const std::string table = status_table(
        R"({"member":"ev","version":"0.1.0","index":12,"size":40,"certified_size":38,"time":1,)"
        R"("draining":false,"node":2,"role":"leader","term":4,"leader":2,"last_index":13,)"
        R"("durable_index":13,"committed_index":12,"applied_index":12,"recovering":false,)"
        R"("quarantine":{"reason":"divergent","detail":"stands alone"},"nodes":[)"
        R"({"node":1,"member":"metro","voter":true,"leader":false,"connected":false,)"
        R"("program":"","match":7,"lag":6,"clock_offset_ms":-3,"cosigned_size":30,)"
        R"("rules_known":null},)"
        R"({"node":2,"member":"ev","voter":true,"leader":true,"connected":true,"program":"",)"
        R"("match":null,"lag":null,"clock_offset_ms":null,"cosigned_size":38,)"
        R"("rules_known":2}],)"
        R"("checks":{"disk":false},"failed":["disk: below storage.min_free_mb"]})"
    );
    EXPECT_EQ(
        table,
        "node       2 ev, leader of term 4\n"
        "leader     ev (node 2)\n"
        "blocks     last 13, committed 12, applied 12\n"
        "leaves     40, certified 38\n"
        "readiness  NOT READY\n"
        "           disk: below storage.min_free_mb\n"
        "quarantine divergent: stands alone\n"
        "\n"
        "node  member  role      connected  match  lag  clock ms  cosigned  version  rules\n"
        "1     metro   follower  no         7      6    -3        30                 not said\n"
        "2     ev      leader    itself     13     -    -         38        0.1.0    2\n"
    );
}

TEST(ClusterStatus, TellsWhichRulesTheProgramOfEachNodeKnows) {
    RunningCluster cluster({"ann", "ben", "cyd"});
    EXPECT_TRUE(tests::holds_soon([&] {
        return std::ranges::all_of(
            cluster.node(0).service().cluster().nodes,
            [](const api::NodeState& node) { return node.rules_known == newest_rules; }
        );
    }));
}

TEST(Operating, LeadershipIsTransferredToTheNamedMember) {
    RunningCluster cluster({"ann", "ben", "cyd"});
    const std::size_t leader = cluster.leader();
    const std::size_t target = (leader + 1) % cluster.size();
    const std::string name = cluster.alliance().nodes[target].member;
    const auto term = cluster.node(leader).service().cluster().term;

    const auto moved = cluster.node(leader).operating().transfer(name);
    ASSERT_TRUE(moved) << moved.error().detail;
    EXPECT_EQ(moved->member, name);
    EXPECT_GT(moved->term, term);
    EXPECT_EQ(cluster.leader(), target);
}

TEST(Operating, AnImpossibleTransferIsRefusedWithAReason) {
    RunningCluster cluster({"ann", "ben", "cyd"});
    const std::size_t leader = cluster.leader();
    const auto& nodes = cluster.alliance().nodes;
    const std::size_t other = (leader + 1) % cluster.size();
    ASSERT_TRUE(tests::holds_soon([&] {
        return cluster.node(other).service().cluster().leader == leader + 1;
    }));
    const auto at_follower = cluster.node(other).operating().transfer("");
    ASSERT_FALSE(at_follower);
    EXPECT_EQ(at_follower.error().code, ErrorCode::no_leader);
    EXPECT_THAT(at_follower.error().detail, HasSubstr("ask " + nodes[leader].member));

    api::Operator& operating = cluster.node(leader).operating();
    EXPECT_EQ(operating.transfer("shop").error().code, ErrorCode::not_found);
    EXPECT_EQ(operating.transfer(nodes[leader].member).error().code, ErrorCode::bad_request);
    cluster.stop(other);
    EXPECT_TRUE(tests::holds_soon([&] {
        const auto refused = operating.transfer(nodes[other].member);
        return !refused && refused.error().detail == nodes[other].member + " is not connected";
    }));
    EXPECT_EQ(cluster.leader(), leader);
}

TEST(Operating, ADrainedLeaderHandsOverAndRefusesNewWrites) {
    RunningCluster cluster({"ann", "ben", "cyd"});
    const std::size_t leader = cluster.leader();
    cluster.node(leader).operating().drain();
    EXPECT_NE(cluster.node(leader).service().cluster().role, "leader");
    EXPECT_NE(cluster.leader(), leader);
    EXPECT_TRUE(has_failed(cluster.node(leader), "not_draining"));
    EXPECT_TRUE(cluster.node(leader).service().is_draining());
}

TEST(Operating, AStoppingLeaderHandsOverFirst) {
    RunningCluster cluster({"ann", "ben", "cyd"});
    const std::size_t leader = cluster.leader();
    cluster.stop(leader);
    const std::string log = test::content_of(cluster.log_file(leader));
    const auto stopping = log.find("node.stopping");
    ASSERT_NE(stopping, std::string::npos);
    EXPECT_THAT(log.substr(stopping), HasSubstr("leader.elected"));
    EXPECT_NE(cluster.leader(), leader);
}

TEST(Operating, AMemberStaysIgnoredThroughARestartUntilThatIsEnded) {
    RunningCluster cluster({"ann", "ben", "cyd"});
    const std::string admin =
        load_config(cluster.alliance().nodes[0].folder + "/node.toml", {})->config.admin.listen;
    const auto ignore = [&](const std::string& body) {
        auto client =
            api::Client::open({.url = "http://" + admin, .timeout_ms = 60'000, .ca_file = {}});
        return client->post("/admin/ignore", "application/json", body)->status;
    };
    const auto talks_to_ben = [&] {
        return cluster.node(0).service().cluster().nodes.at(1).connected;
    };
    EXPECT_EQ(ignore(R"({"member":"ann","seconds":60})"), 404);
    EXPECT_EQ(ignore(R"({"member":"ben","seconds":2592001})"), 400);
    EXPECT_EQ(ignore(R"({"member":"ben","seconds":3600})"), 200);
    EXPECT_TRUE(tests::holds_soon([&] { return !talks_to_ben(); }));
    cluster.stop(0);
    cluster.start(0);
    EXPECT_TRUE(tests::holds_soon([&] {
        const auto warnings = test::messages(test::admin_status(admin), "warnings");
        return testing::Value(warnings, testing::Contains(HasSubstr("ben (node 2) is shut out")));
    }));
    EXPECT_FALSE(talks_to_ben());
    EXPECT_EQ(ignore(R"({"member":"2","seconds":0})"), 200);
    EXPECT_TRUE(tests::holds_soon(talks_to_ben));
}

TEST(Operating, TheLogLevelChangesWithoutARestart) {
    RunningCluster cluster({"ann"});
    api::Operator& operating = cluster.node(0).operating();
    EXPECT_EQ(operating.set_log_level("loud").error().code, ErrorCode::bad_request);
    EXPECT_TRUE(operating.set_log_level("error"));
    EXPECT_TRUE(operating.set_log_level("info"));
    EXPECT_THAT(test::content_of(cluster.log_file(0)), HasSubstr("log.level"));
}

// On a busy machine the leader may change at any time, so the test asks for it each time.
TEST(Metrics, OfACluster) {
    RunningCluster cluster({"ann", "ben", "cyd"});
    const auto metrics = [&](std::size_t i) { return cluster.node(i).service().metrics(); };
    const auto member = [&](std::size_t i) { return cluster.alliance().nodes[i % 3].member; };
    const auto peer = [](const std::string& name) {
        return "{operator=\"" + name + "\",peer=\"" + name + "\"} ";
    };
    EXPECT_TRUE(tests::holds_soon([&] {
        const std::size_t leader = cluster.leader();
        const std::string text = metrics(leader);
        const std::string other = member(leader + 1);
        const std::string third = member(leader + 2);
        const std::string cosigner = "{member=\"" + other + "\",operator=\"" + other + "\"";
        return text.contains("tanji_raft_peer_connected" + peer(other) + "1\n") &&
               text.contains("tanji_cosigner_size" + cosigner + "} ") &&
               text.contains("tanji_cosignatures_total" + cosigner + ",result=\"counted\"} ") &&
               text.contains("tanji_raft_peer_match_index" + peer(third)) &&
               text.contains("tanji_clock_offset_seconds" + peer(third)) &&
               text.contains("tanji_commands_overdue 0\n");
    }));
    EXPECT_TRUE(tests::holds_soon([&] {
        return !metrics((cluster.leader() + 1) % 3).contains("tanji_raft_peer_match_index{");
    })) << "a follower does not know how far the others are";

    cluster.stop(2);
    EXPECT_TRUE(tests::holds_soon([&] {
        return metrics(0).contains("tanji_raft_peer_connected" + peer(member(2)) + "0\n");
    }));
}

}  // namespace
}  // namespace tanji::node
