#include "ledger/base/time.h"

#include <chrono>

namespace tanji {
namespace {

namespace chrono = std::chrono;

constexpr TimeS seconds_per_day = 86'400;

// The calendar repeats after an era. std::chrono's years end at 32,767, so it gets only the rest.
constexpr int years_per_era = 400;
constexpr Day days_per_era = 146'097;

std::int64_t floor_div_64(std::int64_t dividend, std::int64_t divisor) {
    const std::int64_t quotient = dividend / divisor;
    return dividend % divisor < 0 ? quotient - 1 : quotient;
}

}  // namespace

Day local_day(TimeS seconds, int utc_offset_minutes) {
    return floor_div_64(seconds + std::int64_t{60} * utc_offset_minutes, seconds_per_day);
}

TimeS start_of_day(Day day, int utc_offset_minutes) {
    return day * seconds_per_day - std::int64_t{60} * utc_offset_minutes;
}

Date civil_from_day(Day day) {
    const chrono::year_month_day date{chrono::sys_days{chrono::days{day % days_per_era}}};
    return {
        .year = static_cast<int>(int{date.year()} + day / days_per_era * years_per_era),
        .month = static_cast<int>(unsigned{date.month()}),
        .day = static_cast<int>(unsigned{date.day()}),
    };
}

// A month or day beyond its range carries over.
Day day_from_civil(const Date& date) {
    const auto january = chrono::year{date.year % years_per_era} / chrono::January / 1;
    const chrono::sys_days first = january + chrono::months{date.month - 1};
    const Day in_era = first.time_since_epoch().count() + date.day - 1;
    return date.year / years_per_era * days_per_era + in_era;
}

std::optional<Date> parse_date(std::string_view text) {
    if (text.size() != 10 || text[4] != '-' || text[7] != '-') {
        return std::nullopt;
    }
    const auto number = [&](std::size_t from, std::size_t count) {
        int value = 0;
        for (const char digit : text.substr(from, count)) {
            value = digit >= '0' && digit <= '9' ? 10 * value + (digit - '0') : -100'000;
        }
        return value;
    };
    const Date date = {.year = number(0, 4), .month = number(5, 2), .day = number(8, 2)};
    const bool in_range = date.year >= 1970 && date.month >= 1 && date.month <= 12 && date.day >= 1;
    if (!in_range || civil_from_day(day_from_civil(date)) != date) {
        return std::nullopt;
    }
    return date;
}

std::string to_text(const Date& date) {
    return fmt::format("{:04}-{:02}-{:02}", date.year, date.month, date.day);
}

}  // namespace tanji
