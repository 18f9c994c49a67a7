#include "tools/lib/table/trial.h"

#include "tools/lib/table/limited_run.h"
#include "tools/lib/table/system_failure.h"

#include <algorithm>
#include <map>
#include <mutex>

#include <sys/stat.h>

namespace tanji::table {
namespace {

// A workbook keeps its texts in memory, up to a gigabyte, and twice while they are moved. A table
// shrinks at most 300 times, and is read at far more than 15 MB a second.
RunLimits limits_for(std::int64_t bytes) {
    return {
        .megabytes = std::min<std::int64_t>(500 + (8 * bytes / 1'000'000), 2'500),
        .cpu_ms = 5'000 + (bytes / 50),
    };
}

RunEnd trial_of(const std::string& path, const struct stat& file) {
    constexpr std::size_t remembered_max = 10'000;
    static std::mutex mutex;
    static std::map<std::string, RunEnd> known;
    const std::string version = fmt::format(
        "{} {} {} {}.{}",
        file.st_dev,
        file.st_ino,
        file.st_size,
        file.st_ctim.tv_sec,
        file.st_ctim.tv_nsec
    );
    if (const std::scoped_lock lock(mutex); known.contains(version)) {
        return known.at(version);
    }
    const RunEnd end = run_limited(path, limits_for(file.st_size), [] {
        read_all_rows(std::string(limited_run_file));
    });
    const std::scoped_lock lock(mutex);
    if (known.size() == remembered_max) {
        known.clear();
    }
    if (end != RunEnd::interrupted && end != RunEnd::stalled) {
        known.emplace(version, end);
    }
    return end;
}

}  // namespace

Input open_after_trial(const std::string& path) {
    Input input = Input::open(path);
    struct stat file{};
    // Such a file is on trial now, or was unpacked from one that has passed.
    if (input.path() == path && path.starts_with("/proc/self/fd/")) {
        return input;
    }
    switch (::stat(input.path().c_str(), &file) == 0 ? trial_of(input.path(), file)
                                                     : RunEnd::stalled) {
        case RunEnd::finished:
        case RunEnd::interrupted:  // the caller meets the same failure, and names it
            break;
        case RunEnd::stalled:
            system_failure("the system could not run the process that reads the file");
        case RunEnd::over_memory:
            read_error(
                "reading it takes more than {} MB of memory, the limit for its size; export it "
                "again, as .csv",
                limits_for(file.st_size).megabytes
            );
        case RunEnd::over_time:
            read_error(
                "reading it takes more than {} s of CPU time, the limit for its size; export it "
                "again, as .csv",
                limits_for(file.st_size).cpu_ms / 1'000
            );
        case RunEnd::crashed:
            read_error("the process that read it crashed or was killed; export it again, as .csv");
    }
    return input;
}

}  // namespace tanji::table
