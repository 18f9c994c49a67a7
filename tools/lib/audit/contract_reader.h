// Reads the anchors of a contract on an EVM chain over JSON-RPC, with those of its predecessors. It
// asks only for the newest state and the events of single blocks, so it needs no archive node. The
// contract is identified by its code hash. If it only counts leaves, its events must reproduce its
// running hash (a hash chain); if it verifies consistency proofs itself, one anchor stands for all
// earlier ones. What is final is cached in the user's state folder.

#pragma once

#include "ledger/anchor/anchor_contract.h"
#include "ledger/anchor/evm_client.h"
#include "ledger/governance/genesis.h"
#include "tools/lib/client/check_context.h"
#include "tools/lib/trust/anchor_trust.h"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <vector>

namespace tanji::tools {

// What audits on this machine have read of a contract. It never changes on the chain, so they ask
// for each part once.
struct ContractCache {
    ledger::ContractKind kind = ledger::ContractKind::counts_leaves;
    Hash ledger;                                 // whose contract it is
    std::optional<ledger::ChainAddress> former;  // the contract that it continues
    // The first anchors, all in final blocks. None of a contract that proves growth.
    std::vector<ledger::LocatedAnchor> anchors;
};

// A file in the user's state folder.
std::filesystem::path memory_of(const ledger::ContractLocation& place);
// Nothing if there is no such file, or if it is damaged: then everything is read again.
std::optional<ContractCache> load_contract_cache(const ledger::ContractLocation& place);
void save_contract_cache(const ledger::ContractLocation& place, const ContractCache& contract);

// What a contract holds.
struct ContractHistory {
    ledger::ContractLocation place;
    ledger::ContractKind kind = ledger::ContractKind::counts_leaves;
    Hash ledger = {};  // whose contract it is
    // So many leaves of the contract's ledger are in the audited one: all, unless the audited
    // ledger is a successor that lost the last ones. Nothing if it is the contract of another
    // ledger.
    std::optional<TreeSize> kept = {};
    ledger::ContractHead head = {};  // in the newest block
    std::uint32_t open = 0;          // anchors in blocks that are not final yet
    // Anchors in final blocks, the oldest first: all of them. If the contract proves growth, only
    // the last one that the log covers and the later ones.
    std::vector<ledger::LocatedAnchor> anchors = {};
};

class ContractReader {
public:
    // `size`: leaves of the audited log. REQUIRES: the arguments outlive this object.
    ContractReader(
        const CheckContext& tool,
        const TrustedChain& trusted,
        const ledger::Genesis& genesis,
        TreeSize size
    );

    // The contract that the user's file names, after those that it continues.
    Result<std::vector<ContractHistory>> read();
    // All anchors in final blocks of a contract that read() returned, without those of the contract
    // before.
    Result<std::vector<ledger::LocatedAnchor>> all_anchors(
        const ContractHistory& contract, const ContractHistory* former
    );
    Result<TimeMs> time_of(std::uint64_t block);
    // The contract to which the members have left this one. Nothing if they still sign for it.
    Result<std::optional<ledger::ChainAddress>> successor_of(const ContractHistory& contract);
    // Later audits trust what was read of a contract that proves growth. REQUIRES: its anchors fit
    // the log, so the chain's node did not lie.
    void remember(const ContractHistory& contract, const ContractHistory* former) const;

private:
    using Anchors = std::vector<ledger::LocatedAnchor>;
    // The anchors before the first one that is wanted: how many, and the running hash after them.
    struct Start {
        std::uint32_t count = 0;
        Hash running;
    };

    Status check_chain();
    Result<std::vector<ContractHistory>> read(
        const ledger::ChainAddress& contract, int contracts_after
    );
    Result<ContractCache> identify(const ledger::ContractLocation& place);
    Result<ledger::ContractHead> head_of(const ledger::ContractLocation& place);
    Result<Anchors> anchors_after(const ContractHistory& contract, const Start& start);
    Result<Anchors> every_anchor(const ContractHistory& contract, ContractCache& remembered);
    Result<Anchors> newest_anchors(const ContractHistory& contract, std::uint32_t before);
    void skip_open(ContractHistory& contract) const;

    CheckContext tool_;
    const TrustedChain& trusted_;
    const ledger::Genesis& genesis_;
    TreeSize size_;
    ledger::EvmClient node_;
    std::uint64_t newest_ = 0;  // number of the newest block
    std::uint64_t final_ = 0;   // of the newest final one
};

}  // namespace tanji::tools
