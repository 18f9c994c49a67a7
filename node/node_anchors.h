// Connects anchoring (node/anchors) to a node. NodeAnchors creates the configured timestamp,
// witness and chain sources, and reports their state in logs and metrics. ChainSigners collects the
// members' signatures for the multi-signature anchor contract. A node signs only a cosigned
// checkpoint whose root matches its own tree.

#pragma once

#include "api/service/service.h"
#include "ledger/anchor/evm_key.h"
#include "ledger/view.h"
#include "node/anchors/anchor_source.h"
#include "node/anchors/chain_files.h"
#include "node/anchors/chain_source.h"
#include "node/anchors/stored_source.h"
#include "node/base/work_thread.h"
#include "node/node_context.h"
#include "node/replica/peer_message.h"
#include "node/service/cluster_status.h"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

namespace tanji::node {

// Gets the other members' signatures for the ledger's contract on a chain, and gives them this
// node's. Any thread may call.
class ChainSigners {
public:
    struct Dependencies {
        consensus::NodeId self = 0;
        ledger::ContractLocation place;
        ledger::ChainKey key;
        std::string notes_folder;
        std::string accounts_file;
        std::function<std::shared_ptr<const ledger::View>()> view;
        std::function<TimeMs()> now;
        std::function<void(consensus::NodeId to, PeerMessage message)> send;
    };
    explicit ChainSigners(Dependencies dependencies);

    const ledger::ChainKey& key() const { return parts_.key; }
    const ledger::ContractLocation& place() const { return parts_.place; }
    const SignedCheckpoints& notes() const { return notes_; }

    // For ChainMembers.
    MemberSignatures signatures(const std::string& certificate);
    std::uint32_t turn(std::uint32_t anchors) const;
    AnchorRequest asked() const;

    // A ChainSignRequest or a ChainSignReply. Returns at once.
    void heard(consensus::NodeId from, PeerMessage message);
    void stop() { worker_.stop(); }

    // Signs a certificate if this ledger has the same tree. Otherwise the reply has one of these
    // codes: `other_contract`, `behind` (this ledger is smaller), `not_certified`, `contradicts`,
    // `other_root`.
    ChainSignReply answer(const ChainSignRequest& request) const;
    // While the contract has an anchor that is not of this ledger, the node signs nothing.
    void set_contradicted(bool is_contradicted) { is_contradicted_ = is_contradicted; }

private:
    ChainSignReply answer_other(const ChainSignRequest& request);
    void take(consensus::NodeId from, const ChainSignReply& reply);
    void ask_again(const std::string& certificate);

    Dependencies parts_;
    SignedCheckpoints notes_;
    std::atomic<bool> is_contradicted_ = false;

    mutable std::mutex mutex_;  // protects the next eight members
    ChainAccounts accounts_;
    AnchorRequest asked_;  // the newest one that this node signed for another
    std::uint64_t request_ = 0;
    Hash note_;    // SHA-256 of the certificate that is being signed
    Hash digest_;  // what is signed for it
    TimeMs asked_at_ = 0;
    ledger::ChainSignatures signatures_;
    std::map<consensus::NodeId, std::string> codes_;  // the newest answer of each node

    WorkThread worker_;
};

// The anchor sources that the settings name. Any thread may call.
class NodeAnchors {
public:
    // The references have to outlive this object.
    struct Dependencies {
        NodeContext& context;
        CurrentView& view;
        AnchorStore& store;
        ChainSigners* chain_signers;  // null: this node signs for no contract
        api::Service& service;        // executes this node's own commands
    };
    explicit NodeAnchors(const Dependencies& parts) : dependencies_(parts) {}

    void start();
    std::vector<AnchorState> states() const;
    // Updates the metrics of anchors.
    void measure();

    // In two steps, for a stop with a deadline: asks all sources to end, and returns at once.
    void announce_stop();
    // Whether they have ended. Waits for it until then. REQUIRES: announce_stop() was called.
    bool has_ended(std::chrono::steady_clock::time_point until);

private:
    void add_witnesses(
        const AnchorContext& tools, std::vector<std::unique_ptr<AnchorSource>>& sources
    );
    std::unique_ptr<AnchorSource> chain_source(const AnchorContext& tools);
    std::unique_ptr<AnchorSource> chain_time_source();
    void log_change(const AnchorState& before, const AnchorState& now);

    Dependencies dependencies_;
    std::unique_ptr<AnchorScheduler> scheduler_;
    std::atomic<bool> started_ = false;  // whether `scheduler_` is there
};

}  // namespace tanji::node
