// Copies and examines a database as a whole, while gateways use it. These functions have their own
// connections, and neither create nor change the database. They throw Failure.

#pragma once

#include "tools/gateway/core/database.h"
#include "tools/lib/postgres/postgres.h"

#include <filesystem>
#include <functional>
#include <string>

namespace tanji::gateway {

inline constexpr tools::Postgres::Options whole_database_options{
    .application_name = "tanji-gateway", .connect_timeout_s = "10", .tcp_user_timeout_ms = "30000"
};

// Writes a consistent copy, on which `sql` has run. That of SQLite is a database that has passed
// check_pages(), with a digest of its rows. That of PostgreSQL is a script for psql, which restores
// all or nothing, and nothing if a row has changed.
void copy_database(Database& db, const std::string& file, const std::string& sql);

// Reads all tables, and fails if a page is damaged. With SQLite, it also fails if an index differs
// from its table, or if a value has changed in a copy on which no gateway has run. Other faults are
// left to Gateway::start().
void check_pages(Database& db);
// The same for SQLite, if it is a restored backup or small enough to take about a second.
// REQUIRES: before anything writes to the database.
void check_pages_before_use(Database& db);
// Checks the pages and indexes of SQLite, of any size. Also fails once `is_stopping`.
void check_pages_in_use(Database& db, const std::function<bool()>& is_stopping);

// Why a crash or failover of PostgreSQL would lose acknowledged writes, or nothing.
Message durability_flaw(Database& db);

// A copy needs about as much.
std::uintmax_t database_bytes(Database& db);
// Whether the folder would be lost with the database. PostgreSQL hides where its files are, so one
// that is reached by a socket, by loopback or from its own address is taken to be on the disk of
// `settings_folder`.
bool shares_disk(
    Database& db, const std::filesystem::path& folder, const std::filesystem::path& settings_folder
);

}  // namespace tanji::gateway
