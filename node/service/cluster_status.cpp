#include "node/service/cluster_status.h"

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <utility>

#include <fmt/format.h>

namespace tanji::node {
namespace {

constexpr auto timeout = std::chrono::seconds(1);

std::string_view name_of(consensus::Role role) {
    switch (role) {
        case consensus::Role::follower:
            return "follower";
        case consensus::Role::pre_candidate:
            return "pre-candidate";
        case consensus::Role::candidate:
            return "candidate";
        case consensus::Role::leader:
            break;
    }
    return "leader";
}

template <typename Value>
std::optional<Value> value_of(
    const std::map<consensus::NodeId, Value>& values, consensus::NodeId node
) {
    const auto found = values.find(node);
    return found == values.end() ? std::nullopt : std::optional(found->second);
}

PeerReading reading_of(const api::NodeState& node, const PeerStatus& peer) {
    PeerReading reading = {
        .connected = node.connected, .match = {}, .clock_offset_seconds = {}, .silent_seconds = {}
    };
    if (node.match) {
        reading.match = static_cast<double>(*node.match);
    }
    if (node.clock_offset_ms) {
        reading.clock_offset_seconds = static_cast<double>(*node.clock_offset_ms) / 1'000;
    }
    if (peer.unanswered) {
        // The newest ping may still be in flight.
        reading.silent_seconds = *peer.unanswered > 1 ? *peer.unanswered : 0;
    }
    return reading;
}

constexpr std::size_t moments_max = 1'008;  // a week, ten minutes apart
constexpr TimeMs step_max = 600 * ms_per_s;

void drop_every_second(std::vector<api::Moment>& moments) {
    std::size_t retained = 0;
    for (std::size_t i = 0; i < moments.size(); i += 2) {
        moments[retained++] = moments[i];
    }
    moments.resize(retained);
}

}  // namespace

std::map<consensus::NodeId, NodeName> names_of_nodes(
    const ledger::MembershipHistory& membership_history
) {
    std::map<consensus::NodeId, NodeName> names;
    for (const ledger::NodeRow& node : membership_history.nodes) {
        const bool alone =
            std::ranges::count(membership_history.nodes, node.member, &ledger::NodeRow::member) ==
            1;
        names[node.node] = {
            .label = alone ? node.member : fmt::format("{}-{}", node.member, node.node),
            .member = node.member,
        };
    }
    return names;
}

ClusterStatus::ClusterStatus(const Dependencies& parts) : dependencies_(parts) {}

ClusterStatus::Seen ClusterStatus::look() {
    const auto seen = dependencies_.loop.ask(
        [](const Replica& replica) {
            return Seen{
                .status = replica.status(),
                .matches = replica.matches(),
                .clock_offsets = replica.clock_offsets(),
                .rules_known = replica.rules_known(),
                .overdue = replica.overdue(),
                .complaint = replica.complaint(),
                .doubted_leader = replica.doubted_leader(),
            };
        },
        timeout
    );
    const std::lock_guard lock(mutex_);
    if (seen) {
        seen_ = *seen;
    }
    return seen_;
}

// Notes which voters cosigned the newest certificate.
void ClusterStatus::note_cosigners() {
    const auto certificate = dependencies_.view.get()->certificate();
    if (!certificate) {
        return;
    }
    const auto note = ledger::parse_note(certificate->note);
    assert(note.has_value());  // verified before it was stored
    const auto membership_history = dependencies_.members.membership_history();
    const std::lock_guard lock(mutex_);
    for (const ledger::NodeRow& node : membership_history->nodes) {
        const auto key = ledger::parse_vkey(node.cosign);
        const bool signed_it = key && std::ranges::any_of(note->lines, [&](const auto& line) {
                                   return line.is_by(*key);
                               });
        if (signed_it) {
            cosigned_[node.node] = std::max(cosigned_[node.node], certificate->size);
        }
    }
}

api::ClusterState ClusterStatus::state_of(const Seen& seen) {
    const consensus::Status& status = seen.status;
    const ReplicaObserver::QuarantineReason quarantine = dependencies_.observer.quarantine();
    api::ClusterState state = {
        .node = dependencies_.self,
        .leader = status.leader,
        .role = name_of(status.role),
        .term = status.term,
        .last = status.last.index,
        .durable = status.durable,
        .committed = status.committed,
        .applied = status.applied,
        .recovering = !status.fit,
        .quarantine = quarantine.reason,
        .quarantine_detail = quarantine.message,
    };
    const std::vector<PeerStatus> peers = dependencies_.members.status();
    const auto membership_history = dependencies_.members.membership_history();
    const ledger::Membership& newest = membership_history->newest().membership;
    state.membership = newest.number;
    state.joint = newest.is_joint();
    const std::lock_guard lock(mutex_);
    for (const ledger::NodeRow& node : membership_history->nodes) {
        if (!newest.has(node.node)) {
            continue;
        }
        const bool self = node.node == dependencies_.self;
        const auto peer = std::ranges::find(peers, node.node, &PeerStatus::node);
        api::NodeState& shown = state.nodes.emplace_back();
        shown.node = node.node;
        shown.member = node.member;
        shown.voter = newest.has_voter(node.node);
        shown.connected = self || (peer != peers.end() && peer->connected());
        shown.program = peer != peers.end() ? peer->program : "";
        const std::uint16_t rules = value_of(seen.rules_known, node.node).value_or(0);
        shown.rules_known = rules != 0 ? std::optional(rules) : std::nullopt;
        shown.match = value_of(seen.matches, node.node);
        shown.clock_offset_ms = value_of(seen.clock_offsets, node.node);
        shown.cosigned_size = value_of(cosigned_, node.node).value_or(0);
    }
    return state;
}

OwnAddress ClusterStatus::own_address(const ledger::MembershipHistory& membership_history) const {
    const ledger::NodeRow* own = membership_history.node(dependencies_.self);
    return {
        .admitted = own != nullptr,
        .address = own != nullptr ? own->address : std::string(),
        .listen = dependencies_.listen,
    };
}

std::vector<ClusterStatus::Other> ClusterStatus::others() const {
    const std::vector<PeerStatus> peers = dependencies_.members.status();
    const auto membership_history = dependencies_.members.membership_history();
    const OwnAddress own = own_address(*membership_history);
    const auto ignored = dependencies_.members.ignored();
    std::vector<Other> all;
    for (const ledger::NodeRow& node : membership_history->nodes) {
        if (node.node == dependencies_.self ||
            !membership_history->newest().membership.has(node.node)) {
            continue;
        }
        const auto peer = std::ranges::find(peers, node.node, &PeerStatus::node);
        all.push_back({
            .node = node.node,
            .member = node.member,
            .disconnection = diagnose_disconnection(
                own,
                node.address,
                peer != peers.end() ? *peer : PeerStatus{},
                dependencies_.members.refusal_of(node.node)
            ),
        });
        if (const auto until = value_of(ignored, node.node)) {
            const std::string end = date_time_text(*until / ms_per_s, 0, Precision::minutes);
            all.back().disconnection = {
                Cause::something_else,
                fmt::format("is shut out by `tanjid ignore` until {} UTC", end)
            };
        }
    }
    return all;
}

std::string ClusterStatus::diagnose_isolation() const {
    if (has_ended()) {
        return quarantine();
    }
    std::vector<Disconnection> apart;
    for (Other& other : others()) {
        apart.push_back(std::move(other.disconnection));
    }
    return common_cause(own_address(*dependencies_.members.membership_history()), apart);
}

// REQUIRES: `others` outlives the answer.
std::function<bool(std::uint64_t node)> ClusterStatus::answering(const std::vector<Other>& others
) const {
    return [self = dependencies_.self, &others](std::uint64_t node) {
        const auto other = std::ranges::find(others, node, &Other::node);
        return node == self || (other != others.end() && other->disconnection.cause == Cause::none);
    };
}

// Such as `2 of 4 voters answer, 3 are needed: registry hangs, certco is away`. Empty if enough
// answer.
std::string ClusterStatus::missing_voters(const std::vector<Other>& others) const {
    const ledger::Membership membership =
        dependencies_.members.membership_history()->newest().membership;
    std::string text = quorum_lost(membership, answering(others));
    if (text.empty()) {
        return text;
    }
    std::string_view separator = ": ";
    for (const Other& other : others) {
        if (membership.has_voter(other.node) && other.disconnection.cause != Cause::none) {
            const bool hangs = other.disconnection.cause == Cause::hangs;
            text += fmt::format("{}{} {}", separator, other.member, hangs ? "hangs" : "is away");
            separator = ", ";
        }
    }
    return text;
}

std::string ClusterStatus::quorum_at_risk() const {
    const std::vector<Other> all = others();
    return node::quorum_at_risk(
        dependencies_.members.membership_history()->newest().membership, answering(all)
    );
}

std::string ClusterStatus::diagnose_no_leader() const {
    if (has_ended()) {
        return "this ledger has ended";
    }
    if (const BlockIndex block = dependencies_.observer.forked_after(); block != 0) {
        return fmt::format("the ledger has forked after block {}", block);
    }
    const std::string missing = missing_voters(others());
    const std::string cause = diagnose_isolation();
    if (missing.empty() || cause.empty()) {
        return missing.empty() && cause.empty() ? "there is no leader yet" : missing + cause;
    }
    return cause + "; " + missing;
}

std::string ClusterStatus::diagnose_stall() {
    const Seen seen = look();
    const auto membership_history = dependencies_.members.membership_history();
    const ledger::NodeRow* leader = membership_history->node(seen.status.leader);
    if (seen.complaint.empty() || leader == nullptr || !quarantine().empty()) {
        return {};
    }
    return fmt::format("the leader {} (node {}) {}", leader->member, leader->node, seen.complaint);
}

std::string ClusterStatus::diagnose_unproven_leader() {
    const Seen seen = look();
    if (seen.doubted_leader == 0 || seen.status.leader != 0 || !quarantine().empty()) {
        return {};
    }
    return fmt::format(
        "node {} claims to lead, but shows no majority of the voters that this node knows. If the "
        "voters have changed, copy alliance.json from a ready node",
        seen.doubted_leader
    );
}

api::ClusterState ClusterStatus::state() {
    note_cosigners();
    return state_of(look());
}

void ClusterStatus::measure() {
    const std::lock_guard lock(measuring_);
    note_cosigners();
    const Seen seen = look();
    dependencies_.metrics.set(Gauge::commands_overdue, static_cast<double>(seen.overdue));
    const auto names = names_of_nodes(*dependencies_.members.membership_history());
    const std::vector<PeerStatus> peers = dependencies_.members.status();
    std::set<NodeName> gone = std::exchange(measured_, {});
    // A peer that answers for a node of an ended ledger belongs to its successor.
    for (const api::NodeState& node :
         has_ended() ? std::vector<api::NodeState>() : state_of(seen).nodes) {
        const NodeName& name = names.at(node.node);
        measured_.insert(name);
        gone.erase(name);
        dependencies_.metrics.cosigner_size(name, static_cast<double>(node.cosigned_size));
        if (node.node != dependencies_.self) {
            const auto peer = std::ranges::find(peers, node.node, &PeerStatus::node);
            dependencies_.metrics.peer(
                name, reading_of(node, peer != peers.end() ? *peer : PeerStatus{})
            );
        }
    }
    for (const NodeName& name : gone) {
        dependencies_.metrics.forget(name);
    }
}

std::shared_ptr<const ledger::View> CurrentView::get() {
    const std::lock_guard lock(mutex_);
    refresh();
    return view_;
}

std::shared_ptr<const ledger::View> CurrentView::served() {
    const std::lock_guard lock(mutex_);
    refresh();
    if (masked_ == nullptr) {
        masked_ = withholder_.mask(view_);
    }
    return masked_;
}

// REQUIRES: mutex_ is held.
void CurrentView::refresh() {
    // Read before the view is made. A change in between then only causes one extra view.
    const std::uint64_t version = version_;
    if (made_at_ != version) {
        view_ = make_();
        masked_ = nullptr;
        made_at_ = version;
    }
}

bool NodeHistory::is_due(TimeMs now) const {
    const std::lock_guard lock(mutex_);
    // A clock that was set back begins a new step.
    return moments_.empty() || now >= moments_.back().time + step_ || now < moments_.back().time;
}

void NodeHistory::add(const api::Moment& moment) {
    const std::lock_guard lock(mutex_);
    if (moments_.size() == moments_max && step_ < step_max) {
        drop_every_second(moments_);
        step_ = std::min(step_max, 2 * step_);
    } else if (moments_.size() == moments_max) {
        moments_.erase(moments_.begin());
    }
    moments_.push_back(moment);
}

std::vector<api::Moment> NodeHistory::moments() const {
    const std::lock_guard lock(mutex_);
    return moments_;
}

}  // namespace tanji::node
