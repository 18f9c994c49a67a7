#pragma once

#include "ledger/governance/genesis.h"
#include "ledger/value/crypto.h"
#include "ledger/value/rules.h"
#include "ledger/value/time.h"
#include "node/setup/node_keys.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::node {

// An alliance for the demo. Everything is derived from the seed, so a run can be repeated exactly.
// The keys are not secret: they follow from the seed.
struct DemoAlliance {
    ledger::Genesis genesis;
    std::string file;                                // genesis_text(genesis)
    std::map<std::string, ledger::SigningKey> keys;  // by member, for commands and votes
    std::vector<NodeKeys> nodes;                     // in the order of genesis.nodes
    // For the year of `time` and the year before.
    std::map<std::uint64_t, ledger::Bytes> event_keys;
};

struct DemoRequest {
    std::uint64_t seed = 1;
    std::uint64_t nodes = 1;  // 1..4: metro, ev, wallet, registry
    ledger::TimeMs time = 0;
    std::vector<std::string> addresses = {};  // peer addresses of the nodes
    ledger::TimeMs founded = 0;               // time of block 1; 0: `time`
    std::uint64_t rules = ledger::default_rules;
};

// Makes an alliance with the members metro 地铁, ev 充电, wallet 钱包, registry 登记, shop 商户,
// verico and verify-b 核查, and the scheme sz-ph. REQUIRES: 1 to 4 nodes, and an address for each.
DemoAlliance build_demo(const DemoRequest& request);

// The demo's key with that name, for example `wallet-1` or `metro/log`.
ledger::SigningKey demo_key(std::uint64_t seed, std::string_view name);

}  // namespace tanji::node
