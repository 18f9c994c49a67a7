// The write path of NodeService up to the event loop: parsing, deduplication and signature
// verification. The command ID is an idempotency key, so a retry gets the recorded outcome. The
// commands of one request are queued together. The readiness checks of /readyz are here, too.

#include "ledger/history/sales_pruning.h"
#include "ledger/state/execution/decoded_block.h"
#include "ledger/state/execution/guards.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/schema.h"
#include "node/service/service.h"

#include <algorithm>
#include <chrono>
#include <future>

#include <fmt/format.h>

namespace tanji::node {
namespace {

using Steady = std::chrono::steady_clock;

// How long a thread may wait for a key that this node does not have yet.
constexpr std::int64_t key_wait_ms = 500;

// The ledger that a command has to name: this one, unless a ledger before it has executed the
// command. That still gets its outcome. Otherwise its author would sign it again, and pay twice.
Hash expected_ledger(
    const ledger::Reader& store, const api::SignedCommand& command, const Hash& own
) {
    if (command.payload.ledger == own) {
        return own;
    }
    const auto row =
        ledger::load<ledger::CommandRow>(store, ledger::schema::command(command.payload.id));
    const bool is_known = row && row->digest == ledger::digest(command.envelope);
    return is_known ? command.payload.ledger : own;
}

// Collects one result for each command, from any threads, and passes them on when all are there.
template <typename Value>
class AllResults {
public:
    using Results = std::vector<Result<Value>>;

    AllResults(std::size_t count, std::function<void(Results)> then)
        : results_(count),
          left_(count),
          then_(std::move(then)) {}

