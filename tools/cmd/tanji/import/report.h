// Accounts for every row of an import: counted, rejected with a reason, counted earlier, skipped or
// queued. It prints the expected and the actual outcome of each batch and a final summary, and
// writes the rejected rows to a CSV file.

#pragma once

#include "ledger/base/amount.h"
#include "tools/cmd/tanji/command/delivery.h"
#include "tools/cmd/tanji/import/import_options.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/client/compose.h"
#include "tools/lib/rides/record_maker.h"
#include "tools/lib/rides/row_reader.h"
#include "tools/lib/table/csv.h"

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace tanji::tools {

// What a summary needs beside its rows and records to add up.
struct OtherRows {
    std::uint64_t read = 0;       // all rows of the files
    std::uint64_t left_out = 0;   // by a filter of the map
    std::uint64_t skipped = 0;    // of unlisted cards and closed accounts
    std::uint64_t unchanged = 0;  // they stay in the ledger as they are
    std::uint64_t waited = 0;     // records of earlier imports

    // Without `left_out`, which a preview has among its remarks.
    void write(JsonWriter& out) const;
    // The first lines of a summary, around its line of `rows`, which may include the unchanged.
    std::vector<std::vector<std::string>> lines(
        const CliContext& tool, std::vector<std::string> rows, bool has_unchanged
    ) const;
};

// An amount of a summary, which leaves out what an atomic correction changes.
std::string besides_replacements(
    const CliContext& tool, const std::string& amount, std::uint64_t replacements
);

class ImportReport {
public:
    explicit ImportReport(const CliContext& tool) : tool_(tool) {}

    OtherRows& others() { return others_; }
    void count_row() { ++rows_; }
    void count_reject(const std::string& reason) { ++rejected_[reason]; }
    void count_accounts(std::uint64_t opened) { accounts_ += opened; }
    // Queued records that have no account.
    void count_waiting(std::uint64_t records) { waiting_ = records; }
    // Records that an earlier run has sent.
    void count_known(std::uint64_t records) { known_ = records; }
    void count_repeated(std::uint64_t records) { repeated_ += records; }

    // Prints what a batch is expected to give, before it is sent.
    void expect(const BatchDraft& draft);
    // Prints what the batch gave. A batch whose records were all counted earlier is fine; any other
    // refusal is a failure.
    void settle(const Delivered& delivered);
    // Prints the sums.
    void finish(bool demo, const std::string& rejects_file) const;

    std::uint64_t rejected() const;
    // Records that gave grams, as far as the ledger has said.
    std::uint64_t counted() const;
    // Records whose events the ledger had already.
    std::uint64_t conflicts() const;

private:
    const CliContext& tool_;
    OtherRows others_;
    std::uint64_t rows_ = 0;
    std::uint64_t records_ = 0;
    std::uint64_t repeated_ = 0;
    std::uint64_t accounts_ = 0;
    std::uint64_t waiting_ = 0;
    std::uint64_t known_ = 0;
    std::uint64_t replacements_ = 0;
    std::uint64_t batches_ = 0;
    Amount expected_grams_ = 0;
    std::uint64_t pending_ = 0;                      // records of the last expected batch
    std::map<UserId, Int128> deficits_;              // losses that lower the next batches
    std::map<std::string, std::uint64_t> rejected_;  // by reason
    std::map<std::string, std::uint64_t> outcomes_;  // of records, by outcome
    std::vector<std::string> sent_;                  // ids of batches
};

// The records that the ledger has from another batch.
std::set<std::uint32_t> conflicting_records(const Delivered& delivered);

// How many records of a batch have this outcome.
std::uint64_t outcomes_in(const Delivered& delivered, std::string_view outcome);
// How many of `count` records the ledger had counted before, or would not count again.
std::uint64_t conflicts_in(const Delivered& delivered, std::uint64_t count);

// The file with the rows that gave no record, for spreadsheets.
class RejectsFile {
public:
    explicit RejectsFile(const std::string& path)
        : path_(path),
          out_(path, std::ios::binary | std::ios::trunc) {
        out_ << "file,line,reason,detail\n";
        finish();
    }

    void add(const std::string& file, const RejectedRow& row) {
        out_ << fmt::format(
            "{},{},{},{}\n",
            table::csv_field(std::filesystem::path(file).filename().string()),
            row.line,
            table::csv_field(row.reason),
            table::csv_field(row.detail.english)
        );
    }

    void finish() {
        if (!out_.flush()) {
            fail("cannot write {}", path_);
        }
    }

private:
    std::string path_;
    std::ofstream out_;
};

}  // namespace tanji::tools
