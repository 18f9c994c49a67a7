#include "api/routes/charging.h"

#include "api/http/problem.h"
#include "api/routes/dry_run.h"
#include "ledger/base/result.h"
#include "ledger/base/rules.h"
#include "ledger/carbon/parties/anonymity_set.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/view.h"

#include <set>

namespace tanji::ledger {
struct ParsedCommand;
}

namespace tanji::api {
namespace {

// Under rules 3, refuses a new batch with crowd_too_small if its records belong to too few
// accounts. The ledger would refuse it, too, but then the refusal would be public for ever.
Status check_anonymity_set(const ledger::View& view, const ledger::ParsedCommand& command) {
    const auto* submission = std::get_if<ledger::ActivitySubmit>(&command.body);
    const bool is_new = submission != nullptr && !view.command(command.head.id);
    if (!is_new || !older_rules::waits_for_crowds(view.head().rules)) {
        return {};
    }
    const std::uint64_t min = anonymity_threshold(view);
    std::set<UserId> accounts;
    ledger::AnonymitySet crowd;
    for (const ledger::Record& record : submission->batch->records) {
        if (accounts.insert(record.account).second) {
            crowd.add(1);
            if (accounts.size() >= min) {  // most batches have many more
                return {};
            }
        }
    }
    return crowd.check(min);
}

// Whether the records are those that the header names. Headers and their signatures are public, so
// any client can replay such a command, but not its records. True for other commands.
bool has_own_records(const ledger::ParsedCommand& command) {
    const auto* submission = std::get_if<ledger::ActivitySubmit>(&command.body);
    return submission == nullptr || submission->batch->root == submission->header.records_root;
}

// The node could not decide, and the command had no effect. It is not charged.
bool is_undecided(const Error& error) {
    return problem_kind(error.code).status >= 500 && error.code != ErrorCode::outcome_unknown;
}

// Executes a checked command, unless the node itself has to refuse it.
void execute(Context& context, CheckedCommand command, const Service::Done& done) {
    Status crowd =
        command.known ? Status() : check_anonymity_set(*context.service.local(), *command.parsed);
    if (!crowd) {
        done(refusal(crowd));
        return;
    }
    const bool has_records = has_own_records(*command.parsed);
    context.service.execute(std::move(command), [has_records, done](Result<Submitted> result) {
        if (result) {
            result->has_records = has_records;
        }
        done(std::move(result));
    });
}

// Executes a checked command, for which the sender has paid.
void execute_charged(
    Context& context,
    const RateLimits::Payers& payers,
    CheckedCommand command,
    const Service::Done& done
) {
    const bool signer_pays = !command.known;
    if (signer_pays) {
        if (Status may = context.rate_limits.charge_signer(payers); !may) {
            done(refusal(may));
            return;
        }
    }
    execute(
        context,
        std::move(command),
        [&context, paid = signer_pays ? payers.signer : payers.sender, at = payers.at, done](
            Result<Submitted> result
        ) {
            if (!result && is_undecided(result.error())) {
                context.rate_limits.refund_tokens(paid, at);
            }
            done(std::move(result));
        }
    );
}

// Charges the rate limits for each command of a group, and collects the answers.
class ChargedGroup {
public:
    ChargedGroup(RateLimits& limits, RateLimits::Payers payers, bool dry_run, GroupDone done)
        : limits_(limits),
          payers_(std::move(payers)),
          price_(dry_run ? 2 : 1),
          is_dry_run_(dry_run),
          done_(std::move(done)) {}

    // Returns the requests for the commands that may be checked and can be read.
    std::vector<CommandRequest> read(
        std::vector<ledger::Envelope> envelopes, CommandRequest how, const ledger::View& view
    ) {
        const std::size_t allowed = RateLimits::commands_to_check(payers_, envelopes, view);
        const RateLimits::Refused over{.bucket = payers_.sender, .verdict = {.wait_s = 1}};
        std::vector<CommandRequest> requests;
        requests.reserve(envelopes.size());
        results_.resize(envelopes.size());
        for (ledger::Envelope& envelope : envelopes) {
            auto command = commands_.size() < allowed ? read_payload(std::move(envelope))
                                                      : std::unexpected(over.error());
            if (command) {
                how.command = *command;
                requests.push_back(how);
                submitted_.push_back({.index = commands_.size()});
            } else {
                results_[commands_.size()] = refusal(command);
            }
            commands_.push_back(command.value_or(nullptr));
        }
        return requests;
    }

