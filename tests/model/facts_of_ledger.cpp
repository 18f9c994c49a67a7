#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/activities/batch_sample.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/points/clearing.h"
#include "ledger/carbon/points/lot.h"
#include "ledger/carbon/points/offer.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/governance/chain_time.h"
#include "ledger/state/store/schema.h"
#include "tests/ledger/world.h"
#include "tests/model/city.h"
#include "tests/model/facts.h"
#include "tests/model/orders.h"

#include <fmt/format.h>

namespace tanji::model {
namespace {

using ledger::test::id_named;

constexpr std::size_t all = 1'000'000;

void add_account(const ledger::View& view, const std::string& name, Facts& facts) {
    const std::string account = account_text(name);
    for (const auto& [credit_class, holding] : find_holdings(view, account)) {
        if (holding.held > 0) {
            facts[fmt::format("holding {} {}", name, credit_class)] = std::to_string(holding.held);
        }
    }
    for (const auto& [programme, purse] : find_purses(view, account)) {
        if (purse.pending + purse.available + purse.held + purse.frozen > 0) {
            facts[fmt::format("purse {} {}", name, programme)] = fmt::format(
                "pending {} available {} held {}", purse.pending, purse.available, purse.held
            );
        }
    }
    for (const auto& [id, lot] : find_lots(view, account)) {
        std::map<TimeMs, Amount> pending;
        for (const auto& each : lot.pending) {
            pending[each.available_at] += each.points;
        }
        std::string text = fmt::format("available {}", lot.available);
        for (const auto& [available_at, points] : pending) {
            text += fmt::format(" pending {} until {}", points, time_text(available_at));
        }
        facts[fmt::format(
            "lot {} {} {} {}", name, id.programme, time_text(id.expires_at), id.sponsor
        )] = text;
    }
}

void add_points(const ledger::View& view, Facts& facts) {
    for (const ledger::Programme& programme : find_programmes(view)) {
        const auto supply = find_points(view, programme.slug);
        if (supply && supply->awarded > 0) {
            facts["points " + programme.slug] = fmt::format(
                "awarded {} pending {} available {} held {} redeemed {} expired {} revoked {}",
                supply->awarded,
                supply->pending,
                supply->available,
                supply->held,
                supply->redeemed,
                supply->expired,
                supply->revoked
            );
        }
        for (const auto& [sponsor, points] : find_unbacked(view, programme.slug)) {
            facts[fmt::format("unbacked {} {}", programme.slug, sponsor)] = std::to_string(points);
        }
    }
    for (const ledger::Position& each : find_positions(view)) {
        facts[fmt::format(
            "position {} {}-{:02} {} owes {}",
            each.programme,
            each.month / 12,
            each.month % 12 + 1,
            each.debtor,
            each.creditor
        )] = fmt::format("{} points {} micro", each.points, each.value);
    }
}

void add_offers(const ledger::View& view, Facts& facts) {
    const auto any = [](const std::string&, const ledger::Offer&) { return true; };
    for (const auto& [name, offer] : find_offers(view, "", all, any)) {
        facts["offer " + name] = fmt::format(
            "revision {} price {} closes {} {} supplied {} reserved {} returned {} remaining {}",
            offer.revision,
            offer.terms.price,
            time_text(offer.terms.closes_at),
            offer.closed ? "closed" : "open",
            offer.supplied,
            offer.reserved,
            offer.returned,
            offer.remaining
        );
    }
}

}  // namespace

Facts balances(const ledger::View& view, const Books& named) {
    Facts facts = money_facts(view, named);
    facts["leaves"] = std::to_string(view.head().size);
    for (const auto& [name, account] : named.accounts) {
        add_account(view, name, facts);
    }
    for (const auto& [name, member] : named.members) {
        add_account(view, name, facts);
    }
    for (const auto& [name, supply] : find_classes(view)) {
        facts["class " + name] = fmt::format(
            "issued {} held {} reserved {} retired {} reversed {}",
            supply.issued,
            supply.held,
            supply.reserved,
            supply.retired,
            supply.reversed
        );
    }
    for (const auto& debt : find_obligations(view)) {
        if (debt.obligation.owed > 0) {
            const bool is_shown = named.shown_debt(debt.member, debt.scheme) > 0;
            facts[fmt::format("owed {} {}", debt.member, debt.scheme)] = fmt::format(
                "{} since {}", debt.obligation.owed, time_text(is_shown ? debt.obligation.since : 0)
            );
        }
    }
    add_points(view, facts);
    add_offers(view, facts);
    for (const ledger::Observation& each : find_observations(view)) {
        facts["observed"] = fmt::format(
            "{} of {} at {}", each.block.number, each.block.chain, time_text(each.time)
        );
    }
    return facts;
}

Facts batch_facts(const ledger::Reader& store, const Books& named, const std::string& name) {
    Facts facts;
    const CommandId id = id_named(name);
    const auto batch = find_batch(store, id);
    if (!batch) {
        return facts;
    }
    facts["batch " + name] =
        fmt::format("{} live {} grams {}", name_of(batch->state), batch->live, batch->grams);
    const ledger::StoredResults results = find_results(store, id);
    for (const ledger::StoredResult& result : results.records) {
        facts["results " + name] += result_text(
            name_of(static_cast<Outcome>(result.outcome)),
            static_cast<Fate>(result.later),
            result.micrograms
        );
    }
    if (named.batches.at(name).issued_under >= 4) {
        facts["serials " + name] = std::to_string(batch->first);
    }
    if (const auto method = find_attestation_method(store, id)) {
        facts["method " + name] = name_of(*method);
    }
    for (const auto& [account, state] : named.accounts) {
        const auto row = ledger::load<ledger::AllocationRow>(
            store, ledger::schema::allocation(account_text(account), id)
        );
        if (row && !named.may_be_forgotten(named.batches.at(name), account)) {
            facts[fmt::format("share {} {}", name, account)] = fmt::format(
                "micrograms {} grams {} reserved {} held {} points {}",
                row->micrograms,
                row->grams,
                row->reserved,
                row->held,
                row->points
            );
        }
    }
    return facts;
}

Facts redemption_facts(const ledger::Reader& store, const Books& named, const std::string& name) {
    const auto redemption = find_redemption(store, id_named(name));
    if (!redemption) {
        return {};
    }
    std::string text = fmt::format(
        "{} revision {} quantity {} points {} until {} confirmed {} refunded {} micro {} of",
        name_of(redemption->state),
        redemption->revision,
        redemption->quantity,
        redemption->points,
        time_text(redemption->hold_until),
        redemption->confirmed,
        redemption->refunded,
        redemption->micro_per_point
    );
    for (const ledger::LotPart& part : redemption->parts) {
        text += fmt::format(" [{} {} {}]", time_text(part.expires_at), part.sponsor, part.points);
    }
    const RedemptionState& expected = named.redemptions.at(name);
    const bool is_open = named.may_be_forgotten(expected) && !expected.forgotten;
    const std::string buyer = is_open ? "somebody" : redemption->account.text();
    return {{fmt::format("redemption {} {}", name, buyer), text}};
}

}  // namespace tanji::model
