#include "tools/gateway/core/database.h"

#include "ledger/base/crypto.h"
#include "ledger/base/text.h"
#include "node/permissions/permissions.h"
#include "tools/gateway/core/page_gaps.h"
#include "tools/lib/base/failure.h"
#include "tools/lib/postgres/postgres.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <future>
#include <map>
#include <mutex>
#include <set>
#include <thread>

#include <fcntl.h>
#include <sqlite3.h>
#include <unistd.h>

namespace tanji::gateway {
namespace {

constexpr std::size_t sql_connections_max = 10;
// Two instances and a subcommand then fit into PgBouncer's default pool of 20.
constexpr std::size_t pooled_connections_max = 7;
constexpr int sql_attempts_max = 5;
constexpr int group_commit_max = 64;

struct SqlResult {
    std::vector<Row> rows;
    std::int64_t changed = 0;
};

class SqlConnection {
public:
    SqlConnection() = default;
    virtual ~SqlConnection() = default;
    SqlConnection(const SqlConnection&) = delete;
    SqlConnection& operator=(const SqlConnection&) = delete;

    virtual SqlResult query(std::string_view sql, const SqlValues& values) = 0;
    // Several statements, which are not prepared.
    virtual void script(const std::string& sql) = 0;
    // Whether the pool may hand it out again.
    virtual bool is_usable() { return true; }
    virtual void commit_with(std::string_view sql, const SqlValues& values) {
        query(sql, values);
        query("COMMIT", {});
    }

    const std::string name = to_hex(random_bytes(8));
    bool has_changes = false;  // in its open transaction
    int generation = 0;        // of the pool, when it was opened
};

std::string sql_replaced(std::string_view sql, std::string_view from, std::string_view to) {
    std::string text(sql);
    for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) {
        text.replace(at, from.size(), to);
    }
    return text;
}

class SqliteConnection final : public SqlConnection {
public:
    explicit SqliteConnection(const std::string& file) {
        constexpr int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX;
        // SQLite's memory statistics take a global mutex for each allocation.
        [[maybe_unused]] static const int configured = sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
        sqlite3* opened = nullptr;
        const int status = sqlite3_open_v2(file.c_str(), &opened, flags, nullptr);
        db_.reset(opened);
        check(status);
        zero_gaps_on_write(opened);
        sqlite3_busy_timeout(opened, 30'000);
        script(
            "PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL; PRAGMA secure_delete=ON;"
            "PRAGMA temp_store=MEMORY; PRAGMA journal_size_limit=67108864; PRAGMA cache_size=-16384"
        );
    }

    SqlResult query(std::string_view sql, const SqlValues& values) override {
        const Prepared& prepared = prepare(sql);
        sqlite3_stmt* const statement = prepared.statement.get();
        const Statement resets(statement, sqlite3_reset);
        sqlite3_clear_bindings(statement);
        for (int i = 1; const SqlValue& value : values) {
            const char* const bytes = value.bytes.data();
            const auto size = static_cast<int>(value.bytes.size());
            check(
                value.kind == SqlValue::Kind::integer
                    ? sqlite3_bind_int64(statement, i, value.integer)
                : value.kind == SqlValue::Kind::text
                    ? sqlite3_bind_text(statement, i, bytes, size, nullptr)
                : value.kind == SqlValue::Kind::blob
                    ? sqlite3_bind_blob(statement, i, bytes, size, nullptr)
                    : sqlite3_bind_null(statement, i)
            );
            ++i;
        }
        SqlResult result;
        int status = SQLITE_OK;
        while ((status = sqlite3_step(statement)) == SQLITE_ROW) {
            SqlValues row(prepared.names->size());
            for (int i = 0; SqlValue & value : row) {
                value = column(statement, i++);
            }
            result.rows.emplace_back(prepared.names, std::move(row));
        }
        check(status);
        result.changed = sqlite3_changes64(db_.get());
        return result;
    }

    void script(const std::string& sql) override {
        check(sqlite3_exec(db_.get(), sql.c_str(), nullptr, nullptr, nullptr));
    }

    sqlite3* handle() const { return db_.get(); }

private:
    using Statement = std::unique_ptr<sqlite3_stmt, int (*)(sqlite3_stmt*)>;
    struct Prepared {
        Statement statement;
        Row::Names names;
    };

    void check(int status) const {
        if (status != SQLITE_OK && status != SQLITE_DONE) {
            throw DatabaseError(std::string("SQLite: ") + sqlite3_errmsg(db_.get()));
        }
    }

    const Prepared& prepare(std::string_view sql) {
        if (const auto found = prepared_.find(sql); found != prepared_.end()) {
            return found->second;
        }
        // SQLite would number $2 and $1 in the order of their appearance.
        const std::string numbered = sql_replaced(sql, "$", "?");
        sqlite3_stmt* statement = nullptr;
        check(sqlite3_prepare_v2(db_.get(), numbered.c_str(), -1, &statement, nullptr));
        const auto names = std::make_shared<std::vector<std::string>>();
        for (int i = 0; i < sqlite3_column_count(statement); ++i) {
            names->emplace_back(sqlite3_column_name(statement, i));
        }
        return prepared_.emplace(sql, Prepared{{statement, sqlite3_finalize}, names}).first->second;
    }

    static SqlValue column(sqlite3_stmt* statement, int i) {
        const int type = sqlite3_column_type(statement, i);
        if (type == SQLITE_NULL || type == SQLITE_INTEGER) {
            return type == SQLITE_NULL ? SqlValue() : SqlValue(sqlite3_column_int64(statement, i));
        }
        const auto* const bytes = static_cast<const char*>(sqlite3_column_blob(statement, i));
        return std::string_view(
            bytes, static_cast<std::size_t>(sqlite3_column_bytes(statement, i))
        );
    }

    std::unique_ptr<sqlite3, int (*)(sqlite3*)> db_{nullptr, sqlite3_close};
    std::map<std::string, Prepared, std::less<>> prepared_;
};

constexpr tools::Postgres::Options postgres_options{
    .application_name = "tanji-gateway", .connect_timeout_s = "10", .tcp_user_timeout_ms = "30000"
};

// Once a server has refused to write, the address may lead to another one. So that error retires
// all connections that share `switchovers`, including the one with the locks.
class PostgresConnection final : public SqlConnection {
public:
    PostgresConnection(
        const std::string& url, std::atomic<int>& switchovers, const bool& has_own_session
    ) try
        : switchovers_(switchovers),
          switchovers_before_(switchovers.load()),
          db_(url, postgres_options, has_own_session),
          has_own_session_(has_own_session) {
        db_.override_settings(tools::Postgres::Scope::session);
        // A plan that is cached while a table is still empty would scan it also when it has grown.
        db_.run("SET enable_seqscan = off; SET jit = off");
    } catch (const tools::Failure& error) {
        throw DatabaseError(error.message);
    }

