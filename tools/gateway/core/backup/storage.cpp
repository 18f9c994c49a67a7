#include "tools/gateway/core/backup/storage.h"

#include "ledger/base/crypto.h"
#include "ledger/base/text.h"
#include "tools/gateway/core/backup/postgres_dump.h"
#include "tools/lib/base/durability.h"
#include "tools/lib/base/failure.h"
#include "tools/lib/postgres/postgres.h"

#include <functional>
#include <span>

#include <sqlite3.h>

namespace tanji::gateway {
namespace {

[[noreturn]] void fail_as_damaged(const std::string& detail) {
    tools::fail(
        tools::Cause::unavailable,
        tr("the database is damaged, so restore an earlier backup: {}", detail)
    );
}

using TakeValue = std::function<void(std::string_view)>;

// Passes on each value that the statements select.
void scan_file(
    const std::string& file,
    const std::string& sql,
    TakeValue take,
    std::function<bool()> is_stopping = {}
) {
    constexpr int steps_between_stops = 10'000;
    sqlite3* opened = nullptr;
    int status = sqlite3_open_v2(file.c_str(), &opened, SQLITE_OPEN_READWRITE, nullptr);
    const std::unique_ptr<sqlite3, int (*)(sqlite3*)> closes(opened, sqlite3_close);
    const auto take_row = [](void* to, int count, char** values, char**) {
        for (const char* value : std::span(values, static_cast<std::size_t>(count))) {
            (*static_cast<TakeValue*>(to))(value == nullptr ? "" : value);
        }
        return 0;
    };
    const auto ask_to_stop = [](void* asked) {
        const auto& stops = *static_cast<std::function<bool()>*>(asked);
        return stops && stops() ? 1 : 0;
    };
    if (status == SQLITE_OK) {
        sqlite3_busy_timeout(opened, 30'000);
        sqlite3_progress_handler(opened, steps_between_stops, ask_to_stop, &is_stopping);
        status = sqlite3_exec(opened, sql.c_str(), take_row, &take, nullptr);
    }
    const std::string error = file + ": " + sqlite3_errmsg(opened);
    if (status == SQLITE_CORRUPT || status == SQLITE_NOTADB) {
        fail_as_damaged(error);
    }
    if (status != SQLITE_OK) {
        tools::fail(tools::Cause::unavailable, Message(error));
    }
}

// Returns the last value that the statements select, if any.
std::string run_on_file(const std::string& file, const std::string& sql) {
    std::string selected;
    scan_file(file, sql, [&](std::string_view value) { selected = value; });
    return selected;
}

// Selects the statements that read all values. A backup or a move sets marks in its source.
constexpr std::string_view reading_all_values = R"(
SELECT 'SELECT sql FROM sqlite_master;' || group_concat(printf('SELECT %s FROM "%w" NOT INDEXED %s',
    (SELECT group_concat(printf('quote("%w")', name)) FROM pragma_table_info(tables.name)), name,
    CASE name WHEN 'marks' THEN 'WHERE name NOT GLOB ''backup.*'' AND name <> ''move.id''' END), ';')
FROM sqlite_master AS tables WHERE type = 'table')";

// The digest of a copy holds until a gateway upgrades its tables or has started on it. Either
// changes this name of its mark.
constexpr std::string_view digest_mark_name = R"('backup.digest.'
    || (SELECT value FROM marks WHERE name = 'backup.copy') || '.'
    || (SELECT schema_version FROM pragma_schema_version))";

std::string digest_of_values(const std::string& file) {
    Sha256 digest;
    const std::string statements = run_on_file(file, std::string(reading_all_values));
    scan_file(file, statements, [&](std::string_view value) { digest.update(value).update(","); });
    return digest.finish().hex();
}

// Empty also if the file has no marks. `name` is an expression.
std::string mark_in_file(const std::string& file, std::string_view name) {
    return run_on_file(file, "SELECT name FROM sqlite_master WHERE name = 'marks'").empty()
               ? std::string()
               : run_on_file(file, fmt::format("SELECT value FROM marks WHERE name = {}", name));
}

void check_integrity(const std::string& file, const std::function<bool()>& is_stopping = {}) {
    std::string found;
    const auto keep = [&](std::string_view value) { found = value; };
    scan_file(file, "PRAGMA cache_size=-65536; PRAGMA integrity_check(1)", keep, is_stopping);
    if (found != "ok") {
        fail_as_damaged(file + ": " + found.substr(found.rfind('\n') + 1));
    }
}

void check_sqlite_file(const std::string& file) {
    check_integrity(file);
    const std::string written = mark_in_file(file, digest_mark_name);
    // The second look is for another process that has started on the copy meanwhile.
    if (!written.empty() && written != digest_of_values(file) &&
        written == mark_in_file(file, digest_mark_name)) {
        fail_as_damaged(file + ": a value has changed since the backup");
    }
}

std::string ask_postgres(Database& db, const std::string& sql) {
    return tools::Postgres(db.address(), whole_database_options).run(sql).at(0).at(0);
}

void read_postgres_tables(Database& db) try {
    tools::Postgres server(db.address(), whole_database_options);
    server.override_settings(tools::Postgres::Scope::session);
    for (const auto& table : server.run(
             "SELECT quote_ident(tablename) FROM pg_tables WHERE schemaname = current_schema()"
             " AND pg_has_role(tableowner, 'USAGE')"
         )) {
        server.run(fmt::format("SELECT count(whole.*) FROM {} AS whole", table.at(0)));
    }
} catch (const tools::Failure& error) {
    if (error.code.starts_with("XX") || error.code.starts_with("58")) {  // corruption, I/O errors
        fail_as_damaged(error.message);
    }
}

}  // namespace

