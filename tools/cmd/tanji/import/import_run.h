// The importer: an ETL pipeline from a provider's CSV, XLSX, JSON or Green Button files to signed
// batches of activity records. docs/importing.md is its manual. One run has these steps:
//
//   1. setup.h loads the methodology, the column map (table_map.h) and the secrets.
//   2. import_rows.h streams the rows, and record_maker.h turns them into records.
//   3. correction.h and renamed_events.h compare them with earlier imports.
//   4. record_pool.h groups them into batches, unless this is a preview without a node.
//   5. preview.h and warnings.h show the result, and the user confirms it.
//   6. batch_sender.h signs and submits the batches, and report.h accounts for the rows.
//
// A run can be repeated after a crash or with overlapping files, because the ledger counts each
// deduplication tag once. A run that rejects rows ends with Exit::partly.

#pragma once

#include "tools/cmd/tanji/import/import_options.h"

namespace tanji::tools {

// Shows what the files would give, asks, and sends it. If the operator turns out to have another
// name, the options have it afterwards.
void import_with(CliContext& tool, ImportOptions& options);

}  // namespace tanji::tools
