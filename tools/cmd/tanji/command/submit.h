// The subcommands for raw commands: `tanji submit` sends commands or envelopes from a file, `send`
// builds any type from NAME=VALUE fields, and `cosign` adds a signature to a saved envelope after
// showing it. All commands of a file are read and signed before the first is sent, but they are not
// executed atomically.

#pragma once

#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/terminal/cli_context.h"

#include <string>
#include <string_view>
#include <vector>

namespace tanji::tools {

struct SubmitOptions {
    std::string file;  // `-` for stdin
    SendOptions send;
};
void submit(CliContext& tool, const SubmitOptions& options);
// Completes, signs and sends these commands; an error in one of them stops all. Envelopes are sent
// as they are. `source` says where they were read from (kept_lists.h).
void send_all(
    CliContext& tool,
    const std::vector<std::string_view>& commands,
    std::string source,
    const SendOptions& options
);
void cosign(CliContext& tool, const SubmitOptions& options);
// Shows what a saved envelope contains, without signing it.
void show_envelope(const CliContext& tool, const std::string& file);

}  // namespace tanji::tools
