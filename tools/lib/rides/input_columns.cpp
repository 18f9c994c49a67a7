#include "tools/lib/rides/input_columns.h"

#include "tools/lib/table/encoding.h"

#include <algorithm>
#include <array>

namespace tanji::tools {

namespace {

using table::Row;

constexpr int decimals_read = 9;  // further ones are too small to matter
constexpr Int128 billion = 1'000'000'000;

std::vector<std::string> columns_of(const InputSource& source) {
    if (const auto* number = std::get_if<NumberInColumns>(&source)) {
        std::vector<std::string> all = number->columns;
        all.insert(all.end(), number->unit_column.empty() ? 0 : 1, number->unit_column);
        return all;
    }
    if (const auto* stations = std::get_if<BetweenStations>(&source)) {
        return {stations->from, stations->to.empty() ? stations->from : stations->to};
    }
    const auto* const circle = std::get_if<GreatCircle>(&source);
    return circle == nullptr ? std::vector<std::string>{}
                             : std::vector(circle->columns.begin(), circle->columns.end());
}

// The word behind the number of a cell: `kWh` in `32.5 kWh`. Empty if there is none.
std::string_view unit_behind(std::string_view cell) {
    cell = table::trimmed(cell);
    const std::size_t digit = cell.find_last_of("0123456789");
    const std::string_view behind =
        digit == std::string_view::npos ? "" : table::trimmed(cell.substr(digit + 1));
    return !behind.empty() && ratio_of(behind, behind) ? behind : std::string_view{};
}

}  // namespace

InputColumns::InputColumns(const table::Table& table, const TableMap& map) : map_(map) {
    for (const InputSource& source : map.inputs) {
        Cells& cells = inputs_.emplace_back();
        for (const std::string& column : columns_of(source)) {
            cells.column_indexes.push_back(table.column_index(column));
        }
    }
    for (const std::string& column : map.stations) {
        stations_.push_back(table.column_index(column));
    }
}

void InputColumns::see(const Row& row) {
    for (std::size_t i = 0; i < inputs_.size(); ++i) {
        const auto* const stations = std::get_if<BetweenStations>(&map_.inputs[i]);
        if (stations == nullptr || stations->to.empty()) {
            for (const std::size_t column_index : inputs_[i].column_indexes) {
                numbers_.see(strip_unit(row.cells[column_index]), row.line);
            }
        }
    }
}

void InputColumns::settle(bool has_commas) {
    const auto given = map_.decimal == '\0' ? std::nullopt : std::optional(map_.decimal);
    // Files do not give thousandths of a metre: 1.480 m is probably more than a thousand. A column
    // of kilograms beside it may well have three decimals.
    const bool is_whole =
        has_number() && std::ranges::all_of(map_.inputs, [](const auto& source) {
            const auto* const number = std::get_if<NumberInColumns>(&source);
            return number == nullptr || (number->unit_column.empty() && number->power.empty() &&
                                         number->unit.times == number->unit.per);
        });
    numbers_.settle(given, has_commas || is_whole ? ',' : '.');
    for (std::size_t i = 0; i < inputs_.size(); ++i) {
        if (const auto* stations = std::get_if<BetweenStations>(&map_.inputs[i])) {
            inputs_[i].ways.emplace(stations->file, stations->to.empty());
        }
    }
}

std::vector<Amount> InputColumns::read(
    const Row& row, TimeS seconds, const std::optional<std::string>& entry
) const {
    std::vector<Amount> amounts = read_without_ways(row, seconds);
    for (std::size_t i = 0; i < inputs_.size(); ++i) {
        if (const Cells& cells = inputs_[i]; cells.ways) {
            const std::string_view from = entry ? *entry : row.cells[cells.column_indexes[0]];
            amounts[i] = way(cells, from, row.cells[cells.column_indexes[1]], row);
        }
    }
    return amounts;
}

std::vector<std::string> InputColumns::places(const Row& row) const {
    std::vector<std::string> places;
    for (const Cells& cells : inputs_) {
        if (cells.ways && cells.ways->has_fares()) {
            places.emplace_back();
            places.push_back(numbers_.read(row.cells[cells.column_indexes[1]]).value_or(""));
        } else if (cells.ways) {
            for (const std::size_t column_index : cells.column_indexes) {
                places.emplace_back(table::trimmed(row.cells[column_index]));
            }
        }
    }
    return places;
}

std::vector<Amount> InputColumns::read_without_ways(const Row& row, TimeS seconds) const {
    if (stations_.size() == 2) {
        const std::string_view from = table::trimmed(row.cells[stations_[0]]);
        if (!from.empty() && from == table::trimmed(row.cells[stations_[1]])) {
            reject(row, "same_station", "it ended where it began");
        }
    }
    std::vector<Amount> amounts;
    for (std::size_t i = 0; i < inputs_.size(); ++i) {
        const InputSource& source = map_.inputs[i];
        const Cells& cells = inputs_[i];
        if (const auto* in = std::get_if<NumberInColumns>(&source)) {
            amounts.push_back(number(*in, cells, row, seconds, 1));
        } else if (std::holds_alternative<GreatCircle>(source)) {
            amounts.push_back(circle(cells, row));
        } else if (const auto* fixed = std::get_if<Amount>(&source)) {
            amounts.push_back(*fixed);
        } else {
            amounts.push_back(0);
        }
    }
    return amounts;
}

Amount InputColumns::read_thousandths(const Row& row, TimeS seconds) const {
    for (std::size_t i = 0; i < inputs_.size(); ++i) {
        if (const auto* in = std::get_if<NumberInColumns>(&map_.inputs[i])) {
            return number(*in, inputs_[i], row, seconds, 1'000);
        }
    }
    return 0;
}

bool InputColumns::has_number() const {
    return std::ranges::any_of(map_.inputs, [](const InputSource& source) {
        return std::holds_alternative<NumberInColumns>(source);
    });
}

std::string InputColumns::station(const Row& row, bool of_exit) const {
    for (std::size_t i = 0; i < inputs_.size(); ++i) {
        if (std::holds_alternative<BetweenStations>(map_.inputs[i])) {
            return std::string(row.cells[inputs_[i].column_indexes[of_exit ? 1 : 0]]);
        }
    }
    return {};
}

// From the unit of the columns to that of the methodology. The column with the unit follows those
// with numbers.
Ratio InputColumns::unit_of(
    const NumberInColumns& in, const Cells& cells, const Row& row, TimeS seconds
) const {
    if (in.unit_column.empty() && in.power.empty()) {
        return in.unit;
    }
    const std::string_view unit = in.unit_column.empty()
                                      ? std::string_view(in.power)
                                      : table::trimmed(row.cells[cells.column_indexes.back()]);
    const auto ratio = ratio_of(unit, in.target_unit);
    const auto usable = ratio ? ratio : ratio_of_power(unit, in.target_unit, seconds);
    if (!usable) {
        reject(
            row,
            "input_malformed",
            "{}: {} is not one of {}",
            in.unit_column,
            unit,
            units_for(in.target_unit)
        );
    }
    return *usable;
}

std::string_view InputColumns::strip_unit(std::string_view cell) const {
    const std::string_view unit = unit_behind(cell);
    return unit.empty() ? cell : std::string_view(cell.begin(), unit.begin());
}

// The number of one cell, in billionths of `unit`.
Int128 InputColumns::billionths(
    const NumberInColumns& in, std::size_t i, std::size_t column_index, const Row& row, Ratio unit
) const {
    const auto is_shared = [&](const table::CellNote& note) {
        return note.column_index == column_index && note.is_merged;
    };
    if (std::ranges::any_of(row.notes, is_shared)) {
        reject(
            row,
            "input_malformed",
            "{}: one cell stands for several rows; write into each row what belongs to it",
            in.columns[i]
        );
    }
    const std::string_view cell = row.cells[column_index];
    const std::string_view bare = strip_unit(cell);
    const auto number = numbers_.read(bare);
    if (!number) {
        reject(row, "input_malformed", "{}", with_subject(in.columns[i], number.error()));
    }
    const auto decimal = parse_decimal(*number, decimals_read);
    if (!decimal || (*decimal < 0 && !in.is_signed)) {
        reject(row, "input_malformed", "{}: {} is negative or too long", in.columns[i], *number);
    }
    if (bare.size() == cell.size()) {
        return *decimal;
    }
    // `950 m` in a column of kilometres says itself what it is.
    const auto own = ratio_of(unit_behind(cell), in.target_unit);
    if (!own) {
        reject(
            row,
            "input_malformed",
            "{}: {} is not a decimal number",
            in.columns[i],
            table::trimmed(cell)
        );
    }
    return Int128{*decimal} * own->times * unit.per / own->per / unit.times;
}

// The sum of the columns, in `parts` of the methodology's unit.
Amount InputColumns::number(
    const NumberInColumns& in, const Cells& cells, const Row& row, TimeS seconds, int parts
) const {
    const Ratio unit = unit_of(in, cells, row, seconds);
    Int128 sum = 0;
    for (std::size_t i = 0; i < in.columns.size(); ++i) {
        sum += billionths(in, i, cells.column_indexes[i], row, unit);
    }
    const auto whole = narrow(sum * unit.times * parts / (billion * unit.per));
    if (!whole || *whole > amount_max || *whole < -amount_max) {
        reject(row, "input_out_of_range", "{} is too large", in.columns.front());
    }
    return *whole;
}

Amount InputColumns::circle(const Cells& cells, const Row& row) const {
    std::array<std::string, 4> numbers;
    for (std::size_t i = 0; i < numbers.size(); ++i) {
        numbers[i] = numbers_.read(row.cells[cells.column_indexes[i]]).value_or("");
    }
    const auto from = parse_point(numbers[0], numbers[1]);
    const auto to = parse_point(numbers[2], numbers[3]);
    if (!from || !to) {
        const std::size_t bad = from ? 2 : 0;
        reject(
            row,
            "coordinates_missing",
            "{}, {} is not a place",
            row.cells[cells.column_indexes[bad]],
            row.cells[cells.column_indexes[bad + 1]]
        );
    }
    return great_circle_metres(*from, *to);
}

Message InputColumns::distance_warning() const {
    const auto found = std::ranges::find_if(inputs_, [](const Cells& cells) {
        return cells.ways && !cells.ways->warning().empty();
    });
    return found != inputs_.end() ? found->ways->warning() : Message();
}

Message InputColumns::words() const {
    const bool adds_up = std::ranges::any_of(inputs_, [](const Cells& cells) {
        return cells.ways && cells.ways->has_neighbours();
    });
    return adds_up ? tr(", ways as shortest paths between neighbouring stations") : Message();
}

Amount InputColumns::way(
    const Cells& cells, std::string_view from, std::string_view to, const Row& row
) const {
    const bool is_fare = cells.ways->has_fares();
    const auto metres = is_fare ? cells.ways->for_fare(numbers_.read(to).value_or(""))
                                : cells.ways->between(from, to);
    if (!metres && is_fare) {
        reject(row, "distance_unknown", "the table of distances has no way for the fare {}", to);
    }
    if (!metres) {
        reject(
            row, "distance_unknown", "the table of distances has no way from {} to {}", from, to
        );
    }
    return *metres;
}

}  // namespace tanji::tools
