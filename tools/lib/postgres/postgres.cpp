#include "tools/lib/postgres/postgres.h"

#include "ledger/base/crypto.h"
#include "ledger/base/text.h"
#include "tools/lib/base/failure.h"

#include <algorithm>
#include <array>
#include <ostream>
#include <string_view>
#include <utility>

#include <libpq-fe.h>
#include <openssl/ssl.h>
#include <poll.h>
#include <sys/socket.h>

namespace tanji::tools {
namespace {

constexpr int postgres_version_min = 12;
constexpr int pooler_probes = 3;
constexpr int answer_overdue_s = 5;
constexpr int answer_in_flight_s = 2;
constexpr int setup_timeout_s = 20;

// An unescaped @ or / in a password moves a part of it into the host, port or database name, which
// libpq's messages quote. A socket's path and a database's name can also have an @ of their own.
bool has_at_sign(const PQconninfoOption* options, std::string_view keyword) {
    for (const auto* each = options; each->keyword != nullptr; ++each) {
        if (each->val != nullptr && each->keyword == keyword) {
            const std::string_view value = each->val;
            return value.contains('@') && !value.starts_with('/') && !value.starts_with('@');
        }
    }
    return false;
}

[[noreturn]] void fail_address() {
    fail(
        "the database's address is malformed: expected postgresql://USER@HOST/NAME. Percent-encode "
        "a password, or put it into ~/.pgpass"
    );
}

// Connection errors, a standby, deadlocks, exhausted resources, lock timeouts and shutdowns.
bool is_transient(std::string_view sqlstate) {
    return std::ranges::any_of(
        std::array{"08", "25006", "40", "53", "55P03", "57"},
        [&](const char* prefix) { return sqlstate.starts_with(prefix); }
    );
}

}  // namespace

Postgres::Postgres(std::string address, const Options& options, bool has_own_session)
    : address_(std::move(address)),
      options_(options) {
    const std::shared_ptr<PQconninfoOption> parsed(
        PQconninfoParse(address_.c_str(), nullptr), PQconninfoFree
    );
    if (!parsed || address_.empty() || has_at_sign(parsed.get(), "host")) {
        fail_address();
    }
    // The address overrides the keywords before `dbname`, but not those after it.
    const std::array<const char*, 8> keywords{
        "connect_timeout",
        "tcp_user_timeout",
        "keepalives_idle",
        "application_name",
        "target_session_attrs",
        "dbname",
        "client_encoding"
    };
    std::array<const char*, 8> values{
        options.connect_timeout_s,
        options.tcp_user_timeout_ms,
        "30",
        options.application_name,
        "read-write",
        address_.c_str(),
        "UTF8"
    };
    connection_.reset(PQconnectdbParams(keywords.data(), values.data(), 1), PQfinish);
    // libpq believes the in_hot_standby that a pooler announces, and PgBouncer keeps announcing it
    // after a promotion.
    if (PQstatus(connection_.get()) != CONNECTION_OK &&
        std::string_view(PQerrorMessage(connection_.get())).contains("read-only")) {
        values[4] = "any";
        const auto refused = connection_;
        connection_.reset(PQconnectdbParams(keywords.data(), values.data(), 1), PQfinish);
        if (!is_idle() || run("SHOW transaction_read_only").at(0).at(0) != "off") {
            connection_ = refused;
        }
    }
    if (PQstatus(connection_.get()) != CONNECTION_OK) {
        if (has_at_sign(parsed.get(), "port") || has_at_sign(parsed.get(), "dbname")) {
            fail_address();
        }
        fail_connection();
    }
    PQsetnonblocking(connection_.get(), 1);
    PQsetNoticeProcessor(connection_.get(), [](void*, const char*) {}, nullptr);
    // Otherwise the server keeps the locks of a machine that lost power for two hours, or releases
    // those of an idle session. Older versions lack some of these settings.
    run("SELECT set_config(name, wanted, false) FROM pg_settings JOIN (VALUES "
        "('tcp_keepalives_idle', '30'), ('tcp_keepalives_interval', '10'), "
        "('tcp_keepalives_count', '3'), ('tcp_user_timeout', '60000'), "
        "('idle_session_timeout', '0')) AS own (name, wanted) USING (name)");
    const Rows rows =
        run("SELECT pg_backend_pid(), extract(epoch FROM pg_postmaster_start_time()), "
            "current_setting('application_name')");
    session_ = Session{rows.at(0).at(0), rows[0].at(1), rows[0].at(2)};
    session_->is_own = has_own_session || !is_pooled();
}

// A pooler announces a process number of its own.
bool Postgres::is_pooled() const {
    return session_->pid != std::to_string(PQbackendPID(connection_.get()));
}

void Postgres::override_settings(Scope scope) {
    run(R"(SELECT set_config(name, wanted, $1) FROM pg_settings JOIN (VALUES
        ('bytea_output', 'hex'), ('default_transaction_isolation', 'read committed'),
        ('standard_conforming_strings', 'on'), ('quote_all_identifiers', 'off'),
        ('DateStyle', 'ISO'), ('exit_on_error', 'off'), ('statement_timeout', '0'),
        ('lock_timeout', '0'), ('idle_in_transaction_session_timeout', '0'),
        ('transaction_timeout', '0')) AS own (name, wanted) USING (name)
        WHERE name NOT LIKE '%timeout' OR source NOT IN ('client', 'user', 'database user'))",
        {scope == Scope::transaction ? "true" : "false"});
}

