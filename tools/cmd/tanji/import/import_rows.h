// Streams the rows of all files of an import through their readers (row_reader.h) and the
// RecordMaker (record_maker.h). A handler gets each record, and each rejected row with its reason.

#pragma once

#include "ledger/base/time.h"
#include "ledger/carbon/methodology/methodology.h"
#include "ledger/log/record.h"
#include "tools/cmd/tanji/import/column_profile.h"
#include "tools/cmd/tanji/import/import_options.h"
#include "tools/cmd/tanji/import/setup.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/rides/record_maker.h"
#include "tools/lib/rides/row_reader.h"
#include "tools/lib/rides/zone.h"

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tanji::tools {

// What happens to each row: it gives a record, or a reason why not.
struct RowHandler {
    std::function<void(const ImportedRecord&, const SourceRow&)> take;
    std::function<void(std::uint32_t file, const RejectedRow&)> reject;
};

class GateHistory;

// The rows of all files of an import.
class ImportRows {
public:
    // Opens all files before anything is counted: a question about the last one comes in time.
    // REQUIRES: the arguments outlive this object.
    ImportRows(
        const CliContext& tool, const ImportOptions& options, ImportSetup& setup, GateHistory& gates
    );

    void print_file_formats() const;
    Caveats caveats(std::size_t file) const { return files_.at(file)->caveats(); }
    const Zone& zone() const { return zone_; }

    // For a demo, moves old rides by whole days, so that the newest ended yesterday. Another run
    // uses the number that save_shift() has left in `folder`.
    void shift_days(const std::filesystem::path& folder);
    void save_shift(const std::filesystem::path& folder) const;

    // Reads all files from their first row to the last. Another thread may parse the rows, but the
    // handler runs on the caller's.
    void read(const RowHandler& handler);
    // Of all files, with the name of the file in the example. REQUIRES: read() was called.
    SkippedRows left_out() const;

private:
    std::int64_t days_to_yesterday();

    const CliContext& tool_;
    const ImportOptions& options_;
    ImportSetup& setup_;
    std::vector<RowReaderPtr> files_;
    Zone zone_;
};

// The reporting deadline: a ledger accepts activities for some days only.

// Why a record is rejected after that.
RejectedRow late_row(const ledger::Methodology& methodology);
// Rejects a record for which the history horizon would refuse its whole batch.
std::optional<RejectedRow> reject_behind_horizon(
    const ImportRules& rules, const ImportedRecord& made
);
// The refusal of a file whose rows are all too old, with the code of the ledger.
CliError all_rows_are_late(const ledger::Methodology& methodology, TimeS newest);

// The newest day in a table that has no map yet, if all of its days are before `limit`. Otherwise
// nothing. Where 04/06 can be two days, the later one is taken.
std::optional<Day> newest_day_before(const TableProfile& seen, Day limit);
// Says before any question that the ledger will take nothing of this table, if that is so.
void warn_if_late(
    const CliContext& tool, const TableProfile& seen, const ledger::Methodology& methodology
);

}  // namespace tanji::tools
