// Parses and formats the dates in options such as --from and --ends. They are in the ledger's time
// zone, a fixed UTC offset from its genesis file, so they mean the same instant on every machine.

#pragma once

#include "ledger/base/time.h"
#include "tools/lib/client/remote.h"

#include <string>

namespace tanji::tools {

// The time zone in which the days of a ledger begin, in minutes.
int zone_of_ledger(Remote& remote);

// Reads `2027-01-01`, the beginning of that day, or `2027-01-01T18:30`.
TimeS read_moment(std::string_view option, const std::string& text, int utc_offset_minutes);

// Like read_moment, for what has not happened yet: the ledger refuses a moment that is over.
TimeS read_coming_moment(Remote& remote, std::string_view option, const std::string& text);

// Reads --ends: nothing is valid from that moment on.
TimeMs read_end(Remote& remote, const std::string& until);

// `2027-01-01`, or with a time of the day if it is not midnight. In the time zone of the ledger.
std::string moment_text(TimeS time, int utc_offset_minutes);

}  // namespace tanji::tools
