#include "ledger/carbon/activities/replacement.h"

#include "ledger/carbon/activities/cap_windows.h"
#include "ledger/carbon/activities/grants.h"
#include "ledger/carbon/activities/issue.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/carbon/points/award.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/older_rules/grams_at_upgrade.h"
#include "ledger/state/store/horizon_row.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cassert>
#include <string>
#include <utility>

namespace tanji::ledger {
namespace {

// Whether the record has its event and was not revoked. It need not count: a ride that was reported
// as zero or met a cap can be corrected, too.
bool is_replaceable(const StoredResult& result) {
    return result.outcome != static_cast<std::uint8_t>(Outcome::conflict) &&
           result.later == StoredResult::Later::nothing;
}

}  // namespace

Status check_correction_period(const Execution& execution, const CorrectionRow& correction) {
    if (execution.now > correction.until) {
        return refuse(
            ErrorCode::revocation_too_late,
            "the correction period of batch {} has ended",
            correction.corrects.hex()
        );
    }
    return {};
}

Result<CorrectedBatch> CorrectedBatch::find(
    Execution& execution, const ActivityTools& tools, const BatchHeader& header
) {
    const CommandId id = *header.corrects;
    const auto row = find_batch(execution.state, id);
    if (!row) {
        return refuse(ErrorCode::batch_unknown, "no batch {}", id.hex());
    }
    if (row->provider != header.provider) {
        return refuse(
            ErrorCode::signatures_insufficient, "only {} can correct its batch", row->provider
        );
    }
    if (row->state != BatchState::issued) {
        return refuse(ErrorCode::batch_state, "the batch is {}", name_of(row->state));
    }
    if (row->is_grant) {
        return refuse_correction_of_grants();
    }
    if (!is_correctable(execution.state, *row)) {
        return refuse(
            ErrorCode::batch_state, "the batch is older than rules 4, and no record of it counts"
        );
    }
    CorrectionRow correction = {
        .corrects = id,
        .until = correctable_until(execution.state, id, *row),
        .replaces = {},
    };
    TRY(check_correction_period(execution, correction));
    TRY_ASSIGN(auto old, BatchEditor::find(execution, tools, id));
    return CorrectedBatch(execution.state, std::move(old), std::move(correction));
}

CorrectedBatch::CorrectedBatch(const Reader& reader, BatchEditor old, CorrectionRow correction)
    : reader_(reader),
      old_(std::move(old)),
      correction_(std::move(correction)) {
    for (std::uint32_t index = 0; index < old_.row().count; ++index) {
        if (is_replaceable(old_.results()[index]) && !old_.record(index).is_erased()) {
            unmatched_.emplace(key_of(old_.record(index)), index);
        }
    }
}

CorrectedBatch::SourceKey CorrectedBatch::key_of(const Record& record) {
    const bool is_event = record.source == Source::event;
    return {record.source, record.tag, is_event ? 0 : record.start, is_event ? 0 : record.end};
}

Status CorrectedBatch::check_terms(const BatchHeader& header, const Methodology& methodology)
    const {
    const Methodology& before = old_.methodology();
    const bool is_alike =
        before.net == methodology.net && slug_of(before.ref) == slug_of(methodology.ref);
    if ((before.net || methodology.net) && !is_alike) {
        return refuse(
            ErrorCode::methodology_not_valid,
            "{} cannot correct {}: losses are carried over only within one methodology",
            methodology.ref,
            before.ref
        );
    }
    const std::string& programme = old_.row().programme;
    if (!programme.empty() && header.programme != programme) {
        return refuse(
            ErrorCode::programme_not_applicable,
            "a correction of this batch must name its programme {}",
            programme
        );
    }
    return {};
}

Status CorrectedBatch::match(const Methodology& methodology, const Record& record) {
    // Otherwise the record would claim another interval than the one that it takes over.
    const Methodology& before = old_.methodology();
    const bool claims_alike =
        record.source == Source::event ||
        (methodology.kind == before.kind && methodology.tolerance_s == before.tolerance_s);
    const auto found = unmatched_.find(key_of(record));
    if (claims_alike && found != unmatched_.end()) {
        correction_.replaces.push_back(found->second);
        unmatched_.erase(found);
        return {};
    }
    const auto owner = owner_of_source(reader_, methodology, record);
    if (owner && owner->leaf == old_.row().leaves.front() &&
        old_.record(owner->index).is_erased()) {
        return refuse_because(
            ErrorCode::record_invalid, "erased", "the record that it would replace was erased"
        );
    }
    return refuse_because(
        ErrorCode::record_invalid,
        "not_in_batch",
        "batch {} has no record left with this event or exactly this interval",
        correction_.corrects.hex()
    );
}

void CorrectedBatch::lower_caps(State& state) const {
    CapWindowStore windows(state, old_.row().scheme);
    for (const std::uint32_t index : correction_.replaces) {
        lower_windows(
            old_.methodology(), old_.record(index), old_.results()[index].micrograms, windows
        );
    }
}

SourceMemory CorrectedBatch::memory_of(std::uint32_t index) const {
    return {.drawn = old_.memory_of(correction_.replaces[index]).drawn, .issued = true};
}

// A closing account gets nothing from the correction, so it keeps its old record.
bool Replacement::can_replace(std::uint32_t index) const {
    const std::uint32_t old = batch_.correction()->replaces[index];
    if (!old_ || !is_replaceable(old_->results()[old]) || old_->record(old).is_erased()) {
        return false;
    }
    // Once the old claim is pruned, a report with another date can have claimed the event.
    const ClaimedBy claim = {.leaf = old_->row().leaves.front(), .index = old};
    const State& state = execution_.state;
    if (claim.leaf < horizon_of(state).cursor &&
        owner_of_source(state, old_->methodology(), old_->record(old)).value_or(claim) != claim) {
        return false;
    }
    const UserId& account = batch_.record(index).account;
    return account != old_->record(old).account || !is_leaving(execution_.state, account.hex());
}

Status Replacement::replace_records(const ActivityTools& tools) {
    using Later = StoredResult::Later;
    const CorrectionRow& correction = *batch_.correction();
    TRY(check_correction_period(execution_, correction));
    const auto row = find_batch(execution_.state, correction.corrects);
    assert(row.has_value());
    batch_.row().leaves_shortfall = row->leaves_shortfall;
    if (row->programme_version != 0) {
        old_programme_ = find_programme(execution_.state, row->programme, row->programme_version);
    }
    if (is_correctable(execution_.state, *row)) {
        TRY_ASSIGN(auto old, BatchEditor::find(execution_, tools, correction.corrects));
        old_.emplace(std::move(old));
    }
    std::map<Account, Int128> lost;
    for (std::uint32_t index = 0; index < batch_.row().count; ++index) {
        const std::uint32_t old = correction.replaces[index];
        if (batch_.results()[index].later == Later::excluded) {
            continue;
        }
        if (!can_replace(index)) {
            batch_.withdraw(index, Later::excluded);
            continue;
        }
        const Record& record = batch_.record(index);
        const ClaimedBy by = {.leaf = batch_.row().leaves.front(), .index = index};
        take_over_source(execution_.state, batch_.methodology(), record, by);
        old_->withdraw(old, Later::replaced);
        replaced_.push_back(old_->record(old).account);
        lost[Account(replaced_.back())] += old_->results()[old].micrograms;
        lost.try_emplace(Account(record.account));
    }
    if (!replaced_.empty()) {
        split_allocations(lost);
        if (std::ranges::none_of(old_->results(), is_replaceable)) {
            old_->row().state = BatchState::revoked;
        }
    }
    execution_.effects.replaced = ReplacedEffect{
        .batch = correction.corrects,
        .records = replaced_.size(),
        .state = std::string(name_of(old_ ? old_->row().state : row->state)),
    };
    return {};
}

// The old allocation keeps whole grams, and the rest moves on. So a correction costs no gram by
// rounding, and under `net` each loss counts once.
void Replacement::split_allocations(const std::map<Account, Int128>& lost) {
    struct OtherRecords {
        bool has_live = false;
        Int128 revoked = 0;
    };
    std::map<Account, OtherRecords> others;
    for (std::uint32_t index = 0; index < old_->row().count; ++index) {
        using Later = StoredResult::Later;
        const StoredResult& result = old_->results()[index];
        OtherRecords& other = others[Account(old_->record(index).account)];
        other.has_live = other.has_live || old_->is_live(index);
        if (result.later == Later::revoked || result.later == Later::freed) {
            other.revoked += result.micrograms;
        }
    }
    const auto scheme = find_scheme(execution_.state, old_->row().scheme);
    assert(scheme.has_value());
    const std::int64_t reserve_ppm =
        scheme->credits ? reserve_ppm_at(execution_.state, *scheme, old_->row().leaves.at(1)) : 0;
    for (const auto& [account, micrograms] : lost) {
        const auto before =
            find_allocation(execution_.state, account.text(), batch_.correction()->corrects);
        if (!before) {
            continue;
        }
        // A sum that was negative at issue is in the deficit. What revocations took since is not.
        const OtherRecords& other = others[account];
        const Int128 left =
            std::max(before->micrograms, std::min<Int128>(0, -other.revoked)) - micrograms;
        const Int128 max = other.has_live ? before->grams : 0;
        const Int128 kept = std::clamp<Int128>(left / micrograms_per_gram, 0, max);
        const AllocationRow after = before->lowered_to(kept * micrograms_per_gram, reserve_ppm);
        shares_.emplace(
            account, OldShare{.before = *before, .after = after, .rest = left - after.micrograms}
        );
    }
}

Result<Amount> Replacement::settle_points(
    const Programme& current,
    const Account& account,
    Amount grams,
    older_rules::UnbackedOffset& offset
) {
    OldShare none = {.before = {}};
    const auto found = shares_.find(account);
    OldShare& share = found != shares_.end() ? found->second : none;
    const Programme& old = *old_programme_;
    const Amount total_grams = share.after.grams + grams;
    Amount points = share.before.points;
    if (total_grams < share.before.grams) {
        const ClawbackTerms terms = {
            .programme = old,
            .provider = batch_.row().provider,
            .leaves_shortfall = batch_.row().leaves_shortfall,
        };
        const TakenBack taken = claw_back_points(execution_, terms, account, points, total_grams);
        unbacked_ += taken.unbacked;
        share.after.unbacked += taken.unbacked;
        points = taken.points;
    } else if (total_grams > share.before.grams) {
        // Points that a cap withheld stay lost, and those left under `keep` count as earned.
        const Int128 had = std::max<Int128>(points, points_for(old, share.before.grams));
        const Int128 earned = std::max<Int128>(points_for(old, total_grams) - had, 0);
        const Amount paid = offset.take(current, account, earned);
        TRY_ASSIGN(
            const auto awarded,
            award_points(execution_, current, batch_.row().provider, account, earned - paid)
        );
        if (share.before.unbacked > 0) {  // the offset has changed the stored row
            const CommandId& id = batch_.correction()->corrects;
            share.after.unbacked = find_allocation(execution_.state, account.text(), id)->unbacked;
        }
        points += paid + awarded;
    }
    share.after.points = static_cast<Amount>(
        std::min<Int128>(std::min(points, share.before.points), points_for(old, share.after.grams))
    );
    return points - share.after.points;
}

Status Replacement::finish(const CommandId& id, std::vector<FreshShare> issued) {
    const Methodology& methodology = batch_.methodology();
    if (replaced_.empty()) {
        return report_issue(execution_, id, batch_.row(), methodology, {});
    }
    const BatchRow& row = old_->row();
    LoweredBatch lowered = {
        .id = batch_.correction()->corrects,
        .row = row,
        .methodology = old_->methodology(),
        .accounts = replaced_,
    };
    std::ranges::sort(lowered.accounts);
    older_rules::save_grams_at_upgrade(execution_.state, lowered.id, row);
    Correction correction = {
        .scheme = row.scheme,
        .credit_class = row.credit_class,
        .provider = row.provider,
    };
    for (const auto& [account, share] : shares_) {
        save(execution_.state, schema::allocation(account.text(), lowered.id), share.after);
        lowered.grams += share.before.grams - share.after.grams;
        correction.reserved += share.before.reserved - share.after.reserved;
        correction.accounts.push_back(
            {.account = account, .held = share.before.held - share.after.held}
        );
    }
    if (find_scheme(execution_.state, row.scheme)->credits) {
        TRY(correct(execution_, correction));
    }
    if (unbacked_ > 0) {
        const std::string sponsor = sponsor_of(*old_programme_, row.provider);
        add_unbacked(execution_.state, row.programme, sponsor, unbacked_);
        save(execution_.state, schema::unbacked_by(execution_.leaf), unbacked_);
    }
    TRY(report_issue(execution_, id, batch_.row(), methodology, std::move(issued), &lowered));
    old_->save_changes();
    return {};
}

}  // namespace tanji::ledger
