#include "tools/lib/audit/audit_records.h"

#include "ledger/base/crypto.h"
#include "ledger/base/error_code.h"
#include "ledger/base/json.h"
#include "ledger/log/batch.h"
#include "ledger/verify/audit/replay_leaf.h"
#include "tools/lib/audit/prefetcher.h"

#include <algorithm>

namespace tanji::tools {

using ledger::Leaf;

using ledger::BatchHeader;

namespace {

CheckContext asking_node(const CheckContext& tool, const AuditOptions& options) {
    CheckContext asking = tool;
    if (options.source.contains("://")) {
        asking.client.nodes = options.source;
    }
    return asking;
}

// Why the records of a leaf are not proven, or could not be read.
void failed_at(LeafIndex index, std::string_view type, const CommandId& id, const Error& error) {
    constexpr std::array unanswered = {
        ErrorCode::outcome_unknown,
        ErrorCode::overloaded,
        ErrorCode::draining,
        ErrorCode::rate_limited,
    };
    const std::string location = fmt::format("leaf {} ({} {})", index, type, id.hex());
    if (error.code == ErrorCode::authentication_required ||
        error.code == ErrorCode::token_invalid) {
        fail(Cause::refused, "the node does not accept the token: {}", error.detail);
    }
    if (std::ranges::count(unanswered, error.code) > 0) {
        fail(Cause::unavailable, "{}: {}", location, error.detail);
    }
    if (error.code == ErrorCode::pruned || error.code == ErrorCode::not_found) {
        not_proven(
            "{}: its records are missing: {}. Audit a node that keeps all blocks, or leave out "
            "--token-file",
            location,
            error.detail
        );
    }
    const std::string record = error.index ? fmt::format("record {}: ", *error.index) : "";
    not_proven("{}: {}{}", location, record, error.detail);
}

// The gap that a node's refusal to show records stands for. Nothing for other errors.
std::optional<GapCause> gap_of_refusal(const Error& error) {
    if (error.code == ErrorCode::forbidden) {
        return error.reason == "task_ended" ? GapCause::closed : GapCause::no_role;
    }
    return error.code == ErrorCode::pruned ? std::optional(GapCause::pruned) : std::nullopt;
}

constexpr std::string_view ndjson_form = "application/x-ndjson";

std::vector<std::string> lines_of_reply(std::string_view text) {
    std::vector<std::string> lines;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find('\n'), text.size());
        lines.emplace_back(text.substr(0, end));
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return lines;
}

std::unexpected<Error> error_from(const Failure& failed) {
    const auto code = error_code_of(failed.code).value_or(ErrorCode::outcome_unknown);
    return refuse(code, "{}", failed.message);
}

// The canonical text of a member of a JSON object.
Result<std::string> entry_text_of(const JsonValue& object, std::string_view name) {
    const JsonValue* found = object.find(name);
    if (found == nullptr) {
        return refuse(ErrorCode::internal, "the node's answer has no {}", name);
    }
    return to_canonical_text(*found);
}

}  // namespace

Result<std::vector<std::string>> RecordsAudit::Reader::allocations(const CommandId& batch) {
    return ready ? *std::exchange(ready, std::nullopt) : NodeBatches::allocations(batch);
}

RecordsAudit::RecordsAudit(
    const CheckContext& tool,
    unsigned jobs,
    TimeMs pruned_until,
    const AuditOptions& options,
    CoveredBatches& covered,
    ledger::Scratch& scratch
)
    : options_(options),
      covered_(covered),
      nodes_([&] {
          std::deque<Reader> nodes;
          for (unsigned i = 0; i < jobs; ++i) {
              nodes.emplace_back(asking_node(tool, options), documents_);
          }
          return nodes;
      }()),
      replay_(nodes_.front(), scratch, sha256(random_bytes(Hash::length))),
      pruned_until_(pruned_until) {}

// Asks once for all batches of the same provider and methodology. More does not matter.
bool RecordsAudit::may_read(const CommandId& id, const ledger::Replay::Batch& batch) {
    const auto [found, is_new] =
        readable_.try_emplace({batch.scheme, batch.methodology, batch.provider}, false);
    if (is_new) {
        found->second = nodes_.front().may_read(id);
    }
    return found->second;
}

std::optional<GapCause> RecordsAudit::gap_of(
    const CommandId& id, const ledger::Replay::Batch& batch
) {
    if (batch.submitted < first_kept_) {
        return GapCause::horizon;
    }
    const int zone = documents_.methodology(batch.methodology).utc_offset_minutes;
    const ledger::FigureCell cell = cell_of_submission(covered_.at(id).header, zone);
    if (options_.skips(batch.submitted, cell.credit_class)) {
        return GapCause::skipped;
    }
    return may_read(id, batch) ? std::nullopt : std::optional(GapCause::no_role);
}

