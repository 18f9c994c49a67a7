// What /readyz and the alarms say about this instance's database, node and clock. Two threads
// check them and keep the results in memory, so reading those never waits. A fault that lasts
// raises an alarm once a day, which bypasses the outbox while the database cannot store it.

#pragma once

#include "ledger/base/time.h"
#include "tools/gateway/core/fields.h"

#include <atomic>
#include <chrono>
#include <map>
#include <mutex>
#include <optional>
#include <string>

namespace tanji::gateway {

class Gateway;

// 503 `clock_wrong`, for what must wait while the clock is ahead of the node's.
Problem clock_ahead();

// When an instance last checked the database, if one has.
std::optional<TimeS> last_probe(Gateway& gateway);

class Health {
public:
    // Writes to the database, because a full or read-only one can still be read.
    void check_database(Gateway& gateway);
    // Checks node and clock, and raises all alarms. REQUIRES: one thread calls it.
    void watch(Gateway& gateway);
    // Notes the failure of a request or job. After one of the database, the next check writes more.
    void note(const Problem& problem);

    bool can_store() { return !database_fault(); }
    // Why this instance is not ready. Anyone may read it.
    std::optional<Problem> unready(Gateway& gateway);

private:
    struct Streak {
        unsigned checks = 0;  // that found the fault, in a row
        Day day = 0;
        bool is_raised = false;  // on that day
    };

    std::optional<Message> database_fault();
    void follow(Gateway& gateway, const std::string& kind, const std::optional<Message>& fault);

    std::map<std::string, Streak> streaks_;  // by kind of alarm
    TimeS noted_absence_ = 0;                // its end
    std::atomic<bool> lacks_node_ = false;
    std::atomic<bool> doubts_database_ = false;

    std::mutex mutex_;  // guards what follows
    std::optional<Message> database_fault_;
    std::optional<std::chrono::steady_clock::time_point> writing_since_;
};

}  // namespace tanji::gateway
