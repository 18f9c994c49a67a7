#include "tools/gateway/core/health.h"

#include "ledger/base/text.h"
#include "tools/gateway/core/recovery.h"
#include "tools/gateway/core/registry.h"

#include <bit>

namespace tanji::gateway {
namespace {

constexpr std::chrono::seconds probe_timeout{30};
constexpr std::size_t large_probe_bytes = 128UZ * 1024;
constexpr unsigned checks_before_alarm = 4;  // so that a restart of the node raises none

}  // namespace

Problem clock_ahead() {
    return {
        503,
        "clock_wrong",
        tr("the gateway's clock is more than five minutes ahead of the node's: try again later")
    };
}

std::optional<TimeS> last_probe(Gateway& gateway) {
    const std::string probe = gateway.marked("probe").value_or("");
    return parse_int<TimeS>(probe.substr(0, probe.find(' ')));
}

void Health::check_database(Gateway& gateway) {
    std::unique_lock guard(mutex_);
    const bool is_doubted = doubts_database_.exchange(false) || database_fault_;
    writing_since_ = std::chrono::steady_clock::now();
    guard.unlock();
    const auto probe = [&](const std::string& filler) {
        gateway.db().unwatched_transaction([&] {
            gateway.mark("probe", fmt::format("{} {}", now(), filler));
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
    if (const auto suspension = gateway.node().suspension()) {
        return Problem(503, "node_unavailable", *suspension);
    }
    if (lacks_node_) {
        return Answer().problem();
    }
    return clock_lead_ms() > clock_lead_served_ms ? std::optional(clock_ahead()) : std::nullopt;
}

void Health::watch(Gateway& gateway) {
    const auto check = [&](const char* kind, bool is_faulty, const Message& fault) {
        follow(gateway, kind, is_faulty ? std::optional(fault) : std::nullopt);
    };
    const Answer answer = gateway.node().probe();
    lacks_node_ = !answer.ok() && answer.status != 429;
    follow(gateway, "database_failing", database_fault());
    check(
        "node_missing", lacks_node_, tr("no node serves the gateway: {}", delivery_failure(answer))
    );
    const TimeMs lead = clock_lead_ms();
    const TimeMs minutes = std::abs(lead) / (60 * ms_per_s);
    check(
        "clock_ahead",
        lead > clock_tolerance_ms,
        tr("the clock is {} minutes ahead of the node's, so jobs pause", minutes)
    );
    check(
        "clock_behind",
        lead < -clock_tolerance_ms,
        tr("the clock is {} minutes behind the node's", minutes)
    );
    const NodeClient::Absence absence = gateway.node().last_absence();
    if (absence.was_paused && absence.until != noted_absence_ && can_store()) {
        note_absence(gateway, absence.from);
        noted_absence_ = absence.until;
    }
}

void Health::follow(
    Gateway& gateway, const std::string& kind, const std::optional<Message>& fault
) {
    Streak& streak = streaks_[kind];
    if (fault.has_value() != (streak.checks > 0)) {
        log(kind + ": " + (fault ? fault->english : "recovered"));
    }
    if (const Day day = today(); streak.day != day) {
        streak = {.day = day};
    }
    streak.checks = fault ? streak.checks + 1 : 0;
    if (streak.checks < checks_before_alarm) {
        return;
    }
    if (can_store()) {
        gateway.alarm(kind, "", *fault);  // each time, which keeps its case open
        streak.is_raised = true;
    } else if (!streak.is_raised && std::has_single_bit(streak.checks)) {  // the pause doubles
        log(fmt::format("alarm {}: {}", kind, fault->english));
        streak.is_raised = gateway.outbox().send_chat_now(Message("⚠ ") + *fault);
    }
}

}  // namespace tanji::gateway
