// One interface to SQLite and PostgreSQL. Both run the same SQL, with the placeholders $1, $2, …
// Statements are prepared once per pooled connection, so their text must not contain values. A
// transaction belongs to the thread that began it, and is durable when it returns. SQLite has one
// writer, which commits concurrent transactions together (group commit). PostgreSQL runs them at
// READ COMMITTED, so callers guard against races with constraints, conditional updates or lock().

#pragma once

#include "tools/lib/text/message.h"

#include <concepts>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::gateway {

// Bytes for a BLOB column. Other strings are UTF-8 without NUL.
struct Blob {
    std::string bytes;
};

struct SqlValue {
    enum class Kind : std::uint8_t { null, integer, text, blob };

    // NOLINTBEGIN(google-explicit-constructor): callers pass plain values
    SqlValue(std::nullptr_t = nullptr) {}
    SqlValue(std::integral auto value)
        : kind(Kind::integer),
          integer(static_cast<std::int64_t>(value)) {}
    SqlValue(std::string value) : kind(Kind::text), bytes(std::move(value)) {}
    SqlValue(std::string_view value) : kind(Kind::text), bytes(value) {}
    SqlValue(const char* value) : kind(Kind::text), bytes(value) {}
    SqlValue(Blob value) : kind(Kind::blob), bytes(std::move(value.bytes)) {}
    template <typename Value>
    SqlValue(const std::optional<Value>& value) : SqlValue(value ? SqlValue(*value) : SqlValue()) {}
    // NOLINTEND(google-explicit-constructor)

    Kind kind = Kind::null;
    std::int64_t integer = 0;
    std::string bytes;
};
using SqlValues = std::vector<SqlValue>;

// One row of a result. Name computed columns with AS. REQUIRES: the row has the column.
class Row {
public:
    using Names = std::shared_ptr<const std::vector<std::string>>;
    Row(Names names, SqlValues values) : names_(std::move(names)), values_(std::move(values)) {}

    bool is_null(std::string_view column) const { return at(column).kind == SqlValue::Kind::null; }
    // Of a TEXT or BLOB column. Empty for NULL.
    const std::string& text(std::string_view column) const { return at(column).bytes; }
    // 0 for NULL.
    std::int64_t integer(std::string_view column) const { return at(column).integer; }
    // Nothing for NULL.
    std::optional<std::string> optional_text(std::string_view column) const {
        return is_null(column) ? std::nullopt : std::optional(text(column));
    }
    std::optional<std::int64_t> optional_integer(std::string_view column) const {
        return is_null(column) ? std::nullopt : std::optional(integer(column));
    }

private:
    const SqlValue& at(std::string_view column) const;

    Names names_;
    SqlValues values_;
};

// The message has no values of rows. The server answers 503.
struct DatabaseError : std::runtime_error {
    explicit DatabaseError(const std::string& message, bool transient = false)
        : std::runtime_error(message),
          is_transient(transient) {}

    bool is_transient;  // a deadlock, switchover or lost connection, before anything was committed
};

class Database;

// An open transaction, which only Database can make. A function that needs one takes it, so the
// compiler refuses a caller that has none.
class Transaction {
public:
    Transaction(const Transaction&) = delete;
    Transaction& operator=(const Transaction&) = delete;

    // Like those of Database.
    std::vector<Row> all(std::string_view sql, const SqlValues& values = {});
    std::optional<Row> one(std::string_view sql, const SqlValues& values = {});
    std::int64_t run(std::string_view sql, const SqlValues& values = {});
    // Serialises the transactions that lock the same name.
    void lock(std::string_view name);

    // For functions that work with or without a transaction. They join this one.
    operator Database&() const { return db_; }  // NOLINT(google-explicit-constructor)

private:
    friend class Database;

    explicit Transaction(Database& db) : db_(db) {}
    ~Transaction() = default;

    Database& db_;
};

// Whether this thread has an open transaction. Code that calls the network asserts that it has
// none: SQLite's only writer would wait for the reply, and a retry would repeat the call.
bool is_in_transaction();

class Database {
public:
    // `address` is a postgresql:// URL or the path of an SQLite file. Connects on first use.
    explicit Database(std::string address);
    ~Database();
    Database(const Database&) = delete;
    Database& operator=(const Database&) = delete;

    bool is_postgresql() const;
    const std::string& address() const;
    // Creates no SQLite file.
    bool has_table(std::string_view name);
    // Throws Failure if PostgreSQL's version, encoding, NULLs or pooler are unfit. If a version
    // without this check created the database, it returns the flaw as a warning instead.
    // REQUIRES: it comes before the first upgrade().
    std::optional<Message> check();

    // Each runs one statement, inside this thread's transaction if there is one.
    std::vector<Row> all(std::string_view sql, const SqlValues& values = {});
    std::optional<Row> one(std::string_view sql, const SqlValues& values = {});
    // Returns the number of changed rows.
    std::int64_t run(std::string_view sql, const SqlValues& values = {});

    // Commits what `work` writes, or rolls it back if it throws. After a transient error it calls
    // `work` again. A nested call joins the outer one.
    void transaction(const std::function<void(Transaction&)>& work);

    // Runs one more statement and commits, in one round trip. REQUIRES: texts are hexadecimal.
    using CommitWith = std::function<void(std::string_view sql, const SqlValues& values)>;
    // Gets a name that no other connection of any process has.
    using Commit = std::function<void(const std::string& connection, const CommitWith&)>;
    // From now on, `commit` ends each transaction that has changed a row, and `on_connect` is the
    // first transaction of each new connection to PostgreSQL. REQUIRES: no other thread runs.
    void watch(Commit commit, std::function<void()> on_connect);
    // A transaction that does not count as a change, for rows whose loss does not matter.
    void unwatched_transaction(const std::function<void(Transaction&)>& work);

    // Runs `work` while no other thread or process has the lock of this name. Without `waits`, it
    // returns false at once if one has.
    bool exclusively(std::string_view name, bool waits, const std::function<void()>& work);

    // Runs the steps of a part's schema that this database lacks, each in one transaction. A step
    // is statements separated by semicolons. The previous release may run beside this one, so a
    // step may drop or change only what that no longer uses. Throws if the database has more steps.
    void upgrade(std::string_view part, const std::vector<std::string_view>& steps);

    // Clears the old copies of moved rows in SQLite's file (page_gaps.h). Blocks no transaction.
    void clear_stale_rows(const std::function<bool()>& is_stopping);
    // Empties SQLite's write-ahead log, which still has the bytes of deleted rows.
    void truncate_log();
    // Writes a consistent copy of an SQLite database while it is in use.
    void copy_to(const std::string& file);

private:
    struct Pool;
    std::unique_ptr<Pool> pool_;
};

// Translates statements of a schema, which are written for SQLite.
std::string postgres_schema(std::string_view sql);

// Runs a statement for many rows, some hundred at a time, and returns what it selects. `{}` in
// `sql` becomes `($2, $3), ($4, $5), …`, numbered after the `common` values. In `(VALUES {}) AS v`
// the columns are v.column1, v.column2 and so on. PostgreSQL takes them for text, so pass numbers
// there as text, and CAST them.
std::vector<Row> run_in_bulk(
    Database& db, std::string_view sql, const SqlValues& common, std::span<const SqlValues> rows
);

// One row for each value, for run_in_bulk().
std::vector<SqlValues> as_rows(const auto& values) {
    std::vector<SqlValues> rows;
    rows.reserve(values.size());
    for (const auto& value : values) {
        rows.push_back({value});
    }
    return rows;
}

}  // namespace tanji::gateway
