// All messages between nodes, as plain values (docs/consensus.md, "Between members"): Raft, command
// forwarding, ReadIndex, cosigning, the search for divergence and forks, snapshot transfer, peer
// discovery, anchoring and liveness. Raft messages also carry what the consensus layer does not
// have: blocks, the candidate's last header, and signed votes. node/net/wire.h encodes them.

#pragma once

#include "consensus/message.h"
#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"
#include "ledger/base/time.h"

#include <cstdint>
#include <memory>
#include <string>
#include <variant>
#include <vector>

namespace tanji::ledger {
struct ParsedCommand;
}

namespace tanji::node {

using BlockBytes = std::shared_ptr<const Bytes>;  // header and body

// A node's signature of ledger::vote_message().
struct SignedVote {
    consensus::NodeId voter = 0;
    Signature signature;

    bool operator==(const SignedVote&) const = default;
};

// For Append: the blocks, in order. For PreVote and Vote: the signed header at the claimed
// position.
struct RaftMessage {
    consensus::Message message;
    std::vector<BlockBytes> blocks;
    Bytes last_header;
    TimeMs clock = 0;  // for Heartbeat and HeartbeatReply: the sender's clock
    // For a granted VoteReply: that vote. For Append and Heartbeat: those that elected the sender.
    std::vector<SignedVote> votes = {};
};

// Whether only the leader of its term may send it.
inline bool is_from_leader(const RaftMessage& raft_message) {
    return std::holds_alternative<consensus::Append>(raft_message.message) ||
           std::holds_alternative<consensus::Heartbeat>(raft_message.message);
}

// Asks whom a node follows (election_proofs.h). It also sends its newest certificate.
struct LeaderQuery {};
struct LeaderReply {
    consensus::Term term = 0;
    consensus::NodeId leader = 0;  // 0: none
    std::uint64_t membership = 0;  // the newest in its log
};

// For comparing two logs (fork_watch.h).
struct HistoryQuery {
    consensus::Index block = 0;
};
struct HistoryReply {
    consensus::Index block = 0;  // as in the query, or the last one of a shorter log
    Hash hash;                   // zero: it is from before a snapshot
    consensus::Index committed = 0;
};
// The sender's first block that differs from the receiver's.
struct ForkReport {
    Bytes header;
    std::vector<SignedVote> votes;  // for its leader; empty if the sender has restarted since
    consensus::Index committed = 0;
    consensus::Term commit_term = 0;  // the sender's term when it learned of that commit
    consensus::Term last_term = 0;    // of its last block
    consensus::Index maybe_certified = 0;
};

// Commands in stored form, on their way to the leader.
struct Forward {
    std::uint64_t request = 0;
    std::vector<Bytes> commands;
    // The same commands, for the sender to reuse when their block comes. Not sent.
    std::vector<std::shared_ptr<const ledger::ParsedCommand>> parsed = {};
    bool awaited = false;  // a client waits for a certificate
};
// Why the leader keeps a command out of its blocks. The fields are those of ledger::Error.
struct RefusedCommand {
    std::uint32_t command_index = 0;  // in Forward::commands
    std::string code;
    std::string detail;
    std::string pointer;
    std::string reason;
    std::string pattern;
    std::vector<std::string> values;

