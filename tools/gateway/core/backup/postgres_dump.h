// Copies a gateway's PostgreSQL database into a script for psql, which restores all or nothing.
// The owner of an empty database can load it, with any psql and on any supported server.
//
// The script has the tables that the gateway's role can write and name without a schema, with their
// rows, constraints and indexes, as of one snapshot. It has nothing that depends on other objects,
// such as owners, privileges, triggers or extensions. pg_dump cannot promise that: it refuses a
// newer server, and writes settings and commands that older servers and clients refuse.

#pragma once

#include "tools/lib/postgres/postgres.h"

#include <string>

namespace tanji::gateway {

// The script runs `sql` before it commits. Throws Failure.
void dump_postgres(tools::Postgres& server, const std::string& file, const std::string& sql);

}  // namespace tanji::gateway
