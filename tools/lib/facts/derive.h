// Computes rides from facts. It is a pure function: it reads no database, clock or file, and its
// result depends neither on the order of the facts, nor on the deliveries into which their rows
// were cut. Order matters only among statements that contradict each other:
//
// 1. Versions. A dated statement counts at its time, and an undated one at the time when its value
//    first arrived. The newest valid version wins. A cancellation holds until a reinstatement.
// 2. Pairs. An exit belongs to the entry just before it. Two exits in a row contradict each other
//    if each comes with an entry, in a delivery that lacks the other exit. The known ride then
//    stays until it is cancelled.
// 3. Values. A known ride keeps its values until a delivery states it again.
// 4. Overlaps. A known ride stays, also if its correction overlaps. Corrections come before new
//    rides, and then the earlier start wins. A rejected ride blocks none.
//
// A fact's outcome is empty if it supports a ride. Otherwise it is `cancelled`, `moved`, `lowered`,
// `entry_missing`, `exit_missing`, `too_fast`, `same_times`, or a reason of a meter's day
// (meter_history.h) or of the valuation.

#pragma once

#include "tools/lib/facts/fact.h"

#include <map>
#include <span>
#include <string>
#include <vector>

namespace tanji::facts {

struct Delivery {
    bool is_live = false;
    bool is_dated = false;
    Stamp as_of = 0;           // its export time, or else its arrival
    bool is_restated = false;  // its statements count as new
};

// One version of a ride.
struct Trip {
    const Fact* fact = nullptr;   // a ride, an exit or a meter's day
    const Fact* entry = nullptr;  // of an exit
    std::vector<Amount> inputs;   // the fact's, with baselines

    TimeS start() const { return entry != nullptr ? entry->start : fact->start; }
    // A hash of all that its valuation depends on, apart from tables and documents.
    std::int64_t basis() const;
};

struct Valuation {
    std::string reason = {};  // why there is no ride; empty if there is one
    std::string values = {};  // of the record
    Amount micrograms = 0;
    bool is_too_fast = false;
};

// A ride as an earlier call derived it.
struct KnownRide {
    Valuation valuation;
    std::int64_t basis = 0;
    TimeS start = 0;
    TimeS end = 0;
    UserId account = {};
};

// All that derive() needs beside the facts. Equal questions must get equal answers.
class Context {
public:
    virtual ~Context() = default;
    virtual Delivery delivery(DeliveryId id) = 0;
    virtual Valuation value(const Trip& trip) = 0;
    // Whether two of its kind with one card and the same times are one event, as for rides.
    virtual bool is_one_at_a_time(const Fact& fact) = 0;
    // Null unless the tag has a wanted ride.
    virtual const KnownRide* known(const std::string& tag) = 0;
};

// What the live facts of one tag come to.
struct Ride {
    const Fact* fact = nullptr;  // that decides
    const Fact* entry = nullptr;
    Valuation valuation = {};  // without values, no ride is wanted
    std::int64_t basis = 0;
    bool is_cancelled = false;
};

using RidesByTag = std::map<std::string, Ride, std::less<>>;

// Sets each fact's outcome and each statement's standing. `earlier` has the meter days that only
// serve as baselines, and may have those of `facts` too. REQUIRES: `facts` has all versions of its
// tags, and all facts that they can pair or overlap with.
RidesByTag derive(std::span<Fact* const> facts, std::span<Fact* const> earlier, Context& context);

}  // namespace tanji::facts
