#include "node/peers/peer_messenger.h"

#include "ledger/state/execution/parsed_command.h"
#include "node/replica/admission.h"

#include <algorithm>
#include <utility>

namespace tanji::node {
namespace {

constexpr std::size_t messages_waiting_max = 512;
// A refused node dials again within 30 seconds, so an older refusal is out of date.
constexpr auto refusal_counts = std::chrono::seconds(45);

// Whether decoding and verifying a message is expensive enough for the separate thread: blocks,
// commands and proofs of candidates are.
bool is_expensive(const PeerMessage& message) {
    if (const auto* raft_message = std::get_if<RaftMessage>(&message)) {
        return std::holds_alternative<consensus::Append>(raft_message->message) ||
               std::holds_alternative<consensus::TimeoutNow>(raft_message->message) ||
               !raft_message->last_header.empty();
    }
    return std::holds_alternative<Forward>(message) ||
           std::holds_alternative<OverdueCommand>(message);
}

// Checking a block of a few commands takes less time than waking another thread for it.
bool is_small(const RaftMessage& raft_message) {
    constexpr std::size_t small_bytes = 4'096;
    return raft_message.blocks.size() == 1 && raft_message.blocks.front()->size() <= small_bytes;
}

bool is_about_snapshots(const PeerMessage& message) {
    return std::holds_alternative<ManifestQuery>(message) ||
           std::holds_alternative<ManifestReply>(message) ||
           std::holds_alternative<FetchChunk>(message) || std::holds_alternative<Chunk>(message) ||
           std::holds_alternative<AllianceQuery>(message) ||
           std::holds_alternative<AllianceReply>(message);
}

bool is_about_records(const PeerMessage& message) {
    return std::holds_alternative<RecordsQuery>(message) ||
           std::holds_alternative<RecordsReply>(message);
}

bool is_about_chain(const PeerMessage& message) {
    return std::holds_alternative<ChainSignRequest>(message) ||
           std::holds_alternative<ChainSignReply>(message);
}

}  // namespace

PeerMessenger::PeerMessenger(Dependencies parts)
    : dependencies_(std::move(parts)),
      membership_history_(dependencies_.membership_history),
      cosigner_set_(std::make_shared<const CosignerSet>(cosigner_set_of(*membership_history_))),
      remembered_(std::move(dependencies_.remembered)) {}

void PeerMessenger::set_membership_history(
    std::shared_ptr<const ledger::MembershipHistory> membership_history
) {
    auto cosigner_set = std::make_shared<const CosignerSet>(cosigner_set_of(*membership_history));
    const std::lock_guard lock(mutex_);  // exchange_peers() must not set older nodes after these
    membership_history_ = std::move(membership_history);
    cosigner_set_ = std::move(cosigner_set);
    if (Peers* peers = running_) {
        peers->set_nodes(accepted_peers(newest_memberships(), remembered_).nodes);
    }
}

void PeerMessenger::set_proven(std::shared_ptr<const ledger::MembershipHistory> membership_history
) {
    auto cosigner_set =
        membership_history
            ? std::make_shared<const CosignerSet>(cosigner_set_of(*membership_history))
            : nullptr;
    const std::lock_guard lock(mutex_);
    proven_ = std::move(membership_history);
    proven_cosigner_set_ = std::move(cosigner_set);
}

// REQUIRES: mutex_ is locked.
const ledger::MembershipHistory& PeerMessenger::newest_memberships() const {
    const auto number = [](const ledger::MembershipHistory& membership_history) {
        return membership_history.newest().membership.number;
    };
    return proven_ && number(*proven_) > number(*membership_history_) ? *proven_
                                                                      : *membership_history_;
}

std::shared_ptr<const ledger::MembershipHistory> PeerMessenger::proven_memberships() const {
    const std::lock_guard lock(mutex_);
    return &newest_memberships() == proven_.get() ? proven_ : nullptr;
}

std::vector<consensus::NodeId> PeerMessenger::others() const {
    const std::lock_guard lock(mutex_);
    std::vector<consensus::NodeId> others;
    for (const PeerNode& node : remembered_.nodes) {
        if (node.node != dependencies_.options.self) {
            others.push_back(node.node);
        }
    }
    return others;
}

AcceptedPeers PeerMessenger::exchange_peers() {
    const std::lock_guard lock(mutex_);
    const ledger::MembershipHistory& membership_history = newest_memberships();
    const auto shut_out = ignored();
    for (const auto& [node, until] : shut_out) {
        reported_peers_.heard(node, {});
    }
    // An ignored or removed voter may have listed invented nodes, and could go on with their keys.
    const ledger::Membership& newest = membership_history.newest().membership;
    const bool forgets =
        !shut_out.empty() || is_confirmed_newest(newest, dependencies_.options.self, memberships_);
    AcceptedPeers accepted = accepted_peers(
        membership_history,
        forgets ? AcceptedPeers() : remembered_,
        reported_peers_.weigh(membership_history)
    );
    if (Peers* peers = running_) {
        if (accepted != remembered_) {
            peers->set_nodes(accepted.nodes);
        }
        gossip_peer_list(*peers);
    }
    remembered_ = accepted;
    return accepted;
}

// Sends only what the ledger says. Nodes that others named are not passed on, because this node
// cannot verify them.
void PeerMessenger::gossip_peer_list(Peers& peers) {
    const AcceptedPeers own = known_peers(*membership_history_);
    for (auto& [node, membership] : memberships_) {
        if (membership < own.membership) {
            peers.send(node, list_of(own));
            membership = own.membership;
        }
    }
}

std::shared_ptr<const ledger::MembershipHistory> PeerMessenger::membership_history() const {
    const std::lock_guard lock(mutex_);
    return membership_history_;
}

std::shared_ptr<const CosignerSet> PeerMessenger::cosigner_set() const {
    const std::lock_guard lock(mutex_);
    return cosigner_set_;
}

bool PeerMessenger::has_others() const {
    const std::lock_guard lock(mutex_);
    return std::ranges::any_of(
        accepted_peers(newest_memberships(), remembered_).nodes,
        [&](const PeerNode& node) { return node.node != dependencies_.options.self; }
    );
}

Status PeerMessenger::start() {
    const auto known = membership_history();
    // Removed nodes are included, so that they can be told that they were removed.
    for (const ledger::NodeRow& node : known->nodes) {
        if (node.node != dependencies_.options.self) {
            dependencies_.options.nodes.push_back(peer_of(node));
        }
    }
    auto started = Peers::start(
        dependencies_.options,
        dependencies_.key,
        PeerCallbacks{
            .message =
                [this](consensus::NodeId from, consensus::Incarnation incarnation, PeerMessage& m) {
                    const bool is_taken = heard(from, incarnation, m);
                    if (!is_taken) {
                        answers_.answered(from);  // the answer waits behind this message
                    }
                    return is_taken;
                },
            .joined =
                [this](const Hello& hello) {
                    greeted(hello);
                    dependencies_.in_loop([node = hello.node,
                                           incarnation = hello.incarnation,
                                           marked = hello.marked,
                                           rules = hello.rules](Replica& r) {
                        r.knows_rules(node, incarnation, rules);
                        r.joined(node, incarnation, marked);
                    });
                },
            .lost =
                [this](consensus::NodeId node) {
                    dependencies_.refused(
                        "peer.lost",
                        {.node = node, .address = {}, .code = {}, .message = "no connection left"}
                    );
                },
            .refused =
                [this](const Refusal& refusal) {
                    {
                        const std::lock_guard lock(mutex_);
                        refusals_[refusal.node] = {refusal, std::chrono::steady_clock::now()};
                    }
                    dependencies_.refused("peer.refused", refusal);
                },
            .successor = dependencies_.on_successor,
        }
    );
    if (!started) {
        return tanji::refusal(started);
    }
    const std::lock_guard lock(mutex_);
    peers_ = std::move(*started);
    peers_->set_nodes(accepted_peers(newest_memberships(), remembered_).nodes);
    running_ = peers_.get();
    return {};
}

void PeerMessenger::send(consensus::NodeId to, PeerMessage message) {
    if (auto* forward = std::get_if<Forward>(&message)) {
        for (const auto& command : std::exchange(forward->parsed, {})) {
            forwarded_.add(command);
        }
    }
    const auto* raft_message = std::get_if<RaftMessage>(&message);
    if (raft_message != nullptr &&
        std::holds_alternative<consensus::Durable>(raft_message->message) &&
        !may_commit_early(to)) {
        return;
    }
    if (Peers* peers = running_) {
        peers->send(to, std::move(message));
    }
}

void PeerMessenger::fence_peer(consensus::NodeId node, consensus::Incarnation incarnation) {
    if (Peers* peers = running_) {
        peers->fence_peer(node, incarnation);
    }
}

void PeerMessenger::disconnect_peer(consensus::NodeId node) {
    if (Peers* peers = running_) {
        peers->disconnect_peer(node);
    }
}

void PeerMessenger::close_ignored() {
    if (Peers* peers = running_) {
        peers->close_ignored();
    }
}

bool PeerMessenger::is_connected(consensus::NodeId node) const {
    return std::ranges::any_of(status(), [&](const PeerStatus& peer) {
        return peer.node == node && peer.connected();
    });
}

std::vector<PeerStatus> PeerMessenger::status() const {
    const Peers* peers = running_;
    std::vector<PeerStatus> all = peers != nullptr ? peers->status() : std::vector<PeerStatus>();
    for (PeerStatus& peer : all) {
        if (peer.inbound_control) {
            peer.unanswered = answers_.unanswered(peer.node);
        }
    }
    return all;
}

bool PeerMessenger::may_commit_early(consensus::NodeId node) const {
    const std::lock_guard lock(mutex_);
    const auto program = programs_.find(node);
    return program != programs_.end() && program->second == dependencies_.options.program;
}

void PeerMessenger::ping_peers() {
    Peers* peers = running_;
    if (peers == nullptr) {
        return;
    }
    for (const PeerStatus& peer : peers->status()) {
        if (!peer.inbound_control) {
            answers_.forget(peer.node);
            continue;
        }
        answers_.asked(peer.node, peer.control.connected);
        if (peer.control.connected) {
            peers->send(peer.node, Ping{});
        }
    }
}

std::optional<Refusal> PeerMessenger::refusal_of(consensus::NodeId node) const {
    const std::lock_guard lock(mutex_);
    const auto found = refusals_.find(node);
    const bool counts = found != refusals_.end() &&
                        std::chrono::steady_clock::now() - found->second.at < refusal_counts;
    return counts ? std::optional(found->second.refusal) : std::nullopt;
}

void PeerMessenger::stop() {
    if (Peers* peers = running_) {
        peers->stop();
    }
    admission_.stop();
}

// `rules` is set only in the answer to a Hello. So this node dialled that connection, and can send
// on it.
void PeerMessenger::greeted(const Hello& answer) {
    const std::lock_guard lock(mutex_);
    programs_[answer.node] = answer.program;
    if (answer.rules != 0 && answer.lane == Lane::control) {
        memberships_[answer.node] = answer.membership;
    }
}

bool PeerMessenger::heard(
    consensus::NodeId from, consensus::Incarnation incarnation, PeerMessage& message
) {
    if (is_about_snapshots(message)) {
        return dependencies_.on_snapshot_message(from, std::move(message));
    }
    if (is_about_records(message)) {
        return dependencies_.on_records_message(from, std::move(message));
    }
    if (const auto* list = std::get_if<PeerList>(&message)) {
        const std::lock_guard lock(mutex_);
        reported_peers_.heard(from, *list);
        if (const auto known = memberships_.find(from); known != memberships_.end()) {
            known->second = std::max(known->second, list->membership);
        }
        return true;
    }
    if (std::holds_alternative<Ping>(message)) {
        answers_.on_ping_from(from);
        dependencies_.in_loop([this, from](Replica&) { send(from, Pong{}); });
        return true;
    }
    if (std::holds_alternative<Pong>(message)) {
        answers_.answered(from);
        return true;
    }
    if (is_about_chain(message)) {
        if (dependencies_.on_chain_message) {
            dependencies_.on_chain_message(from, std::move(message));
        }
        return true;
    }
    if (const auto* savings = std::get_if<SavingsSigned>(&message)) {
        dependencies_.on_savings_message(from, *savings);
        return true;
    }
    if (is_expensive(message)) {
        if (admission_.waiting() >= messages_waiting_max) {
            return false;
        }
        if (auto* raft_message = std::get_if<RaftMessage>(&message)) {
            const bool is_quick = is_small(*raft_message);
            auto task = [this, from, incarnation, moved = std::move(*raft_message)]() mutable {
                admit_raft_message(from, incarnation, std::move(moved));
            };
            is_quick ? admission_.run_or_post(std::move(task)) : admission_.post(std::move(task));
        } else if (auto* overdue = std::get_if<OverdueCommand>(&message)) {
            admission_.post([this, from, stored = std::move(overdue->command)] {
                const auto checked = check_commands({.request = 0, .commands = {stored}});
                dependencies_.in_loop([from, command = checked.front()](Replica& replica) {
                    replica.received_overdue(from, command);
                });
            });
        } else {
            admission_.post([this, from, moved = std::move(std::get<Forward>(message))] {
                prepare_commands(from, moved);
            });
        }
        return true;
    }
    dependencies_.in_loop([from, incarnation, moved = std::move(message)](Replica& replica) {
        if (const auto* raft_message = std::get_if<RaftMessage>(&moved)) {
            replica.received(from, incarnation, *raft_message, std::vector<SealedBlockPtr>());
        } else {
            replica.received(from, moved);
        }
    });
    return true;
}

void PeerMessenger::admit_raft_message(
    consensus::NodeId from, consensus::Incarnation incarnation, RaftMessage raft_message
) {
    std::shared_ptr<const CosignerSet> applied;
    std::shared_ptr<const CosignerSet> proven;
    {
        const std::lock_guard lock(mutex_);
        applied = cosigner_set_;
        proven = &newest_memberships() == proven_.get() ? proven_cosigner_set_ : nullptr;
    }
    const auto find = [this](ByteView payload) { return forwarded_.take(payload); };
    auto admitted = admit(raft_message, dependencies_.ledger, *applied, proven.get(), find);
    dependencies_.in_loop(
        [from, incarnation, raft_message = std::move(raft_message), admitted = std::move(admitted)](
            Replica& replica
        ) { replica.received(from, incarnation, raft_message, admitted); }
    );
}

std::vector<Replica::Forwarded> PeerMessenger::check_commands(const Forward& forward) const {
    std::vector<Replica::Forwarded> commands;
    for (auto& command : verify_forwarded(forward, dependencies_.ledger, dependencies_.state)) {
        const Status may = command ? dependencies_.may_enter(*command) : Status();
        commands.push_back({
            .command = std::move(command),
            .refusal = may ? std::nullopt : std::optional(may.error()),
        });
    }
    return commands;
}

void PeerMessenger::prepare_commands(consensus::NodeId from, const Forward& forward) {
    const Forward answered = {
        .request = forward.request, .commands = {}, .awaited = forward.awaited
    };
    dependencies_.in_loop([from, answered, commands = check_commands(forward)](Replica& replica) {
        replica.received(from, answered, commands);
    });
}

void ForwardedCommands::add(const std::shared_ptr<const ledger::ParsedCommand>& command) {
    const std::lock_guard lock(mutex_);
    if (by_hash_.size() >= sweep_at_) {
        std::erase_if(by_hash_, [](const auto& entry) { return entry.second.expired(); });
        sweep_at_ = 2 * by_hash_.size();
    }
    by_hash_[std::hash<ByteView>()(command->envelope.payload)] = command;
}

std::shared_ptr<const ledger::ParsedCommand> ForwardedCommands::take(ByteView payload) {
    const std::lock_guard lock(mutex_);
    const auto entry = by_hash_.extract(std::hash<ByteView>()(payload));
    return entry ? entry.mapped().lock() : nullptr;
}

void FailureDetector::asked(consensus::NodeId peer, bool is_sent) {
    const std::lock_guard lock(mutex_);
    Asked& asked = peers_[peer];
    ++asked.unanswered;
    asked.is_sent = is_sent;
}

void FailureDetector::answered(consensus::NodeId peer) {
    const std::lock_guard lock(mutex_);
    if (const auto found = peers_.find(peer); found != peers_.end()) {
        found->second.unanswered = 0;
    }
}

void FailureDetector::on_ping_from(consensus::NodeId peer) {
    const std::lock_guard lock(mutex_);
    if (const auto found = peers_.find(peer); found != peers_.end() && !found->second.is_sent) {
        found->second.unanswered = 0;
    }
}

void FailureDetector::forget(consensus::NodeId peer) {
    const std::lock_guard lock(mutex_);
    peers_.erase(peer);
}

std::uint32_t FailureDetector::unanswered(consensus::NodeId peer) const {
    const std::lock_guard lock(mutex_);
    const auto found = peers_.find(peer);
    return found == peers_.end() ? 0 : found->second.unanswered;
}

}  // namespace tanji::node
