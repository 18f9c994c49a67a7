#include "tools/tanji/replica/postgres.h"

#include "tools/tanji/terminal/cli_context.h"

#include <algorithm>
#include <array>
#include <string_view>

#include <libpq-fe.h>

namespace tanji::tools {
namespace {

// libpq quotes a malformed address in its message. An unescaped @ or / in a password moves a part
// of it into the host, port or database name, which messages quote too.
void check_address(const std::string& address) {
    const std::shared_ptr<PQconninfoOption> options(
        PQconninfoParse(address.c_str(), nullptr), PQconninfoFree
    );
    bool is_valid = options != nullptr && !address.empty();
    for (const auto* each = options.get(); is_valid && each->keyword != nullptr; ++each) {
        const std::string_view name = each->keyword;
        if (each->val != nullptr && (name == "host" || name == "port" || name == "dbname")) {
            is_valid = !std::string_view(each->val).contains('@');
        }
    }
    if (!is_valid) {
        fail(
            "DATABASE is malformed: expected postgresql://USER@HOST/NAME or dbname=NAME. "
            "Percent-encode a password, or put it into ~/.pgpass"
        );
    }
}

// Connection errors, a standby, deadlocks, exhausted resources, lock timeouts and shutdowns.
bool is_transient(std::string_view sqlstate) {
    return std::ranges::any_of(
        std::array{"08", "25006", "40", "53", "55P03", "57"},
        [&](const char* prefix) { return sqlstate.starts_with(prefix); }
    );
}

}  // namespace

Postgres::Postgres(const std::string& address) {
    check_address(address);
    // The address overrides the keywords before `dbname`, but not those after it.
    const std::array<const char*, 7> keywords{
        "connect_timeout",
        "tcp_user_timeout",
        "keepalives_idle",
        "application_name",
        "dbname",
        "client_encoding"
    };
    const std::array<const char*, 7> values{
        "30", "60000", "30", "tanji replica", address.c_str(), "UTF8"
    };
    connection_.reset(PQconnectdbParams(keywords.data(), values.data(), 1), PQfinish);
    if (PQstatus(connection_.get()) != CONNECTION_OK) {
        fail_connection();
    }
    PQsetNoticeProcessor(connection_.get(), [](void*, const char*) {}, nullptr);
    if (const auto encoding = run("SHOW server_encoding").at(0).at(0); encoding != "UTF8") {
        fail(
            "the database has the encoding {}: create one with createdb -E UTF8 -T template0",
            encoding
        );
    }
    // Otherwise the server keeps the locks of a machine that lost power for two hours.
    run("SET tcp_keepalives_idle = 30; SET tcp_keepalives_interval = 5");
    run("SELECT set_config(name, '0', false) FROM pg_settings WHERE name = 'idle_session_timeout'");
}

void Postgres::fail_connection() const {
    const std::string_view message = PQerrorMessage(connection_.get());
    // libpq has no SQLSTATE for a failed login. A message in another language counts as an outage.
    const bool is_permanent =
        message.contains("does not exist") || message.contains("authentication failed");
    fail(
        is_permanent ? Exit::usage : Exit::unavailable,
        "PostgreSQL: {}",
        message.substr(0, message.find('\n'))
    );
}

Postgres::Rows Postgres::take_result(pg_result* result) {
    const std::shared_ptr<pg_result> owner(result, PQclear);
    const auto status = PQresultStatus(result);
    if (status != PGRES_COMMAND_OK && status != PGRES_TUPLES_OK && status != PGRES_COPY_IN) {
        const char* const sqlstate = PQresultErrorField(result, PG_DIAG_SQLSTATE);
        if (sqlstate == nullptr || PQstatus(connection_.get()) != CONNECTION_OK) {
            fail_connection();
        }
        throw CliError{
            .exit = is_transient(sqlstate) ? Exit::unavailable : Exit::usage,
            .message =
                fmt::format("PostgreSQL: {}", PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY)),
            .code = sqlstate,
        };
    }
    Rows rows;
    for (int row = 0; row < PQntuples(result); ++row) {
        auto& fields = rows.emplace_back();
        for (int column = 0; column < PQnfields(result); ++column) {
            fields.emplace_back(PQgetvalue(result, row, column));
        }
    }
    return rows;
}

Postgres::Rows Postgres::run(
    const std::string& sql, std::initializer_list<std::string> parameters
) {
    std::vector<const char*> values(parameters.size());
    std::ranges::transform(parameters, values.begin(), [](const auto& each) {
        return each.c_str();
    });
    if (values.empty()) {
        return take_result(PQexec(connection_.get(), sql.c_str()));
    }
    const int count = static_cast<int>(values.size());
    return take_result(PQexecParams(
        connection_.get(), sql.c_str(), count, nullptr, values.data(), nullptr, nullptr, 0
    ));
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

void Postgres::send_buffer() {
    if (PQputCopyData(connection_.get(), buffer_.data(), static_cast<int>(buffer_.size())) != 1) {
        fail_connection();
    }
    buffer_.clear();
}

void Postgres::end_copy() {
    append_u16(buffer_, 0xffff);  // the trailer
    send_buffer();
    if (PQputCopyEnd(connection_.get(), nullptr) != 1) {
        fail_connection();
    }
    while (pg_result* result = PQgetResult(connection_.get())) {
        take_result(result);
    }
}

}  // namespace tanji::tools