    SqlResult query(std::string_view sql, const SqlValues& values) override try {
        tools::Postgres::Values texts;
        texts.reserve(values.size());
        for (const SqlValue& value : values) {
            texts.push_back(
                value.kind == SqlValue::Kind::null   ? std::optional<std::string>()
                : value.kind == SqlValue::Kind::text ? value.bytes
                : value.kind == SqlValue::Kind::blob ? "\\x" + to_hex(value.bytes)
                                                     : std::to_string(value.integer)
            );
        }
        auto table = db_.run_prepared(sql, texts);
        const auto names = std::make_shared<std::vector<std::string>>(std::move(table.names));
        SqlResult result{.rows = {}, .changed = table.changed};
        for (tools::Postgres::Values& fields : table.rows) {
            SqlValues row(fields.size());
            for (std::size_t i = 0; i < row.size(); ++i) {
                row[i] = fields[i] ? value_of(std::move(*fields[i]), table.types[i]) : SqlValue();
            }
            result.rows.emplace_back(names, std::move(row));
        }
        return result;
    } catch (const tools::Failure& error) {
        fail_with(error);
    }

    void script(const std::string& sql) override try {
        db_.run(sql);
    } catch (const tools::Failure& error) {
        fail_with(error);
    }

    // A script takes no parameters, but it can execute a statement that the session has prepared.
    void commit_with(std::string_view sql, const SqlValues& values) override {
        if (!has_own_session_) {
            SqlConnection::commit_with(sql, values);
            return;
        }
        if (last_statement_.empty()) {
            script(fmt::format("PREPARE last_statement AS {}", sql));
            last_statement_ = sql;
        }
        assert(sql == last_statement_);
        std::string literals;
        for (const SqlValue& value : values) {
            const bool is_text = value.kind == SqlValue::Kind::text;
            assert(!is_text || from_hex(value.bytes));
            literals += literals.empty() ? "" : ", ";
            literals += is_text ? "'" + value.bytes + "'" : std::to_string(value.integer);
        }
        script("EXECUTE last_statement(" + literals + "); COMMIT");
    }

