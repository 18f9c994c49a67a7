// What rules 5 add to the books, in the model and in the ledger, and what they promise to accounts.
#include "ledger/carbon/activities/grants.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/carbon/points/sponsor_book.h"
#include "tests/model/facts.h"
#include "tests/model/orders.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::model {
namespace {

void add_amount(Facts& facts, const std::string& name, Amount points) {
    if (points != 0) {
        facts[name] = std::to_string(points);
    }
}

void add_purse(Facts& facts, const Books::Purse& name, const auto& purse) {
    add_amount(facts, fmt::format("shortfall {} {}", name.first, name.second), purse.shortfall);
    add_amount(facts, fmt::format("lapsed {} {}", name.first, name.second), purse.lapsed);
}

void add_sponsor(
    Facts& facts,
    const std::string& programme,
    const std::string& sponsor,
    int month,
    const auto& sums
) {
    facts[fmt::format("sponsor {} {} {}", programme, sponsor, month_text(month))] = fmt::format(
        "awarded {} granted {} expired {} revoked {} taken {}",
        sums.awarded,
        sums.granted,
        sums.expired,
        sums.revoked,
        sums.taken
    );
}

void add_budget(
    Facts& facts,
    const std::string& programme,
    const std::string& member,
    Budget budget,
    Budget used
) {
    const std::string name = fmt::format("{} {}", programme, member);
    facts["budget " + name] = fmt::format("{} a day, {} a month", budget.day, budget.month);
    add_amount(facts, "granted today " + name, used.day);
    add_amount(facts, "granted this month " + name, used.month);
}

struct PointsHistory {
    Int128 earned = 0;
    Int128 spent = 0;
    Int128 reserved = 0;
};

std::map<Books::Purse, PointsHistory> histories_of(const Books& books) {
    std::map<Books::Purse, PointsHistory> all;
    for (const auto& [name, batch] : books.batches) {
        if (batch.is_grant && batch.issued != 0) {
            for (const RecordState& record : batch.records) {
                const bool counts =
                    record.is_live() && !batch.leaving.contains(record.event.account);
                all[{record.event.account, batch.programme}].earned +=
                    counts ? record.event.much : 0;
            }
        } else if (!batch.programme.empty()) {
            for (const auto& [account, share] : batch.shares) {
                all[{account, batch.programme}].earned += share.points;
            }
        }
    }
    for (const auto& [name, each] : books.redemptions) {
        PointsHistory& history = all[{each.account, each.programme}];
        history.spent += each.confirmed - each.refunded;
        history.reserved += each.state == "reserved" ? each.points : 0;
    }
    return all;
}

}  // namespace

Facts money_facts(const Books& books) {
    Facts facts;
    std::map<std::string, Amount> shortfalls;
    for (const auto& [name, purse] : books.purses) {
        if (person_of(name.first) == name.first) {
            add_purse(facts, name, purse);
        }
        shortfalls[name.second] += purse.shortfall;
    }
    for (const auto& [key, sums] : books.sponsor_months) {
        add_sponsor(facts, std::get<0>(key), std::get<1>(key), std::get<2>(key), sums);
    }
    for (const auto& [slug, versions] : books.programmes) {
        add_amount(facts, "shortfalls " + slug, shortfalls[slug]);
        add_amount(facts, "earns_from " + slug, versions.back().begins);
        for (const auto& [member, budget] : versions.back().budgets) {
            add_budget(facts, slug, member, budget, books.budget_used(member, slug));
        }
    }
    return facts;
}

Facts money_facts(const ledger::View& view, const Books& named) {
    Facts facts;
    for (const auto& [name, account] : named.accounts) {
        for (const auto& [programme, purse] : find_purses(view, account_text(name))) {
            add_purse(facts, {name, programme}, purse);
        }
    }
    for (const ledger::Programme& programme : find_programmes(view)) {
        const std::string& slug = programme.slug;
        const auto supply = find_points(view, slug);
        add_amount(facts, "shortfalls " + slug, supply ? supply->shortfall : 0);
        add_amount(facts, "earns_from " + slug, programme.earns_from);
        for (const ledger::SponsorMonth& each : find_sponsor_months(view, slug)) {
            add_sponsor(facts, slug, each.sponsor, static_cast<int>(each.month), each.points);
        }
        for (const ledger::GrantBudget& each : programme.budgets) {
            const ledger::BudgetUse use = find_budget_use(view, programme, each.member, named.now);
            add_budget(
                facts,
                slug,
                each.member,
                {.day = each.day, .month = each.month},
                {.day = use.in_day, .month = use.in_month}
            );
        }
    }
    return facts;
}

// Points that older rules waived count as earned. Of the points that expire under rules 5, those
// that cover a revocation were never earned, so `lapsed` is what counts as expired.
std::string check_accounts(const ledger::View& view, const Books& history) {
    for (const auto& [name, past] : histories_of(history)) {
        ledger::Purse purse;
        for (const auto& [programme, each] : find_purses(view, account_text(name.first))) {
            purse = programme == name.second ? each : purse;
        }
        const auto found = history.purses.find(name);
        const PurseState older = found == history.purses.end() ? PurseState() : found->second;
        const Int128 earned = past.earned + older.waived;
        const Int128 expired = Int128{older.expired_before} + purse.lapsed;
        const Int128 balance =
            Int128{purse.pending} + purse.available + purse.held + purse.frozen - purse.shortfall;
        // Nobody owes for points that they never used, and everybody for all others.
        const Int128 overspent = past.spent + past.reserved + older.expired_before - earned;
        const Amount debt = std::max<Amount>(purse.shortfall - purse.pending, 0);
        const char* broken = earned != past.spent + expired + balance     ? "invariant"
                             : debt != std::max<Int128>(overspent, 0)     ? "fair debt"
                             : purse.shortfall > 0 && purse.available > 0 ? "settled first"
                                                                          : nullptr;
        if (broken != nullptr) {
            return fmt::format(
                "{}: {} in {} earned {}, spent {}, reserved {}; expired {}, balance {}, debt {}\n",
                broken,
                name.first,
                name.second,
                earned,
                past.spent,
                past.reserved,
                expired,
                balance,
                debt
            );
        }
    }
    return "";
}

}  // namespace tanji::model
