// The read-only subcommands: `tanji status`, `show`, `list`, `reads` and `version`. They print what
// a node's REST API returns, without verifying it. `tanji reads` merges the disclosure logs of
// several nodes, because each knows only what it disclosed itself, and names the nodes that were
// not asked.

#pragma once

#include "tools/cmd/terminal/cli_context.h"

#include <string>

namespace tanji::tools {

class Group;
void register_doctor(Group& top);  // doctor.cpp

void version(CliContext& tool);

struct ReadsOptions {
    std::string account;  // empty: the account remembered for --key
};
// Shows a holder which members have read its data, from all nodes that --node names.
void show_reads(CliContext& tool, const ReadsOptions& options);

}  // namespace tanji::tools
