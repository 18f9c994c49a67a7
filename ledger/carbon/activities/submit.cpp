// Executes activity.submit. It checks the provider, the documents, the period and the records'
// Merkle root, and evaluates every record, in the order of docs/rules.md. One invalid record
// rejects the whole batch. Then each record claims its event or interval (deduplication) and is
// charged to its caps. The leaf commits to the outcomes by a Merkle root. Nothing is issued before
// the attestation. The records of a correction claim nothing: each is matched with the record that
// it will replace (replacement.h).

#include "ledger/base/multi_hash.h"
#include "ledger/base/rules.h"
#include "ledger/base/text.h"
#include "ledger/carbon/activities/batch_records.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/activities/cap_windows.h"
#include "ledger/carbon/activities/commands.h"
#include "ledger/carbon/activities/double_counting.h"
#include "ledger/carbon/activities/grants.h"
#include "ledger/carbon/activities/replacement.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/log/merkle.h"
#include "ledger/older_rules/exact_sums.h"
#include "ledger/state/store/horizon_row.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <optional>
#include <set>
#include <vector>

namespace tanji::ledger {
namespace {

class BatchSubmission {
public:
    BatchSubmission(Execution& execution, const ActivityTools& tools, const ActivitySubmit& submit)
        : execution_(execution),
          tools_(tools),
          header_(submit.header),
          batch_(*submit.batch) {}

    Status check_provider() const;
    Status find_corrected();
    Status find_documents();
    Status check_programme();
    Status check_obligation() const;
    Status check_period() const;
    Status check_horizon() const;
    Status check_records();
    Status find_earning_terms();
    Status evaluate();
    Status check_totals() const;
    void count();
    bool all_in_conflict() const { return execution_.conflicts.size() == batch_.records.size(); }
    Status count_accounts();
    void store();

private:
    // Fills `unknown_` and `closed_`.
    void look_up_accounts();
    Status check_each(const Record& record);
    // The result of a record that is not in conflict.
    StoredResult count_record(std::uint32_t index, CapWindowStore& windows) const;
    void count_correction();
    const Methodology& methodology() const { return evaluator_->methodology(); }
    // The year of `at` in the methodology's local time.
    int local_year(TimeS at) const;
    // When the batch ends. In version 2 the period goes on until midnight, so the records decide.
    TimeS last_end() const;
    std::string credit_class() const;
    Hash results_root() const;

