#include "ledger/carbon/activities/batch_sample.h"

#include "ledger/base/crypto.h"
#include "ledger/carbon/parties/member.h"
#include "ledger/log/sample.h"
#include "ledger/state/store/overlay.h"
#include "ledger/state/store/schema.h"

#include <cassert>

namespace tanji::ledger {
namespace {

// How many micrograms each record has in the sum of the batch. Losses count like gains.
std::vector<Amount> drawable_micrograms(const BatchEditor& batch) {
    std::vector<Amount> micrograms;
    micrograms.reserve(batch.row().count);
    for (std::uint32_t index = 0; index < batch.row().count; ++index) {
        const Amount each = batch.results()[index].micrograms;
        micrograms.push_back(!batch.is_live(index) ? 0 : each < 0 ? -each : each);
    }
    return micrograms;
}

void note_findings(std::vector<Finding>& findings, const IndexRanges& ranges, Finding found) {
    for (const auto& [first, last] : ranges) {
        for (std::uint32_t index = first; index <= last; ++index) {
            findings[index] = found;
        }
    }
}

// One finding for each record of the batch. Refuses records that do not exist.
Result<std::vector<Finding>> read_findings(const ActivityAttest& attest, std::uint32_t count) {
    const IndexRanges looked = attest.looked.value_or(IndexRanges());
    for (const IndexRanges* ranges : {&looked, &attest.except}) {
        if (!ranges->empty() && ranges->back().second >= count) {
            return refuse(
                ErrorCode::index_invalid,
                "there is no record {} in a batch of {}",
                ranges->back().second,
                count
            );
        }
    }
    std::vector<Finding> findings(count, Finding::none);
    note_findings(findings, looked, Finding::fine);
    note_findings(findings, attest.except, Finding::wrong);
    return findings;
}

// The verifier, or in a dry run without signatures all that could be it.
std::vector<std::string> possible_verifiers(
    const Execution& execution, const BatchRow& row, std::string_view verifier
) {
    if (!execution.assume_signed) {
        return {std::string(verifier)};
    }
    std::vector<std::string> members;
    for_each_row<Member>(execution.state, schema::all_members, [&](ByteView, const Member& member) {
        if (member.grant(Role::verifier, slug_of(row.methodology), execution.now) != nullptr) {
            members.push_back(member.member);
        }
    });
    return members;
}

// The seed of the draw. Only one is possible for a verifier and a batch.
Result<Hash> proven_seed(
    const Execution& execution,
    const ActivityAttest& attest,
    const BatchRow& row,
    std::string_view verifier
) {
    const auto sample = find_batch_sample(execution.state, attest.batch);
    assert(sample);
    const Hash ledger = sha256(*execution.state.get(schema::genesis()));
    const Bytes text = draw_text(ledger, attest.batch, sample->records_root);
    bool has_key = false;
    for (const std::string& member : possible_verifiers(execution, row, verifier)) {
        const auto key = find_draw_key(execution.state, member, row.leaves.front());
        has_key = has_key || key;
        const auto output = key && attest.draw ? check_vrf(*key, text, *attest.draw) : std::nullopt;
        if (output) {
            return draw_seed(*output);
        }
    }
    if (!has_key) {
        return refuse(
            ErrorCode::draw_key_missing, "{} had no draw key when the batch came", verifier
        );
    }
    return refuse(
        ErrorCode::draw_not_proven,
        "the proof of the draw was not made for this batch with the draw key of {}",
        verifier
    );
}

// A verifier that had no draw key when the batch came cannot draw from it, nor one that has
// replaced that key since and says that it is lost. Such a verifier can reject the batch, so that
// the provider can send its records again, but not accept it.
bool rejects_without_draw(
    const Execution& execution,
    const ActivityAttest& attest,
    const BatchRow& row,
    std::string_view verifier
) {
    const auto key = find_draw_key(execution.state, verifier, row.leaves.front());
    const bool is_replaced = key != find_draw_key(execution.state, verifier, execution.leaf);
    const bool says_lost = is_replaced && !attest.draw;
    return attest.verdict == ActivityAttest::Verdict::reject && (!key || says_lost);
}

Status check_drawn_before(
    const BatchEditor& batch, const BatchSample& sample, std::span<const Finding> findings
) {
    for (const std::uint32_t index : sample.drawn_before) {
        if (batch.is_live(index) && findings[index] == Finding::none) {
            return refuse(
                ErrorCode::sample_incomplete,
                "record {} was drawn from an earlier batch and needs a finding again",
                index
            );
        }
    }
    return {};
}

}  // namespace

Status check_verdict_form(const Execution& execution, const ActivityAttest& attest) {
    const bool proves_draw = find_batch_sample(execution.state, attest.batch).has_value();
    if (proves_draw && attest.is_version_1()) {
        return refuse(
            ErrorCode::draw_not_proven,
            "the verdict does not prove the draw: this batch needs version 2 of it"
        );
    }
    if (!proves_draw && !attest.is_version_1()) {
        return refuse(
            ErrorCode::draw_not_proven,
            "the batch is older than rules 3 and needs version 1 of the verdict"
        );
    }
    return {};
}

Status check_sample(
    const Execution& execution,
    const ActivityAttest& attest,
    const BatchEditor& batch,
    std::string_view verifier
) {
    TRY_ASSIGN(auto findings, read_findings(attest, batch.row().count));
    const auto sample = find_batch_sample(execution.state, attest.batch);
    if (attest.is_by_program()) {
        return check_drawn_before(batch, *sample, findings);
    }
    // In a dry run the proof can be missing like the signatures.
    if (attest.method == AttestationMethod::all || (execution.assume_signed && !attest.draw)) {
        return {};
    }
    TRY_ASSIGN(const auto seed, proven_seed(execution, attest, batch.row(), verifier));
    const auto micrograms = drawable_micrograms(batch);
    if (attest.looked) {
        TRY(check_drawn_before(batch, *sample, findings));
    } else {
        planned_sample(seed, micrograms, sample->drawn_before, findings);
    }
    const SampleResult result = judge_sample(seed, micrograms, findings);
    if (result.says == SampleResult::Says::look_further) {
        return refuse(
            ErrorCode::sample_incomplete,
            "{} records of the first {} draws have no finding",
            result.open,
            result.draws
        );
    }
    if (result.says == SampleResult::Says::reject) {
        return refuse(
            ErrorCode::too_many_wrong,
            "{} of {} draws hit wrong records, so more of the batch may be wrong",
            result.wrong,
            result.draws
        );
    }
    return {};
}

Status store_sample(
    const Execution& execution,
    const ActivityAttest& attest,
    BatchEditor& batch,
    std::string_view verifier
) {
    if (attest.method) {
        const auto method = static_cast<std::uint8_t>(*attest.method);
        save(execution.state, schema::batch_method(attest.batch), method);
    }
    const bool is_rejected = attest.verdict == ActivityAttest::Verdict::reject;
    if (!is_rejected && attest.except.empty()) {
        return {};
    }
    TRY_ASSIGN(const auto findings, read_findings(attest, batch.row().count));
    if (attest.method && attest.method != AttestationMethod::sample) {
        for (std::uint32_t index = 0; index < findings.size() && !attest.is_by_program(); ++index) {
            if (findings[index] == Finding::wrong && batch.is_live(index)) {
                batch.remember_drawn(index);
            }
        }
        return {};
    }
    // A dry run keeps nothing.
    if (execution.assume_signed || rejects_without_draw(execution, attest, batch.row(), verifier)) {
        return {};
    }
    TRY_ASSIGN(const auto seed, proven_seed(execution, attest, batch.row(), verifier));
    const auto drawn = draw_grams(seed, drawable_micrograms(batch), sample_plan.back().draws);
    // A rejection of version 3 does not say which records were wrong, so all draws are kept.
    const PlanStep& kept_step = attest.looked ? sample_plan.front() : sample_plan.back();
    const std::size_t kept_anyway = is_rejected ? kept_step.draws : 0;
    for (std::size_t draw = 0; draw < drawn.size(); ++draw) {
        if (draw < kept_anyway || findings[drawn[draw]] == Finding::wrong) {
            batch.remember_drawn(drawn[draw]);
        }
    }
    return {};
}

std::optional<AttestationMethod> find_attestation_method(
    const Reader& reader, const CommandId& batch
) {
    const auto method = load<std::uint8_t>(reader, schema::batch_method(batch));
    return method ? std::optional(static_cast<AttestationMethod>(*method)) : std::nullopt;
}

}  // namespace tanji::ledger