    bool is_usable() override {
        return !has_stale_plans_ && switchovers_ == switchovers_before_ && db_.is_idle();
    }

private:
    [[noreturn]] void fail_with(const tools::Failure& error) {
        const std::string& code = error.code;
        if (code.empty()) {
            throw DatabaseError(error.message, error.cause == tools::Cause::unavailable);
        }
        // 0A000 follows a column that a newer instance has added. Class 40 is a deadlock. The
        // messages of class 22 quote values.
        has_stale_plans_ = has_stale_plans_ || code == "0A000";
        const bool is_read_only = code == "25006";
        switchovers_ += is_read_only ? 1 : 0;
        const bool is_of_pooler = code == "26000" || code == "42P05";
        throw DatabaseError(
            fmt::format(
                "{} ({}){}",
                code.starts_with("22") ? "PostgreSQL: invalid value" : error.message,
                code,
                is_of_pooler ? ": a pooler needs pool_mode = session" : ""
            ),
            has_stale_plans_ || is_read_only || code.starts_with("40")
        );
    }

    static SqlValue value_of(std::string text, unsigned type) {
        constexpr unsigned boolean = 16;
        constexpr unsigned bytea = 17;
        constexpr std::array integers{20U, 21U, 23U, 1700U};  // bigint, smallint, int, numeric
        return std::ranges::contains(integers, type) ? SqlValue(parse_int<std::int64_t>(text))
               : type == boolean                     ? SqlValue(text == "t")
               : type == bytea                       ? SqlValue(from_hex(text.substr(2)))
                                                     : SqlValue(std::move(text));
    }

    std::atomic<int>& switchovers_;
    int switchovers_before_;
    tools::Postgres db_;
    const bool& has_own_session_;
    std::string last_statement_;  // of commit_with(), which always gets the same
    bool has_stale_plans_ = false;
};

thread_local SqlConnection* sql_transaction = nullptr;

void run_in_transaction(SqlConnection& connection, const std::function<void()>& work) {
    sql_transaction = &connection;
    const std::unique_ptr<SqlConnection, void (*)(SqlConnection*)> ends(
        &connection, [](SqlConnection*) { sql_transaction = nullptr; }
    );
    work();
}

// A lock's number is positive, so that it is also an offset in the lock file.
std::int64_t lock_number(std::string_view name) {
    return static_cast<std::int64_t>(read_u64(sha256("tanji-gateway ", name).view()) >> 2U);
}

}  // namespace

struct Database::Pool {
    // SQLite's open transaction, in which each caller but the first has a savepoint.
    struct Group {
        std::promise<void> committed;
        std::shared_future<void> outcome = committed.get_future();
        int size = 0;
    };

    std::unique_ptr<SqlConnection> connect() {
        if (is_postgresql) {
            return std::make_unique<PostgresConnection>(address, switchovers, is_fit);
        }
        return std::make_unique<SqliteConnection>(address);
    }

    // The address may now lead to a server that lacks the last commits.
    std::unique_ptr<SqlConnection> connect_checked() {
        std::unique_ptr<SqlConnection> connection = connect();
        connection->generation = generation;
        if (is_postgresql && on_connect) {
            connection->script("BEGIN");
            run_in_transaction(*connection, on_connect);
            commit(*connection);
        }
        return connection;
    }

    void commit(SqlConnection& connection) const {
        if (std::exchange(connection.has_changes, false) && commit_changes) {
            commit_changes(
                connection.name, std::bind_front(&SqlConnection::commit_with, &connection)
            );
        } else {
            connection.script("COMMIT");
        }
    }

    // Lends a connection to `use`, and another one after a transient error if `may_repeat`.
    void borrow(const bool& may_repeat, const std::function<void(SqlConnection&)>& use) {
        for (int attempt = 1;; ++attempt) {
            std::unique_lock guard(idle_mutex);
            returned.wait(guard, [&] { return !idle.empty(); });
            std::unique_ptr<SqlConnection> connection = std::move(idle.back());
            idle.pop_back();
            guard.unlock();
            const auto give_back = [&](Pool*) {
                guard.lock();
                const auto place =
                    connection ? idle.end() : idle.begin();  // open ones go out first
                idle.insert(place, std::move(connection));
                returned.notify_one();
            };
            const std::unique_ptr<Pool, decltype(give_back)> gives_back(this, give_back);
            try {
                if (!connection || connection->generation != generation ||
                    !connection->is_usable()) {
                    connection.reset();  // frees its place at a pooler
                    connection = connect_checked();
                }
                use(*connection);
                return;
            } catch (const DatabaseError& error) {
                if (connection && connection->generation == generation &&
                    !connection->is_usable()) {
                    ++generation;  // the others may hang too, and each would take long to notice
                }
                if (!error.is_transient || !may_repeat || attempt == sql_attempts_max) {
                    throw;
                }
            }
        }
    }

