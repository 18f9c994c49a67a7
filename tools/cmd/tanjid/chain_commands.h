// `tanjid chain`: manages the ledger's anchor contract on an EVM chain. `key` makes this node's
// account, `deploy` creates the contract, `status` shows anchors, balances and contradictions, and
// `signers` rotates the signer set. `move` is in chain_move.cpp.

#pragma once

namespace CLI {
class App;
}

// `status` is the exit status, as in commands.h.

namespace tanji::node {

void add_chain_move(CLI::App& chain, int& status);
void add_chain_signers(CLI::App& chain, int& status);

}  // namespace tanji::node
