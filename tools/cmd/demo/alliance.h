// The demo's consortium: its members, roles, scheme, nodes and genesis. All keys are derived from
// the seed with HMAC-SHA-256, so a run can be repeated exactly, and none of them is secret.

#pragma once

#include "ledger/base/crypto.h"
#include "ledger/base/rules.h"
#include "ledger/base/time.h"
#include "ledger/governance/genesis.h"
#include "node/setup/setup.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::node {

struct DemoAlliance {
    ledger::Genesis genesis;
    std::string file;                        // genesis_text(genesis)
    std::map<std::string, SigningKey> keys;  // by member, for commands and votes
    std::vector<NodeKeys> nodes;             // in the order of genesis.nodes
    // For the year of `time` and the year before.
    std::map<std::uint64_t, Bytes> event_keys;
};

struct DemoRequest {
    std::uint64_t seed = 1;
    std::uint64_t nodes = 1;  // 1..4: metro, ev, wallet, registry
    TimeMs time = 0;
    std::vector<std::string> addresses = {};  // peer addresses of the nodes
    TimeMs founded = 0;                       // time of block 1; 0: `time`
    std::uint64_t rules = newest_rules;
};

// Makes a consortium with the members metro 地铁, ev 充电, wallet 钱包, registry 登记, shop 商户,
// verico and verify-b 核查, and the scheme sz-ph. REQUIRES: 1 to 4 nodes, and an address for each.
DemoAlliance build_demo(const DemoRequest& request);

// The demo's secret with that name, for example `event/2026`.
Hash demo_secret(std::uint64_t seed, std::string_view name);
// The demo's key with that name, for example `wallet-1` or `metro/log`.
SigningKey demo_key(std::uint64_t seed, std::string_view name);

}  // namespace tanji::node