    void write_postgresql(const std::function<void()>& work) {
        bool may_repeat = true;
        borrow(may_repeat, [&](SqlConnection& connection) {
            connection.script("BEGIN");
            try {
                run_in_transaction(connection, work);
            } catch (...) {
                connection.has_changes = false;
                connection.script("ROLLBACK");
                throw;
            }
            may_repeat = false;  // a commit whose reply is lost may have happened
            commit(connection);
        });
    }

    // The last caller in the queue commits for all.
    void write_sqlite(const std::function<void()>& work) {
        ++waiting_writers;
        std::unique_lock turn(writer_mutex);
        --waiting_writers;
        // A savepoint copies each page that changes. The first caller can roll back everything.
        const bool is_first = !group;
        if (is_first) {
            if (!writer) {
                writer = connect();
                writer->script("PRAGMA cache_size=-65536; PRAGMA wal_autocheckpoint=10000");
            }
            writer->query("BEGIN IMMEDIATE", {});
            group = std::make_unique<Group>();
        }
        const std::shared_future<void> outcome = group->outcome;
        std::exception_ptr failure;
        try {
            if (!is_first) {
                writer->query("SAVEPOINT work", {});
            }
            try {
                run_in_transaction(*writer, work);
            } catch (...) {
                failure = std::current_exception();
                writer->script(is_first ? "ROLLBACK; BEGIN IMMEDIATE" : "ROLLBACK TO work");
            }
            if (!is_first) {
                writer->query("RELEASE work", {});
            }
            if (waiting_writers == 0 || ++group->size == group_commit_max) {
                commit(*writer);
                group->committed.set_value();
                group.reset();
            }
        } catch (const DatabaseError&) {
            writer.reset();  // rolls back
            group->committed.set_exception(std::current_exception());
            group.reset();
        }
        turn.unlock();
        outcome.wait();
        if (failure) {
            std::rethrow_exception(failure);
        }
        outcome.get();
    }

    SqlResult query(Database& database, std::string_view sql, const SqlValues& values) {
        SqlResult result;
        const bool is_read = sql.substr(sql.find_first_not_of(" \n")).starts_with("SELECT");
        if (sql_transaction != nullptr) {
            result = sql_transaction->query(sql, values);
            sql_transaction->has_changes |= !is_read && result.changed > 0;
        } else if (is_read) {
            borrow(is_read, [&](SqlConnection& connection) {
                result = connection.query(sql, values);
            });
        } else {
            database.transaction([&](Transaction&) { result = query(database, sql, values); });
        }
        return result;
    }

