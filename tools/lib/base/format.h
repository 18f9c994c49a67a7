// Writes and reads the values that people see and type: dates, numbers, money, weights, durations,
// ranges and indented JSON. Money is fixed-point, in micro-units of a currency, and is never
// rounded. All times are shown in the ledger's time zone, so that the programs, the web UI and a
// printout name the same day anywhere. That zone is process-wide state.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/json.h"
#include "ledger/base/time.h"
#include "tools/lib/text/message.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::tools {

// `7 December 2026`, `2026年12月7日`
Message day_text(const Date& date);
// `7 December`, `12月7日`
Message day_in_year(const Date& date);

// `39.71`. Has more than two decimals only if the amount does.
std::string exact_money(Int128 micro);

// Reads `39.71`, with up to six decimals. Nothing for any other text.
std::optional<Amount> parse_money(std::string_view text);

// Pretty-printed JSON. Characters that a terminal would act on instead of showing them (control
// characters, changes of the writing direction) are written as \u and their number.
std::string to_indented(const JsonValue& value, const std::string& indent = {});

// The zone of the ledger that was asked or trusted last, in minutes. China's until one is known.
int ledger_zone();
void use_ledger_zone(int utc_offset_minutes);

// Takes the zone from a reply's header Tanji-Utc-Offset. Nodes of earlier releases send none.
void note_ledger_zone(std::string_view header);

// `12 840`, with narrow no-break spaces.
std::string with_separators(Int128 number);
// `12 840 µg`
std::string micrograms_text(Int128 micrograms);

// `2026-11-21 20:04:08 +08:00`, in the time zone of the ledger.
std::string local_time_text(TimeMs time);

// The time of this machine's clock.
TimeMs now_ms();

// Reads `500g`, `1.2kg`, `3t` or a plain number of grams. Nothing if it is not a whole number of
// grams.
std::optional<Amount> parse_weight(std::string_view text);

// Reads `15m`, `2h`, `30s` or `1d` as seconds.
std::optional<std::int64_t> parse_duration(std::string_view text);

// Reads `3,10-14` as pairs of first and last. Nothing unless the ranges are ascending and do not
// overlap.
std::optional<std::vector<std::pair<std::uint32_t, std::uint32_t>>> parse_ranges(
    std::string_view text
);

// Reads an IP network such as `10.0.0.0/8`, and returns the length of its prefix. That of a single
// address is 32 or 128.
std::optional<unsigned> parse_ip_prefix(const std::string& text);

// The candidate that is most similar to `word`, if one is similar enough. For "did you mean …?".
std::optional<std::string> closest_match(
    std::string_view word, const std::vector<std::string>& candidates
);

// The longest beginning of a UTF-8 text that has whole characters, and at most so many bytes.
std::string_view utf8_prefix(std::string_view text, std::size_t bytes_max);

}  // namespace tanji::tools
