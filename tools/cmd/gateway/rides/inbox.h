// The inbox folder. A file is read once it has stopped changing, oldest first, with the importer's
// table readers, and is deleted after its rides are stored. A crash in between only repeats the
// reading. A file that cannot be read moves to the subfolder `unreadable` for a week, and an
// unfinished upload is deleted after a week without change. Alarms name causes and line numbers,
// and never quote a cell.

#pragma once

#include "tools/cmd/gateway/ride_data/ride_rules.h"

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <utility>

namespace tanji::gateway {

// REQUIRES: one thread at a time. Losing this object's state only delays a file.
class RideInbox {
public:
    explicit RideInbox(Gateway& gateway) : gateway_(gateway), setup_(gateway.state<RideSetup>()) {}

    void read_files();
    void delete_old_files() const;

private:
    using Version = std::pair<std::filesystem::file_time_type, std::uintmax_t>;  // and its size
    struct Watched {
        Version version;
        TimeS since = 0;
        bool is_read = false;  // but it could not be removed
    };

    static Version version_of(const std::filesystem::path& file);
    bool is_upload(const std::filesystem::path& file) const;
    void delete_abandoned_uploads() const;
    // False if the gateway is stopping.
    bool read_file(const std::filesystem::path& file, Watched& watched, const RideRulesPtr& rules);

    Gateway& gateway_;
    RideSetup& setup_;
    std::map<std::string, Watched> watched_;
    std::string lacking_file_;  // it missed an event key
    RideRulesPtr lacking_;      // in these rules
};

}  // namespace tanji::gateway
