#include "tools/gateway/core/health.h"

#include "ledger/base/text.h"
#include "tools/gateway/core/recovery.h"
#include "tools/gateway/core/registry.h"
#include "tools/gateway/core/restored_copy.h"

#include <array>
#include <bit>

#include <unistd.h>

namespace tanji::gateway {
namespace {

struct WriteProbe {
    TimeS time = 0;
    std::optional<std::string> filler = {};  // only a running gateway writes one

    static std::optional<WriteProbe> parse(const std::string& text) {
        const std::size_t space = text.find(' ');
        const auto stored = parse_int<TimeS>(text.substr(0, space));
        const auto rest = text.contains(' ') ? std::optional(text.substr(space + 1)) : std::nullopt;
        return stored ? std::optional(WriteProbe{*stored, rest}) : std::nullopt;
    }
    static std::string print(const WriteProbe& probe) {
        return std::to_string(probe.time) + (probe.filler ? ' ' + *probe.filler : "");
    }
};
const Mark<WriteProbe, WriteProbe> probe_mark{"probe"};

constexpr std::chrono::seconds probe_timeout{30};
constexpr std::size_t large_probe_bytes = 128UZ * 1024;
// Requests are served up to this difference, which covers a wrong time zone.
constexpr TimeMs clock_lead_served_ms = 86'400'000;
// A rolling upgrade takes a trusted node away for less.
constexpr TimeS trusted_absence_alarm_s = 300;
constexpr unsigned checks_before_alarm = 4;  // so that a restart of the node raises none

}  // namespace

std::string host_name() {
    std::array<char, 256> name{};
    gethostname(name.data(), name.size() - 1);
    return name.data();
}

Problem clock_wrong() {
    return {
        503,
        "clock_wrong",
        clock_state().lead_ms < 0
            ? tr("the gateway's clock is more than five minutes behind the node's: try again later")
            : tr("the gateway's clock is more than five minutes ahead of the node's: try again "
                 "later")
    };
}

bool is_time_unknown(Gateway& gateway) {
    if (!gateway.nodes().is_clock_wrong()) {
        return false;
    }
    const ClockState clock = clock_state();
    return clock.rests_on_one_node && std::abs(clock.lead_ms) > clock_lead_served_ms;
}

std::optional<TimeS> last_probe(Gateway& gateway) {
    return probe_mark.read(gateway.db()).transform([](const WriteProbe& last) {
        return last.time;
    });
}

bool has_probed_since(Gateway& gateway, TimeS time) {
    const WriteProbe last = probe_mark.read_or_default(gateway.db());
    return last.filler && last.time >= time;
}

void note_alive(Gateway& gateway) {
    probe_mark.write(gateway.db(), WriteProbe{.time = now()});
}

void Health::check_database(Gateway& gateway) {
    std::unique_lock guard(mutex_);
    const bool is_doubted = doubts_database_.exchange(false) || database_fault_;
    writing_since_ = std::chrono::steady_clock::now();
    guard.unlock();
    const auto probe = [&](const std::string& filler) {
        gateway.db().unwatched_transaction([&] {
            probe_mark.write(gateway.db(), WriteProbe{now(), filler});
        });
    };
    std::optional<Message> fault;
    try {
        if (is_doubted) {  // on a full disk, a small row may still fit into an existing page
            probe(to_hex(random_bytes(large_probe_bytes)));
        }
        probe(random_id());
    } catch (...) {
        fault = tr("the database cannot store data: {}", current_problem().detail);
    }
    guard.lock();
    database_fault_ = fault;
    writing_since_.reset();
}

void Health::note(const Problem& problem) {
    if (problem.code == "database_unavailable") {
        doubts_database_ = true;
    }
}

std::optional<Message> Health::database_fault() {
    const std::scoped_lock guard(mutex_);
    if (writing_since_ && std::chrono::steady_clock::now() - *writing_since_ > probe_timeout) {
        return tr("the database does not answer");
    }
    return database_fault_;
}

std::optional<Problem> Health::unready(Gateway& gateway) {
    if (database_fault()) {
        return Problem(503, "database_unavailable", tr("the database cannot store data"));
    }
    if (const auto suspension = gateway.nodes().suspension()) {
        return Problem(503, "node_unavailable", *suspension);
    }
    if (!gateway.nodes().readiness().can_serve) {
        return Answer().problem();
    }
    return is_time_unknown(gateway) ? std::optional(clock_wrong()) : std::nullopt;
}

void Health::watch_nodes(Gateway& gateway) {
    const NodePool::Readiness nodes = gateway.nodes().readiness();
    const std::string cause = delivery_failure(nodes.failure);
    follow(gateway, "node_missing", !nodes.can_serve, tr("no node serves the gateway: {}", cause));
    if (nodes.has_trusted || trusted_seen_ == 0) {
        trusted_seen_ = now();
    }
    follow(
        gateway,
        "trusted_node_missing",
        nodes.has_quorum && now() - trusted_seen_ > trusted_absence_alarm_s,
        tr("no trusted node serves the gateway: {}. Logins, links and sales go on, but jobs wait. "
           "To trust another node meanwhile, add it to `trusted_nodes` and restart the gateway",
           cause)
    );
}

void Health::watch_clocks(Gateway& gateway) {
    const auto minutes = [](TimeMs lead) { return std::abs(lead) / (60 * ms_per_s); };
    const bool is_wrong = gateway.nodes().is_clock_wrong();
    const TimeMs lead = clock_state().lead_ms;
    const std::string machine = host_name();
    follow(
        gateway,
        "clock_ahead",
        is_wrong && lead > 0,
        tr("the clock of {} is {} minutes ahead of the node's, so jobs pause",
           machine,
           minutes(lead))
    );
    follow(
        gateway,
        "clock_behind",
        is_wrong && lead < 0,
        tr("the clock of {} is {} minutes behind the node's, so jobs pause", machine, minutes(lead))
    );
    for (const std::string& url : gateway.nodes().urls()) {
        const TimeMs off = outvoted_clock_lead_ms(url);
        const Message fault =
            tr("the clock of the node {} is wrong by {} minutes, so the gateway avoids it. Tell "
               "its operator",
               url,
               minutes(off));
        follow(gateway, "node_clock", off != 0, fault, url);
    }
}

void Health::watch(Gateway& gateway) {
    const std::optional<Message> fault = database_fault();
    follow(gateway, "database_failing", fault.has_value(), fault.value_or(Message()));
    watch_clocks(gateway);
    watch_nodes(gateway);
    const NodePool::Absence absence = gateway.nodes().last_absence();
    if (absence.was_paused && absence.until != noted_absence_ && can_store()) {
        note_absence(gateway, absence.from);
        noted_absence_ = absence.until;
    }
}

void Health::follow(
    Gateway& gateway,
    const std::string& kind,
    bool is_faulty,
    const Message& fault,
    const std::string& subject
) {
    Streak& streak = streaks_[kind + subject];
    if (is_faulty != (streak.checks > 0)) {
        log(kind + ": " + (is_faulty ? fault.english : "recovered"));
    }
    if (const Day day = today(); streak.day != day) {
        streak = {.day = day};
    }
    streak.checks = is_faulty ? streak.checks + 1 : 0;
    if (streak.checks < checks_before_alarm) {
        return;
    }
    if (can_store()) {
        gateway.alarm(kind, subject, fault);  // each time, which keeps its case open
        streak.is_raised = true;
    } else if (!streak.is_raised && std::has_single_bit(streak.checks)) {  // the pause doubles
        log(fmt::format("alarm {}: {}", kind, fault.english));
        streak.is_raised =
            is_unconfirmed_copy(gateway) || gateway.outbox().send_chat_now(Message("⚠ ") + fault);
    }
}

}  // namespace tanji::gateway
