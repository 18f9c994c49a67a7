#include "node/net/connection_table.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr milliseconds ban_initial{1'000};
constexpr milliseconds ban_max{30'000};

std::size_t slot_of(Side side, Lane lane) {
    return (side == Side::accepted ? 2U : 0U) + (lane == Lane::bulk ? 1U : 0U);
}

constexpr std::size_t processes_remembered = 8;  // per node

}  // namespace

ConnectionTable::ConnectionTable(
    const PeerOptions& options,
    std::uint64_t process,
    PeerCallbacks heard,
    std::function<void(consensus::NodeId)> alive
)
    : options_(options),
      process_(process),
      heard_(std::move(heard)),
      alive_(std::move(alive)) {}

void ConnectionTable::on_successor_file(Bytes file) const {
    if (heard_.successor) {
        heard_.successor(std::move(file));
    }
}

Hello ConnectionTable::own_hello(Lane lane) const {
    const Present now = options_.present ? options_.present() : Present{};
    Hello hello;
    hello.lane = lane;
    hello.ledger = options_.ledger;
    hello.node = options_.self;
    hello.incarnation = options_.incarnation;
    hello.process = process_;
    hello.marked = now.marked;
    hello.membership = now.membership;
    hello.block_version_max = options_.block_version_max;
    hello.program = options_.program;
    return hello;
}

Hello ConnectionTable::answer_to(const Hello& theirs) const {
    Hello hello = own_hello(theirs.lane);
    hello.rules = options_.rules;
    return hello;
}

std::optional<Refused> ConnectionTable::judge(const Hello& theirs, const Connection& connection) {
    const KeyDirectory::Holder holder = connection.holder();
    if (auto refused = check_hello(theirs, own_hello(theirs.lane), holder)) {
        return refused;
    }
    if (options_.ignored().contains(holder.node)) {
        return Refused{"ignored", fmt::format("`tanjid ignore` shuts out node {}", holder.node)};
    }
    const auto known = nodes_.find(holder.node);
    if (known != nodes_.end() && steady_clock::now() < known->second.banned_until) {
        return Refused{"too_soon", "this node broke a rule of the transport a short while ago"};
    }
    const consensus::Incarnation newest = incarnations_.newest(holder.node);
    const std::scoped_lock lock(mutex_);
    const auto code = incarnations_.meet(holder.node, theirs.incarnation, theirs.process);
    return code.empty() ? std::nullopt : std::optional(refused_incarnation(code, theirs, newest));
}

bool ConnectionTable::up(
    Side side, const std::shared_ptr<Connection>& connection, const Hello& theirs
) {
    const KeyDirectory::Holder holder = connection->holder();
    {
        const std::scoped_lock lock(mutex_);
        // While the handshake ran, a newer process may have connected or this node may have been
        // removed or ignored.
        if (holder.removed || options_.ignored().contains(holder.node) || !connection->is_open() ||
            !incarnations_.meet(holder.node, theirs.incarnation, theirs.process).empty()) {
            connection->close();
            return false;
        }
        Node& entry = nodes_[holder.node];
        for (Live& live : entry.live) {
            if (live.connection && live.incarnation < theirs.incarnation) {
                drop(live);
            }
        }
        Live& live = entry.live[slot_of(side, theirs.lane)];
        drop(live);
        live = {.connection = connection, .incarnation = theirs.incarnation};
        entry.program = theirs.program;
    }
    if (heard_.joined) {
        heard_.joined(theirs);
    }
    if (side == Side::accepted) {
        alive_(holder.node);
    }
    return true;
}

void ConnectionTable::down(consensus::NodeId node, const Connection& connection) {
    const auto known = nodes_.find(node);
    if (known == nodes_.end()) {
        return;
    }
    const auto live = std::ranges::find_if(known->second.live, [&](const Live& one) {
        return one.connection.get() == &connection;
    });
    if (live == known->second.live.end()) {
        return;
    }
    {
        const std::scoped_lock lock(mutex_);
        *live = {};
    }
    if (!has_any(known->second) && heard_.lost) {
        heard_.lost(node);
    }
}

