// What rules 4 publish and what they hold back: in the model and in the ledger.
#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/log/leaf.h"
#include "tests/model/facts.h"
#include "tests/model/orders.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace tanji::model {
namespace {

ledger::FigureCell in_ledger(const CellName& cell) {
    return {
        .credit_class = cell.credit_class, .region = cell.region, .month = month_text(cell.month)
    };
}

std::string cell_text(const ledger::FigureCell& cell) {
    return fmt::format("{} {} {}", cell.credit_class, cell.region, cell.month);
}

void add_class(Facts& facts, const std::string& name, Amount issued, Amount revoked) {
    if (issued != 0 || revoked != 0) {
        facts["published " + name] = fmt::format("issued {} revoked {}", issued, revoked);
    }
}

void add_cell(Facts& facts, const ledger::FigureCell& cell, Amount grams) {
    if (grams != 0) {
        facts["cell " + cell_text(cell)] = std::to_string(grams);
    }
}

// `fresh` has the ids of the accounts.
void add_gap(Facts& facts, const CellName& cell, const CellState& state) {
    facts["gap " + cell_text(in_ledger(cell))] =
        fmt::format("{} removed {} fresh {}", state.gap, state.removed, state.fresh);
}

void add_month(
    Facts& facts, const std::string& programme, int month, const ProgrammeMonthState& row
) {
    facts[fmt::format("activity {} {}", programme, month_text(month))] = fmt::format(
        "awarded {} expired {} revoked {} earners {}",
        row.points.awarded,
        row.points.expired,
        row.points.revoked,
        row.earners
    );
}

void add_leaf(Facts& facts, std::uint64_t leaf, const std::set<std::string>& said) {
    if (!said.empty()) {
        facts[fmt::format("leaf {}", leaf)] = fmt::format("{}", fmt::join(said, "; "));
    }
}

// The model expects no amount besides figures, whole tonnes, retirements and redemptions.
std::set<std::string> said_by(const ledger::Leaf& leaf) {
    const ledger::Effects& effects = leaf.effects;
    std::set<std::string> said;
    for (const ledger::FigureEffect& figure : effects.figures) {
        const std::string where = figure.region ? *figure.region + " " + figure.month : "";
        said.insert(fmt::format(
            "figure {} {} {} {} {}",
            said.size(),
            figure.credit_class,
            where,
            figure.grams,
            figure.basis
        ));
    }
    if (const auto& debt = effects.obligation) {
        said.insert(fmt::format("{} owes {} in {}", debt->member, debt->owed, debt->scheme));
    }
    if (const auto& replaced = effects.replaced) {
        said.insert(fmt::format("replaced {}, {}", replaced->records, replaced->state));
    }
    const auto is_retired = [](const ledger::Move& move) { return move.to == "retired"; };
    if (!std::ranges::all_of(effects.credits, is_retired) ||
        (!effects.points.empty() && !leaf.type.starts_with("redemption.")) ||
        (effects.batch && effects.batch->issue) || effects.booked || effects.counted_ug) {
        said.insert("a private amount of " + leaf.type);
    }
    return said;
}

}  // namespace

Facts figure_facts(const Books& books, bool all) {
    Facts facts;
    for (const auto& [leaf, said] : books.said) {
        add_leaf(facts, leaf, said);
    }
    for (const auto& [name, cell] : books.cells) {
        CellState named = cell;
        named.fresh.clear();
        for (const auto& [account, grams] : cell.fresh) {
            named.fresh[account_text(account)] = grams;
        }
        add_gap(facts, name, named);
    }
    for (const auto& [key, row] : books.programme_months) {
        add_month(facts, key.first, key.second, row);
    }
    if (!all) {
        return facts;
    }
    std::map<CellName, Amount> sums;
    for (const auto& [name, supply] : books.classes) {
        sums[{.credit_class = name, .region = ""}] = 0;
    }
    for (const PublishedFigure& figure : books.published) {
        sums[figure.cell] += figure.basis == "tonnes" ? 0 : figure.grams;
    }
    for (const auto& [cell, grams] : sums) {
        const auto [issued, revoked] = books.published_of(cell.credit_class);
        add_class(facts, cell.credit_class, issued, revoked);
        add_cell(facts, in_ledger(cell), grams);
    }
    return facts;
}

Facts figure_facts(const ledger::View& view, const Books& named, bool all) {
    Facts facts;
    for (std::uint64_t leaf = named.first_leaf; leaf < view.head().size; ++leaf) {
        add_leaf(facts, leaf, said_by(ledger::read_leaf(view.leaf_text(leaf).value()).value()));
    }
    for (const auto& [name, cell] : named.cells) {
        const ledger::CellGap gap = find_gap(view, in_ledger(name));
        CellState found = {.gap = gap.grams, .removed = static_cast<Amount>(gap.removed)};
        for (const ledger::FreshShare& share : gap.fresh) {
            found.fresh[share.account.hex()] = share.grams;
        }
        add_gap(facts, name, found);
    }
    for (const auto& [programme, versions] : named.programmes) {
        for (const auto& [month, row] : find_programme_activity(view, programme)) {
            const Totals points = {
                .awarded = row.awarded, .expired = row.expired, .revoked = row.revoked
            };
            add_month(
                facts,
                programme,
                static_cast<int>(month),
                {.points = points, .earners = row.earners}
            );
        }
    }
    if (!all) {
        return facts;
    }
    for (const auto& [name, figures] : find_class_figures(view)) {
        add_class(facts, name, figures.issued, figures.revoked);
    }
    for (const auto& [cell, grams] : find_cell_figures(view)) {
        add_cell(facts, cell, grams);
    }
    return facts;
}

}  // namespace tanji::model