std::optional<Message> Postgres::flaw(const Needs& needs) {
    const int version = PQserverVersion(connection_.get()) / 10'000;
    if (version < postgres_version_min) {
        return tr("PostgreSQL {} is too old: use {} or later", version, postgres_version_min);
    }
    const std::string encoding = run("SHOW server_encoding").at(0).at(0);
    if (encoding != "UTF8" && (needs.decodes_text || encoding != "SQL_ASCII")) {
        return tr(
            "the database has the encoding {}: create one with createdb -E UTF8 -T template0",
            encoding
        );
    }
    if (needs.keeps_session && is_pooled() && shares_session()) {
        return tr("a pooler shares the database's sessions: set pool_mode = session");
    }
    return std::nullopt;
}

// While another client has a transaction open, a pooler in transaction mode gives this client's
// server process away, or gives it a different one.
bool Postgres::shares_session() {
    const auto process_of = [](Postgres& db) {
        return db.run("SELECT pg_backend_pid()").at(0).at(0);
    };
    const std::string own = process_of(*this);
    Postgres other(address_, options_);
    bool is_shared = false;
    for (int probe = 0; probe < pooler_probes && !is_shared; ++probe) {
        other.run("BEGIN");
        is_shared = process_of(other) == own || process_of(*this) != own;
        other.run("ROLLBACK");
    }
    return is_shared;
}

bool Postgres::is_idle() {
    // A server that has shut down has sent a message, and then closed the connection.
    PQconsumeInput(connection_.get());
    PQconsumeInput(connection_.get());
    return PQtransactionStatus(connection_.get()) == PQTRANS_IDLE;
}

void Postgres::fail_connection() const {
    const std::string_view message = PQerrorMessage(connection_.get());
    // libpq has no SQLSTATE for a failed login. A message in another language counts as an outage.
    const bool is_permanent =
        message.contains("does not exist") || message.contains("authentication failed");
    fail(
        is_permanent ? Cause::usage : Cause::unavailable,
        "PostgreSQL: {}",
        message.substr(0, message.find('\n'))
    );
}

