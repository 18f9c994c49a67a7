#include "tools/gateway/core/backup/database_move.h"

#include "tools/gateway/core/backup/storage.h"
#include "tools/gateway/core/database_watch.h"
#include "tools/lib/postgres/postgres.h"

#include <sqlite3.h>

namespace tanji::gateway {
namespace {

constexpr std::int64_t rows_between_reports = 100'000;

// An SQLite database that no other process can have open meanwhile.
class LockedSqlite {
public:
    explicit LockedSqlite(std::string file) : file_(std::move(file)) {
        sqlite3* opened = nullptr;
        const int status = sqlite3_open_v2(file_.c_str(), &opened, SQLITE_OPEN_READWRITE, nullptr);
        db_.reset(opened);
        check(status);
        run("PRAGMA locking_mode=EXCLUSIVE; PRAGMA synchronous=FULL; BEGIN EXCLUSIVE; COMMIT");
    }

    void run(const std::string& script) {
        check(sqlite3_exec(db_.get(), script.c_str(), nullptr, nullptr, nullptr));
    }

    void for_each(const std::string& query, const std::function<void(sqlite3_stmt*)>& take) {
        sqlite3_stmt* row = nullptr;
        check(sqlite3_prepare_v2(db_.get(), query.c_str(), -1, &row, nullptr));
        const std::unique_ptr<sqlite3_stmt, int (*)(sqlite3_stmt*)> ends(row, sqlite3_finalize);
        while (sqlite3_step(row) == SQLITE_ROW) {
            take(row);
        }
        check(sqlite3_reset(row));
    }

    // Empty if the query selects nothing.
    std::string value(const std::string& query) {
        std::string found;
        for_each(query, [&](sqlite3_stmt* row) { found = bytes(row, 0); });
        return found;
    }

    static std::string bytes(sqlite3_stmt* row, int column) {
        const auto* const first = static_cast<const char*>(sqlite3_column_blob(row, column));
        return {first, first + sqlite3_column_bytes(row, column)};
    }

    bool has(std::string_view name) {
        return !value(fmt::format("SELECT 1 FROM sqlite_master WHERE name = '{}'", name)).empty();
    }

private:
    void check(int status) const {
        if (status == SQLITE_BUSY) {
            tools::fail("{} is in use: stop the gateway and its backups first", file_);
        }
        if (status != SQLITE_OK) {
            throw DatabaseError(fmt::format("{}: {}", file_, sqlite3_errmsg(db_.get())));
        }
    }