bool ConnectionTable::counts(consensus::NodeId node, const Connection& connection) const {
    const auto known = nodes_.find(node);
    return known != nodes_.end() && connection.is_open() && !connection.has_refused() &&
           !connection.holder().removed &&
           std::ranges::any_of(known->second.live, [&](const Live& one) {
               return one.connection.get() == &connection;
           });
}

bool ConnectionTable::deliver(
    consensus::NodeId node, consensus::Incarnation incarnation, PeerMessage& message
) const {
    return !heard_.message || heard_.message(node, incarnation, message);
}

void ConnectionTable::report(
    consensus::NodeId node, const std::string& address, const Fault& fault
) {
    if (!fault.code.empty() && heard_.refused) {
        heard_.refused(
            {.node = node,
             .address = address,
             .code = fault.code,
             .message = fault.message,
             .by_peer = fault.by_peer}
        );
    }
}

// The time doubles with each violation, and starts again after a quiet period.
void ConnectionTable::ban_peer(consensus::NodeId node) {
    const auto now = steady_clock::now();
    const std::scoped_lock lock(mutex_);
    Node& entry = nodes_[node];
    const bool forgotten = now > entry.banned_until + ban_max;
    entry.ban_duration =
        forgotten ? ban_initial : std::clamp(entry.ban_duration * 2, ban_initial, ban_max);
    entry.banned_until = now + entry.ban_duration;
}

void ConnectionTable::fence_peer(consensus::NodeId node, consensus::Incarnation incarnation) {
    bool now_gone = false;
    {
        const std::scoped_lock lock(mutex_);
        incarnations_.fence_peer(node, incarnation);
        const auto known = nodes_.find(node);
        if (known == nodes_.end() || !has_any(known->second)) {
            return;
        }
        for (Live& live : known->second.live) {
            if (live.incarnation <= incarnation) {
                drop(live);
            }
        }
        now_gone = !has_any(known->second);
    }
    if (now_gone && heard_.lost) {
        heard_.lost(node);
    }
}

void ConnectionTable::disconnect_peer(
    consensus::NodeId node, const std::function<void(const std::shared_ptr<Connection>&)>& farewell
) {
    const auto known = nodes_.find(node);
    if (known == nodes_.end()) {
        return;
    }
    std::vector<std::shared_ptr<Connection>> accepted;
    for (const Lane lane : {Lane::control, Lane::bulk}) {
        const auto& connection = known->second.live[slot_of(Side::accepted, lane)].connection;
        if (connection && !connection->has_refused()) {
            accepted.push_back(connection);
        }
    }
    // Messages that were already on their way when the first invalid one came do not count as a
    // second violation.
    if (!accepted.empty()) {
        ban_peer(node);
        std::ranges::for_each(accepted, farewell);
    }
}

void ConnectionTable::remove(
    consensus::NodeId node, const std::function<void(const std::shared_ptr<Connection>&)>& farewell
) {
    const auto known = nodes_.find(node);
    if (known == nodes_.end()) {
        return;
    }
    Node gone;
    {
        const std::scoped_lock lock(mutex_);
        gone = std::move(known->second);
        nodes_.erase(known);
    }
    const bool was_there = has_any(gone);
    for (std::size_t i = 0; i < gone.live.size(); ++i) {
        const auto& connection = gone.live[i].connection;
        if (connection && i >= slot_of(Side::accepted, Lane::control)) {
            farewell(connection);
        } else if (connection) {
            connection->close();
        }
    }
    if (was_there && heard_.lost) {
        heard_.lost(node);
    }
}

void ConnectionTable::close_all() {
    for (auto& [node, entry] : nodes_) {
        for (const Live& live : entry.live) {
            if (live.connection) {
                live.connection->close();
            }
        }
    }
}

