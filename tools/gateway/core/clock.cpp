#include "tools/gateway/core/clock.h"

#include "api/http/exchange.h"
#include "tools/lib/base/format.h"

#include <algorithm>
#include <ctime>
#include <map>
#include <mutex>
#include <optional>
#include <vector>

namespace tanji::gateway {
namespace {

// Each clock is kept as its offset from the steady clock, which never jumps. So a node's time can
// be continued between its replies.
struct NodeClock {
    TimeMs offset = 0;
    bool is_trusted = false;
    bool is_answering = true;
};
using NodeClocks = std::vector<NodeClock>;

struct ClockVote {
    TimeMs own = 0;
    bool is_confirmed = true;
    std::optional<TimeMs> of_nodes = {};
    bool rests_on_one_node = false;
    TimeMs lead = 0;
    std::optional<TimeMs> last_confirmed = {};

    TimeMs offset() const {
        return is_confirmed ? std::max(own, of_nodes.value_or(own)) : of_nodes.value_or(own);
    }
};

std::mutex clocks_mutex;  // guards the next two
std::map<std::string, NodeClock> node_clocks;
ClockVote last_vote;

thread_local int confirmed_time_scopes = 0;

NodeClocks clocks_near(NodeClocks clocks, TimeMs offset) {
    std::erase_if(clocks, [&](const NodeClock& each) {
        return std::abs(each.offset - offset) > clock_tolerance_ms;
    });
    return clocks;
}

// The largest group that agrees, if it has two. Otherwise the trusted ones.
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
std::optional<TimeMs> offset_of_group(NodeClocks group) {
    std::ranges::sort(group, {}, &NodeClock::offset);
    if (const auto trusted = std::ranges::find_if(group, &NodeClock::is_trusted);
        trusted != group.end()) {
        return trusted->offset;
    }
    return group.size() > 1 ? std::optional(group[(group.size() - 1) / 2].offset) : std::nullopt;
}

// REQUIRES: clocks_mutex.
void count_clock_votes(TimeMs own) {
    const bool any_answers =
        std::ranges::any_of(node_clocks, [](const auto& each) { return each.second.is_answering; });
    NodeClocks voters;
    for (const auto& [url, clock] : node_clocks) {
        if (clock.is_answering || !any_answers) {
            voters.push_back(clock);
        }
    }
    const NodeClocks near = clocks_near(voters, own);
    const bool wins_tie = std::ranges::any_of(near, &NodeClock::is_trusted);
    last_vote.own = own;
    last_vote.is_confirmed = voters.empty() || 2 * near.size() > voters.size() ||
                             (2 * near.size() == voters.size() && wins_tie);
    const NodeClocks group = last_vote.is_confirmed ? near : agreeing_clocks(voters);
    last_vote.of_nodes = offset_of_group(group);
    last_vote.rests_on_one_node = group.size() < 2;
    const TimeMs compared = last_vote.is_confirmed ? own : voters.front().offset;
    last_vote.lead = own - last_vote.of_nodes.value_or(compared);
    if (last_vote.is_confirmed && !voters.empty()) {
        last_vote.last_confirmed = last_vote.offset();
    }
}

ClockVote current_vote() {
    const std::scoped_lock guard(clocks_mutex);
    const TimeMs own = own_clock_offset();
    if (std::abs(own - last_vote.own) > ms_per_s) {
        count_clock_votes(own);
    }
    ClockVote vote = last_vote;
    vote.own = own;
    return vote;
}

std::optional<TimeMs> offset_of_date(const tools::Reply& reply) {
    std::tm parts{};
    const bool is_from_node = !reply.field("tanji-utc-offset").empty();  // not a proxy's error page
    if (!is_from_node ||
        strptime(reply.field("date").c_str(), "%a, %d %b %Y %H:%M:%S GMT", &parts) == nullptr) {
        return std::nullopt;
    }
    return (timegm(&parts) * ms_per_s) - api::steady_ms();
}

}  // namespace

TimeMs own_clock_offset() {
    return tools::now_ms() - api::steady_ms();
}

bool has_clock_jumped_since(TimeMs offset) {
    return std::abs(own_clock_offset() - offset) > ms_per_s;
}

tools::Caught<tools::Reply> learning_time(
    const std::string& node, bool is_trusted, const std::function<tools::Reply()>& send
) {
    const TimeMs before = own_clock_offset();
    auto reply = tools::try_call(send);
    const auto offset = reply ? offset_of_date(*reply) : std::nullopt;
    if (has_clock_jumped_since(before)) {  // the reply may be from before a pause of this machine
        return reply;
    }
    const std::scoped_lock guard(clocks_mutex);
    if (offset) {
        node_clocks[node] = {.offset = *offset, .is_trusted = is_trusted};
    } else if (node_clocks.contains(node)) {
        node_clocks[node].is_answering = false;
    }
    count_clock_votes(before);
    return reply;
}

TimeMs clock_ms() {
    const ClockVote vote = current_vote();
    const bool continues = !vote.is_confirmed && confirmed_time_scopes > 0;
    return api::steady_ms() +
           (continues ? vote.last_confirmed.value_or(vote.offset()) : vote.offset());
}

TimeS now() {
    return clock_ms() / ms_per_s;
}

TimeS credential_time() {
    const ClockVote vote = current_vote();
    const TimeMs offset = vote.is_confirmed || !vote.rests_on_one_node
                              ? vote.offset()
                              : vote.last_confirmed.value_or(std::max(vote.own, vote.offset()));
    return (api::steady_ms() + offset) / ms_per_s;
}

Day day_of(TimeS time) {
    return local_day(time, tools::ledger_zone());
}

ClockState clock_state() {
    const ClockVote vote = current_vote();
    return {
        .is_confirmed = vote.is_confirmed,
        .lead_ms = vote.lead,
        .rests_on_one_node = vote.rests_on_one_node,
    };
}

TimeMs outvoted_clock_lead_ms(const std::string& node) {
    current_vote();
    const std::scoped_lock guard(clocks_mutex);
    const ClockVote& vote = last_vote;  // it must have counted the node's latest time
    const auto clock = node_clocks.find(node);
    if (clock == node_clocks.end() || !clock->second.is_answering ||
        (!vote.is_confirmed && !vote.of_nodes)) {
        return 0;
    }
    const TimeMs lead = clock->second.offset - vote.of_nodes.value_or(vote.own);
    const bool agrees_with_machine =
        vote.is_confirmed && std::abs(clock->second.offset - vote.own) <= clock_tolerance_ms;
    return std::abs(lead) > clock_tolerance_ms && !agrees_with_machine ? lead : 0;
}

ConfirmedTime::ConfirmedTime() {
    ++confirmed_time_scopes;
}

ConfirmedTime::~ConfirmedTime() {
    --confirmed_time_scopes;
}

}  // namespace tanji::gateway
