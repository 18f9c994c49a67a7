// Reads and writes the ledger's anchor contract on an EVM chain, over Ethereum JSON-RPC. It
// distinguishes the latest block, which a reorg may replace, from the finalized one. Finalized
// anchors are checked against a Merkle Patricia state proof if the RPC node offers one. Values that
// only steer a transaction, such as nonce and gas price, are taken on trust.

#pragma once

#include "ledger/anchor/anchor.h"
#include "ledger/anchor/evm_client.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tanji::node {

using ledger::LocatedAnchor;

// Hosted chains charge for each request, so a poll reads only what it needs.
enum class PollTarget : std::uint8_t {
    anchors,  // the contract alone
    sending,  // also this node's account, and what a transaction costs
};

// The ledger's contract and this node's account, as the chain shows them at one moment.
struct ContractState {
    ledger::ContractKind kind = ledger::ContractKind::counts_leaves;
    std::uint64_t block = 0;      // the newest one
    ledger::ContractHead newest;  // in that block
    TimeMs time = 0;              // of the block with the newest anchor; 0 if there is none
    TimeMs final_after = 0;       // how long this chain needs until a block is final

    // The contract in the newest final block. It is proven, if the RPC node can prove it.
    std::uint64_t final_block = 0;
    ledger::ContractHead settled;
    std::string unproven;  // why the RPC node proves nothing, in its own words; empty: it does

    // As the last poll for sending showed them.
    std::uint64_t nonce = 0;  // how many transactions of this node's account the chain has executed
    std::uint64_t settled_nonce = 0;  // the same in a final block
    ledger::GasPrice price;
};

// The ledger's contract on a chain, seen through a node of that chain. Calls block until there is
// an answer, and for some seconds at most.
class ChainContract {
public:
    virtual ~ChainContract() = default;

    virtual Result<ContractState> look(PollTarget purpose) = 0;
    // Whether the contract has another anchor or other signers than at the last poll. This is a
    // single request.
    virtual Result<bool> has_changed() = 0;
    // The anchors that were accepted in that block, the oldest first.
    virtual Result<std::vector<LocatedAnchor>> anchors_in(std::uint64_t block) = 0;
    // Proves that the contract's newest anchor in that block is this certificate. If the RPC node
    // proves no final state, the result is a reference (chain_reference.h). Nothing if it only
    // lacks that block's state.
    virtual Result<std::optional<ledger::Anchor>> prove(
        std::uint64_t block, const std::string& source, const std::string& certificate
    ) = 0;
    // Whether the contract counts that address among its present signers.
    virtual Result<bool> is_signer(
        const ledger::ChainAddress& address, std::uint32_t signer_set
    ) = 0;
    // The contract to which the members have left this one. Nothing if they have not, or if the RPC
    // node does not find it.
    virtual std::optional<ledger::ChainAddress> successor() = 0;
    // How much gas a transaction with this data needs. Refused if the contract would refuse it.
    virtual Result<std::uint64_t> gas_for(ByteView data) = 0;
    // Returns when the RPC node has accepted the transaction, not when it is in a block.
    virtual Status send(ByteView transaction) = 0;
};

// Why nodes write no anchor to a contract of ContractKind::counts_leaves, and what to do.
std::string first_contract_alarm(const ledger::ChainAddress& contract);

// The node of a chain at this URL, with or without a path. Connects on first use.
ledger::EvmClient chain_node_at(const std::string& url);

// The contract as a node of the chain shows it by JSON-RPC. Needs no old state of the chain, except
// where anchors follow one another faster than blocks become final.
class RpcContract : public ChainContract {
public:
    struct Dependencies {
        ledger::EvmClient chain;
        ledger::ContractLocation place;
        ledger::ChainAddress account;  // of this node
        Hash ledger;
        std::uint64_t final_blocks = 0;  // 0: the chain says itself what is final
    };
    explicit RpcContract(Dependencies dependencies) : parts_(std::move(dependencies)) {}

    Result<ContractState> look(PollTarget purpose) override;
    Result<bool> has_changed() override;
    Result<std::vector<LocatedAnchor>> anchors_in(std::uint64_t block) override;
    Result<std::optional<ledger::Anchor>> prove(
        std::uint64_t block, const std::string& source, const std::string& certificate
    ) override;
    Result<bool> is_signer(const ledger::ChainAddress& address, std::uint32_t signer_set) override;
    std::optional<ledger::ChainAddress> successor() override;
    Result<std::uint64_t> gas_for(ByteView data) override;
    Status send(ByteView transaction) override;

private:
    Status check_deployment();
    Status read_past();
    const ledger::ChainAddress& contract_at(std::uint64_t block) const;
    Status fetch_blocks(ContractState& look, ledger::ChainBlock& newest);
    Status fetch_latest(ContractState& look);
    Status fetch_finalized(ContractState& look);
    Status fetch_account(ContractState& look, const ledger::ChainBlock& newest);
    Status check_contract_state(const ContractState& look) const;
    Status confirm(ContractState& look, std::uint64_t block);
    // Of the contract that took the anchor in block `anchored_in`.
    Result<const ledger::StateProofResponse*> state_in(
        std::uint64_t block, std::uint64_t anchored_in
    );

    Dependencies parts_;
    bool deployment_checked_ = false;  // this is the right chain, with the contract of this ledger
    struct Former {
        ledger::ChainAddress contract;
        std::uint64_t last_block = 0;  // with an anchor
    };
    std::vector<Former> formers_;  // contracts that this one continues, the newest first
    ContractState last_;
    Hash first_word_;                   // of the contract's storage, at the last poll
    Hash confirmed_;                    // the newest running hash that a final block has
    std::uint64_t nonce_since_ = 0;     // the block in which last_.nonce was seen first
    std::uint64_t proven_block_ = 0;    // of proof_
    ledger::StateProofResponse proof_;  // the last one
};

}  // namespace tanji::node
