#include "api/routes/command_request.h"

#include "api/http/conditions.h"
#include "api/http/problem.h"
#include "api/routes/charging.h"
#include "api/routes/dry_run.h"
#include "api/routes/receipts.h"
#include "api/views/result_json.h"
#include "ledger/base/json.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/log/leaf.h"
#include "ledger/state/execution/parsed_command.h"

namespace tanji::api {
namespace {

// What the ledger stores besides the leaf. Reads only what the leaf says is there. Of records, only
// callers that have them may know more than the leaf says.
Recorded recorded_besides(
    const ledger::View& view, LeafIndex index, const ledger::Leaf& leaf, bool has_records
) {
    Recorded recorded;
    if (leaf.effects.conflicts && has_records) {
        recorded.conflicts = view.conflicts(index);
    }
    if (leaf.type == "activity.submit" && has_records) {
        const auto batch = find_batch(view, leaf.id);
        recorded.counted_ug = batch ? std::optional(batch->counted_ug) : std::nullopt;
    }
    if (leaf.effects.debts) {
        recorded.debts = view.debts(index);
    }
    if (leaf.type == "activity.revoke") {
        recorded.unbacked = unbacked_by(view, index);
    }
    return recorded;
}

// The leaf of the outcome. Null if there is none.
std::shared_ptr<const ledger::Leaf> leaf_of(const Submitted& submitted) {
    const ledger::CommandOutcome& outcome = submitted.outcome;
    if (outcome.content) {
        return outcome.content;
    }
    auto leaf = submitted.simulated ? ledger::read_simulated_leaf(outcome.leaf_text)
                                    : ledger::read_leaf(outcome.leaf_text);
    return leaf ? std::make_shared<const ledger::Leaf>(std::move(*leaf)) : nullptr;
}

// The outcome in JSON, as replies and problems contain it (docs/api.md, "Commands").
std::string outcome_json(
    Context& context,
    const ledger::View& view,
    const SignedCommand& command,
    const Submitted& submitted,
    const ledger::Leaf* leaf,
    bool with_receipt
) {
    const ledger::CommandOutcome& outcome = submitted.outcome;
    JsonWriter out;
    out.open_object()
        .member("command", outcome.command.hex())
        .member("type", outcome.type)
        .member("outcome", outcome.applied() ? "applied" : "refused");
    if (!submitted.simulated) {
        out.member("index", outcome.block).member("leaf_index", outcome.leaf);
    }
    out.member("time", static_cast<std::uint64_t>(outcome.time))
        .member("certified", submitted.certified)
        .member("replayed", outcome.replayed);
    if (submitted.simulated) {
        out.member("simulated", true).name("warnings").raw(warnings_json(view, command.payload));
    }
    if (submitted.signatures_unchecked) {
        out.member("signatures", "unchecked");
    }
    const bool in_tree =
        (!submitted.simulated || outcome.replayed) && outcome.leaf < view.head().size;
    // A refused batch has a result too: its conflict receipts.
    if (leaf != nullptr && (outcome.applied() || leaf->effects.conflicts)) {
        const Recorded recorded =
            in_tree ? recorded_besides(view, outcome.leaf, *leaf, submitted.has_records)
                    : Recorded{};
        out.name("result").raw(result_json(
            *leaf, &command.payload.body, in_tree ? &recorded : nullptr, view.head().rules
        ));
    }
    if (with_receipt && in_tree && !submitted.simulated) {
        ledger::Receipt receipt =
            make_receipt(context.service, view, outcome.leaf, outcome.leaf_text);
        if (leaf != nullptr && leaf->leaf_class == ledger::LeafClass::sealed) {
            add_own_parts(receipt, view, command, *leaf);
        }
        out.name("receipt").raw(to_text(receipt));
    }
    return out.close_object().take();
}

// The address of the object that a command created.
std::string location_of(const CommandRoute& route, const ledger::Command& command) {
    std::string location(route.location);
    if (route.named_by.empty()) {
        return location + command.id.hex();
    }
    for (const std::string_view name : route.named_by) {
        const JsonValue* value = command.body.find(name);
        if (value == nullptr) {
            continue;
        }
        location += name == route.named_by.front() ? "" : "@";
        location += value->string() != nullptr ? *value->string() : to_canonical_text(*value);
    }
    return location;
}

ProblemContext problem_context(const Request& request) {
    return {
        .instance = request.path,
        .trace_id = request.trace_id,
        .language = request.language,
        .recorded = false,
        .outcome = {},
        .retry_after = {},
        .utc_offset_minutes = request.utc_offset_minutes,
    };
}

// The reply to an outcome, with its headers.
Response reply_to(
    Context& context,
    const Request& request,
    const CommandRoute& route,
    const SignedCommandPtr& command,
    const Result<Submitted>& result
) {
    const bool created = !route.location.empty();
    const ViewPtr view = context.service.local();
    if (!result) {
        return problem(result.error(), request);
    }
    Answer answer = answer_of(context, request, command, result, created);
    Response response;
    response.status = answer.status;
    response.body = std::move(answer.body);
    if (answer.is_problem) {
        response.content_type = "application/problem+json";
        response.with("Content-Language", request.language == Language::zh ? "zh-CN" : "en")
            .with("Vary", "Accept-Language");
    } else if (created && !result->simulated) {
        response.with("Location", location_of(route, command->payload));
    }
    response.with(
        "Tanji-Index",
        std::to_string(result->simulated ? view->head().block : result->outcome.block)
    );
    response.with("Tanji-Certified", std::to_string(certified_size(*view)))
        .with("Cache-Control", "no-store");
    if (result->outcome.replayed) {
        response.with("Tanji-Replayed", "true");
    }
    if (result->simulated) {
        response.with("Tanji-Simulated", "true");
    }
    return response;
}

// Body and headers to an envelope: JSON, or a payload with Tanji-Signature.
Result<ledger::Envelope> read_submitted(const Request& request) {
    const std::string* signature = request.field("tanji-signature");
    if (signature == nullptr) {
        return ledger::read_envelope(request.body);
    }
    const std::string* type = request.field("content-type");
    return ledger::detached_envelope(type != nullptr ? *type : "", request.body, *signature);
}

// Idempotency-Key, if sent, equals the command's id; type and path fit the route.
Status check_route(
    const Request& request, const CommandRoute& route, const ledger::Command& command
) {
    if (const std::string* key = request.field("idempotency-key")) {
        const std::string id = command.id.hex();
        if (*key != id && *key != "\"" + id + "\"") {
            return refuse(
                ErrorCode::idempotency_key_mismatch, "Idempotency-Key must be the id of the command"
            );
        }
    }
    if (!route.type.empty() && command.type != route.type) {
        return refuse(
            ErrorCode::path_mismatch,
            "this endpoint accepts only {}, not {}",
            route.type,
            command.type
        );
    }
    for (const auto& [parameter, field] : route.path_fields) {
        const JsonValue* value = command.body.find(field);
        const std::string* text = value != nullptr ? value->string() : nullptr;
        if (text == nullptr || *text != request.path_param(parameter)) {
            return refuse(
                ErrorCode::path_mismatch, "{} in the payload is not the one in the path", field
            );
        }
    }
    return {};
}

}  // namespace

Answer answer_of(
    Context& context,
    const Request& request,
    const SignedCommandPtr& command,
    const Result<Submitted>& result,
    bool created
) {
    const std::string* prefer = request.field("prefer");
    const bool with_receipt = prefer == nullptr || *prefer != "return=minimal";
    Answer answer =
        bulk_result(context, request, *context.service.local(), command, result, with_receipt);
    answer.status = created && !answer.is_problem ? 201 : answer.status;
    return answer;
}

Answer bulk_result(
    Context& context,
    const Request& request,
    const ledger::View& view,
    const SignedCommandPtr& command,
    const Result<Submitted>& result,
    bool with_receipt
) {
    if (!result) {
        return {
            .status = problem_kind(result.error().code).status,
            .body = problem_body(result.error(), problem_context(request)),
            .is_problem = true,
        };
    }
    const ledger::CommandOutcome& outcome = result->outcome;
    const auto leaf = leaf_of(*result);
    std::string body = outcome_json(context, view, *command, *result, leaf.get(), with_receipt);
    if (outcome.applied()) {
        return {.status = 200, .body = std::move(body), .is_problem = false};
    }
    ProblemContext problem_info = problem_context(request);
    problem_info.instance = "/v1/commands/" + outcome.command.hex();
    problem_info.recorded = !result->simulated || outcome.replayed;
    problem_info.outcome = std::move(body);
    const Error error = redacted_refusal(request, view, *command, *result);
    return {
        .status = problem_kind(error.code).status,
        .body = problem_body(error, problem_info),
        .is_problem = true,
    };
}

void submit(
    Context& context,
    const RequestPtr& request,
    const Respond& respond,
    const CommandRoute& route,
    ledger::Envelope envelope,
    Bytes attachment
) {
    const SubmitOptions options = or_charge(context, *request, submit_options(*request));
    const auto command = or_charge(context, *request, read_payload(std::move(envelope)));
    or_charge(context, *request, check_route(*request, route, command->payload));
    CommandRequest submission{
        .command = command,
        .attachment = std::move(attachment),
        .until_certified = options.until_certified,
        .wait_ms = std::int64_t{1000} * options.wait_s,
        .dry_run = options.dry_run,
    };
    Service::Done done = [&context, request, respond, route, command](Result<Submitted> result) {
        respond(reply_to(context, *request, route, command, result));
    };
    if (!options.dry_run) {
        submit_charged(context, *request, std::move(submission), std::move(done));
        return;
    }
    // A dry run reads the state, so wait for a current one first. Otherwise it could be refused
    // because of something that this node has not received yet.
    const auto simulate =
        [&context, request, submission = std::move(submission), done](const ViewPtr&) {
            submit_charged(context, *request, submission, done);
        };
    open_view(context, request, respond, simulate);
}

Handler command_handler(Context& context, CommandRoute route) {
    return [&context, route = std::move(route)](RequestPtr request, Respond respond) {
        auto envelope = or_charge(context, *request, read_submitted(*request));
        submit(context, request, respond, route, std::move(envelope), {});
    };
}

}  // namespace tanji::api
