#include "tools/cmd/tanji/activities/row_list.h"

#include "ledger/base/text.h"
#include "ledger/base/time.h"
#include "tools/lib/base/files.h"

#include <array>
#include <fstream>
#include <optional>
#include <ranges>

namespace tanji::tools {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view list_name = "rows.csv";
constexpr std::string_view continued_name = "corrects";  // names the folder with the list
constexpr std::string_view list_heading =
    "line,batch,record,leaf,tag,account,start,end,inputs,file\n";
constexpr std::size_t cells_before_file = 9;  // the name of the file can contain commas

// Which folder has the list of a batch: a line for each, `batch folder`.
fs::path folders_file() {
    return state_folder() / "imports";
}

std::string utc_text(TimeS time) {
    return date_time_text(time, 0, Precision::seconds, 'T') + 'Z';
}

std::string in_quotes(std::string_view text) {
    std::string quoted = csv_quoted(text);
    std::ranges::replace(quoted, '\n', ' ');
    return quoted;
}

std::string strip_quotes(std::string_view quoted) {
    std::string text;
    for (std::size_t i = 1; i + 1 < quoted.size(); ++i) {
        text += quoted[i];
        i += quoted[i] == '"' ? 1U : 0U;
    }
    return text;
}

std::optional<ListedRow> row_of(std::string_view line) {
    std::array<std::string_view, cells_before_file> cells;
    for (std::string_view& cell : cells) {
        const std::size_t comma = line.find(',');
        if (comma == std::string_view::npos) {
            return std::nullopt;
        }
        cell = line.substr(0, comma);
        line.remove_prefix(comma + 1);
    }
    const auto number = [&](std::size_t i) { return parse_amount(cells[i]).value_or(0); };
    const auto batch = CommandId::from_hex(cells[1]);
    const auto tag = Tag::from_hex(cells[4]);
    if (!batch || !tag) {
        return std::nullopt;
    }
    return ListedRow{
        .file = strip_quotes(line),
        .line = static_cast<std::uint64_t>(number(0)),
        .batch = *batch,
        .record = static_cast<std::uint32_t>(number(2)),
        .leaf = static_cast<std::uint64_t>(number(3)),
        .tag = *tag,
        .account = std::string(cells[5]),
        .content = fmt::format("{},{},{}", cells[6], cells[7], cells[8]),
    };
}

// A run that was killed while it wrote can leave half a line. Its batch is listed again.
void remove_half_line(const fs::path& path) {
    std::ifstream file(path, std::ios::binary | std::ios::ate);
    std::streamoff end = file ? static_cast<std::streamoff>(file.tellg()) : 0;
    const std::streamoff size = end;
    for (char last = '\0'; end > 0; --end) {
        file.seekg(end - 1);
        if (!file.get(last) || last == '\n') {
            break;
        }
    }
    if (end < size) {
        std::error_code error;
        fs::resize_file(path, static_cast<std::uintmax_t>(end), error);
    }
}

void append(const fs::path& path, std::string_view text) {
    std::ofstream file(path, std::ios::binary | std::ios::app);
    file << text;
    if (!file.flush()) {
        fail("cannot write {}", path.string());
    }
}

}  // namespace

std::string content_of(const ledger::Record& record) {
    std::string text = fmt::format("{},{},", utc_text(record.start), utc_text(record.end));
    for (std::size_t i = 0; i < record.inputs.size(); ++i) {
        text += fmt::format("{}{}", i == 0 ? "" : " ", record.inputs[i]);
    }
    for (const std::uint16_t key : record.keys) {
        text += fmt::format(" {}", key);
    }
    return text;
}

std::string amounts_in(std::string_view content) {
    return std::string(content.substr(content.rfind(',') + 1));
}

std::string line_of(const ListedRow& row) {
    return fmt::format(
        "{},{},{},{},{},{},{},{}\n",
        row.line,
        row.batch.hex(),
        row.record,
        row.leaf,
        row.tag.hex(),
        row.account,
        row.content,
        in_quotes(row.file)
    );
}

void append_lines(const fs::path& folder, std::string_view lines) {
    const fs::path path = folder / list_name;
    std::error_code error;
    remove_half_line(path);
    std::string text(fs::file_size(path, error) > 0 && !error ? "" : list_heading);
    append(path, text.append(lines));
}

void append_rows(
    const fs::path& folder, const CommandId& batch, const std::vector<ListedRow>& rows
) {
    if (rows.empty()) {
        return;
    }
    std::string text;
    for (const ListedRow& row : rows) {
        text += line_of(row);
    }
    append_lines(folder, text);
    make_folder(state_folder());
    append(folders_file(), fmt::format("{} {}\n", batch.hex(), fs::absolute(folder).string()));
}

std::uint64_t read_intact_rows(
    const fs::path& folder, const std::function<void(const ListedRow&)>& take
) {
    std::ifstream list(folder / list_name);
    std::string line;
    std::getline(list, line);
    for (std::uint64_t number = 2; std::getline(list, line) && !list.eof(); ++number) {
        const auto row = row_of(line);
        if (!row) {
            return number;
        }
        take(*row);
    }
    return 0;
}

void read_row_list(const fs::path& folder, const std::function<void(const ListedRow&)>& take) {
    const fs::path path = folder / list_name;
    if (!std::ifstream(path)) {
        fail("cannot read {}: which file was imported?", path.string());
    }
    if (const std::uint64_t damaged = read_intact_rows(folder, take)) {
        fail("{}, line {}: expected a row that an import has written", path.string(), damaged);
    }
}

void drop_rows_if(const fs::path& folder, const std::function<bool(const ListedRow&)>& is_dropped) {
    std::string kept(list_heading);
    read_row_list(folder, [&](const ListedRow& row) {
        if (!is_dropped(row)) {
            kept += line_of(row);
        }
    });
    write_file(folder / list_name, kept);
}

void drop_rows(
    const fs::path& folder, const std::map<CommandId, std::set<std::uint32_t>>& records
) {
    drop_rows_if(folder, [&](const ListedRow& row) {
        const auto dropped = records.find(row.batch);
        return dropped != records.end() && dropped->second.contains(row.record);
    });
}

void continue_list(const fs::path& list, const fs::path& folder) {
    write_file(folder / continued_name, fs::absolute(list).string() + '\n');
}

fs::path list_folder_of(const std::string& imported) {
    std::error_code error;
    const fs::path folder = fs::is_directory(imported, error) ? imported : imported + ".tanji";
    std::ifstream continued(folder / continued_name);
    std::string list;
    return std::getline(continued, list) && !list.empty() ? fs::path(list) : folder;
}

std::vector<fs::path> folders_of_batch(const std::string& batch) {
    std::vector<fs::path> folders;
    std::ifstream lines(folders_file());
    for (std::string line; std::getline(lines, line);) {
        if (line.starts_with(batch + ' ')) {
            folders.emplace_back(line.substr(batch.size() + 1));
        }
    }
    return folders;
}

std::map<std::uint32_t, ListedRow> rows_of_batch(const std::string& batch) {
    std::map<std::uint32_t, ListedRow> found;
    // A list that was moved or changed only means that no row can be shown.
    for (const fs::path& folder : std::views::reverse(folders_of_batch(batch))) {
        read_intact_rows(folder, [&](const ListedRow& row) {
            if (row.batch.hex() == batch) {
                found.emplace(row.record, row);
            }
        });
    }
    return found;
}

std::string location_text(const ListedRow& row) {
    return fmt::format("{}, line {}", row.file, row.line);
}

}  // namespace tanji::tools
