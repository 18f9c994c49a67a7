#include "tools/cmd/tanji/import/import_rows.h"

#include "ledger/base/json.h"
#include "tools/cmd/tanji/import/gate_history.h"
#include "tools/cmd/tanji/import/pipeline.h"
#include "tools/lib/base/files.h"
#include "tools/lib/base/format.h"
#include "tools/lib/client/remote.h"
#include "tools/lib/rides/mapped_rows.h"
#include "tools/lib/rides/meters.h"
#include "tools/lib/rides/names.h"
#include "tools/lib/rides/row_filter.h"
#include "tools/lib/table/written_time.h"

#include <algorithm>

namespace tanji::tools {

namespace fs = std::filesystem;

using table::ParsedTime;

namespace {

// Whether an event of the last 750,000 rows had this number, but no row with it had this content.
bool differs_from_earlier(SeenTags& recent, const ledger::Record& record) {
    const bool is_new = recent.insert(record.tag);
    Bytes content(record.tag.view());
    content += record.account.view();
    append_u64(content, static_cast<std::uint64_t>(record.start));
    append_u64(content, static_cast<std::uint64_t>(record.end));
    for (const Amount input : record.inputs) {
        append_u64(content, static_cast<std::uint64_t>(input));
    }
    return recent.insert(std::hash<std::string>{}(content)) && !is_new;
}

using TakeRow = std::function<void(std::uint32_t file, ReadRow&)>;

// Like parse(take), but `parse` runs on another thread.
void parse_ahead(const std::function<void(const TakeRow&)>& parse, const TakeRow& take) {
    constexpr std::size_t chunk_rows = 1'024;
    using Chunk = std::vector<std::pair<std::uint32_t, ReadRow>>;
    const auto produce = [&](const Emit<Chunk>& emit) {
        Chunk chunk;
        try {
            parse([&](std::uint32_t file, ReadRow& row) {
                chunk.reserve(chunk_rows);
                chunk.emplace_back(file, std::exchange(row, {}));
                if (chunk.size() == chunk_rows) {
                    emit(std::exchange(chunk, {}));
                }
            });
        } catch (...) {  // the rows before a damaged one are still handled
            emit(std::move(chunk));
            throw;
        }
        emit(std::move(chunk));
    };
    run_pipeline<Chunk>(produce, [&](Chunk& chunk) {
        for (auto& [file, row] : chunk) {
            take(file, row);
        }
    });
}

Day day_of(int year, int month, int day) {
    constexpr int days_max = 31;
    const bool is_date = month >= 1 && month <= 12 && day >= 1 && day <= days_max;
    return is_date ? day_from_civil({.year = year, .month = month, .day = day}) : 0;
}

Day latest_day_of(const ParsedTime& time) {
    constexpr Day first_day_of_sheets = -25'569;  // 1899-12-30
    const auto [a, b, c] = time.date;
    switch (time.form) {
        case ParsedTime::Form::year_first:
            return day_of(a, b, c);
        case ParsedTime::Form::day_first:
            return day_of(c, b, a);
        case ParsedTime::Form::month_first:
            return day_of(c, a, b);
        case ParsedTime::Form::open:
            return std::max(day_of(c, b, a), day_of(c, a, b));
        case ParsedTime::Form::day_number:
            return first_day_of_sheets + time.number / day_s;
        case ParsedTime::Form::unix_time:
            return time.number / day_s;
    }
    return 0;
}

CliError file_is_too_old(const ledger::Methodology& methodology, Day newest) {
    return make_error(
        Exit::refused,
        tr("the newest row is of {}, and {} accepts reports within {} days: the ledger takes none "
           "of this file. To see it in the ledger of a demo, add --demo",
           day_text(civil_from_day(newest)),
           methodology.ref,
           methodology.report_within_days),
        "period_too_old"
    );
}

}  // namespace

ImportRows::ImportRows(
    const CliContext& tool, const ImportOptions& options, ImportSetup& setup, GateHistory& gates
)
    : tool_(tool),
      options_(options),
      setup_(setup),
      zone_(setup.map->zone.value_or(*Zone::parse("UTC"))) {
    const ReadOptions reading{
        .meter_days = std::make_shared<MeterDays>(),
        .taken_back = std::make_shared<ReversedIds>(),
    };
    for (const std::string& file : options_.before) {
        unwrap(file, read_mapped(file, setup_.map, reading, &gates));
    }
    gates.begin_own_files();
    for (const std::string& file : options_.files) {
        files_.push_back(unwrap(file, read_mapped(file, setup_.map, reading, &gates)));
    }
}

void ImportRows::print_file_formats() const {
    for (std::size_t i = 0; i < files_.size(); ++i) {
        tool_.log_info(with_subject(options_.files[i], files_[i]->found()));
    }
}

void ImportRows::read(const RowHandler& handler) {
    RecordMaker maker(setup_.rules);
    RegionGrids grids(setup_.rules);
    SeenTags recent(1'500'000);  // two for each row, in 32 MiB
    const auto handle = [&](std::uint32_t i, ReadRow& row) {
        grids.settle(row);
        if (const auto* rejected = std::get_if<RejectedRow>(&row)) {
            handler.reject(i, *rejected);
            return;
        }
        auto& source = std::get<SourceRow>(row);
        if (!source.evidence.empty()) {
            source.evidence =
                (fs::path(options_.files[i]).parent_path() / source.evidence).string();
        }
        auto made = maker.make(source, i);
        if (auto* rejected = std::get_if<RejectedRow>(&made)) {
            rejected->card = setup_.map->gates ? source.subject : "";
            handler.reject(i, *rejected);
            return;
        }
        const auto& imported = std::get<ImportedRecord>(made);
        // A correction compares the row first, or it would take its record for missing.
        if (const auto old = reject_behind_horizon(setup_.rules, imported);
            old && !setup_.rules.corrects) {
            handler.reject(i, *old);
            return;
        }
        if (differs_from_earlier(recent, imported.record) && imported.repeated) {
            source.is_reused = true;
            source.doubt =
                tr("an earlier row has this number, but its amounts, times or person "
                   "differ. Only the first row counts: choose the final rows with `only` "
                   "in the map, or correct columns.number");
        }
        handler.take(imported, source);
    };
    const auto parse = [&](const TakeRow& take) {
        for (std::uint32_t i = 0; i < files_.size(); ++i) {
            in_file(options_.files[i], [&] {
                files_[i]->restart();
                for (ReadRow row; files_[i]->next(row);) {
                    take(i, row);
                }
            });
        }
    };
    // A reader of gates uses the GateHistory, which the handler changes.
    setup_.map->gates ? parse(handle) : parse_ahead(parse, handle);
}

SkippedRows ImportRows::left_out() const {
    SkippedRows all;
    for (std::size_t i = 0; i < files_.size(); ++i) {
        const SkippedRows rows = files_[i]->left_out();
        if (all.count == 0 && rows.count > 0) {
            all.example = tr_in("file", "{}, {}", options_.files[i], rows.example);
        }
        all.count += rows.count;
    }
    return all;
}

std::int64_t ImportRows::days_to_yesterday() {
    TimeS last = 0;
    for (std::size_t i = 0; i < files_.size(); ++i) {
        in_file(options_.files[i], [&] {
            for (ReadRow row; files_[i]->next(row);) {
                const auto* const source = std::get_if<SourceRow>(&row);
                last = std::max(last, source == nullptr ? 0 : source->end);
            }
        });
    }
    return shift_to_yesterday(last, now_ms() / 1'000, setup_.methodology->utc_offset_minutes);
}

void ImportRows::shift_days(const fs::path& folder) {
    const fs::path kept = folder / "import.json";
    std::int64_t& shift = setup_.rules.shift_days;
    if (options_.shift_days) {
        shift = *options_.shift_days;
    } else if (const auto before = try_read_file(kept, 4'096)) {
        const auto value = parse_json(*before);
        shift = value ? static_cast<std::int64_t>(number_of(*value, "shift_days")) : 0;
    } else {
        shift = days_to_yesterday();
    }
    tool_.log_info(tr("DEMO: all times move by {} days", shift));
}

void ImportRows::save_shift(const fs::path& folder) const {
    const std::int64_t shift = setup_.rules.shift_days;
    if (options_.demo && shift >= 0) {  // a negative shift comes only from --shift-days
        JsonWriter out;
        out.open_object().member("shift_days", static_cast<std::uint64_t>(shift));
        write_file(folder / "import.json", out.close_object().text() + "\n");
    }
}

RejectedRow late_row(const ledger::Methodology& methodology) {
    return {
        0,
        "period_too_old",
        tr("{} accepts reports within {} days", methodology.ref, methodology.report_within_days)
    };
}

std::optional<RejectedRow> reject_behind_horizon(
    const ImportRules& rules, const ImportedRecord& made
) {
    const Day new_year = day_from_civil({.year = made.year + 1, .month = 1, .day = 1});
    const int zone = rules.methodology->utc_offset_minutes;
    const bool has_whole_year = rules.methodology->by_interval || made.corrects;
    const TimeS compared =
        start_of_day(has_whole_year ? new_year : local_day(made.record.start, zone), zone);
    if (rules.horizon == 0 || compared > rules.horizon / ms_per_s + 2 * day_s) {
        return std::nullopt;
    }
    return RejectedRow{
        made.row.line,
        "period_too_old",
        tr("the ledger has pruned the history of that time, and can no longer check it for "
           "duplicates")
    };
}

CliError all_rows_are_late(const ledger::Methodology& methodology, TimeS newest) {
    return file_is_too_old(methodology, local_day(newest, methodology.utc_offset_minutes));
}

std::optional<Day> newest_day_before(const TableProfile& seen, Day limit) {
    std::vector<std::size_t> column_indexes;
    for (std::size_t i = 0; i < seen.columns.size(); ++i) {
        const ColumnProfile& column = seen.columns[i];
        if (column.is_time() || column.is_date() || column.is_unix_time()) {
            column_indexes.push_back(i);
        }
    }
    Day newest = 0;
    const table::RowsPtr rows = seen.table.rows();
    for (table::Row row; !column_indexes.empty() && rows->next(row);) {
        for (const std::size_t column_index : column_indexes) {
            if (column_index >= row.cells.size()) {
                continue;
            }
            const std::string_view cell = row.cells[column_index];
            auto time = table::parse_time_cell(cell);
            if (!time && seen.columns[column_index].is_date()) {
                time = table::parse_time_cell(fmt::format("{} 00:00", cell));
            }
            newest = std::max(newest, time ? latest_day_of(*time) : 0);
            if (newest >= limit) {
                return std::nullopt;
            }
        }
    }
    return newest > 0 ? std::optional(newest) : std::nullopt;
}

void warn_if_late(
    const CliContext& tool, const TableProfile& seen, const ledger::Methodology& methodology
) {
    const Day today = local_day(ledger_now_ms() / 1'000, methodology.utc_offset_minutes);
    if (const auto newest = newest_day_before(seen, today - methodology.report_within_days)) {
        tool.log_info(file_is_too_old(methodology, *newest).translatable());
    }
}

}  // namespace tanji::tools