    // Takes or frees this process's lock: an advisory lock of one session, or a byte of a file.
    bool set_lock(std::int64_t number, bool takes) {
        const std::scoped_lock guard(locks_mutex);
        if (takes ? locks.contains(number) : locks.erase(number) == 0) {
            return false;
        }
        bool is_set = false;
        if (is_postgresql) {
            if (!lock_session || !lock_session->is_usable()) {
                lock_session = connect();
            }
            const char* const sql = takes ? "SELECT pg_try_advisory_lock($1) AS done"
                                          : "SELECT pg_advisory_unlock($1) AS done";
            is_set = lock_session->query(sql, {number}).rows.front().integer("done") != 0;
        } else {
            if (lock_file < 0) {
                lock_file = open((address + "-lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
                node::give_to_service(address + "-lock");
            }
            if (lock_file < 0) {
                throw DatabaseError("SQLite: cannot open " + address + "-lock");
            }
            struct flock range{};
            range.l_type = takes ? F_WRLCK : F_UNLCK;
            range.l_start = number;
            range.l_len = 1;
            is_set = fcntl(lock_file, F_SETLK, &range) == 0;
        }
        return takes && is_set && locks.insert(number).second;
    }

    std::string address;
    bool is_postgresql = false;
    bool is_fit = false;  // check() has found no flaw, such as a pooler that shares sessions
    std::atomic<int> switchovers = 0;
    std::atomic<int> generation = 0;
    Commit commit_changes;
    std::function<void()> on_connect;

    std::condition_variable returned;
    std::mutex idle_mutex;
    std::vector<std::unique_ptr<SqlConnection>> idle;  // null until its first use

    std::atomic<int> waiting_writers = 0;
    std::mutex writer_mutex;
    std::unique_ptr<SqlConnection> writer;
    std::unique_ptr<Group> group;

    std::mutex locks_mutex;
    std::set<std::int64_t> locks;
    std::unique_ptr<SqlConnection> lock_session;
    int lock_file = -1;
};

const SqlValue& Row::at(std::string_view column) const {
    const auto found = std::ranges::find(*names_, column);
    if (found == names_->end()) {
        throw std::logic_error(fmt::format("the result has no column {}", column));
    }
    return values_[static_cast<std::size_t>(found - names_->begin())];
}

std::vector<Row> Transaction::all(std::string_view sql, const SqlValues& values) {
    return db_.all(sql, values);
}

std::optional<Row> Transaction::one(std::string_view sql, const SqlValues& values) {
    return db_.one(sql, values);
}

std::int64_t Transaction::run(std::string_view sql, const SqlValues& values) {
    return db_.run(sql, values);
}

void Transaction::lock(std::string_view name) {
    if (db_.is_postgresql()) {  // negative, unlike those of exclusively()
        run("SELECT pg_advisory_xact_lock($1)", {-lock_number(name)});
    }
}

bool is_in_transaction() {
    return sql_transaction != nullptr;
}

Database::Database(std::string address) : pool_(std::make_unique<Pool>()) {
    pool_->is_postgresql =
        address.starts_with("postgresql://") || address.starts_with("postgres://");
    pool_->address = std::move(address);
    pool_->idle.resize(sql_connections_max);
}

Database::~Database() {
    if (pool_->lock_file >= 0) {
        close(pool_->lock_file);
    }
}

bool Database::is_postgresql() const {
    return pool_->is_postgresql;
}

const std::string& Database::address() const {
    return pool_->address;
}

bool Database::has_table(std::string_view name) {
    if (is_postgresql()) {
        return one("SELECT 1 WHERE to_regclass($1) IS NOT NULL", {name}).has_value();
    }
    return access(address().c_str(), F_OK) == 0 &&
           one("SELECT 1 FROM sqlite_master WHERE name = $1", {name});
}

std::optional<Message> Database::check() {
    if (!is_postgresql()) {
        return std::nullopt;
    }
    std::optional<Message> flaw;
    try {
        tools::Postgres db(pool_->address, postgres_options);
        flaw = db.flaw({.keeps_session = true});
        if (!flaw && db.run("SELECT '' IS NULL").at(0).at(0) == "t") {
            flaw =
                tr("the database stores an empty text as NULL: turn that off. KingbaseES calls "
                   "it ora_input_emptystr_isnull");
        }
        pool_->is_fit = !flaw;
        if (db.is_pooled()) {
            pool_->idle = decltype(pool_->idle)(pooled_connections_max);
        }
        if (!db.run("SELECT to_regclass('schema_steps')").at(0).at(0).empty() &&
            db.run("SELECT FROM schema_steps WHERE part = 'checked'").empty()) {
            return flaw;
        }
    } catch (const tools::Failure& error) {
        throw DatabaseError(error.message);
    }
    if (flaw) {
        tools::fail(tools::Cause::usage, *flaw);
    }
    upgrade("checked", {"SELECT 1"});  // only its row in schema_steps matters
    return std::nullopt;
}

std::vector<Row> Database::all(std::string_view sql, const SqlValues& values) {
    return pool_->query(*this, sql, values).rows;
}

std::optional<Row> Database::one(std::string_view sql, const SqlValues& values) {
    std::vector<Row> rows = all(sql, values);
    return rows.empty() ? std::nullopt : std::optional(std::move(rows.front()));
}

std::int64_t Database::run(std::string_view sql, const SqlValues& values) {
    return pool_->query(*this, sql, values).changed;
}

void Database::transaction(const std::function<void(Transaction&)>& work) {
    Transaction tx(*this);
    const auto run_work = [&] { work(tx); };
    if (is_in_transaction()) {
        run_work();
    } else if (is_postgresql()) {
        pool_->write_postgresql(run_work);
    } else {
        pool_->write_sqlite(run_work);
    }
}

void Database::watch(Commit commit, std::function<void()> on_connect) {
    pool_->commit_changes = std::move(commit);
    pool_->on_connect = std::move(on_connect);
}

void Database::unwatched_transaction(const std::function<void(Transaction&)>& work) {
    transaction([&](Transaction& tx) {
        const bool had_changes = sql_transaction->has_changes;
        work(tx);
        sql_transaction->has_changes = had_changes;
    });
}

bool Database::exclusively(std::string_view name, bool waits, const std::function<void()>& work) {
    const std::int64_t number = lock_number(name);
    while (!pool_->set_lock(number, true)) {
        if (!waits) {
            return false;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    try {
        work();
    } catch (...) {
        pool_->set_lock(number, false);
        throw;
    }
    pool_->set_lock(number, false);
    return true;
}

std::string postgres_schema(std::string_view sql) {
    const std::string collated = sql_replaced(sql, " TEXT", " TEXT COLLATE \"C\"");
    return sql_replaced(sql_replaced(collated, " BLOB", " BYTEA"), " WITHOUT ROWID", "");
}

void Database::upgrade(std::string_view part, const std::vector<std::string_view>& steps) {
    for (bool is_current = false; !is_current;) {
        transaction([&](Transaction& tx) {
            tx.lock("schema");
            run("CREATE TABLE IF NOT EXISTS schema_steps (part TEXT PRIMARY KEY, steps BIGINT NOT "
                "NULL)");
            const auto row = one("SELECT steps FROM schema_steps WHERE part = $1", {part});
            const auto done = static_cast<std::size_t>(row ? row->integer("steps") : 0);
            if (done > steps.size()) {
                tools::fail(
                    tools::Cause::usage,
                    tr("a newer tanji-gateway has upgraded the schema of `{}` to step {}, and this "
                       "one knows {}",
                       part,
                       done,
                       steps.size())
                );
            }
            is_current = done == steps.size();
            if (is_current) {
                return;
            }
            const std::string step(steps[done]);
            sql_transaction->script(is_postgresql() ? postgres_schema(step) : step);
            run("INSERT INTO schema_steps (part, steps) VALUES ($1, $2)"
                " ON CONFLICT (part) DO UPDATE SET steps = excluded.steps",
                {part, done + 1});
        });
    }
}

void Database::clear_stale_rows(const std::function<bool()>& is_stopping) {
    if (!is_postgresql()) {
        SqliteConnection connection(address());
        const SqlResult size = connection.query(
            "SELECT page_size FROM pragma_page_size, sqlite_master LIMIT 1", {}  // opens the WAL
        );
        const auto page_size = static_cast<std::size_t>(size.rows.at(0).integer("page_size"));
        zero_stored_gaps(connection.handle(), page_size, is_stopping);
    }
}

void Database::truncate_log() {
    if (!is_postgresql()) {
        const auto connection = pool_->connect();
        connection->script("PRAGMA busy_timeout=200");  // it blocks writers while it waits
        // Before SQLite 3.51.3, a checkpoint that races a commit can lose later commits.
        const std::scoped_lock turn(pool_->writer_mutex);
        if (pool_->group ||
            connection->query("PRAGMA wal_checkpoint(TRUNCATE)", {}).rows.at(0).integer("busy") !=
                0) {
            throw DatabaseError("SQLite: the write-ahead log is in use", true);
        }
    }
}

void Database::copy_to(const std::string& file) {
    if (access(pool_->address.c_str(), R_OK) != 0) {
        throw DatabaseError("SQLite: cannot read " + pool_->address);
    }
    pool_->connect()->query("VACUUM INTO $1", {file});
}

std::vector<Row> run_in_bulk(
    Database& db, std::string_view sql, const SqlValues& common, std::span<const SqlValues> rows
) {
    std::vector<Row> selected;
    // Only three sizes of statement are used, because each stays prepared on each connection.
    for (const std::size_t count : {128UZ, 16UZ, 1UZ}) {
        if (rows.size() < count) {
            continue;
        }
        std::string tuples;
        const std::size_t width = rows.front().size();
        for (std::size_t i = 0; i < count * width; ++i) {
            const char* const before = i == 0 ? "(" : i % width == 0 ? "), (" : ", ";
            tuples += fmt::format("{}${}", before, common.size() + i + 1);
        }
        const std::string statement = fmt::format(fmt::runtime(sql), tuples + ')');
        for (; rows.size() >= count; rows = rows.subspan(count)) {
            SqlValues values = common;
            for (const SqlValues& row : rows.first(count)) {
                values.insert(values.end(), row.begin(), row.end());
            }
            std::ranges::move(db.all(statement, values), std::back_inserter(selected));
        }
    }
    return selected;
}

}  // namespace tanji::gateway