    bool operator==(const RefusedCommand&) const = default;
};
struct ForwardReply {
    std::uint64_t request = 0;
    // Empty: all are accepted. `refused`: all but those in the list. Otherwise why none is, or why
    // some are not (`not_leader`, `overloaded` …).
    std::string code;
    consensus::NodeId leader = 0;  // a hint; 0: unknown
    std::vector<RefusedCommand> refused = {};
};

// The sender has no leader in that term, or one that makes no progress (leader_watch.h).
struct Complaint {
    consensus::Term term = 0;
};
// A command in stored form that the leader has not committed in time.
struct OverdueCommand {
    Bytes command;
};

// A follower that doubts the leader's clock, or the time of its block, asks the other voters.
struct TimeQuery {};
struct TimeReply {
    TimeMs clock = 0;
    TimeMs last_block = 0;
};

struct ReadIndex {
    std::uint64_t request = 0;  // new for each attempt
};
struct ReadIndexReply {
    std::uint64_t request = 0;
    consensus::Index index = 0;  // 0: not the leader, or not confirmed
};

// A checkpoint with the leader's log signature, for the voters to cosign.
struct CosignRequest {
    std::uint64_t round = 0;
    consensus::Index block = 0;  // the block after which the tree has this size
    std::string note;
};
struct CosignReply {
    std::uint64_t round = 0;  // 0: unsolicited, after the leader's durability notice
    std::string code;  // empty: cosigned; otherwise why not (`behind`, `divergent`, `time_ahead` …)
    std::string line;  // the cosignature line with its LF
    std::string log_line;  // signed with the voter's own log key; empty in a refusal
    TreeSize size = 0;
    Hash root;  // for `divergent`: this voter's root
};
// A note with enough cosignatures. It is valid whichever node sends it.
struct CertificateBroadcast {
    std::string note;
};

// For finding the first block after which two nodes differ.
struct RootQuery {
    std::uint64_t request = 0;
    consensus::Index block = 0;
};
struct RootReply {
    std::uint64_t request = 0;
    consensus::Index block = 0;  // 0: not applied here, or no longer stored
    Hash hash;                   // hash of the block
    TreeSize size = 0;
    Hash root;
};
// For finding the first differing leaf inside that block: trees of the first `size` leaves.
struct LeafQuery {
    std::uint64_t request = 0;
    TreeSize size = 0;
};
struct LeafReply {
    std::uint64_t request = 0;
    TreeSize size = 0;  // 0: the tree is smaller
    Hash root;          // root of the first `size` leaves
    Hash leaf;          // hash of the last of these leaves
};

// Asks which snapshot a node has.
struct ManifestQuery {
    consensus::Index block = 0;
};
// The answer, with proof that the snapshot is valid. A leader also sends it unasked to a follower
// that needs pruned blocks.
struct ManifestReply {
    consensus::Index block = 0;
    Bytes manifest;          // empty: there is no snapshot of that block
    Bytes header;            // header of the block
    std::string note;        // a certificate for a tree that is at least as large
    std::vector<Hash> path;  // proves that the certificate's tree extends the manifest's
    // The sender's newest certificate, which the present voters made.
    std::string newest = {};
};
struct FetchChunk {
    Hash digest;  // digest of the manifest
    std::uint32_t number = 0;
};
struct Chunk {
    Hash digest;
    std::uint32_t number = 0;
    Bytes bytes;                 // empty: the chunk is not here
    std::vector<Hash> path;      // proof up to the root of the chunks
    bool is_compressed = false;  // `bytes` is a zstd frame
};

// Asks for the leaves that changed the consortium, from leaf `from` on, in the tree of `size`
// leaves. With them a node follows who takes part, although it does not have the state.
struct AllianceQuery {
    TreeSize size = 0;
    LeafIndex from = 0;
    bool shops = false;  // also leaves that are about shops alone
};
struct ProvenLeaf {
    LeafIndex leaf = 0;
    std::string text;
    std::vector<Hash> path;  // proof up to the root of that tree
};
struct AllianceReply {
    TreeSize size = 0;   // as in the query
    LeafIndex from = 0;  // as in the query
    LeafIndex next = 0;  // where the list goes on; `size`: it is complete; 0: no such tree
    std::vector<ProvenLeaf> leaves;
};

// The peers that the sender accepts. It is for a node that knows an older membership: without the
// list it would refuse a leader that joined later.
struct ListedPeer {
    consensus::NodeId node = 0;
    std::string address;  // host:port
    PublicKey key;        // `peer`
    bool voter = false;
};
struct PeerList {
    std::uint64_t membership = 0;
    std::vector<ListedPeer> peers;  // ascending by node
};

// Asks a member to sign a checkpoint for the ledger's contract on a blockchain.
struct ChainSignRequest {
    std::uint64_t request = 0;
    std::uint64_t chain = 0;  // the chain's id
    Bytes contract;           // its 20 bytes
    std::string note;         // a certificate
};
struct ChainSignReply {
    std::uint64_t request = 0;
    std::string code;  // empty: signed; otherwise why not (node/node_anchors.h)
    Bytes signature;   // 64 bytes, as the contract reads them
};

// Asks for the records of a batch whose block is pruned at the sender.
struct RecordsQuery {
    BlockIndex block = 0;        // the block that brought the batch
    std::uint32_t position = 0;  // of the command in that block
};
struct RecordsReply {
    BlockIndex block = 0;
    std::uint32_t position = 0;
    Bytes records;  // as an attachment (ledger/log/batch.h); empty: they are not here
};

// The sender's signature under the sums of the first `size` leaves (ledger/verify/audit/savings.h).
struct SavingsSigned {
    TreeSize size = 0;
    Hash digest;  // SHA-256 of the sums
    Signature signature;
    // The same for version 2 of the sums.
    Hash digest_2 = {};
    Signature signature_2 = {};
};

// Sent once a second. The event loop of the other node answers with Pong. A node that hangs does
// not, although its machine keeps the connections open.
struct Ping {};
struct Pong {};

using PeerMessage = std::variant<
    RaftMessage,
    Forward,
    ForwardReply,
    ReadIndex,
    ReadIndexReply,
    CosignRequest,
    CosignReply,
    CertificateBroadcast,
    RootQuery,
    RootReply,
    LeafQuery,
    LeafReply,
    ManifestQuery,
    ManifestReply,
    FetchChunk,
    Chunk,
    AllianceQuery,
    AllianceReply,
    PeerList,
    ChainSignRequest,
    ChainSignReply,
    RecordsQuery,
    RecordsReply,
    Ping,
    Pong,
    SavingsSigned,
    Complaint,
    OverdueCommand,
    TimeQuery,
    TimeReply,
    LeaderQuery,
    LeaderReply,
    HistoryQuery,
    HistoryReply,
    ForkReport>;

}  // namespace tanji::node