    void admit(std::span<Result<CheckedCommand>> checked) {
        limits_.refund_advance(payers_);
        for (std::size_t i = 0; i < checked.size(); ++i) {
            Result<CheckedCommand>& command = checked[i];
            if (!command && is_undecided(command.error())) {
                continue;
            }
            const bool signer_pays = command && !command->known && !is_dry_run_;
            const TokenBucket& payer = signer_pays ? payers_.signer : payers_.sender;
            if (Status paid = limits_.charge(payer, price_, payers_.at); paid) {
                submitted_[i].payer = &payer;
            } else {
                command = refusal(paid);
            }
        }
        for (std::size_t unread = checked.size(); unread < commands_.size(); ++unread) {
            if (!limits_.charge(payers_.sender, price_, payers_.at)) {
                break;
            }
        }
    }

    void finish(std::vector<Result<Submitted>> results) {
        for (std::size_t i = 0; i < results.size(); ++i) {
            const auto& [index, payer] = submitted_[i];
            if (!results[i] && is_undecided(results[i].error()) && payer && !is_dry_run_) {
                limits_.refund_tokens(*payer, payers_.at);
            }
            results_[index] = std::move(results[i]);
        }
        done_(commands_, results_);
    }

private:
    struct InService {
        std::size_t index = 0;  // in the group
        const TokenBucket* payer = nullptr;
    };

    RateLimits& limits_;
    RateLimits::Payers payers_;
    std::uint32_t price_;
    bool is_dry_run_;
    GroupDone done_;
    std::vector<SignedCommandPtr> commands_;
    std::vector<Result<Submitted>> results_;
    std::vector<InService> submitted_;
};

}  // namespace

void submit_charged(
    Context& context,
    const Request& request,
    CommandRequest submission,
    Service::Done done,
    std::uint32_t surcharge
) {
    const bool dry_run = submission.dry_run;
    const ledger::Envelope& envelope = submission.command->envelope;
    auto payers =
        context.rate_limits.charge_sender(request, envelope, *context.service.local(), dry_run);
    if (!payers) {
        done(refusal(payers));
        return;
    }
    payers->advance = surcharge;
    if (dry_run) {
        const auto go_on =
            [&context, &request, done = std::move(done)](Result<CheckedCommand> checked) {
                guard_dry_run(request, *context.service.local(), checked);
                if (checked) {
                    execute(context, std::move(*checked), done);
                } else {
                    done(refusal(checked));
                }
            };
        context.service.check(std::move(submission), go_on);
        return;
    }
    context.service.check(
        std::move(submission),
        [&context,
         payers = std::move(*payers),
         done = std::move(done)](Result<CheckedCommand> checked) {
            if (checked) {
                execute_charged(context, payers, std::move(*checked), done);
                return;
            }
            if (is_undecided(checked.error())) {
                context.rate_limits.refund_tokens(payers.sender, payers.at);
                context.rate_limits.refund_advance(payers);
            }
            done(refusal(checked));
        }
    );
}

void submit_group_charged(
    Context& context,
    const Request& request,
    std::vector<ledger::Envelope> envelopes,
    const CommandRequest& how,
    GroupDone done
) {
    auto payers =
        or_refuse(context.rate_limits.charge_advance(request, envelopes, *context.service.local()));
    const auto group = std::make_shared<ChargedGroup>(
        context.rate_limits, std::move(payers), how.dry_run, std::move(done)
    );
    auto requests = group->read(std::move(envelopes), how, *context.service.local());
    if (requests.empty()) {
        group->admit({});
        group->finish({});
        return;
    }
    context.service.submit_many(
        std::move(requests),
        [&context, &request, group](std::span<Result<CheckedCommand>> checked) {
            group->admit(checked);
            const ViewPtr view = context.service.local();
            for (Result<CheckedCommand>& command : checked) {
                guard_dry_run(request, *view, command);
            }
        },
        [group](std::vector<Result<Submitted>> results) { group->finish(std::move(results)); }
    );
}

Status check_signatures_charged(
    Context& context, const Request& request, const ledger::Envelope& envelope
) {
    TRY_ASSIGN(
        auto payers,
        context.rate_limits.charge_sender(request, envelope, *context.service.local(), false)
    );
    TRY_ASSIGN(auto command, read_payload(envelope));
    Status checked = context.service.check_signatures(*command);
    if (checked || problem_kind(checked.error().code).status >= 500) {
        context.rate_limits.refund_tokens(payers.sender, payers.at);
    }
    return checked;
}

}  // namespace tanji::api
