// `tanji watch`: a transparency log monitor. Each round verifies the cosigned checkpoints of
// several nodes, and checks with consistency proofs that they agree with one another (no split
// view), with their anchors, with earlier audits and with what they showed before. It raises an
// alarm for a fork, a rollback, a stalled or unreachable node, or an overdue anchor, once until it
// clears.

#pragma once

#include "ledger/base/time.h"
#include "tools/cmd/terminal/cli_context.h"
#include "tools/lib/audit/log_tree.h"
#include "tools/lib/trust/anchor_trust.h"
#include "tools/lib/trust/trust.h"

#include <optional>
#include <string>
#include <vector>

#include <sys/types.h>

namespace tanji::tools {

// What a node showed in an earlier round.
struct WatchedNode {
    std::string note;         // its newest checkpoint; empty if it was never seen
    TimeMs behind_since = 0;  // since then others grew and it did not; 0: it keeps up
    bool has_anchors = false;

    bool operator==(const WatchedNode&) const = default;
};

// Reads and writes one file per node in the user's state folder, so that `--once` remembers, too. A
// node without a file was never seen.
WatchedNode recall(const std::string& url);
void remember(const std::string& url, const WatchedNode& node);

// Something about a node that its users should know.
struct Alarm {
    std::string node;  // URL
    std::string kind;  // history, shrunk, stalled, late, unsigned, broken, silent
    std::string message;
};

struct WatchSettings {
    std::vector<std::string> nodes;
    AnchorTrust outsiders;
    TimeMs stalled_after = 0;  // a node may be behind for this long
    TimeMs late_after = 0;     // a leaf may be without an anchor for this long
};

// One round over the nodes of one ledger.
class MonitorRound {
public:
    MonitorRound(const CliContext& tool, const WatchSettings& settings, TimeMs now)
        : tool_(tool),
          settings_(settings),
          now_(now) {}

    // Fails only if the user has pinned none of these ledgers, or local files are damaged.
    std::vector<Alarm> run();

private:
    struct Seen {
        std::string url;
        std::optional<LogTree> log = {};  // empty if it is silent or unsigned
        std::uint64_t cosigned_at = 0;
        WatchedNode before = {};
        WatchedNode now = {};
    };

    void look(Seen& seen);
    bool follow(const std::string& url, Trust& trust) const;
    void compare_with_past(Seen& seen);
    void compare_with_others(std::vector<Seen>& nodes);
    void compare_with_audits(Seen& seen);
    void check_progress(Seen& seen, TreeSize greatest);
    bool continues(Seen& seen, const std::string& note, std::string_view what);
    void check_anchors(Seen& seen);
    void raise(const Seen& seen, std::string_view kind, std::string message);

    const CliContext& tool_;
    const WatchSettings& settings_;
    TimeMs now_;
    std::optional<Trust> trust_;  // in the ledger of the first node that proved its log
    // Of a node that has never proved its log. It ends the round only if no other node does.
    std::optional<CliError> setup_error_;
    std::vector<Alarm> alarms_;
};

// Runs the user's shell command for alarms. The alarm is only in its environment: TANJI_ALARM has
// the message, TANJI_ALARM_KIND and TANJI_ALARM_NODE say what and where. So no text from a node
// ever gets into a shell line.
class AlarmCommand {
public:
    // Does nothing if `command` is empty.
    explicit AlarmCommand(std::string command) : command_(std::move(command)) {}
    ~AlarmCommand() { wait(); }
    AlarmCommand(const AlarmCommand&) = delete;
    AlarmCommand& operator=(const AlarmCommand&) = delete;

    // Starts the command and does not wait for it. Returns why it could not be started, or nothing.
    std::string run(const Alarm& alarm);
    // Waits for all that were started.
    void wait();

private:
    std::string command_;
    std::vector<pid_t> running_;
};

}  // namespace tanji::tools
