// The distance of a ride, in whole metres: along the great circle between two coordinates
// (haversine formula), or from a table of stations or fares. Where the table lists only
// neighbouring stations, Dijkstra's algorithm finds the shortest path.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/time.h"
#include "tools/lib/text/message.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace tanji::tools {

// Reads a decimal number exactly, as a multiple of 10^-places: `-74.0337589` with 9 places is
// -74033758900. Further digits are dropped. Nothing for exponents, blanks or more than 18 digits.
std::optional<std::int64_t> parse_decimal(std::string_view text, int places);

// A point on the earth, in units of 10^-9 degrees.
struct GeoPoint {
    std::int64_t latitude = 0;
    std::int64_t longitude = 0;
};

// Reads latitude and longitude. Nothing if they are not numbers or out of range. Also nothing if
// both are zero, because exports write that for "unknown".
std::optional<GeoPoint> parse_point(std::string_view latitude, std::string_view longitude);

// The distance in metres along the great circle, rounded down: the haversine formula on a sphere
// with a radius of 6,371,009 m. Do not change the order of the floating-point operations. It is
// documented, so that other programs get the same metres (docs/formats.md, "Importers").
Amount great_circle_metres(const GeoPoint& from, const GeoPoint& to);

// False for what stands in place of a station, such as an empty cell, `/`, `NULL` or `起点`.
bool is_station_name(std::string_view text);

// The routes through a network, from a file with the columns `from`, `to` and `metres` or `km`. A
// route that it has in one direction only holds for both. A table of fares has the column `fare`
// instead of the stations. A row without two names is no route, and of a repeated route the
// shortest counts.
class DistanceTable {
public:
    // Throws a table::ReadError that names the file.
    DistanceTable(const std::string& path, bool has_fares);

    // Names the rows that are no routes, if there are any.
    const Message& warning() const { return warning_; }
    bool has_fares() const { return has_fares_; }
    // Whether the file is a list of neighbouring stations. Only then is a route that it lacks the
    // shortest path: in a table of all pairs, a path over a third station could be a detour.
    bool has_neighbours() const { return !paths_.empty(); }

    // In metres. Nothing if the table has no such route.
    std::optional<Amount> between(std::string_view from, std::string_view to) const;
    // The names of the file's stations, as the table knows them.
    std::vector<std::string> stations() const;
    bool is_in_file(std::string_view station) const;
    // Whether it is in the file, or was added.
    bool has(std::string_view station) const;
    std::optional<Amount> for_fare(std::string_view decimal) const;

    // Connects a station that the file lacks. No distance between the file's stations changes.
    void add_neighbours(const std::string& one, const std::string& other, Amount metres);

private:
    using Distances = std::map<std::string, Amount>;  // by station

    std::optional<Amount> within_file(std::string_view from, std::string_view to) const;
    Distances over_added(std::string_view origin) const;
    std::size_t add_station(std::string_view name);
    std::vector<Amount> paths_from(std::size_t origin) const;

    bool has_fares_;
    Message warning_;
    std::map<std::int64_t, Amount> fares_;  // by hundredths
    std::unordered_map<std::string, std::size_t> stations_;
    std::vector<std::map<std::size_t, Amount>> ways_;  // from each station
    mutable std::vector<std::vector<Amount>> paths_;   // the same; empty until needed
    std::map<std::string, Distances> added_;           // their neighbours
};

}  // namespace tanji::tools