void copy_database(Database& db, const std::string& file, const std::string& sql) {
    if (db.is_postgresql()) {
        tools::Postgres server(db.address(), whole_database_options);
        server.override_settings(tools::Postgres::Scope::session);
        dump_postgres(server, file, sql);
        return;
    }
    db.copy_to(file);
    run_on_file(file, "PRAGMA journal_mode=OFF;" + sql);
    run_on_file(
        file,
        fmt::format(
            "PRAGMA journal_mode=OFF; DELETE FROM marks WHERE name GLOB 'backup.digest.*';"
            " INSERT INTO marks (name, value) VALUES ({}, '{}')",
            digest_mark_name,
            digest_of_values(file)
        )
    );
    check_sqlite_file(file);
}

void check_pages(Database& db) {
    if (db.is_postgresql()) {
        read_postgres_tables(db);
    } else if (std::filesystem::exists(db.address())) {
        check_sqlite_file(db.address());
    }
}

void check_pages_before_use(Database& db) {
    constexpr std::uintmax_t quick_check_bytes = 64UZ * 1024 * 1024;
    if (db.is_postgresql() || !std::filesystem::is_regular_file(db.address())) {
        return;
    }
    if (database_bytes(db) <= quick_check_bytes ||
        !mark_in_file(db.address(), "'backup.copy'").empty()) {
        check_sqlite_file(db.address());
    }
}

void check_pages_in_use(Database& db, const std::function<bool()>& is_stopping) {
    if (!db.is_postgresql()) {
        check_integrity(db.address(), is_stopping);
    }
}

// Without pg_monitor, a role sees that standbys exist, but not their sync_state.
Message durability_flaw(Database& db) {
    if (!db.is_postgresql()) {
        return {};
    }
    const std::string commit = ask_postgres(db, "SHOW synchronous_commit");
    if (commit == "off") {
        return tr("PostgreSQL has synchronous_commit = off, so a crash loses its last writes");
    }
    const bool waits =
        commit != "local" && !ask_postgres(db, "SHOW synchronous_standby_names").empty();
    const std::string has_standby = ask_postgres(
        db,
        "SELECT EXISTS (SELECT FROM pg_stat_replication)"
        " OR EXISTS (SELECT FROM pg_replication_slots WHERE slot_type = 'physical')"
    );
    if (has_standby == "t" && !waits) {
        return tr(
            "PostgreSQL's standby is asynchronous, so a failover loses the last writes: set "
            "synchronous_commit = on and synchronous_standby_names = 'ANY 1 (standby1, standby2)'. "
            "Use "
            "two standbys, because all writes wait while none answers"
        );
    }
    return {};
}

std::uintmax_t database_bytes(Database& db) {
    if (!db.is_postgresql()) {
        return std::filesystem::file_size(db.address());
    }
    return parse_int<std::uintmax_t>(ask_postgres(db, "SELECT pg_database_size(current_database())")
    )
        .value();
}

bool shares_disk(
    Database& db, const std::filesystem::path& folder, const std::filesystem::path& settings_folder
) {
    if (!db.is_postgresql()) {
        return tools::are_on_one_disk(folder, db.address());
    }
    const std::string is_local =
        "SELECT inet_server_addr() IS NOT DISTINCT FROM inet_client_addr()"
        " OR inet_server_addr() << '127.0.0.0/8'";
    return tools::are_on_one_disk(folder, settings_folder) && ask_postgres(db, is_local) == "t";
}

}  // namespace tanji::gateway
