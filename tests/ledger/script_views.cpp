// Reads leaves and the state as pairs of words.
#include "ledger/base/rules.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/points/clearing.h"
#include "ledger/carbon/points/lot.h"
#include "ledger/carbon/points/offer.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/carbon/points/redemption.h"
#include "ledger/carbon/points/sponsor_book.h"
#include "ledger/history/horizon.h"
#include "ledger/log/batch.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/schema.h"
#include "tests/ledger/script.h"
#include "tests/ledger/script_text.h"

#include <algorithm>
#include <array>

#include <fmt/ranges.h>
#include <gtest/gtest.h>

namespace tanji::ledger::test {
namespace {

using Facts = std::map<std::string, std::string>;

void add_counts(Facts& facts, const CountsEffect& counts) {
    facts["counted"] = std::to_string(counts.counted);
    facts["cut"] = std::to_string(counts.cut);
    facts["capped"] = std::to_string(counts.capped);
    facts["zero"] = std::to_string(counts.zero);
    facts["ineligible"] = std::to_string(counts.ineligible);
    facts["conflict"] = std::to_string(counts.conflict);
}

void add_issue(Facts& facts, const IssueEffect& issue) {
    facts["grams"] = std::to_string(issue.grams);
    facts["reserved"] = std::to_string(issue.reserved);
    facts["points"] = std::to_string(issue.points);
    facts["serials"] = fmt::format("{}-{}", issue.first, issue.last);
}

// From rules 4 on, most leaves hide their moves and what they issued. The stories still name these
// amounts, so they are taken from the private postings and the batch.
Effects with_private_amounts(const View& view, LeafIndex index, const Leaf& leaf) {
    Effects effects = leaf.effects;
    if (older_rules::has_exact_sums(view.head().rules)) {
        return effects;
    }
    std::map<std::array<std::string, 3>, Amount> totals;
    for (const std::string& text : view.lines(index)) {
        const auto line = visible_line(text);
        if (line && line->from != line->to) {
            totals[{line->unit, line->from, line->to}] += line->amount;
        }
    }
    effects.credits.clear();
    effects.points.clear();
    for (const auto& [key, amount] : totals) {
        (is_class_unit(key[0]) ? effects.credits : effects.points)
            .push_back({.unit = key[0], .from = key[1], .to = key[2], .amount = amount});
    }
    EXPECT_TRUE(
        leaf.effects.points ==
        (leaf.type.starts_with("redemption.") ? effects.points : std::vector<Move>())
    ) << leaf.type;
    EXPECT_TRUE(
        leaf.effects.credits ==
        (leaf.type == "credit.retire" ? effects.credits : std::vector<Move>())
    ) << leaf.type;
    if (leaf.type == "activity.attest" && effects.batch && effects.batch->state == "issued") {
        EXPECT_FALSE(effects.batch->issue);
        const BatchRow row = *find_batch(view, effects.batch->id);
        effects.batch->issue = IssueEffect{
            .grams = row.grams,
            .reserved = row.reserved,
            .points = row.points,
            .first = row.first,
            .last = row.last,
        };
    }
    return effects;
}

// BASIS:GRAMS of each figure, joined by `+`.
std::string figures_text(const Effects& effects) {
    std::vector<std::string> figures;
    for (const FigureEffect& figure : effects.figures) {
        figures.push_back(figure.basis + ":" + to_decimal(figure.grams));
    }
    return figures.empty() ? "none" : fmt::format("{}", fmt::join(figures, "+"));
}

// Adds the points by the bucket they went to, and what members owe each other for them. From rules
// 2 on, `hidden` has the debts.
void add_points(Facts& facts, const Effects& effects, const std::vector<std::string>& hidden) {
    std::map<std::string, Amount> sums = {
        {"pending", 0},
        {"available", 0},
        {"held", 0},
        {"redeemed", 0},
        {"expired", 0},
        {"revoked", 0},
    };
    for (const Move& move : effects.points) {
        sums[move.to] += move.amount;
    }
    for (const auto& [bucket, amount] : sums) {
        facts[bucket] = std::to_string(amount);
    }
    std::set<std::string> debts;
    for (const ClearingEffect& each : effects.clearing) {
        debts.insert(fmt::format("{}>{}:{}:{}", each.debtor, each.creditor, each.points, each.value)
        );
    }
    for (const std::string& text : hidden) {
        const auto debt = read_debt(text);
        debts.insert(
            fmt::format("{}>{}:{}:{}", debt->debtor, debt->creditor, debt->points, debt->value)
        );
    }
    const std::string owes = fmt::format("{}", fmt::join(debts, "+"));
    facts["owes"] = owes.empty() ? "none" : owes;
}

// From rules 3 on, the leaf does not say how many micrograms count, but the ledger knows it.
void add_submission(Facts& facts, const Leaf& leaf, const View& view) {
    const auto header = header_in(leaf);
    facts["from"] = local_text(header->period_start * 1'000);
    facts["until"] = local_text(header->period_end * 1'000);
    if (const auto row = find_batch(view, leaf.id)) {
        facts["ug"] = to_decimal(row->counted_ug);
    }
    if (leaf.effects.accounts) {
        facts["accounts"] = std::to_string(*leaf.effects.accounts);
    }
}

void add_objects(Facts& facts, const Effects& effects) {
    if (effects.batch) {
        facts["state"] = effects.batch->state;
    }
    if (effects.redemption) {
        facts["state"] = effects.redemption->state;
        facts["until"] =
            effects.redemption->until ? local_text(*effects.redemption->until) : "none";
    }
    if (effects.programme) {
        facts["version"] = std::to_string(effects.programme->version);
    }
    if (effects.offer) {
        facts["state"] = effects.offer->state;
        facts["revision"] = std::to_string(effects.offer->revision);
    }
    if (effects.proposal) {
        facts["proposal"] = effects.proposal->state;
        facts["refused"] = effects.proposal->code.value_or("none");
    }
    if (effects.inventory) {
        facts["state"] = effects.inventory->state;
        facts["emitted"] = to_decimal(effects.inventory->emitted);
        facts["green"] = to_decimal(effects.inventory->green);
        facts["retired"] = to_decimal(effects.inventory->retired);
    }
    if (effects.retirement) {
        facts["serials"] =
            fmt::format("{}-{}", effects.retirement->first, effects.retirement->last);
    }
}

struct StoredDeficit {
    Int128 micrograms = 0;

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(micrograms);
    }
};

std::string month_text(Month month) {
    return fmt::format("{}-{:02}", month / 12, month % 12 + 1);
}

// Writes a system leaf as `KIND WHAT`.
std::string sweep_text(const Leaf& leaf, const std::map<std::string, std::string>& names) {
    std::vector<std::string> parts;
    std::string objects;
    for (const JsonValue& each : *leaf.public_part.find("objects")->array()) {
        const auto name = names.find(*each.string());
        objects += " " + (name == names.end() ? *each.string() : name->second);
    }
    if (objects.size() > 200) {
        objects = fmt::format(" {} of them", leaf.public_part.find("objects")->array()->size());
    }
    std::string text = leaf.type + objects;
    for (const Move& move : leaf.effects.points) {
        text += fmt::format(", {} {} {}>{}", move.amount, move.unit, move.from, move.to);
    }
    return leaf.effects.figures.empty() ? text : text + ", " + figures_text(leaf.effects);
}

}  // namespace

RowResult Script::result_of(const Done& done) const {
    RowResult result;
    if (!done.outcome) {
        result.code = name_of(done.outcome.error().code);
        return result;
    }
    const CommandOutcome& outcome = *done.outcome;
    result.code = outcome.applied() ? "ok" : std::string(name_of(outcome.error->code));
    result.replayed = outcome.replayed;
    result.leaf = outcome.leaf;
    auto& facts = result.facts;
    const Leaf& leaf = *done.leaf;
    facts["leaf"] = name_of(leaf.leaf_class);
    if (leaf.reason) {
        facts["reason"] = *leaf.reason;
    }
    if (leaf.index) {
        facts["index"] = std::to_string(*leaf.index);
    }
    const Effects effects =
        outcome.replayed ? leaf.effects : with_private_amounts(*world_.view(), outcome.leaf, leaf);
    if (effects.replaced) {
        facts["replaced"] = std::to_string(effects.replaced->records);
    }
    facts["figures"] = figures_text(effects);
    if (effects.counts) {
        add_counts(facts, *effects.counts);
    }
    if (leaf.type == "activity.submit") {
        add_submission(facts, leaf, *world_.view());
    }
    add_points(facts, effects, world_.view()->debts(outcome.leaf));
    add_objects(facts, effects);
    if (effects.batch && effects.batch->issue) {
        add_issue(facts, *effects.batch->issue);
    }
    Amount reversed = 0;
    for (const Move& move : effects.credits) {
        reversed += move.to == "reversed" ? move.amount : 0;
    }
    facts["reversed"] = std::to_string(reversed);
    facts["batches"] = std::to_string(effects.booked ? effects.booked->batches : 0);
    facts["owed"] = effects.obligation ? std::to_string(effects.obligation->owed) : "none";
    facts["shown"] = facts["owed"];
    return result;
}

// Compares all system leaves of the last block, in order. `nothing` means that there are none.
void Script::check_sweep(std::string_view expected) const {
    std::map<std::string, std::string> names;
    for (const auto& [name, command] : sent_) {
        names[id_named(name).hex()] = name;
    }
    const auto view = world_.view();
    const auto block = view->block(view->head().block);
    ASSERT_TRUE(block);
    std::string seen;
    for (LeafIndex index = block->first; index < block->first + block->count; ++index) {
        auto leaf = read_leaf(*view->leaf_text(index));
        if (leaf && leaf->leaf_class == LeafClass::system) {
            leaf->effects = with_private_amounts(*view, index, *leaf);
            seen += (seen.empty() ? "" : "; ") + sweep_text(*leaf, names);
        }
    }
    std::string wanted;
    for (const std::string& word : words_of(expected)) {
        wanted += (wanted.empty() ? "" : " ") + word;
    }
    EXPECT_EQ(seen.empty() ? "nothing" : seen, wanted);
}

Facts Script::view_of_class(const std::string& credit_class) const {
    Facts seen;
    ClassSupply supply = find_class(*world_.view(), credit_class).value_or(ClassSupply{});
    for (int i = 0; i <= static_cast<int>(CreditBucket::reversed); ++i) {
        const auto bucket = static_cast<CreditBucket>(i);
        seen[std::string(name_of(bucket))] = std::to_string(supply[bucket]);
    }
    const auto view = world_.view();
    const auto figures = find_class_figures(*view, credit_class).value_or(ClassFigures{});
    seen["published"] = std::to_string(figures.grams());
    seen["serial"] = std::to_string(figures.issued);
    seen["unpublished"] = std::to_string(find_unpublished(*view, credit_class));
    std::vector<std::string> cells;
    for (const auto& [cell, grams] : find_cell_figures(*view, credit_class)) {
        cells.push_back(fmt::format("{}/{}:{}", cell.region, cell.month, grams));
    }
    seen["cells"] = cells.empty() ? "none" : fmt::format("{}", fmt::join(cells, "+"));
    return seen;
}

Facts Script::view_of_account(const std::string& subject) {
    Facts seen;
    const Account holder = account(subject);
    seen["held"] = std::to_string(held(subject));
    for (const TestMethod& method : test_methods()) {
        seen[std::string(method.word)] = std::to_string(held(subject, method.word));
        const auto stored = world_.store().get(schema::deficit(holder.text(), method.slug));
        seen[fmt::format("{}_deficit", method.word)] =
            stored ? to_decimal(decoded<StoredDeficit>(*stored).micrograms) : "0";
    }
    seen["owed"] = std::to_string(find_obligation(world_.store(), holder.text(), "sz-ph").owed);
    const auto view = world_.view();
    seen["lines"] = std::to_string(view->history(holder.text(), std::nullopt, 1'000).size());
    seen["allocations"] = std::to_string(find_allocations(*view, holder.text()).size());
    Amount pruned = 0;
    for (const LifetimeTotal& total : lifetime_of(*view, holder.text()).totals) {
        pruned += total.grams;
    }
    seen["pruned"] = std::to_string(pruned);
    seen["holds"] = std::to_string(find_holds(*view, holder.text(), 1'000).size());
    return seen;
}

// `lots` has the lots in the order of spending: EXPIRES/SPONSOR/AVAILABLE, followed by +PENDING if
// points are pending.
Facts Script::view_of_purse(const std::string& subject, const std::string& programme) const {
    Facts seen;
    const auto view = world_.view();
    const std::string holder = account(subject).text();
    Purse purse;
    for (const auto& [slug, each] : find_purses(*view, holder)) {
        purse = slug == programme ? each : purse;
    }
    seen["pending"] = std::to_string(purse.pending);
    seen["available"] = std::to_string(purse.available);
    seen["held"] = std::to_string(purse.held);
    seen["shortfall"] = std::to_string(purse.shortfall);
    seen["lapsed"] = std::to_string(purse.lapsed);
    std::string lots;
    Amount usable = 0;
    for (const auto& [id, lot] : find_lots(*view, holder)) {
        if (id.programme != programme) {
            continue;
        }
        lots += fmt::format(
            "{}{}/{}/{}",
            lots.empty() ? "" : ",",
            local_text(id.expires_at),
            id.sponsor,
            lot.available
        );
        if (lot.pending_points() > 0) {
            lots += fmt::format("+{}", lot.pending_points());
        }
        usable += world_.now < id.expires_at ? lot.available : 0;
    }
    seen["lots"] = lots.empty() ? "none" : lots;
    seen["usable"] = std::to_string(usable);
    return seen;
}

Facts Script::view_of_programme(const std::string& slug) const {
    Facts seen;
    const auto view = world_.view();
    PointsSupply supply = find_points(*view, slug).value_or(PointsSupply{});
    for (int i = 0; i <= static_cast<int>(PointsBucket::revoked); ++i) {
        const auto bucket = static_cast<PointsBucket>(i);
        seen[std::string(name_of(bucket))] = std::to_string(supply[bucket]);
    }
    seen["version"] = std::to_string(find_programme(*view, slug)->version);
    seen["shortfall"] = std::to_string(supply.shortfall);
    for (const auto& [sponsor, month, row] : find_sponsor_months(*view, slug)) {
        seen[sponsor + "/" + month_text(month)] = fmt::format(
            "{}:{}:{}:{}:{}", row.awarded, row.granted, row.expired, row.revoked, row.taken
        );
    }
    Amount unbacked = 0;
    for (const auto& [sponsor, points] : find_unbacked(*view, slug)) {
        seen[fmt::format("unbacked/{}", sponsor)] = std::to_string(points);
        unbacked += points;
    }
    seen["unbacked"] = std::to_string(unbacked);
    for (const auto& [month, row] : find_programme_activity(*view, slug)) {
        seen[month_text(month)] =
            fmt::format("{}:{}:{}:{}", row.awarded, row.expired, row.revoked, row.earners);
    }
    return seen;
}

Facts Script::view_of_offer(const Offer& offer) const {
    return {
        {"state", offer.closed ? "closed" : "open"},
        {"revision", std::to_string(offer.revision)},
        {"price", std::to_string(offer.terms.price)},
        {"stock", offer.limited ? std::to_string(offer.remaining) : "none"},
        {"supplied", std::to_string(offer.supplied)},
        {"reserved", std::to_string(offer.reserved)},
        {"returned", std::to_string(offer.returned)},
    };
}

Facts Script::view_of_redemption(const CommandId& id, const Redemption& redemption) const {
    const auto view = world_.view();
    bool vouched = false;
    if (redemption.voucher) {
        vouched = find_voucher(*view, *redemption.voucher) == id;
        EXPECT_TRUE(vouched) << "the voucher's commitment leads elsewhere";
    }
    std::string steps;
    for (const auto& [leaf, step] : find_steps(*view, id)) {
        const auto dot = step.type.find('.');
        steps += (steps.empty() ? "" : ",") + step.type.substr(dot + 1);
    }
    return {
        {"state", std::string(name_of(redemption.state))},
        {"offer", redemption.offer},
        {"revision", std::to_string(redemption.revision)},
        {"quantity", std::to_string(redemption.quantity)},
        {"points", std::to_string(redemption.points)},
        {"confirmed", std::to_string(redemption.confirmed)},
        {"refunded", std::to_string(redemption.refunded)},
        {"until", local_text(redemption.hold_until)},
        {"voucher", vouched ? "valid" : "none"},
        {"steps", steps},
    };
}

// PROGRAMME/MONTH/DEBTOR>CREDITOR is one position. PROGRAMME/DEBTOR>CREDITOR is the debt over all
// months, less that in the opposite direction. Both are POINTS:VALUE.
Facts Script::view_of_clearing() const {
    Facts seen;
    std::map<std::string, std::pair<Amount, Amount>> net;
    const auto positions = find_positions(*world_.view());
    for (const Position& each : positions) {
        const std::string pair = fmt::format("{}>{}", each.debtor, each.creditor);
        const std::string back = fmt::format("{}>{}", each.creditor, each.debtor);
        seen[fmt::format("{}/{}/{}", each.programme, month_text(each.month), pair)] =
            fmt::format("{}:{}", each.points, each.value);
        auto& [points, value] = net[fmt::format("{}/{}", each.programme, pair)];
        points += each.points;
        value += each.value;
        auto& [points_back, value_back] = net[fmt::format("{}/{}", each.programme, back)];
        points_back -= each.points;
        value_back -= each.value;
    }
    for (const auto& [pair, sums] : net) {
        seen[pair] = fmt::format("{}:{}", sums.first, sums.second);
    }
    seen["positions"] = std::to_string(positions.size());
    return seen;
}

Facts Script::view_of(const std::string& subject) {
    const auto view = world_.view();
    if (subject == "ledger") {
        return {{"leaves", std::to_string(view->head().size)}};
    }
    if (subject == "clearing") {
        return view_of_clearing();
    }
    if (subject == "alliance") {
        return view_of_alliance();
    }
    const std::size_t slash = subject.find('/');
    const std::string name = subject.substr(std::min(slash, subject.size() - 1) + 1);
    if (subject.starts_with("member/")) {
        return view_of_member(name);
    }
    if (subject.starts_with("event-keys/")) {
        return view_of_event_keys(name);
    }
    if (subject.starts_with("proposal/")) {
        return view_of_proposal(name);
    }
    if (subject.starts_with("sales/")) {
        return view_of_sales(name);
    }
    if (subject.starts_with("month/")) {
        return view_of_month(subject.substr(slash + 1));
    }
    if (subject.starts_with("keys/")) {
        return view_of_keys(name);
    }
    if (const std::string found = class_named(subject); found.find(':') != std::string::npos) {
        return view_of_class(found);
    }
    if (const auto batch = find_batch(*view, id_named(subject))) {
        return {
            {"state", std::string(name_of(batch->state))},
            {"live", std::to_string(batch->live)},
            {"grams", std::to_string(batch->grams)},
            {"serials", fmt::format("{}-{}", batch->first, batch->last)},
        };
    }
    if (const auto redemption = find_redemption(*view, id_named(subject))) {
        return view_of_redemption(id_named(subject), *redemption);
    }
    if (const auto offer = find_offer(*view, subject)) {
        return view_of_offer(*offer);
    }
    return find_programme(*view, subject) ? view_of_programme(subject) : view_of_account(subject);
}

// SUBJECT key value … or ACCOUNT PROGRAMME key value …
void Script::check_view(const Words& words) {
    const bool purse = words.size() % 2 == 0;
    auto seen = purse ? view_of_purse(words.at(0), words.at(1)) : view_of(words.at(0));
    if (purse) {
        ASSERT_TRUE(find_programme(*world_.view(), words[1])) << "no programme " << words[1];
    }
    for (std::size_t i = purse ? 2 : 1; i + 1 < words.size(); i += 2) {
        ASSERT_TRUE(seen.contains(words[i])) << words[0] << " has no " << words[i];
        EXPECT_EQ(seen[words[i]], words[i + 1]) << words[0] << " " << words[i];
    }
}

}  // namespace tanji::ledger::test
