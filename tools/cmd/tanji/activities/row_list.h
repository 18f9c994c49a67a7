// Data lineage: maps each record in the ledger back to its row in the provider's file. The list is
// `rows.csv` beside the batches of an import, and never leaves the machine. Batches are appended; a
// torn last line is ignored by readers and truncated before the next append.

#pragma once

#include "ledger/base/ids.h"
#include "ledger/log/record.h"
#include "tools/cmd/terminal/cli_context.h"

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace tanji::tools {

struct ListedRow {
    std::string file;
    std::uint64_t line = 0;
    CommandId batch;
    std::uint32_t record = 0;
    std::uint64_t leaf = 0;
    Tag tag;
    std::string account;
    std::string content;  // content_of() the record
};

// Start, end, numbers and keys of a record in one text, to see whether it has changed.
std::string content_of(const ledger::Record& record);
// The numbers and keys in such a text.
std::string amounts_in(std::string_view content);

std::string line_of(const ListedRow& row);
// Appends results of line_of(). Creates the list if it is missing.
void append_lines(const std::filesystem::path& folder, std::string_view lines);
// Appends the rows of a batch. Also remembers where the list of this batch is.
void append_rows(
    const std::filesystem::path& folder, const CommandId& batch, const std::vector<ListedRow>& rows
);
// Calls `take` for each row before the first damaged line, and returns the number of that line, or
// 0. A missing list has no rows. Errors that `take` throws reach the caller.
std::uint64_t read_intact_rows(
    const std::filesystem::path& folder, const std::function<void(const ListedRow&)>& take
);
// The same, but throws if the list is missing or damaged.
void read_row_list(
    const std::filesystem::path& folder, const std::function<void(const ListedRow&)>& take
);
void drop_rows_if(
    const std::filesystem::path& folder, const std::function<bool(const ListedRow&)>& is_dropped
);
// Removes the records that the ledger no longer has, given as indexes by batch.
void drop_rows(
    const std::filesystem::path& folder, const std::map<CommandId, std::set<std::uint32_t>>& records
);

// A correction, with its batches in `folder`, continues the list of the file that it corrects.
void continue_list(const std::filesystem::path& list, const std::filesystem::path& folder);
// The folder with the list of an imported file. Also takes the folder of its batches.
std::filesystem::path list_folder_of(const std::string& imported);

// The folders whose lists have rows of a batch, or had them.
std::vector<std::filesystem::path> folders_of_batch(const std::string& batch);
// The rows of a batch that this machine has sent, by record. Empty if another machine sent it.
std::map<std::uint32_t, ListedRow> rows_of_batch(const std::string& batch);
// `/data/june.csv, line 17`
std::string location_text(const ListedRow& row);

}  // namespace tanji::tools
