// The readings that one file has of one meter and day. A gateway keeps them, and joins those of all
// files, so that a day's energy does not depend on where the files were cut.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/time.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace tanji::tools {

// What a register counted in an interval, or what it showed if `start` equals `end`.
struct DayReading {
    TimeS start = 0;  // since midnight
    TimeS end = 0;
    Amount thousandths = 0;

    auto operator<=>(const DayReading&) const = default;
    bool overlaps(const DayReading& other) const {
        return start == other.start || (start < other.end && other.start < end);
    }
};

struct DayEnergy {
    enum class State : std::uint8_t {
        whole,
        open,    // the readings before or after these are missing
        broken,  // they have a gap, contradict each other, or add up to less than nothing
        reset,   // a cumulative register fell
    };

    State state = State::whole;
    Amount thousandths = 0;  // 0 unless whole
};

struct DayReadings {
    std::size_t input = 0;  // which input of the methodology the meter counts
    TimeS length_s = 0;     // of the day
    Amount ratio = 1;       // of the transformer; the readings are already multiplied by it
    std::map<std::string, std::set<DayReading>> registers = {};  // by name, such as peak

    // The stored form, which later releases must still read. No texts give no registers.
    std::vector<std::string> to_texts() const;
    static DayReadings from_texts(const std::vector<std::string>& texts);

    std::vector<DayReading> all() const;
    DayEnergy energy() const;
    // Whether it has only the next midnight's readings, whose rows belong to the next day.
    bool only_closes() const;
    bool includes(const DayReadings& other) const;
    // Adds the older readings of times for which it has none.
    void fill_from(const DayReadings& older);
    // Keeps only each register's sum, or its first and last count. REQUIRES: the day is whole.
    void summarise();
};

}  // namespace tanji::tools
