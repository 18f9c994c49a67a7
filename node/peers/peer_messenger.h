// The event loop's Transport, on top of node/net/peers.h. It sends the loop's messages and routes
// incoming ones. Blocks, forwarded commands and signatures are verified before the loop gets them,
// on a worker thread with a bounded queue (backpressure). It also keeps the accepted peers up to
// date, and runs a ping-based failure detector.

#pragma once

#include "consensus/types.h"
#include "ledger/state/store/store.h"
#include "node/base/work_thread.h"
#include "node/net/peers.h"
#include "node/peers/accepted_peers.h"
#include "node/replica/replica.h"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>

namespace tanji::node {

// Detects peers that hang. Their machines keep the connections open, so nothing else shows it. Each
// node pings the others once a second. This class counts consecutive missed pings, not the time: so
// a node that was paused itself does not suspect the others. Any thread may call.
class FailureDetector {
public:
    // A second has passed. `is_sent` is false while this node hears the peer, but cannot send to
    // it.
    void asked(consensus::NodeId peer, bool is_sent);
    void answered(consensus::NodeId peer);
    // The peer pinged this node. That is a sign of life only while this node cannot send pings
    // itself.
    void on_ping_from(consensus::NodeId peer);
    // The peer has no connection.
    void forget(consensus::NodeId peer);
    // How many pings in a row have no answer, including the last one.
    std::uint32_t unanswered(consensus::NodeId peer) const;

private:
    struct Asked {
        std::uint32_t unanswered = 0;
        bool is_sent = true;
    };
    mutable std::mutex mutex_;
    std::map<consensus::NodeId, Asked> peers_;
};

// The commands that this node has forwarded, so that it need not parse and verify them again when
// their block comes. It keeps no command alive. Any thread may call.
class ForwardedCommands {
public:
    void add(const std::shared_ptr<const ledger::ParsedCommand>& command);
    // As ledger::FindParsed.
    std::shared_ptr<const ledger::ParsedCommand> take(ByteView payload);

private:
    std::mutex mutex_;
    std::map<std::size_t, std::weak_ptr<const ledger::ParsedCommand>> by_hash_;
    std::size_t sweep_at_ = 0;  // the size at which expired entries are erased
};

class PeerMessenger : public Transport {
public:
    struct Dependencies {
        PeerOptions options;
        const SigningKey& key;  // `peer`
        const Hash& ledger;
        std::shared_ptr<const ledger::MembershipHistory> membership_history;
        AcceptedPeers remembered;     // used while its membership is newer than the ledger's
        const ledger::Reader& state;  // has the keys of command signers
        std::function<void(std::function<void(Replica&)>)> in_loop;
        std::function<void(std::string_view event, const Refusal& refusal)> refused;
        // Handles a message about snapshots. Returns false when too many are waiting.
        std::function<bool(consensus::NodeId from, PeerMessage message)> on_snapshot_message;
        // Called when that follower needs a snapshot.
        std::function<void(consensus::NodeId node)> needs_snapshot;
        // As Transport::prove_voters. Must not block.
        std::function<void(consensus::NodeId from, const std::string& note)> prove_voters =
            [](consensus::NodeId, const std::string&) {};
        // Handles a RecordsQuery or RecordsReply. Returns false when too many are waiting.
        std::function<bool(consensus::NodeId from, PeerMessage message)> on_records_message =
            [](consensus::NodeId, const PeerMessage&) { return true; };
        // Handles a ChainSignRequest or ChainSignReply. Must not block.
        std::function<void(consensus::NodeId from, PeerMessage message)> on_chain_message = {};
        // Called with another member's signature under the sums of the log. Must not block.
        std::function<void(consensus::NodeId from, const SavingsSigned& message)>
            on_savings_message = [](consensus::NodeId, const SavingsSigned&) {};
        // Called with the unchecked file of a successor. Must not block.
        std::function<void(Bytes file)> on_successor = [](const Bytes&) {};
        // Whether a command that another node took may enter a block (Ledger::check_guards).
        std::function<Status(const ledger::ParsedCommand&)> may_enter =
            [](const ledger::ParsedCommand&) { return Status(); };
    };
    explicit PeerMessenger(Dependencies parts);

