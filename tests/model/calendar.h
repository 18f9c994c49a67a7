#pragma once

#include "ledger/base/time.h"

#include <cstdint>

// Local days and months, counted year by year and month by month. This is slow, but independent of
// the ledger's code.
namespace tanji::model {

inline constexpr TimeMs day_ms = 86'400'000;

std::int64_t day_at(TimeMs time, int offset_minutes);
TimeMs start_of(std::int64_t day, int offset_minutes);
std::int64_t first_second_of_day(std::int64_t second, int offset_minutes);

struct YearMonth {
    int year = 1970;
    int month = 1;  // 1..12
    int day = 1;
    std::int64_t next_month = 0;  // first day of the next month
    int number() const { return year * 12 + month - 1; }
};
YearMonth month_of_day(std::int64_t day);

}  // namespace tanji::model
