#pragma once

#include "tests/simulation/weather.h"

#include <cstdint>
#include <cstdlib>
#include <map>
#include <string>

namespace tanji::simulation {

struct Plan {
    std::uint64_t seed = 1;
    std::uint64_t ticks = 20'000;  // of 50 ms each, until the faults end
    bool canary = false;
    bool calm = false;     // no faults
    bool decides = false;  // the membership changes although there are no faults
    std::string trace_file;
};

struct Verdict {
    std::string fault;  // empty: none
    Weather weather;
    std::map<std::string, std::uint64_t> counts;  // faults and work by name

    std::string weather_text() const { return weather.text(); }
};

// Simulates one cluster. The same plan always gives the same result.
Verdict simulate(const Plan& plan);

// The value of an environment variable.
inline std::uint64_t number_from(const char* name, std::uint64_t otherwise) {
    const char* text = std::getenv(name);
    return text == nullptr ? otherwise : std::strtoull(text, nullptr, 0);
}

}  // namespace tanji::simulation
