// The handshake rules and the registry of peer connections. The dialer sends Hello first, and the
// other side answers with its own, or either sends `Refused` and closes. Incarnation numbers act as
// fencing tokens: they shut out a stale process, and a node whose disk was rolled back. A peer that
// violates the protocol is banned, with exponential backoff.

#pragma once

#include "node/net/connection.h"
#include "node/net/peers.h"
#include "node/net/wire.h"

#include <array>
#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::node {

// Refusal codes of a Hello, in the order in which they are tested:
//   `wrong_ledger`, `wrong_node`, `version`, `removed`
//   `ignored`: this node's operator has shut the node out
//   `too_soon`: the node broke the rules a short while ago
//   `old_incarnation`: a newer process of this node has connected since
//   `rolled_back`: a new process whose incarnation is not higher than the last one, so its disk
//     was rolled back
// Before a Hello: `unknown_key`, `tls`. After it: `frame_unknown`, `frame_too_large`,
// `frame_malformed`.

// The time limit of the whole handshake.
inline constexpr std::uint32_t handshake_ms = 5'000;

// The newest process that this process has met for each node. Every start of a node has a higher
// incarnation. A new process with an incarnation that is not higher has lost durable state.
class Incarnations {
public:
    // Why this process may not speak for its node; empty if it may, and is remembered.
    std::string_view meet(consensus::NodeId node, consensus::Incarnation, std::uint64_t process);
    // Up to this incarnation the node is refused as `rolled_back`.
    void fence_peer(consensus::NodeId node, consensus::Incarnation incarnation);
    consensus::Incarnation newest(consensus::NodeId node) const;  // 0: never met

private:
    struct Process {
        consensus::Incarnation incarnation = 0;
        std::uint64_t process = 0;
    };
    struct Known {
        std::vector<Process> processes;  // the newest last; a few
        consensus::Incarnation refused_up_to = 0;
    };
    std::map<consensus::NodeId, Known> nodes_;
};

// Why the node that says `own` refuses this Hello. `holder` is the owner of the proven key.
// Incarnations are checked later.
std::optional<Refused> check_hello(
    const Hello& theirs, const Hello& own, const KeyDirectory::Holder& holder
);

// The refusal for a code that meet() returned.
Refused refused_incarnation(std::string_view code, const Hello& theirs, consensus::Incarnation);

// The state of all peer connections of this process: which nodes are connected, the newest
// incarnation of each, and which ones broke the rules. Only this class reports to the node. Use it
// on the network thread; any thread may call seen().
class ConnectionTable {
public:
    struct Seen {
        bool inbound_control = false;
        bool inbound_bulk = false;
        consensus::Incarnation incarnation = 0;
        std::string program;
    };

    // `alive` is called when a node has connected to this one. That node is up, so it can be
    // dialled without waiting.
    ConnectionTable(
        const PeerOptions& options,
        std::uint64_t process,
        PeerCallbacks heard,
        std::function<void(consensus::NodeId)> alive
    );

    // What a node of an old ledger gets when it asks.
    std::shared_ptr<const Bytes> successor_file() const { return options_.successor_file; }
    // A node that is not known here sent this file, as an answer.
    void on_successor_file(Bytes file) const;

    Hello own_hello(Lane lane) const;
    // The answer to a Hello. It has only fields that the sender of the Hello understands.
    Hello answer_to(const Hello& theirs) const;
    // Why that Hello is refused on this connection; nothing if it is accepted.
    std::optional<Refused> judge(const Hello& theirs, const Connection& connection);

    // Registers a connection after its handshake. It replaces the previous one and closes those of
    // older incarnations. Returns false if its key was removed or a newer process connected in the
    // meantime.
    bool up(Side side, const std::shared_ptr<Connection>& connection, const Hello& theirs);
    // Unregisters a connection that has ended. It need not have been registered.
    void down(consensus::NodeId node, const Connection& connection);
    // Whether messages from this connection count: it is registered, not replaced, and its node is
    // not removed.
    bool counts(consensus::NodeId node, const Connection& connection) const;

    // Returns false if the node has no room for the message now.
    bool deliver(consensus::NodeId node, consensus::Incarnation, PeerMessage& message) const;
    // Reports that this node or the peer refused the other. ban_peer() refuses a node that broke
    // the rules for a while.
    void report(consensus::NodeId node, const std::string& address, const Fault& fault);
    void ban_peer(consensus::NodeId node);

    void fence_peer(consensus::NodeId node, consensus::Incarnation incarnation);
    // Bans the node for a while. `farewell` gets the connections that the node dialled, and has to
    // close them.
    void disconnect_peer(
        consensus::NodeId node,
        const std::function<void(const std::shared_ptr<Connection>&)>& farewell
    );
    // Closes all connections with that node. `farewell` gets those that the node dialled, and has
    // to close them.
    void remove(
        consensus::NodeId node,
        const std::function<void(const std::shared_ptr<Connection>&)>& farewell
    );
    void close_all();

    Seen seen(consensus::NodeId node) const;

private:
    struct Live {
        std::shared_ptr<Connection> connection;
        consensus::Incarnation incarnation = 0;
    };
    struct Node {
        std::array<Live, 4> live;  // dialled control, dialled bulk, accepted control, accepted bulk
        std::string program;
        std::chrono::steady_clock::time_point banned_until;
        std::chrono::milliseconds ban_duration{0};
    };

    static bool has_any(const Node& entry);
    static void drop(Live& live);

    const PeerOptions& options_;
    std::uint64_t process_;
    PeerCallbacks heard_;
    std::function<void(consensus::NodeId)> alive_;
    mutable std::mutex mutex_;  // protects what seen() reads; only the network thread writes
    Incarnations incarnations_;
    std::map<consensus::NodeId, Node> nodes_;
};

}  // namespace tanji::node
