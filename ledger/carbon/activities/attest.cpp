// Executes activity.attest. An independent verifier accepts a batch, which issues credits and
// points (issue.h), or rejects it, which frees its events and caps. A batch that is not attested in
// time lapses like a rejected one. The checks are in the order of docs/rules.md.

#include "ledger/base/rules.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/activities/batch_sample.h"
#include "ledger/carbon/activities/grants.h"
#include "ledger/carbon/activities/issue.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/log/sample.h"

#include <algorithm>
#include <array>
#include <cassert>

namespace tanji::ledger {
namespace {

constexpr std::array<std::string_view, 3> verdicts = {"accept", "accept_except", "reject"};
constexpr std::array<std::string_view, 2> levels = {"limited", "reasonable"};

IndexRanges read_ranges_or_none(JsonReader& body, std::string_view name) {
    const bool is_empty = body.elements(name, 0, ranges_max).empty();
    IndexRanges ranges = is_empty ? IndexRanges() : body.ranges(name);
    body.describe(name, FieldKind::ranges, 0, ranges_max);
    return ranges;
}

// The first fields of the body, from version 2 on.
ActivityAttest read_verdict(JsonReader& body) {
    using Verdict = ActivityAttest::Verdict;
    ActivityAttest attest;
    attest.batch = body.id("batch");
    attest.verdict = static_cast<Verdict>(body.word("verdict", verdicts));
    if (attest.verdict == Verdict::accept) {
        body.elements("except", 0, 0);
    } else if (attest.verdict == Verdict::accept_except) {
        attest.except = body.ranges("except");
    } else {  // here they are the records that were found wrong
        attest.except = read_ranges_or_none(body, "except");
    }
    body.describe("except", FieldKind::ranges, 0, ranges_max);
    return attest;
}

// Its last fields.
void read_draw_and_report(JsonReader& body, ActivityAttest& attest) {
    if (!body.is_null("draw")) {
        attest.draw = body.fixed<VrfProof>("draw");
    }
    attest.level = levels.at(body.word("level", levels));
    if (body.document("statement", statement_bytes_max).empty()) {
        body.error("statement", "is empty: everybody reads it");
    }
    attest.report = body.digest("report");
}

// The first signer that is a verifier of this methodology. It can only be found once the batch is
// known.
Result<std::string> find_verifier(const Execution& execution, std::string_view methodology) {
    auto verifier = signer_with_role(execution, Role::verifier, slug_of(methodology));
    if (!verifier) {
        return refuse(ErrorCode::role_missing, "no verifier of {} signed", slug_of(methodology));
    }
    return *verifier;
}

// Who attests the batch: a verifier, or the grantor of grants. Refuses if there is no such batch.
Result<std::string> find_attester(
    const Execution& execution, const CommandId& id, const std::optional<BatchRow>& batch
) {
    if (batch && batch->is_grant) {
        TRY(require_role(execution, batch->provider, Role::provider, slug_of(batch->methodology)));
        return batch->provider;
    }
    if (!signer_with_role(execution, Role::verifier, {})) {
        const bool member_signed = std::ranges::any_of(execution.signers, [](const Signer& signer) {
            return signer.row.command;
        });
        return refuse(
            member_signed ? ErrorCode::role_missing : ErrorCode::signatures_insufficient,
            "no verifier signed"
        );
    }
    if (!batch) {
        return refuse(ErrorCode::batch_unknown, "no batch {}", id.hex());
    }
    return find_verifier(execution, batch->methodology);
}

// Four-eyes principle: a scheme can require a second person of the verifier to sign. A scheme that
// requires none allows attestations by a program; all others still need one person.
Status check_people(
    const Execution& execution,
    const ActivityAttest& attest,
    std::string_view scheme,
    const std::string& verifier
) {
    const std::uint64_t people = reviewers_of(execution.state, scheme);
    if (attest.is_by_program()) {
        if (attest.level == "reasonable" &&
            !older_rules::lets_programs_claim_any_level(execution.rules)) {
            return refuse(ErrorCode::review_required, "reasonable assurance needs people");
        }
        if (people == 0) {
            return {};
        }
        return refuse(
            ErrorCode::review_required, "{} does not allow attestations by a program", scheme
        );
    }
    const std::uint64_t needed = std::max<std::uint64_t>(people, 1);
    const auto signed_by = std::ranges::count_if(execution.signers, [&](const Signer& signer) {
        return signer.row.command && signer.row.owner == verifier;
    });
    if (!execution.assume_signed && std::cmp_less(signed_by, needed)) {
        return refuse(
            ErrorCode::signatures_insufficient,
            "{} of {} people of {} signed",
            signed_by,
            needed,
            verifier
        );
    }
    return {};
}

Status check_verdict(
    const Execution& execution,
    const ActivityAttest& attest,
    const BatchEditor& batch,
    const BatchRow& row
) {
    // The sweep that ends the batch can be late.
    if (!older_rules::has_unlimited_sweeps(execution.rules) &&
        execution.now >= deadline_of(batch.methodology(), row)) {
        return refuse(ErrorCode::batch_state, "the batch is {}", name_of(BatchState::lapsed));
    }
    const TimeMs settled = row.submitted_at + batch.methodology().settle_days * ms_per_day;
    if (attest.verdict != ActivityAttest::Verdict::reject && execution.now < settled) {
        return refuse(
            ErrorCode::attestation_too_early,
            "the batch may be accepted {} days after submission",
            batch.methodology().settle_days
        );
    }
    if (attest.verdict != ActivityAttest::Verdict::reject) {
        TRY(batch.check_ranges(attest.except));
    }
    std::uint64_t excluded = 0;
    for (const auto& [first, last] : attest.except) {
        excluded += last - first + 1;
    }
    if (attest.verdict == ActivityAttest::Verdict::accept_except && excluded == row.live) {
        return refuse(
            ErrorCode::index_invalid, "every record is excluded: reject the batch instead"
        );
    }
    const std::uint64_t min = std::min<std::uint64_t>(row.count, sample_min);
    if (attest.is_version_1() && attest.sampled < min) {
        return refuse(
            ErrorCode::sample_incomplete, "{} records sampled, {} are needed", attest.sampled, min
        );
    }
    return {};
}

Status check_independent(
    const Execution& execution,
    const std::string& verifier,
    const CommandId& id,
    const BatchRow& batch
) {
    const auto is_tied_to = [&](std::string_view member) {
        return older_rules::ignores_affiliation(execution.rules)
                   ? verifier == member
                   : are_affiliated(execution.state, verifier, member);
    };
    if (is_tied_to(batch.provider)) {
        return refuse(
            ErrorCode::verifier_not_independent, "{} provided the batch itself", verifier
        );
    }
    const auto programme = find_earning_version(execution, id, batch);
    if (programme && is_tied_to(programme->sponsor)) {
        return refuse(
            ErrorCode::verifier_not_independent, "{} owes for the points of the batch", verifier
        );
    }
    return {};
}

}  // namespace

ActivityAttest ActivityAttest::read(JsonReader& body) {
    ActivityAttest attest;
    attest.batch = body.id("batch");
    attest.verdict = static_cast<Verdict>(body.word("verdict", verdicts));
    if (attest.verdict == Verdict::accept_except) {
        attest.except = body.ranges("except");
    } else {
        body.elements("except", 0, 0);
    }
    body.describe("except", FieldKind::ranges, 0, ranges_max);
    attest.level = levels.at(body.word("level", levels));
    attest.sampled = body.integer("sampled", 0, batch_records_max);
    attest.report = body.digest("report");
    if (!body.is_null("reason")) {
        body.text("reason", 64);
    }
    return attest;
}

ActivityAttest ActivityAttest::read_2(JsonReader& body) {
    ActivityAttest attest = read_verdict(body);
    attest.looked = read_ranges_or_none(body, "looked");
    read_draw_and_report(body, attest);
    return attest;
}

ActivityAttest ActivityAttest::read_3(JsonReader& body) {
    ActivityAttest attest = read_verdict(body);
    attest.method = static_cast<AttestationMethod>(body.word("method", attestation_methods));
    read_draw_and_report(body, attest);
    // Beside the proof of the draw, a list of drawn records would reveal the batch's total.
    const bool is_drawn = attest.method == AttestationMethod::sample;
    if (is_drawn && attest.verdict == Verdict::reject && !attest.except.empty()) {
        body.error("except", "must be empty in a rejection by sample");
    }
    if (!is_drawn && attest.draw) {
        body.error("draw", "must be null unless the method is sample");
    }
    return attest;
}

namespace {

Status execute_attestation(
    const ActivityAttest& attest, Execution& execution, const ActivityTools& tools, bool is_dry_run
) {
    const CommandId& batch = attest.batch;
    const auto found = find_batch(execution.state, batch);
    TRY_ASSIGN(const auto verifier, find_attester(execution, batch, found));
    if (found->state != BatchState::submitted) {
        return refuse(ErrorCode::batch_state, "the batch is {}", name_of(found->state));
    }
    TRY(found->is_grant ? Status() : check_independent(execution, verifier, batch, *found));
    TRY(check_people(execution, attest, found->scheme, verifier));
    TRY(found->is_grant ? check_grant_method(attest) : Status());
    TRY(check_verdict_form(execution, attest));
    TRY_ASSIGN(auto editor, BatchEditor::find(execution, tools, batch));
    TRY(check_verdict(execution, attest, editor, editor.row()));
    if (!attest.is_version_1()) {
        if (attest.verdict != ActivityAttest::Verdict::reject) {
            TRY(check_sample(execution, attest, editor, verifier));
        }
        TRY(store_sample(execution, attest, editor, verifier));
    }
    remove_deadline(execution, editor.methodology(), batch, editor.row());
    editor.row().verifier = verifier;
    if (attest.verdict == ActivityAttest::Verdict::reject) {
        editor.free_all_records();
        editor.row().state = BatchState::rejected;
        execution.effects.batch = BatchEffect{.id = batch, .state = "rejected", .issue = {}};
    } else if (is_dry_run && !may_refuse_issue(execution, editor)) {
        execution.effects.batch = BatchEffect{.id = batch, .state = "issued", .issue = {}};
    } else {
        TRY(issue(execution, tools, editor, batch, attest.except));
    }
    editor.save_changes();
    return {};
}

}  // namespace

Status ActivityAttest::apply(Execution& execution, const ActivityTools& tools) const {
    return execute_attestation(*this, execution, tools, false);
}

Status simulate_attestation(
    const ActivityAttest& attest, Execution& execution, const ActivityTools& tools
) {
    TRY(execute_attestation(attest, execution, tools, true));
    execution.postings.clear();
    execution.allocations.clear();
    return {};
}

// Ends batches that no verifier attested in time.

void lapse(Execution& execution, const ActivityTools& tools, const CommandId& id) {
    auto batch = BatchEditor::find(execution, tools, id);
    if (!batch) {
        return;  // only in a dry run, which leaves the batch as it is
    }
    assert(batch->row().state == BatchState::submitted);
    batch->free_all_records();
    batch->row().state = BatchState::lapsed;
    remove_deadline(execution, batch->methodology(), id, batch->row());
    batch->save_changes();
}

}  // namespace tanji::ledger
