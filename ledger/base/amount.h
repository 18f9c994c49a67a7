// Exact integer arithmetic for grams, micrograms and points, without floating point: strict decimal
// parsing, division with a stated rounding direction, and overflow checks.

#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tanji {

// Wide enough for every intermediate result of a methodology. It is a typedef because `using` does
// not accept __extension__.
// NOLINTNEXTLINE(modernize-use-using)
__extension__ typedef __int128 Int128;

// Grams, micrograms or points: the name of the variable says which. An amount in a command is at
// most amount_max; sums may be larger, but stay below 2^63.
using Amount = std::int64_t;

inline constexpr Amount amount_max = 999'999'999'999'999'999;
inline constexpr Amount micrograms_per_gram = 1'000'000;
inline constexpr Amount grams_per_tonne = 1'000'000;

// Accepts `0` and `[1-9][0-9]{0,17}`.
std::optional<Amount> parse_amount(std::string_view text);

// Accepts `0` and `-?[1-9][0-9]{0,37}`.
std::optional<Int128> parse_signed(std::string_view text);

std::string to_decimal(Int128 value);

// floor_div rounds toward minus infinity, ceil_div toward plus infinity. REQUIRES: divisor > 0.
Int128 floor_div(Int128 dividend, Int128 divisor);
Int128 ceil_div(Int128 dividend, Int128 divisor);

// Nothing if the result does not fit into an Amount.
std::optional<Amount> checked_add(Amount a, Amount b);
// Nothing if the value does not fit into an Amount.
std::optional<Amount> narrow(Int128 value);

}  // namespace tanji
