// The PostgreSQL connection of the gateway and the SQL replica: blocking calls, with prepared
// statements and COPY. It accepts only a server that can write, unless the address sets
// target_session_attrs. Errors throw a Failure. One that a new connection may overcome has
// Cause::unavailable, and a server's error has its SQLSTATE as the code. No message contains the
// password. Closing the connection rolls back its transaction and releases its locks.
//
// TCP notices no server or proxy that hangs, and a deadline would cut long statements. So while an
// answer is overdue, a second connection asks the server what the session is doing.

#pragma once

#include "ledger/base/bytes.h"
#include "tools/lib/text/message.h"

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <iosfwd>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

struct pg_conn;
struct pg_result;

namespace tanji::tools {

class Postgres {
public:
    // The address can override these.
    struct Options {
        const char* application_name;
        const char* connect_timeout_s;
        const char* tcp_user_timeout_ms;
    };
    struct Needs {
        bool decodes_text = false;   // in SQL, which SQL_ASCII cannot
        bool keeps_session = false;  // for prepared statements and session locks
    };
    enum class Scope { session, transaction };
    using Rows = std::vector<std::vector<std::string>>;  // NULL is an empty string
    using Values = std::vector<std::optional<std::string>>;
    struct Table {
        std::vector<std::string> names;
        std::vector<unsigned> types;  // OIDs
        std::vector<Values> rows;
        std::int64_t changed = 0;
    };

    // `address` is a URL or a keyword/value connection string. `has_own_session`: flaw() has found
    // that no pooler there shares sessions.
    Postgres(std::string address, const Options& options, bool has_own_session = false);

    bool is_pooled() const;
    // Sets what our SQL assumes. Timeouts stay only if the address or the role sets them.
    void override_settings(Scope scope);

    // What makes the database unfit: its version, its encoding, or a pooler in transaction mode.
    // Under load, such a pooler can go unnoticed.
    std::optional<Message> flaw(const Needs& needs);
    // False if the connection is lost, or inside a transaction.
    bool is_idle();

    // Without parameters, `sql` may have several statements. The rows are those of the last one.
    // A COMMIT that rolls back is a failure.
    Rows run(const std::string& sql, std::initializer_list<std::string> parameters = {});
    // Names the statement by the hash of its text, so a shared session never runs another one.
    Table run_prepared(std::string_view sql, const Values& parameters);

    // Writes the rows of a SELECT in COPY's text format, one at a time.
    void copy_out(const std::string& query, std::ostream& out);

    void begin_copy(const std::string& table);
    // Each field is in the binary format of its column's type.
    void copy_row(std::initializer_list<ByteView> fields);
    void copy_nullable_row(const Values& fields);
    void end_copy();

private:
    struct Session {
        std::string pid;
        std::string server_start;
        std::string application;
        bool is_own = false;
    };

    bool shares_session();
    // `sent` is the status of the libpq call that began the statement.
    std::shared_ptr<pg_result> last_result(int sent);
    void await(const std::function<bool()>& is_done);
    bool poll_socket(int timeout_s);
    bool has_copy_advanced(Postgres& observer);
    bool end_session_if_lost();
    void send_buffer();
    [[noreturn]] void fail_connection() const;

    std::string address_;
    Options options_;
    std::shared_ptr<pg_conn> connection_;
    std::optional<Session> session_;  // without it, statements have a deadline
    std::map<std::string, std::string, std::less<>> statement_names_;
    Rows copy_progress_;  // when it was last observed
    Bytes buffer_;
    bool is_sending_ = false;  // libpq has unsent bytes
};

}  // namespace tanji::tools