std::vector<RecordsAudit::Step> RecordsAudit::steps_of(
    std::span<const Leaf> leaves, const ledger::Replay& replay
) {
    std::vector<Step> steps;
    for (const Leaf& leaf : leaves) {
        Step step{.index = next_++, .leaf = &leaf, .rules = 0, .header = {}};
        first_kept_ = leaf.time <= pruned_until_ ? next_ : first_kept_;
        if (!leaf.applied || (!leaf.type.starts_with("activity.") && leaf.type != "backlog.book")) {
            continue;
        }
        step.rules = replay.rules_at(step.index);
        if (leaf.type == "activity.submit") {
            step.header = *ledger::header_in(leaf);
            documents_.add(*step.header, replay);
        }
        if (const auto& batch = leaf.effects.batch) {
            const ledger::Replay::Batch& known = replay.batches().at(batch->id);
            step.gap = gap_of(batch->id, known);
            step.grant = known.grant;
        }
        steps.push_back(std::move(step));
    }
    return steps;
}

RecordsAudit::Read RecordsAudit::read(const Step& step, NodeBatches& node) {
    Read read;
    if (step.gap) {
        return read;
    }
    if (step.header) {
        read.batch = node.records(step.leaf->id, *step.header);
    } else if (step.leaf->effects.allocations) {
        read.allocations = node.NodeBatches::allocations(step.leaf->effects.batch->id);
    }
    return read;
}

void RecordsAudit::take_step(const Step& step, Read read) {
    if (step.header) {
        take_submission(step, std::move(read));
        return;
    }
    // The allocations of a skipped batch are never requested.
    if (const auto& batch = step.leaf->effects.batch; batch && replay_.has(batch->id)) {
        nodes_.front().ready = std::move(read.allocations);
    }
    if (const auto fed = replay_.feed(*step.leaf, step.rules, step.grant); !fed) {
        fail_step(step, fed.error());
    }
}

void RecordsAudit::take_submission(const Step& step, Read read) {
    const CommandId& id = step.leaf->id;
    const ledger::Methodology& methodology = documents_.methodology(step.header->methodology);
    CoveredBatch& covered = covered_.at(id);
    covered.gap = read.batch && !*read.batch ? gap_of_refusal(read.batch->error()) : step.gap;
    // Only later leaves show whether the node was allowed to prune it.
    if (covered.gap == GapCause::pruned) {
        pruned_.push_back({step.index, id, read.batch->error()});
    }
    if (covered.gap) {
        replay_.leave_out(step.index, id, *step.header, methodology);
        return;
    }
    if (!*read.batch) {
        failed_at(step.index, step.leaf->type, id, read.batch->error());
    }
    covered.erased = (*read.batch)->erased;
    const std::uint64_t in_part_before = replay_.in_part();
    const auto fed = replay_.feed_submit(
        step.index, *step.leaf, *step.header, methodology, std::move(**read.batch)
    );
    if (!fed) {
        fail_step(step, fed.error());
    }
    if (*fed) {
        covered.in_part = replay_.in_part() - in_part_before;
        recomputed_ += step.header->count - covered.erased;
    } else {
        covered.gap = GapCause::dependent;
    }
}

// A batch is read at each of its leaves. If it closed, was pruned or had an erasure between two
// reads, they differ without anybody's fault.
void RecordsAudit::fail_step(const Step& step, const Error& error) {
    std::vector<CommandId> ids = ledger::objects_of(*step.leaf);
    if (const auto& batch = step.leaf->effects.batch) {
        ids = {batch->id, covered_.at(batch->id).header.corrects.value_or(CommandId{})};
    }
    for (const CommandId& id : ids) {
        const auto before = covered_.find(id);
        if (before == covered_.end() || before->second.gap) {
            continue;
        }
        const auto again = nodes_.front().records(id, before->second.header);
        if (again ? again->erased > before->second.erased
                  : gap_of_refusal(again.error()).has_value()) {
            fail(
                Cause::unavailable,
                "records of batch {} were closed, erased or pruned during the audit: run it again",
                id.hex()
            );
        }
    }
    failed_at(step.index, step.leaf->type, step.leaf->id, error);
}

void RecordsAudit::take(
    std::span<const Leaf> leaves, const ledger::Replay& replay, const OnProgress& progress
) {
    const auto steps = steps_of(leaves, replay);
    Prefetcher<Read> ahead(
        steps.size(),
        static_cast<unsigned>(nodes_.size()),
        [&](std::size_t task, unsigned thread) { return read(steps[task], nodes_[thread]); }
    );
    for (const Step& step : steps) {
        take_step(step, ahead.next());
        taken_ += step.header && !step.grant ? step.header->count : 0;
        progress(step.index + taken_);
    }
}

