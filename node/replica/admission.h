// Validates Raft messages before the consensus layer sees them
// (docs/consensus.md, "Received blocks"). Raft trusts its peers, but nodes belong to different
// organisations, so blocks, a candidate's last header and TimeoutNow must carry valid Ed25519
// signatures. Stateless checks may run on any thread. Stateful ones, for two leaders in a term and
// for block times, run in the event loop.

#pragma once

#include "node/replica/cosigner_set.h"
#include "node/replica/ports.h"

#include <expected>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::node {

// Why a message is invalid: a stable code and a sentence.
struct AdmissionError {
    std::string_view code;
    std::string message;
    // Set for two leaders in one term: their two headers. They do not prove which of the two is at
    // fault.
    std::optional<ledger::BlockFork> headers = {};
};
template <typename Value>
using Admitted = std::expected<Value, AdmissionError>;

// The checks that need no state and may be expensive, so they run on a separate thread:
// - Blocks decode within their limits, belong to this ledger, match their headers, and are signed
//   by the log key of a voter.
// - The last header of a candidate is signed, too, and has the position that the candidate claims.
// - A TimeoutNow is signed by the leader that sends it.
// Blocks from the first one of an unknown membership on are left out.
//
// `proven` is the cosigner set of a newer membership than the applied one, if this node has proof
// of it. A node that was away needs it, and so do nodes that lost their newest state in a crash:
// one that joined last may be the only one that can lead.
Admitted<std::vector<SealedBlockPtr>> admit(
    const RaftMessage& raft_message,
    const Hash& ledger,
    const CosignerSet& applied,
    const CosignerSet* proven = nullptr,
    const ledger::FindParsed& find = {}
);

// Parses forwarded commands and verifies their signatures, that of a group only once. A command is
// null if either fails. Any thread may call.
std::vector<std::shared_ptr<ledger::ParsedCommand>> verify_forwarded(
    const Forward& forward, const Hash& ledger, const ledger::Reader& state
);

// The consensus layer's view of a block. `bytes` is the size of header and body.
consensus::BlockRef ref_of(const ledger::BlockHeader& header, std::size_t bytes);
consensus::BlockRef ref_of(const ledger::DecodedBlock& block, std::size_t bytes);

// Signs the TimeoutNow with which a leader transfers its leadership.
void sign_transfer(consensus::TimeoutNow& order, const Hash& ledger, const SigningKey& log);

// The checks that need state:
// - Only one log key leads the current term. Otherwise the refusal has both headers.
// - Block times do not decrease.
// - An uncommitted block of the current term is not ahead of this node's clock.
class Admission {
public:
    explicit Admission(TimeMs max_skew_ms) : max_skew_ms_(max_skew_ms) {}

    // `previous` is the time of the block before the first one. Empty if this node does not have
    // that block. The caller must then not pass these blocks on.
    Admitted<void> check(
        const consensus::Append& append,
        const std::vector<SealedBlockPtr>& blocks,
        std::optional<TimeMs> previous,
        consensus::Term own_term,
        TimeMs now
    ) const;
    // Remembers which key leads the term. Called when the consensus layer has accepted the block.
    void remember_leader(const ledger::BlockHeader& header);

private:
    TimeMs max_skew_ms_;
    std::map<consensus::Term, ledger::BlockHeader> led_;  // first accepted block of each term
};

// Ledger time never decreases, so one block that is dated a year ahead would expire points for
// good. Its sender can evade the check above by calling it committed, or by giving it an older
// term. Such blocks are also honest if this node's clock is behind, or if most clocks once were
// ahead. So f + 1 voters must have reached that time, of which at least one is honest. The sender
// counts only if it votes, and a voter that does not answer confirms nothing.
class TimeQuorum {
public:
    // A block may be this far ahead of a clock. A voter's last block has no such margin, or a
    // saboteur could advance two voters in turns.
    static constexpr TimeMs margin_ms = 60'000;

    explicit TimeQuorum(consensus::NodeId self) : self_(self) {}

    void heard(consensus::NodeId from, const TimeReply& reply, TimeMs now);
    // Whether a block of `sender` may advance ledger time to `time`.
    bool allow(
        TimeMs time,
        consensus::NodeId sender,
        const std::vector<consensus::NodeId>& voters,
        TimeMs now
    ) const;

private:
    struct Peer {
        TimeReply reply;
        TimeMs heard_at = 0;  // the answer counts for a minute
    };
    consensus::NodeId self_;
    std::map<consensus::NodeId, Peer> peers_;
};

// Ignores the heartbeats of a leader for a while after its blocks were refused. Otherwise they
// would keep it as leader although no node accepts its blocks. If a majority refuses them, another
// leader is elected. If only this node does, it accepts the leader again after that time.
class IgnoredLeader {
public:
    explicit IgnoredLeader(TimeMs for_ms) : for_ms_(for_ms) {}

    void ignore(consensus::NodeId leader, consensus::Term term, TimeMs now) {
        leader_ = leader;
        term_ = term;
        until_ = now + for_ms_;
    }
    bool is(consensus::NodeId leader, consensus::Term term, TimeMs now) const {
        return leader == leader_ && term == term_ && now < until_ && until_ - now <= for_ms_;
    }

private:
    TimeMs for_ms_;
    consensus::NodeId leader_ = 0;
    consensus::Term term_ = 0;
    TimeMs until_ = 0;
};

}  // namespace tanji::node
