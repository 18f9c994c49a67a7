#include "node/telemetry/access_log.h"

#include "ledger/base/json.h"
#include "node/base/file.h"
#include "node/telemetry/log_files.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <mutex>
#include <system_error>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <fmt/compile.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

namespace tanji::node {
namespace {

namespace fs = std::filesystem;

constexpr mode_t file_mode = 0600;

Day day_of(TimeMs time) {
    return local_day(time / 1000, 0);
}

std::string line_of(const AccessEntry& entry) {
    const auto us = std::llround(entry.ms * 1'000);  // formatting a double is slow
    JsonWriter out;
    const auto text = [&](std::string_view key, std::string_view value) {
        if (!value.empty() && is_plain_text(value)) {
            out.member(key, value);
        }
    };
    out.open_object().member("ts", static_cast<std::uint64_t>(entry.time));
    text("request", entry.request_id);
    text("route", entry.route);
    text("method", entry.method);
    out.member("status", static_cast<std::uint64_t>(entry.status))
        .member("in", entry.bytes_in)
        .member("out", entry.bytes_out)
        .name("ms")
        .raw(fmt::format(FMT_COMPILE("{}.{:03}"), us / 1'000, us % 1'000));
    text("address", entry.address);
    text("caller", entry.caller);
    text("member", entry.member);
    text("token_by", entry.token_by);
    text(entry.is_account ? "account" : "object", entry.object);
    text("purpose", entry.purpose);
    return out.close_object().take() + "\n";
}

// The text of a field with its escapes, as a view into the line. Empty if there is none.
std::string_view field_in(std::string_view line, std::string_view name) {
    const std::string start = fmt::format(R"("{}":")", name);
    const std::size_t at = line.find(start);
    line.remove_prefix(at == std::string_view::npos ? line.size() : at + start.size());
    std::size_t end = 0;
    while (end < line.size() && line[end] != '"') {
        end += line[end] == '\\' ? 2U : 1U;
    }
    return line.substr(0, end);
}

// What was read. Stored lines may also have it, or only have it, as `command`, which comes first
// and so survives in more torn lines.
std::string_view object_in(std::string_view line) {
    for (const std::string_view name : {"command", "account"}) {
        if (const std::string_view value = field_in(line, name); !value.empty()) {
            return value;
        }
    }
    return field_in(line, "object");
}

constexpr std::string_view entry_start = R"({"ts":)";

// Masks the entry that `line` views in `text`, and returns whether it did. Its length stays.
bool mask_person(std::string& text, std::string_view line, const AccessLog::IsErased& is_erased) {
    AccessEntry entry;
    const std::size_t time_at = std::min(line.size(), entry_start.size());
    std::from_chars(line.data() + time_at, line.data() + line.size(), entry.time);
    entry.caller = field_in(line, "caller");
    entry.member = field_in(line, "member");
    entry.object = object_in(line);
    if (!is_erased(entry)) {
        return false;
    }
    // Stored lines may repeat the purpose as `code`.
    std::vector<std::string_view> names = {"command", "account", "object", "code", "purpose"};
    if (entry.member.empty()) {  // the person's own read grant
        names.insert(names.end(), {"caller", "address", "request"});
    }
    for (const std::string_view name : names) {
        const std::string_view value = field_in(line, name);
        std::fill_n(text.begin() + (value.data() - text.data()), value.size(), '*');
    }
    return true;
}

// Masks the entries in whole lines, and returns whether it masked any.
bool mask_people(std::string& lines, const AccessLog::IsErased& is_erased) {
    bool is_masked = false;
    for (std::string_view left = lines; !left.empty();) {  // an entry may follow a torn one
        const std::size_t end = std::min(left.find(entry_start, 1), left.find('\n', 1));
        const std::string_view entry = left.substr(0, end);
        is_masked = mask_person(lines, entry, is_erased) || is_masked;
        left.remove_prefix(entry.size());
    }
    return is_masked;
}

// In place, so that lines can be appended meanwhile, and no free space is needed.
Status erase_in_file(
    const std::string& path, const AccessLog::IsErased& is_erased, const AccessLog::Rest& rest
) {
    constexpr off_t bytes_between_rests = 1 << 20;
    std::ifstream lines(path, std::ios::binary);
    const int out = ::open(path.c_str(), O_WRONLY | O_CLOEXEC);
    struct stat before{};
    bool is_good = lines && out >= 0 && ::fstat(out, &before) == 0;
    off_t at = 0;
    for (std::string line; is_good && at < before.st_size && std::getline(lines, line);) {
        const auto size = static_cast<off_t>(line.size());
        const bool is_masked = mask_people(line, is_erased);
        is_good = !is_masked || ::pwrite(out, line.data(), line.size(), at) == size;
        const bool rests = (at + size + 1) / bytes_between_rests > at / bytes_between_rests;
        at = rests && !rest(bytes_between_rests) ? before.st_size : at + size + 1;
    }
    is_good = is_good && !lines.bad() && ::fdatasync(out) == 0;
    const std::string why = std::generic_category().message(errno);
    if (out >= 0) {
        const std::array times = {before.st_atim, before.st_mtim};
        ::futimens(out, times.data());  // for day_of_file()
        ::close(out);
    }
    return is_good ? Status() : refuse(ErrorCode::internal, "cannot change {}: {}", path, why);
}

// Most files do not name the person, so it looks before it writes.
Status erase_in_compressed(
    const std::string& path,
    const std::string& temporary,
    const AccessLog::IsErased& is_erased,
    const AccessLog::Rest& rest
) {
    bool changes = false;
    TRY(read_log_file(path, [&](std::string& lines) {
        const std::string before = lines;
        changes = mask_people(lines, is_erased) && lines != before;
        return !changes && rest(lines.size());
    }));
    const auto mask = [&](std::string& lines) {
        mask_people(lines, is_erased);
        return rest(lines.size());
    };
    return changes ? rewrite_log_file(path, path, temporary, mask) : Status();
}

std::string temporary_of_log(const std::string& file) {
    return file + "-rewriting";  // not matched by <file>.*
}

// The files <file>.YYYY-MM-DD<suffix>.
std::vector<std::string> files_of_days(const std::string& file, std::string_view suffix = {}) {
    const std::string prefix = fs::path(file).filename().string() + ".";
    std::vector<std::string> found;
    std::error_code ignored;
    for (const auto& entry : fs::directory_iterator(folder_of(file), ignored)) {
        const std::string name = entry.path().filename().string();
        const std::string end = name.starts_with(prefix) ? name.substr(prefix.size()) : "";
        if (end.ends_with(suffix) && parse_date(end.substr(0, end.size() - suffix.size()))) {
            found.push_back(fmt::format("{}.{}", file, end));
        }
    }
    return found;
}

// The day of the lines in an existing file, taken from its last change.
Day day_of_file(const std::string& file, Day otherwise) {
    struct stat found{};
    const bool there = ::stat(file.c_str(), &found) == 0 && found.st_size > 0;
    return there ? local_day(found.st_mtim.tv_sec, 0) : otherwise;
}

}  // namespace

struct AccessLog::Inside {
    std::string file;
    std::int64_t keep_days = 0;
    int descriptor = -1;
    Day day = -1;  // day of the lines in the file
    std::mutex mutex;