void RecordsAudit::finish(const ledger::Replay& replay) {
    const TimeMs now =
        pruned_.empty() ? 0 : std::min(nodes_.front().block_time(), ledger_now_ms() + ms_per_day);
    for (const auto& [index, id, error] : pruned_) {
        if (!may_be_pruned(id, covered_.at(id), replay, now)) {
            failed_at(index, "activity.submit", id, error);
        }
    }
}

void RecordsAudit::check_conflicts() {
    if (const auto found = replay_.finish()) {
        failed_at(found->index, "activity.submit", found->id, found->error);
    }
}

void AuditDocuments::add(const BatchHeader& header, const ledger::Replay& replay) {
    if (!methodologies_.contains(header.methodology)) {
        auto read = ledger::read_methodology(replay.methodology_text(header.methodology));
        if (!read) {
            not_proven(
                "{} is not a valid methodology: {}", header.methodology, read.error().detail
            );
        }
        methodologies_.emplace(header.methodology, std::move(*read));
    }
    if (!factor_sets_.contains(header.factors)) {
        auto read = ledger::read_factor_set(replay.factors_text(header.factors));
        if (!read) {
            not_proven("{} is not a valid factor set: {}", header.factors, read.error().detail);
        }
        factor_sets_.emplace(header.factors, std::move(*read));
    }
}

const ledger::Methodology& AuditDocuments::methodology(const std::string& ref) const {
    return methodologies_.at(ref);
}

const ledger::FactorSet& AuditDocuments::factors(const std::string& ref) const {
    return factor_sets_.at(ref);
}

NodeBatches::NodeBatches(const CheckContext& tool, const AuditDocuments& documents)
    : remote_(tool.client),
      documents_(documents) {}

Result<std::string> NodeBatches::get(
    const CommandId& batch, std::string_view what, std::string_view form
) {
    const std::string target = fmt::format("/v1/activities/{}/{}", batch.hex(), what);
    const Fields fields{{"Accept", std::string(form)}, {"Tanji-Purpose", "audit"}};
    auto reply = try_call([&] { return remote_.get(target, fields); });
    if (!reply) {
        return error_from(reply.error());
    }
    if (reply->ok()) {
        return std::move(reply->body);
    }
    auto refused = error_from(problem_of(*reply));
    refused.error().reason =
        text_of(parse_tolerant_json(reply->body).value_or(JsonValue()), "reason");
    return refused;
}

ledger::Evaluator& NodeBatches::evaluator(const BatchHeader& header) {
    auto& known = evaluators_[{header.methodology, header.factors}];
    if (known == nullptr) {
        known = std::make_unique<ledger::Evaluator>(
            documents_.methodology(header.methodology), documents_.factors(header.factors)
        );
    }
    return *known;
}

Result<ledger::RecomputedBatch> NodeBatches::records(
    const CommandId& batch, const BatchHeader& header
) {
    TRY_ASSIGN(auto bytes, get(batch, "records", ledger::batch_media_type));
    return ledger::recompute_batch(header, bytes, evaluator(header));
}

Result<std::vector<std::string>> NodeBatches::results(const CommandId& batch) {
    TRY_ASSIGN(auto text, get(batch, "records", ndjson_form));
    std::vector<std::string> results;
    for (const std::string& line : lines_of_reply(text)) {
        auto parsed = parse_json(line);
        TRY_ASSIGN(auto result, parsed ? entry_text_of(*parsed, "result") : refusal(parsed));
        results.push_back(std::move(result));
    }
    return results;
}

Result<std::vector<std::string>> NodeBatches::conflicts(const CommandId& batch) {
    auto text = get(batch, "conflicts", "application/json");
    TRY_ASSIGN(auto parsed, text ? parse_json(*text) : refusal(text));
    const JsonValue* data = parsed.find("data");
    std::vector<std::string> conflicts;
    if (data == nullptr || data->array() == nullptr) {
        return refuse(ErrorCode::internal, "the node's answer has no list of conflicts");
    }
    for (const JsonValue& element : *data->array()) {
        TRY_ASSIGN(auto conflict, entry_text_of(element, "conflict"));
        conflicts.push_back(std::move(conflict));
    }
    return conflicts;
}

Result<std::vector<std::string>> NodeBatches::allocations(const CommandId& batch) {
    TRY_ASSIGN(auto text, get(batch, "allocations", ndjson_form));
    return lines_of_reply(text);
}

bool NodeBatches::may_read(const CommandId& batch) {
    const auto first = get(batch, "records?limit=1", ndjson_form);
    return first || gap_of_refusal(first.error()) != GapCause::no_role;
}

}  // namespace tanji::tools
