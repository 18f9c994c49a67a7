// The model's corrections of rules 4: the verdict replaces each old record by its new one, and only
// an account's difference in grams earns or loses points.
#include "tests/model/city.h"
#include "tests/model/model.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::model {
namespace {

Share share_in(const Shares& shares, const std::string& account) {
    const auto found = shares.find(account);
    return found == shares.end() ? Share() : found->second;
}

// The micrograms of the account's share that no deficit has taken over. A loss that a revocation
// has uncovered stays in them.
Amount uncarried_micrograms(const BatchState& batch, const std::string& account) {
    Amount revoked = 0;
    for (const RecordState& record : batch.records) {
        const bool is_revoked = record.fate == Fate::revoked || record.fate == Fate::freed;
        revoked += is_revoked && record.event.account == account ? record.micrograms : 0;
    }
    return std::max(batch.shares.at(account).micrograms, std::min<Amount>(-revoked, 0));
}

}  // namespace

Amount Replacement::grams_lost(const std::string& account) const {
    return share_in(old.shares, account).grams - share_in(kept, account).grams;
}

std::string Model::check_corrected(const Submit& body) const {
    const auto found = books_.batches.find(body.corrects);
    if (found == books_.batches.end()) {
        return "batch_unknown";
    }
    const BatchState& old = found->second;
    if (old.provider != body.provider) {
        return "signatures_insufficient";
    }
    // Older rules do not keep the records of a batch that gave nothing.
    if (old.state != "issued" || old.is_grant || (old.issued_under < 4 && old.shares.empty())) {
        return "batch_state";
    }
    return books_.now > books_.correctable_until(old) ? "revocation_too_late" : "ok";
}

bool Model::match_records(BatchState& batch) const {
    const BatchState& old = books_.batches.at(batch.corrects);
    if (city_method(batch.method).is_meter && (batch.start != old.start || batch.end != old.end)) {
        return false;
    }
    std::set<std::string> matched;
    for (RecordState& record : batch.records) {
        const auto found = std::ranges::find_if(old.records, [&](const RecordState& each) {
            return each.is_replaceable() && each.event.event == record.event.event;
        });
        if (found == old.records.end() || !matched.insert(record.event.event).second) {
            return false;
        }
        record.replaces = static_cast<std::size_t>(found - old.records.begin());
        record.drawn = found->drawn;
    }
    return true;
}

// What was drawn in a correction has to be checked again in the next one.
void Model::hand_back_draws(const BatchState& batch) {
    if (batch.corrects.empty()) {
        return;
    }
    for (const RecordState& record : batch.records) {
        Drawn& drawn = books_.batches.at(batch.corrects).records[record.replaces].drawn;
        drawn = std::max(drawn, record.drawn);
    }
}

// Also excludes the records whose old ones were revoked, replaced or erased meanwhile, and those
// that would only take grams from an account that is closing.
Replacement Model::plan_replacement(BatchState& batch) const {
    Replacement plan;
    BatchState& old = plan.old = books_.batches.at(batch.corrects);
    batch.inherited_deadline = books_.correctable_until(old);
    batch.version = old.version != 0 ? old.version : batch.version;
    batch.leaves_shortfall = old.leaves_shortfall;
    std::map<std::string, Amount> replaced;  // micrograms, for the accounts of old and new records
    for (RecordState& record : batch.records) {
        RecordState& before = old.records[record.replaces];
        const std::string& account = record.event.account;
        if (old.state != "issued" || !before.is_replaceable() ||
            (account == before.event.account && batch.leaving.contains(account))) {
            record.fate = Fate::excluded;
        }
        if (record.fate != Fate::excluded) {
            before.fate = Fate::replaced;
            replaced[before.event.account] += before.micrograms;
            replaced.try_emplace(account);
            plan.accounts.insert(before.event.account);
            ++plan.records;
        }
    }
    plan.kept = old.shares;
    for (auto& [account, share] : plan.kept) {
        if (replaced.contains(account)) {
            const Amount left = uncarried_micrograms(old, account) - replaced[account];
            const Amount most = old.any_live_of(account) ? share.grams : 0;
            share = old.with_grams(account, share, std::clamp<Amount>(left / gram, 0, most));
            share.micrograms = share.grams * gram;
            plan.rest[account] = left - share.micrograms;
        }
    }
    return plan;
}

// Points that were left under `keep` count against it.
Int128 Model::points_of_gain(
    const Replacement& replacement, const std::string& account, Amount grams
) const {
    const BatchState& old = replacement.old;
    const ProgrammeTerms& terms = books_.programmes.at(old.programme).at(old.version - 1);
    const Share before = share_in(old.shares, account);
    const Int128 had = std::max<Int128>(points_for(terms, before.grams), before.points);
    return std::max<Int128>(
        points_for(terms, share_in(replacement.kept, account).grams + grams) - had, 0
    );
}

Int128 Model::worth_of(
    const BatchState& batch, const Replacement* replacement, const std::string& account
) const {
    const Amount grams = batch.shares.at(account).grams;
    return replacement != nullptr && replacement->old.version != 0
               ? points_of_gain(*replacement, account, grams)
               : points_for(books_.earning_terms(batch), grams);
}