    void put(std::size_t index, Result<Value> result) {
        results_[index] = std::move(result);
        if (left_.fetch_sub(1) == 1) {
            then_(std::move(results_));
        }
    }

private:
    Results results_;
    std::atomic<std::size_t> left_;
    std::function<void(Results)> then_;
};

constexpr consensus::Index ready_lag_blocks = 100;
constexpr std::chrono::seconds disk_timeout(10);

// A disk that hangs gives no error, and the node still answers reads, from an older and older
// state.
std::string about_hanging_disk(std::optional<std::chrono::steady_clock::time_point> since) {
    const auto now = std::chrono::steady_clock::now();
    const auto waits = std::chrono::duration_cast<std::chrono::seconds>(now - since.value_or(now));
    return waits < disk_timeout
               ? std::string()
               : fmt::format("the disk has not finished a write for {} s", waits.count());
}

}  // namespace

// A known id is answered before signatures and expiry are checked, so that even a late retry gets
// its outcome.
std::optional<Result<api::Submitted>> NodeService::replayed(const ledger::ParsedCommand& command) {
    // The store may be one block ahead of the view that readers see.
    const auto view = local();
    const auto row = ledger::load<ledger::CommandRow>(
        dependencies_.store, ledger::schema::command(command.head.id)
    );
    if (!row || row->leaf >= view->head().size) {
        return std::nullopt;
    }
    if (row->digest != command.digest) {
        return refuse_at(ErrorCode::id_reused, "/id", "leaf {} already has this id", row->leaf);
    }
    const auto certificate = view->certificate();
    api::Submitted done;
    done.outcome = ledger::recorded_outcome(dependencies_.store, command.head.id, *row);
    done.certified = certificate && row->leaf < certificate->size;
    return done;
}

void NodeService::check(api::CommandRequest request, Checked then) {
    if (auto unverified = read(std::move(request), std::move(then))) {
        verify_and_answer(std::move(*unverified), {});
    }
}

std::optional<NodeService::Unverified> NodeService::read(
    api::CommandRequest request, Checked then
) {
    api::CheckedCommand checked{.request = std::move(request)};
    const api::SignedCommand& command = *checked.request.command;
    auto parsed = ledger::parse_command(
        {.envelope = command.envelope, .attachment = std::move(checked.request.attachment)},
        command.payload,
        expected_ledger(dependencies_.store, command, dependencies_.ledger),
        ledger::rules_in_force(dependencies_.store)
    );
    const bool dry_run = checked.request.dry_run;
    auto known = parsed && !dry_run ? replayed(**parsed) : std::nullopt;
    // After the lookups, because a block can prune the command meanwhile. Before any other refusal,
    // which would tell a till to charge again.
    Status kept =
        ledger::check_outcome_kept(dependencies_.store, command.payload, command.envelope);
    if (!kept || !parsed) {
        then(kept ? refusal(parsed) : refusal(kept));
        return std::nullopt;
    }
    checked.parsed = std::move(*parsed);
    if (known) {
        if (!*known) {
            then(refusal(*known));
            return std::nullopt;
        }
        checked.known = std::move(**known);
    }
    if (checked.known || (dry_run && checked.parsed->envelope.signatures.empty())) {
        then(std::move(checked));
        return std::nullopt;
    }
    return Unverified{.command = std::move(checked), .then = std::move(then)};
}

void NodeService::verify_all(std::vector<Unverified> commands) {
    std::vector<const ledger::ParsedCommand*> parsed;
    parsed.reserve(commands.size());
    for (const Unverified& each : commands) {
        parsed.push_back(each.command.parsed.get());
    }
    const Steady::time_point begun = Steady::now();
    auto verified = ledger::verify_signature_batch(dependencies_.store, parsed);
    const Steady::duration took = Steady::now() - begun;
    for (std::size_t i = 0; i < commands.size(); ++i) {
        commands[i].command.parsed->verified_with = std::move(verified[i]);
        verify_and_answer(std::move(commands[i]), took / std::ssize(commands));
    }
}

void NodeService::verify_and_answer(Unverified unverified, Steady::duration spent) {
    const Status verified = verify(*unverified.command.parsed, spent);
    if (verified || verified.error().code != ErrorCode::key_unknown) {
        answer_checked(std::move(unverified.command), verified, unverified.then);
        return;
    }
    // The key may be newer than the last block applied here. `key_unknown` is a final answer, so it
    // is given only after this node has applied everything that was committed when the request
    // came.
    latest({}, [this, waiting = std::move(unverified)](const auto& view) {
        if (!view) {
            waiting.then(std::unexpected(view.error()));
            return;
        }
        answer_checked(waiting.command, verify(*waiting.command.parsed, {}), waiting.then);
    });
}

// Measures only valid signatures, because the check stops at the first invalid one.
Status NodeService::verify(ledger::ParsedCommand& command, Steady::duration spent) {
    const Steady::time_point begun = Steady::now();
    const Status verified = ledger::verify_signatures(dependencies_.store, command);
    const std::size_t count = command.envelope.signatures.size();
    const std::chrono::duration<double> took = spent + (Steady::now() - begun);
    for (std::size_t i = 0; verified && i < count; ++i) {
        dependencies_.metrics.observe(
            Distribution::signature_verify_seconds, took.count() / static_cast<double>(count)
        );
    }
    return verified;
}

void NodeService::answer_checked(
    api::CheckedCommand checked, const Status& verified, const Checked& then
) {
    dependencies_.metrics.signatures_verified(
        verified.has_value(), verified ? checked.parsed->envelope.signatures.size() : 1
    );
    if (verified) {
        then(std::move(checked));
    } else {
        then(std::unexpected(verified.error()));
    }
}

Status NodeService::check_signatures(const api::SignedCommand& command) {
    const Hash expected = expected_ledger(dependencies_.store, command, dependencies_.ledger);
    TRY(ledger::check_outcome_kept(dependencies_.store, command.payload, command.envelope));
    if (command.payload.ledger != expected) {
        return refuse_at(
            ErrorCode::wrong_ledger, "/ledger", "this ledger is {}", dependencies_.ledger.hex()
        );
    }
    ledger::ParsedCommand signed_only;
    signed_only.envelope = command.envelope;
    auto checked = ledger::check_signatures(dependencies_.store, signed_only);
    if (checked || checked.error().code != ErrorCode::key_unknown) {
        return checked;
    }
    TRY(catch_up_briefly());
    return ledger::check_signatures(dependencies_.store, signed_only);
}

// The only place where an API thread blocks. So only one may wait at a time, and only briefly.
Status NodeService::catch_up_briefly() {
    if (catching_up_.exchange(true)) {
        return refuse(ErrorCode::overloaded, "another upload is already waiting for its key");
    }
    const auto caught_up = std::make_shared<std::promise<Status>>();
    auto answer = caught_up->get_future();
    latest({}, [caught_up](const auto& view) {
        caught_up->set_value(view ? Status{} : Status(std::unexpected(view.error())));
    });
    const bool is_there =
        answer.wait_for(std::chrono::milliseconds(key_wait_ms)) == std::future_status::ready;
    catching_up_ = false;
    if (!is_there) {
        return refuse(ErrorCode::no_leader, "no leader confirmed the read in time");
    }
    return answer.get();
}

void NodeService::submit_many(
    std::vector<api::CommandRequest> requests, Admit admit, AllDone done
) {
    const auto checked = std::make_shared<AllResults<api::CheckedCommand>>(
        requests.size(),
        [this, admit = std::move(admit), done = std::move(done)](auto commands) {
            admit(commands);
            execute_all(std::move(commands), done);
        }
    );
    std::vector<Unverified> unverified;
    unverified.reserve(requests.size());
    for (std::size_t i = 0; i < requests.size(); ++i) {
        const auto then = [checked, i](auto one) { checked->put(i, std::move(one)); };
        if (auto one = read(std::move(requests[i]), then)) {
            unverified.push_back(std::move(*one));
        }
    }
    verify_all(std::move(unverified));
}

// The event loop gets the commands at once, so that they share a block. It collects their outcomes
// itself, and a replier makes the answer.
void NodeService::execute_all(
    std::vector<Result<api::CheckedCommand>> commands, const AllDone& done
) {
    const auto results = std::make_shared<AllResults<api::Submitted>>(
        commands.size(),
        [&replier = next_replier(), done](auto all) {
            replier.post([done, all = std::move(all)]() mutable { done(std::move(all)); });
        }
    );
    std::vector<Entering> entering;
    entering.reserve(commands.size());
    for (std::size_t i = 0; i < commands.size(); ++i) {
        const auto collect = [results, i](auto result) { results->put(i, std::move(result)); };
        if (!commands[i]) {
            results->put(i, refusal(commands[i]));
        } else if (auto one = admit_command(std::move(*commands[i]), collect, nullptr)) {
            entering.push_back(std::move(*one));
        }
    }
    dependencies_.loop.post([all = std::move(entering)](Replica& replica) mutable {
        for (Entering& one : all) {
            replica.submit(std::move(one.command), std::move(one.waiter));
        }
    });
}

void NodeService::set_status(const Replica& replica) {
    const consensus::Status status = replica.status();
    // After a restart, a single voter has to commit and apply its whole log again before the first
    // read. From then on, it may lag like any other node.
    const bool is_alone = status.membership.voters.size() == 1;
    const consensus::Index target =
        std::max({status.committed, status.leader_committed, is_alone ? status.durable : 0});
    ReadinessInputs standing;
    standing.leads = status.role == consensus::Role::leader;
    standing.leader_known = status.leader != 0 && (!standing.leads || status.readable);
    standing.lag = target - std::min(target, status.applied);
    has_replayed_ = has_replayed_ || standing.lag == 0;
    standing.caught_up = standing.lag <= (is_alone && !has_replayed_ ? 0 : ready_lag_blocks);
    standing.can_read = replica.can_read();
    standing.fit = status.fit;
    standing.in_step =
        status.in_step || status.leader == 0;  // without a leader, that is the reason
    standing.clock_off = replica.is_clock_skewed();
    standing.quarantined = replica.is_quarantined();
    standing.durable = status.durable;
    const std::lock_guard lock(mutex_);
    if (status.last.index > status.durable) {
        const bool is_same = standing_.writes_since && standing_.durable == status.durable;
        standing.writes_since =
            is_same ? standing_.writes_since : std::optional(std::chrono::steady_clock::now());
    }
    standing_ = standing;
}

std::vector<api::Check> NodeService::readiness() {
    const bool space = accepts_writes(dependencies_.disk_space());
    const bool going = is_draining();
    const std::string blocked = dependencies_.blocked_reason();
    ReadinessInputs now;
    {
        const std::lock_guard lock(mutex_);
        now = standing_;
    }
    const std::string diagnose_no_leader =
        now.leader_known ? std::string() : dependencies_.cluster.diagnose_no_leader();
    const std::string hanging_disk = about_hanging_disk(now.writes_since);
    const std::string waits_for = now.in_step ? std::string() : dependencies_.waits_for();
    const auto check = [](std::string name, bool ok, std::string detail = {}) {
        return api::Check{.name = std::move(name), .ok = ok, .detail = ok ? "" : detail};
    };
    return {
        check("log_store", hanging_disk.empty(), hanging_disk),
        check("ledger_store", true),
        check(
            "leader_known",
            now.leader_known,
            now.leads ? "this leader has not committed a block yet" : diagnose_no_leader
        ),
        check("reads", now.can_read, "the leader does not confirm the reads of this node"),
        check("lag", now.caught_up, fmt::format("{} blocks are not applied yet", now.lag)),
        check(
            "joined",
            now.in_step,
            waits_for.empty() ? "the leader's blocks do not follow this node's yet"
                              : "the state comes from other nodes; this one waits for " + waits_for
        ),
        check("executes", blocked.empty(), blocked),
        check("clock", !now.clock_off, "more than 2 s off from the others' for 10 s"),
        check("disk", space, "free space is below storage.min_free_mb"),
        check(
            "not_recovering",
            now.fit,
            "acknowledged blocks are missing; waiting for other nodes to send them"
        ),
        check("not_quarantined", !now.quarantined, dependencies_.cluster.quarantine()),
        check("not_draining", !going, "the node is stopping"),
    };
}

std::string NodeService::metrics() {
    dependencies_.cluster.measure();
    dependencies_.measure();
    const std::vector<api::Check> checks = readiness();
    for (const api::Check& check : checks) {
        dependencies_.metrics.ready_check(check.name, check.ok);
    }
    dependencies_.metrics.set(Gauge::ready, std::ranges::all_of(checks, &api::Check::ok) ? 1 : 0);
    return dependencies_.metrics.exposition();
}

}  // namespace tanji::node
