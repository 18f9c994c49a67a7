// The RowReader for a table with a column map. A first pass over the whole file infers how its
// dates, numbers and names are written; later passes yield one activity per row. A variant for
// metro gates pairs each card's entry and exit rows into rides.

#pragma once

#include "tools/import/input_columns.h"
#include "tools/import/names.h"
#include "tools/import/row_filter.h"
#include "tools/import/row_reader.h"
#include "tools/import/table/table.h"
#include "tools/import/table_map.h"
#include "tools/import/times.h"

#include <memory>
#include <optional>
#include <string>

namespace tanji::tools {

// The columns of a table, understood as its map says.
struct MappedColumns {
    // Reads the whole file once, to learn how it is written. Throws a ReadError if that is
    // ambiguous.
    MappedColumns(
        const table::Table& table, const TableMap& map, std::shared_ptr<ReversedIds> taken_back
    );

    RowSelector wanted;
    Names names;
    Times times;
    InputColumns amounts;
    Message found;  // how the file is understood, in one line
};

// Reads one record from each row.
class MappedRows : public RowReader {
public:
    MappedRows(const table::Table& table, TableMapPtr map, const ReadOptions& options);

    bool next(ReadRow& row) override;
    void restart() override;
    Message found() const override { return columns_.found; }
    IgnoredStatus ignored_status() const override { return columns_.wanted.ignored_status(); }
    SkippedRows left_out() const override { return columns_.wanted.left_out(); }

protected:
    // Nothing if the row belongs to another one. Throws a RejectedRow.
    virtual std::optional<SourceRow> read(const table::Row& row);
    // Fills the inputs, and says if they look wrong. REQUIRES: `made` has start and end.
    void read_inputs(
        const table::Row& row, SourceRow& made, const std::optional<std::string>& entry = {}
    ) const;

    table::Table table_;
    TableMapPtr map_;
    MappedColumns columns_;

private:
    std::optional<SourceRow> read_cancelled();

    bool cancellations_;
    table::RowsPtr rows_;
    table::Row row_;
};

// Keeps entries through a gate until a later file has their exits.
class OpenEntries {
public:
    struct Entry {
        TimeS time = 0;
        std::string station;
    };
    virtual ~OpenEntries() = default;
    virtual bool is_linked(const std::string& card) = 0;
    virtual void keep(const std::string& card, const Entry& entry) = 0;
    virtual std::optional<Entry> last_before(const std::string& card, TimeS time) = 0;
};

class GateHistory;

// REQUIRES: `entries` and `history` are null, or outlive the reader.
table::Result<RowReaderPtr> read_mapped(
    const std::string& file,
    const TableMapPtr& map,
    const ReadOptions& options,
    OpenEntries* entries,
    GateHistory* history = nullptr
);

}  // namespace tanji::tools
