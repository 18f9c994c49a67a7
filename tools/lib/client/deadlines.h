// What ends within 30 days, with its consequence and its remedy. Today, the chat and `tanji doctor`
// share these words. Everything is read from the present state, so a renewal removes its deadline.

#pragma once

#include "api/client/outside.h"
#include "tools/lib/client/remote.h"

#include <set>

namespace tanji::tools {

inline constexpr TimeMs deadline_notice_ms = 30 * ms_per_day;

struct Deadline {
    std::string kind;  // a key of the table in deadlines.cpp
    Message subject;
    TimeMs due = 0;             // the first moment at which it no longer works
    std::set<std::string> who;  // the members that can act

    // Whether it lies within the next 30 days.
    bool is_near(TimeMs now) const { return now < due && due - now <= deadline_notice_ms; }
    Message title() const;
    // What stops, and who must do what.
    Message advice() const;
    // Title, date and advice.
    Message sentence() const;
};

struct DeadlineReader {
    std::string member;  // only its own declarations and inventories are read
    // The methodologies and factor sets whose next versions it cannot use.
    std::set<std::string> pinned = {};
    bool wants_all_offers = true;  // or only its own
};

// The near deadlines of active members, and their debts that already block. `about` is the answer
// to GET /v1/ledger, which lists tokens if it was read with a credential. Throws Failure.
std::vector<Deadline> find_deadlines(
    Remote& remote, const JsonValue& about, TimeMs now, const DeadlineReader& reader
);

// When a submitted batch lapses without a verdict. Both arguments are a node's answers.
TimeMs verdict_deadline(const JsonValue& batch, const JsonValue& methodology);

// It is never near for http, or if the server cannot be reached.
Deadline certificate_deadline(
    const std::string& url, std::set<std::string> who, const api::ProxySettings& proxy = {}
);

}  // namespace tanji::tools
