#include "node/replica/election_proofs.h"

#include "consensus/membership.h"
#include "node/replica/forwarding.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::node {
namespace {

// Releases that send no proof cannot run these rules, and all voters must know rules to vote for
// them.
constexpr std::uint64_t first_rules_with_proofs = 7;
constexpr std::size_t tallies_max = 64;
// Verifying takes the event loop's time, so a refused node gets the next try only after this.
constexpr TimeMs next_claim_ms = 200;

bool has_voted(const std::vector<SignedVote>& votes, consensus::NodeId voter) {
    return std::ranges::contains(votes, voter, &SignedVote::voter);
}

// The end of a joint phase needs no decision, so its new voters may already count alone.
bool is_majority_in(consensus::Membership membership, const std::vector<SignedVote>& votes) {
    membership.old_voters.clear();
    return consensus::is_quorum(membership, [&](consensus::NodeId voter) {
        return has_voted(votes, voter);
    });
}

}  // namespace

bool ElectionProofs::is_demanded() const {
    return parts_.ports.applier.rules() >= first_rules_with_proofs;
}

SignedVote ElectionProofs::sign(const Election& election) const {
    const auto& [term, candidate] = election;
    return {
        .voter = parts_.self,
        .signature = parts_.log_key.sign(ledger::vote_message(parts_.ledger, term, candidate)),
    };
}

bool ElectionProofs::is_valid(
    const Election& election, const SignedVote& vote, const CosignerSet& keys
) const {
    const auto& [term, candidate] = election;
    const ledger::NoteKey* log = keys.log_of(vote.voter);
    return log != nullptr &&
           verify(log->key, ledger::vote_message(parts_.ledger, term, candidate), vote.signature);
}

ElectionProofs::Tally& ElectionProofs::tally_of(const Election& election) {
    if (tallies_.size() >= tallies_max && !tallies_.contains(election)) {
        tallies_.erase(tallies_.begin());
    }
    return tallies_[election];
}

void ElectionProofs::attach(consensus::NodeId to, RaftMessage& message) {
    const consensus::Term term = consensus::term_of(message.message);
    if (const auto* reply = std::get_if<consensus::VoteReply>(&message.message)) {
        if (reply->granted) {
            message.votes = {sign({term, to})};
        }
    } else if (is_from_leader(message)) {
        Tally& own = tally_of({term, parts_.self});
        if (!std::exchange(own.is_won, true)) {
            own.votes.push_back(sign({term, parts_.self}));
        }
        message.votes = own.votes;
        doubted_ = 0;
    }
}

bool ElectionProofs::admit(consensus::NodeId from, const RaftMessage& message) {
    const consensus::Term term = consensus::term_of(message.message);
    if (const auto* reply = std::get_if<consensus::VoteReply>(&message.message)) {
        return !reply->granted || admit_vote(from, term, message);
    }
    return !is_from_leader(message) || admit_leader({term, from}, message.votes);
}

// Votes that come after the victory are kept too: they may make a majority of the voters that a
// lagging node knows.
bool ElectionProofs::admit_vote(
    consensus::NodeId from, consensus::Term term, const RaftMessage& message
) {
    const consensus::Status status = parts_.raft.status();
    if (term != status.term || status.vote != parts_.self ||
        !consensus::is_voter(status.membership, from)) {
        return true;  // Raft does not count it
    }
    const Election own = {term, parts_.self};
    std::vector<SignedVote>& votes = tally_of(own).votes;
    if (has_voted(votes, from)) {
        return true;
    }
    const auto vote = std::ranges::find(message.votes, from, &SignedVote::voter);
    if (vote == message.votes.end() || !is_valid(own, *vote, parts_.cosigner_set)) {
        return !is_demanded();
    }
    votes.push_back(*vote);
    return true;
}

bool ElectionProofs::admit_leader(const Election& claim, const std::vector<SignedVote>& votes) {
    const auto& [term, leader] = claim;
    if (claim == accepted_) {
        doubted_ = 0;
        return true;
    }
    if (term < parts_.raft.status().term) {
        return true;  // Raft only answers that the term is over
    }
    const TimeMs now = parts_.ports.clock.now_ms();
    const auto refused = refused_at_.find(leader);
    if (refused != refused_at_.end() && !has_passed(refused->second, next_claim_ms, now)) {
        return false;
    }
    if (!learn(term, leader, votes) && !has_block_of(claim) && !is_confirmed(claim) &&
        is_demanded()) {
        refused_at_[leader] = now;
        doubt(claim);
        return false;
    }
    accepted_ = claim;
    doubted_ = 0;
    return true;
}

// From the committed one on. Older voters must not count, or a ledger's first node could elect
// itself for ever.
std::vector<consensus::Membership> ElectionProofs::memberships_in_log() const {
    const auto last = parts_.raft.held(parts_.raft.status().last.index);
    return last ? parts_.raft.memberships_until(consensus::id_of(*last))
                : std::vector<consensus::Membership>();
}