// Whether the socket became ready. TLS may hold decrypted bytes that libpq has not fetched.
bool Postgres::poll_socket(int timeout_s) {
    PGconn* const db = connection_.get();
    const auto* const tls = static_cast<const SSL*>(PQsslStruct(db, "OpenSSL"));
    const auto events = static_cast<short>(is_sending_ ? POLLIN | POLLOUT : POLLIN);
    pollfd watched{.fd = PQsocket(db), .events = events, .revents = 0};
    return (tls != nullptr && SSL_pending(tls) > 0) || poll(&watched, 1, timeout_s * 1'000) != 0;
}

// A COPY waits for this client also while a slow line brings what a pooler or tunnel has accepted
// long ago. Before version 14, a server cannot tell that from a hang, so any COPY counts.
bool Postgres::has_copy_advanced(Postgres& observer) {
    const std::string progress =
        PQserverVersion(connection_.get()) >= 140'000
            ? "SELECT query_start, bytes_processed FROM pg_stat_progress_copy JOIN "
              "pg_stat_activity USING (pid) WHERE command = 'COPY FROM'"
            : "SELECT now() FROM pg_stat_activity WHERE state = 'active' AND query LIKE 'COPY %'";
    const Rows rows = observer.run(
        progress + " AND application_name = $1 AND $2 IN (pid, 0)",
        {session_->application, session_->is_own ? session_->pid : "0"}
    );
    return std::exchange(copy_progress_, rows) != rows && !rows.empty();
}

// A session is lost if the address now leads to another server, or if it waits for this client
// without progress. A shared session can be any process of this application.
bool Postgres::end_session_if_lost() try {
    Postgres observer(address_, options_);
    const bool is_same_server = observer.session_->server_start == session_->server_start;
    observer.session_.reset();
    const auto select = [&](const std::string& column, const std::string& condition) {
        return observer.run(
            "SELECT " + column +
                " FROM pg_stat_activity WHERE application_name = $1 AND "
                "$2 IN (pid, 0) AND pid <> pg_backend_pid() AND " +
                condition,
            {session_->application, session_->is_own ? session_->pid : "0"}
        );
    };
    const auto is_working = [&] {
        return !select("pid", "wait_event_type IS DISTINCT FROM 'Client'").empty() ||
               has_copy_advanced(observer);
    };
    if ((is_same_server && is_working()) || poll_socket(answer_in_flight_s)) {
        return false;
    }
    if (is_same_server && session_->is_own) {  // a hanging proxy would keep its locks alive
        ignore_errors([&] { select("pg_terminate_backend(pid)", "wait_event_type = 'Client'"); });
    }
    return true;
} catch (const Failure&) {
    return false;  // the server or the pooler may only have no free connection
}

void Postgres::await(const std::function<bool()>& is_done) {
    for (int silent_s = 0;;) {
        is_sending_ = PQflush(connection_.get()) != 0;
        if (is_done()) {
            return;
        }
        if (silent_s > 0 && (session_ ? end_session_if_lost() : silent_s >= setup_timeout_s)) {
            shutdown(PQsocket(connection_.get()), SHUT_RDWR);
            PQconsumeInput(connection_.get());
            fail(Cause::unavailable, "the database does not answer");
        }
        silent_s = poll_socket(answer_overdue_s) ? 0 : silent_s + answer_overdue_s;
        if (PQconsumeInput(connection_.get()) == 0) {
            fail_connection();
        }
    }
}

std::shared_ptr<pg_result> Postgres::last_result(int sent) {
    std::shared_ptr<pg_result> last;
    ExecStatusType status = PGRES_FATAL_ERROR;
    while (sent == 1 && status != PGRES_COPY_IN && status != PGRES_COPY_OUT) {
        await([&] { return PQisBusy(connection_.get()) == 0; });
        pg_result* const next = PQgetResult(connection_.get());
        if (next == nullptr) {
            break;
        }
        last.reset(next, PQclear);
        status = PQresultStatus(next);
    }
    const pg_result* const result = last.get();
    if (status != PGRES_COMMAND_OK && status != PGRES_TUPLES_OK && status != PGRES_COPY_IN &&
        status != PGRES_COPY_OUT) {
        const char* const sqlstate = PQresultErrorField(result, PG_DIAG_SQLSTATE);
        if (sqlstate == nullptr || PQstatus(connection_.get()) != CONNECTION_OK) {
            fail_connection();
        }
        throw Failure{
            .cause = is_transient(sqlstate) ? Cause::unavailable : Cause::usage,
            .message =
                fmt::format("PostgreSQL: {}", PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY)),
            .code = sqlstate,
        };
    }
    return last;
}

