#include "node/replica/fork_watch.h"

#include "consensus/membership.h"
#include "ledger/base/json.h"
#include "ledger/log/checkpoint.h"

#include <algorithm>
#include <functional>

namespace tanji::node {
namespace {

constexpr TimeMs comparison_round_ms = 3'000;
// By then all voters have shown their blocks, and an election has healed what it can.
constexpr std::uint64_t rounds_until_fork = 3;
constexpr std::uint64_t rounds_until_silent = 2;

// How many honest voters have any block that is certified, if at least one voter is faulty.
std::size_t honest_cosigners(std::size_t voters) {
    const std::size_t faulty = std::max<std::size_t>((voters - 1) / 3, 1);
    return std::max<std::size_t>(ledger::cosign_quorum(voters) - faulty, 1);
}

void write_branch(
    JsonWriter& out,
    consensus::NodeId node,
    consensus::Index committed,
    const ledger::BlockHeader& header,
    const std::vector<SignedVote>& votes
) {
    out.open_object().member("node", node).member("committed", committed);
    out.member("block", header.index);
    out.member("header", to_base64(ledger::encode_header(header))).name("votes").open_array();
    for (const SignedVote& vote : votes) {
        out.open_object().member("voter", vote.voter);
        out.member("signature", to_base64(vote.signature.view())).close_object();
    }
    out.close_array().close_object();
}

}  // namespace

// Empty for blocks before a snapshot. Those are certified, and so count as equal.
std::optional<Hash> ForkWatch::hash_at(consensus::Index index) const {
    const consensus::Status status = parts_.raft.status();
    if (index > status.last.index) {
        return std::nullopt;
    }
    if (const auto held = parts_.raft.held(index)) {
        return Hash{.bytes = held->hash};
    }
    if (index > status.applied) {
        return parts_.tail.hash_at(index);
    }
    return parts_.ports.applier.row(index).transform([](const auto& row) { return row.hash; });
}

void ForkWatch::tick(consensus::Index cosigned_block, TreeSize certified_size) {
    const consensus::Status status = parts_.raft.status();
    if (std::exchange(committed_, status.committed) != status.committed) {
        commit_term_ = status.term;
    }
    round_age_ms_ += parts_.tick_ms;
    if (round_age_ms_ < comparison_round_ms) {
        return;
    }
    round_age_ms_ = 0;
    begin_round(status);
    culprits_.insert_range(parts_.elections.double_voters());
    forget_overruled(status, certified_size);
    if (auto fork = judge(status, cosigned_block); fork != fork_) {
        fork_ = std::move(fork);
        parts_.ports.observer.forked(fork_, fork_ ? to_text(*fork_) : std::string());
    }
}

void ForkWatch::begin_round(const consensus::Status& status) {
    std::erase_if(peers_, [&](const auto& each) {
        return !consensus::is_member(status.membership, each.first);
    });
    for (const consensus::NodeId node : consensus::members_of(status.membership)) {
        if (node == parts_.self) {
            continue;
        }
        Peer& peer = peers_[node];
        const bool is_bisecting = peer.asked != 0 && peer.heard_in_round == round_;
        if (!is_bisecting) {
            peer.agreed = std::max<consensus::Index>(peer.shared, 1);
            peer.differs = 0;
            ask(node, status.last.index);
        }
    }
    ++round_;
}

void ForkWatch::ask(consensus::NodeId node, consensus::Index block) {
    peers_.at(node).asked = block;
    parts_.ports.wire.send(node, HistoryQuery{.block = block});
}

void ForkWatch::received(consensus::NodeId from, const HistoryQuery& query) {
    const consensus::Status status = parts_.raft.status();
    const consensus::Index block = std::min(query.block, status.last.index);
    parts_.ports.wire.send(
        from,
        HistoryReply{
            .block = block, .hash = hash_at(block).value_or(Hash{}), .committed = status.committed
        }
    );
}

void ForkWatch::received(consensus::NodeId from, const HistoryReply& reply) {
    const auto found = peers_.find(from);
    if (found == peers_.end()) {
        return;
    }
    Peer& peer = found->second;
    const bool is_first = peer.differs == 0;
    if (peer.asked == 0 || (is_first ? reply.block > peer.asked : reply.block != peer.asked)) {
        return;
    }
    peer.asked = 0;
    peer.heard_in_round = round_;
    const auto own = hash_at(reply.block);
    if (own && !reply.hash.is_zero() && *own != reply.hash) {
        peer.differs = reply.block;
        if (peer.agreed >= peer.differs) {
            peer.agreed = 0;  // the other node has lost blocks that it had committed
        }
    } else {
        peer.agreed = reply.block;
    }
    if (peer.differs > peer.agreed + 1) {
        ask(from, peer.agreed + ((peer.differs - peer.agreed) / 2));
        return;
    }
    peer.shared = std::min({peer.agreed, reply.committed, committed_});
    if (peer.differs == 0) {
        peer.dissent.reset();
        return;
    }
    if (peer.differs > parts_.raft.status().durable) {
        return;  // the next round finds it on the disk
    }
    parts_.ports.disk.read(peer.differs, 1, 1, [this, from](const std::vector<BlockBytes>& blocks) {
        if (!blocks.empty()) {
            show(from, *ledger::decode_header(blocks.front()->substr(0, ledger::header_bytes)));
        }
    });
}

void ForkWatch::show(consensus::NodeId node, const ledger::BlockHeader& header) {
    const auto peer = peers_.find(node);
    if (peer == peers_.end() || hash_at(header.index) != ledger::hash_of(header)) {
        return;  // a leader has replaced the block meanwhile
    }
    peer->second.shown = header;
    const consensus::Status status = parts_.raft.status();
    parts_.ports.wire.send(
        node,
        ForkReport{
            .header = ledger::encode_header(header),
            .votes = parts_.elections.votes_of(header.term, leader_of(header)),
            .committed = committed_,
            .commit_term = commit_term_,
            .last_term = status.last.term,
            .maybe_certified = maybe_certified(status, {}, 0),
        }
    );
}

// 0 if no known node has that key.
consensus::NodeId ForkWatch::leader_of(const ledger::BlockHeader& header) const {
    const auto has_sealed = [&](const auto& node) { return key_id(node.log.key) == header.leader; };
    const CosignerSet& nodes = parts_.cosigner_set;
    if (const auto voter = std::ranges::find_if(nodes.voters, has_sealed);
        voter != nodes.voters.end()) {
        return voter->node;
    }
    const auto other = std::ranges::find_if(nodes.others, has_sealed);
    return other != nodes.others.end() ? other->node : 0;
}

bool ForkWatch::differs_first_at(const ledger::BlockHeader& header) const {
    const auto own = hash_at(header.index);
    return own && *own != ledger::hash_of(header) && hash_at(header.index - 1) == header.prev_hash;
}

// Logs differ all the time at their uncommitted ends. But without a liar, a log that ends in the
// term of a commit, or in a later one, has the committed block (Leader Completeness).
bool ForkWatch::is_irreconcilable(consensus::Index block, const ForkReport& report) const {
    const bool is_final_here = block <= committed_;
    const bool is_final_there = block <= report.committed;
    return (is_final_here && (is_final_there || report.last_term >= commit_term_)) ||
           (is_final_there && parts_.raft.status().last.term >= report.commit_term);
}

void ForkWatch::received(consensus::NodeId from, const ForkReport& report) {
    const auto found = peers_.find(from);
    const auto header = ledger::decode_header(report.header);
    if (found == peers_.end() || !header || !differs_first_at(*header)) {
        return;
    }
    const ledger::NoteKey* key =
        parts_.cosigner_set.proposer_key(header->leader, header->membership);
    if (key == nullptr || !ledger::verify_header(*header, key->key)) {
        return;
    }
    Peer& peer = found->second;
    const consensus::NodeId leader = leader_of(*header);
    const auto position = [](const ledger::BlockHeader& one) {
        return std::tie(one.ledger, one.term, one.index, one.leader);
    };
    const bool has_signed_both = peer.shown && position(*peer.shown) == position(*header) &&
                                 ledger::hash_of(*peer.shown) != ledger::hash_of(*header);
    if (has_signed_both) {
        culprits_.insert(leader);
        parts_.ports.observer.evidence(ledger::fork_between(*peer.shown, *header));
    }
    // Any voter can sign a block for itself, so that alone shows no other history.
    const bool is_elected = parts_.elections.learn(header->term, leader, report.votes);
    const bool is_credible = leader != from || is_elected || has_signed_both;
    if (!is_credible || !is_irreconcilable(header->index, report) ||
        !consensus::is_voter(parts_.raft.status().membership, from)) {
        peer.dissent.reset();
        return;
    }
    const std::uint64_t since = peer.dissent ? peer.dissent->since_round : round_;
    peer.dissent = Dissent{.header = *header, .report = report, .since_round = since};
}

// The last block of this node's history that enough voters have committed to have certified it.
// A silent voter may have cosigned all that this node has.
consensus::Index ForkWatch::maybe_certified(
    const consensus::Status& status, const Fork::Nodes& silent, consensus::Index cosigned_block
) const {
    std::vector<consensus::Index> reached;
    for (const consensus::NodeId voter : status.membership.voters) {
        const auto peer = peers_.find(voter);
        const bool counts = peer != peers_.end() && !culprits_.contains(voter);
        const consensus::Index assumed = std::ranges::contains(silent, voter) ? cosigned_block : 0;
        const consensus::Index shared = counts ? std::max(peer->second.shared, assumed) : 0;
        reached.push_back(voter == parts_.self ? committed_ : shared);
    }
    std::ranges::sort(reached, std::greater());
    return reached.at(honest_cosigners(reached.size()) - 1);
}

// Whether a majority has committed one other block.
bool ForkWatch::is_outvoted(const consensus::Membership& membership) const {
    const auto has_committed = [this](consensus::NodeId voter, const ledger::BlockHeader& header) {
        const auto peer = peers_.find(voter);
        return peer != peers_.end() && peer->second.dissent &&
               peer->second.dissent->header == header &&
               peer->second.dissent->report.committed >= header.index;
    };
    return std::ranges::any_of(peers_, [&](const auto& each) {
        const std::optional<Dissent>& dissent = each.second.dissent;
        return dissent && consensus::is_quorum(membership, [&](consensus::NodeId voter) {
                   return has_committed(voter, dissent->header);
               });
    });
}

bool ForkWatch::is_silent(const Peer& peer) const {
    return !peer.heard_in_round || round_ > *peer.heard_in_round + rounds_until_silent;
}

// A block that contradicts certified history matters only while it keeps a deceived node out. A
// former leader can sign one for itself at any time.
void ForkWatch::forget_overruled(const consensus::Status& status, TreeSize certified_size) {
    for (auto& [node, peer] : peers_) {
        if (!peer.dissent || peer.dissent->header.index > status.applied) {
            continue;
        }
        const auto own = parts_.ports.applier.row(peer.dissent->header.index);
        const bool has_left = is_silent(peer) && status.leader != 0;
        if (own && own->first < certified_size &&
            (has_left || leader_of(peer.dissent->header) == node)) {
            peer.dissent.reset();
        }
    }
}

std::optional<Fork> ForkWatch::judge(
    const consensus::Status& status, consensus::Index cosigned_block
) const {
    Fork fork;
    fork.last_common = status.last.index;
    fork.culprits.assign_range(culprits_);
    bool has_lasted = false;
    for (const auto& [node, peer] : peers_) {
        if (peer.dissent && differs_first_at(peer.dissent->header)) {
            has_lasted = has_lasted || round_ >= peer.dissent->since_round + rounds_until_fork;
            fork.last_common = std::min(fork.last_common, peer.dissent->header.index - 1);
            fork.dissenters.push_back(node);
        } else if (consensus::is_voter(status.membership, node) && is_silent(peer)) {
            fork.silent.push_back(node);
        }
    }
    if (!has_lasted) {
        return std::nullopt;
    }
    // A convicted voter counts only while the ledger has a leader with its help.
    const auto agrees = [&](consensus::NodeId voter) {
        return !std::ranges::contains(fork.dissenters, voter) &&
               !std::ranges::contains(fork.silent, voter) &&
               (status.leader != 0 || !culprits_.contains(voter));
    };
    if (consensus::is_quorum(status.membership, agrees)) {
        fork.repair = Fork::Repair::replace_dissenters;
        return fork;
    }
    if (is_outvoted(status.membership)) {
        fork.repair = Fork::Repair::replace_this_node;
        return fork;
    }
    fork.repair = Fork::Repair::successor;
    fork.last_to_keep =
        std::max(fork.last_common, maybe_certified(status, fork.silent, cosigned_block));
    std::ranges::copy_if(fork.dissenters, std::back_inserter(fork.ahead), [&](auto node) {
        return peers_.at(node).dissent->report.maybe_certified > fork.last_to_keep;
    });
    if (fork.ahead.size() < honest_cosigners(status.membership.voters.size())) {
        fork.ahead.clear();  // so few could be lying
    }
    return fork;
}

std::string ForkWatch::to_text(const Fork& fork) const {
    const auto size_after = [this](consensus::Index block) {
        const auto row = parts_.ports.applier.row(block);
        return row ? row->size : 0;
    };
    JsonWriter out;
    out.open_object().member("fork", std::uint64_t{1}).member("last_common", fork.last_common);
    out.member("node", parts_.self).member("size", size_after(parts_.raft.status().applied));
    out.member("common_size", size_after(fork.last_common));
    out.name("branches").open_array();
    std::set<consensus::Index> own_blocks;
    for (const consensus::NodeId node : fork.dissenters) {
        const Peer& peer = peers_.at(node);
        if (peer.shown && own_blocks.insert(peer.shown->index).second) {
            const auto votes = parts_.elections.votes_of(peer.shown->term, leader_of(*peer.shown));
            write_branch(out, parts_.self, committed_, *peer.shown, votes);
        }
        const ForkReport& report = peer.dissent->report;
        write_branch(out, node, report.committed, peer.dissent->header, report.votes);
    }
    return out.close_array().close_object().take() + '\n';
}

}  // namespace tanji::node