    // Updates the nodes and memberships after a block was applied. They decide which peers are
    // accepted and who may build blocks.
    void set_membership_history(std::shared_ptr<const ledger::MembershipHistory> membership_history
    );
    std::shared_ptr<const ledger::MembershipHistory> membership_history() const;
    // A membership that is proven but not applied here yet. Its nodes are accepted from now on.
    void set_proven(std::shared_ptr<const ledger::MembershipHistory> membership_history);
    // The nodes that are accepted, without this one.
    std::vector<consensus::NodeId> others() const;
    // Whether there are other nodes to connect to.
    bool has_others() const;
    bool has_started() const { return running_ != nullptr; }
    // Whether that peer gets durability notices. Another version of the program gets none: if it
    // computed other roots, it would cosign them unasked, and could then not be rolled back.
    bool may_commit_early(consensus::NodeId node) const;
    // Called once a second. Sends the list of accepted peers to those that know an older
    // membership, and accepts the nodes that voters of newer ones name. Returns the peers to
    // remember.
    AcceptedPeers exchange_peers();
    // Called once a second. Pings all peers.
    void ping_peers();
    // Starts listening and dialling. A refusal says which address is invalid.
    Status start();
    void send(consensus::NodeId to, PeerMessage message) override;
    void fence_peer(consensus::NodeId node, consensus::Incarnation incarnation) override;
    void disconnect_peer(consensus::NodeId node) override;
    void needs_snapshot(consensus::NodeId node) override { dependencies_.needs_snapshot(node); }
    bool is_connected(consensus::NodeId node) const override;
    void prove_voters(consensus::NodeId from, const std::string& note) override {
        dependencies_.prove_voters(from, note);
    }
    std::shared_ptr<const ledger::MembershipHistory> proven_memberships() const override;
    std::map<consensus::NodeId, TimeMs> ignored() const { return dependencies_.options.ignored(); }
    void close_ignored();
    std::vector<PeerStatus> status() const;
    // Why either node recently refused the other; nothing if neither did.
    std::optional<Refusal> refusal_of(consensus::NodeId node) const;
    // No message is delivered after it has returned.
    void stop();

private:
    void greeted(const Hello& answer);
    void gossip_peer_list(Peers& peers);
    bool heard(consensus::NodeId from, consensus::Incarnation incarnation, PeerMessage& message);
    void admit_raft_message(
        consensus::NodeId from, consensus::Incarnation incarnation, RaftMessage raft_message
    );
    std::vector<Replica::Forwarded> check_commands(const Forward& forward) const;
    void prepare_commands(consensus::NodeId from, const Forward& forward);

    std::shared_ptr<const CosignerSet> cosigner_set() const;
    const ledger::MembershipHistory& newest_memberships() const;

    Dependencies dependencies_;
    struct Refused {
        Refusal refusal;
        std::chrono::steady_clock::time_point at;
    };

    mutable std::mutex mutex_;  // protects the next nine members
    std::shared_ptr<const ledger::MembershipHistory> membership_history_;
    std::shared_ptr<const ledger::MembershipHistory>
        proven_;  // null: the ledger knows the newest one
    std::shared_ptr<const CosignerSet> proven_cosigner_set_;
    std::shared_ptr<const CosignerSet> cosigner_set_;
    std::map<consensus::NodeId, Refused> refusals_;  // the last refusal for each node
    AcceptedPeers remembered_;
    ReportedPeers reported_peers_;
    std::map<consensus::NodeId, std::string> programs_;       // the version in each peer's greeting
    std::map<consensus::NodeId, std::uint64_t> memberships_;  // the newest that each peer knows
    FailureDetector answers_;
    ForwardedCommands forwarded_;
    WorkThread admission_;
    std::unique_ptr<Peers> peers_;
    std::atomic<Peers*> running_ = nullptr;  // same as peers_ once it listens; read by any thread
};

}  // namespace tanji::node
