#pragma once

#include "node/anchors/chain_contract.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <stdexcept>
#include <string>
#include <vector>

namespace tanji::node::test {

// What a node of the chain does wrong.
struct ChainFaults {
    bool silent = false;
    bool garbled = false;  // refuses every second call as malformed
    bool lies = false;     // about nonces, and about what was mined
    bool searches = true;  // for the event that names the signers
    int calls_left = -1;   // the caller is killed at that call; negative: never
};
struct Killed : std::runtime_error {
    Killed() : std::runtime_error("killed") {}
};

// A chain with the anchor contract and a pool of transactions. Blocks are final after four more.
class SimulatedChain {
public:
    static constexpr std::uint64_t final_after = 4;

    SimulatedChain(ledger::ContractLocation place, const Hash& ledger, std::uint16_t threshold);

    TimeMs now = 0;
    std::uint64_t base_fee = 1'000'000'000;
    bool has_free_gas = false;  // and no account has funds
    bool is_congested = false;  // blocks take no transactions
    ledger::ContractKind kind = ledger::ContractKind::proves_growth;
    // As on Ethereum if it is 32: the second last boundary between so many blocks is final.
    std::uint64_t epoch = 0;

    // A block with every transaction of the pool that pays enough.
    void mine();
    // Replaces the newest blocks by as many empty ones. Their transactions return to the pool, or
    // are lost.
    void reorganise(std::size_t depth, bool loses_transactions);
    void drop_pool() { pool_.clear(); }

    // The contract as `account` sees it.
    std::unique_ptr<ChainContract> node(const ledger::ChainAddress& account, ChainFaults& faults);

    std::vector<LocatedAnchor> anchors() const;  // the oldest first
    const ledger::ContractHead& head() const { return blocks_.back().head; }
    std::uint64_t reverted() const { return reverted_; }  // transactions that the contract refused
    std::uint64_t highest_fee() const { return highest_fee_; }
    std::size_t pool() const { return pool_.size(); }
    void add_signer(const ledger::ChainAddress& address) { signers_.push_back(address); }
    // The members themselves anchor this.
    void accept(const ledger::ContractAnchor& anchor);
    void accept_in_same_block(const ledger::ContractAnchor& anchor);
    // The members leave the contract to another one.
    void leave_to(const ledger::ChainAddress& successor);

private:
    friend class SimulatedNode;
    friend class RpcChain;
    struct Transaction {
        std::uint64_t max_fee = 0;
        std::uint64_t tip = 0;
        ledger::ContractAnchor anchor;
        Bytes signatures;
        std::vector<Hash> proof;
    };
    using Account = std::pair<ledger::ChainAddress, std::uint64_t>;  // with the nonce
    struct Block {
        TimeMs time = 0;
        ledger::ContractHead head;
        std::map<ledger::ChainAddress, std::uint64_t> nonces;
        std::vector<LocatedAnchor> anchors;
        std::map<Account, Transaction> transactions;
    };
    void execute(Block& block, const Account& account, const Transaction& transaction);
    void append(Block& block, const ledger::ContractAnchor& anchor) const;
    bool accepts(const ledger::ContractHead& head, const Transaction& transaction) const;
    bool is_grown(const ledger::ContractHead& head, const Transaction& transaction) const;
    Status take(const ledger::ChainAddress& from, ByteView raw);
    std::uint64_t newest() const { return blocks_.size() - 1; }
    std::uint64_t final_block() const {
        const std::uint64_t behind = epoch == 0 ? final_after : newest() % epoch + 2 * epoch;
        return newest() - std::min(newest(), behind);
    }

    ledger::ContractLocation place_;
    std::vector<ledger::ChainAddress> signers_;
    std::optional<ledger::ChainAddress> successor_;
    std::vector<Block> blocks_;
    std::map<Account, Transaction> pool_;
    std::uint64_t reverted_ = 0;
    std::uint64_t highest_fee_ = 0;
};

}  // namespace tanji::node::test
