#include "tools/gateway/core/backup/postgres_dump.h"

#include "tools/lib/base/failure.h"

#include <fstream>

#include <fmt/format.h>

namespace tanji::gateway {
namespace {

// `own` asks the catalogue, because a newer instance may have added tables. The test of the owner
// is for a role that only reads. `dependent` has the objects that need more than those tables.
constexpr std::string_view dump_scope = R"(WITH own AS (
    SELECT oid FROM pg_class
    WHERE relkind IN ('r', 'p') AND NOT relispartition AND pg_table_is_visible(oid)
        AND relnamespace <> 'pg_catalog'::regnamespace
        AND (has_table_privilege(oid, 'INSERT')
            OR relowner = (SELECT relowner FROM pg_class WHERE oid = 'marks'::regclass))
        AND (tableoid, oid) NOT IN (SELECT classid, objid FROM pg_depend WHERE deptype = 'e')),
dependent AS (
    SELECT classid, objid FROM pg_depend
    WHERE deptype = 'n' AND refobjid NOT IN (SELECT oid FROM own UNION SELECT indexrelid FROM pg_index)
    UNION SELECT classid, objid FROM pg_depend
        JOIN pg_attribute ON attrelid = refobjid AND attnum = refobjsubid
    WHERE refclassid = 'pg_class'::regclass AND atttypid >= 16384)
)";

// Each table's name, its columns' names, and their definitions. Built-in types have OIDs below
// 16384, and the collation "C" has 950.
constexpr std::string_view dump_tables = R"(
SELECT attrelid::regclass::text, string_agg(quote_ident(attname), ', ' ORDER BY attnum),
    string_agg(concat_ws(' ', quote_ident(attname),
        CASE WHEN atttypid < 16384 THEN format_type(atttypid, atttypmod) ELSE 'text' END,
        CASE WHEN attcollation = 950 THEN 'COLLATE "C"' END,
        CASE WHEN attnotnull THEN 'NOT NULL' END,
        (SELECT 'DEFAULT ' || pg_get_expr(adbin, adrelid) FROM pg_attrdef
            WHERE adrelid = attrelid AND adnum = attnum AND attgenerated = ''
                AND (tableoid, oid) NOT IN (TABLE dependent))), ', ' ORDER BY attnum)
FROM pg_attribute WHERE attrelid IN (TABLE own) AND attnum > 0 AND NOT attisdropped
GROUP BY attrelid ORDER BY 1)";

// Foreign keys come last, because they need the unique indexes.
constexpr std::string_view dump_constraints_and_indexes = R"(
SELECT format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname,
    pg_get_constraintdef(oid)), contype = 'f'
FROM pg_constraint WHERE conrelid IN (TABLE own) AND contype IN ('p', 'u', 'c', 'f')
    AND (tableoid, oid) NOT IN (TABLE dependent)
UNION ALL
SELECT pg_get_indexdef(indexrelid, 0, true), false
FROM pg_index WHERE indrelid IN (TABLE own) AND indisvalid
    AND indexrelid NOT IN (SELECT conindid FROM pg_constraint WHERE contype <> 'f')
    AND ('pg_class'::regclass::oid, indexrelid) NOT IN (TABLE dependent)
ORDER BY 2, 1)";

// How a value reads as text must be the same where the script is written and where it runs.
constexpr std::string_view text_settings =
    "SET LOCAL bytea_output = hex; SET LOCAL DateStyle = ISO; SET LOCAL TimeZone = UTC;"
    " SET LOCAL IntervalStyle = postgres; SET LOCAL extra_float_digits = 3;\n";

// A statement that fails unless the table has the rows that it has now, in any order.
std::string check_of_rows(
    tools::Postgres& server, const std::string& table, const std::string& columns
) {
    const std::string sum = fmt::format(
        "SELECT coalesce(sum(('x' || encode(sha256(convert_to(ROW({})::text, 'UTF8')), 'hex'))"
        "::bit(60)::bigint), 0) FROM {}",
        columns,
        table
    );
    return fmt::format(
        "DO $check$ #variable_conflict use_column\n"  // a column may be named `found`
        "BEGIN IF ({}) <> {} THEN RAISE 'this backup is damaged, so restore an earlier one: a "
        "value has changed'; END IF; END $check$;\n",
        sum,
        server.run(sum).at(0).at(0)
    );
}

}  // namespace

void dump_postgres(tools::Postgres& server, const std::string& file, const std::string& sql) {
    const auto select = [&](std::string_view query) {
        return server.run(fmt::format("{}{}", dump_scope, query));
    };
    // The locks keep an upgrade from changing a table after the snapshot, which they precede.
    const auto names = select("SELECT string_agg(oid::regclass::text, ', ') FROM own");
    server.run(fmt::format(
        "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SET LOCAL statement_timeout = 0;"
        " SET LOCAL row_security = off; LOCK TABLE {} IN ACCESS SHARE MODE;"
        " SELECT set_config(name, '0', true) FROM pg_settings"
        " WHERE name IN ('idle_in_transaction_session_timeout', 'transaction_timeout')",
        names.at(0).at(0)
    ));
    server.run(std::string(text_settings));
    const std::string schema =
        server.run("SELECT relnamespace::regnamespace FROM pg_class WHERE oid = 'marks'::regclass")
            .at(0)
            .at(0);
    std::ofstream script(file);
    script << "\\set ON_ERROR_STOP on\nSET client_encoding = 'UTF8';\nSET statement_timeout = 0;\n"
           << "BEGIN;\n"
           << text_settings;
    if (schema != "public") {
        script << fmt::format("CREATE SCHEMA IF NOT EXISTS {};\n", schema);
    }
    script << fmt::format("SET search_path = {};\n", schema);
    for (const auto& table : select(dump_tables)) {
        script << fmt::format(
            "CREATE TABLE {0} ({1});\nCOPY {0} FROM stdin;\n", table[0], table[2]
        );
        if (script) {
            server.copy_out(fmt::format("SELECT {} FROM {}", table[1], table[0]), script);
        }
        script << "\\.\n" << check_of_rows(server, table[0], table[1]);
    }
    for (const auto& statement : select(dump_constraints_and_indexes)) {
        script << statement[0] << ";\n";
    }
    // psql exits with 0 at the end of a truncated file too.
    script << sql << ";\nCOMMIT;\n\\echo restored\n";
    script.close();
    if (!script) {
        tools::fail("cannot complete {}", file);
    }
}

}  // namespace tanji::gateway
