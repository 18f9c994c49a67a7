// `tanjid demo --chain PROGRAM`: runs Anvil, a real EVM node, on the loopback address, and deploys
// the anchor contract there. The nodes then anchor as on any other chain. The chain lives in memory
// and ends with the demo, so the kept node.toml files do not name it.

#pragma once

#include "ledger/anchor/evm_key.h"
#include "tools/cmd/demo/child.h"
#include "tools/cmd/demo/nodes.h"

#include <cstdint>
#include <string>

namespace tanji::node {

class DemoChain {
public:
    // Writes each node's chain.key and the auditor's anchors.toml, and lets the nodes anchor from
    // their next start on. If it throws StartError, they run without a chain.
    DemoChain(const std::string& program, DemoNodes& nodes, std::uint64_t seed);

private:
    void wait_until_ready(const std::string& program);
    void fund(const ledger::ChainAddress& account) const;

    ReservedPort port_;
    ChainSettings settings_;
    DemoChild anvil_;
};

}  // namespace tanji::node
