#include "tools/cmd/gateway/rides/inbox.h"

#include "ledger/base/crypto.h"
#include "tools/cmd/gateway/links/links.h"
#include "tools/cmd/gateway/rides/intake.h"
#include "tools/lib/base/files.h"
#include "tools/lib/rides/mapped_rows.h"
#include "tools/lib/rides/record_maker.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <fstream>
#include <sstream>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <unistd.h>

namespace tanji::gateway {
namespace {

constexpr std::string_view aside_folder = "unreadable";
constexpr TimeS aside_s = 7 * tools::day_s;

// As uploads, downloads and office programs name their unfinished files.
bool is_unfinished_name(std::string_view name) {
    constexpr std::array endings{".part", ".partial", ".filepart", ".crdownload", ".tmp", "~"};
    return name.starts_with("~$") ||
           std::ranges::any_of(endings, [&](const char* ending) { return name.ends_with(ending); });
}

// The kernel refuses a read lease while a process of this machine has the file open for writing.
// Only the file's owner may ask; for other files the quiet time has to do.
bool has_writer(const std::filesystem::path& file) {
    const int descriptor = ::open(file.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (descriptor < 0) {
        return false;
    }
    ::fcntl(descriptor, F_SETSIG, SIGURG);  // a broken lease would send SIGIO, which kills
    const bool is_open = ::fcntl(descriptor, F_SETLEASE, F_RDLCK) != 0 && errno == EAGAIN;
    ::close(descriptor);
    return is_open;
}

// YYYYMMDD, or YYYYMMDDhhmmss.
bool is_date_stamp(std::string_view digits) {
    return (digits.size() == 8 || digits.size() == 14) && digits.starts_with("20") &&
           digits.substr(4, 2) <= "12" && digits.substr(6, 2) <= "31";
}

// Quoted and escaped. More than four digits in a row could be a card.
std::string shown_file_name(const std::filesystem::path& file) {
    std::string name = file.filename().string();
    for (std::size_t at = 0, size = 0; at < name.size(); at += size + 1) {
        size = std::min(name.find_first_not_of("0123456789", at), name.size()) - at;
        if (size > 4 && !is_date_stamp(name.substr(at, size))) {
            name.replace(at, size, size, '*');
        }
    }
    return fmt::format("{:?}", name);
}

struct InboxBytes {
    std::string digest;
    bool ends_line = false;
};

InboxBytes scan_inbox_file(const std::filesystem::path& file) {
    std::ifstream in(file, std::ios::binary);
    std::string block(1UZ << 16U, '\0');
    Sha256 hash;
    char last = '\n';
    while (in.read(block.data(), std::ssize(block)).gcount() > 0) {
        const std::string_view part(block.data(), static_cast<std::size_t>(in.gcount()));
        hash.update(part);
        last = part.back();
    }
    return {hash.finish().hex(), last == '\n' || last == '\r' || last == '\0'};  // UTF-16
}

// Many programs write no final newline, so only a change of habit suggests a cut.
bool seems_cut_off(Gateway& gateway, const std::filesystem::path& file, bool ends_line) {
    constexpr std::string_view mark = "rides.ends_line";
    const std::string ending = lowercase(file.extension().string());
    if (ending != ".csv" && ending != ".tsv" && ending != ".txt") {
        return false;
    }
    const bool did_before = gateway.marked(mark) == "yes";
    gateway.mark(mark, ends_line ? "yes" : "no");
    return did_before && !ends_line;
}

// The rows of a file that should have been rides.
class RowFaults {
public:
    // False for what every file has: single tickets, lone gate rows, trips that went nowhere,
    // and faulty gate rows of unlinked cards.
    bool add(const tools::RejectedRow& row) {
        constexpr std::array<std::string_view, 5> usual{
            "placeholder", "entry_missing", "exit_missing", "same_station", "too_short"
        };
        if (std::ranges::count(usual, row.reason) > 0) {
            return false;
        }
        if (row.is_unlinked) {
            ++unlinked_;
            return false;
        }
        ++count_;
        ++reasons_.try_emplace(row.reason, row.line, 0).first->second.second;
        return true;
    }

    std::uint64_t count() const { return count_; }
    // Once a ride is lost, the unlinked cards help to tell whether the whole file is at fault.
    bool are_most_of(std::uint64_t rows) const {
        return count_ > 0 && 2 * (count_ + unlinked_) > rows;
    }
    Message text() const {
        Message all = tr("{} rows gave no ride", count_);
        for (const auto& [reason, rows] : reasons_) {
            all += tr("; {} × {}, first in line {}", rows.second, reason, rows.first);
        }
        return all;
    }

private:
    std::uint64_t count_ = 0;
    std::uint64_t unlinked_ = 0;
    std::map<std::string, std::pair<std::uint64_t, std::uint64_t>> reasons_;  // line and count
};

// Only of linked cards. A used entry stays, because the file with its exit may be read again.
class StoredEntries final : public tools::OpenEntries {
public:
    explicit StoredEntries(Gateway& gateway) : gateway_(gateway) {}

    bool is_linked(const std::string& card) override {
        constexpr std::string_view sql = "SELECT id FROM links WHERE card = $1 AND ended IS NULL";
        return gateway_.db().one(sql, {card_digest(gateway_, card)}).has_value();
    }

    void keep(const std::string& card, const Entry& entry) override {
        const auto link = gateway_.db().one(
            "SELECT id FROM links WHERE card = $1 AND ended IS NULL AND since <= $2",
            {card_digest(gateway_, card), entry.time}
        );
        if (link) {
            gateway_.db().run(
                "INSERT INTO gate_entries VALUES ($1, $2, $3, $4) ON CONFLICT (link, entered)"
                " DO UPDATE SET station = excluded.station, read_at = excluded.read_at",
                {link->text("id"), entry.time, to_hex(entry.station), now()}
            );
        }
    }

    std::optional<Entry> last_before(const std::string& card, TimeS time) override {
        const auto row = gateway_.db().one(
            "SELECT entered, station FROM links JOIN gate_entries ON link = id WHERE card = $1"
            " AND ended IS NULL AND entered < $2 ORDER BY entered DESC LIMIT 1",
            {card_digest(gateway_, card), time}
        );
        if (!row) {
            return std::nullopt;
        }
        return Entry{
            .time = row->integer("entered"), .station = from_hex(row->text("station")).value_or("")
        };
    }

private:
    Gateway& gateway_;
};

}  // namespace

RideInbox::Version RideInbox::version_of(const std::filesystem::path& file) {
    std::error_code error;
    return {std::filesystem::last_write_time(file, error), std::filesystem::file_size(file, error)};
}

void RideInbox::read_files() {
    const std::filesystem::path& folder = setup_.settings.inbox;
    std::map<std::string, Watched> present;
    std::vector<std::pair<Version, std::string>> ready;
    for (const auto& entry : std::filesystem::directory_iterator(folder)) {
        const std::string name = entry.path().filename().string();
        if (std::error_code error;
            !entry.is_regular_file(error) || name.starts_with('.') || is_unfinished_name(name)) {
            continue;
        }
        const Version version = version_of(entry.path());
        const auto known = watched_.find(name);
        const bool is_same = known != watched_.end() && known->second.version == version;
        const Watched& watched = present[name] = is_same ? known->second : Watched{version, now()};
        if (!watched.is_read && now() - watched.since >= setup_.settings.inbox_quiet_s &&
            !has_writer(entry.path())) {
            ready.emplace_back(version, name);
        }
    }
    watched_ = std::move(present);
    std::ranges::sort(ready, {}, [](const auto& file) {
        return std::pair(file.first.first, file.second);
    });
    for (const auto& [version, name] : ready) {
        const RideRulesPtr rules = setup_.rules(gateway_);
        // Later files wait too, because they may correct this one.
        if (lacking_ && lacking_->import.event_keys == rules->import.event_keys &&
            day_of(lacking_->loaded_at) == today() && name == lacking_file_) {
            return;
        }
        try {
            if (!read_file(folder / name, watched_[name], rules)) {
                return;
            }
        } catch (const Problem& problem) {
            if (problem.code != "event_key_missing") {
                throw;
            }
            lacking_ = rules;
            lacking_file_ = name;
            return;
        }
    }
}

bool RideInbox::read_file(
    const std::filesystem::path& file, Watched& watched, const RideRulesPtr& rules
) {
    RowFaults faults;
    std::uint64_t rows = 0;
    std::int64_t rejected_rows = 0;
    std::int64_t skipped_rows = 0;
    Message cause;
    auto ignored = tools::IgnoredStatus::none;
    const InboxBytes bytes = scan_inbox_file(file);
    // With another map or other settings, the same bytes are other rides.
    const std::string digest = gateway_.mac(
        {"ride file",
         bytes.digest,
         sha256(rules->map_text).hex(),
         rules->import.region,
         setup_.settings.quality}
    );
    const bool is_repeated =
        gateway_.db().one("SELECT read_at FROM ride_files WHERE digest = $1", {digest}).has_value();
    const auto from = is_repeated ? RideIntake::From::repeated_file : RideIntake::From::file;
    RideIntake intake(gateway_, rules, from, [&](auto, auto, const auto* why) {
        if (why != nullptr) {
            faults.add(*why);
        }
    });
    // Only the readers are redacted, not the intake's alarms.
    const auto redacted = [&](const auto& work) {
        const RedactedValues redaction(rules->map_text);
        return work();
    };
    StoredEntries entries(gateway_);
    try {
        const auto reader = redacted([&] {
            return tools::read_mapped(file.string(), rules->map, {.cancellations = true}, &entries);
        });
        if (!reader) {
            throw table::ReadError(reader.error());
        }
        ignored = (*reader)->ignored_status();
        if (ignored == tools::IgnoredStatus::cancellations) {
            throw table::ReadError(tr(
                "its status column marks rows as cancelled or refunded, but the map ignores that "
                "column: name it under `only` or `except`"
            ));
        }
        tools::RegionGrids grids(rules->import);
        for (tools::ReadRow row; redacted([&] { return (*reader)->next(row); }); ++rows) {
            grids.settle(row);
            if (const auto* const rejected = std::get_if<tools::RejectedRow>(&row)) {
                ++(faults.add(*rejected) ? rejected_rows : skipped_rows);
            } else {
                intake.add(std::get<tools::SourceRow>(std::exchange(row, {})));
            }
            if (gateway_.is_stopping()) {
                return false;
            }
        }
    } catch (const table::ReadError& error) {
        cause = rules->table_fault().value_or(error.message);  // the reader's is redacted
    }
    intake.finish();
    if (version_of(file) != watched.version) {
        return true;  // its writer had only paused; it is read again
    }
    const std::string name = shown_file_name(file);
    const std::string subject = fmt::format("{} {}", file.string(), watched.since);
    const bool is_unreadable = !cause.empty() || faults.are_most_of(rows);
    gateway_.db().transaction([&] {
        gateway_.count(is_unreadable ? "ride_files_unreadable" : "ride_files");
        gateway_.count("rides_invalid", rejected_rows);
        gateway_.count("ride_rows_skipped", skipped_rows);
        if (is_unreadable) {
            gateway_.alarm(
                "file_unreadable",
                subject,
                tr("{} is in the inbox's folder unreadable for a week: {}. `tanji import "
                   "--dry-run` shows the values",
                   name,
                   cause.empty() ? faults.text() : cause)
            );
            return;
        }
        gateway_.db().run(
            "INSERT INTO ride_files VALUES ($1, $2) ON CONFLICT DO NOTHING", {digest, now()}
        );
        const auto alarm_if = [&](bool is_raised, std::string_view kind, const Message& text) {
            if (is_raised) {
                gateway_.alarm(kind, subject, with_subject(name, text));
            }
        };
        alarm_if(faults.count() > 0, "rows_invalid", faults.text());
        alarm_if(
            ignored == tools::IgnoredStatus::several_values,
            "status_ignored",
            tr("its status column has several values, and all rows were taken: name those that "
               "count under `only` in the map")
        );
        alarm_if(
            is_repeated && rows > 0,
            "file_repeated",
            tr("it was read before, so it changed no known ride")
        );
        alarm_if(
            seems_cut_off(gateway_, file, bytes.ends_line),
            "file_cut_off",
            tr("unlike the previous file, it has no final newline. If it was cut off, deliver "
               "it again")
        );
    });
    watched.is_read = true;
    std::error_code error;
    if (is_unreadable) {
        const std::filesystem::path aside = file.parent_path() / aside_folder;
        if (std::filesystem::create_directory(aside, error)) {
            // Without the inbox's setgid bit, which the systemd unit forbids setting.
            const auto mode = std::filesystem::status(file.parent_path(), error).permissions();
            std::filesystem::permissions(aside, mode & std::filesystem::perms::all, error);
        }
        const std::string prefix = fmt::format("{}-{}-", now(), random_id().substr(0, 4));
        std::filesystem::rename(file, aside / (prefix + file.filename().string()), error);
    } else {
        std::filesystem::remove(file, error);
    }
    if (error) {
        gateway_.alarm(
            "file_stays", name, tr("cannot remove {} from the inbox: {}", name, error.message())
        );
    }
    return true;
}

// Other hidden files, such as the .profile in an uploader's home, are not the gateway's to delete.
bool RideInbox::is_upload(const std::filesystem::path& file) const {
    constexpr std::array formats{".csv", ".tsv", ".txt", ".json", ".xls"};
    const std::string name = file.filename().string();
    if (!name.starts_with('.') || is_unfinished_name(name)) {
        return is_unfinished_name(name);
    }
    const auto is_in_name = [&](const char* format) { return lowercase(name).contains(format); };
    return std::ranges::any_of(formats, is_in_name) ||
           tools::read_mapped(file.string(), setup_.rules(gateway_)->map, {});
}

// The uploader chooses a file's time, so a mark has the time at which each version was first seen.
void RideInbox::delete_abandoned_uploads() const {
    constexpr std::string_view mark = "rides.uploads";
    std::map<std::string, TimeS> seen;
    std::istringstream lines(gateway_.marked(mark).value_or(""));
    for (std::pair<std::string, TimeS> line; lines >> line.first >> line.second;) {
        seen.insert(line);
    }
    std::string waiting;
    for (const auto& entry : std::filesystem::directory_iterator(setup_.settings.inbox)) {
        const std::filesystem::path& file = entry.path();
        std::error_code error;
        if (!entry.is_regular_file(error) || !is_upload(file)) {
            continue;
        }
        const auto [time, size] = version_of(file);
        const std::string version = fmt::format("{} {}", time.time_since_epoch().count(), size);
        const std::string key = gateway_.mac({"upload", file.filename().string(), version});
        const TimeS since = std::min(seen.try_emplace(key, now()).first->second, now());
        const std::string name = shown_file_name(file);
        if (now() - since >= aside_s && std::filesystem::remove(file, error)) {
            gateway_.alarm(
                "file_abandoned",
                key,
                tr("the unfinished upload {} did not change for a week, and was deleted unread",
                   name)
            );
            continue;
        }
        waiting += fmt::format("{} {}\n", key, since);
        if (error) {
            gateway_.alarm(
                "file_stays", name, tr("cannot remove {} from the inbox: {}", name, error.message())
            );
        }
    }
    gateway_.mark(mark, waiting);
}

void RideInbox::delete_old_files() const {
    gateway_.db().run("DELETE FROM gate_entries WHERE read_at <= $1", {now() - aside_s});
    const std::filesystem::path folder = setup_.settings.inbox / aside_folder;
    for (const std::string& name : tools::file_names(folder)) {
        if (parse_amount(name.substr(0, name.find('-'))).value_or(now()) + aside_s <= now()) {
            std::filesystem::remove(folder / name);
        }
    }
    delete_abandoned_uploads();
}

}  // namespace tanji::gateway
