#include "tools/lib/rides/distance.h"

#include "tools/lib/table/encoding.h"
#include "tools/lib/table/number_column.h"
#include "tools/lib/table/table.h"
#include "tools/lib/table/table_finder.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <filesystem>
#include <numbers>
#include <ranges>
#include <set>

#include <fmt/format.h>

namespace tanji::tools {
namespace {

constexpr double earth_radius_m = 6'371'009.0;
constexpr std::int64_t nanodegrees = 1'000'000'000;

double radians(std::int64_t nano) {
    return static_cast<double>(nano) / 1e9 * (std::numbers::pi / 180.0);
}

constexpr std::size_t neighbours_max = 12;          // an interchange of six lines
constexpr std::size_t linked_stations_max = 4'000;  // all paths take 128 MB
constexpr Amount no_path = INT64_MAX;
constexpr int fare_decimals = 2;

table::Table open_distances(const std::string& path, bool has_fares) {
    std::error_code error;
    if (!std::filesystem::exists(path, error)) {
        table::read_error(
            "{} is missing. The map takes the distances from this table, which you provide: {}",
            path,
            has_fares
                ? tr("the columns fare and km, with the shortest way that has this fare")
                : tr("the columns from, to and km, with a row for every two neighbouring stations")
        );
    }
    using Lists = std::vector<std::vector<std::string>>;
    const Lists lists = has_fares ? Lists{{"fare", "metres"}, {"fare", "km"}}
                                  : Lists{{"from", "to", "metres"}, {"from", "to", "km"}};
    const auto table = table::Table::open(path, {.columns = lists});
    if (!table) {
        throw table::ReadError(with_subject(path, table.error()));
    }
    return *table;
}

}  // namespace

std::optional<std::int64_t> parse_decimal(std::string_view text, int places) {
    const bool negative = text.starts_with('-');
    if (negative) {
        text.remove_prefix(1);
    }
    std::int64_t value = 0;
    int digits = 0;
    int fraction = -1;  // digits after the point, -1 before it
    bool any = false;
    for (const char c : text) {
        if (c == '.' && fraction < 0) {
            fraction = 0;
            continue;
        }
        if (c < '0' || c > '9') {
            return std::nullopt;
        }
        any = true;
        if (fraction >= 0 && fraction++ >= places) {
            continue;
        }
        if (digits >= 18) {
            return std::nullopt;
        }
        value = 10 * value + (c - '0');
        digits += value != 0 ? 1 : 0;
    }
    if (!any) {
        return std::nullopt;
    }
    for (int place = std::min(std::max(fraction, 0), places); place < places; ++place) {
        if (digits >= 18) {
            return std::nullopt;
        }
        value *= 10;
        digits += value != 0 ? 1 : 0;
    }
    return negative ? -value : value;
}

std::optional<GeoPoint> parse_point(std::string_view latitude, std::string_view longitude) {
    const auto north = parse_decimal(latitude, 9);
    const auto east = parse_decimal(longitude, 9);
    if (!north || !east || std::abs(*north) > 90 * nanodegrees ||
        std::abs(*east) > 180 * nanodegrees || (*north == 0 && *east == 0)) {
        return std::nullopt;
    }
    return GeoPoint{*north, *east};
}

Amount great_circle_metres(const GeoPoint& from, const GeoPoint& to) {
    const double half_north = std::sin(radians(to.latitude - from.latitude) / 2.0);
    const double half_east = std::sin(radians(to.longitude - from.longitude) / 2.0);
    const double across =
        std::cos(radians(from.latitude)) * std::cos(radians(to.latitude)) * (half_east * half_east);
    const double square = half_north * half_north + across;
    const double metres = 2.0 * earth_radius_m * std::asin(std::sqrt(std::min(1.0, square)));
    return static_cast<Amount>(std::floor(metres));
}

bool is_station_name(std::string_view text) {
    static const table::Words& placeholders = table::words("no station");
    std::string name = table::ordinary(table::trimmed(text));
    std::erase_if(name, [](char c) { return std::string_view("()[]<>").contains(c); });
    return name.find_first_not_of("-_/\\.?*#~ ") != std::string::npos &&
           !table::is_uninformative(name) &&
           std::ranges::count(placeholders, table::name_key(name), &table::Word::key) == 0;
}

DistanceTable::DistanceTable(const std::string& path, bool has_fares) : has_fares_(has_fares) {
    const table::Table table = open_distances(path, has_fares);
    const bool in_km = table.variant() == 1;
    const std::size_t way = table.column_index(in_km ? "km" : "metres");
    const std::size_t from = table.column_index(has_fares ? "fare" : "from");
    const std::size_t to = has_fares ? from : table.column_index("to");
    table::NumberColumn numbers;
    table::Row row;
    for (const table::RowsPtr rows = table.rows(); rows->next(row);) {
        if (!row.read_error.empty()) {
            table::read_error("{}, line {}: {}", path, row.line, row.read_error);
        }
        numbers.see(row.cells[way], row.line);
        numbers.see(has_fares ? row.cells[from] : "", row.line);
    }
    try {
        numbers.settle({});
    } catch (const table::ReadError& question) {
        throw table::ReadError(with_subject(path, question.message));
    }
    const auto number_at = [&](std::size_t column_index, int decimals) {
        const auto number =
            parse_decimal(numbers.read(row.cells[column_index]).value_or(""), decimals);
        if (!number || *number < 0) {
            table::read_error(
                "{}, line {}: {} is not a distance or a fare",
                path,
                row.line,
                row.cells[column_index]
            );
        }
        return *number;
    };
    std::vector<std::uint64_t> skipped;
    for (const table::RowsPtr rows = table.rows(); rows->next(row);) {
        if (!has_fares && (!is_station_name(row.cells[from]) || !is_station_name(row.cells[to]))) {
            skipped.push_back(row.line);
            continue;
        }
        const Amount metres = number_at(way, in_km ? 6 : 3) / 1'000;
        if (has_fares) {
            const auto known = fares_.emplace(number_at(from, fare_decimals), metres).first;
            known->second = std::min(known->second, metres);
            continue;
        }
        // 0 can be a station's code, but without a distance it marks the end of a line.
        if (metres == 0 && (table::is_placeholder(table::trimmed(row.cells[from])) ||
                            table::is_placeholder(table::trimmed(row.cells[to])))) {
            skipped.push_back(row.line);
            continue;
        }
        const std::size_t first = add_station(row.cells[from]);
        const std::size_t second = add_station(row.cells[to]);
        Amount& known = ways_[first].try_emplace(second, metres).first->second;
        known = std::min(known, metres);
    }
    if (!skipped.empty()) {
        // As a value of tr(), the lines would be redacted in alarms.
        warning_ = tr("the table of distances skips rows without two stations: line ") +
                   Message(fmt::format("{}", fmt::join(skipped, ", ")));
    }
    for (std::size_t first = 0; first < ways_.size(); ++first) {
        for (const auto& [second, metres] : ways_[first]) {
            ways_[second].try_emplace(first, metres);
        }
    }
    const auto is_sparse = [](const auto& ways) { return ways.size() <= neighbours_max; };
    if (ways_.size() <= linked_stations_max && std::ranges::all_of(ways_, is_sparse)) {
        paths_.resize(ways_.size());
    }
}

std::size_t DistanceTable::add_station(std::string_view name) {
    const auto known = stations_.try_emplace(table::ordinary(table::trimmed(name)), ways_.size());
    ways_.resize(stations_.size());
    return known.first->second;
}

std::vector<std::string> DistanceTable::stations() const {
    const auto names = std::views::keys(stations_);
    std::vector<std::string> sorted(names.begin(), names.end());
    std::ranges::sort(sorted);
    return sorted;
}

bool DistanceTable::is_in_file(std::string_view station) const {
    return stations_.contains(table::ordinary(table::trimmed(station)));
}

bool DistanceTable::has(std::string_view station) const {
    return is_in_file(station) || added_.contains(table::ordinary(table::trimmed(station)));
}

void DistanceTable::add_neighbours(
    const std::string& one, const std::string& other, Amount metres
) {
    for (const auto& [from, to] : {std::pair(one, other), std::pair(other, one)}) {
        if (!is_in_file(from) && is_station_name(from) && is_station_name(to)) {
            Amount& known = added_[from].try_emplace(to, metres).first->second;
            known = std::min(known, metres);
        }
    }
}

// The shortest paths that pass only added stations, so each ends at the first station of the file.
DistanceTable::Distances DistanceTable::over_added(std::string_view origin) const {
    Distances reached;
    std::set<std::pair<Amount, std::string>> queue{{0, table::ordinary(table::trimmed(origin))}};
    while (!queue.empty()) {
        const auto [so_far, station] = queue.extract(queue.begin()).value();
        if (reached.emplace(station, so_far).second && added_.contains(station)) {
            for (const auto& [next, way] : added_.at(station)) {
                queue.emplace(so_far + way, next);
            }
        }
    }
    return reached;
}

std::optional<Amount> DistanceTable::between(std::string_view from, std::string_view to) const {
    std::optional<Amount> shortest = within_file(from, to);
    if (shortest || added_.empty()) {
        return shortest;
    }
    const Distances ends = over_added(to);
    for (const auto& [first, before] : over_added(from)) {
        for (const auto& [last, after] : ends) {
            if (const auto way = first == last ? 0 : within_file(first, last)) {
                shortest = std::min(shortest.value_or(no_path), before + *way + after);
            }
        }
    }
    return shortest == 0 ? std::nullopt : shortest;  // from a station to itself
}

std::optional<Amount> DistanceTable::within_file(std::string_view from, std::string_view to) const {
    const auto first = stations_.find(table::ordinary(table::trimmed(from)));
    const auto second = stations_.find(table::ordinary(table::trimmed(to)));
    if (first == stations_.end() || second == stations_.end()) {
        return std::nullopt;
    }
    const auto& listed = ways_[first->second];
    if (const auto way = listed.find(second->second); way != listed.end()) {
        return way->second;
    }
    if (!has_neighbours() || first == second) {
        return std::nullopt;
    }
    std::vector<Amount>& paths = paths_[first->second];
    if (paths.empty()) {
        paths = paths_from(first->second);
    }
    return paths[second->second] == no_path ? std::nullopt : std::optional(paths[second->second]);
}

// Dijkstra's algorithm. No sum overflows, because a route has less than 10^15 metres.
std::vector<Amount> DistanceTable::paths_from(std::size_t origin) const {
    std::vector<Amount> metres(ways_.size(), no_path);
    metres[origin] = 0;
    for (std::set<std::pair<Amount, std::size_t>> queue{{0, origin}}; !queue.empty();) {
        const auto [so_far, station] = queue.extract(queue.begin()).value();
        for (const auto& [next, way] : ways_[station]) {
            if (so_far + way < metres[next]) {
                queue.erase({metres[next], next});
                metres[next] = so_far + way;
                queue.emplace(metres[next], next);
            }
        }
    }
    return metres;
}

std::optional<Amount> DistanceTable::for_fare(std::string_view decimal) const {
    const auto found = fares_.find(parse_decimal(decimal, fare_decimals).value_or(-1));
    return found == fares_.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace tanji::tools