    Execution& execution_;
    const ActivityTools& tools_;
    const BatchHeader& header_;
    const DecodedBatch& batch_;
    Evaluator* evaluator_ = nullptr;
    std::optional<CorrectedBatch> corrected_;
    std::optional<Programme> programme_;  // the newest version
    bool is_grant_ = false;
    TimeMs earns_from_ = 0;
    std::set<UserId> unknown_;
    std::set<UserId> closed_;
    std::vector<Evaluated> evaluated_;
    std::vector<SourceMemory> memories_;  // of each record's source, from rules 3 on
    StoredResults results_;
    std::optional<std::uint64_t> accounts_;  // with records that count; from rules 3 on
};

StoredResult BatchSubmission::count_record(std::uint32_t index, CapWindowStore& windows) const {
    const Record& record = batch_.records[index];
    const auto outcome = [](Outcome value, Amount micrograms) {
        return StoredResult{
            .outcome = static_cast<std::uint8_t>(value),
            .later = StoredResult::Later::nothing,
            .micrograms = micrograms,
        };
    };
    if (!evaluated_[index].required || closed_.contains(record.account)) {
        return outcome(Outcome::ineligible, 0);
    }
    if (methodology().caps.empty()) {
        const Amount micrograms = evaluated_[index].micrograms;
        return outcome(micrograms == 0 ? Outcome::zero : Outcome::counted, micrograms);
    }
    const Charged charged = charge(
        methodology(),
        evaluated_[index].micrograms,
        record.account.hex(),
        record.tag.hex(),
        date_of(methodology(), record),
        windows
    );
    return outcome(charged.outcome, charged.micrograms);
}

// The caps apply as if the old records were gone, but the windows hold both until the attestation.
void BatchSubmission::count_correction() {
    const Reader& present = execution_.state;
    State without_old(present);
    corrected_->lower_caps(without_old);
    CapWindowStore scratch(without_old, header_.scheme);
    for (std::uint32_t i = 0; i < batch_.records.size(); ++i) {
        memories_.push_back(corrected_->memory_of(i));
        results_.records.push_back(count_record(i, scratch));
    }
    CapWindowStore windows(execution_.state, header_.scheme);
    for (std::uint32_t i = 0; i < batch_.records.size(); ++i) {
        raise_windows(methodology(), batch_.records[i], results_.records[i].micrograms, windows);
    }
}

void BatchSubmission::count() {
    if (corrected_) {
        count_correction();
        return;
    }
    CapWindowStore windows(execution_.state, header_.scheme);
    const auto taken = events_claimed(execution_.state, batch_.records);
    results_.records.reserve(batch_.records.size());
    memories_.reserve(batch_.records.size());
    for (std::uint32_t i = 0; i < batch_.records.size(); ++i) {
        const Record& record = batch_.records[i];
        if (!older_rules::has_unproven_samples(execution_.rules)) {
            memories_.push_back(memory_of(execution_.state, methodology(), record, taken[i]));
        }
        const ClaimedBy by = {.leaf = execution_.leaf, .index = i};
        const auto conflict = record.source == Source::event
                                  ? claim_event(execution_.state, record, by, taken[i])
                                  : claim_interval(execution_.state, methodology(), record, by);
        if (conflict) {
            execution_.conflicts.push_back(*conflict);
            results_.records.push_back({.outcome = static_cast<std::uint8_t>(Outcome::conflict)});
        } else {
            results_.records.push_back(count_record(i, windows));
        }
    }
}

Status BatchSubmission::count_accounts() {
    if (older_rules::lacks_k_anonymity(execution_.rules)) {
        return {};
    }
    const auto shares = shares_of(batch_.records, results_.records);
    accounts_ = shares.size();
    if (older_rules::waits_for_crowds(execution_.rules)) {
        return older_rules::check_crowd(execution_.state, shares);
    }
    return {};
}

std::string BatchSubmission::credit_class() const {
    return fmt::format(
        "{}:{}:{}:{:04}",
        header_.scheme,
        header_.methodology,
        older_rules::lacks_k_anonymity(execution_.rules) ? header_.region : city_of(header_.region),
        local_year(header_.period_start)
    );
}

Hash BatchSubmission::results_root() const {
    const bool lacks_salts = accounts_ && batch_.salts_of_results.empty();
    const std::vector<Salt> salts =
        lacks_salts ? result_salts(batch_.records) : batch_.salts_of_results;
    MultiHasher texts(results_.records.size());
    for (std::uint32_t i = 0; i < results_.records.size(); ++i) {
        RecordResult result =
            result_entry(i, batch_.records[i], batch_.hashes[i], results_.records[i], false);
        if (accounts_) {
            result.salt = salts[i];
        }
        InlineString text;
        write_text(text, result);
        texts.add(leaf_prefix, text.view());
    }
    return tree_root(texts.finish());
}

void BatchSubmission::store() {
    BatchRow row = {
        .state = BatchState::submitted,
        .provider = header_.provider,
        .scheme = header_.scheme,
        .methodology = header_.methodology,
        .factors = header_.factors,
        .credit_class = credit_class(),
        .programme = header_.programme.value_or(""),
        .count = header_.count,
        .submitted_at = execution_.now,
        .block = execution_.block,
        .position = execution_.position,
        .leaves = {execution_.leaf},
        .is_grant = is_grant_,
        .earns_from = earns_from_,
    };
    if (header_.corrects && !older_rules::lacks_atomic_corrections(execution_.rules)) {
        const auto old = find_batch(execution_.state, *header_.corrects);
        row.follows = old && old->provider == row.provider ? old->leaves.front() : 0;
    }
    for (const StoredResult& result : results_.records) {
        ++row.counts.at(result.outcome);
        row.counted_ug += result.micrograms;
    }
    row.live = row.counts.at(static_cast<std::size_t>(Outcome::counted)) +
               row.counts.at(static_cast<std::size_t>(Outcome::cut));
    execution_.effects.batch = BatchEffect{.id = execution_.id, .state = "submitted", .issue = {}};
    execution_.effects.counts = CountsEffect{
        .counted = row.counts[0],
        .cut = row.counts[1],
        .capped = row.counts[2],
        .zero = row.counts[3],
        .ineligible = row.counts[4],
        .conflict = row.counts[5],
    };
    if (accounts_) {
        execution_.effects.accounts = accounts_;
    } else {
        execution_.effects.counted_ug = row.counted_ug;
    }
    execution_.effects.results_root = results_root();

    const TimeMs due = execution_.now + methodology().attest_within_days * ms_per_day;
    State& state = execution_.state;
    save(state, schema::batch(execution_.id), row);
    save(state, schema::results(execution_.id), results_);
    if (!older_rules::has_unproven_samples(execution_.rules)) {
        save_batch_sample(state, execution_.id, batch_.root, memories_);
    }
    if (corrected_) {
        save(state, schema::correction(execution_.id), corrected_->correction());
    }
    state.put(schema::batch_of_leaf(execution_.leaf), Bytes(execution_.id.view()));
    state.put(schema::due(schema::Due::lapse, due, execution_.id.view()), {});
}

// The checks of activity.submit.

constexpr TimeS clock_tolerance_s = 300;
constexpr std::size_t accounts_ahead = 8;

int BatchSubmission::local_year(TimeS at) const {
    return civil_from_day(local_day(at, methodology().utc_offset_minutes)).year;
}

TimeS BatchSubmission::last_end() const {
    return header_.version() == 1 ? header_.period_end
                                  : std::ranges::max_element(batch_.records, {}, &Record::end)->end;
}

Status BatchSubmission::check_provider() const {
    const std::string_view slug = slug_of(header_.methodology);
    TRY(require_role(execution_, header_.provider, Role::provider, slug));
    const auto member = find_member(execution_.state, header_.provider);
    const bool ranked = std::ranges::any_of(member->roles, [&](const RoleGrant& grant) {
        return grant.role == Role::provider && grant.covers(slug) &&
               grant.in_force(execution_.now) && name_of(grant.rank) == header_.rank;
    });
    if (!ranked) {
        return refuse(
            ErrorCode::role_missing,
            "{} does not report {} as {}",
            header_.provider,
            slug,
            header_.rank
        );
    }
    return {};
}

Status BatchSubmission::find_corrected() {
    if (header_.replaces) {
        TRY_ASSIGN(auto corrected, CorrectedBatch::find(execution_, tools_, header_));
        corrected_.emplace(std::move(corrected));
    }
    return {};
}

Status BatchSubmission::find_documents() {
    const auto row = find_methodology(execution_.state, header_.methodology);
    if (!row || row->scheme != header_.scheme) {
        return refuse(
            ErrorCode::methodology_unknown,
            "no methodology {} in scheme {}",
            header_.methodology,
            header_.scheme
        );
    }
    const Methodology& published = tools_.methods.methodology(*row);
    const auto day = [&](TimeS at) {
        return civil_from_day(local_day(at, published.utc_offset_minutes));
    };
    const Date last =
        older_rules::refuses_rides_over_new_year(execution_.rules)
            ? day(header_.period_end)
            : civil_from_day(counted_day(published, header_.period_start, header_.period_end));
    const auto withdrawn = withdrawn_from(execution_.state, header_.methodology);
    if (!published.is_valid_on(day(header_.period_start)) || !published.is_valid_on(last) ||
        (withdrawn && last_end() > *withdrawn)) {
        return refuse(
            ErrorCode::methodology_not_valid,
            "{} is not in force during the whole period",
            header_.methodology
        );
    }
    const auto factors = find_factor_set(execution_.state, header_.factors);
    if (row->digest != header_.methodology_digest ||
        (factors && factors->digest != header_.factors_digest)) {
        return refuse(
            ErrorCode::digest_mismatch,
            "the digest does not match {}",
            row->digest != header_.methodology_digest ? header_.methodology : header_.factors
        );
    }
    if (!factors) {
        return refuse(ErrorCode::factor_set_unknown, "no factor set {}", header_.factors);
    }
    if (factors->superseded != 0 && execution_.now > factors->superseded + factor_grace_ms) {
        return refuse(
            ErrorCode::factor_set_superseded,
            "{} was superseded more than 30 days ago",
            header_.factors
        );
    }
    evaluator_ = &tools_.methods.evaluator(*row, *factors);
    return {};
}

Status BatchSubmission::check_programme() {
    is_grant_ = find_scheme(execution_.state, header_.scheme)->grants;
    TRY(is_grant_ ? check_grant_header(header_) : Status());
    TRY(corrected_ ? corrected_->check_terms(header_, methodology()) : Status());
    if (!header_.programme) {
        return {};
    }
    programme_ = find_programme(execution_.state, *header_.programme);
    if (!programme_) {
        return refuse(ErrorCode::programme_unknown, "no programme {}", *header_.programme);
    }
    if (is_grant_ && std::ranges::contains(programme_->schemes, header_.scheme)) {
        return check_has_budget(*programme_, header_.provider);
    }
    if (!may_earn(*programme_, header_.scheme, header_.provider)) {
        return refuse(
            ErrorCode::programme_not_applicable,
            "points of {} cannot be earned in {} with {}",
            *header_.programme,
            header_.scheme,
            header_.provider
        );
    }
    return {};
}

Status BatchSubmission::check_obligation() const {
    const auto scheme = find_scheme(execution_.state, header_.scheme);
    assert(scheme.has_value());
    const Obligation debt = find_obligation(execution_.state, header_.provider, header_.scheme);
    const Amount owed = public_debt(debt, execution_.rules);
    if (owed > 0 && execution_.now > debt.since + scheme->obligation_days * ms_per_day) {
        return refuse(
            ErrorCode::obligation_overdue,
            "{} has owed {} grams for more than {} days",
            header_.provider,
            owed,
            scheme->obligation_days
        );
    }
    if (!methodology().covers(header_.region)) {
        return refuse(
            ErrorCode::region_not_covered,
            "{} does not cover {}",
            header_.methodology,
            header_.region
        );
    }
    return {};
}

Status BatchSubmission::check_period() const {
    const TimeS now = execution_.now / 1000;
    if (header_.period_start >= header_.period_end) {
        return refuse(ErrorCode::period_invalid, "the period does not start before it ends");
    }
    TimeS latest_end = now + clock_tolerance_s;
    if (header_.version() != 1) {
        const int offset = methodology().utc_offset_minutes;
        const WholeDays days = whole_days(header_.period_start, header_.period_end, offset);
        if (header_.period_start != days.start || header_.period_end != days.end) {
            return refuse(
                ErrorCode::period_invalid,
                "the period has to be whole days in the time zone of {}, from 00:00:00 to 23:59:59",
                header_.methodology
            );
        }
        latest_end = whole_days(latest_end, latest_end, offset).end;
    }
    if (header_.period_end > latest_end) {
        return refuse(ErrorCode::period_invalid, "the period ends in the future");
    }
    // A subject has another tag in each year. So an interval over New Year could overlap one of the
    // next year undetected.
    const bool may_end_later =
        !older_rules::refuses_rides_over_new_year(execution_.rules) && !methodology().by_interval;
    const auto ends_later = [&](const Record& record) {
        return local_year(record.end) > local_year(record.start);
    };
    const int years = local_year(header_.period_end) - local_year(header_.period_start);
    const bool is_over_new_year =
        years == 1 && may_end_later && std::ranges::any_of(batch_.records, ends_later);
    if (years > 0 && !is_over_new_year) {
        return refuse(ErrorCode::period_invalid, "the period crosses a local year");
    }
    // One record over New Year does not keep the old year open.
    const Day new_year =
        day_from_civil({.year = local_year(header_.period_start) + 1, .month = 1, .day = 1});
    const TimeS end = std::min(
        header_.period_end, start_of_day(new_year + 1, methodology().utc_offset_minutes) - 1
    );
    const TimeS latest = end + methodology().report_within_days * 86'400;
    if (now > latest && !corrected_) {
        return refuse(
            ErrorCode::period_too_old,
            "{} accepts reports within {} days",
            header_.methodology,
            methodology().report_within_days
        );
    }
    return {};
}

// An event whose tag is pruned had ended by the horizon's time. Intervals and cap windows stay for
// their whole year, and a correction claims no new event.
Status BatchSubmission::check_horizon() const {
    constexpr TimeMs margin_ms = 2 * ms_per_day;  // two reports of one ride can differ in time
    const Horizon horizon = horizon_of(execution_.state);
    const TimeS limit = (horizon.time + margin_ms) / ms_per_s;
    const bool is_behind = corrected_ || methodology().by_interval
                               ? local_year(header_.period_start) < local_year(limit)
                               : header_.period_start <= limit;
    if (horizon.cursor > 0 && is_behind) {
        return refuse(
            ErrorCode::period_too_old,
            "the period begins behind the history horizon: duplicates until {} cannot be detected",
            to_text(civil_from_day(local_day(limit, methodology().utc_offset_minutes)))
        );
    }
    return {};
}

// Reads the accounts that the cache lacks in key order, so that readahead serves them.
void BatchSubmission::look_up_accounts() {
    std::vector<UserId> missed;
    for (std::size_t i = 0; i < batch_.records.size(); ++i) {
        if (i + accounts_ahead < batch_.records.size()) {
            tools_.accounts.prefetch(batch_.records[i + accounts_ahead].account);
        }
        if (!tools_.accounts.has(batch_.records[i].account)) {
            missed.push_back(batch_.records[i].account);
        }
    }
    std::ranges::sort(missed);
    missed.erase(std::ranges::unique(missed).begin(), missed.end());
    for (const UserId& account : missed) {
        const std::string name = account.hex();
        const auto guard = find_guard(execution_.state, name);
        if (!execution_.state.get(schema::account(name))) {
            unknown_.insert(account);
        } else if (!guard || guard->closed_at == 0) {
            tools_.accounts.add(account);
        } else if (guard->is_closed(execution_.now)) {
            closed_.insert(account);
        }
    }
}

// The reasons are checked in the order of docs/errors.md.
Status BatchSubmission::check_each(const Record& record) {
    if (unknown_.contains(record.account)) {
        return refuse_because(
            ErrorCode::record_invalid, "account_unknown", "no account {}", record.account.hex()
        );
    }
    // In version 1, the period ends before that.
    if (header_.version() != 1 && record.end > execution_.now / 1000 + clock_tolerance_s) {
        return refuse_because(
            ErrorCode::record_invalid, "in_future", "the record ends in the future"
        );
    }
    TRY(check_record(methodology(), header_, record));
    return corrected_ ? corrected_->match(methodology(), record) : Status();
}

// Reports the first invalid record.
Status BatchSubmission::check_records() {
    if (batch_.root != header_.records_root) {
        return refuse(ErrorCode::records_root_mismatch, "the records do not match the signed root");
    }
    look_up_accounts();
    for (std::uint32_t i = 0; i < batch_.records.size(); ++i) {
        if (auto checked = check_each(batch_.records[i]); !checked) {
            checked.error().index = i;
            return checked;
        }
    }
    return {};
}

// All records must end under one version. Otherwise a month's file that ends on a day of double
// points would pay double. Grants have no rate, and a correction keeps the terms of its batch.
Status BatchSubmission::find_earning_terms() {
    if (!programme_ || programme_->earns_from == 0 || is_grant_ ||
        (corrected_ && corrected_->has_programme())) {
        return {};
    }
    const auto [first, last] = std::ranges::minmax_element(batch_.records, {}, &Record::end);
    earns_from_ = version_at(execution_.state, *programme_, last->end * ms_per_s).earns_from;
    if (first->end * ms_per_s < earns_from_) {
        return refuse_because(
            ErrorCode::period_invalid,
            "rate_changes",
            "the terms of {} change on {}: send the records that end before that day in a batch of "
            "their own",
            programme_->slug,
            to_text(civil_from_day(day_of(*programme_, earns_from_)))
        );
    }
    return {};
}

Status BatchSubmission::evaluate() {
    TRY_ASSIGN(auto evaluated, evaluate_records(*evaluator_, batch_.records));
    evaluated_ = std::move(evaluated);
    return {};
}

Status BatchSubmission::check_totals() const {
    return check_batch_totals(methodology(), header_, batch_.records, evaluated_);
}

}  // namespace

Result<std::shared_ptr<const DecodedBatch>> decode_batch(ByteView attachment, ResultSalts salts) {
    TRY_ASSIGN(auto records, read_attachment(attachment));
    auto batch = std::make_shared<DecodedBatch>();
    batch->records = std::move(records);
    batch->hashes = record_hashes(batch->records);
    batch->root = tree_root(batch->hashes);
    if (salts == ResultSalts::now) {
        batch->salts_of_results = result_salts(batch->records);
    }
    return batch;
}

ActivitySubmit ActivitySubmit::read(JsonReader& body) {
    return {.header = read_batch_header(body, 1), .batch = {}};
}

ActivitySubmit ActivitySubmit::read_2(JsonReader& body) {
    return {.header = read_batch_header(body, 2), .batch = {}};
}

ActivitySubmit ActivitySubmit::read_3(JsonReader& body) {
    return {.header = read_batch_header(body, 3), .batch = {}};
}

bool ActivitySubmit::is_sealed(const Reader&, std::uint64_t rules) const {
    return !older_rules::lacks_k_anonymity(rules) && header.version() == 1;
}

// Shows what version 2 would. If no methodology says another time zone, its days are those of UTC.
void ActivitySubmit::write_public(JsonWriter& out, const Reader& reader, const Salt&) const {
    const auto row = find_methodology(reader, header.methodology);
    const int offset = row ? read_methodology(row->document)->utc_offset_minutes : 0;
    const WholeDays days = whole_days(header.period_start, header.period_end, offset);
    BatchHeader shown = header;
    shown.inputs.clear();
    shown.period_start = days.start;
    shown.period_end = days.end;
    write_members(out, shown);
}

Status ActivitySubmit::apply(Execution& execution, const ActivityTools& tools) const {
    assert(batch != nullptr);
    BatchSubmission submission(execution, tools, *this);
    for (auto test : {
             +[](BatchSubmission& s) { return s.check_provider(); },
             +[](BatchSubmission& s) { return s.find_corrected(); },
             +[](BatchSubmission& s) { return s.find_documents(); },
             +[](BatchSubmission& s) { return s.check_programme(); },
             +[](BatchSubmission& s) { return s.check_obligation(); },
             +[](BatchSubmission& s) { return s.check_period(); },
             +[](BatchSubmission& s) { return s.check_horizon(); },
             +[](BatchSubmission& s) { return s.check_records(); },
             +[](BatchSubmission& s) { return s.find_earning_terms(); },
             +[](BatchSubmission& s) { return s.evaluate(); },
             +[](BatchSubmission& s) { return s.check_totals(); },
         }) {
        TRY(test(submission));
    }
    submission.count();
    if (submission.all_in_conflict()) {
        return refuse(
            ErrorCode::activity_conflict,
            "every one of {} records was counted before",
            batch->records.size()
        );
    }
    TRY(submission.count_accounts());
    submission.store();
    return {};
}

}  // namespace tanji::ledger
