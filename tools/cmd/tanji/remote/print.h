// Renders a node's JSON replies as text: indented fields, tables and account summaries. Times
// appear in the ledger's time zone. A list drops the columns that do not fit the terminal, and says
// which; --json always has everything.

#pragma once

#include "ledger/base/json.h"
#include "tools/cmd/terminal/cli_context.h"

#include <functional>
#include <string>
#include <vector>

namespace tanji::tools {

// One line for each field, nested values indented. Lists of similar objects become tables.
void print_value(const CliContext& tool, const JsonValue& value, const std::string& indent);

// Whether the `counted_ug` of a batch is 0 only because the caller may not read it.
bool withholds_counted(const JsonValue& batch);

// Grams with three decimals: `112.080`. Smaller parts are dropped.
std::string grams_text(Int128 micrograms);

// The text as one word of a command line.
std::string shell_quote(const std::string& text);

// Prints a table. The fields of the first object are its columns.
void print_list(const CliContext& tool, const JsonValue::Array& data);

// Prints what a node has listed: a table with a row for each element, or with --json the elements.
void print_rows(
    const CliContext& tool,
    std::vector<std::string> head,
    const JsonValue::Array& data,
    const std::function<std::vector<std::string>(const JsonValue&)>& row_of
);

// Prints an account for its holder: points by programme with the days on which they become
// available or expire, holds, grams by class, keys and what is about to happen to them. `account`
// is the reply of GET /v1/accounts/{account}.
void print_account(const CliContext& tool, const JsonValue& account);

}  // namespace tanji::tools
