#include "tools/cmd/gateway/rides/inbox.h"

#include "tools/cmd/gateway/rides/file_delivery.h"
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

bool ends_with_line(const std::filesystem::path& file) {
    std::ifstream in(file, std::ios::binary);
    char last = '\n';
    in.seekg(-1, std::ios::end).get(last);
    return last == '\n' || last == '\r' || last == '\0';  // UTF-16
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
    const FileResult result = deliver_file(
        gateway_,
        rules,
        {.path = file.string(),
         .name = file.filename().string(),
         .is_complete = [&] { return version_of(file) == watched.version; }}
    );
    if (result.fate == FileResult::Fate::unfinished || version_of(file) != watched.version) {
        return !gateway_.is_stopping();
    }
    const std::string name = shown_file_name(file.filename());
    const std::string subject = fmt::format("{} {}", file.string(), watched.since);
    const bool is_unreadable = result.fate == FileResult::Fate::unreadable;
    gateway_.db().transaction([&] {
        gateway_.count(is_unreadable ? "ride_files_unreadable" : "ride_files");
        if (is_unreadable) {
            gateway_.alarm(
                "file_unreadable",
                subject,
                tr("{} is in the inbox's folder unreadable for a week: {}. `tanji import "
                   "--dry-run` shows the values",
                   name,
                   result.cause)
            );
        } else if (seems_cut_off(gateway_, file, ends_with_line(file))) {
            gateway_.alarm(
                "file_cut_off",
                subject,
                with_subject(
                    name,
                    tr("unlike the previous file, it has no final newline. If it was cut off, "
                       "deliver it again")
                )
            );
        }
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
        const std::string name = shown_file_name(file.filename());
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
    const std::filesystem::path folder = setup_.settings.inbox / aside_folder;
    for (const std::string& name : tools::file_names(folder)) {
        if (parse_amount(name.substr(0, name.find('-'))).value_or(now()) + aside_s <= now()) {
            std::filesystem::remove(folder / name);
        }
    }
    delete_abandoned_uploads();
}

}  // namespace tanji::gateway
