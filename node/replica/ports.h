// The interfaces through which the event loop reaches disk, network, ledger, clock and telemetry
// (ports and adapters). The node implements them with threads and real I/O, and the deterministic
// simulator with fakes. Writing and applying are asynchronous: they keep their order, and their
// completion comes back as an input of Replica.

#pragma once

#include "consensus/ready.h"
#include "ledger/base/time.h"
#include "ledger/ledger.h"
#include "ledger/log/evidence.h"
#include "ledger/state/execution/decoded_block.h"
#include "node/replica/peer_message.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tanji::node {

// A block on its way to the disk, the other nodes and the ledger.
struct SealedBlock {
    consensus::BlockRef ref;
    BlockBytes bytes;
    ledger::DecodedBlock decoded;  // the same block, parsed
};
using SealedBlockPtr = std::shared_ptr<const SealedBlock>;

// The tree head that this node is about to cosign.
struct CosignedHead {
    BlockIndex block = 0;
    TreeSize size = 0;
    Hash root;
    std::uint64_t time_s = 0;
};

// One write to disk: first blocks and hard state in one synced write, then the superblock, also
// synced.
struct DiskWrite {
    consensus::Token token;
    std::vector<SealedBlockPtr> blocks;
    std::optional<consensus::HardState> hard_state;
    std::optional<consensus::BlockId> superblock;  // empty: the superblock keeps its block
};

// Executes the calls in order.
class Disk {
public:
    virtual ~Disk() = default;
    // Calls Replica::wrote(token) when blocks, hard state and superblock are on disk.
    virtual void write(DiskWrite write) = 0;
    // Calls Replica::head_persisted(head) when the superblock names that head. If several heads are
    // waiting, only the newest is written.
    virtual void persist_head(const CosignedHead& head) = 0;
    // Reads `count` blocks starting with `first`, or fewer if they exceed `bytes_max` together.
    // Calls `done` later, on the event loop's thread, with the blocks that were found.
    using Read = std::function<void(std::vector<BlockBytes>)>;
    virtual void read(
        consensus::Index first, std::uint64_t count, std::uint64_t bytes_max, Read done
    ) = 0;
};

// Sends messages to other nodes. Never waits, and messages may get lost.
class Transport {
public:
    virtual ~Transport() = default;
    virtual void send(consensus::NodeId to, PeerMessage message) = 0;
    // Ends all communication with that process, because its disk was rolled back.
    virtual void fence_peer(consensus::NodeId node, consensus::Incarnation incarnation) = 0;
    // Closes the connections of a node that sent what no honest node sends. It may connect again
    // after a while.
    virtual void disconnect_peer(consensus::NodeId node) = 0;
    // That follower needs blocks that are pruned here. Called again until it has a snapshot.
    virtual void needs_snapshot(consensus::NodeId) {}
    virtual bool is_connected(consensus::NodeId) const { return true; }
    // If unknown voters made that certificate, asks its sender for the decisions that lead to them.
    virtual void prove_voters(consensus::NodeId, const std::string&) {}
    // Memberships that are proven but not applied here. Null if there are none.
    virtual std::shared_ptr<const ledger::MembershipHistory> proven_memberships() const {
        return nullptr;
    }
};

// What a follower expects of the leader for a forwarded command.
enum class LeaderDuty : std::uint8_t {
    none,              // it can no longer be executed, or may take long, like a batch
    commit_or_refuse,  // within seconds
    commit,            // governors change the nodes with it, and may be removing the leader
};

