// The gateway's time. The header Date of each reply shows that node's clock, and the nodes vote on
// this machine's: it is confirmed while most answering nodes are within five minutes of it. On a
// tie, a trusted node decides. Jobs delete what is old and mark days as done, so they run only on a
// confirmed clock, and one wrong clock, here or at a node, destroys nothing. Requests go on with
// the time of two nodes that agree, or else of a trusted one. Any thread may call these functions.
//
// If ledger time is ahead of a node's clock, Date shows the former, and Tanji-Ledger-Ahead the
// difference. That dates only commands and grants. But a ledger that is over a day ahead could
// refuse rides for good, so then it counts as the node's clock, and jobs pause.

#pragma once

#include "ledger/base/time.h"
#include "tools/lib/client/remote.h"

#include <functional>
#include <string>

namespace tanji::gateway {

// If two clocks differ by more than this, one of them is wrong.
inline constexpr TimeMs clock_tolerance_ms = 300'000;

// The time by which the ledger judges a command.
TimeMs ledger_clock_ms();
// For all else that the gateway signs or stores. A confirmed clock gives the later of its own time
// and the nodes'.
TimeMs clock_ms();
TimeS now();
// For the expiry of tokens and API keys, which no single clock may hasten or delay. While this
// machine and a single node disagree, time continues from when they last agreed, or else is the
// later of the two.
TimeS credential_time();
// In the ledger's time zone.
Day day_of(TimeS time);
inline Day today() {
    return day_of(now());
}

// As of the last replies. It shows a jump of this machine's clock at once.
struct ClockState {
    bool is_confirmed = true;
    TimeMs lead_ms = 0;  // of this machine, before the nodes' time
    bool rests_on_one_node = false;
    TimeMs ledger_lead_ms = 0;  // of ledger time, before the nodes' clocks

    bool is_ledger_far_ahead() const { return ledger_lead_ms > ms_per_day; }
};
ClockState clock_state();
// How far a node's clock is ahead of the gateway's time, if by more than the tolerance either way.
// Otherwise 0.
TimeMs outvoted_clock_lead_ms(const std::string& node);

// Sends a request to that node, and learns its time from the reply. Without one, the node has no
// vote, unless no node answers.
tools::Caught<tools::Reply> send_and_read_clock(
    const std::string& node, bool is_trusted, const std::function<tools::Reply()>& send
);

// This machine's clock less the steady clock. It changes only if the former jumps.
TimeMs own_clock_offset();
bool has_clock_jumped_since(TimeMs offset);

// While this lives, the thread's time continues from the last confirmed one whenever the clock is
// not confirmed. It protects a job or request during which a clock goes wrong.
class ConfirmedTime {
public:
    ConfirmedTime();
    ~ConfirmedTime();
    ConfirmedTime(const ConfirmedTime&) = delete;
    ConfirmedTime& operator=(const ConfirmedTime&) = delete;
};

}  // namespace tanji::gateway
