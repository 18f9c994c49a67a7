#include "node/service/service.h"

#include "api/routes/handlers.h"
#include "ledger/state/execution/parsed_command.h"
#include "node/base/file.h"
#include "node/service/witness_endpoint.h"
#include "node/telemetry/logging.h"

#include <algorithm>
#include <filesystem>
#include <thread>

namespace tanji::node {
namespace {

constexpr std::int64_t read_wait_ms = 5'000;  // then the answer is no_leader
constexpr std::size_t evidence_bytes_max = 1U << 20U;

api::Submitted submitted(Reply reply) {
    api::Submitted done;
    done.outcome = std::move(reply.outcome);
    done.certified = reply.certified;
    return done;
}

}  // namespace

void NodeService::answer_known(
    const api::CommandRequest& submission, api::Submitted known, Done done
) {
    if (known.certified || !submission.until_certified || draining_) {
        done(std::move(known));
        return;
    }
    Waiters::Waiter waiter = waiter_for(submission, std::move(done), &next_replier());
    dependencies_.loop.post([outcome = std::move(known.outcome),
                             waiter = std::move(waiter)](Replica& replica) mutable {
        replica.await_certificate(std::move(outcome), std::move(waiter));
    });
}

void NodeService::dry_run(const ledger::ParsedCommand& command, const Done& done) {
    auto outcome = dependencies_.reading.dry_run(command, now_ms());
    if (!outcome) {
        done(std::unexpected(outcome.error()));
        return;
    }
    api::Submitted simulated;
    simulated.outcome = std::move(*outcome);
    simulated.simulated = true;
    simulated.signatures_unchecked = command.envelope.signatures.empty();
    done(std::move(simulated));
}

void NodeService::execute(api::CheckedCommand command, Done done) {
    if (auto entering = admit_command(std::move(command), std::move(done), &next_replier())) {
        dependencies_.loop.run_or_post([one = std::move(*entering)](Replica& replica) mutable {
            replica.submit(std::move(one.command), std::move(one.waiter));
        });
    }
}

std::optional<NodeService::Entering> NodeService::admit_command(
    api::CheckedCommand command, Done done, WorkThread* replier
) {
    if (command.known) {
        answer_known(command.request, std::move(*command.known), std::move(done));
        return std::nullopt;
    }
    if (auto may = may_enter(command); !may) {
        done(refusal(may));
        return std::nullopt;
    }
    if (command.request.dry_run) {
        dry_run(*command.parsed, done);
        return std::nullopt;
    }
    auto timed = [&metrics = dependencies_.metrics,
                  arrived = command.arrived,
                  done = std::move(done)](Result<api::Submitted> answer) {
        if (answer) {
            const std::chrono::duration<double> took = std::chrono::steady_clock::now() - arrived;
            metrics.observe(Distribution::command_commit_seconds, took.count());
        }
        done(std::move(answer));
    };
    return Entering{
        .command = std::move(command.parsed),
        .waiter = waiter_for(command.request, std::move(timed), replier),
    };
}

Status NodeService::may_enter(const api::CheckedCommand& command) const {
    TRY(dependencies_.reading.check_guards(*command.parsed, now_ms()));
    TRY(dependencies_.check_entry(*command.parsed));
    TRY(api::check_copies_no_title(*dependencies_.current_view.served(), *command.parsed));
    if (draining_ && !command.request.dry_run) {
        return refuse(ErrorCode::draining, "the node is shutting down");
    }
    return {};
}

Waiters::Waiter NodeService::waiter_for(
    const api::CommandRequest& submission, Done done, WorkThread* replier
) const {
    // Called once, so it may give `done` away.
    auto answer = [replier, done = std::move(done)](Result<Reply> reply) mutable {
        auto result = reply ? submitted(std::move(*reply))
                            : Result<api::Submitted>(std::unexpected(reply.error()));
        if (replier == nullptr) {
            done(std::move(result));
            return;
        }
        replier->post([then = std::move(done), result = std::move(result)]() mutable {
            then(std::move(result));
        });
    };
    return {
        .done = std::move(answer),
        .until_certified = submission.until_certified,
        .deadline = now_ms() + submission.wait_ms,
    };
}

void NodeService::stop() {
    for (WorkThread& each : repliers_) {
        each.stop();
    }
}

// If the barrier passes while the caller runs the event loop, as it does with a single voter, the
// caller also calls `done`, after it has left the loop. No other thread is then woken.
void NodeService::latest(Recent wanted, Opened done) {
    struct Barrier {
        Opened done;
        std::atomic<std::thread::id> caller = std::this_thread::get_id();  // until it returns
        std::optional<Result<BlockIndex>> passed = {};                     // only for the caller
    };
    const auto barrier = std::make_shared<Barrier>(std::move(done));
    const auto open = [this, barrier](const Result<BlockIndex>& index) {
        index ? barrier->done(local()) : barrier->done(std::unexpected(index.error()));
    };
    auto granted = [this, barrier, open](Result<BlockIndex> index) {
        if (barrier->caller == std::this_thread::get_id()) {
            barrier->passed = std::move(index);
        } else {
            next_replier().post([open, index = std::move(index)] { open(index); });
        }
    };
    ReplicaLoop::Task task = [granted = std::move(granted),
                              wanted,
                              deadline = now_ms() + read_wait_ms](Replica& replica) mutable {
        replica.read(std::move(granted), deadline, {.min = wanted.min, .barrier = wanted.barrier});
    };
    dependencies_.loop.run_or_post(std::move(task));
    barrier->caller = std::thread::id();
    if (barrier->passed) {
        open(*barrier->passed);
    }
}

// The replies to a block need the same checkpoint at about the same time. A thread that finds
// another one signing it waits for the result.
std::string NodeService::sign_checkpoint(const ledger::View& view, TreeSize size) {
    ledger::Checkpoint checkpoint = {
        .origin = dependencies_.origin,
        .size = size,
        .root = view.root_at(size),
    };
    const std::lock_guard lock(signing_);
    if (last_signed_ != checkpoint) {
        ledger::Note note = {.text = to_text(checkpoint), .lines = {}};
        note.lines.push_back(ledger::sign_checkpoint(checkpoint, dependencies_.log_key));
        last_note_ = to_text(note);
        last_signed_ = std::move(checkpoint);
    }
    return last_note_;
}

ledger::WitnessAnswer NodeService::add_checkpoint(ByteView body) {
    const auto view = local();
    const PublicKey log = dependencies_.log_key.public_key();
    const WitnessEndpoint own{.origin = dependencies_.origin, .log = log, .view = *view};
    auto answer = own.add_checkpoint(body);
    const bool is_foreign = answer.status == 404 && dependencies_.foreign_logs != nullptr;
    return is_foreign ? dependencies_.foreign_logs->add_checkpoint(body) : answer;
}

Result<std::string> NodeService::cosigned_checkpoint(std::string_view origin_hash) {
    const auto view = local();
    const PublicKey log = dependencies_.log_key.public_key();
    const WitnessEndpoint own{.origin = dependencies_.origin, .log = log, .view = *view};
    auto note = own.checkpoint(origin_hash);
    const bool is_foreign =
        !note && note.error().code == ErrorCode::not_found && dependencies_.foreign_logs != nullptr;
    return is_foreign ? dependencies_.foreign_logs->checkpoint(origin_hash) : note;
}

std::vector<std::pair<std::string, Bytes>> NodeService::evidence() const {
    std::vector<std::pair<std::string, Bytes>> files;
    std::error_code none;
    for (const auto& entry :
         std::filesystem::directory_iterator(dependencies_.evidence_directory, none)) {
        auto content = read_file(entry.path().string(), evidence_bytes_max);
        if (content && *content) {
            files.emplace_back(entry.path().filename().string(), std::move(**content));
        }
    }
    std::ranges::sort(files, {}, &std::pair<std::string, Bytes>::first);
    return files;
}

void NodeService::log_access(const api::AnsweredRead& read) {
    const std::string address = anonymize_address(read.peer);
    // All tokens of this node were made by its operator.
    const bool is_own = read.member.empty() || read.member == dependencies_.member;
    const Status written = dependencies_.access_log.write({
        .time = now_ms(),
        .request_id = read.request_id,
        .route = read.route,
        .method = read.method,
        .status = read.status,
        .bytes_in = read.bytes_in,
        .bytes_out = read.bytes_out,
        .ms = static_cast<double>(read.microseconds) / 1'000,
        .address = address,
        .caller = read.credential,
        .member = read.member,
        .token_by = is_own ? std::string_view() : std::string_view(dependencies_.member),
        .object = read.object,
        .is_account = read.is_account,
        .purpose = read.purpose,
    });
    if (!written) {
        dependencies_.read_not_logged(written.error().detail);
        throw api::Refused(refuse(
            ErrorCode::storage_full, "this node cannot write its access log: ask another node"
        ));
    }
}

}  // namespace tanji::node
