// Turns the cells of a row into the inputs of a methodology's formula: amounts converted to its
// units in fixed-point arithmetic, and distances between places (distance.h). The column map says
// which column feeds which input (map_section.h).

#pragma once

#include "tools/lib/rides/distance.h"
#include "tools/lib/rides/row_reader.h"
#include "tools/lib/rides/table_map.h"
#include "tools/lib/table/number_column.h"
#include "tools/lib/table/table.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

class InputColumns {
public:
    // REQUIRES: the table has the columns of the map, and the map outlives this object.
    InputColumns(const table::Table& table, const TableMap& map);

    // Takes all rows first, because the whole file shows how its numbers are written. With
    // `has_commas`, decimals probably stand behind a comma.
    void see(const table::Row& row);
    void settle(bool has_commas);
    // `, ways as shortest paths …`, or empty.
    Message words() const;
    Message distance_warning() const;

    // The amounts of a record that lasted so many seconds, in the order of the methodology. `entry`
    // is the first station of a ride whose entry stands in another row.
    std::vector<Amount> read(
        const table::Row& row, TimeS seconds, const std::optional<std::string>& entry = std::nullopt
    ) const;
    // The same with 0 for each input from a table of distances. places() has what that table needs:
    // for each such input the two stations, or nothing and the fare.
    std::vector<Amount> read_without_ways(const table::Row& row, TimeS seconds) const;
    std::vector<std::string> places(const table::Row& row) const;
    // What a meter used, in thousandths, because that is added up. REQUIRES: has_number().
    Amount read_thousandths(const table::Row& row, TimeS seconds) const;
    bool has_number() const;

    // The station of a row, if distances between stations are needed.
    std::string station(const table::Row& row, bool of_exit) const;
    const table::NumberColumn& numbers() const { return numbers_; }

private:
    struct Cells {
        std::vector<std::size_t> column_indexes;
        std::optional<DistanceTable> ways;
    };

    Ratio unit_of(
        const NumberInColumns& in, const Cells& cells, const table::Row& row, TimeS seconds
    ) const;
    std::string_view strip_unit(std::string_view cell) const;
    Int128 billionths(
        const NumberInColumns& in,
        std::size_t i,
        std::size_t column_index,
        const table::Row& row,
        Ratio unit
    ) const;
    Amount number(
        const NumberInColumns& in,
        const Cells& cells,
        const table::Row& row,
        TimeS seconds,
        int parts
    ) const;
    Amount circle(const Cells& cells, const table::Row& row) const;
    Amount way(
        const Cells& cells, std::string_view from, std::string_view to, const table::Row& row
    ) const;

    const TableMap& map_;
    std::vector<Cells> inputs_;
    std::vector<std::size_t> stations_;
    table::NumberColumn numbers_;
};

}  // namespace tanji::tools
