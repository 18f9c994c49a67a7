#include "tools/cmd/tanji/remote/day_option.h"

#include "ledger/base/text.h"
#include "tools/lib/client/documents.h"

namespace tanji::tools {

namespace {

constexpr std::size_t day_length = 10;
constexpr std::size_t moment_length = 16;

// The seconds since midnight in `T18:30`.
std::optional<TimeS> read_clock(std::string_view text) {
    if (text.size() != moment_length - day_length || text[0] != 'T' || text[3] != ':') {
        return std::nullopt;
    }
    const auto digits = [&](std::size_t at) -> TimeS {
        return is_digit(text[at]) && is_digit(text[at + 1])
                   ? 10 * (text[at] - '0') + (text[at + 1] - '0')
                   : 99;
    };
    const TimeS hour = digits(1);
    const TimeS minute = digits(4);
    return hour < 24 && minute < 60 ? std::optional(3'600 * hour + 60 * minute) : std::nullopt;
}

}  // namespace

int zone_of_ledger(Remote& remote) {
    auto genesis = load_genesis(remote);
    return genesis.utc_offset_minutes;
}

TimeS read_moment(std::string_view option, const std::string& text, int utc_offset_minutes) {
    const std::string_view view = text;
    const auto date = parse_date(view.substr(0, day_length));
    const auto clock = view.size() > day_length ? read_clock(view.substr(day_length)) : 0;
    if (!date || !clock) {
        fail("{} {}: expected a day such as 2027-01-01, or 2027-01-01T18:30", option, text);
    }
    return start_of_day(day_from_civil(*date), utc_offset_minutes) + *clock;
}

TimeS read_coming_moment(Remote& remote, std::string_view option, const std::string& text) {
    auto zone = zone_of_ledger(remote);
    auto moment = read_moment(option, text, zone);
    auto facts = fetch_ledger_info(remote);
    if (moment * tanji::ms_per_s <= facts.time) {
        fail("{} {} is over: choose a later day", option, text);
    }
    return moment;
}

TimeMs read_end(Remote& remote, const std::string& until) {
    auto moment = read_coming_moment(remote, "--ends", until);
    return moment * tanji::ms_per_s;
}

std::string moment_text(TimeS time, int utc_offset_minutes) {
    const Day day = local_day(time, utc_offset_minutes);
    const TimeS clock = time - start_of_day(day, utc_offset_minutes);
    std::string text = to_text(civil_from_day(day));
    if (clock != 0) {
        text += fmt::format("T{:02}:{:02}", clock / 3'600, clock / 60 % 60);
    }
    return text;
}

}  // namespace tanji::tools
