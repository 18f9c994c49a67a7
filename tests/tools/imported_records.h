// The records that an import makes of its files, without a ledger.

#pragma once

#include "tools/cmd/tanji/import/gate_history.h"
#include "tools/cmd/tanji/import/import_rows.h"
#include "tools/cmd/tanji/import/setup.h"

#include <vector>

namespace tanji::tools {

inline std::vector<ImportedRecord> imported_records(CliContext& tool, ImportOptions options) {
    Remote remote(tool);
    ImportSetup setup = set_up(tool, options, remote);
    GateHistory gates(options, setup, remote);
    std::vector<ImportedRecord> records;
    ImportRows(tool, options, setup, gates)
        .read({
            .take = [&](const ImportedRecord& record,
                        const SourceRow&) { records.push_back(record); },
            .reject = [](std::uint32_t, const RejectedRow&) {},
        });
    return records;
}

}  // namespace tanji::tools
