// Time zones for the times in source files: a fixed UTC offset, or the rules of the IANA time zone
// database as this machine's ICU has them. Conversions to UTC make the gaps and overlaps of
// daylight saving time explicit, so that the caller decides what they mean.

#pragma once

#include "ledger/base/time.h"
#include "tools/lib/table/time_column.h"

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tanji::tools {

inline constexpr TimeS day_s = 86'400;

class Zone {
public:
    // `+08:00`, `Asia/Shanghai` or another name of the IANA time zone database, or a name of
    // Windows, such as `China Standard Time`.
    static std::optional<Zone> parse(std::string_view name);

    // Converts a time to UTC. When the clock is put back, one hour occurs twice: this returns the
    // first occurrence, or the second if `later`. Nothing for a time that the clock skipped. A time
    // that was written with its offset is what it says. One with a name such as CST must have the
    // offset that this zone has then.
    std::optional<TimeS> to_utc(const table::Moment& moment, bool later = false) const;

    // The same for the end of an activity. 02:00 in the night in which the clock skips to 03:00 is
    // the moment of the change.
    std::optional<TimeS> end_to_utc(const table::Moment& moment, bool later = false) const;

    // What a clock there shows at an instant.
    table::Moment to_local(TimeS instant) const;

    // Whether day and month usually change places there, as they do in the United States.
    bool has_month_first() const { return month_first_; }

private:
    struct Rules;
    Zone(std::shared_ptr<const Rules> rules, bool month_first)
        : rules_(std::move(rules)),
          month_first_(month_first) {}

    std::shared_ptr<const Rules> rules_;
    bool month_first_;
};

// Start and end of an activity in UTC.
struct Span {
    TimeS start = 0;
    TimeS end = 0;

    bool operator==(const Span&) const = default;
};

// Why one of the two times is not one of this zone, as a sentence.
Message why_no_span(const Zone& zone, const table::Moment& start, const table::Moment& end);

}  // namespace tanji::tools
