// The nodes' vote on this machine's clock, by the rules in clock.h. It reads no clock itself. Each
// clock is given as its offset from the steady clock, which never jumps, so that a node's time can
// be continued between its replies. Not thread-safe.

#pragma once

#include "tools/gateway/core/clock.h"

#include <map>
#include <optional>
#include <string>

namespace tanji::gateway {

class ClockVote {
public:
    struct NodeClock {
        TimeMs offset = 0;
        bool is_trusted = false;
        bool is_answering = true;
        TimeMs ledger_lead = 0;
    };

    // `offset` is that of the header Date, and nothing if the node did not answer.
    void set_node_clock(
        const std::string& node,
        bool is_trusted,
        std::optional<TimeMs> offset,
        TimeMs ledger_lead = 0
    );
    // A jump takes effect at once. A slow drift is judged with the next reply.
    void set_own_clock(TimeMs offset);

    const ClockState& state() const { return state_; }
    TimeMs offset() const;                                // for clock_ms()
    TimeMs confirmed_offset() const;                      // for ConfirmedTime
    TimeMs credential_offset() const;                     // for credential_time()
    TimeMs outvoted_lead(const std::string& node) const;  // for outvoted_clock_lead_ms()

private:
    void count_votes();

    std::map<std::string, NodeClock> nodes_;
    TimeMs own_ = 0;
    TimeMs own_at_last_count_ = 0;
    ClockState state_;
    std::optional<TimeMs> nodes_offset_;  // nothing if only one untrusted node would give it
    std::optional<TimeMs> last_confirmed_;
};

}  // namespace tanji::gateway
