#include "ledger/verify/audit/replay_figures.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/parties/anonymity_set.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/verify/audit/replay_leaf.h"

#include <algorithm>

namespace tanji::ledger {
namespace {

// Takes the first figure, if it has this basis and cell, and a possible amount.
std::optional<Int128> take_figure(
    std::span<const FigureEffect>& rest, std::string_view basis, const FigureCell& cell
) {
    if (rest.empty()) {
        return std::nullopt;
    }
    const FigureEffect& first = rest.front();
    if (first.basis != basis || first.grams > amount_max || first.grams < -amount_max ||
        FigureCell{first.credit_class, first.region.value_or(""), first.month} != cell) {
        return std::nullopt;
    }
    rest = rest.subspan(1);
    return first.grams;
}

}  // namespace

FigureCell cell_of_submission(const BatchHeader& header, int utc_offset_minutes) {
    const std::string credit_class = fmt::format(
        "{}:{}:{}:{:04}",
        header.scheme,
        header.methodology,
        header.version() == 1 ? header.region : city_of(header.region),
        civil_from_day(local_day(header.period_start, utc_offset_minutes)).year
    );
    return cell_of(header, credit_class, utc_offset_minutes);
}

std::optional<CommandId> batch_lowered_by(const Leaf& leaf) {
    const Effects& effects = leaf.effects;
    if (leaf.type == "backlog.book") {
        const auto ids = objects_of(leaf);
        return ids.size() == 1 ? ids.front() : CommandId{};
    }
    if (leaf.type == "activity.revoke" && effects.batch) {
        return effects.batch->id;
    }
    const bool replaces = effects.replaced && effects.replaced->records > 0;
    return replaces ? std::optional(effects.replaced->batch) : std::nullopt;
}

Status FiguresReplay::feed(const Leaf& leaf, std::uint64_t rules) {
    const Effects& effects = leaf.effects;
    venues_ += leaf.type == "account.open" && leaf.leaf_class == LeafClass::open ? 1U : 0U;
    const bool issues = leaf.type == "activity.attest" && effects.batch->state == "issued";
    Batch* issued = issues ? &batches_.at(effects.batch->id) : nullptr;
    const auto lowered_id = batch_lowered_by(leaf);
    Batch* lowered = lowered_id ? &batches_.at(*lowered_id) : nullptr;
    Figures rest = effects.figures;
    const bool has_sums = older_rules::has_exact_sums(rules);
    if (lowered != nullptr) {
        lowered_.insert(lowered->cell.credit_class);
        TRY(has_sums ? Status() : feed_loss(leaf, *lowered, issued, rest));
        lowered->own.reset();
    }
    if (has_sums) {
        if (issued != nullptr) {
            issued->own = effects.batch->issue->grams;
        }
        return leaf_version(leaf) < 3 ? Status() : inconsistent("it does not fit rules {}", rules);
    }
    if (effects.booked || (effects.batch && effects.batch->issue)) {
        return inconsistent("it shows sums that rules {} keep private", rules);
    }
    if (issued != nullptr) {
        const bool is_exact =
            rest.size() < effects.figures.size() && effects.figures.front().basis == "venues";
        TRY(feed_issue(leaf, *issued, !effects.replaced || is_exact, rest));
    }
    if (lowered != nullptr &&
        (issued == nullptr || issued->cell.credit_class != lowered->cell.credit_class)) {
        TRY(feed_class(leaf, lowered->cell.credit_class, false, rest));
    }
    if (issued != nullptr) {
        TRY(feed_class(leaf, issued->cell.credit_class, effects.allocations.has_value(), rest));
    }
    if (!rest.empty()) {
        const FigureEffect& figure = rest.front();
        return inconsistent(
            "none of its batches allows a {} figure of {}", figure.basis, figure.credit_class
        );
    }
    count_ += effects.figures.size();
    return feed_retirement(leaf);
}

Status FiguresReplay::feed_loss(
    const Leaf& leaf, Batch& batch, const Batch* issued, Figures& rest
) {
    // A correction of venues is private if it names a person.
    const auto exact = batch.venues ? take_figure(rest, "venues", batch.cell) : std::nullopt;
    if (exact || (batch.venues && issued == nullptr)) {
        if (!exact || *exact > 0 || -*exact > *batch.venues) {
            return inconsistent(
                "its venues figure must take back 0 to {} grams", to_decimal(*batch.venues)
            );
        }
        *batch.venues += *exact;
        return {};
    }
    if (leaf.type == "activity.revoke" && leaf.effects.batch->state == "revoked" && batch.own) {
        return take_figure(rest, "whole", batch.cell) == -*batch.own
                   ? Status()
                   : inconsistent(
                         "its whole figure must take back {} grams", to_decimal(*batch.own)
                     );
    }
    if (anonymity_threshold(alliance_) > 1 || (issued != nullptr && issued->cell == batch.cell)) {
        waiting_.try_emplace(batch.cell);
        return {};
    }
    return take_figure(rest, "crowd", batch.cell).value_or(1) <= 0
               ? Status()
               : inconsistent("with k = 1, its figure must show what it takes back");
}

Status FiguresReplay::feed_issue(
    const Leaf& leaf, Batch& batch, bool may_be_venues, Figures& rest
) {
    const std::uint64_t accounts = leaf.effects.allocations ? leaf.effects.allocations->count : 0;
    const bool is_correction = leaf.effects.replaced.has_value();
    batch.venues = may_be_venues ? take_figure(rest, "venues", batch.cell) : std::nullopt;
    std::optional<Int128> exact = batch.venues;
    if (batch.venues && accounts > venues_) {
        return inconsistent("its figure is of {} venues, but {} exist", accounts, venues_);
    }
    if (!batch.venues) {
        const auto [waiting, is_alone] = waiting_.try_emplace(batch.cell);
        waiting->second += is_correction ? 0 : accounts;
        const std::uint64_t k =
            std::min<std::uint64_t>(anonymity_threshold(alliance_), fresh_shares_max);
        if (const auto grams = take_figure(rest, "crowd", batch.cell)) {
            if (k > 1 && waiting->second < k) {
                return inconsistent(
                    "at most {} accounts are behind its figure, and {} are needed",
                    waiting->second,
                    k
                );
            }
            exact = is_alone ? grams : std::nullopt;
            waiting_.erase(waiting);
        }
    }
    // Each allocation has a gram at least.
    if (exact && (*exact < accounts || (accounts == 0 && *exact != 0))) {
        return inconsistent("{} accounts cannot get {} grams", accounts, to_decimal(*exact));
    }
    batch.own = is_correction ? std::nullopt : exact;
    return {};
}

// Takes the class's tonnes, and adds the net sum of its figures to its supply. With `has_grams` the
// class has a supply from now on, published or not.
Status FiguresReplay::feed_class(
    const Leaf& leaf, const std::string& name, bool has_grams, Figures& rest
) {
    const FigureCell no_cell = {.credit_class = name, .region = {}, .month = {}};
    const Int128 tonnes = tonnes_[name] += take_figure(rest, "tonnes", no_cell).value_or(0);
    const auto cell = waiting_.lower_bound(no_cell);
    const bool waits = cell != waiting_.end() && cell->first.credit_class == name;
    if (tonnes % grams_per_tonne != 0 || (tonnes != 0 && !waits) ||
        (tonnes < 0 && !lowered_.contains(name))) {
        return inconsistent("{} cannot have {} grams as whole tonnes", name, to_decimal(tonnes));
    }
    Int128 net = 0;
    for (const FigureEffect& figure : leaf.effects.figures) {
        net += figure.credit_class == name ? figure.grams : 0;
    }
    const auto scheme = find_scheme(alliance_, part_of(name, ClassPart::scheme));
    if (!scheme || !scheme->credits || (net == 0 && !has_grams)) {
        return {};
    }
    ClassSupply& supply = classes_[name];
    if (net > amount_max - supply.issued ||
        supply.issued - supply.reversed + net <= -grams_per_tonne) {
        return inconsistent("no supply of {} is within a tonne of its figures", name);
    }
    (net > 0 ? supply.issued : supply.reversed) += static_cast<Amount>(net > 0 ? net : -net);
    supply.held += static_cast<Amount>(net);
    return {};
}

// Unpublished grams can be retired, and they are less than a tonne. A revocation leaves retirements
// valid, so after one there is no bound.
Status FiguresReplay::feed_retirement(const Leaf& leaf) {
    for (const Move& move : leaf.effects.credits) {
        const auto found = classes_.find(move.unit);
        if (!leaf.effects.retirement || move.from != "held" || move.to != "retired" ||
            found == classes_.end() || move.amount > amount_max - found->second.retired) {
            return inconsistent("it cannot show a move of {} to {}", move.unit, move.to);
        }
        ClassSupply& supply = found->second;
        supply.retired += move.amount;
        supply.held -= move.amount;
        const Amount excess = -(supply.held + supply.reserved);
        if (excess >= grams_per_tonne && !lowered_.contains(move.unit)) {
            return inconsistent(
                "{} grams more of {} are retired than published", excess, move.unit
            );
        }
    }
    return {};
}

}  // namespace tanji::ledger
