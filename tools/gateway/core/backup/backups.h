// Makes a gateway's backups, and notices their absence. A copy gets its name only when it is
// complete, checked and on disk. It carries the mark `backup.copy`, by which a gateway that starts
// on it detects the restore. It has no settings, keys or secrets. Making one needs neither a node
// nor Gateway::start(), so it also works on the schema of an older release.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

inline constexpr TimeS backup_patience_s = TimeS{26} * 3'600;  // a daily backup may take two hours

// Fails if the file exists.
void back_up_to_file(Gateway& gateway, const std::string& file);
// Names the copy by its time, and returns its path. After a success it deletes the folder's older
// copies, except the previous one, the last of each of the past seven days, and for 28 days the
// last before a restore. It deletes none if the clock is over a day from the time that the gateway
// last stored. It does nothing if the database is a restored copy on which no gateway has run, and
// the folder has a newer one, which the old data would displace.
std::optional<std::string> back_up_to_folder(Gateway& gateway, const std::filesystem::path& folder);

// Scheduled copies take at most a twentieth of the time, as long as one completes every day.
struct BackupPace {
    TimeS interval_s = 0;            // between the starts of two copies
    std::int64_t hours_at_risk = 0;  // the age of a copy when the next is complete
    Message advice;
};
// By the duration of the last copy into a folder. Nothing if it allows one every hour, or the
// settings have `backup.external`.
std::optional<BackupPace> backup_pace(Gateway& gateway);
// Whether the folder's newest copy began within that time.
bool has_copy_within(Database& db, const std::filesystem::path& folder, TimeS interval_s);
// Asks for PostgreSQL's own backups from 50 GB on, unless the settings have `backup.external`.
Message backup_size_flaw(Gateway& gateway);

struct BackupGap {
    std::string cause;  // never, old or same_disk
    TimeS since = 0;
    Message advice;
};
// Nothing if another disk has a recent copy, the database is in its first day, or the settings have
// `backup.external`.
std::optional<BackupGap> backup_gap(Gateway& gateway);

// Reports a gap as a daily alarm, and with unchecked secrets in GET /v1/gateway.
Part backups_part();

}  // namespace tanji::gateway