std::map<std::string, Amount> Model::offsets(
    const BatchState& batch, const std::string& account, Int128 points
) const {
    std::map<std::string, Amount> paid;
    for (std::string name = batch.follows; !name.empty() && paid.size() < 8;) {
        const BatchState& old = books_.batches.at(name);
        if (old.version == 0 || old.programme != batch.programme ||
            books_.now > books_.correctable_until(old)) {
            break;
        }
        const Share share = share_in(old.shares, account);
        paid[name] =
            share.is_erased ? 0 : static_cast<Amount>(std::min<Int128>(share.unbacked, points));
        points -= paid[name];
        name = old.follows;
    }
    std::erase_if(paid, [](const auto& each) { return each.second == 0; });
    return paid;
}

Amount Model::book_offsets(
    const BatchState& batch, Replacement* replacement, const std::string& account
) {
    Amount sum = 0;
    for (const auto& [name, paid] :
         offsets(batch, account, worth_of(batch, replacement, account))) {
        BatchState& old = books_.batches.at(name);
        (name == batch.corrects ? replacement->kept : old.shares).at(account).unbacked -= paid;
        add_unbacked(old, -paid);
        books_.purses[{account, old.programme}].waived -= paid;
        reach("unbacked_offset");
        sum += paid;
    }
    return sum;
}

// Takes back what an account's loss was worth, and divides its points between the two batches.
void Model::carry_points(BatchState& batch, Replacement& replacement) {
    const BatchState& old = replacement.old;
    const ProgrammeTerms& terms = books_.programmes.at(old.programme).at(old.version - 1);
    for (const auto& [account, rest] : replacement.rest) {
        const Share& before = old.shares.at(account);
        Share& kept = replacement.kept.at(account);
        Share& added = batch.shares.at(account);
        const Amount grams = kept.grams + added.grams;
        Amount total = before.points + added.points;
        if (grams < before.grams) {
            const Amount spent = correct_points(old, account, grams, total);
            add_unbacked(old, spent);
            kept.unbacked += spent;
            reach("correction_takes_points", total < before.points);
            reach("correction_of_spent_points", spent > 0);
            reach(
                "correction_leaves_shortfall",
                total < before.points && books_.shortfall_of({account, old.programme}) > 0
            );
            reach("correction_keeps_points", total > points_for(terms, grams));
        } else if (grams > before.grams) {
            reach("correction_awards_points", added.points > 0);
            reach(
                "correction_meets_point_cap",
                added.points < points_of_gain(replacement, account, added.grams)
            );
            reach("gain_after_kept_points", before.points > points_for(terms, before.grams));
        }
        kept.points = static_cast<Amount>(
            std::min<Int128>(std::min(total, before.points), points_for(terms, kept.grams))
        );
        added.points = total - kept.points;
    }
}

// The correction is issued by now, so an account can pay for its old grams with the new ones.
void Model::replace(BatchState& batch, Replacement replacement) {
    count_correction(batch, replacement);
    BatchState& old = replacement.old;
    Amount fell = 0;
    for (const auto& [account, share] : old.shares) {
        fell += replacement.grams_lost(account);
    }
    if (city_scheme(city_method(old.method).scheme).credits && fell > 0) {
        correct_grams(old, replacement.kept);
    }
    if (old.version != 0) {
        carry_points(batch, replacement);
    }
    old.shares = replacement.kept;
    if (std::ranges::none_of(old.records, &RecordState::has_event)) {
        old.state = "revoked";
    }
    for (const std::string& account : replacement.accounts) {
        books_.cells[old.cell].remove(account);
    }
    report_issue(batch, replacement.records > 0 ? &old : nullptr, fell);
    books_.said[books_.leaves].insert(fmt::format("replaced {}, {}", replacement.records, old.state)
    );
    books_.touched_batches.insert(batch.corrects);
    books_.batches[batch.corrects] = std::move(old);
    hand_back_draws(batch);
}

void Model::count_correction(const BatchState& batch, const Replacement& replacement) {
    const BatchState& old = books_.batches.at(batch.corrects);
    for (const RecordState& record : batch.records) {
        const RecordState& before = old.records[record.replaces];
        if (record.fate == Fate::excluded) {
            reach(
                before.fate == Fate::replaced  ? "overlapping_corrections"
                : before.gone                  ? "correction_of_erased"
                : before.fate != Fate::nothing ? "correction_of_revoked"
                                               : "correction_excluded"
            );
            continue;
        }
        reach("replaced");
        reach("replaced_account", before.event.account != record.event.account);
        reach("replaced_loss", before.micrograms < 0);
        reach("replaced_by_loss", record.micrograms < 0);
        reach("replaced_by_nothing", before.is_live() && !record.is_live());
        reach("replaced_under_cap", before.outcome == "capped" || before.outcome == "cut");
        reach("replaced_again", !old.corrects.empty());
        reach("replaced_in_other_class", old.credit_class != batch.credit_class);
        reach("replaced_older", old.issued_under < 4);
    }
    for (const auto& [account, rest] : replacement.rest) {
        reach("rest_carried", rest > 0);
        reach("negative_rest_carried", rest < 0);
    }
}

}  // namespace tanji::model
