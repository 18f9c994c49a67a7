#include "tests/simulation/usurper.h"

namespace tanji::simulation {

Usurper::Usurper(World& world, Member& member)
    : world_(world),
      member_(member),
      draw_(world.seed, "usurper") {
    member.set_twist([this](NodeId, const MessagePtr& message) {
        const auto* raft_message = std::get_if<node::RaftMessage>(message.get());
        if (raft_message != nullptr && is_from_leader(*raft_message)) {
            seen_votes_ = raft_message->votes;
        }
        return std::vector{message};
    });
    claim();
}

void Usurper::claim() {
    world_.timeline.after(draw_.about(2 * second), [this] { claim(); });
    if (!member_.is_up()) {
        return;
    }
    // It cannot win either term while the message is on its way.
    const consensus::Status status = member_.replica().status();
    const bool has_rival = status.leader != 0 && status.leader != member_.id();
    const consensus::Term term = status.term + (has_rival && draw_.coin() ? 0 : 1'000'000);
    for (const NodeId node : consensus::members_of(status.membership)) {
        if (node != member_.id() && world_.ttl_of(node) != 0) {
            ++claims_;
            member_.send_raw(node, std::make_shared<const node::PeerMessage>(claim_of(term)));
        }
    }
}

node::RaftMessage Usurper::claim_of(consensus::Term term) {
    const Hash& ledger = world_.alliance.ledger();
    const SigningKey& key = world_.alliance.keys(member_.id()).log;
    const consensus::Status status = member_.replica().status();
    const auto last =
        ledger::decode_header(member_.disk().blocks().back()->substr(0, ledger::header_bytes));
    const consensus::BlockRequest request = {
        .slot =
            {.at = {.term = term, .index = last->index + 1},
             .prev = ledger::hash_of(*last).bytes,
             .membership = status.membership.number},
        .kind = consensus::Kind::commands,
        .membership = {},
    };
    node::RaftMessage lie;
    lie.votes = seen_votes_;
    const Bytes vote = ledger::vote_message(ledger, term, member_.id());
    lie.votes.push_back({.voter = member_.id(), .signature = key.sign(vote)});
    if (draw_.chance(250'000)) {
        lie.message = consensus::Heartbeat{.term = term, .commit = last->index, .read = 0};
        return lie;
    }
    const TimeMs time = last->time_ms + static_cast<TimeMs>(draw_.below(3));
    lie.blocks = {node::BlockBuilder(ledger, key).seal(request, time, {})->bytes};
    const consensus::Position prev = {.term = last->term, .index = last->index};
    lie.message = consensus::Append{term, prev, request.slot.prev, 1, last->index + 1, {}};
    return lie;
}

}  // namespace tanji::simulation
