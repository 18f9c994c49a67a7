// What the subcommands of `tanjid chain` share: sending transactions from this node's EVM account,
// deploying the anchor contract, and collecting a multi-signature offline to change its signers.
// The running node uses the same account, so a transaction that loses its nonce to an anchor is
// sent again or reported. Success is read from the contract's state.

#pragma once

#include "ledger/anchor/anchor_contract.h"
#include "ledger/anchor/evm_client.h"
#include "ledger/anchor/evm_key.h"
#include "ledger/base/result.h"
#include "node/anchors/anchor_source.h"
#include "tools/cmd/tanjid/config_commands.h"

#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace tanji::node {

// Addresses in any order. Without a threshold, as many have to sign as certify a checkpoint.
Result<ledger::ContractSigners> read_signers(
    const std::vector<std::string>& addresses, std::uint16_t threshold
);

// This node's account on the chain, for the commands that change the contract.
class ChainAccount {
public:
    // Prints what is missing, and returns the exit status for it.
    static std::expected<ChainAccount, int> open(const ConfigSelection& choice);

    const ChainSettings& settings() const { return settings_; }
    const Hash& ledger() const { return ledger_; }
    const ledger::ChainKey& key() const { return key_; }
    ledger::EvmClient& chain() { return chain_; }

    // The contract in the settings.
    Result<ledger::ContractLocation> contract() const;
    // What the running node found in a contract that is not of this ledger; empty: nothing.
    std::string contradiction(const ledger::ContractLocation& place) const;
    // Refuses an address without one of our contracts.
    Result<ledger::ContractKind> kind_of(const ledger::ChainAddress& contract);

    // Calls a contract, and waits up to `wait_s` seconds until a block makes `done` true.
    Status call(
        const ledger::ChainAddress& contract,
        const Bytes& data,
        std::int64_t wait_s,
        const std::function<bool(const ledger::ContractHead& head)>& done
    );

private:
    ChainAccount(
        ChainSettings settings,
        std::string data_dir,
        const Hash& ledger,
        ledger::ChainKey key,
        ledger::EvmClient chain
    );

    ChainSettings settings_;
    std::string data_dir_;
    Hash ledger_;
    ledger::ChainKey key_;
    ledger::EvmClient chain_;
};

// Prints the error, and returns the exit status: 5 if the chain gave no answer.
int print_chain_error(const Error& error);

// The RPC node, if it is one of the chain in the settings.
Result<ledger::EvmClient> open_chain(const ChainSettings& settings);

// The id of the ledger with this genesis file.
Result<Hash> read_ledger_id(const std::string& genesis_file);

struct SentTransaction {
    Hash hash;
    std::uint64_t nonce = 0;
};
// Sends a transaction, without `to` one that makes a contract. Refuses if it would have no effect,
// or costs too much.
Result<SentTransaction> send_transaction(
    ledger::EvmClient& chain,
    const ChainSettings& settings,
    const ledger::ChainKey& key,
    const std::optional<ledger::ChainAddress>& to,
    const Bytes& data
);

// Whether a block has a transaction with this nonce. It may be another one.
bool has_nonce_passed(
    ledger::EvmClient& chain, const ledger::ChainAddress& account, const SentTransaction& sent
);

// Sends the transaction that makes a contract, and waits until a block has it. Returns its address.
// Some chains choose the address in their own way, so it is read from the receipt.
Result<ledger::ChainAddress> deploy_contract(
    ledger::EvmClient& chain,
    const ChainSettings& settings,
    const ledger::ChainKey& key,
    const Bytes& creation,
    std::int64_t wait_s
);

// Refuses a contract that does not find this signer. On a chain with other hashes it finds nobody.
Status check_signer(
    ledger::EvmClient& chain,
    const ledger::ChainAddress& contract,
    const ledger::ChainAddress& signer
);

// New signers for a contract, which the present ones have to sign. Each member signs on its own
// machine and hands all signatures on. They count for this change alone.
class SignerChange {
public:
    SignerChange(
        const ledger::ContractLocation& place,
        const ledger::ContractHead& head,
        ledger::ContractSigners next
    );

    // Signatures of other members, `0x` and 128 digits each.
    Status add(ledger::EvmClient& chain, const std::vector<std::string>& signatures);
    // Signs with this key. Returns false if it is not one of the present signers.
    Result<bool> sign(ledger::EvmClient& chain, const ledger::ChainKey& key);

    std::size_t missing() const;
    // For the command line of the next member, with a space before each.
    std::string signatures() const;

    // Sends the change, and waits for the block that has it. REQUIRES: no signature is missing.
    Status send(ChainAccount& account, std::int64_t wait_s) const;

private:
    Result<bool> is_signer(ledger::EvmClient& chain, const ledger::ChainAddress& address) const;

    ledger::ContractLocation place_;
    ledger::ContractHead head_;
    ledger::ContractSigners next_;
    Hash digest_;
    ledger::ChainSignatures signatures_;
};

// Whether the address belongs to that signer set of the contract.
Result<bool> is_in_signer_set(
    ledger::EvmClient& chain,
    const ledger::ChainAddress& contract,
    const ledger::ChainAddress& address,
    std::uint32_t signer_set
);

// Who signs for the contract now. Contracts TanjiAnchors do not say in which block that was
// decided, so all blocks are searched, which public RPC nodes refuse.
Result<ledger::ContractSigners> present_signers(
    ledger::EvmClient& chain, const ledger::ChainAddress& contract, ledger::ContractKind kind
);

}  // namespace tanji::node