    std::string file_;
    std::unique_ptr<sqlite3, int (*)(sqlite3*)> db_{nullptr, sqlite3_close};
};

// SQLite allows any value in any column, and a binary COPY would take eight letters for a number.
std::optional<Bytes> field_for_copy(sqlite3_stmt* row, int column) {
    const int type = sqlite3_column_type(row, column);
    if (type == SQLITE_NULL) {
        return std::nullopt;
    }
    const bool is_number = sqlite3_stricmp(sqlite3_column_decltype(row, column), "BIGINT") == 0;
    if (is_number != (type == SQLITE_INTEGER) || type == SQLITE_FLOAT) {
        tools::fail("the column {} has a value of another type", sqlite3_column_name(row, column));
    }
    if (!is_number) {
        return LockedSqlite::bytes(row, column);
    }
    Bytes number;
    append_u64(number, static_cast<std::uint64_t>(sqlite3_column_int64(row, column)));
    return number;
}

void copy_table_rows(
    LockedSqlite& file,
    tools::Postgres& server,
    const std::string& table,
    const MoveProgress& report
) {
    const std::string total = file.value("SELECT count(*) FROM " + table);
    std::int64_t copied = 0;
    server.begin_copy(table);
    file.for_each("SELECT * FROM " + table, [&](sqlite3_stmt* row) {
        tools::Postgres::Values fields(static_cast<std::size_t>(sqlite3_column_count(row)));
        for (int column = 0; auto& field : fields) {
            field = field_for_copy(row, column++);
        }
        server.copy_nullable_row(fields);
        if (++copied % rows_between_reports == 0) {
            report(tr("  {} of {} rows", copied, total));
        }
    });
    server.end_copy();
    server.run("ANALYZE " + table);
}

// The order of creation puts a table after those that it refers to, and before its indexes.
void copy_catalogue(LockedSqlite& file, tools::Postgres& server, const MoveProgress& report) {
    const std::string objects =
        " FROM sqlite_master WHERE type IN ('table', 'index') AND name NOT GLOB 'sqlite_*'";
    const std::string total = file.value("SELECT count(*)" + objects);
    int step = 0;
    file.for_each("SELECT name, type, sql" + objects + " ORDER BY rowid", [&](sqlite3_stmt* row) {
        const std::string name = LockedSqlite::bytes(row, 0);
        report(Message(fmt::format("[{}/{}] {}", ++step, total, name)));
        if (name != "schema_steps") {  // Database::check() has created it
            server.run(postgres_schema(LockedSqlite::bytes(row, 2)));
        }
        if (LockedSqlite::bytes(row, 1) == "table") {
            copy_table_rows(file, server, name, report);
        }
    });
}

// The ID tells a move's result from any other database, such as that of a rehearsal.
bool has_moved_to(LockedSqlite& file, Database& target) {
    return file.has(move_fence) && Mark<std::string>("move.id").read(target) ==
                                       file.value("SELECT value FROM marks WHERE name = 'move.id'");
}

// Keeps only the fence and the move's ID. VACUUM cuts the freed pages off, so overwriting them
// first would only fill the disk with a log as large as the file.
void empty_file(LockedSqlite& file) {
    std::string script = "PRAGMA secure_delete=OFF; BEGIN;";
    file.for_each(
        "SELECT name FROM sqlite_master WHERE type = 'table' AND name <> 'marks'"
        " AND name NOT GLOB 'sqlite_*'",
        [&](sqlite3_stmt* row) { script += "DROP TABLE " + LockedSqlite::bytes(row, 0) + ";"; }
    );
    file.run(script + "DELETE FROM marks WHERE name <> 'move.id'; COMMIT; VACUUM");
    file.run("PRAGMA wal_checkpoint(TRUNCATE)");
}

}  // namespace

void empty_moved_file(const std::string& path, Database& target) {
    if (target.is_postgresql() && std::filesystem::exists(path)) {
        if (LockedSqlite file(path); has_moved_to(file, target)) {
            empty_file(file);
        }
    }
}

void move_database(Database& source, const std::string& url, const MoveProgress& report) {
    Database target(url);
    if (source.is_postgresql() || !target.is_postgresql()) {
        tools::fail("the setting `database` must name the SQLite file, and --to a postgresql:// URL"
        );
    }
    report(tr("checking {}", source.address()));
    check_pages(source);
    LockedSqlite file(source.address());
    if (!file.has(move_fence)) {
        file.run(fmt::format(
            "REPLACE INTO marks (name, value) VALUES ('move.id', '{}')", to_hex(random_bytes(16))
        ));
    }
    target.check();
    tools::Postgres server(url, whole_database_options);
    server.override_settings(tools::Postgres::Scope::session);
    // The server may still be committing for a move that was killed.
    server.run("BEGIN; SET LOCAL statement_timeout = 0; LOCK TABLE schema_steps IN EXCLUSIVE MODE");
    if (!target.has_table("marks")) {
        if (!file.has("schema_steps")) {
            tools::fail(
                "{} is empty, because it has moved to another database. To move again, restore a "
                "backup",
                source.address()
            );
        }
        copy_catalogue(file, server, report);
        // Every release inserts that mark when it starts, so the fence stops older ones too.
        file.run(fmt::format(
            "CREATE TRIGGER IF NOT EXISTS {} BEFORE INSERT ON marks WHEN new.name = '{}'"
            " BEGIN SELECT RAISE(ABORT, 'this database has moved to PostgreSQL'); END",
            move_fence,
            member_mark.name()
        ));
    } else if (!has_moved_to(file, target)) {
        tools::fail("a gateway has already used the database of --to: create an empty one");
    }
    // The file may go only once the server has this commit on its disk.
    server.run(
        "SELECT set_config('synchronous_commit', 'local', true)"
        " WHERE current_setting('synchronous_commit') = 'off'"
    );
    server.run("COMMIT");
    empty_file(file);
}

}  // namespace tanji::gateway
