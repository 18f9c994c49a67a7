#include "tools/cmd/tanji/check/watch.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/log/leaf.h"
#include "ledger/log/merkle.h"
#include "ledger/log/note.h"
#include "tools/cmd/tanji/check/check.h"
#include "tools/cmd/terminal/subcommand.h"
#include "tools/lib/audit/anchor_check.h"
#include "tools/lib/audit/audit_past.h"
#include "tools/lib/audit/follow.h"
#include "tools/lib/base/files.h"
#include "tools/lib/client/node_text.h"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <ostream>
#include <set>
#include <thread>

#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

namespace tanji::tools {
namespace {

using AlarmName = std::pair<std::string, std::string>;  // node and kind

AlarmName name_of(const Alarm& alarm) {
    return {alarm.node, alarm.kind};
}

void print_alarm(const CliContext& tool, const Alarm& alarm, TimeMs now) {
    if (tool.json) {
        JsonWriter out;
        out.open_object().member("time", static_cast<std::uint64_t>(now));
        out.member("node", alarm.node).member("kind", alarm.kind);
        tool.print(out.member("sentence", alarm.message).close_object().text());
    } else {
        tool.print(fmt::format("{} ALARM {}", local_time_text(now), alarm.message));
    }
    tool.out.flush();  // stdout may be a pipe
}

// Another history is worse than a node that does not answer.
Exit exit_for(const std::vector<Alarm>& alarms) {
    const auto has = [&](std::string_view kind) {
        return std::ranges::count(alarms, kind, &Alarm::kind) > 0;
    };
    if (has("history")) {
        return Exit::fork;
    }
    return std::ranges::all_of(alarms, [](const Alarm& one) { return one.kind == "silent"; })
               ? Exit::unavailable
               : Exit::unproven;
}

WatchSettings settings_of(const WatchOptions& options) {
    auto outsiders = find_anchor_trust(options.anchors);
    const auto milliseconds = [](const std::string& text) {
        return parse_duration(text).value_or(0) * tanji::ms_per_s;
    };
    return WatchSettings{
        .nodes = options.nodes,
        .outsiders = std::move(outsiders),
        .stalled_after = milliseconds(options.stalled),
        .late_after = milliseconds(options.late),
    };
}

}  // namespace

void watch(CliContext& tool, const WatchOptions& options) {
    const auto settings = settings_of(options);
    AlarmCommand command(options.run);
    std::set<AlarmName> known;  // an alarm is raised once, until it is over
    for (;;) {
        const TimeMs now = now_ms();
        auto alarms = MonitorRound(tool, settings, now).run();
        std::set<AlarmName> raised;
        for (const Alarm& alarm : alarms) {
            if (raised.insert(name_of(alarm)).second && !known.contains(name_of(alarm))) {
                print_alarm(tool, alarm, now);
                if (const std::string error = command.run(alarm); !error.empty()) {
                    tool.log_info(error);
                }
            }
        }
        for (const auto& [node, kind] : known) {
            if (!raised.contains({node, kind})) {
                tool.log_info(fmt::format("{}: the alarm is over: {}", node, kind));
            }
        }
        known = std::move(raised);
        if (options.once) {
            if (alarms.empty()) {
                tool.tick(true, fmt::format("{} nodes tell one history", options.nodes.size()));
                return;
            }
            fail(exit_for(alarms), "{} alarms", alarms.size());
        }
        std::this_thread::sleep_for(std::chrono::seconds(
            std::max<std::int64_t>(parse_duration(options.every).value_or(0), 1)
        ));
    }
}

void register_watch(Group& top) {
    Subcommand command = top.add("watch", "monitor nodes for forks, stalls and missing anchors");
    command.examples(
        "tanji watch http://127.0.0.1:8460 http://127.0.0.1:8470",
        "tanji watch http://127.0.0.1:8460 --run 'echo \"$TANJI_ALARM\" | mail me'",
        "tanji watch http://127.0.0.1:8460 --once   for cron"
    );
    auto& options = command.run_with(watch);
    constexpr std::int64_t max_seconds = 30LL * 86'400;
    command.option("NODES", &options.nodes, "URLs of nodes of one ledger").required();
    command.option(
        "--once",
        &options.once,
        "look once; exit status 6 for another history, 5 if nodes do not answer, 4 for "
        "other alarms"
    );
    command.option("--every", &options.every, "time between two looks; default: 1m")
        .lasting(max_seconds);
    command.option("--run", &options.run, "shell command for each alarm, which is in $TANJI_ALARM");
    command.option("--stalled", &options.stalled, "how long a node may be behind; default: 10m")
        .lasting(max_seconds);
    command.option("--late", &options.late, "how long a leaf may have no anchor; default: 3h")
        .lasting(max_seconds);
    add_anchors_options(command, options.anchors);
}

namespace {

// The ledger time of a leaf.
TimeMs time_of_leaf(const CliContext& tool, const LogTree& log, LeafIndex index) {
    AuditSource source = AuditSource::of(tool, log.name());
    const std::uint64_t n = index / ledger::tile_entries;
    const auto file =
        read_bundle_file([&](const std::string& name) { return source.get(name); }, n, log.size());
    const auto leaf = ledger::read_leaf(file.read_entries().at(index % ledger::tile_entries).text);
    if (!leaf) {
        not_proven("{}: {}: {}", log.name(), file.name(), leaf.error().detail);
    }
    return leaf->time;
}

// Whether it contradicts the log without a quorum. An honest mirror may have copied such an anchor.
bool is_invented(const ledger::Anchor& anchor, LogTree& log, const ledger::Pinned& pinned) {
    const auto verdict = ledger::check_note(anchor.note, pinned);
    if ((verdict && verdict->finality == ledger::Finality::certified) ||
        checkpoint_of(anchor).size > log.size()) {
        return false;
    }
    const auto fork = try_call([&] { return fork_from(anchor.note, log); });
    return fork && fork->has_value();
}

// The kind of alarm for a comparison that failed.
std::string_view kind_of_failure(const CliError& failed) {
    if (failed.cause == Exit::fork) {
        return "history";
    }
    // What the node shows is inconsistent, or it shows nothing.
    return failed.cause == Exit::unproven ? "broken" : "silent";
}

}  // namespace

std::vector<Alarm> MonitorRound::run() {
    std::vector<Seen> nodes;
    for (const std::string& url : settings_.nodes) {
        Seen& seen = nodes.emplace_back(Seen{.url = url});
        auto before = recall(url);
        seen.before = std::move(before);
        seen.now = seen.before;
        look(seen);
    }
    if (!trust_ && setup_error_) {
        throw CliError{*setup_error_};
    }
    compare_with_others(nodes);
    TreeSize greatest = 0;
    for (const Seen& seen : nodes) {
        greatest = std::max(greatest, seen.log ? seen.log->size() : 0);
    }
    for (Seen& seen : nodes) {
        if (seen.log) {
            check_progress(seen, greatest);
            compare_with_past(seen);
            compare_with_audits(seen);
            check_anchors(seen);
        }
        if (const auto saved = try_call([&] { return remember(seen.url, seen.now); }); !saved) {
            tool_.log_info(saved.error().message);
        }
    }
    return std::move(alarms_);
}

// A node chooses a part of the message, which reaches a terminal, and the environment of the
// alarm's command.
void MonitorRound::raise(const Seen& seen, std::string_view kind, std::string message) {
    constexpr std::size_t message_bytes_max = 4'096;
    if (message.size() > message_bytes_max) {
        message.resize(message.rfind(' ', message_bytes_max) + 1);
        message += "…";
    }
    alarms_.push_back({seen.url, std::string(kind), without_controls(message, "\n")});
}

void MonitorRound::look(Seen& seen) {
    const auto refuse_node = [&](std::string_view kind, const CliError& error) {
        if (error.cause == Exit::usage && seen.before.note.empty()) {
            setup_error_ = error;
        }
        raise(seen, kind, fmt::format("{}: {}", seen.url, error.message));
    };
    auto log = try_call([&] { return LogTree::open(AuditSource::of(tool_, seen.url), seen.url); });
    if (!log) {
        return refuse_node("silent", log.error());
    }
    auto found = try_call([&] {
        return trust_ ? *trust_ : find_trust(tool_, {}, log->checkpoint().origin, log->note());
    });
    if (!found) {
        return refuse_node("unsigned", found.error());
    }
    Trust trust = std::move(*found);
    auto verdict = try_call([&] { return check_signatures(*log, trust.pinned); });
    if (!verdict && follow(seen.url, trust)) {
        verdict = try_call([&] { return check_signatures(*log, trust.pinned); });
    }
    if (!verdict) {
        raise(seen, "unsigned", verdict.error().message);
        return;
    }
    trust_ = std::move(trust);
    seen.cosigned_at = verdict->cosigned_at;
    seen.log = std::move(*log);
}

// Learns which members sign now. The pinned genesis file has to prove it.
bool MonitorRound::follow(const std::string& url, Trust& trust) const {
    if (!trust.genesis) {
        return false;
    }
    CliContext asked = tool_;
    asked.node = url;
    asked.token_file.clear();  // only public data is read
    Remote remote(asked);
    const auto proven = try_call([&] {
        return follow_memberships(getter_of(remote), *trust.genesis, trust.pinned, {});
    });
    if (proven) {
        trust.pinned = followed(std::move(trust.pinned), proven->membership_history);
    }
    return proven.has_value();
}

// The node with the longest log is the reference for the others, unless it withholds its tiles.
void MonitorRound::compare_with_others(std::vector<Seen>& nodes) {
    const auto longest = std::ranges::max_element(nodes, {}, [](const Seen& seen) {
        return seen.log ? seen.log->size() : 0;
    });
    for (Seen& seen : nodes) {
        if (&seen == &*longest || !seen.log) {
            continue;
        }
        if (const auto prefix = try_call([&] { return longest->log->beginning(seen.log->size()); });
            !prefix) {
            const std::string message = fmt::format("{}: {}", longest->url, prefix.error().message);
            raise(*longest, kind_of_failure(prefix.error()), message);
            longest->log.reset();
            return compare_with_others(nodes);
        }
        if (auto same = try_call([&] {
                return check_same_history(*longest->log, *seen.log, trust_->pinned);
            });
            !same) {
            raise(seen, kind_of_failure(same.error()), same.error().message);
        }
    }
}

void MonitorRound::check_progress(Seen& seen, TreeSize greatest) {
    const auto before = try_call([&] { return checkpoint_in(seen.before.note); });
    const bool is_stuck = before && seen.log->size() <= before->size && seen.log->size() < greatest;
    if (!is_stuck) {
        seen.now.behind_since = 0;
        return;
    }
    if (seen.now.behind_since == 0) {
        seen.now.behind_since = now_;
    }
    if (now_ - seen.now.behind_since >= settings_.stalled_after) {
        raise(
            seen,
            "stalled",
            fmt::format(
                "{} has not grown since {}: it has {} leaves, another node has {}",
                seen.url,
                local_time_text(seen.now.behind_since),
                seen.log->size(),
                greatest
            )
        );
    }
}

void MonitorRound::compare_with_past(Seen& seen) {
    const auto before = try_call([&] { return checkpoint_in(seen.before.note); });
    if (before && has_lost_leaves(*trust_, *before)) {
        seen.now.note = seen.log->note();
        return;
    }
    if (before && before->size > seen.log->size()) {
        // An older copy of the same history is no alarm, as after a restart.
        const auto then = ledger::check_note(seen.before.note, trust_->pinned);
        if (then && seen.cosigned_at > then->cosigned_at + clock_tolerance_s) {
            raise(
                seen,
                "shrunk",
                fmt::format(
                    "{} has only {} leaves left of {}", seen.url, seen.log->size(), before->size
                )
            );
        }
        return;
    }
    if (!before || continues(seen, seen.before.note, "what it showed before")) {
        seen.now.note = seen.log->note();
    }
}

// Compares the log with the checkpoint and the conflicting roots that local audits saved.
void MonitorRound::compare_with_audits(Seen& seen) {
    const Hash& ledger = trust_->pinned.ledger;
    const auto other = try_call([&] { return find_other_root(ledger, *seen.log); });
    if (!other) {
        return raise(seen, kind_of_failure(other.error()), other.error().message);
    }
    if (*other) {
        return raise(
            seen,
            "history",
            fmt::format(
                "{} tells another history: {} holds another root for the first {} leaves, as an "
                "audit found",
                seen.url,
                (*other)->source,
                (*other)->size
            )
        );
    }
    const auto path = audits_folder(ledger) / "checkpoint";
    std::error_code error;
    const auto note = std::filesystem::exists(path, error) ? try_read_file(path) : std::string();
    const auto last = note ? try_call([&] { return checkpoint_in(*note); }) : ledger::Checkpoint();
    if (last && last->size > 0 && last->size <= seen.log->size()) {
        continues(seen, *note, "what the last audit saw");
    }
}

// Raises the alarm if the node's log does not continue a checkpoint that is at most as long.
bool MonitorRound::continues(Seen& seen, const std::string& note, std::string_view what) {
    const auto fork = try_call([&] { return fork_from(note, *seen.log); });
    if (fork && !*fork) {
        return true;
    }
    if (!fork) {
        raise(seen, kind_of_failure(fork.error()), fork.error().message);
        return false;
    }
    const std::string evidence = save_evidence(**fork, trust_->pinned);
    raise(seen, "history", fmt::format("{} contradicts {}: {}", seen.url, what, evidence));
    return false;
}

void MonitorRound::check_anchors(Seen& seen) {
    AuditSource source = AuditSource::of(tool_, seen.url);
    const auto newest = try_call([&] { return newest_anchors(source, seen.url); });
    if (!newest) {
        return raise(seen, kind_of_failure(newest.error()), newest.error().message);
    }
    TreeSize covered = 0;
    for (const NamedAnchor& each : *newest) {
        const TreeSize size = checkpoint_of(each.anchor).size;
        if (is_invented(each.anchor, *seen.log, trust_->pinned)) {
            tool_.log_info(fmt::format("{} does not count: it has no quorum", each.name));
            continue;
        }
        const bool counts =
            settings_.outsiders.require == 0 ||
            check_anchor(tool_, each.anchor, settings_.outsiders).standing == AnchorStatus::proven;
        // A longer tree was anchored after the checkpoint was read.
        const bool fits = size > seen.log->size() || continues(seen, each.anchor.note, each.name);
        if (fits && counts) {
            covered = std::max(covered, size);
        }
    }
    const bool is_anchored =
        seen.before.has_anchors || !newest->empty() || settings_.outsiders.require > 0;
    seen.now.has_anchors = is_anchored;
    if (!is_anchored || covered >= seen.log->size()) {
        return;
    }
    const auto since = try_call([&] { return time_of_leaf(tool_, *seen.log, covered); });
    if (!since) {
        return raise(seen, kind_of_failure(since.error()), since.error().message);
    }
    if (now_ - *since >= settings_.late_after) {
        raise(
            seen,
            "late",
            fmt::format(
                "{} has no anchor for leaf {}, which is of {}",
                seen.url,
                covered,
                local_time_text(*since)
            )
        );
    }
}

namespace {

constexpr std::size_t watched_bytes_max = 2 * ledger::note_bytes_max;

std::filesystem::path file_of(const std::string& url) {
    return state_folder() / "watch" / (sha256(url).hex().substr(0, 32) + ".json");
}

}  // namespace

WatchedNode recall(const std::string& url) {
    const auto path = file_of(url);
    std::error_code error;
    if (!std::filesystem::exists(path, error)) {
        return WatchedNode{};
    }
    auto text = read_file(path, watched_bytes_max);
    const auto value = parse_json(text);
    JsonErrors errors;
    const JsonValue whole = value.value_or(JsonValue{});
    JsonReader in(whole, "", errors);
    in.text("node", watched_bytes_max);
    WatchedNode node{
        .note = in.document("note", ledger::note_bytes_max),
        .behind_since = static_cast<TimeMs>(
            in.integer("behind_since", 0, static_cast<std::uint64_t>(time_ms_max))
        ),
        .has_anchors = in.boolean("has_anchors"),
    };
    in.finish();
    if (errors.any()) {
        fail("{} is damaged: remove it", path.string());
    }
    return node;
}

void remember(const std::string& url, const WatchedNode& node) {
    const auto path = file_of(url);
    JsonWriter out;
    out.open_object().member("node", url).member("note", node.note);
    out.member("behind_since", static_cast<std::uint64_t>(node.behind_since));
    out.member("has_anchors", node.has_anchors).close_object();
    save_file(path, out.text());
}

namespace {

// The environment of this process without earlier alarms, and with this one.
std::vector<std::string> environment_with(const Alarm& alarm) {
    constexpr std::string_view ours = "TANJI_ALARM";
    std::vector<std::string> variables;
    for (char** variable = environ; *variable != nullptr; ++variable) {
        if (!std::string_view(*variable).starts_with(ours)) {
            variables.emplace_back(*variable);
        }
    }
    variables.push_back("TANJI_ALARM=" + alarm.message);
    variables.push_back("TANJI_ALARM_KIND=" + alarm.kind);
    variables.push_back("TANJI_ALARM_NODE=" + alarm.node);
    return variables;
}

std::vector<char*> pointers_to(std::vector<std::string>& texts) {
    std::vector<char*> pointers;
    for (std::string& text : texts) {
        pointers.push_back(text.data());
    }
    pointers.push_back(nullptr);
    return pointers;
}

}  // namespace

std::string AlarmCommand::run(const Alarm& alarm) {
    if (command_.empty()) {
        return {};
    }
    std::erase_if(running_, [](pid_t child) { return waitpid(child, nullptr, WNOHANG) != 0; });
    // Another shell waits for the command, so that its failure is reported at once.
    const std::string script = R"(/bin/sh -c "$0" || echo "\`$0\` failed with exit status $?" >&2)";
    std::vector<std::string> words{"sh", "-c", script, command_};
    std::vector<std::string> variables = environment_with(alarm);
    pid_t child = 0;
    const int error = posix_spawn(
        &child,
        "/bin/sh",
        nullptr,
        nullptr,
        pointers_to(words).data(),
        pointers_to(variables).data()
    );
    if (error != 0) {
        return fmt::format("cannot run {}: {}", command_, std::strerror(error));
    }
    running_.push_back(child);
    return {};
}

void AlarmCommand::wait() {
    for (const pid_t child : running_) {
        while (waitpid(child, nullptr, 0) < 0 && errno == EINTR) {
        }
    }
    running_.clear();
}

}  // namespace tanji::tools
