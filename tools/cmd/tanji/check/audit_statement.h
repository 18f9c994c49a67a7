// The annual statement of `tanji audit --statement`: one JSON object, from which the printable page
// in Chinese and English and the terminal's summary are made. It names no account. It is still
// confidential, because exact less published grams can be one person's; a random salt in the page
// keeps its public digest from confirming a guess.

#pragma once

#include "tools/cmd/tanji/check/audit_report.h"
#include "tools/lib/audit/year_books.h"

namespace tanji::tools {

// Fails if the options cannot give a statement, or if its file exists, which may be signed.
void check_statement_options(const CliContext& tool, const AuditOptions& options);

// Fails if an earlier audit saw more than these `size` leaves: the totals of a lagging or restored
// node would be too low. Also fails for a --from beyond the log. REQUIRES: history.gather() has
// run.
void check_statement_log(const AuditOptions& options, const AuditHistory& history, TreeSize size);

// The node's answer to GET /v1/money, or null if the token does not get it.
JsonValue read_exact_money(const CliContext& tool);

// Writes statement-YEAR.html, readable only by its owner, and returns its facts with `file` and
// `sha256`. It reconciles the year's points with `node_books`, as far as that has them.
JsonValue write_statement(
    const AuditOptions& options,
    const Audited& audited,
    const YearBooks& books,
    const JsonValue& node_books
);

// Prints the exact grams of each class, and how to sign the file.
void print_statement(const CliContext& tool, const JsonValue& statement);

}  // namespace tanji::tools
