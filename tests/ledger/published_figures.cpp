#include "tests/ledger/published_figures.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/activities/batch_records.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/permission.h"

#include <utility>

#include <gtest/gtest.h>

namespace tanji::ledger::test {
namespace {

std::string ride_name_of(const Record& record) {
    return fmt::format(
        "{} {}", record.tag.hex(), record.source == Source::event ? 0 : record.start
    );
}

// A reading has a baseline and a consumption.
Amount ride_amount_of(const Record& record) {
    return record.inputs.front() - (record.inputs.size() > 1 ? record.inputs.back() : 0);
}

void expect_no_other_amounts(const Leaf& leaf) {
    const Effects& effects = leaf.effects;
    EXPECT_TRUE(effects.credits.empty() || leaf.type == "credit.retire") << leaf.type;
    EXPECT_TRUE(effects.points.empty() || leaf.type.starts_with("redemption.")) << leaf.type;
    EXPECT_FALSE(effects.counted_ug || effects.booked || (effects.batch && effects.batch->issue));
    EXPECT_EQ(effects.obligation.value_or(ObligationEffect{}).owed % grams_per_tonne, 0);
}

}  // namespace

void PublishedFigures::read(const View& view) {
    for (; next_ < view.head().size; ++next_) {
        const Leaf leaf = *read_leaf(*view.leaf_text(next_));
        const Effects& effects = leaf.effects;
        const bool has_figures = !older_rules::has_exact_sums(view.head().rules);
        if (has_figures) {
            expect_no_other_amounts(leaf);
        }
        if (!effects.batch) {
            continue;
        }
        const CommandId& id = effects.batch->id;
        if (find_batch(view, id)->is_grant) {
            EXPECT_TRUE(effects.figures.empty() && !effects.allocations) << "grants have no grams";
            continue;
        }
        if (leaf.type == "activity.submit") {
            batches_[id].records = *view.records(*find_batch(view, id));
            continue;
        }
        std::vector<std::pair<CommandId, Tenths>> changes;
        if (effects.replaced && effects.replaced->records > 0) {
            const CommandId& old = effects.replaced->batch;
            changes.emplace_back(old, change_of(view, old, false));
        }
        if (effects.batch->state != "rejected") {
            changes.emplace_back(id, change_of(view, id, leaf.type == "activity.attest"));
        }
        if (!has_figures) {
            if (effects.batch->issue) {
                add("issue", effects.batch->issue->grams, changes.back().second);
            }
            continue;
        }
        auto figure = effects.figures.begin();
        for (const auto& [batch, tenths] : changes) {
            if (figure != effects.figures.end() &&
                (figure->basis == "venues" || figure->basis == "whole")) {
                add(figure->basis, figure->grams, tenths);
                ++figure;
                continue;
            }
            Tenths& gap = gaps_[find_batch_figure(view, batch)->cell];
            for (const auto& [ride, each] : tenths) {
                gap[ride] += each;
            }
        }
        for (; figure != effects.figures.end(); ++figure) {
            const FigureCell cell = {
                figure->credit_class, figure->region.value_or(""), figure->month
            };
            add(figure->basis, figure->grams, std::exchange(gaps_[cell], {}));
        }
    }
}

// A record hides nothing if its account got no grams, as after a loss.
PublishedFigures::Tenths PublishedFigures::change_of(
    const View& view, const CommandId& id, bool is_issue
) {
    Batch& batch = batches_.at(id);
    const auto results = find_results(view, id).records;
    batch.tenths.resize(results.size());
    Tenths change;
    for (std::size_t i = 0; i < results.size(); ++i) {
        const Record& record = batch.records[i];
        const std::string ride = ride_name_of(record);
        if (!still_counts(results[i])) {
            change[ride] -= std::exchange(batch.tenths[i], 0);
        } else if (is_issue) {
            const auto [first, is_new] = first_amounts_.try_emplace(ride, ride_amount_of(record));
            if (is_new && names_user(view, Account(record.account))) {
                rides_[ride] = {.account = record.account.hex(), .grams = first->second};
            }
            if (rides_.contains(ride) &&
                find_allocation(view, record.account.hex(), id)->grams > 0) {
                batch.tenths[i] = static_cast<int>(10 * ride_amount_of(record) / first->second);
            }
            change[ride] += batch.tenths[i];
        }
    }
    return change;
}

void PublishedFigures::add(const std::string& basis, Int128 grams, Tenths tenths) {
    ++bases_[basis];
    std::erase_if(tenths, [](const auto& each) { return each.second == 0; });
    if (!tenths.empty()) {
        sums_.push_back({
            .name = fmt::format("leaf {}: {}", next_, basis),
            .grams = static_cast<Amount>(grams),
            .tenths = std::move(tenths),
        });
    }
}

}  // namespace tanji::ledger::test
