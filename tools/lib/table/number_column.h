// Parses columns of numbers and of identifiers. The decimal and thousands separators are inferred
// from all cells together; if they stay ambiguous, as in 1,234, an error asks the user. Statistical
// checks detect long identifiers that lost digits in a spreadsheet or in IEEE 754 doubles, which
// would merge different cards into one account.

#pragma once

#include "tools/lib/table/input.h"
#include "tools/lib/text/message.h"

#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace tanji::table {

// How the numbers of some columns are written: which sign stands before the decimals, and which
// between the thousands.
class NumberColumn {
public:
    void see(std::string_view cell, std::uint64_t line);

    // `given` is what the user said: '.' or ','. Throws a question as a ReadError if 1,234 can be
    // both.
    // A lone point stands before decimals unless other cells say that it does not. If the file
    // comes from a country with decimal commas (`usual`), 1.234 is a question, too.
    void settle(std::optional<char> given, char usual = '.');

    // The number with a point and without anything else: `-1234.5`. REQUIRES: settle() succeeded.
    // The error is a whole sentence that names the text.
    std::expected<std::string, Message> read(std::string_view cell) const;

private:
    bool point_ = false;  // some cell has a point before its decimals
    bool comma_ = false;  // some cell has a comma before its decimals
    struct Open {
        std::string text;
        std::uint64_t line = 0;
    };
    std::optional<Open> open_comma_;  // a number such as 1,234
    std::optional<Open> open_point_;  // 1.234
    char decimal_ = '.';
    bool exact_powers_ = false;  // 1.025E+01 has more digits than a spreadsheet shows
};

// Whether a spreadsheet has shortened a long number to something like 5.63E+14. Its digits are
// lost.
bool is_shortened(std::string_view cell);

// The cells of a column that name something, such as ride numbers and cards.
class NameColumn {
public:
    void see(std::string_view cell);

    // The name without blanks around it and without a full stop at its end, with ordinary letters
    // and digits. A long number is one without signs between its digits. Empty if there is no name.
    // Where a program has stored all numbers of the column as decimals, 901.0 is 901. The error is
    // a whole sentence that names the text.
    std::expected<std::string, Message> read(std::string_view cell) const;

private:
    bool any_ = false;
    bool decimals_ = true;  // all cells so far end with `.0`
};

// Finds out whether the long numbers of a column were cut. A spreadsheet keeps 15 digits, and a
// program that takes them for decimals 17. Both write zeros in place of the others, so that several
// cards become one.
class TruncationDetector {
public:
    void see(std::string_view cell, std::uint64_t line);

    // Whether more of the long numbers end with such zeros than chance explains.
    bool are_truncated() const { return 2 * cut_ > long_ || (lost_ > 1 && 100 * lost_ > long_); }
    // The first of them. REQUIRES: are_truncated().
    const std::string& example() const { return example_; }
    std::uint64_t line() const { return line_; }
    // How many digits the shortest number of the column has. REQUIRES: are_truncated().
    std::size_t min_digits() const { return min_digits_; }

private:
    std::string example_;
    std::uint64_t line_ = 0;
    std::size_t min_digits_ = SIZE_MAX;
    std::uint64_t seen_ = 0;
    std::uint64_t long_ = 0;  // numbers of 16 digits and more
    std::uint64_t cut_ = 0;   // of these, how many end with zeros where digits can be lost
    std::uint64_t lost_ = 0;  // and with three zeros at least, which is chance once in a thousand
};

// Whether a name is only what a program writes into an empty cell: `None`, `NULL`, `nan`, `#N/A`,
// `-`. Null, Nan and Nil are names of people, whom programs do not write like that.
bool is_uninformative(std::string_view name);
// Whether it is what a device writes for a card or a vehicle that it does not know: only zeros, or
// at least four of F, X or *. Hyphens between them make no difference.
bool is_placeholder(std::string_view name);
// Whether it stands for a sum in a report: `Total`, `小计`.
bool is_total_label(std::string_view name);

// Finds out whether a program rounded the long numbers of a column, so that close ones became
// equal. Browsers and R take a number in JSON for a decimal, which has 53 bits: 76561197980428154
// becomes 76561197980428160.
class RoundingDetector {
public:
    void see(std::string_view cell, std::uint64_t line);

    // Whether all numbers with more bits are such that chance does not explain it.
    bool are_rounded() const { return !has_exact_ && bits_ >= enough_bits; }
    // The first of them. REQUIRES: are_rounded().
    const std::string& example() const { return example_; }
    std::uint64_t line() const { return line_; }

private:
    static constexpr int enough_bits = 16;  // chance in one of 65,536 columns

    std::string example_;
    std::uint64_t line_ = 0;
    std::uint64_t seen_ = 0;
    bool has_exact_ = false;  // some number was not rounded
    int bits_ = 0;            // that are zero in all different numbers together
    std::set<std::uint64_t> different_;
};

}  // namespace tanji::table
