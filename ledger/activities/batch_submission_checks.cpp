// The checks of activity.submit.
#include "ledger/activities/batch_records.h"
#include "ledger/activities/batch_submission.h"
#include "ledger/credits/reserve.h"
#include "ledger/parties/account_guard.h"
#include "ledger/parties/permission.h"
#include "ledger/parties/scheme.h"
#include "ledger/points/programme.h"
#include "ledger/store/schema.h"
#include "ledger/value/rules.h"

#include <algorithm>

namespace tanji::ledger {
namespace {

constexpr TimeS clock_tolerance_s = 300;
constexpr std::size_t accounts_ahead = 8;

}  // namespace

int BatchSubmission::local_year(TimeS at) const {
    return civil_from_day(local_day(at, methodology().utc_offset_minutes)).year;
}

TimeS BatchSubmission::last_end() const {
    return header_.version() == 1 ? header_.period_end
                                  : std::ranges::max_element(batch_.records, {}, &Record::end)->end;
}

Status BatchSubmission::check_provider() const {
    const std::string_view slug = slug_of(header_.methodology);
    auto allowed = require_role(execution_, header_.provider, Role::provider, slug);
    if (!allowed) {
        return allowed;
    }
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
        take_rides_over_new_year(execution_.rules)
            ? civil_from_day(counted_day(published, header_.period_start, header_.period_end))
            : day(header_.period_end);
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

Status BatchSubmission::check_programme() const {
    if (!header_.programme) {
        return {};
    }
    const auto programme = find_programme(execution_.state, *header_.programme);
    if (!programme) {
        return refuse(ErrorCode::programme_unknown, "no programme {}", *header_.programme);
    }
    if (!may_earn(*programme, header_.scheme, header_.provider)) {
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
    const Obligation owed = find_obligation(execution_.state, header_.provider, header_.scheme);
    if (owed.owed > 0 && execution_.now > owed.since + scheme->obligation_days * ms_per_day) {
        return refuse(
            ErrorCode::obligation_overdue,
            "{} has owed {} grams for more than {} days",
            header_.provider,
            owed.owed,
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
    if (header_.version() == 2) {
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
    // A subject has another tag in each year. So nobody would notice that an interval over New Year
    // overlaps one of the next year.
    const bool may_end_later =
        take_rides_over_new_year(execution_.rules) && !methodology().by_interval;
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
    if (now > latest) {
        return refuse(
            ErrorCode::period_too_old,
            "{} accepts reports within {} days",
            header_.methodology,
            methodology().report_within_days
        );
    }
    return {};
}

bool BatchSubmission::is_known(const UserId& account) {
    if (tools_.accounts.has(account)) {
        return true;
    }
    if (!execution_.state.get(schema::account(account.hex()))) {
        return false;
    }
    const auto guard = find_guard(execution_.state, account.hex());
    if (!guard || guard->closed_at == 0) {
        tools_.accounts.add(account);
    } else if (guard->is_closed(execution_.now)) {
        closed_.insert(account);
    }
    return true;
}

// The reasons are checked in the order of docs/errors.md.
Status BatchSubmission::check_each(const Record& record) {
    if (!is_known(record.account)) {
        return refuse_because(
            ErrorCode::record_invalid, "account_unknown", "no account {}", record.account.hex()
        );
    }
    // In version 1, the period ends before that.
    if (header_.version() == 2 && record.end > execution_.now / 1000 + clock_tolerance_s) {
        return refuse_because(
            ErrorCode::record_invalid, "in_future", "the record ends in the future"
        );
    }
    return check_record(methodology(), header_, record);
}

// Reports the first invalid record.
Status BatchSubmission::check_records() {
    if (batch_.root != header_.records_root) {
        return refuse(ErrorCode::records_root_mismatch, "the records do not match the signed root");
    }
    for (std::uint32_t i = 0; i < batch_.records.size(); ++i) {
        if (i + accounts_ahead < batch_.records.size()) {
            tools_.accounts.prefetch(batch_.records[i + accounts_ahead].account);
        }
        if (auto checked = check_each(batch_.records[i]); !checked) {
            checked.error().index = i;
            return checked;
        }
    }
    return {};
}

Status BatchSubmission::evaluate() {
    auto evaluated = evaluate_records(*evaluator_, batch_.records);
    if (!evaluated) {
        return refusal(evaluated);
    }
    evaluated_ = std::move(*evaluated);
    return {};
}

Status BatchSubmission::check_totals() const {
    return check_batch_totals(methodology(), header_, batch_.records, evaluated_);
}

}  // namespace tanji::ledger
