// Schema inference for a table that has no column map yet. It profiles the first rows of each
// column (times, numbers, distinct values), and guesses the column's role from that profile and
// from the words in its name (table/words.txt). The guesses are heuristics, from which
// proposed_map.h drafts a map for the user.

#pragma once

#include "ledger/carbon/methodology/methodology.h"
#include "tools/lib/table/table.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

// What the first rows of a column look like.
struct ColumnProfile {
    std::string name;
    std::string example;
    std::set<std::string> values;
    std::vector<std::string> samples;  // the first three values
    // Its values in all rows, if they are few enough to choose from. An empty cell is one.
    std::set<std::string> statuses;
    int filled = 0;
    int times = 0;   // a date with a time of day
    int dates = 0;   // a date alone, or at midnight
    int clocks = 0;  // a time of day alone
    int numbers = 0;
    int unix_times = 0;
    int rises = 0;  // numbers above that of the row before
    int falls = 0;
    bool seems_swapped = false;               // day and month, in dates such as 2026-01-03
    std::optional<std::int64_t> number = {};  // of the last row, in thousandths
    std::size_t digits =
        0;  // the sheet shows its numbers with zeros in front, up to so many digits

    bool is_time() const { return mostly(times); }
    bool is_date() const { return mostly(dates); }
    bool is_clock() const { return mostly(clocks); }
    bool is_unix_time() const { return mostly(unix_times); }
    bool is_number() const { return mostly(numbers) && !is_time() && !is_date(); }
    // A long number can look like a time.
    bool can_be_name() const { return mostly(numbers) || !(is_time() || is_date() || is_clock()); }
    // What a meter shows goes up, or down if the newest row stands first.
    bool counts_on() const {
        constexpr int enough = 5;
        return std::max(rises, falls) >= enough && 10 * std::min(rises, falls) < rises + falls;
    }
    // Nearly every row has another value.
    bool is_unique() const { return mostly(static_cast<int>(values.size())); }

private:
    bool mostly(int count) const { return filled > 0 && count * 10 >= filled * 9; }
};
using ColumnProfiles = std::vector<ColumnProfile>;

// The table in a file of which nothing is known yet.
struct TableProfile {
    table::Table table;
    ColumnProfiles columns;
};
// Throws a CliError that names the file.
TableProfile profile_file(const std::string& file, const std::string& encoding);
// Says that the table has a column for each day, which no map can describe. Empty for other tables.
Message layout_fault(const ColumnProfiles& columns);

// What a column probably is, found by the words that such columns have in their names. A guess has
// no columns if none fits.
struct ColumnGuess {
    std::vector<const ColumnProfile*> columns;  // a time can have two: the date and the time of day
    bool is_sure = false;      // the cells bear out the name, and no other column could be meant
    bool is_doubtful = false;  // too weak to take without a question
};
ColumnGuess guess_person(const ColumnProfiles& columns);
// The number of an event, or of a meter.
ColumnGuess guess_number(const ColumnProfiles& columns, bool of_meter);
ColumnGuess guess_start(const ColumnProfiles& columns);
ColumnGuess guess_end(const ColumnProfiles& columns);
// Where it took place, if the importer knows nearly all regions that stand there.
ColumnGuess guess_region(const ColumnProfiles& columns);
// The station of the "start" or of the "end", or any "station".
ColumnGuess guess_station(const ColumnProfiles& columns, std::string_view when);
// Latitude and longitude of the "start" or of the "end".
ColumnGuess guess_point(const ColumnProfiles& columns, std::string_view when);
// The regional grid of each row, by its name.
ColumnGuess guess_grid(const ColumnProfiles& columns);

// The column that tells the registers of meters apart, if peak and valley have rows of their own.
// Null if there is none.
const ColumnProfile* guess_registers(const ColumnProfiles& columns);

// The column that tells entries from exits, and its words for them.
struct GateGuess {
    const ColumnProfile* column = nullptr;
    std::vector<std::string> entry = {};
    std::vector<std::string> exit = {};
};
GateGuess guess_gates(const ColumnProfiles& columns);

// The column for a number of the methodology.
struct InputGuess {
    ColumnGuess number;  // several are the parts of a tariff, such as peak and valley
    std::vector<std::string> candidates;  // all that could be meant
    bool is_named = false;  // one of them has a word for the quantity, and not only its unit
};
InputGuess guess_input(const ColumnProfiles& columns, const ledger::Input& input);
// The unit in a name such as `energy (kWh)` or `里程km`, if it converts to `wanted`. Otherwise
// empty.
std::string unit_in(const std::string& name, const std::string& wanted);
ColumnGuess guess_unit_column(const ColumnProfiles& columns, const std::string& wanted);

// The usual time between two values of a column with times, such as `30m`. Empty if there is none.
std::string step_in(const ColumnProfile& column);
// Whether its times are like 0:14 and 0:29.
bool has_last_minutes(const ColumnProfile& column);
// Whether no number shows if 1,480 has decimals.
bool has_open_commas(const ColumnProfile& column);
// The values of a map's `dates` that the cells leave open. Empty if they settle the order.
std::vector<std::string> open_date_orders(const ColumnProfile& column);

// Whether the name says that the column has what a meter shows, and not what was used.
bool names_register(std::string_view name);
// The opposite: `usage (kWh)`.
bool names_consumption(std::string_view name);
bool names_generation(std::string_view name);
bool names_utc(std::string_view name);
// Whether a column or an input has a number of the year before, as monthly statements do.
bool names_last_year(std::string_view name);
bool compares_with_last_year(const ledger::Methodology& methodology);

}  // namespace tanji::tools
