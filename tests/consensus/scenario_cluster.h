#pragma once

#include "tests/consensus/scenario_checker.h"
#include "tests/consensus/scenario_trace.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

// Several real consensus cores, each with a simple disk, queues between them, and the duties of
// their driver. The rules C1 to C5 are checked after each event. `Broken` says which one failed.
namespace tanji::consensus::scenario {

struct Setup {
    std::vector<NodeId> voters;
    std::vector<NodeId> learners;
    std::vector<NodeId> spares;  // run, but belong to no membership
    std::uint64_t seed = 1;
    Settings settings;
};

enum class Read { open, granted, dropped };

class Cluster {
public:
    explicit Cluster(const Setup& setup);

    Member& at(NodeId id);
    std::vector<NodeId> ids() const;
    Network& network() { return network_; }
    Trace& trace() { return trace_; }
    Checker& checker() { return checker_; }
    const Settings& settings() const { return setup_.settings; }

    // Time and messages
    void tick(NodeId id);
    // Delivers the message at that place of the queue.
    void deliver(Network::Link link, std::size_t place = 0);
    void deliver_late(Network::Link link);
    // Delivers all messages, link by link and oldest first, until none is left.
    void settle();
    // Does the same, but only for elections among these nodes.
    void settle_election(const std::vector<NodeId>& among);
    // How many of its vote requests are still in the queues.
    std::size_t questions_of(NodeId id);
    // Sends a message that the node might have sent itself. Blocks come from its log.
    void say(Network::Link link, const Message& message);
    // Drops its vote requests.
    void keep_silent(NodeId id);
    void drop(Network::Link link, std::size_t place = 0);
    void heal();
    void heal(Network::Link link);
    // The connection between them broke, and there is a new one.
    void reconnect(NodeId one, NodeId other);

    // Requests of the driver to a core
    // Returns false if the node did not accept the command.
    bool propose(NodeId id, const std::string& text);
    void request_read_index(NodeId id, const std::string& name);
    // Each leader announces its last durable block.
    void announce();
    bool transfer(NodeId from, NodeId to);
    bool change(NodeId id, const Membership& target);
    void cosign(NodeId id, Index block);
    void take_snapshot(NodeId id);
    void compact(NodeId id, Index first);
    // Sends the node's newest snapshot to the other one.
    void ship(Network::Link link);
    void set_electable(NodeId id, bool electable);

    // Disks and processes
    void sync(NodeId id, std::size_t writes);
    // With `also_sent`, messages of the node that have not arrived are lost, too.
    void crash(NodeId id, bool unsynced, bool also_sent = true);
    void restart(NodeId id);
    void trust_no_more(NodeId id);

    // Observations
    // The running leader with the highest term; 0: none.
    NodeId leader() const;
    bool was_applied(const std::string& text) const { return applied_.contains(text); }
    Read read_state(const std::string& name) const { return reads_.at(name).state; }
    Index read_index(const std::string& name) const { return reads_.at(name).index; }
    // One line for each node.
    std::string states() const;
    std::string state_of(const Member& member, std::size_t role_width) const;

private:
    struct OpenRead {
        Read state = Read::open;
        Index index = 0;
        Index needed = 0;  // commit index at the start of the read
    };

    void pump(Member& member);
    bool pump_once(Member& member);
    void store(Member& member, const Write& write);
    void leave(Member& member, const Send& send);
    static Envelope addressed(const Member& from, const Member& to);
    void send(Envelope envelope);
    void fill(const Member& member, Append& append, std::vector<BlockPtr>& blocks) const;
    void lie(Member& member, Envelope& envelope);
    static void forge(Append& append, Envelope& envelope);
    void fork(Member& member, Append& append, Envelope& envelope);
    void seal(Member& member, const BlockRequest& request);
    std::uint64_t time_at(const Member& member, const Slot& slot);
    BlockPtr sealed_for(const Member& member, const Slot& slot, const std::string& text);
    void apply(Member& member, const ApplyRange& range);
    void send_snapshot(Member& member, NodeId to);
    void install(Member& member, const Snapshot& snapshot);
    // Processes that have not met yet do a handshake as soon as both can reach the other.
    void meet_all();
    void meet(Member& one, Member& other);
    static bool knows(const Member& member, const Member& peer);
    void introduce(Member& member, const Member& peer);
    void arrive(Envelope envelope);
    // Refuses what a driver refuses before the core sees it: invalid chains, hashes, signatures and
    // times.
    bool accepts(Member& member, const Envelope& envelope, const Message& message);
    bool accepts_blocks(Member& member, const Append& append, const Envelope& envelope);
    void refuse_blocks(Member& member, const Append& append, NodeId to);
    void convict(Member& member, const Notice& notice);
    void remember(Member& member, const BlockPtr& block);

    Setup setup_;
    BlockPtr genesis_;
    Checker checker_;
    Network network_;
    Trace trace_;
    std::map<NodeId, std::unique_ptr<Member>> members_;
    std::map<Hash, BlockPtr> contents_;
    std::set<std::string> applied_;
    std::map<std::string, OpenRead> reads_;
    std::vector<std::string> tickets_;
    std::uint64_t processes_ = 0;
    std::uint64_t time_ms_ = 1'000'000'000;
};

std::string_view name_of(Role role);
// `2: voters 1,2,3 old voters 1,2`
std::string text_of(const Membership& membership);

}  // namespace tanji::consensus::scenario
