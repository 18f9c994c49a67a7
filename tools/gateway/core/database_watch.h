// Detects that the database went back: it has the mark of a backup's copy, or a write counter fell.
// It checks at the start, before a new connection to PostgreSQL is used, and every few seconds. A
// running gateway keeps the counters in a file beside its settings, which subcommands only read.

#pragma once

#include "tools/gateway/core/gateway.h"

#include <filesystem>

namespace tanji::gateway {

// The database's owner. An empty database lacks it.
inline const Mark<std::string> member_mark{"member"};
// When this copy was made. Only a backup has it, until a gateway runs on it.
inline const Mark<TimeS> restored_copy_mark{"backup.copy"};
// The trigger in an SQLite file whose rows have moved to PostgreSQL.
inline constexpr std::string_view move_fence = "moved_to_postgresql";

// Throws Failure if the database has that trigger.
void refuse_moved_database(Database& db);

// REQUIRES: before the parts are added.
void add_database_watch(Gateway& gateway, const std::filesystem::path& settings_file);
// Lets the start create a new database, although the gateway has run before.
void accept_empty_database(Gateway& gateway);
// Reads the file. Throws Failure if the gateway has run before, and its database is missing or
// empty. REQUIRES: before anything creates the database.
void load_write_counters(Gateway& gateway);
// REQUIRES: all schemas are current.
void start_database_watch(Gateway& gateway);
// Calls database_went_back() if it has.
void detect_restore(Gateway& gateway);
// Writes the file if a counter has changed. A failure is an alarm. REQUIRES: one thread calls it.
void save_write_counters(Gateway& gateway);

// The file beside the counters that exists while this instance has `database_failing` raised. The
// database cannot remember that, and a restarted gateway must still report the end.
std::filesystem::path database_alarm_file(Gateway& gateway);

}  // namespace tanji::gateway
