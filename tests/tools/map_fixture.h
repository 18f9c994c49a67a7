#pragma once

#include "tests/tools/desk_fixture.h"
#include "tools/lib/rides/meters.h"
#include "tools/lib/rides/table_map.h"

#include <string>
#include <utility>
#include <vector>

#include <gmock/gmock.h>

namespace tanji::tools {

inline ledger::Methodology methodology_of(
    const std::string& kind, const std::vector<std::pair<std::string, std::string>>& inputs
) {
    ledger::Methodology made;
    made.ref = "test@1";
    made.kind = kind;
    made.utc_offset_minutes = 480;
    for (const auto& [name, unit] : inputs) {
        made.inputs.push_back(
            {.name = name, .unit = *ledger::Unit::parse(unit), .min = 0, .max = 0, .meaning = ""}
        );
    }
    return made;
}

class TableMapTest : public DeskTest {
protected:
    table::Result<TableMapPtr> map(const std::string& text) {
        return read_map(text, methodology, path(""));
    }
    std::string refusal(const std::string& text) {
        const auto read = map(text);
        return read ? "" : read.error().english;
    }
    // Reads a table. What the reader says about it is in `found`.
    std::vector<ReadRow> rows(const std::string& map_text, const std::string& table) {
        std::vector<ReadRow> rows;
        const auto read = map(map_text);
        if (!read) {
            ADD_FAILURE() << read.error().english;
            return rows;
        }
        const auto reader = read_mapped(write("table.csv", table), *read, options);
        if (!reader) {
            ADD_FAILURE() << reader.error().english;
            return rows;
        }
        found = (*reader)->found().english;
        for (ReadRow row; (*reader)->next(row);) {
            rows.push_back(row);
        }
        return rows;
    }

    ledger::Methodology methodology = methodology_of("metro.exit", {{"distance_m", "m"}});
    ReadOptions options;
    std::string found;
};

// The record of a row that must have one.
inline SourceRow record(const ReadRow& row) {
    const auto* const source = std::get_if<SourceRow>(&row);
    if (source == nullptr) {
        const auto& rejected = std::get<RejectedRow>(row);
        ADD_FAILURE() << rejected.line << ": " << rejected.reason << ", "
                      << rejected.detail.english;
    }
    return source == nullptr ? SourceRow{} : *source;
}

}  // namespace tanji::tools