Postgres::Rows Postgres::run(
    const std::string& sql, std::initializer_list<std::string> parameters
) {
    std::vector<const char*> values(parameters.size());
    std::ranges::transform(parameters, values.begin(), [](const auto& each) {
        return each.c_str();
    });
    const int count = static_cast<int>(values.size());
    PGconn* const db = connection_.get();
    const auto result = last_result(
        count == 0
            ? PQsendQuery(db, sql.c_str())
            : PQsendQueryParams(db, sql.c_str(), count, nullptr, values.data(), nullptr, nullptr, 0)
    );
    if (sql == "COMMIT" && PQcmdStatus(result.get()) != sql) {
        fail("PostgreSQL: the transaction was rolled back after an error");
    }
    Rows rows;
    for (int row = 0; row < PQntuples(result.get()); ++row) {
        auto& fields = rows.emplace_back();
        for (int column = 0; column < PQnfields(result.get()); ++column) {
            fields.emplace_back(PQgetvalue(result.get(), row, column));
        }
    }
    return rows;
}

Postgres::Table Postgres::run_prepared(std::string_view sql, const Values& parameters) {
    PGconn* const db = connection_.get();
    auto name = statement_names_.find(sql);
    if (name == statement_names_.end()) {
        const std::string text(sql);
        const std::string hash = sha256(text).hex().substr(0, 32);
        last_result(PQsendPrepare(db, hash.c_str(), text.c_str(), 0, nullptr));
        name = statement_names_.emplace(text, hash).first;
    }
    std::vector<const char*> values(parameters.size());
    std::ranges::transform(parameters, values.begin(), [](const auto& each) {
        return each ? each->c_str() : nullptr;
    });
    const int count = static_cast<int>(values.size());
    const auto result = last_result(
        PQsendQueryPrepared(db, name->second.c_str(), count, values.data(), nullptr, nullptr, 0)
    );
    Table table;
    table.changed = parse_int<std::int64_t>(PQcmdTuples(result.get())).value_or(0);
    table.rows.resize(static_cast<std::size_t>(PQntuples(result.get())));
    for (int column = 0; column < PQnfields(result.get()); ++column) {
        table.names.emplace_back(PQfname(result.get(), column));
        table.types.push_back(PQftype(result.get(), column));
        for (int row = 0; Values & fields : table.rows) {
            auto& field = fields.emplace_back();
            if (PQgetisnull(result.get(), row, column) == 0) {
                field = PQgetvalue(result.get(), row, column);
            }
            ++row;
        }
    }
    return table;
}

void Postgres::copy_out(const std::string& query, std::ostream& out) {
    run("COPY (" + query + ") TO STDOUT");
    char* row = nullptr;
    int size = 0;
    await([&] {
        while ((size = PQgetCopyData(connection_.get(), &row, 1)) > 0) {
            out.write(row, size);
            PQfreemem(row);
        }
        return size < 0;
    });
    last_result(size == -1 ? 1 : 0);
}

void Postgres::begin_copy(const std::string& table) {
    run("COPY " + table + " FROM STDIN (FORMAT binary)");
    buffer_ = "PGCOPY\n\377\r\n";
    buffer_ += '\0';
    append_u64(buffer_, 0);  // no flags and no header extension
}

void Postgres::copy_row(std::initializer_list<ByteView> fields) {
    append_u16(buffer_, static_cast<std::uint16_t>(fields.size()));
    for (const ByteView field : fields) {
        append_u32(buffer_, static_cast<std::uint32_t>(field.size()));
        buffer_ += field;
    }
    if (buffer_.size() >= 64 * 1024) {
        send_buffer();
    }
}

void Postgres::copy_nullable_row(const Values& fields) {
    constexpr std::uint32_t null_size = 0xffff'ffff;
    append_u16(buffer_, static_cast<std::uint16_t>(fields.size()));
    for (const auto& field : fields) {
        append_u32(buffer_, field ? static_cast<std::uint32_t>(field->size()) : null_size);
        buffer_ += field.value_or("");
    }
    if (buffer_.size() >= 64 * 1024) {
        send_buffer();
    }
}

void Postgres::send_buffer() {
    if (PQputCopyData(connection_.get(), buffer_.data(), static_cast<int>(buffer_.size())) != 1) {
        fail_connection();
    }
    await([&] { return !is_sending_; });
    buffer_.clear();
}

void Postgres::end_copy() {
    append_u16(buffer_, 0xffff);  // the trailer
    send_buffer();
    last_result(PQputCopyEnd(connection_.get(), nullptr));
}

}  // namespace tanji::tools
