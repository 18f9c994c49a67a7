// The inbox folder. A file is read once it has stopped changing, oldest first, for each scene that
// wants it, and is deleted after all have stored its rides. A crash in between only repeats the
// reading. A file that cannot be read, or gives unusually little, moves to the subfolder
// `unreadable` for a week, and is read again when a map changes. An unfinished upload is deleted
// after a week without change. Whatever stays unread for a day is an alarm. Alarms name causes and
// line numbers, and never quote a cell. After a failure of the machine, the file waits, and
// keeps its rank among later ones. So it does while some of its rows lack their event key. A broken
// map stops only the files of its scene.

#pragma once

#include "tools/gateway/core/recovery.h"
#include "tools/gateway/provider/intake/inbox_listing.h"

#include <deque>
#include <map>
#include <string>
#include <vector>

namespace tanji::gateway {

// Notes when each waiting file was written, as a restore is detected. Staff have repeated nothing
// yet, so one that was written after the last lost entry is newer than all of them.
void note_files_of_outage(Gateway& gateway, const LostPeriod& lost);

// REQUIRES: one thread at a time. Losing this object's state only delays a file, or hides that
// a checksum came late.
class RideInbox {
public:
    explicit RideInbox(Gateway& gateway) : gateway_(gateway), setup_(gateway.state<RideSetup>()) {}

    void read_files();
    // Deletes what has expired, and reports what stays unread. read_files() also does so at times.
    void sweep();

private:
    struct Watched {
        std::vector<FileVersion> versions;  // of the file and its evidence
        TimeS since = 0;
        bool is_early = false;              // its evidence came first, and disagrees
        bool is_read = false;               // but it could not be removed
        std::set<std::string> scenes = {};  // that take it, once it was opened
        RideRulesPtr lacking = {};          // they lack the event key of some of its rows
    };
    struct Reading;

    std::vector<InboxEntry> list() const;
    bool has_rides(const InboxEntry& entry) const;
    std::vector<InboxEntry> find_ready();
    void read_ready(std::vector<InboxEntry> ready);
    void deliver(const InboxEntry& entry, Reading& reading);
    bool waits_for_scene(const InboxEntry& entry);
    bool waits_for_key(const InboxEntry& entry, const RideRules& rules);
    bool waits_for_unloaded(const InboxEntry& entry, Reading& reading);
    void finish(const InboxEntry& entry, const Reading& reading);
    void report_if_late(const InboxEntry& entry);
    void postpone(const InboxEntry& entry, const Message& cause);
    void report_staying(const InboxEntry& entry, const std::error_code& error);

    Gateway& gateway_;
    RideSetup& setup_;
    std::map<std::filesystem::path, Watched> watched_;
    std::map<std::filesystem::path, int> evidence_uses_;  // by files that are not yet read
    std::map<std::string, std::string> changed_maps_;  // by scene; stored once kept files are read
    std::map<std::string, Message> stopped_;           // the scenes whose files wait, and why
    std::deque<std::string> unchecked_;  // the latest files that were read without a checksum
    TimeS swept_at_ = 0;
    TimeS failed_at_ = 0;  // a file had to wait
};

}  // namespace tanji::gateway
