#include "ledger/carbon/activities/grants.h"

#include "ledger/carbon/activities/batch_records.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/points/lot.h"
#include "ledger/carbon/points/sponsor_book.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cassert>
#include <string>
#include <vector>

namespace tanji::ledger {
namespace {

// The refusals are public, so they name no amount.
Status use_budget(
    Execution& execution, const Programme& programme, const std::string& member, Int128 points
) {
    const GrantBudget* voted = budget_of(programme, member);
    const GrantBudget budget = voted != nullptr ? *voted : GrantBudget{};
    BudgetUse use = find_budget_use(execution.state, programme, member, execution.now);
    if (use.in_month + points > budget.month) {
        return refuse_because(
            ErrorCode::budget_exceeded,
            "month",
            "the batch grants more points than {} has left of this month's budget",
            member
        );
    }
    if (use.in_day + points > budget.day) {
        return refuse_because(
            ErrorCode::budget_exceeded,
            "day",
            "the batch grants more points than {} has left of today's budget",
            member
        );
    }
    use.in_day += static_cast<Amount>(points);
    use.in_month += static_cast<Amount>(points);
    save(execution.state, schema::budget_use(programme.slug, member), use);
    return {};
}

}  // namespace

BudgetUse find_budget_use(
    const Reader& reader, const Programme& programme, std::string_view member, TimeMs now
) {
    const auto last =
        load<BudgetUse>(reader, schema::budget_use(programme.slug, member)).value_or(BudgetUse{});
    BudgetUse use = {.day = day_of(programme, now), .month = month_of(programme, now)};
    use.in_day = last.day == use.day ? last.in_day : 0;
    use.in_month = last.month == use.month ? last.in_month : 0;
    return use;
}

Status check_grant_header(const BatchHeader& header) {
    if (header.corrects) {
        return refuse_correction_of_grants();
    }
    if (!header.programme) {
        return refuse(
            ErrorCode::programme_not_applicable, "a batch of grants must name a programme"
        );
    }
    return {};
}

Status check_has_budget(const Programme& programme, std::string_view member) {
    if (budget_of(programme, member) == nullptr) {
        return refuse(
            ErrorCode::programme_not_applicable,
            "{} has no budget for grants in {}",
            member,
            programme.slug
        );
    }
    return {};
}

Status check_grant_method(const ActivityAttest& attest) {
    if (!attest.is_by_program() && attest.method != AttestationMethod::all) {
        return refuse(
            ErrorCode::draw_not_proven, "grants are attested with the method program or all"
        );
    }
    return {};
}

std::unexpected<Error> refuse_correction_of_grants() {
    return refuse(
        ErrorCode::batch_state,
        "a batch of grants neither corrects nor is corrected: revoke the grant instead"
    );
}

Status issue_grants(Execution& execution, BatchEditor& batch, const CommandId& id) {
    State& state = execution.state;
    BatchRow& row = batch.row();
    const Programme programme = *find_programme(state, row.programme);
    const std::vector<AccountShare> shares = shares_of(batch.records(), batch.results());
    const auto points_of = [&](const AccountShare& share) {
        return is_leaving(state, share.account.hex()) ? 0 : share.micrograms;
    };
    Int128 total = 0;
    for (const AccountShare& share : shares) {
        total += points_of(share);
    }
    TRY(use_budget(execution, programme, row.provider, total));
    LotId lot = {
        .account = {},
        .programme = programme.slug,
        .expires_at = expires_at(programme, execution.now),
        .sponsor = row.provider,
    };
    std::vector<std::string> accounts;
    for (const AccountShare& share : shares) {
        lot.account = Account(share.account);
        const AllocationRow given = {
            .micrograms = share.micrograms,
            .points = static_cast<Amount>(points_of(share)),
        };
        TRY(given.points > 0 ? award(execution, programme, lot, given.points) : Status());
        save(state, schema::allocation(lot.account.text(), id), given);
        accounts.push_back(lot.account.text());
    }
    put_entries(state, schema::unlisted_accounts(id), accounts, true);
    row.state = BatchState::issued;
    row.issued_at = execution.now;
    row.programme_version = programme.version;
    row.points = static_cast<Amount>(total);
    count_for_sponsor(execution, programme.slug, row.provider, &SponsorPoints::granted, row.points);
    execution.effects.batch = BatchEffect{.id = id, .state = "issued"};
    return {};
}

void revoke_grants(
    Execution& execution,
    const BatchRow& batch,
    const CommandId& id,
    const Account& account,
    Int128 micrograms
) {
    const Bytes key = schema::allocation(account.text(), id);
    auto given = load<AllocationRow>(execution.state, key);
    assert(given.has_value());
    const auto points = static_cast<Amount>(std::min<Int128>(given->points, micrograms));
    given->micrograms -= micrograms;
    given->points -= points;
    save(execution.state, key, *given);
    take_back_in_full(execution, account, batch.programme, batch.provider, points);
}

}  // namespace tanji::ledger
