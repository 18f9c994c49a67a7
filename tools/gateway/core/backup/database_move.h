// Moves a stopped gateway's database from SQLite to PostgreSQL. Tables and indexes come from the
// file's own catalogue, so the move needs no node, and also takes a backup of an older release.
// Marks and write counters move too, so the gateway detects a loss only if the file had one.
//
// A gateway can start on at most one of the two databases: one transaction loads PostgreSQL, and
// the file is fenced before that commits. After a crash at any step, the same call completes it.
// No erasure reaches the file afterwards, so the move's last step empties it.

#pragma once

#include "tools/gateway/core/database.h"

namespace tanji::gateway {

using MoveProgress = std::function<void(const Message&)>;

// Throws Failure or DatabaseError. REQUIRES: `source` has not connected yet.
void move_database(Database& source, const std::string& url, const MoveProgress& report);

// That last step alone. Does nothing unless `target` is the result of this file's move.
void empty_moved_file(const std::string& path, Database& target);

}  // namespace tanji::gateway
