#include "tools/cmd/tanji/import/queued_records.h"

#include "ledger/base/json.h"
#include "tools/cmd/tanji/import/batch_plan.h"
#include "tools/lib/base/files.h"
#include "tools/lib/base/format.h"
#include "tools/lib/client/remote.h"

#include <algorithm>
#include <map>
#include <set>

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

namespace tanji::tools {

namespace fs = std::filesystem;

namespace {

// So many days before the last one, people should hear that time runs out.
constexpr std::int64_t days_to_warn = 5;

std::string iso_text(Day day) {
    return to_text(civil_from_day(day));
}

Message last_day_text(const QueuedGroup& group) {
    const std::string date = iso_text(group.last_day);
    return group.days_left < 0               ? tr("{} (over)", date)
           : group.days_left == 0            ? tr("{} (today)", date)
           : group.days_left <= days_to_warn ? tr("{} (in {} days)", date, group.days_left)
                                             : Message(date);
}

constexpr std::string_view records_file = "records";
constexpr std::size_t list_bytes_max = 16UZ * 1024 * 1024 * 1024;

RecordQueue read_list(const fs::path& file) {
    RecordQueue list;
    if (!decode(read_file(file, list_bytes_max), list) || list.version != 1) {
        fail("{} is damaged, or a later release has written it", file.string());
    }
    return list;
}

void write_queue(JsonWriter& out, const std::vector<QueuedGroup>& groups) {
    out.open_array();
    for (const QueuedGroup& group : groups) {
        out.open_object().member("methodology", group.methodology).member("region", group.region);
        out.member("from", iso_text(group.first)).member("to", iso_text(group.last));
        out.member("records", group.records).member("people", std::uint64_t{group.people});
        out.member("needed", group.min).member("last_day", iso_text(group.last_day));
        out.name("programme");
        (group.programme.empty() ? out.null() : out.string(group.programme)).close_object();
    }
    out.close_array();
}

RecordQueue queue_header(const ImportSetup& setup) {
    const ledger::Methodology& methodology = *setup.methodology;
    RecordQueue about;
    about.provider = setup.header.provider;
    about.scheme = setup.header.scheme;
    about.methodology = methodology.ref;
    about.kind = methodology.kind;
    about.rank = setup.header.rank;
    about.programme = setup.header.programme.value_or("");
    about.utc_offset_minutes = methodology.utc_offset_minutes;
    about.report_within_days = static_cast<std::uint64_t>(methodology.report_within_days);
    about.min = setup.genesis->k_anonymity;
    return about;
}

}  // namespace

std::vector<QueuedGroup> queued_groups(const RecordQueue& list, TimeS now) {
    const Day today = local_day(now, list.utc_offset_minutes);
    const ReportingDeadline deadline{
        .today = today,
        .report_within_days = static_cast<std::int64_t>(list.report_within_days),
    };
    struct Found {
        QueuedGroup group;
        std::set<UserId> people;
    };
    std::map<std::pair<std::string, int>, Found> found;
    for (const QueuedRecord& waiting : list.records) {
        const auto record = ledger::read_wire_record(waiting.record);
        if (!record) {
            fail("{} is damaged, or a later release has written it", list.methodology);
        }
        const Day day = local_day(record->start, list.utc_offset_minutes);
        auto& [group, people] = found[{record->region, civil_from_day(day).year}];
        group.first = group.records == 0 ? day : std::min(group.first, day);
        group.last = std::max(group.last, day);
        ++group.records;
        if (waiting.micrograms > 0) {
            people.insert(record->account);
        }
    }
    std::vector<QueuedGroup> groups;
    for (auto& [place, each] : found) {
        QueuedGroup& group = groups.emplace_back(std::move(each.group));
        group.methodology = list.methodology;
        group.programme = list.programme;
        group.region = place.first;
        group.people = each.people.size();
        group.min = list.min;
        group.last_day = deadline.last_day(group.first);
        group.days_left = group.last_day - today;
    }
    std::ranges::sort(groups, {}, [](const QueuedGroup& group) {
        return std::pair(group.last_day, group.region);
    });
    return groups;
}

void show_queue(const CliContext& tool, const ImportOptions& options) {
    std::vector<QueuedGroup> groups;
    for (const RecordQueue& list : load_queues(waiting_folder(options))) {
        std::ranges::move(queued_groups(list, ledger_now_ms() / 1'000), std::back_inserter(groups));
    }
    if (tool.json) {
        JsonWriter out;
        write_queue(out, groups);
        tool.print(out.text());
        return;
    }
    if (groups.empty()) {
        tool.log_info(tr("no records are waiting"));
        return;
    }
    std::vector<std::vector<std::string>> table{look_up_row(
        {"METHODOLOGY", "REGION", "DAYS", "RECORDS", "PEOPLE", "LAST DAY", "PROGRAMME"},
        "",
        tool.language
    )};
    for (const QueuedGroup& group : groups) {
        table.push_back(
            {group.methodology,
             group.region,
             group.first == group.last
                 ? iso_text(group.first)
                 : fmt::format("{} – {}", iso_text(group.first), iso_text(group.last)),
             with_separators(group.records),
             fmt::format("{} / {}", group.people, group.min),
             tool.text(last_day_text(group)),
             group.programme.empty() ? "-" : group.programme}
        );
    }
    tool.out << to_table(table);
}

fs::path waiting_folder(const ImportOptions& options) {
    return options.waiting_folder.empty() ? state_folder() / "waiting"
                                          : fs::path(options.waiting_folder);
}

QueueFolder::QueueFolder(const fs::path& waiting, const ImportSetup& setup)
    : about_(queue_header(setup)) {
    folder_ = waiting / setup.facts->ledger.hex().substr(0, 16) / about_.provider /
              fmt::format(
                  "{}+{}+{}+{}", about_.scheme, about_.methodology, about_.rank, about_.programme
              );
    make_folder(folder_);
    std::error_code error;
    for (fs::path each = folder_; each != waiting; each = each.parent_path()) {
        fs::permissions(each, fs::perms::owner_all, error);
    }
    lock_ = open((folder_ / "lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (lock_ < 0) {
        fail("cannot write {}", (folder_ / "lock").string());
    }
    if (flock(lock_, LOCK_EX | LOCK_NB) != 0) {
        close(lock_);
        fail("another import of {} is running: wait until it has ended", about_.methodology);
    }
}

QueueFolder::~QueueFolder() {
    close(lock_);
}

std::vector<QueuedRecord> QueueFolder::read() const {
    std::error_code error;
    const fs::path file = folder_ / records_file;
    return fs::exists(file, error) ? read_list(file).records : std::vector<QueuedRecord>();
}

void QueueFolder::write(std::vector<QueuedRecord> records) {
    const fs::path file = folder_ / records_file;
    std::error_code error;
    if (records.empty()) {
        fs::remove(file, error);
        return;
    }
    RecordQueue list = about_;
    list.records = std::move(records);
    write_file(file, encode(list), true);
}

std::vector<RecordQueue> load_queues(const fs::path& waiting) {
    std::vector<fs::path> files;
    std::error_code error;
    for (const auto& entry : fs::recursive_directory_iterator(waiting, error)) {
        if (entry.path().filename() == records_file) {
            files.push_back(entry.path());
        }
    }
    std::ranges::sort(files);
    std::vector<RecordQueue> lists;
    std::ranges::transform(files, std::back_inserter(lists), read_list);
    return lists;
}

}  // namespace tanji::tools
