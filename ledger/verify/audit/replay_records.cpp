#include "ledger/verify/audit/replay_records.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/activities/cap_windows.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/log/entry.h"
#include "ledger/log/merkle.h"
#include "ledger/verify/audit/replay_figures.h"
#include "ledger/verify/audit/replay_leaf.h"

#include <algorithm>
#include <tuple>

namespace tanji::ledger {
namespace {

bool has_outcome(const StoredResult& result, Outcome outcome) {
    return result.outcome == static_cast<std::uint8_t>(outcome);
}

StoredResult nothing_for(Outcome outcome) {
    return {
        .outcome = static_cast<std::uint8_t>(outcome),
        .later = StoredResult::Later::nothing,
    };
}

CountsEffect count_outcomes(std::span<const StoredResult> results) {
    std::array<std::uint64_t, outcome_names.size()> counts{};
    for (const StoredResult& result : results) {
        ++counts.at(result.outcome);
    }
    return {
        .counted = counts[0],
        .cut = counts[1],
        .capped = counts[2],
        .zero = counts[3],
        .ineligible = counts[4],
        .conflict = counts[5],
    };
}

std::vector<WindowKey> windows_of_record(const Methodology& methodology, const Record& record) {
    return windows_of(
        methodology, record.account.hex(), record.tag.hex(), date_of(methodology, record)
    );
}

// The outcome of an erased record is unknown.
bool has_right_counts(const Effects& effects, const RecomputedBatch& computed) {
    if (computed.erased == 0) {
        return effects.counts == count_outcomes(computed.results);
    }
    const CountsEffect stated = effects.counts.value_or(CountsEffect{});
    return stated.counted + stated.cut + stated.capped + stated.zero + stated.ineligible +
               stated.conflict ==
           computed.records.size();
}

// The leaf says how many micrograms count. From rules 3 on, it says how many accounts they have.
bool has_right_sum(const Effects& effects, const RecomputedBatch& computed) {
    if (computed.erased > 0) {
        return !effects.accounts ||
               *effects.accounts >= shares_of(computed.records, computed.results).size();
    }
    if (effects.accounts) {
        return *effects.accounts == shares_of(computed.records, computed.results).size();
    }
    Int128 sum = 0;
    for (const StoredResult& result : computed.results) {
        sum += result.micrograms;
    }
    return effects.counted_ug == sum;
}

template <typename Entry>
std::vector<Hash> entry_hashes(std::span<const Entry> entries) {
    std::vector<Hash> hashes;
    hashes.reserve(entries.size());
    for (const Entry& entry : entries) {
        if constexpr (std::is_same_v<Entry, std::string>) {
            hashes.push_back(entry_hash(entry));
        } else {
            hashes.push_back(leaf_hash(to_text(entry)));
        }
    }
    return hashes;
}

bool used_its_caps(const StoredResult& result) {
    return result.outcome == static_cast<std::uint8_t>(Outcome::counted) ||
           result.outcome == static_cast<std::uint8_t>(Outcome::cut);
}

// Whether a correction can replace the record.
bool holds_its_source(const StoredResult& result) {
    return !has_outcome(result, Outcome::conflict) && result.later == StoredResult::Later::nothing;
}

Bytes position_key(LeafIndex submission, std::uint64_t index) {
    Bytes key;
    append_u64(key, submission);
    append_u64(key, index);
    return key;
}

std::unexpected<Error> false_conflicts(std::int64_t found, std::int64_t stated) {
    if (found == stated) {
        return inconsistent("its records were counted before by others than the leaf says");
    }
    return inconsistent(
        "{} of its records were counted before, but the leaf says {}", found, stated
    );
}

}  // namespace

RecordsReplay::RecordsReplay(BatchReader& reader, Scratch& scratch, const Hash& secret)
    : reader_(reader),
      scratch_(scratch),
      claims_(scratch, secret),
      erased_(scratch) {}

// Moves what the last leaf's batches hold for each record or account out of memory.
void RecordsReplay::park_batches() {
    for (const CommandId& id : std::exchange(unparked_, {})) {
        if (!has(id)) {
            continue;
        }
        Batch& batch = batches_.at(id);
        std::vector<ChangedResult> changed;
        for (const auto& [index, result] : std::exchange(batch.changed, {})) {
            changed.push_back({index, result});
        }
        std::vector<Given> adjusted;
        for (const auto& [account, given] : std::exchange(batch.adjusted, {})) {
            adjusted.push_back(given);
        }
        const std::set<UserId> erased = std::exchange(batch.erased, {});
        scratch_.append(batch.parked.changed, changed);
        scratch_.append(batch.parked.adjusted, adjusted);
        scratch_.append(batch.parked.erased, std::vector(erased.begin(), erased.end()));
        scratch_.append(batch.parked.shares, std::exchange(batch.shares, {}));
        scratch_.append(batch.parked.replaces, std::exchange(batch.replaces, {}));
    }
}

void RecordsReplay::unpark(const CommandId& id, Batch& batch) {
    if (!unparked_.insert(id).second) {
        return;
    }
    for (const auto& [index, result] : scratch_.take<ChangedResult>(batch.parked.changed)) {
        batch.changed.emplace(index, result);
    }
    for (const Given& given : scratch_.take<Given>(batch.parked.adjusted)) {
        batch.adjusted.emplace(given.account, given);
    }
    const auto erased = scratch_.take<UserId>(batch.parked.erased);
    batch.erased.insert(erased.begin(), erased.end());
    batch.shares = scratch_.take<AccountShare>(batch.parked.shares);
    batch.replaces = scratch_.take<std::uint32_t>(batch.parked.replaces);
}

AuditedWindows& RecordsReplay::windows_in(const std::string& scheme) {
    return windows_.try_emplace(scheme, scratch_).first->second;
}

void RecordsReplay::leave_out(
    LeafIndex index, const CommandId& id, const BatchHeader& header, const Methodology& methodology
) {
    cells_.emplace(id, cell_of_submission(header, methodology.utc_offset_minutes));
    note_unread(index, methodology);
    mark_period(header, methodology, "");
}

void RecordsReplay::note_unread(LeafIndex index, const Methodology& methodology) {
    unread_.insert(index);
    unread_slugs_.emplace(slug_of(methodology.ref));
}

// Marks each window as unknown that a record of this account can use, or of any if it is empty.
void RecordsReplay::mark_period(
    const BatchHeader& header, const Methodology& methodology, std::string_view account
) {
    const Day first = local_day(header.period_start, methodology.utc_offset_minutes);
    const Day last = counted_day(methodology, header.period_start, header.period_end);
    for (Day day = first; day <= last; ++day) {
        for (const WindowKey& key : windows_of(methodology, account, "", civil_from_day(day))) {
            windows_in(header.scheme).mark_unknown(key);
        }
    }
}

// Marks the windows of a record as unknown. An erased one shows at most its account.
void RecordsReplay::mark_record(const Batch& batch, const Record& record) {
    if (record.is_erased()) {
        const std::string account = record.account.is_zero() ? "" : record.account.hex();
        mark_period(batch.header, *batch.methodology, account);
        return;
    }
    for (const WindowKey& key : windows_of_record(*batch.methodology, record)) {
        windows_in(batch.header.scheme).mark_unknown(key);
    }
}

bool RecordsReplay::has_unknown_window(const Batch& batch, const Record& record) {
    AuditedWindows& windows = windows_in(batch.header.scheme);
    const auto is_unknown = [&](const WindowKey& key) { return windows.is_unknown(key); };
    return windows.has_unknown() &&
           std::ranges::any_of(windows_of_record(*batch.methodology, record), is_unknown);
}

bool RecordsReplay::has_unknown_losses(const Batch& batch) const {
    return batch.methodology->net && unknown_losses_.contains(slug_of(batch.methodology->ref));
}

Result<bool> RecordsReplay::feed_submit(
    LeafIndex index,
    const Leaf& leaf,
    const BatchHeader& header,
    const Methodology& methodology,
    RecomputedBatch computed
) {
    park_batches();
    Batch batch;
    batch.erased_records = computed.erased;
    batch.leaf = index;
    batch.header = header;
    batch.methodology = &methodology;
    cells_.emplace(leaf.id, cell_of_submission(header, methodology.utc_offset_minutes));
    std::optional<Opened> old;
    // An erased record does not show which one it replaces.
    if (header.replaces && computed.erased == 0 && has(*header.corrects)) {
        TRY_ASSIGN(auto opened, open(*header.corrects, batches_.at(*header.corrects)));
        TRY_ASSIGN(const bool is_matched, match_old_records(batch, opened, computed));
        if (is_matched) {
            old.emplace(std::move(opened));
        }
    }
    // The results of batches of rules 1 and 2 cannot be proven without their erased records.
    if ((header.replaces && !old) || (computed.erased > 0 && !computed.has_salts)) {
        note_unread(index, methodology);
        for (const Record& record : computed.records) {
            mark_record(batch, record);
        }
        TRY(header.replaces ? check_unmatched_correction(batch, leaf, computed) : Status());
        return false;
    }
    for (std::uint32_t i = 0; i < computed.records.size(); ++i) {
        if (computed.records[i].is_erased()) {
            erased_.insert(position_key(index, i));
            batch.erased.insert(computed.records[i].account);
            mark_record(batch, computed.records[i]);
        }
    }
    const std::vector<StoredResult> alone = computed.results;
    TRY(old ? Status() : claim(batch, leaf, computed));
    TRY(find_closed_accounts(leaf, computed));
    // A correction meets the caps without its old records. Then the windows hold both.
    for (const std::uint32_t i : batch.replaces) {
        free_caps(*old, i);
    }
    TRY_ASSIGN(const auto unsure, apply_caps(batch, leaf, computed, windows_in(header.scheme)));
    for (const std::uint32_t i : batch.replaces) {
        Windows& windows = windows_in(old->batch.header.scheme);
        raise_windows(
            *old->batch.methodology, old->records[i], old->results[i].micrograms, windows
        );
    }
    for (std::uint32_t i = 0; i < alone.size(); ++i) {
        if (computed.results[i].outcome != alone[i].outcome ||
            computed.results[i].micrograms != alone[i].micrograms) {
            batch.changed.emplace(i, computed.results[i]);
        }
    }
    if (!batch.changed.empty()) {
        computed.results_root = results_root(computed);
    }
    TRY(compare_results(leaf, computed));
    batch.shares = shares_of(computed.records, computed.results);
    batches_.emplace(leaf.id, std::move(batch));
    unparked_.insert(leaf.id);
    if (computed.erased > 0 && methodology.net) {  // an erased loss changes later grams
        TRY(forget(leaf.id));
        return false;
    }
    const bool lacks_losses = methodology.net && unread_slugs_.contains(slug_of(methodology.ref));
    in_part_ += lacks_losses ? header.count : unsure;
    return true;
}

// Compares the results of a correction whose old records are not known. They may be all that its
// windows hold, so it meets the caps by itself.
Status RecordsReplay::check_unmatched_correction(
    const Batch& batch, const Leaf& leaf, RecomputedBatch& computed
) {
    WindowMap empty;
    TRY(find_closed_accounts(leaf, computed));
    TRY(apply_caps(batch, leaf, computed, empty));
    computed.results_root = results_root(computed);
    return compare_results(leaf, computed);
}

// Finds the old record for each record of a correction. False if that needs an erased one.
Result<bool> RecordsReplay::match_old_records(
    Batch& batch, const Opened& old, const RecomputedBatch& computed
) {
    const auto key_of = [](const Record& record) {
        const bool is_event = record.source == Source::event;
        return std::tuple(record.tag, is_event ? 0 : record.start, is_event ? 0 : record.end);
    };
    std::map<std::tuple<Tag, TimeS, TimeS>, std::uint32_t> unmatched;
    for (std::uint32_t i = 0; i < old.records.size(); ++i) {
        if (!old.records[i].is_erased() && holds_its_source(old.results[i])) {
            unmatched.emplace(key_of(old.records[i]), i);
        }
    }
    for (const Record& record : computed.records) {
        const auto found = unmatched.extract(key_of(record));
        if (found.empty() && old.batch.erased.empty()) {
            return inconsistent("its record {} has no old one to replace", batch.replaces.size());
        }
        if (found.empty() || old.batch.erased.contains(record.account)) {
            return false;
        }
        batch.replaces.push_back(found.mapped());
    }
    return true;
}

Result<std::vector<Conflict>> RecordsReplay::reported_conflicts(const Leaf& leaf) {
    std::vector<Conflict> told;
    if (!leaf.effects.conflicts) {
        return told;
    }
    TRY_ASSIGN(const auto texts, reader_.conflicts(leaf.id));
    if (tree_root(entry_hashes<std::string>(texts)) != leaf.effects.conflicts->root) {
        return inconsistent("the conflicts that the node shows are not those of the leaf");
    }
    for (const std::string& text : texts) {
        if (const auto conflict = read_conflict(text)) {
            told.push_back(*conflict);
        }
    }
    return told;
}

// Lets each record claim its event or interval, with the outcome that the ledger states. finish()
// checks that outcome, unless one of the two records is erased or was left out.
Status RecordsReplay::claim(const Batch& batch, const Leaf& leaf, RecomputedBatch& computed) {
    TRY_ASSIGN(const auto told, reported_conflicts(leaf));
    auto next = told.begin();
    std::vector<Conflict> conflicts;
    for (std::uint32_t i = 0; i < computed.records.size(); ++i) {
        const Record& record = computed.records[i];
        std::optional<Conflict> conflict;
        bool is_known = !record.is_erased();
        if (next != told.end() && next->record == i) {
            conflict = *next++;
            conflicts.push_back(*conflict);
            computed.results[i] = nothing_for(Outcome::conflict);
            is_known = is_known && !unread_.contains(conflict->leaf) &&
                       !erased_.contains(position_key(conflict->leaf, conflict->first));
        }
        if (is_known) {
            claims_.claim(*batch.methodology, record, {.leaf = batch.leaf, .index = i}, conflict);
        }
    }
    const auto& stated = leaf.effects.conflicts;
    const auto count = static_cast<std::int64_t>(stated ? stated->count : 0);
    claiming_[batch.leaf] = {.id = leaf.id, .stated = count, .accepted = std::ssize(conflicts)};
    if (std::ssize(conflicts) != count ||
        (stated && tree_root(entry_hashes<Conflict>(conflicts)) != stated->root)) {
        return false_conflicts(std::ssize(conflicts), count);
    }
    return {};
}

std::optional<RecordsReplay::FalseSubmission> RecordsReplay::finish() {
    const auto mismatch = claims_.finish();
    if (!mismatch) {
        return std::nullopt;
    }
    const auto& [id, stated, accepted] = claiming_.at(mismatch->leaf);
    return FalseSubmission{
        .index = mismatch->leaf,
        .id = id,
        .error = false_conflicts(accepted + mismatch->unstated, stated).error(),
    };
}

Result<std::vector<RecordResult>> RecordsReplay::reported_results(const Leaf& leaf) {
    TRY_ASSIGN(const auto texts, reader_.results(leaf.id));
    if (tree_root(entry_hashes<std::string>(texts)) != leaf.effects.results_root) {
        return inconsistent("the results that the node shows are not those of the leaf");
    }
    std::vector<RecordResult> results;
    for (const std::string& text : texts) {
        if (is_erased(text)) {
            results.emplace_back();  // its outcome stays unknown
            continue;
        }
        TRY_ASSIGN(auto result, read_result(text));
        results.push_back(result);
    }
    return results;
}

// Records of closed accounts are ineligible. Only the ledger knows which accounts were closed, so
// this takes its word. It can only lower what is issued.
Status RecordsReplay::find_closed_accounts(const Leaf& leaf, RecomputedBatch& computed) {
    std::uint64_t found = 0;
    for (std::size_t i = 0; i < computed.results.size(); ++i) {
        const bool is_known = !computed.records[i].is_erased();
        found += is_known && has_outcome(computed.results[i], Outcome::ineligible) ? 1U : 0U;
    }
    if (!leaf.effects.counts || leaf.effects.counts->ineligible <= found) {
        return {};
    }
    TRY_ASSIGN(const auto told, reported_results(leaf));
    for (std::size_t i = 0; i < std::min(told.size(), computed.results.size()); ++i) {
        StoredResult& result = computed.results[i];
        if (!computed.records[i].is_erased() && told[i].outcome == Outcome::ineligible &&
            !has_outcome(result, Outcome::conflict)) {
            result = nothing_for(Outcome::ineligible);
        }
    }
    return {};
}

// Only the ledger knows how much of an unknown window is used, so this takes its word where it says
// that a record got less than its evaluation. The known records must still fit under the caps.
// Returns how many records have such a window.
Result<std::uint64_t> RecordsReplay::apply_caps(
    const Batch& batch, const Leaf& leaf, RecomputedBatch& computed, Windows& windows
) {
    const Methodology& methodology = *batch.methodology;
    const CountsEffect counts = leaf.effects.counts.value_or(CountsEffect{});
    std::vector<RecordResult> told;
    std::uint64_t unsure = 0;
    for (std::uint32_t i = 0; !methodology.caps.empty() && i < computed.records.size(); ++i) {
        StoredResult& result = computed.results[i];
        if (!has_outcome(result, Outcome::counted)) {
            continue;
        }
        const Record& record = computed.records[i];
        const bool is_unsure = result.micrograms > 0 && has_unknown_window(batch, record);
        unsure += is_unsure ? 1U : 0U;
        if (is_unsure && unsure == 1 && counts.cut + counts.capped > 0) {
            TRY_ASSIGN(auto results, reported_results(leaf));
            told = std::move(results);
        }
        const bool is_lowered =
            is_unsure && i < told.size() && told[i].ug >= 0 && told[i].ug < result.micrograms &&
            (told[i].outcome == Outcome::cut || told[i].outcome == Outcome::capped);
        Charged charged = charge(
            methodology,
            is_lowered ? static_cast<Amount>(told[i].ug) : result.micrograms,
            record.account.hex(),
            record.tag.hex(),
            date_of(methodology, record),
            windows
        );
        if (is_lowered) {
            charged.outcome = charged.micrograms > 0 ? Outcome::cut : Outcome::capped;
        }
        result.outcome = static_cast<std::uint8_t>(charged.outcome);
        result.micrograms = charged.micrograms;
    }
    return unsure;
}

Status RecordsReplay::compare_results(const Leaf& leaf, const RecomputedBatch& computed) {
    const bool same = computed.results_root == leaf.effects.results_root;
    if (same && has_right_counts(leaf.effects, computed) && has_right_sum(leaf.effects, computed)) {
        return {};
    }
    if (same) {
        return inconsistent("its counts, micrograms or accounts are not those of its results");
    }
    TRY_ASSIGN(const auto told, reported_results(leaf));
    for (std::uint32_t i = 0; i < std::min(told.size(), computed.results.size()); ++i) {
        const RecordResult own = computed.result(i);
        const RecordResult& stated = told[i];
        if (!computed.records[i].is_erased() && !(own == stated)) {
            return inconsistent(
                "record {}: the ledger says {} with {} µg, but it is {} with {} µg",
                i,
                name_of(stated.outcome),
                to_decimal(stated.ug),
                name_of(own.outcome),
                to_decimal(own.ug)
            );
        }
    }
    return inconsistent("it has {} results for {} records", told.size(), computed.results.size());
}

Status RecordsReplay::feed(
    const Leaf& leaf, std::uint64_t rules, const std::optional<GrantTerms>& grant
) {
    park_batches();
    if (!leaf.applied) {
        return {};
    }
    if (leaf.type == "activity.attest") {
        return feed_attest(leaf, rules, grant);
    }
    if (leaf.type == "activity.revoke") {
        TRY_ASSIGN(const Grams lowered, feed_revoke(leaf));
        return older_rules::has_exact_sums(rules) || grant
                   ? Status()
                   : check_figures(leaf, lowered, std::nullopt);
    }
    if (leaf.type == "backlog.book") {
        return check_figures(leaf, std::nullopt, std::nullopt);
    }
    return leaf.type == "activity.lapse" ? feed_lapse(leaf) : Status();
}

Result<RecordsReplay::Opened> RecordsReplay::open(const CommandId& id, Batch& batch) {
    unpark(id, batch);
    TRY_ASSIGN(auto computed, reader_.records(id, batch.header));
    for (const auto& [index, result] : batch.changed) {
        computed.results.at(index) = result;
    }
    return Opened{
        .batch = batch,
        .records = std::move(computed.records),
        .results = std::move(computed.results),
    };
}

// Frees the event or interval of a record, and what it used of its caps.
void RecordsReplay::free_record(Opened& opened, std::uint32_t index) {
    free_source(opened, index);
    free_caps(opened, index);
}

// A correction has no events or intervals until it is accepted.
void RecordsReplay::free_source(const Opened& opened, std::uint32_t index) {
    const Record& record = opened.records[index];
    if (record.is_erased() || !opened.batch.replaces.empty()) {
        return;
    }
    claims_.release(*opened.batch.methodology, record, {.leaf = opened.batch.leaf, .index = index});
}

void RecordsReplay::free_caps(const Opened& opened, std::uint32_t index) {
    if (used_its_caps(opened.results[index]) && !opened.records[index].is_erased()) {
        lower_windows(
            *opened.batch.methodology,
            opened.records[index],
            opened.results[index].micrograms,
            windows_in(opened.batch.header.scheme)
        );
    }
}

void RecordsReplay::change(Opened& opened, std::uint32_t index, StoredResult::Later later) {
    opened.results[index].later = later;
    opened.batch.changed.insert_or_assign(index, opened.results[index]);
}

Status RecordsReplay::free_all_records(const CommandId& id) {
    const auto found = batches_.find(id);
    if (found == batches_.end()) {
        return {};
    }
    TRY_ASSIGN(auto opened, open(id, found->second));
    for (std::uint32_t i = 0; i < opened.records.size(); ++i) {
        if (opened.results[i].outcome != static_cast<std::uint8_t>(Outcome::conflict)) {
            free_record(opened, i);
        }
    }
    batches_.erase(found);
    return {};
}

Status RecordsReplay::feed_lapse(const Leaf& leaf) {
    for (const CommandId& id : objects_of(leaf)) {
        TRY(free_all_records(id));
    }
    return {};
}

Status RecordsReplay::feed_attest(
    const Leaf& leaf, std::uint64_t rules, const std::optional<GrantTerms>& grant
) {
    TRY_ASSIGN(const auto attest, read_body<ActivityAttest>(leaf));
    if (attest.verdict == ActivityAttest::Verdict::reject) {
        return free_all_records(attest.batch);
    }
    const auto found = batches_.find(attest.batch);
    if (found != batches_.end() && !attest.except.empty()) {
        TRY_ASSIGN(auto opened, open(attest.batch, found->second));
        for (const auto& [first, last] : attest.except) {
            for (std::uint32_t i = first; i <= last && i < opened.records.size(); ++i) {
                free_record(opened, i);
                change(opened, i, StoredResult::Later::excluded);
            }
        }
        found->second.shares = shares_of(opened.records, opened.results);
    }
    Batch* batch = found != batches_.end() ? &found->second : nullptr;
    if (batch != nullptr) {
        unpark(attest.batch, *batch);
    }
    if (grant && batch == nullptr) {
        budgets_.skip(*grant);
        return {};
    }
    if (grant) {
        ++grants_;
        return budgets_.feed(leaf, *grant, std::exchange(batch->shares, {}), batch->erased_records);
    }
    const std::string slug(
        slug_of(part_of(cells_.at(attest.batch).credit_class, ClassPart::methodology))
    );
    Grams lowered;
    if (batch != nullptr && leaf.effects.replaced && !has_unknown_losses(*batch)) {
        TRY_ASSIGN(auto replaced, replace(leaf, *batch));
        lowered = replaced;
    }
    Grams issued;
    if (batch == nullptr || (leaf.effects.replaced && !lowered)) {
        unknown_losses_.insert(slug);
        TRY(forget(attest.batch));
        TRY(forget(batch_lowered_by(leaf).value_or(attest.batch)));
    } else if (has_unknown_losses(*batch)) {
        TRY(check_issue_limit(leaf, attest.batch, *batch));
    } else {
        TRY_ASSIGN(auto grams, check_issue(leaf, attest.batch, *batch, rules));
        issued = grams;
    }
    return older_rules::has_exact_sums(rules) ? Status() : check_figures(leaf, lowered, issued);
}

// Replaces the old records of an accepted correction, and adds the rest of each old allocation to
// the account's share. Returns the grams that the old batch loses. Nothing if that batch is not
// known, or if the ledger kept more of its records: only it knows which accounts are closing.
Result<RecordsReplay::Grams> RecordsReplay::replace(const Leaf& leaf, Batch& batch) {
    using Later = StoredResult::Later;
    const ReplacedEffect& effect = *leaf.effects.replaced;
    if (!has(effect.batch) || has_unknown_losses(batches_.at(effect.batch))) {
        return Grams();
    }
    TRY_ASSIGN(auto old, open(effect.batch, batches_.at(effect.batch)));
    TRY_ASSIGN(auto opened, open(leaf.effects.batch->id, batch));
    std::vector<std::uint32_t> replacing;
    for (std::uint32_t i = 0; i < opened.records.size(); ++i) {
        if (opened.results[i].later == Later::excluded) {
            continue;
        }
        if (effect.records > 0 && holds_its_source(old.results[batch.replaces[i]])) {
            replacing.push_back(i);
        } else {
            free_caps(opened, i);
            change(opened, i, Later::excluded);
        }
    }
    if (effect.records > replacing.size()) {
        return inconsistent(
            "it replaces {} records, but only {} are left", effect.records, replacing.size()
        );
    }
    if (effect.records < replacing.size()) {
        return Grams();
    }
    AccountSums sums;
    for (const std::uint32_t i : replacing) {
        const std::uint32_t was = batch.replaces[i];
        const Record& record = opened.records[i];
        free_record(old, was);
        change(old, was, Later::replaced);
        sums[old.records[was].account] += old.results[was].micrograms;
        sums.try_emplace(record.account);
        claims_.take_over(*batch.methodology, record, {.leaf = batch.leaf, .index = i});
    }
    batch.replaces.clear();
    const Int128 lowered = lower(old, sums, &batch.returned);
    for (const AccountShare& share : shares_of(opened.records, opened.results)) {
        sums[share.account] += share.micrograms;
    }
    batch.shares.clear();
    for (const auto& [account, micrograms] : sums) {
        batch.shares.push_back({.account = account, .micrograms = micrograms});
    }
    return Grams(lowered);
}

// Lowers the allocations by the micrograms in `lost`, whose records no longer count (docs/rules.md,
// "Correction"), and returns the grams that they lose. A replacement passes `returned`, which gets
// them by account, and then finds the rests in `lost`.
Int128 RecordsReplay::lower(Opened& opened, AccountSums& lost, AccountSums* returned) {
    const bool is_replacement = returned != nullptr;
    using Later = StoredResult::Later;
    AccountSums valid;
    AccountSums revoked;
    for (std::size_t i = 0; i < opened.records.size(); ++i) {
        const StoredResult& result = opened.results[i];
        if (still_counts(result)) {
            valid[opened.records[i].account] += result.micrograms;
        } else if (result.later == Later::revoked || result.later == Later::freed) {
            revoked[opened.records[i].account] += result.micrograms;
        }
    }
    Int128 grams = 0;
    for (auto& [account, micrograms] : lost) {
        const bool has_records = valid.contains(account);
        const Int128 sum = valid[account] + micrograms;
        const Given at_issue = {account, sum, sum_up(sum).grams};
        Given& given = opened.batch.adjusted.try_emplace(account, at_issue).first->second;
        const Int128 base = is_replacement
                                ? std::max(given.micrograms, std::min<Int128>(0, -revoked[account]))
                                : given.micrograms;
        const bool ends = !has_records && (is_replacement || opened.batch.header.replaces);
        const Int128 left = base - micrograms;
        const Amount kept = ends ? 0 : std::min(given.grams, sum_up(left).grams);
        grams += given.grams - kept;
        if (is_replacement) {
            (*returned)[account] = Int128{given.grams - kept} * micrograms_per_gram;
        }
        given = {account, is_replacement || ends ? Int128{kept} * micrograms_per_gram : left, kept};
        micrograms = left - given.micrograms;
    }
    return grams;
}

// Treats a batch as left out from now on, because its changes cannot be followed. Its records are
// read again only to free their sources and caps: later conflicts and cuts are the ledger's word.
Status RecordsReplay::forget(const CommandId& id) {
    const auto found = batches_.find(id);
    if (found == batches_.end()) {
        return {};
    }
    note_unread(found->second.leaf, *found->second.methodology);
    TRY_ASSIGN(const auto opened, open(id, found->second));
    for (std::uint32_t i = 0; i < opened.records.size(); ++i) {
        if (holds_its_source(opened.results[i])) {
            free_source(opened, i);
        }
        const StoredResult::Later later = opened.results[i].later;
        if (later == StoredResult::Later::nothing || later == StoredResult::Later::revoked) {
            free_caps(opened, i);
            mark_record(opened.batch, opened.records[i]);
        }
    }
    batches_.erase(found);
    return {};
}

// Compares the figures of a leaf with the grams that it took from one batch and gave to another.
// Replay has checked their order, cells and bases.
Status RecordsReplay::check_figures(const Leaf& leaf, Grams lowered, Grams issued) {
    const auto compare = [&](const FigureEffect& figure, const Grams& grams) {
        figures_ += grams ? 1U : 0U;
        return grams.value_or(figure.grams) == figure.grams
                   ? Status()
                   : inconsistent(
                         "its {} figure of {} has {} grams, but the records give {}",
                         figure.basis,
                         figure.credit_class,
                         to_decimal(figure.grams),
                         to_decimal(*grams)
                     );
    };
    const std::vector<FigureEffect>& figures = leaf.effects.figures;
    std::vector<std::pair<FigureCell, Grams>> changes;
    if (const auto id = batch_lowered_by(leaf)) {
        changes.emplace_back(cells_.at(*id), lowered ? Grams(-*lowered) : lowered);
        Grams& reversed = grams_[*id].reversed;
        reversed = reversed && lowered ? Grams(*reversed + *lowered) : std::nullopt;
    }
    if (leaf.type == "activity.attest") {
        changes.emplace_back(cells_.at(leaf.effects.batch->id), issued);
        grams_[leaf.effects.batch->id].issued = issued;
    }
    auto next = figures.begin();
    for (const auto& [cell, grams] : changes) {
        if (next != figures.end() && (next->basis == "venues" || next->basis == "whole")) {
            TRY(compare(*next++, grams));
        } else {
            Grams& gap = gaps_.try_emplace(cell, 0).first->second;
            gap = gap && grams ? Grams(*gap + *grams) : std::nullopt;
        }
    }
    for (; next != figures.end() && next->basis == "crowd"; ++next) {
        const auto gap = gaps_.extract({next->credit_class, *next->region, next->month});
        TRY(compare(*next, gap.empty() ? Grams(0) : gap.mapped()));
    }
    for (auto figure = next; figure != figures.end(); ++figure) {
        tonnes_[figure->credit_class] += figure->grams;
    }
    for (const auto& [changed, grams] : changes) {
        const std::string& name = changed.credit_class;
        Grams sum = 0;
        for (auto gap = gaps_.lower_bound({name, {}, {}});
             gap != gaps_.end() && gap->first.credit_class == name;
             ++gap) {
            sum = sum && gap->second ? Grams(*sum + *gap->second) : std::nullopt;
        }
        if (sum && *sum / grams_per_tonne * grams_per_tonne != tonnes_[name]) {
            return inconsistent(
                "{} has {} grams as whole tonnes, but the records give {}",
                name,
                to_decimal(tonnes_[name]),
                to_decimal(*sum)
            );
        }
        if (next != figures.end() && next->credit_class == name) {
            figures_ += sum ? 1U : 0U;
            ++next;
        }
    }
    return {};
}

// A batch that was left out may have been submitted later, but issued first. Its losses are carried
// over to this one, and can only lower it.
Status RecordsReplay::check_issue_limit(const Leaf& leaf, const CommandId& id, Batch& batch) {
    Int128 max = 0;
    for (const AccountShare& share : std::exchange(batch.shares, {})) {
        max += sum_up(share.micrograms).grams;
    }
    const auto& issue = leaf.effects.batch->issue;
    if (issue && issue->grams > max) {
        return inconsistent(
            "it issues {} grams for batch {}, but its records give {}",
            issue->grams,
            id.hex(),
            to_decimal(max)
        );
    }
    return {};
}

// The grams of each account, which are rounded down once for the whole batch.
std::vector<RecordsReplay::Given> RecordsReplay::give(Batch& batch) {
    const std::vector<AccountShare> shares = std::exchange(batch.shares, {});
    AccountSums returned = std::exchange(batch.returned, {});
    std::vector<Given> given;
    given.reserve(shares.size());
    for (const AccountShare& share : shares) {
        Int128 micrograms = share.micrograms;
        AccountSum sum = sum_up(micrograms);
        if (batch.methodology->net) {
            const std::string slug(slug_of(batch.header.methodology));
            auto& deficits = deficits_.try_emplace(slug, scratch_).first->second;
            const Int128 deficit = deficits.find(share.account.view()).value_or(0);
            // In a correction, the deficit offsets only what exceeds the old grams.
            const Int128 carried =
                batch.header.replaces
                    ? std::clamp<Int128>(returned[share.account] - micrograms, deficit, 0)
                    : deficit;
            sum = sum_up(micrograms, carried);
            micrograms += carried;
            deficits.put(share.account.view(), deficit + sum.deficit - carried);
        }
        given.push_back({share.account, micrograms, sum.grams});
        if (micrograms != share.micrograms || batch.header.replaces) {
            batch.adjusted.emplace(share.account, given.back());
        }
    }
    return given;
}

// Reads the allocations, and compares them with the leaf. Their people are known from the records,
// unless they had those erased.
Result<RecordsReplay::ReportedAllocations> RecordsReplay::reported_allocations(
    const Leaf& leaf, const CommandId& id, const Batch& batch
) {
    ReportedAllocations told;
    if (!leaf.effects.allocations) {
        return told;
    }
    TRY_ASSIGN(const auto texts, reader_.allocations(id));
    std::vector<Hash> hashes;
    hashes.reserve(texts.size());
    for (std::size_t position = 0; position < texts.size(); ++position) {
        const std::string& text = texts[position];
        hashes.push_back(entry_hash(text));
        if (is_erased(text)) {
            told.of_erased += given_to_erased(text).grams;
            continue;
        }
        const auto allocation =
            batch.erased.empty() ? Result<Allocation>(std::unexpect) : read_allocation(text);
        if (allocation && batch.erased.contains(allocation->account.user())) {
            told.of_erased += allocation->grams;
        } else {
            told.texts.emplace_back(position, text);
        }
    }
    const CountRoot stated = *leaf.effects.allocations;
    if (hashes.size() != stated.count || tree_root(hashes) != stated.root) {
        return inconsistent(
            "what the node shows as the grams of batch {} is not what the leaf has", id.hex()
        );
    }
    return told;
}

// From rules 3 on, nothing is issued to accounts that are closing. Only the ledger knows which ones
// do, so this takes its word. It can only lower what is issued.
void RecordsReplay::drop_closing_accounts(
    const ReportedAllocations& told, std::vector<Given>& given, Batch& batch
) {
    std::erase_if(given, [](const Given& each) { return each.grams == 0; });
    if (told.texts.size() >= given.size()) {
        return;
    }
    auto next = told.texts.begin();  // both are sorted by account
    std::erase_if(given, [&](const Given& each) {
        const bool is_named = next != told.texts.end() && next->second.contains(each.account.hex());
        next += is_named ? 1 : 0;
        if (!is_named) {
            batch.adjusted[each.account] = {each.account, each.micrograms, 0};
        }
        return !is_named;
    });
}

Result<RecordsReplay::Grams> RecordsReplay::check_issue(
    const Leaf& leaf, const CommandId& id, Batch& batch, std::uint64_t rules
) {
    std::vector<Given> given = give(batch);
    TRY_ASSIGN(const auto told, reported_allocations(leaf, id, batch));
    if (!older_rules::lacks_k_anonymity(rules)) {
        drop_closing_accounts(told, given, batch);
    }
    Int128 issued = told.of_erased;
    for (const Given& each : given) {
        issued += each.grams;
    }
    const auto& issue = leaf.effects.batch->issue;
    if (older_rules::has_exact_sums(rules) && (!issue || issue->grams != issued)) {
        return inconsistent(
            "it issues {} grams for batch {}, but its records give {}",
            issue ? issue->grams : 0,
            id.hex(),
            to_decimal(issued)
        );
    }
    if (told.texts.size() != given.size()) {
        return inconsistent(
            "batch {} gives grams to {} accounts, but its records are of {}",
            id.hex(),
            told.texts.size(),
            given.size()
        );
    }
    for (std::size_t i = 0; i < given.size(); ++i) {
        const auto& [position, text] = told.texts[i];
        // What follows depends on the account's salt and points.
        const std::string expected = fmt::format(
            R"({{"allocation":1,"index":{},"account":"{}","ug":"{}","grams":"{}",)",
            position,
            given[i].account.hex(),
            to_decimal(given[i].micrograms),
            given[i].grams
        );
        if (!text.starts_with(expected)) {
            return inconsistent(
                "batch {} gives an account something else than its records: {}, expected {}…",
                id.hex(),
                text,
                expected
            );
        }
    }
    return Grams(issued);
}

// Returns the grams that the batch loses.
Result<RecordsReplay::Grams> RecordsReplay::feed_revoke(const Leaf& leaf) {
    TRY_ASSIGN(const auto revoke, read_body<ActivityRevoke>(leaf));
    const auto found = batches_.find(revoke.batch);
    if (found == batches_.end()) {
        return Grams();
    }
    TRY_ASSIGN(auto opened, open(revoke.batch, found->second));
    const auto is_named = [&](std::uint32_t index) {
        return !revoke.records || std::ranges::any_of(*revoke.records, [&](const auto& range) {
            return range.first <= index && index <= range.second;
        });
    };
    using Later = StoredResult::Later;
    bool is_known = !has_unknown_losses(opened.batch);
    AccountSums lost;
    for (std::uint32_t i = 0; i < opened.records.size(); ++i) {
        is_known = is_known && !(opened.records[i].is_erased() && is_named(i));
        if (is_named(i) && still_counts(opened.results[i])) {
            lost[opened.records[i].account] += opened.results[i].micrograms;
            if (revoke.free) {
                free_record(opened, i);
            }
            change(opened, i, revoke.free ? Later::freed : Later::revoked);
        }
    }
    const Int128 grams = lower(opened, lost, nullptr);
    const Grams lowered = is_known ? Grams(grams) : std::nullopt;
    // Only the leaf says whether an erased record still counts.
    const bool is_whole = leaf.effects.batch->state == "revoked" &&
                          std::ranges::none_of(opened.results, still_counts);
    if (!revoke.free || !is_whole) {
        return lowered;
    }
    // Records that counted nothing claimed their events, too.
    for (std::uint32_t i = 0; i < opened.records.size(); ++i) {
        const StoredResult& result = opened.results[i];
        if (result.outcome != static_cast<std::uint8_t>(Outcome::conflict) &&
            result.later == Later::nothing) {
            free_record(opened, i);
            change(opened, i, Later::freed);
        }
    }
    return lowered;
}

}  // namespace tanji::ledger
