// Makes and checks snapshot offers. An offer proves its Merkle tree: a voter signed the block's
// header, and a consistency proof links the manifest's root to a cosigned checkpoint. For the rest
// of the state, enough voters have to name the same manifest (fetch.h). The module also finds out
// in advance whether a new node could catch up from this one.

#pragma once

#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "ledger/snapshot/snapshot.h"
#include "ledger/view.h"
#include "node/replica/cosigner_set.h"
#include "node/replica/peer_message.h"
#include "node/snapshot/folder.h"

#include <atomic>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace tanji::node {

// The oldest certificate that covers a tree of that size, or nothing. Its voters are those of the
// snapshot, or took part soon after it. Those of the newest one may be unknown to a new node.
std::optional<ledger::CheckpointCertificate> covering_certificate(
    const ledger::View& view, TreeSize size
);

// The offer for a snapshot. `header` is that of its block. Empty while no certificate covers its
// tree. REQUIRES: the view has applied its block.
std::optional<ManifestReply> offer_of(
    const ledger::SnapshotManifest& manifest, Bytes header, const ledger::View& view
);
// The same for a retained snapshot.
std::optional<ManifestReply> offer_of(
    const SnapshotFolder& folder, const ledger::SnapshotManifest& manifest, const ledger::View& view
);

bool is_certified_by(const std::string& note, const CosignerSet& cosigner_set);

// Whether this node does not know the sender's membership: the snapshot has a newer membership, or
// one of its certificates is not by the voters known here. A peer has to prove it (AllianceFetch).
bool is_of_unknown_voters(const ManifestReply& offer, const CosignerSet& cosigner_set);

// Checks an offer and returns its manifest. An error says what is wrong.
Result<ledger::SnapshotManifest> check_offer(
    const ManifestReply& offer, const CosignerSet& cosigner_set
);

// Whether `self` may take a snapshot that these voters name: they are more than half of all. For a
// voter, half is enough: nodes that need the state cannot vouch for each other, and of four voters,
// two may need it at once. Other nodes can wait until one of them is back. Otherwise, one of two
// voters could choose the state of a node that is to vote soon.
bool may_vouch(
    const CosignerSet& cosigner_set,
    const std::set<consensus::NodeId>& named,
    consensus::NodeId self = 0
);

// Finds out before a new node comes whether enough voters have the same snapshots as this one. Asks
// them once a minute, and every second until they have confirmed the newest.
class SharedSnapshots {
public:
    struct Dependencies {
        consensus::NodeId self = 0;
        const CosignerSet& cosigner_set;
        std::function<void(consensus::NodeId to, PeerMessage message)> send;
        std::function<std::vector<ledger::SnapshotManifest>()> kept;
    };
    explicit SharedSnapshots(Dependencies parts) : dependencies_(std::move(parts)) {}

    void tick(TimeMs now);
    void received(consensus::NodeId from, const ManifestReply& offer);

    // False when too few voters had any of them for ten minutes. Any thread may call.
    bool are_shared() const { return are_shared_; }
    // The block of the newest one that enough voters have confirmed since the start. 0: none. Any
    // thread may call.
    BlockIndex newest_confirmed() const { return newest_confirmed_; }
    // Call it after a new snapshot.
    void ask_at_next_tick() { ask_at_ = 0; }

private:
    bool is_confirmed(const Hash& digest);
    void note_confirmed();

    Dependencies dependencies_;
    std::map<Hash, BlockIndex> stored_;                  // the own manifests, by digest
    std::map<Hash, std::set<consensus::NodeId>> named_;  // other voters with the same one
    TimeMs ask_at_ = 0;
    TimeMs shared_at_ = 0;  // when enough voters had one
    std::atomic<bool> are_shared_ = true;
    std::atomic<BlockIndex> newest_confirmed_ = 0;
};

// How a new node, or one that lost its state, could get the state from this node.
struct CatchUpOptions {
    bool has_first_block = false;  // block 1 is kept here, so it can execute all blocks again
    bool can_offer = false;        // a certified snapshot is here
    bool are_shared = true;        // enough voters have the same snapshots, so it would take one
    // Why it could not prove the membership of that snapshot. Empty: it can.
    std::string chain_fault = {};

    bool is_possible() const { return has_first_block || snapshot_obstacle().empty(); }
    // What an operator should know before nobody can join any more, and afterwards. Empty if all is
    // well.
    std::string warning() const;

private:
    std::string snapshot_obstacle() const;
};

}  // namespace tanji::node
