#include "tools/gateway/core/clock_vote.h"

#include <algorithm>
#include <vector>

namespace tanji::gateway {
namespace {

using NodeClock = ClockVote::NodeClock;
using NodeClocks = std::vector<NodeClock>;

NodeClocks clocks_near(NodeClocks clocks, TimeMs offset) {
    std::erase_if(clocks, [&](const NodeClock& each) {
        return std::abs(each.offset - offset) > clock_tolerance_ms;
    });
    return clocks;
}

// The largest group that agrees, if it has two. A single node may lie, so it must be trusted.
NodeClocks agreeing_clocks(const NodeClocks& clocks) {
    NodeClocks largest;
    for (const NodeClock& each : clocks) {
        if (NodeClocks group = clocks_near(clocks, each.offset); group.size() > largest.size()) {
            largest = std::move(group);
        }
    }
    const auto trusted = std::ranges::find_if(clocks, &NodeClock::is_trusted);
    return largest.size() > 1        ? largest
           : trusted != clocks.end() ? NodeClocks{*trusted}
                                     : NodeClocks();
}

// That of a trusted node, or else the median, which one node cannot move forward.
std::optional<TimeMs> value_of_group(NodeClocks group, TimeMs NodeClock::* value) {
    std::ranges::sort(group, {}, value);
    if (const auto trusted = std::ranges::find_if(group, &NodeClock::is_trusted);
        trusted != group.end()) {
        return (*trusted).*value;
    }
    return group.size() > 1 ? std::optional(group[(group.size() - 1) / 2].*value) : std::nullopt;
}

}  // namespace

void ClockVote::set_node_clock(
    const std::string& node, bool is_trusted, std::optional<TimeMs> offset, TimeMs ledger_lead
) {
    if (offset) {
        nodes_[node] = {
            .offset = *offset - (ledger_lead > ms_per_day ? 0 : ledger_lead),
            .is_trusted = is_trusted,
            .ledger_lead = ledger_lead,
        };
    } else if (nodes_.contains(node)) {
        nodes_[node].is_answering = false;
    }
    count_votes();
}

void ClockVote::set_own_clock(TimeMs offset) {
    own_ = offset;
    if (std::abs(own_ - own_at_last_count_) > ms_per_s) {
        count_votes();
    }
}

void ClockVote::count_votes() {
    // If all nodes are silent, their last times vote, because an outage must confirm no wrong
    // clock.
    const bool any_answers =
        std::ranges::any_of(nodes_, [](const auto& each) { return each.second.is_answering; });
    NodeClocks voters;
    for (const auto& [url, clock] : nodes_) {
        if (clock.is_answering || !any_answers) {
            voters.push_back(clock);
        }
    }
    const NodeClocks supporters = clocks_near(voters, own_);
    const bool wins_tie = std::ranges::any_of(supporters, &NodeClock::is_trusted);
    state_.is_confirmed = voters.empty() || 2 * supporters.size() > voters.size() ||
                          (2 * supporters.size() == voters.size() && wins_tie);
    const NodeClocks winners = state_.is_confirmed ? supporters : agreeing_clocks(voters);
    nodes_offset_ = value_of_group(winners, &NodeClock::offset);
    state_.ledger_lead_ms = value_of_group(winners, &NodeClock::ledger_lead).value_or(0);
    state_.rests_on_one_node = winners.size() < 2;
    const TimeMs fallback = state_.is_confirmed ? own_ : voters.front().offset;
    state_.lead_ms = own_ - nodes_offset_.value_or(fallback);
    own_at_last_count_ = own_;
    if (state_.is_confirmed && !voters.empty()) {
        last_confirmed_ = offset();
    }
}

// The header Date has whole seconds and takes time to arrive, so the nodes' time is a lower bound.
TimeMs ClockVote::offset() const {
    const TimeMs of_nodes = nodes_offset_.value_or(own_);
    return state_.is_confirmed ? std::max(own_, of_nodes) : of_nodes;
}

TimeMs ClockVote::confirmed_offset() const {
    return state_.is_confirmed ? offset() : last_confirmed_.value_or(offset());
}

// If one clock stands against one, either may be wrong. The later one revives no expired token.
TimeMs ClockVote::credential_offset() const {
    const bool is_decided = state_.is_confirmed || !state_.rests_on_one_node;
    return is_decided ? offset() : last_confirmed_.value_or(std::max(own_, offset()));
}

TimeMs ClockVote::outvoted_lead(const std::string& node) const {
    const auto clock = nodes_.find(node);
    const bool is_time_known = state_.is_confirmed || nodes_offset_;
    if (clock == nodes_.end() || !clock->second.is_answering || !is_time_known) {
        return 0;
    }
    const TimeMs lead = clock->second.offset - nodes_offset_.value_or(own_);
    const bool is_supporter =
        state_.is_confirmed && std::abs(clock->second.offset - own_) <= clock_tolerance_ms;
    return std::abs(lead) > clock_tolerance_ms && !is_supporter ? lead : 0;
}

}  // namespace tanji::gateway
