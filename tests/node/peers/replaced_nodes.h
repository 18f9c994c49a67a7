#pragma once

#include "node/setup/setup.h"
#include "tests/node/running/cluster_fixture.h"
#include "tools/cmd/demo/alliance.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

// An alliance of four in which node 5 has taken the place of node 4, and node 6 is to take that of
// node 3. Node 6 knows genesis alone.
namespace tanji::node::test {

struct ReplacedNodes {
    // Node N listens at the port first + N.
    explicit ReplacedNodes(std::uint16_t first) {
        DemoRequest request{.seed = 1, .nodes = 4, .time = 1'795'219'200'000};
        for (int node = 1; node <= 4; ++node) {
            request.addresses.push_back("127.0.0.1:" + std::to_string(first + node));
        }
        alliance = build_demo(request);
        genesis = ledger::genesis_memberships(alliance.genesis);
        now = genesis;
        for (const std::uint64_t node : {5U, 6U}) {
            ledger::NodeRow row = genesis.nodes.back();
            row.node = node;
            row.address = "127.0.0.1:" + std::to_string(first + node);
            row.peer = peer_key(node).public_key();
            now.nodes.push_back(row);
        }
        ledger::MembershipRow row = now.memberships.back();
        row.membership.number = 2;
        row.membership.voters = {1, 2, 3, 5};
        now.memberships.push_back(row);
        now.decision = ledger::OpenDecision{
            .id = {}, .base = 2, .voters = {1, 2, 5, 6}, .learners = {}, .leaf = 1, .until = 1
        };
    }

    SigningKey key_of(std::uint64_t node) const {
        return node <= 4 ? alliance.nodes.at(node - 1).peer : peer_key(node);
    }

    DemoAlliance alliance;
    ledger::MembershipHistory genesis;
    ledger::MembershipHistory now;
};

}  // namespace tanji::node::test