bool ElectionProofs::learn(
    consensus::Term term, consensus::NodeId leader, const std::vector<SignedVote>& votes
) {
    const Election election = {term, leader};
    if (const auto known = tallies_.find(election);
        known != tallies_.end() && known->second.is_won) {
        return true;
    }
    std::vector<consensus::Membership> memberships = memberships_in_log();
    const std::uint64_t committed = memberships.front().number;
    const auto proven = parts_.ports.wire.proven_memberships();
    const CosignerSet keys = proven ? cosigner_set_of(*proven) : parts_.cosigner_set;
    if (proven) {
        for (const ledger::MembershipRow& row : proven->memberships) {
            if (row.membership.number > committed) {
                memberships.push_back(to_consensus(row.membership));
            }
        }
    }
    std::vector<SignedVote> valid;
    for (const SignedVote& vote : votes) {
        if (!has_voted(valid, vote.voter) && is_valid(election, vote, keys)) {
            valid.push_back(vote);
        }
    }
    const auto elects = [&](const auto& membership) { return is_majority_in(membership, valid); };
    if (std::ranges::none_of(memberships, elects)) {
        return false;
    }
    tally_of(election) = {.votes = std::move(valid), .is_won = true};
    report_double_votes(election, keys);
    return true;
}

std::vector<SignedVote> ElectionProofs::votes_of(consensus::Term term, consensus::NodeId leader)
    const {
    const auto found = tallies_.find({term, leader});
    return found != tallies_.end() ? found->second.votes : std::vector<SignedVote>();
}

void ElectionProofs::report_double_votes(const Election& election, const CosignerSet& keys) {
    const auto& [term, leader] = election;
    for (const auto& [rival, tally] : tallies_) {
        if (rival.first != term || rival.second == leader) {
            continue;
        }
        for (const SignedVote& vote : tallies_.at(election).votes) {
            const auto other = std::ranges::find(tally.votes, vote.voter, &SignedVote::voter);
            if (other == tally.votes.end() || std::ranges::contains(double_voters_, vote.voter)) {
                continue;
            }
            double_voters_.push_back(vote.voter);
            parts_.ports.observer.evidence(ledger::DoubleVote{
                .ledger = parts_.ledger,
                .term = term,
                .voter = key_id(keys.log_of(vote.voter)->key),
                .a = {.candidate = rival.second, .signature = other->signature},
                .b = {.candidate = leader, .signature = vote.signature},
            });
        }
    }
}

// This node then checked the election before it restarted, and the voters may have changed since.
bool ElectionProofs::has_block_of(const Election& claim) const {
    const auto& [term, leader] = claim;
    const auto last = ledger::decode_header(parts_.tail.header_at(parts_.raft.status().last));
    const ledger::NoteKey* log = parts_.cosigner_set.log_of(leader);
    return last && log != nullptr && last->term == term && last->leader == key_id(log->key);
}

// One of the witnesses must be honest, and must know newer voters than this node. So a node that is
// up to date accepts nothing but votes.
bool ElectionProofs::is_confirmed(const Election& claim) const {
    const consensus::Membership known = memberships_in_log().front();
    std::size_t others = 0;
    std::size_t witnesses = 0;
    for (const consensus::NodeId voter : known.voters) {
        const auto reply = followed_.find(voter);
        const bool confirms = reply != followed_.end() && reply->second.membership > known.number &&
                              Election(reply->second.term, reply->second.leader) == claim;
        witnesses += confirms ? 1U : 0U;
        others += confirms && voter != claim.second ? 1U : 0U;
    }
    return others > 0 && witnesses > (known.voters.size() - 1) / 3;
}

void ElectionProofs::doubt(const Election& claim) {
    const auto& [term, leader] = claim;
    if (std::exchange(doubted_, leader) != leader) {
        parts_.ports.observer.peer_event(
            leader,
            "leader.unproven",
            fmt::format("it shows no majority of the known voters for term {}", term)
        );
    }
    const std::vector<consensus::NodeId> voters = memberships_in_log().front().voters;
    for (const consensus::NodeId voter : voters) {
        if (voter != parts_.self && voter != leader) {
            parts_.ports.wire.send(voter, LeaderQuery{});
        }
    }
    parts_.ports.wire.send(leader, LeaderQuery{});
}

void ElectionProofs::received(consensus::NodeId from, const LeaderQuery& /*query*/) {
    const consensus::Status status = parts_.raft.status();
    parts_.ports.wire.send(
        from,
        LeaderReply{
            .term = status.term, .leader = status.leader, .membership = status.membership.number
        }
    );
}

void ElectionProofs::received(consensus::NodeId from, const LeaderReply& reply) {
    followed_[from] = reply;
}

void ElectionProofs::received(consensus::NodeId from, const CertificateBroadcast& certificate) {
    if (doubted_ != 0 && parts_.raft.status().leader == 0) {
        parts_.ports.wire.prove_voters(from, certificate.note);
    }
}

}  // namespace tanji::node
