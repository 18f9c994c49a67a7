// The transport between nodes: length-prefixed frames over mutual TLS 1.3 with pinned keys, with a
// handshake and automatic reconnection. A node dials every other node twice, once for each lane,
// and sends only on connections that it dialled. Control and bulk lanes are separate, so a large
// block causes no head-of-line blocking for heartbeats.
//
// Delivery is at most once: send queues are bounded, and messages may get lost. Order is kept
// within one lane of one connection, but not between lanes. A slow receiver applies backpressure.
// Peers runs one thread of its own (Boost.Asio). Any thread may call it. No function throws.

#pragma once

#include "ledger/base/crypto.h"
#include "ledger/base/result.h"
#include "node/net/wire.h"
#include "node/replica/peer_message.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tanji::node {

// Another node, as the membership names it.
struct PeerNode {
    consensus::NodeId node = 0;
    std::string address;  // host:port, [v6]:port
    PublicKey key;        // its `peer` key, the only proof of a node's identity

    bool operator==(const PeerNode&) const = default;
};

// What a node says about itself in each Hello.
struct Present {
    consensus::Position marked;  // at least everything that it has acknowledged so far
    std::uint64_t membership = 0;
};

// A connection that this node or the peer refused or closed.
struct Refusal {
    consensus::NodeId node = 0;  // 0: unknown
    std::string address;         // of the other side, if known
    std::string code;            // listed in connection_table.h
    std::string message;
    bool by_peer = false;  // the peer refused this node
};

// Callbacks on the network thread. They must not block. They may call `send`, `fence_peer` and
// `disconnect_peer`, but not `stop`.
struct PeerCallbacks {
    // A message from an authenticated node, of its newest known incarnation. Return false if there
    // is no room: the same message is offered again within milliseconds, and nothing else is read
    // from that connection until it is accepted. May move from the message only if it returns true.
    std::function<bool(consensus::NodeId, consensus::Incarnation, PeerMessage&)> message;
    // A connection is up. Each pair of nodes has four: each side dials two and sends on them.
    // Messages that were under way on the previous connection may be lost. This is called before
    // the first message of an incarnation.
    std::function<void(const Hello&)> joined;
    // The last connection with that node is gone.
    std::function<void(consensus::NodeId)> lost;
    std::function<void(const Refusal&)> refused;
    // Another program answers at the address of a node, and says that this is the file of a
    // successor. It is not verified.
    std::function<void(Bytes file)> successor = {};
};

struct PeerOptions {
    std::string listen = "0.0.0.0:8461";  // port 0: any free one, see Peers::port
    consensus::NodeId self = 0;
    Hash ledger;
    consensus::Incarnation incarnation = 1;
    std::vector<PeerNode> nodes;  // all other voters and learners
    std::uint16_t block_version_max = 1;
    std::uint16_t rules = 1;  // the newest rules version that this program knows
    std::string program;      // version
    // Of this ledger, if it goes on with another one. Nodes of that one get it when they ask.
    std::shared_ptr<const Bytes> successor_file = {};
    std::function<Present()> present;  // called on the network thread; must not block
    // The nodes whose connections are refused now, and until when. Called on any thread.
    std::function<std::map<consensus::NodeId, TimeMs>()> ignored = [] {
        return std::map<consensus::NodeId, TimeMs>();
    };
};

struct PeerLaneStatus {
    bool connected = false;  // messages can be sent
    std::uint64_t queued_bytes = 0;
    std::uint64_t dropped = 0;  // messages since the start
};

// After so many pings without an answer, one a second, a peer counts as not connected.
inline constexpr std::uint32_t missed_pings_until_down = 5;
// After so many it hangs. By then the connections to a machine that is gone are closed.
inline constexpr std::uint32_t missed_pings_until_hung = 15;

struct PeerStatus {
    consensus::NodeId node = 0;
    PeerLaneStatus control;
    PeerLaneStatus bulk;
    bool inbound_control = false;  // the peer's connections to this node
    bool inbound_bulk = false;
    consensus::Incarnation incarnation = 0;  // the newest seen; 0: none so far
    std::string program;                     // as it said in its last Hello
    // Pings in a row that its program has not answered (node/peers/peer_messenger.h). Nothing while
    // it has no connection, or if its release does not know pings.
    std::optional<std::uint32_t> unanswered;

    // Messages can pass in both directions, and the peer's program answers.
    bool connected() const {
        return control.connected && inbound_control &&
               unanswered.value_or(0) < missed_pings_until_down;
    }
    // Its machine keeps connections open, but its program does nothing.
    bool hangs() const { return unanswered.value_or(0) >= missed_pings_until_hung; }
};

class Peers {
public:
    // Listens when it returns. A refusal says which address cannot be used.
    static Result<std::unique_ptr<Peers>> start(
        PeerOptions options, const SigningKey& key, PeerCallbacks heard
    );

    // Calls stop().
    ~Peers();
    Peers(const Peers&) = delete;
    Peers& operator=(const Peers&) = delete;

    std::uint16_t port() const;

    // Never waits for a peer. The message is dropped and counted when the lane is not connected,
    // when more than 1 MiB (control) or 32 MiB (bulk) would wait, or when the message exceeds a
    // limit of wire.h.
    void send(consensus::NodeId to, PeerMessage message);

    // Replaces the list of other nodes. Connections with removed keys are closed at once with the
    // code `removed`, and later ones with these keys are refused with it. The list may contain this
    // node, which is ignored.
    void set_nodes(std::vector<PeerNode> nodes);

    // Refuses the node as `rolled_back` until it comes with a higher incarnation. Its marked
    // position is below what it acknowledged, so its disk was rolled back.
    void fence_peer(consensus::NodeId node, consensus::Incarnation incarnation);

    // Closes the connections of a node that sent what no honest node sends, with the code
    // `absurd_message`. The node may connect again after a while.
    void disconnect_peer(consensus::NodeId node);

    // Closes all connections with the nodes of PeerOptions::ignored.
    void close_ignored();

    std::vector<PeerStatus> status() const;  // ordered by node number

    // Closes everything. No callback runs after it has returned.
    void stop();

private:
    struct Impl;
    explicit Peers(std::unique_ptr<Impl> parts);
    std::unique_ptr<Impl> impl_;
};

}  // namespace tanji::node
