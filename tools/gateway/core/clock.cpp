#include "tools/gateway/core/clock.h"

#include "api/http/exchange.h"
#include "ledger/base/text.h"
#include "tools/gateway/core/clock_vote.h"
#include "tools/lib/base/format.h"

#include <ctime>
#include <mutex>
#include <optional>

namespace tanji::gateway {
namespace {

std::mutex clock_vote_mutex;
ClockVote clock_vote;

thread_local int confirmed_time_scopes = 0;

auto read_clock_vote(const auto& getter, const auto&... arguments) {
    const std::scoped_lock guard(clock_vote_mutex);
    clock_vote.set_own_clock(own_clock_offset());
    return std::invoke(getter, clock_vote, arguments...);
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

TimeMs ledger_lead_of(const tools::Reply& reply) {
    return TimeMs{parse_int<std::uint32_t>(reply.field("tanji-ledger-ahead")).value_or(0)} *
           ms_per_s;
}

}  // namespace

TimeMs own_clock_offset() {
    return tools::now_ms() - api::steady_ms();
}

bool has_clock_jumped_since(TimeMs offset) {
    return std::abs(own_clock_offset() - offset) > ms_per_s;
}

tools::Caught<tools::Reply> send_and_read_clock(
    const std::string& node, bool is_trusted, const std::function<tools::Reply()>& send
) {
    const TimeMs before = own_clock_offset();
    auto reply = tools::try_call(send);
    const auto offset = reply ? offset_of_date(*reply) : std::nullopt;
    if (has_clock_jumped_since(before)) {  // the reply may be from before a pause of this machine
        return reply;
    }
    const std::scoped_lock guard(clock_vote_mutex);
    clock_vote.set_own_clock(before);
    clock_vote.set_node_clock(node, is_trusted, offset, reply ? ledger_lead_of(*reply) : 0);
    return reply;
}

TimeMs clock_ms() {
    const TimeMs offset = confirmed_time_scopes > 0 ? read_clock_vote(&ClockVote::confirmed_offset)
                                                    : read_clock_vote(&ClockVote::offset);
    return api::steady_ms() + offset;
}

TimeMs ledger_clock_ms() {
    const ClockState state = clock_state();
    return clock_ms() + (state.is_ledger_far_ahead() ? 0 : state.ledger_lead_ms);
}

TimeS now() {
    return clock_ms() / ms_per_s;
}

TimeS credential_time() {
    const TimeMs offset = read_clock_vote(&ClockVote::credential_offset);
    return (api::steady_ms() + offset) / ms_per_s;
}

Day day_of(TimeS time) {
    return local_day(time, tools::ledger_zone());
}

ClockState clock_state() {
    return read_clock_vote(&ClockVote::state);
}

TimeMs outvoted_clock_lead_ms(const std::string& node) {
    return read_clock_vote(&ClockVote::outvoted_lead, node);
}

ConfirmedTime::ConfirmedTime() {
    ++confirmed_time_scopes;
}

ConfirmedTime::~ConfirmedTime() {
    --confirmed_time_scopes;
}

}  // namespace tanji::gateway
