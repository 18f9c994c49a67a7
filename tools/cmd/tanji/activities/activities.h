// The subcommands of verifiers and registrars: `tanji waiting` lists the batches to attest by
// deadline, `tanji show sample` prints the records to check, `tanji attest` (attest.cpp) signs a
// verdict, and `tanji revoke` (activity.cpp) claws back what a batch issued.

#pragma once

#include "tools/cmd/tanji/command/sending.h"
#include "tools/cmd/terminal/cli_context.h"

#include <cstdint>
#include <string>
#include <vector>

namespace tanji::tools {

struct AttestOptions {
    std::string batch;
    bool all = false;  // in place of `batch`: all that can be accepted now
    bool accept = false;
    bool reject = false;
    std::string except;
    std::string level = "limited";
    std::uint32_t sampled = 0;  // 0: as many as the rules require
    std::string method;         // sample, all, program; empty: it follows from the other options
    // From rules 3 on.
    std::string looked;     // records that were reviewed: ranges, or `drawn` for the whole sample
    std::string wrong;      // with `reject`: the records that were wrong
    std::string statement;  // file with the public statement; empty: a summary
    std::string draw_key;   // file of the key with which the draw key was added; empty: --key
    bool has_no_draw = false;  // with `reject`: the draw key for this batch is lost
    std::string evidence;      // the report
    std::string reason;
    SendOptions send;
};
void attest(CliContext& tool, const AttestOptions& options);

struct RevokeOptions {
    std::string batch;
    std::string records;  // empty: all
    std::string reason = "other";
    bool free = false;
    std::string evidence;
    SendOptions send;
};
void revoke(CliContext& tool, const RevokeOptions& options);
// Shows the sampled records of a batch to a verifier.
void show_sample(const CliContext& tool, const std::string& batch, const std::string& draw_key);

struct WaitingOptions {
    std::string verifier;  // empty: the member that owns --key
};
// The ids of the batches that the member of --key can accept now, the most urgent first.
std::vector<std::string> acceptable_batches(const CliContext& tool, Remote& remote);
void list_waiting(CliContext& tool, const WaitingOptions& options);

}  // namespace tanji::tools