// Applies committed blocks in the order of the calls.
class Applier {
public:
    virtual ~Applier() = default;
    // Calls Replica::applied() afterwards. `block` is null if it was found on disk at the start.
    virtual void apply(consensus::Index index, SealedBlockPtr block) = 0;
    // Whether the command may enter the next block, after all blocks that were reported to
    // Replica::applied() (Ledger::check_guards).
    virtual Status check_guards(const ledger::ParsedCommand&, TimeMs) const { return {}; }
    // leader_duty() in that same state.
    virtual LeaderDuty duty_for(const ledger::ParsedCommand&, TimeMs) const {
        return LeaderDuty::none;
    }
    // The rules version in force after the applied blocks.
    virtual std::uint64_t rules() const = 0;
    // The time for the next block, at most `now` (Ledger::time_of_next).
    virtual TimeMs time_of_next(TimeMs now) const { return now; }
    // Stores a certificate, so that views can find it. Then calls Replica::certified().
    virtual void persist(const ledger::CheckpointCertificate& certificate) = 0;
    // REQUIRES: a block that was reported to Replica::applied().
    virtual std::optional<ledger::BlockRow> row(BlockIndex block) const = 0;
    // REQUIRES: at most the largest size that was reported to Replica::applied().
    virtual Hash root_at(TreeSize size) const = 0;
    virtual Hash leaf_at(LeafIndex index) const = 0;  // hash of the leaf
    // The proof that the tree of size `to` extends the one of size `from` (RFC 6962, 2.1.2).
    // REQUIRES: from <= to, and for `to` the same as root_at().
    virtual std::vector<Hash> consistency(TreeSize from, TreeSize to) const = 0;
};

class Clock {
public:
    virtual ~Clock() = default;
    virtual TimeMs now_ms() const = 0;
    // A majority accepted a block of that time.
    virtual void ledger_reached(TimeMs) {}
    // The clocks of the other nodes have been at another time for a while, and this is their
    // median.
    virtual void others_reached(TimeMs) {}
};

// Why a node has stopped taking part: it no longer votes, acknowledges, cosigns or serves.
enum class Quarantine : std::uint8_t {
    none,
    divergent,
    conflict,
    removed,
    unauthorised_membership,
    succeeded,  // the governors have founded a successor of this ledger
};

// Voters have other blocks than this node, and no election can reconcile them (fork_watch.h).
struct Fork {
    enum class Repair : std::uint8_t {
        replace_dissenters,  // a majority has this node's history
        replace_this_node,   // a majority has another one
        successor,
    };
    using Nodes = std::vector<consensus::NodeId>;

    BlockIndex last_common = 0;
    Nodes dissenters;  // they have other blocks
    Nodes culprits;    // they have signed two blocks or two votes, of which there is evidence
    Nodes silent;      // voters whose history is unknown
    Repair repair = Repair::successor;
    // Only for a successor: the last block here that may be certified, and the nodes whose history
    // may be certified further. The successor has to continue theirs.
    BlockIndex last_to_keep = 0;
    Nodes ahead;

    bool operator==(const Fork&) const = default;
};

// Receives events that are worth a metric, a log line or an evidence file.
class Observer {
public:
    virtual ~Observer() = default;
    virtual void sealed(std::size_t commands, std::size_t bytes) = 0;
    // `took` is the time since the round began, if this node leads.
    virtual void certified(TreeSize size, std::optional<TimeMs> took) = 0;
    virtual void role_changed(const consensus::Status& status) = 0;
    // Something happened with a peer. `event` is a stable name.
    virtual void peer_event(
        consensus::NodeId peer, std::string_view event, const std::string& message
    ) = 0;
    virtual void quarantined(Quarantine reason, const std::string& message) = 0;
    // A voter's answer to a cosign request of this node: `counted`, `ignored` (late, or no valid
    // signature), or the code of its refusal.
    virtual void cosignature(consensus::NodeId, std::string_view) {}
    // That node has another root than this one for the same size.
    virtual void root_mismatch(consensus::NodeId) {}
    // A message of that node raised this node's term. Honest nodes pass on the terms of others.
    virtual void term_raised(consensus::NodeId) {}
    // Files to write: evidence against a node, and a report on where two nodes differ.
    virtual void evidence(const ledger::Evidence& evidence) = 0;
    virtual void divergence(const std::string& report) = 0;
    // A fork has begun, changed or, if empty, ended. The report has each branch's header and votes.
    virtual void forked(const std::optional<Fork>&, const std::string&) {}
};

struct Ports {
    Disk& disk;
    Transport& wire;
    Applier& applier;
    Clock& clock;
    Observer& observer;
};

}  // namespace tanji::node
