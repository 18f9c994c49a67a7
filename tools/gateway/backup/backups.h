// Makes a gateway's backups, and notices their absence. A copy gets its name only when it is
// complete, checked and on disk. It carries the mark `backup.copy`, by which a gateway that starts
// on it detects the restore. It has no settings, keys or secrets. Making one needs neither a node
// nor Gateway::start(), so it also works on the schema of an older release.

#pragma once

#include "tools/gateway/core/gateway.h"

namespace tanji::gateway {

// Fails if the file exists.
void back_up_to_file(Gateway& gateway, const std::string& file);
// Names the copy by its time, and returns its path. After a success it deletes the folder's older
// copies, except the previous one, the last of each of the past seven days, and for 28 days the
// last before a restore. It deletes none if the clock is over a day from the time that the gateway
// last stored.
std::string back_up_to_folder(Gateway& gateway, const std::filesystem::path& folder);

struct BackupGap {
    std::string cause;  // never, old or same_disk
    TimeS since = 0;
    Message advice;
};
// Nothing if another disk has a recent copy, the database is in its first day, or the settings have
// `backup.external`.
std::optional<BackupGap> backup_gap(Gateway& gateway);

// Reports a gap as a daily alarm, and in GET /v1/gateway.
Part backups_part();

}  // namespace tanji::gateway
