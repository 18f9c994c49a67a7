// The annual statement of `tanji audit --statement`: one JSON object, from which the printable page
// in Chinese and English and the terminal's summary are made. It names no account. It is still
// confidential, because exact less published grams can be one person's; a random salt in the page
// keeps its public digest from confirming a guess.

#pragma once

#include "tools/cmd/tanji/check/audit_report.h"
#include "tools/cmd/tanji/check/year_books.h"

namespace tanji::tools {

// Fails if the options cannot give a statement, or if its file exists, which may be signed.
void check_statement_options(const CliContext& tool, const AuditOptions& options);

// Writes statement-YEAR.html, readable only by its owner, and returns its facts with `file` and
// `sha256`.
JsonValue write_statement(
    const CliContext& tool,
    const AuditOptions& options,
    const Audited& audited,
    const YearBooks& books
);

// Prints the exact grams of each class, and how to sign the file.
void print_statement(const CliContext& tool, const JsonValue& statement);

}  // namespace tanji::tools