ConnectionTable::Seen ConnectionTable::seen(consensus::NodeId node) const {
    const std::scoped_lock lock(mutex_);
    const auto known = nodes_.find(node);
    if (known == nodes_.end()) {
        return {};
    }
    const auto& live = known->second.live;
    return {
        .inbound_control = live[slot_of(Side::accepted, Lane::control)].connection != nullptr,
        .inbound_bulk = live[slot_of(Side::accepted, Lane::bulk)].connection != nullptr,
        .incarnation = incarnations_.newest(node),
        .program = known->second.program,
    };
}

bool ConnectionTable::has_any(const Node& entry) {
    return std::ranges::any_of(entry.live, [](const Live& one) {
        return one.connection != nullptr;
    });
}

void ConnectionTable::drop(Live& live) {
    if (live.connection) {
        live.connection->close();
    }
    live = {};
}

std::string_view Incarnations::meet(
    consensus::NodeId node, consensus::Incarnation incarnation, std::uint64_t process
) {
    Known& known = nodes_[node];
    if (incarnation <= known.refused_up_to) {
        return "rolled_back";
    }
    const auto met = std::ranges::find_if(known.processes, [&](const Process& one) {
        return one.incarnation == incarnation && one.process == process;
    });
    if (met != known.processes.end()) {
        return met + 1 == known.processes.end() ? "" : "old_incarnation";
    }
    if (!known.processes.empty() && incarnation <= known.processes.back().incarnation) {
        return "rolled_back";
    }
    if (known.processes.size() == processes_remembered) {
        known.processes.erase(known.processes.begin());
    }
    known.processes.push_back({.incarnation = incarnation, .process = process});
    return "";
}

void Incarnations::fence_peer(consensus::NodeId node, consensus::Incarnation incarnation) {
    consensus::Incarnation& max = nodes_[node].refused_up_to;
    max = std::max(max, incarnation);
}

consensus::Incarnation Incarnations::newest(consensus::NodeId node) const {
    const auto found = nodes_.find(node);
    return found == nodes_.end() || found->second.processes.empty()
               ? 0
               : found->second.processes.back().incarnation;
}

namespace {

// Both sides log the message, so it names the nodes by number.
Refused refused_protocol(const Hello& theirs, const Hello& own) {
    const bool is_older = theirs.protocol_max < own.protocol_min;
    const Hello& older = is_older ? theirs : own;
    const Hello& newer = is_older ? own : theirs;
    return {
        .code = "version",
        .message = fmt::format(
            "node {} has protocol {}, but node {} needs at least {}: upgrade every node to {} "
            "first, or stop all nodes and upgrade them together",
            older.node,
            older.protocol_max,
            newer.node,
            newer.protocol_min,
            is_older ? first_release_of_oldest_protocol : "the next release"
        ),
    };
}

}  // namespace

std::optional<Refused> check_hello(
    const Hello& theirs, const Hello& own, const KeyDirectory::Holder& holder
) {
    if (theirs.ledger != own.ledger) {
        return Refused{"wrong_ledger", fmt::format("this is ledger {}", own.ledger.hex())};
    }
    if (theirs.node != holder.node) {
        return Refused{
            "wrong_node",
            fmt::format("that key belongs to node {}, not to node {}", holder.node, theirs.node)
        };
    }
    if (!negotiate_protocol(own, theirs)) {
        return refused_protocol(theirs, own);
    }
    if (holder.removed) {
        return Refused{"removed", fmt::format("node {} was removed", holder.node)};
    }
    return std::nullopt;
}

Refused refused_incarnation(
    std::string_view code, const Hello& theirs, consensus::Incarnation newest
) {
    return {
        .code = std::string(code),
        .message = fmt::format(
            "node {} has incarnation {}, but {} was already seen",
            theirs.node,
            theirs.incarnation,
            newest
        ),
    };
}

}  // namespace tanji::node
