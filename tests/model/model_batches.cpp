// The model's batches: taken events, caps, verdicts, issue and awards, revocations.
#include "tests/model/calendar.h"
#include "tests/model/city.h"
#include "tests/model/model.h"

#include <algorithm>

namespace tanji::model {
namespace {

bool has_word(const std::vector<std::string>& list, const std::string& word) {
    return std::ranges::find(list, word) != list.end();
}

// Whether all records in the ranges still count.
bool all_live(const BatchState& batch, const Ranges& ranges) {
    return std::ranges::all_of(ranges, [&](const auto& range) {
        for (std::size_t i = range.first; i <= range.second; ++i) {
            if (i >= batch.records.size() || !batch.records[i].is_live()) {
                return false;
            }
        }
        return true;
    });
}

Amount part_of(Amount grams, std::int64_t ppm) {  // rounded up
    return (grams * ppm + 999'999) / 1'000'000;
}

int year_at(std::int64_t second) {
    return month_of_day(day_at(second * 1'000, city_offset)).year;
}

// The first day of the year after the one of this second.
std::int64_t next_new_year(std::int64_t second) {
    std::int64_t day = day_at(second * 1'000, city_offset);
    while (month_of_day(day).year == year_at(second)) {
        day = month_of_day(day).next_month;
    }
    return day;
}

// The day on which its records count: 31 December at the latest.
std::int64_t counted_day_of(const BatchState& batch) {
    const std::int64_t last = day_at(batch.end * 1'000, city_offset);
    return last == day_at(batch.start * 1'000, city_offset)
               ? last
               : std::min(last, next_new_year(batch.start) - 1);
}

struct CapUse {
    Amount records = 0;
    Amount micrograms = 0;
};

// What accounts have used of the caps of this batch's day, without the records that it replaces.
std::map<std::string, CapUse> caps_used(const Books& books, const BatchState& batch) {
    std::map<std::string, CapUse> used;
    for (const auto& [name, other] : books.batches) {
        if (other.method != batch.method || counted_day_of(other) != counted_day_of(batch)) {
            continue;
        }
        for (std::size_t i = 0; i < other.records.size(); ++i) {
            const RecordState& record = other.records[i];
            const bool is_replaced =
                name == batch.corrects &&
                std::ranges::count(batch.records, i, &RecordState::replaces) > 0;
            const bool stays = record.fate == Fate::nothing || record.fate == Fate::revoked;
            if (record.micrograms > 0 && stays && !is_replaced) {
                ++used[record.event.account].records;
                used[record.event.account].micrograms += record.micrograms;
            }
        }
    }
    return used;
}

}  // namespace

Share BatchState::with_grams(const std::string& account, Share share, Amount left) const {
    share.grams = left;
    share.reserved = !city_scheme(city_method(method).scheme).credits ? 0
                     : leaving.contains(account)                      ? left
                                                                      : part_of(left, reserve_ppm);
    share.held = left - share.reserved;  // also if nothing is booked (points-only)
    return share;
}

TimeMs Books::correctable_until(const BatchState& batch) const {
    const std::int64_t days = rules < 3
                                  ? schemes.at(city_method(batch.method).scheme).correction_days
                                  : batch.correction_days;
    return std::min(batch.issued + days * day_ms, batch.inherited_deadline);
}

Parts new_grams(const BatchState& batch) {
    Parts parts;
    for (const RecordState& record : batch.records) {
        parts[record.event.account] += record.is_live() && !record.again ? record.micrograms : 0;
    }
    for (auto& [account, part] : parts) {
        const auto share = batch.shares.find(account);
        const Amount grams = share == batch.shares.end() ? 0 : share->second.grams;
        part = std::min<Int128>(part / gram, grams);
    }
    return parts;
}

// Rules 1 and 2 remember nothing. They made the sum of a batch public at its submission.
void Model::free_event(const BatchState& batch, const RecordState& record) {
    books_.taken.erase(record.event.event);
    books_.drawn_events[record.event.event] = record.drawn;
    const bool was_issued =
        batch.issued != 0 && record.micrograms != 0 && record.fate != Fate::excluded;
    if (books_.rules >= 3 && (was_issued || record.again || batch.submitted_under < 3)) {
        books_.issued_events.insert(record.event.event);
    }
}

void Model::free_events(BatchState& batch) {
    for (RecordState& record : batch.records) {
        if (record.has_event()) {
            record.fate = Fate::freed;
            if (batch.corrects.empty()) {
                free_event(batch, record);
            }
        }
    }
}

std::string Model::check_period(const Submit& body) const {
    // Records have whole seconds, so `now` is compared in seconds, too.
    const std::int64_t now = books_.now / 1'000;
    const auto last_second = [&](std::int64_t second) {
        return body.version == 1 ? second : first_second_of_day(second, city_offset) + 86'399;
    };
    const int years_touched = 1 + year_at(body.end) - year_at(body.start);
    const bool may_cross = books_.rules >= 3 && !city_method(body.method).is_meter;
    if (body.start >= body.end || body.end > last_second(now + 300) ||
        years_touched > (may_cross ? 2 : 1)) {
        return "period_invalid";
    }
    std::int64_t end = last_second(std::max(body.end, body.reaches));
    if (years_touched == 2) {  // it counts until the end of 1 January
        end = std::min(end, start_of(next_new_year(body.start) + 1, city_offset) / 1'000 - 1);
    }
    if (body.version < 3 && now > end + report_within_days * 86'400) {
        return "period_too_old";
    }
    return body.end > now + 300 ? "record_invalid" : "ok";
}

// Gives each record its outcome and its micrograms (docs/rules.md, "What a record gives").
void Model::count_records(BatchState& batch) const {
    const CityMethod& method = city_method(batch.method);
    const bool has_caps = method.cap_records != none;
    auto used = has_caps ? caps_used(books_, batch) : std::map<std::string, CapUse>();
    std::set<std::string> seen;
    for (RecordState& record : batch.records) {
        const Event& event = record.event;
        const Amount full = event.much * method.micrograms;
        CapUse& use = used[event.account];
        const Amount room =
            method.cap_micrograms == none ? full : method.cap_micrograms - use.micrograms;
        if (batch.corrects.empty() &&
            (books_.taken.contains(event.event) || !seen.insert(event.event).second)) {
            record.outcome = "conflict";
        } else if (books_.accounts.at(event.account).keys.is_closed()) {
            record.outcome = "ineligible";
        } else if (full == 0) {
            record.outcome = "zero";
        } else if (full < 0 || !has_caps) {
            record.micrograms = full;
        } else if (use.records >= method.cap_records || room <= 0) {
            record.outcome = "capped";
        } else {
            record.outcome = room < full ? "cut" : "counted";
            record.micrograms = std::min(room, full);
            ++use.records;
            use.micrograms += record.micrograms;
        }
    }
}

std::string Model::check_programme(const Submit& body) const {
    const std::string& scheme = city_method(body.method).scheme;
    const bool is_grant = city_scheme(scheme).grants;
    const std::string inherited =
        body.version == 3 ? books_.batches.at(body.corrects).programme : "";
    if (!inherited.empty() && body.programme != inherited) {
        return "programme_not_applicable";
    }
    if (body.programme.empty()) {
        return is_grant ? "programme_not_applicable" : "ok";
    }
    if (!books_.programmes.contains(body.programme)) {
        return "programme_unknown";
    }
    const ProgrammeTerms& terms = books_.newest(body.programme);
    const bool may_give = is_grant
                              ? terms.budgets.contains(body.provider)
                              : terms.earners.empty() || has_word(terms.earners, body.provider);
    return has_word(terms.schemes, scheme) && may_give ? "ok" : "programme_not_applicable";
}

std::string Model::submit(const Act& act, const Submit& body) {
    const CityMethod& method = city_method(body.method);
    const TimeMs now = books_.now;
    if (!signed_by(act.signers, body.provider)) {
        return "signatures_insufficient";
    }
    if (!books_.has_role(body.provider, "provider", method.slug)) {
        return "role_missing";
    }
    const bool replaces = body.version == 3;
    if (std::string old = replaces ? check_corrected(body) : "ok"; old != "ok") {
        const auto named = books_.batches.find(body.corrects);
        reach("grant_not_corrected", old == "batch_state" && named->second.is_grant);
        return old;
    }
    const bool is_grant = city_scheme(method.scheme).grants;
    if (is_grant && !books_.methods.contains(body.method)) {
        return "methodology_unknown";
    }
    const auto withdrawn = books_.withdrawn.find(body.method);
    if (withdrawn != books_.withdrawn.end() && body.end > withdrawn->second) {
        return "methodology_not_valid";
    }
    if (is_grant && !body.corrects.empty()) {
        reach("grant_corrects_nothing");
        return "batch_state";
    }
    if (replaces &&
        city_method(books_.batches.at(body.corrects).method).is_meter != method.is_meter) {
        return "methodology_not_valid";  // its deficits would be lost
    }
    if (std::string programme = check_programme(body); programme != "ok") {
        reach("grant_" + programme, is_grant);
        return programme;
    }
    const auto debt = books_.debts.find({body.provider, method.scheme});
    if (debt != books_.debts.end() && books_.shown_debt(body.provider, method.scheme) > 0 &&
        now > debt->second.since + books_.schemes.at(method.scheme).obligation_days * day_ms) {
        return "obligation_overdue";
    }
    if (std::string period = check_period(body); period != "ok") {
        return period;
    }
    BatchState batch;
    batch.provider = body.provider;
    batch.method = body.method;
    batch.credit_class = class_of(method, body.start, books_.rules < 3 ? body.region : "440300");
    batch.programme = body.programme;
    batch.is_grant = is_grant;
    batch.leaf = books_.leaves;
    batch.submitted = now;
    batch.submitted_under = books_.rules;
    batch.start = body.start;
    batch.end = body.end;
    batch.corrects = replaces ? body.corrects : "";
    if (const auto old = books_.batches.find(body.corrects);
        books_.rules >= 4 && old != books_.batches.end() && old->second.provider == body.provider) {
        batch.follows = body.corrects;
    }
    batch.cell = {
        .credit_class = batch.credit_class,
        .region = body.region,
        .month = month_of_day(counted_day_of(batch)).number(),
    };
    for (const Event& event : body.events) {
        if (!books_.accounts.contains(event.account)) {
            return "record_invalid";
        }
        const bool is_remembered = method.is_meter || !books_.taken.contains(event.event);
        const auto drawn = books_.drawn_events.find(event.event);
        batch.records.push_back(
            {.event = event,
             .again = replaces || (is_remembered && books_.issued_events.contains(event.event)),
             .drawn = drawn == books_.drawn_events.end() ? Drawn::no : drawn->second}
        );
    }
    if (replaces && !match_records(batch)) {
        return "record_invalid";
    }
    if (!date_earnings(batch)) {
        return "period_invalid";
    }
    count_records(batch);
    if (std::ranges::none_of(batch.records, &RecordState::has_event)) {
        return "activity_conflict";
    }
    Parts parts;
    for (const RecordState& record : batch.records) {
        parts[record.event.account] += record.micrograms;
    }
    if (books_.waits_for_crowds() && !is_k_anonymous(parts)) {
        return "crowd_too_small";
    }
    for (const RecordState& record : batch.records) {
        books_.taken.insert(record.event.event);
    }
    reach(
        "late_correction", replaces && now / 1'000 > body.end + (report_within_days + 1) * 86'400
    );
    books_.batches[act.name] = std::move(batch);
    books_.touched_batches.insert(act.name);
    return "ok";
}

// `batch` is null if it is unknown.
std::string Model::check_attester(const Signers& signers, const BatchState* batch) const {
    if (batch != nullptr && batch->is_grant) {
        if (!signed_by(signers, batch->provider)) {
            return "signatures_insufficient";
        }
        return books_.has_role(batch->provider, "provider", city_method(batch->method).slug)
                   ? "ok"
                   : "role_missing";
    }
    const std::string verifier = member_of(signers.front());
    if (!books_.has_role(verifier, "verifier")) {
        return "role_missing";  // it is not a verifier of any methodology
    }
    if (batch == nullptr) {
        return "batch_unknown";
    }
    return books_.has_role(verifier, "verifier", city_method(batch->method).slug) ? "ok"
                                                                                  : "role_missing";
}

std::string Model::attest(const Signers& signers, const Attest& act) {
    const auto found = books_.batches.find(act.batch);
    const BatchState* known = found == books_.batches.end() ? nullptr : &found->second;
    if (books_.rules >= 7 && known != nullptr && is_objected_to(*known)) {
        reach("objection_meets_" + act.verdict);
        if (act.verdict != "reject") {
            return "attestation_too_early";
        }
    }
    if (std::string attester = check_attester(signers, known); attester != "ok") {
        reach("grant_needs_its_provider", known != nullptr && known->is_grant);
        return attester;
    }
    BatchState batch = found->second;
    const std::string verifier = batch.is_grant ? batch.provider : member_of(signers.front());
    if (batch.state != "submitted") {
        return "batch_state";
    }
    const std::string sponsor = batch.programme.empty() ? "" : books_.earning_terms(batch).sponsor;
    const auto is_tied = [&](const std::string& member) {
        return books_.rules < 3 ? verifier == member : books_.are_tied(verifier, member);
    };
    if (!batch.is_grant && !batch.programme.empty()) {
        const bool is_newest = is_tied(books_.newest(batch.programme).sponsor);
        reach("verifier_sponsors_only_the_batch", is_tied(sponsor) && !is_newest);
        reach("verifier_sponsors_only_the_newest", !is_tied(sponsor) && is_newest);
    }
    if (!batch.is_grant && (is_tied(batch.provider) || is_tied(sponsor))) {
        return "verifier_not_independent";
    }
    if (std::string method = check_method(signers, batch, act); method != "ok") {
        reach("grant_" + method, batch.is_grant);
        const bool needs_nobody =
            books_.schemes.at(city_method(batch.method).scheme).reviewers == 0;
        reach("program_claims_too_much", needs_nobody && method == "review_required");
        return method;
    }
    std::string draw = check_draw(batch, act, verifier);
    books_.touched_batches.insert(act.batch);
    batch.verifier = verifier;
    batch.attested_by = version_of(act) == 3 ? act.method : "";
    if (act.verdict == "reject") {
        if (!act.except.empty() && act.except.back().second >= batch.records.size()) {
            return "index_invalid";
        }
        if (draw == "ok") {
            remember_draws(batch, act, verifier);
            hand_back_draws(batch);
            free_events(batch);
            batch.state = "rejected";
            reach("correction_rejected", !batch.corrects.empty());
            books_.batches[act.batch] = std::move(batch);
        }
        return draw;
    }
    if (books_.now < batch.submitted + city_method(batch.method).settle_days * day_ms) {
        return "attestation_too_early";
    }
    bool any_left = false;
    bool any_drawn = false;
    for (std::size_t i = 0; i < batch.records.size(); ++i) {
        if (batch.records[i].is_live() && !is_in(act.except, i)) {
            any_left = true;
            any_drawn = any_drawn || batch.records[i].drawn == Drawn::yes;
        }
    }
    if (!all_live(batch, act.except) || (!act.except.empty() && !any_left)) {
        return "index_invalid";
    }
    if (draw != "ok") {
        return draw;
    }
    if (version_of(act) == 3
            ? is_by_program(act) && any_drawn
            : !looks_at_all(act, batch.records.size()) && (version_of(act) == 1 || any_left)) {
        reach("program_meets_drawn", is_by_program(act));
        return "sample_incomplete";
    }
    if (!batch.corrects.empty() &&
        books_.now > books_.correctable_until(books_.batches.at(batch.corrects))) {
        return "revocation_too_late";
    }
    remember_draws(batch, act, verifier);
    return issue(act.batch, std::move(batch), act.except);
}

std::map<std::string, Amount> Model::allocate(BatchState& batch, const Replacement* replacement)
    const {
    std::map<std::string, Amount> sums;
    if (replacement != nullptr) {
        sums = replacement->rest;
    }
    for (const RecordState& record : batch.records) {
        if (record.is_live()) {
            sums[record.event.account] += record.micrograms;
        }
    }
    std::map<std::string, Amount> deficits = books_.deficits;
    for (const auto& [account, sum] : sums) {
        Share share = {.micrograms = sum};
        if (city_method(batch.method).is_meter) {
            Amount carried = deficits[account];
            if (replacement != nullptr) {  // a deficit offsets only what the correction adds
                const Amount added = sum - replacement->grams_lost(account) * gram;
                carried = std::max(carried, -std::max<Amount>(added, 0));
            }
            share.micrograms += carried;
            deficits[account] += std::min<Amount>(share.micrograms, 0) - carried;
        }
        const bool is_issued = books_.rules < 3 || !batch.leaving.contains(account);
        const Amount grams = is_issued ? std::max<Amount>(share.micrograms, 0) / gram : 0;
        batch.shares[account] = batch.with_grams(account, share, grams);
        batch.grams += grams;
    }
    return deficits;
}

std::optional<std::map<std::string, Amount>> Model::earnings(
    const BatchState& batch, const Replacement* replacement
) const {
    std::map<std::string, Amount> earned;
    if (batch.programme.empty()) {
        return earned;
    }
    const ProgrammeTerms& terms = books_.newest(batch.programme);
    const auto totals = books_.totals.find(batch.programme);
    Int128 awarded = totals == books_.totals.end() ? 0 : totals->second.awarded;
    for (const auto& [account, share] : batch.shares) {
        Int128 full = worth_of(batch, replacement, account);
        for (const auto& [old, paid] : offsets(batch, account, full)) {
            full -= paid;
        }
        const Amount uncapped = uncapped_part({account, batch.programme}, full);
        const Int128 points = batch.leaving.contains(account)
                                  ? 0
                                  : uncapped + within_caps(terms, account, full - uncapped);
        awarded += points;
        if (awarded > amount_max) {
            return std::nullopt;
        }
        earned[account] = static_cast<Amount>(points);
    }
    return earned;
}

std::string Model::issue(const std::string& name, BatchState batch, const Ranges& except) {
    const CityMethod& method = city_method(batch.method);
    const CityScheme& terms = books_.schemes.at(method.scheme);
    batch.state = "issued";
    batch.issued = books_.now;
    batch.issued_under = books_.rules;
    batch.reserve_ppm = terms.reserve_ppm;
    batch.correction_days = terms.correction_days;
    batch.version = batch.programme.empty() ? 0 : books_.earning_terms(batch).version;
    batch.leaves_shortfall = books_.rules >= 5;
    for (const auto& [id, account] : books_.accounts) {
        if (account.keys.is_leaving()) {
            batch.leaving.insert(id);
        }
    }
    for (std::size_t i = 0; i < batch.records.size(); ++i) {
        batch.records[i].fate = is_in(except, i) ? Fate::excluded : Fate::nothing;
    }
    if (batch.is_grant) {
        return issue_grants(name, std::move(batch));
    }
    if (books_.rules >= 5 && batch.version != 0 && batch.corrects.empty()) {
        reach("earns_by_earlier_version", batch.version < books_.newest(batch.programme).version);
        reach("earns_by_dated_version", books_.earning_terms(batch).begins != 0);
        reach("waited_for_rules_5", batch.submitted_under < 5);
    }
    std::optional<Replacement> replacement;
    if (!batch.corrects.empty()) {
        replacement = plan_replacement(batch);
    }
    auto deficits = allocate(batch, replacement ? &*replacement : nullptr);
    if (books_.waits_for_crowds() && !is_k_anonymous(new_grams(batch))) {
        return "crowd_too_small";
    }
    const auto earned = earnings(batch, replacement ? &*replacement : nullptr);
    if (!earned) {
        return "amount_overflow";
    }
    for (const auto& [account, points] : *earned) {
        batch.shares[account].points =
            points + book_offsets(batch, replacement ? &*replacement : nullptr, account);
        award(batch, account, points);
    }
    books_.deficits = std::move(deficits);
    for (const auto& [account, share] : batch.shares) {
        if (terms.credits && share.grams > 0) {
            books_.held[{account, batch.credit_class}] += share.held;
            books_.classes[batch.credit_class].issued += share.grams;
            books_.classes[batch.credit_class].reserved += share.reserved;
        }
    }
    reach("attested_by_" + batch.attested_by, !batch.attested_by.empty());
    if (replacement) {
        replace(batch, std::move(*replacement));
    } else {
        for (const RecordState& record : batch.records) {
            if (record.fate == Fate::excluded) {
                free_event(batch, record);
            }
        }
        report_issue(batch);
    }
    books_.batches[name] = std::move(batch);
    return "ok";
}

std::string Model::revoke(const Signers& signers, const Revoke& act) {
    if (!books_.batches.contains(act.batch)) {
        return "batch_unknown";
    }
    BatchState& batch = books_.batches[act.batch];
    const std::string scheme_name = city_method(batch.method).scheme;
    const auto entitled = [&](const std::string& signer) {
        const std::string member = member_of(signer);
        return !member.empty() && (member == batch.provider || member == batch.verifier ||
                                   books_.has_role(member, "registrar", scheme_name));
    };
    if (std::ranges::none_of(signers, entitled)) {
        return "signatures_insufficient";
    }
    if (batch.state != "issued" || !batch.any_live()) {
        return "batch_state";
    }
    if (books_.now > books_.correctable_until(batch)) {
        return "revocation_too_late";
    }
    if (act.records && !all_live(batch, *act.records)) {
        return "index_invalid";
    }
    books_.touched_batches.insert(act.batch);
    std::map<std::string, Waiting> lost;
    Shares after = batch.shares;
    for (std::size_t i = 0; i < batch.records.size(); ++i) {
        RecordState& record = batch.records[i];
        if (record.is_live() && (!act.records || is_in(*act.records, i))) {
            record.fate = act.free && !record.gone ? Fate::freed : Fate::revoked;
            lost[record.event.account].again |= record.again;
            after[record.event.account].micrograms -= record.micrograms;
            if (record.fate == Fate::freed) {
                free_event(batch, record);
            }
        }
    }
    batch.state = batch.any_live() ? "issued" : "revoked";
    for (RecordState& record : batch.records) {
        if (act.free && batch.state == "revoked" && record.is_replaceable()) {
            record.fate = Fate::freed;
            free_event(batch, record);
        }
    }
    Amount fell = 0;
    for (const auto& [account, row] : lost) {
        Share& share = after[account];
        if (!batch.corrects.empty() && !batch.any_live_of(account)) {
            share.micrograms = 0;  // what a correction brought along goes with the last record
        }
        const Amount left = std::clamp<Amount>(share.micrograms / gram, 0, share.grams);
        fell += share.grams - left;
        share = batch.with_grams(account, share, left);
        books_.cells[batch.cell].remove(account);
    }
    if (books_.schemes.at(scheme_name).credits && batch.grams > 0) {
        books_.waits_for_crowds() ? set_grams_aside(batch, after, lost)
                                  : correct_grams(batch, after);
    }
    for (auto& [account, row] : lost) {
        Share& share = after[account];
        if (batch.is_grant) {
            const Amount less = share.points - std::min(share.points, share.micrograms);
            share.points -= less;
            lose_in_full(batch, account, less);
            reach("grant_revoked_under_keep", less > 0 && !books_.earning_terms(batch).take_back);
            reach("one_of_two_grants_revoked", less > 0 && share.points > 0);
            continue;
        }
        row.unbacked = correct_points(batch, account, share.grams, share.points);
        share.unbacked += books_.rules >= 4 ? row.unbacked : 0;
    }
    batch.shares = std::move(after);
    const bool by_registrar = std::ranges::any_of(signers, [&](const std::string& signer) {
        const std::string member = member_of(signer);
        return !member.empty() && books_.has_role(member, "registrar", scheme_name);
    });
    if (books_.waits_for_crowds()) {
        correct_later(act.batch, std::move(lost), act.is_false && by_registrar);
    } else {
        for (const auto& [account, row] : lost) {
            add_unbacked(batch, row.unbacked);
        }
    }
    if (!batch.is_grant) {
        report_revocation(batch, fell);
    }
    return "ok";
}

}  // namespace tanji::model
