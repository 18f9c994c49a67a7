#include "tools/lib/rides/zone.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <unicode/timezone.h>

namespace tanji::tools {

namespace {

using table::Moment;

constexpr double ms_per_s = 1'000;

// BST is the summer time of London or the time of Dhaka, and CST that of Chicago or of Shanghai.
// ICU would choose one silently.
bool is_ambiguous_zone(std::string_view name) {
    constexpr std::array<std::string_view, 5> unambiguous{"GMT", "CET", "EET", "MET", "WET"};
    return name.size() == 3 && name.ends_with('T') &&
           std::ranges::find(unambiguous, name) == unambiguous.end();
}

}  // namespace

struct Zone::Rules {
    // Seconds that a clock there is ahead of UTC.
    TimeS offset_at(TimeS instant) const {
        std::int32_t standard = 0;
        std::int32_t summer = 0;
        UErrorCode error = U_ZERO_ERROR;
        zone->getOffset(static_cast<double>(instant) * ms_per_s, 0, standard, summer, error);
        return (standard + summer) / 1'000;
    }

    std::unique_ptr<icu::TimeZone> zone;
};

std::optional<Zone> Zone::parse(std::string_view name) {
    const bool is_offset = name.starts_with('+') || name.starts_with('-');
    const bool is_whole = name.size() == 6 && name[3] == ':' && name.substr(1, 2) <= "14";
    if (is_ambiguous_zone(name) || (is_offset && !is_whole)) {
        return std::nullopt;
    }
    icu::UnicodeString id =
        icu::UnicodeString::fromUTF8((is_offset ? "GMT" : "") + std::string(name));
    UErrorCode error = U_ZERO_ERROR;
    icu::UnicodeString of_windows;
    icu::TimeZone::getIDForWindowsID(id, nullptr, of_windows, error);
    id = of_windows.isEmpty() ? id : of_windows;
    std::unique_ptr<icu::TimeZone> zone(icu::TimeZone::createTimeZone(id));
    if (!zone || *zone == icu::TimeZone::getUnknown()) {
        return std::nullopt;
    }
    std::array<char, 8> region{};
    error = U_ZERO_ERROR;
    icu::TimeZone::getRegion(id, region.data(), region.size(), error);
    const bool american = U_SUCCESS(error) && std::string_view(region.data()) == "US";
    return Zone(std::make_shared<const Rules>(std::move(zone)), american);
}

std::optional<TimeS> Zone::to_utc(const Moment& local, bool later) const {
    if (local.instant) {
        return local.instant;
    }
    const TimeS wall =
        day_s * day_from_civil(local.date) + 3'600 * local.hour + 60 * local.minute + local.second;
    if (local.zone != nullptr) {
        for (const int minutes : local.zone->offsets) {
            if (rules_->offset_at(wall - 60 * minutes) == 60 * minutes) {
                return wall - 60 * minutes;
            }
        }
        return std::nullopt;
    }
    // A clock is never changed twice within two days.
    const TimeS before = wall - rules_->offset_at(wall - day_s);
    const TimeS after = wall - rules_->offset_at(wall + day_s);
    const auto shows = [&](TimeS instant) { return instant + rules_->offset_at(instant) == wall; };
    const auto [first, second] = later ? std::pair(after, before) : std::pair(before, after);
    return shows(first)    ? std::optional(first)
           : shows(second) ? std::optional(second)
                           : std::nullopt;
}

std::optional<TimeS> Zone::end_to_utc(const Moment& moment, bool later) const {
    const auto utc = to_utc(moment, later);
    if (utc || moment.minute != 0 || moment.second != 0 || moment.hour == 0) {
        return utc;
    }
    Moment before = moment;
    before.hour -= 1;
    before.minute = 59;
    before.second = 59;
    const auto last = to_utc(before);
    return last ? std::optional(*last + 1) : std::nullopt;
}

Moment Zone::to_local(TimeS instant) const {
    const TimeS wall = instant + rules_->offset_at(instant);
    const Day day = local_day(wall, 0);
    const auto of_day = static_cast<int>(wall - day_s * day);
    return {
        .date = civil_from_day(day),
        .hour = of_day / 3'600,
        .minute = of_day / 60 % 60,
        .second = of_day % 60,
        .instant = {},
        .zone = nullptr,
    };
}

Message why_no_span(const Zone& zone, const Moment& start, const Moment& end) {
    const Moment& skipped = zone.to_utc(start) ? end : start;
    if (skipped.zone != nullptr) {
        return tr(
            "{} can be the time of several places, and the zone of the map is none of them",
            skipped.zone->name
        );
    }
    return tr(
        "there was no {:02}:{:02} that night: the clock was put forward",
        skipped.hour,
        skipped.minute
    );
}

}  // namespace tanji::tools
