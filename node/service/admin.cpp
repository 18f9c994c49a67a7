#include "node/service/admin.h"

#include <algorithm>
#include <functional>
#include <string>
#include <thread>

namespace tanji::node {
namespace {

constexpr auto transfer_timeout = std::chrono::seconds(5);
constexpr auto look_every = std::chrono::milliseconds(20);
constexpr auto loop_timeout = std::chrono::seconds(1);
constexpr auto contact_timeout = std::chrono::milliseconds(500);

void await(std::chrono::milliseconds timeout, const std::function<bool()>& holds) {
    const auto deadline = std::chrono::steady_clock::now() + timeout;
    while (!holds() && std::chrono::steady_clock::now() < deadline) {
        std::this_thread::sleep_for(look_every);
    }
}

// The node that an operator named; 0 for any.
Result<consensus::NodeId> target_of(const api::ClusterState& state, std::string_view to) {
    if (to.empty()) {
        return 0;
    }
    const auto found = std::ranges::find_if(state.nodes, [&](const api::NodeState& node) {
        return node.member == to || std::to_string(node.node) == to;
    });
    if (found == state.nodes.end()) {
        return refuse(ErrorCode::not_found, "there is no member or node {:?}", to);
    }
    if (found->node == state.node) {
        return refuse(ErrorCode::bad_request, "{} is already the leader", to);
    }
    if (!found->voter) {
        return refuse(ErrorCode::bad_request, "{} is not a voter", to);
    }
    if (!found->connected) {
        return refuse(ErrorCode::bad_request, "{} is not connected", to);
    }
    return found->node;
}

}  // namespace

void transfer_leadership(ReplicaLoop& loop, std::chrono::milliseconds timeout) {
    const auto leads = [](const Replica& replica) {
        const consensus::Status status = replica.status();
        return status.role == consensus::Role::leader && status.membership.voters.size() > 1;
    };
    const auto asked = loop.ask(
        [leads](Replica& replica) {
            replica.set_electable(false);
            return leads(replica) && replica.transfer_to(0);
        },
        loop_timeout
    );
    if (!asked.value_or(false)) {
        return;
    }
    // If no node can take over, a leader without a majority steps down by itself.
    await(timeout, [&] { return !loop.ask(leads, loop_timeout).value_or(false); });
    const auto knows = [](const Replica& replica) { return replica.status().leader != 0; };
    await(contact_timeout, [&] { return loop.ask(knows, loop_timeout).value_or(true); });
}

Result<api::Operator::NewLeader> NodeOperator::transfer(std::string_view to) {
    const api::ClusterState before = dependencies_.cluster.state();
    if (before.leader != before.node) {
        const api::NodeState* leader = before.find(before.leader);
        return leader == nullptr ? refuse(ErrorCode::no_leader, "this node knows no leader")
                                 : refuse(
                                       ErrorCode::no_leader,
                                       "this node is not the leader: ask {} (node {})",
                                       leader->member,
                                       leader->node
                                   );
    }
    TRY_ASSIGN(const auto target, target_of(before, to));
    const auto begun = dependencies_.loop.ask(
        [node = target](Replica& replica) { return replica.transfer_to(node); }, loop_timeout
    );
    if (!begun.value_or(false)) {
        return refuse(
            ErrorCode::no_leader,
            "not possible now: there is no other voter, or a transfer is in progress"
        );
    }
    return await_leader(before);
}

Result<api::Operator::NewLeader> NodeOperator::await_leader(const api::ClusterState& before) {
    const auto deadline = std::chrono::steady_clock::now() + transfer_timeout;
    while (std::chrono::steady_clock::now() < deadline) {
        const api::ClusterState now = dependencies_.cluster.state();
        const api::NodeState* leader = now.find(now.leader);
        if (now.leader != before.node && leader != nullptr) {
            return NewLeader{.node = leader->node, .member = leader->member, .term = now.term};
        }
        std::this_thread::sleep_for(look_every);
    }
    return refuse(ErrorCode::outcome_unknown, "no node took over within 5 s");
}

void NodeOperator::drain() {
    dependencies_.service.drain();
    dependencies_.logger.log_message(
        LogLevel::info, "node", "node.draining", "requested by an operator"
    );
    transfer_leadership(dependencies_.loop, transfer_timeout);
}

// Covers nodes that a decision is still adding, and removed ones.
Result<TimeMs> NodeOperator::ignore(std::string_view member, TimeMs span) {
    const TimeMs until = span == 0 ? 0 : dependencies_.clock.now_ms() + span;
    const consensus::NodeId self = dependencies_.cluster.state().node;
    const auto history = dependencies_.members.membership_history();
    bool is_known = false;
    for (const ledger::NodeRow& node : history->nodes) {
        if (node.node == self || (node.member != member && std::to_string(node.node) != member)) {
            continue;
        }
        is_known = true;
        TRY(dependencies_.ignored.set(node.node, until));
        dependencies_.members.close_ignored();
        dependencies_.logger.log(
            LogLevel::warn,
            "peers",
            "peer.ignored",
            {{"peer", node.node},
             {"member", node.member},
             {"seconds", static_cast<std::uint64_t>(span / ms_per_s)}}
        );
    }
    if (!is_known) {
        return refuse(ErrorCode::not_found, "{:?} names no other node or its member", member);
    }
    return until;
}

Status NodeOperator::set_log_level(std::string_view level) {
    const auto found = log_level_of(level);
    if (!found) {
        return refuse(ErrorCode::bad_request, "the level must be debug, info, warn or error");
    }
    dependencies_.logger.set_level(*found);
    dependencies_.logger.log_message(LogLevel::info, "node", "log.level", level);
    return {};
}

}  // namespace tanji::node