    ~Inside() { close(); }

    void close() {
        if (descriptor >= 0) {
            ::close(std::exchange(descriptor, -1));
        }
    }

    bool open() {
        close();
        descriptor = ::open(file.c_str(), O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, file_mode);
        return descriptor >= 0;
    }

    std::string name_of_day(Day of) const { return file + "." + to_text(civil_from_day(of)); }

    // Files that cannot be renamed or removed stay. The next day tries again. A day that a
    // wrong clock has ended once keeps its file, and its later lines go into the next day's.
    void begin_day(Day today) {
        std::error_code ignored;
        const std::string name = name_of_day(day);
        if (!exists(name) && !exists(name + std::string(compressed_log_suffix))) {
            fs::rename(file, name, ignored);
        }
        open();
        day = today;
        for (const std::string& rotated : rotated_files()) {
            if (rotated < name_of_day(today - keep_days)) {
                fs::remove(rotated, ignored);
            }
        }
    }

    std::vector<std::string> rotated_files() const {
        std::vector<std::string> found = files_of_days(file);
        std::ranges::move(files_of_days(file, compressed_log_suffix), std::back_inserter(found));
        return found;
    }
};

Result<std::unique_ptr<AccessLog>> AccessLog::open(
    const std::string& file, std::int64_t keep_days
) {
    std::error_code none;
    fs::remove(temporary_of_log(file), none);  // left by a crash; no erasure would reach it
    auto inside = std::make_unique<Inside>();
    inside->file = file;
    inside->keep_days = keep_days;
    inside->day = day_of_file(file, -1);
    if (!inside->open()) {
        const int reason = errno;
        return refuse(
            ErrorCode::internal, "cannot open {}: {}", file, std::generic_category().message(reason)
        );
    }
    return std::unique_ptr<AccessLog>(new AccessLog(std::move(inside)));
}

AccessLog::AccessLog(std::unique_ptr<Inside> inside) : inside_(std::move(inside)) {}
AccessLog::~AccessLog() = default;

Status AccessLog::write(const AccessEntry& entry) {
    const std::string line = line_of(entry);
    const Day today = day_of(entry.time);
    const std::scoped_lock lock(inside_->mutex);
    if (inside_->day < 0) {
        inside_->day = today;
    } else if (today > inside_->day) {
        inside_->begin_day(today);
    }
    const bool is_open = inside_->descriptor >= 0 || inside_->open();  // a rotation may have failed
    // A single write of a whole line to a file opened for appending, so lines never mix.
    const ssize_t written = is_open ? ::write(inside_->descriptor, line.data(), line.size()) : -1;
    if (written != static_cast<ssize_t>(line.size())) {
        const std::string why = errno_message(written < 0 ? errno : ENOSPC);
        return refuse(ErrorCode::internal, "cannot write to {}: {}", inside_->file, why);
    }
    return {};
}

// The current file comes first, because it may be renamed meanwhile.
Status AccessLog::erase(const IsErased& is_erased, const Rest& rest) {
    const std::string temporary = temporary_of_log(inside_->file);
    const auto erase_in = [&](const std::string& path) {
        std::error_code none;  // the setting may name a pipe or /dev/null
        if (!fs::is_regular_file(path, none) || !rest(0)) {
            return Status();
        }
        return path != inside_->file && path.ends_with(compressed_log_suffix)
                   ? erase_in_compressed(path, temporary, is_erased, rest)
                   : erase_in_file(path, is_erased, rest);
    };
    Status done = erase_in(inside_->file);
    for (const std::string& rotated : inside_->rotated_files()) {
        const Status erased = erase_in(rotated);
        done = done ? erased : done;
    }
    return done;
}

Status AccessLog::compress_rotated(const Rest& rest) {
    Status done;
    for (const std::string& plain : files_of_days(inside_->file)) {
        const Status compressed = rewrite_log_file(
            plain,
            plain + std::string(compressed_log_suffix),
            temporary_of_log(inside_->file),
            [&](const std::string& lines) { return rest(lines.size()); }
        );
        done = done ? compressed : done;
    }
    return done;
}

}  // namespace tanji::node
