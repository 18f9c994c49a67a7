// Anchors checkpoints in the ledger's contract on an EVM chain, in rotation with the other nodes.
// It polls the contract with exponential backoff after failures, collects a threshold of member
// signatures, and sends what ChainSubmitter decides. ChainComparison checks and stores the anchors
// of all nodes. While one contradicts this ledger, the node signs and sends nothing.

#pragma once

#include "ledger/anchor/evm_key.h"
#include "node/anchors/anchor_source.h"
#include "node/anchors/chain_comparison.h"
#include "node/anchors/chain_contract.h"
#include "node/anchors/chain_files.h"
#include "node/anchors/chain_submitter.h"
#include "node/anchors/stored_source.h"

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace tanji::node {

// Decides when a node asks the chain, and for what. A node that has nothing to do makes some
// hundred requests a day.
class ChainPolling {
public:
    // `every`: milliseconds between two anchors of the consortium.
    explicit ChainPolling(TimeMs every);

    enum class Step : std::uint8_t {
        wait,
        glance,  // ChainContract::has_changed()
        look,
    };
    // `is_busy`: this node wants to send an anchor, or waits for a block with its transaction.
    Step next(TimeMs now, bool is_busy) const;

    // The chain answered.
    void glanced(TimeMs now) { asked_at_ = now; }
    void looked(TimeMs now, const ContractState& look);

    // The result of the whole step. Failures lengthen the backoff.
    void succeeded();
    void failed(TimeMs now);
    int failures() const { return failures_; }  // in a row

    // Until next() is worth asking again.
    std::chrono::milliseconds pause() const;

private:
    const TimeMs idle_;  // between two change checks
    const TimeMs busy_;  // between two polls of a busy node
    bool has_looked_ = false;
    TimeMs asked_at_ = 0;
    TimeMs looked_at_ = 0;
    TimeMs retry_at_ = 0;
    TimeMs final_at_ = 0;  // when the newest anchor should be final; 0: it is
    std::uint32_t anchors_ = 0;
    int failures_ = 0;
};

struct MemberSignatures {
    ledger::ChainSignatures signatures;
    std::string refusals;  // who did not sign, and why; for people
};

// The members that sign and send anchors.
struct ChainMembers {
    // Asks all members to sign the certificate for the contract, this node included. Returns at
    // once, with what came so far.
    std::function<MemberSignatures(const std::string& certificate)> signatures;
    // How many nodes come before this one when the contract has that many anchors.
    std::function<std::uint32_t(std::uint32_t anchors)> turn;
    // What another member wants to anchor.
    std::function<AnchorRequest()> asked;
    // Whether the contract contradicts this node's ledger. Then this node must sign nothing.
    std::function<void(bool)> contradicts;
};

class ChainSource : public StoredSource {
public:
    struct Dependencies {
        ChainSettings settings;
        ledger::ContractLocation place;
        const ledger::ChainKey& key;
        AnchorContext tools;
        ChainMembers members;
        const SignedCheckpoints& notes;
        std::unique_ptr<ChainContract> contract;
    };
    explicit ChainSource(Dependencies parts);

    std::chrono::milliseconds work(const std::stop_token& stop) override;

private:
    ChainSubmitter::Input input_for(const ledger::View& view) const;
    // Whether there was anything to do.
    Result<bool> take_step(const ledger::View& view, const std::stop_token& stop);
    Status poll_contract(const ledger::View& view, PollTarget purpose, const std::stop_token& stop);
    Status compare(const ledger::View& view, const std::stop_token& stop);
    Status accuse(const ledger::View& view, const std::string& note) override;
    bool is_contradicted() const;
    void show_state(const Result<bool>& done);

    Status act(const ledger::View& view);
    Status send();
    Result<bool> write_transaction(const ChainSubmitter::Input& input);
    Result<Bytes> data_for(
        const ledger::ContractAnchor& anchor,
        const ledger::ChainSignatures& signatures,
        const ContractState& look
    ) const;
    Result<ledger::ChainSignatures> signatures_for(const ChainSubmitter::Input& input);
    Status check_not_left();
    Status refuse_first_contract();
    Status remember();
    std::string memory_file() const;

    const ChainSettings settings_;
    const ledger::ContractLocation place_;
    const ledger::ChainKey& key_;
    const ChainMembers members_;
    const std::unique_ptr<ChainContract> contract_;
    ChainSubmitter submitter_;
    ChainComparison comparison_;
    ChainPolling polling_;
    ContractState look_;  // the last one
    bool has_looked_ = false;
    TimeMs caught_up_at_ = 0;  // when the ledger last covered the final anchor
    std::string stored_;       // the journal as it is on disk

    std::map<ledger::ChainAddress, bool> signers_;  // what the contract said about them
    std::uint32_t signer_set_ = 0;
    std::optional<ledger::ChainAddress> successor_;  // to which these signers left the contract
    bool is_gathering_ = false;                      // members are signing
    std::optional<TimeMs> lacking_since_;            // since when signatures are missing
    std::string not_taken_;                          // why the RPC node refused the transaction
};

// The `source` of anchors on that contract: its address as in CAIP-10.
std::string chain_source_name(const ledger::ContractLocation& place);

}  // namespace tanji::node
