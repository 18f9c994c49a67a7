#include "ledger/carbon/activities/revoke.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/activities/grants.h"
#include "ledger/carbon/activities/issue.h"
#include "ledger/carbon/activities/replacement.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/carbon/points/award.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/older_rules/grams_at_upgrade.h"
#include "ledger/older_rules/queued_corrections.h"
#include "ledger/state/store/schema.h"

#include <array>
#include <map>
#include <set>

namespace tanji::ledger {
namespace {

constexpr std::array<std::string_view, 5> revoke_reasons = {
    "false_data",
    "double_counted",
    "wrong_method",
    "consent",
    "other",
};

Status check_signer(const Execution& execution, const BatchRow& row) {
    const auto registrar = signer_with_role(execution, Role::registrar, row.scheme);
    const bool verifier = !row.verifier.empty() && signed_by_member(execution, row.verifier);
    if (!registrar && !verifier && !signed_by_member(execution, row.provider)) {
        return refuse(
            ErrorCode::signatures_insufficient,
            "neither the provider nor the batch's verifier nor a registrar of {} signed",
            row.scheme
        );
    }
    return {};
}

IndexRanges live_records(const BatchEditor& batch, std::uint32_t count) {
    IndexRanges all;
    for (std::uint32_t index = 0; index < count; ++index) {
        if (batch.is_live(index)) {
            all.emplace_back(index, index);
        }
    }
    return all;
}

// Removes the records from the batch. An erased record is never freed, because its event is no
// longer known.
Losses remove_records(BatchEditor& batch, const IndexRanges& ranges, bool free) {
    Losses lost;
    for (const auto& [first, last] : ranges) {
        for (std::uint32_t index = first; index <= last; ++index) {
            StoredResult& result = batch.results()[index];
            Loss& loss = lost[Account(batch.record(index).account)];
            loss.micrograms += result.micrograms;
            ++loss.records;
            loss.issued_before = loss.issued_before || batch.was_issued_before(index);
            const bool frees = free && !batch.record(index).is_erased();
            if (frees) {
                batch.free_source(index);
                batch.lower_caps(index);
            }
            result.later = frees ? StoredResult::Later::freed : StoredResult::Later::revoked;
            --batch.row().live;
        }
    }
    return lost;
}

// A correction's allocation can have a rest of the corrected batch. It goes with the account's last
// valid record.
void add_rests(const Reader& reader, const BatchEditor& batch, const CommandId& id, Losses& lost) {
    std::set<UserId> with_records;
    for (std::uint32_t index = 0; index < batch.row().count; ++index) {
        if (batch.is_live(index)) {
            with_records.insert(batch.record(index).account);
        }
    }
    for (auto& [account, loss] : lost) {
        if (!with_records.contains(account.user())) {
            loss.micrograms = find_allocation(reader, account.text(), id)->micrograms;
        }
    }
}

// Frees the records that counted nothing, too. They also claimed their events, and a corrected
// batch has to report those again.
void free_uncounted_records(BatchEditor& batch) {
    for (std::uint32_t index = 0; index < batch.row().count; ++index) {
        StoredResult& result = batch.results()[index];
        if (result.outcome != static_cast<std::uint8_t>(Outcome::conflict) &&
            result.later == StoredResult::Later::nothing && !batch.record(index).is_erased()) {
            batch.free_source(index);
            result.later = StoredResult::Later::freed;
        }
    }
}

// Corrects the accounts, the reserve and the obligation at once.
Status correct_at_once(
    Execution& execution,
    const BatchEditor& editor,
    const CommandId& batch,
    const Losses& lost,
    const CorrectionTerms& terms
) {
    const BatchRow& row = editor.row();
    LoweredBatch lowered = {
        .id = batch, .row = row, .methodology = editor.methodology(), .accounts = {}
    };
    Correction correction = {
        .scheme = row.scheme,
        .credit_class = row.credit_class,
        .provider = row.provider,
    };
    for (const auto& [account, loss] : lost) {
        correction.accounts.push_back(lower_allocation(
            execution, batch, account, loss.micrograms, terms.reserve_ppm, correction.reserved
        ));
        lowered.grams += correction.accounts.back().held;
        lowered.accounts.push_back(account.user());
    }
    lowered.grams += correction.reserved;
    if (terms.credits) {
        TRY(correct(execution, correction));
    }
    const auto programme = awarding_programme(execution, row);
    Amount unbacked = 0;
    for (const auto& [account, loss] : lost) {
        unbacked +=
            programme ? take_points(execution, *programme, row, batch, account).unbacked : 0;
    }
    if (unbacked > 0) {
        const std::string sponsor = sponsor_of(*programme, row.provider);
        add_unbacked(execution.state, programme->slug, sponsor, unbacked);
        save(execution.state, schema::unbacked_by(execution.leaf), unbacked);
    }
    return older_rules::has_exact_sums(execution.rules) ? Status()
                                                        : report_revocation(execution, lowered);
}

}  // namespace

TakeBack lower_allocation(
    Execution& execution,
    const CommandId& batch,
    const Account& account,
    Int128 lost,
    std::int64_t reserve_ppm,
    Amount& reserved
) {
    const Bytes key = schema::allocation(account.text(), batch);
    auto row = load<AllocationRow>(execution.state, key);
    assert(row.has_value());
    const AllocationRow lowered = row->lowered_to(row->micrograms - lost, reserve_ppm);
    reserved += row->reserved - lowered.reserved;
    save(execution.state, key, lowered);
    return {.account = account, .held = row->held - lowered.held};
}

TakenBack take_points(
    Execution& execution,
    const Programme& programme,
    const BatchRow& row,
    const CommandId& batch,
    const Account& account
) {
    const Bytes key = schema::allocation(account.text(), batch);
    auto given = load<AllocationRow>(execution.state, key);
    assert(given.has_value());
    const ClawbackTerms terms = {
        .programme = programme,
        .provider = row.provider,
        .leaves_shortfall = row.leaves_shortfall,
    };
    const TakenBack taken =
        claw_back_points(execution, terms, account, given->points, given->grams);
    given->points = taken.points;
    given->unbacked += older_rules::lacks_atomic_corrections(execution.rules) ? 0 : taken.unbacked;
    save(execution.state, key, *given);
    return taken;
}

std::optional<Programme> awarding_programme(const Execution& execution, const BatchRow& row) {
    if (row.programme_version == 0) {
        return std::nullopt;
    }
    auto programme = find_programme(execution.state, row.programme, row.programme_version);
    assert(programme.has_value());
    return programme;
}

ActivityRevoke ActivityRevoke::read(JsonReader& body) {
    ActivityRevoke revoke;
    revoke.batch = body.id("batch");
    if (!body.is_null("records")) {
        revoke.records = body.ranges("records");
    }
    revoke.reason = revoke_reasons.at(body.word("reason", revoke_reasons));
    revoke.free = body.boolean("free");
    if (!body.is_null("evidence")) {
        body.digest("evidence");
    }
    return revoke;
}

Status ActivityRevoke::apply(Execution& execution, const ActivityTools& tools) const {
    const auto found = find_batch(execution.state, batch);
    if (!found) {
        return refuse(ErrorCode::batch_unknown, "no batch {}", batch.hex());
    }
    TRY(check_signer(execution, *found));
    if (found->state != BatchState::issued || found->live == 0) {
        return refuse(ErrorCode::batch_state, "the batch is {}", name_of(found->state));
    }
    const auto scheme = find_scheme(execution.state, found->scheme);
    assert(scheme.has_value());
    const LeafIndex issued = found->leaves.at(1);  // the attestation follows the submission
    const std::int64_t days = correction_days_at(execution.state, *scheme, issued);
    if (execution.now > found->issued_at + days * ms_per_day) {
        return refuse(
            ErrorCode::revocation_too_late,
            "a batch may be revoked for {} days after its issue",
            days
        );
    }
    if (const auto correction = find_correction(execution.state, batch)) {
        TRY(check_correction_period(execution, *correction));
    }
    TRY_ASSIGN(auto found_batch, BatchEditor::find(execution, tools, batch));
    BatchEditor& editor = found_batch;
    if (records) {
        TRY(editor.check_ranges(*records));
    }
    auto lost =
        remove_records(editor, records ? *records : live_records(editor, found->count), free);
    if (editor.correction()) {
        add_rests(execution.state, editor, batch, lost);
    }
    if (editor.row().live == 0) {
        editor.row().state = BatchState::revoked;
        if (free) {
            free_uncounted_records(editor);
        }
    }
    execution.effects.batch = BatchEffect{
        .id = batch,
        .state = std::string(name_of(editor.row().state)),
    };
    if (found->is_grant) {
        for (const auto& [account, loss] : lost) {
            revoke_grants(execution, *found, batch, account, loss.micrograms);
        }
        editor.save_changes();
        return {};
    }
    const CorrectionTerms terms = {
        .credits = scheme->credits,
        .reserve_ppm = scheme->credits ? reserve_ppm_at(execution.state, *scheme, issued) : 0,
        .is_false = reason == "false_data" &&
                    signer_with_role(execution, Role::registrar, found->scheme).has_value(),
    };
    if (!older_rules::lacks_k_anonymity(execution.rules)) {
        older_rules::save_grams_at_upgrade(execution.state, batch, *found);
    }
    TRY(older_rules::waits_for_crowds(execution.rules)
            ? older_rules::correct_in_private(execution, editor, batch, lost, terms)
            : correct_at_once(execution, editor, batch, lost, terms));
    editor.save_changes();
    return {};
}

}  // namespace tanji::ledger
