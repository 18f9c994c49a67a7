#include "api/routes/revocations.h"

#include "api/views/log_json.h"
#include "api/views/result_json.h"
#include "ledger/base/rules.h"
#include "ledger/carbon/activities/batch_row.h"
#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/parties/anonymity_set.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/history/horizon.h"
#include "ledger/log/entry.h"
#include "ledger/older_rules/grams_at_upgrade.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cassert>
#include <iterator>
#include <span>

namespace tanji::api {
namespace {

constexpr std::size_t lines_per_read = 100;

// What the provider still owed after its last payment between two leaves. Nothing if it paid
// nothing.
std::optional<Amount> owed_after_payment(
    const ledger::View& view,
    const std::pair<std::string, std::string>& debtor,
    LeafIndex after,
    LeafIndex before
) {
    std::optional<std::pair<LeafIndex, std::uint32_t>> place = {{before, 0}};
    for (;;) {
        const auto lines = view.history(debtor.first, place, lines_per_read);
        for (const auto& line : lines) {
            if (line.leaf <= after) {
                return std::nullopt;
            }
            const auto leaf = leaf_at(view, line.leaf);
            const bool is_payment = leaf && leaf->type == "credit.cancel" &&
                                    leaf->effects.obligation &&
                                    leaf->effects.obligation->scheme == debtor.second;
            if (is_payment) {
                return leaf->effects.obligation->owed;
            }
        }
        if (lines.size() < lines_per_read) {
            return std::nullopt;
        }
        place = {{lines.back().leaf, lines.back().line}};
    }
}

// Whether the leaf publishes corrections of the batch that it names, and of no other.
bool books_it_alone(const ledger::Leaf& leaf) {
    return leaf.effects.booked && leaf.effects.booked->batches == 1;
}

// What was left of the batch while corrections were public at once. `left` adds that up for a batch
// that has not changed since.
template <typename Left>
Int128 public_remainder(
    const ledger::View& view, const CommandId& id, const ledger::BatchRow& batch, Left left
) {
    if (older_rules::lacks_k_anonymity(view.head().rules)) {
        return left();
    }
    if (!older_rules::predates_upgrade(view, batch)) {
        return batch.grams;
    }
    const auto grams_at_upgrade = older_rules::find_grams_at_upgrade(view, id);
    if (grams_at_upgrade) {
        return *grams_at_upgrade;
    }
    const auto figure = find_batch_figure(view, id);
    return left() + (figure ? figure->revoked : 0);
}

// The points that accounts still have of a batch of grants. Erased accounts are missing.
Int128 granted_to_named_accounts(const ledger::View& view, const CommandId& id) {
    Int128 points = 0;
    for (const std::string& account : entries_at(view, ledger::schema::unlisted_accounts(id))) {
        const auto now = account.empty() ? std::nullopt : find_allocation(view, account, id);
        points += now ? now->points : 0;
    }
    return points;
}

// The revoked records include those of closing accounts, which got nothing, and `left` lacks erased
// accounts. Each gives an upper bound, and one is exact unless the batch has both.
std::optional<Int128> grants_revoked(
    const ledger::View& view,
    const CommandId& id,
    const ledger::BatchRow& batch,
    const Remainder& left
) {
    if (batch.live == 0 || batch.leaves.size() <= first_revocation) {
        return batch.live == 0 ? batch.points : 0;
    }
    if (find_pruned_batch(view, id)) {
        return std::nullopt;
    }
    using Later = ledger::StoredResult::Later;
    Int128 revoked = 0;
    const ledger::StoredResults results = find_results(view, id);
    for (const ledger::StoredResult& result : results.records) {
        const bool is_revoked = result.later == Later::revoked || result.later == Later::freed;
        revoked += is_revoked ? result.micrograms : 0;
    }
    return std::min(revoked, batch.points - left.points);
}

}  // namespace

std::vector<std::string> allocations_of(const ledger::View& view, const ledger::BatchRow& batch) {
    return batch.issued_at != 0 ? view.allocations(batch.leaves.at(first_revocation - 1))
                                : std::vector<std::string>();
}

GramsAndPoints published_clawback(const ledger::View& view, const ledger::BatchRow& batch) {
    GramsAndPoints taken;
    for (std::size_t i = first_revocation; i < batch.leaves.size(); ++i) {
        const auto leaf = leaf_at(view, batch.leaves[i]);
        if (!leaf) {
            continue;
        }
        if (!leaf->effects.booked) {
            taken.grams += moved(leaf->effects.credits, "", "reversed");
            taken.points += moved(leaf->effects.points, "", "revoked");
        } else if (books_it_alone(*leaf)) {
            taken.grams += leaf->effects.booked->grams;
            taken.points += moved(leaf->effects.points, "", "revoked");
        }
    }
    return taken;
}

// Allocations are lowered with each revocation.
Remainder remainder_of(
    const ledger::View& view, const CommandId& id, const ledger::BatchRow& batch
) {
    if (batch.leaves.size() <= first_revocation) {
        return {.grams = batch.grams, .points = batch.points};
    }
    if (batch.is_grant) {
        return {.points = granted_to_named_accounts(view, id)};
    }
    const auto pruned = find_pruned_batch(view, id).value_or(ledger::PrunedBatch{});
    Remainder left{.unnamed = {.grams = pruned.grams, .points = pruned.points}};
    for (const std::string& text : allocations_of(view, batch)) {
        if (ledger::is_erased(text)) {
            const ledger::GivenToErased given = ledger::given_to_erased(text);
            left.unnamed.grams += given.grams;
            left.unnamed.points += given.points;
            continue;
        }
        const auto given = ledger::read_allocation(text);
        assert(given.has_value());
        const auto now = find_allocation(view, given->account.text(), id);
        left.grams += now ? now->grams : 0;
        left.points += now ? now->points : 0;
    }
    left.grams += left.unnamed.grams;
    left.points += left.unnamed.points;
    return left;
}

std::optional<Int128> points_revoked(
    const ledger::View& view,
    const CommandId& id,
    const ledger::BatchRow& batch,
    const Remainder& left,
    Int128 grams
) {
    if (batch.is_grant) {
        return grants_revoked(view, id, batch, left);
    }
    const Int128 of_named = batch.points - left.points;
    const Int128 missing = left.grams - grams;
    const auto terms = missing > 0 && batch.programme_version != 0
                           ? find_programme(view, batch.programme, batch.programme_version)
                           : std::nullopt;
    if (!terms || !terms->take_back) {
        return of_named;
    }
    const auto kept = static_cast<Amount>(std::max<Int128>(left.unnamed.grams - missing, 0));
    return of_named + std::max<Int128>(left.unnamed.points - points_for(*terms, kept), 0);
}

Remainder BatchRemainderCache::of(
    const ledger::View& view, const CommandId& id, const ledger::BatchRow& batch
) {
    if (batch.leaves.size() <= first_revocation) {
        return remainder_of(view, id, batch);
    }
    {
        const std::lock_guard lock(mutex_);
        const auto known = known_.find(id);
        if (known != known_.end() && known->second.leaves == batch.leaves.size()) {
            return known->second.left;
        }
    }
    const Remainder left = remainder_of(view, id, batch);
    const std::lock_guard lock(mutex_);
    known_.insert_or_assign(id, Known{.leaves = batch.leaves.size(), .left = left});
    return left;
}

Int128 BatchRemainderCache::public_grams(
    const ledger::View& view, const CommandId& id, const ledger::BatchRow& batch
) {
    if (batch.live == 0) {
        return 0;
    }
    Int128 grams = public_remainder(view, id, batch, [&] { return of(view, id, batch).grams; });
    if (older_rules::lacks_k_anonymity(view.head().rules)) {
        return grams;
    }
    for (std::size_t i = first_revocation; i < batch.leaves.size(); ++i) {
        const auto leaf = leaf_at(view, batch.leaves[i]);
        grams -= leaf && books_it_alone(*leaf) ? leaf->effects.booked->grams : 0;
    }
    return grams;
}

bool Revocations::note(
    const ledger::View& view, const CommandId& id, const ledger::BatchRow& batch
) {
    if (batch.is_grant || batch.leaves.size() <= first_revocation) {
        return false;
    }
    Known& known = known_[id];
    if (known.leaves >= batch.leaves.size()) {
        return true;
    }
    known.taken.clear();
    for (std::size_t i = std::max(first_revocation, known.leaves); i < batch.leaves.size(); ++i) {
        const LeafIndex index = batch.leaves[i];
        const auto leaf = leaf_at(view, index);
        if (!leaf) {
            continue;
        }
        Revocation& revocation = known.revocations.emplace_back(index, leaf->time, 0, false);
        revocation.reversed = moved(leaf->effects.credits, "", "reversed");
        if (!older_rules::lacks_k_anonymity(view.head().rules) &&
            leaf->block > ledger::last_block_before_k_anonymity(view)) {
            revocation.booked = leaf->effects.booked ? leaf->effects.booked->grams : 0;
        }
        if (const auto& owed = leaf->effects.obligation) {
            revocation.remaining_debt = true;
            owed_[Debtor(owed->member, owed->scheme)][index] = owed->owed;
        }
    }
    known.leaves = batch.leaves.size();
    return true;
}

// By how much the revocation in this leaf raised what the provider owes.
Int128 Revocations::debt_of(const ledger::View& view, const Debtor& debtor, LeafIndex leaf) const {
    const auto& all = owed_.at(debtor);
    const auto now = all.find(leaf);
    const bool is_first = now == all.begin();
    const LeafIndex last = is_first ? 0 : std::prev(now)->first;
    const Amount owed = is_first ? 0 : std::prev(now)->second;
    return now->second - owed_after_payment(view, debtor, last, leaf).value_or(owed);
}

// The revocations under rules 1 and 2. What could not be clawed back is a debt of the provider.
std::vector<TakenBack> Revocations::public_clawback(
    const ledger::View& view, const CommandId& id, const ledger::BatchRow& batch
) const {
    const auto& all = known_.at(id).revocations;
    const auto is_newer = [](const Revocation& one) { return one.booked.has_value(); };
    const std::span older(all.begin(), std::ranges::find_if(all, is_newer));
    if (older.empty()) {
        return {};
    }
    const auto add_up = [&] { return remainder_of(view, id, batch).grams; };
    const auto debt_from = [&](const Revocation& one) {
        return one.remaining_debt ? debt_of(view, {batch.provider, batch.scheme}, one.leaf) : 0;
    };
    Int128 missing = batch.grams - public_remainder(view, id, batch, add_up);
    const Revocation* last_debt = &older.back();
    for (const Revocation& one : older) {
        missing -= one.reversed;
        last_debt = one.remaining_debt ? &one : last_debt;
    }
    std::vector<TakenBack> taken;
    for (const Revocation& one : older) {
        // The last one has the rest, so that most batches need no other leaf. Schemes without
        // credits claw nothing back, and their leaves do not say more.
        const Int128 debt = &one == last_debt ? missing : debt_from(one);
        missing -= debt;
        taken.push_back({.time = one.time, .grams = one.reversed + debt});
    }
    return taken;
}

const std::vector<TakenBack>& Revocations::of(
    const ledger::View& view, const CommandId& id, const ledger::BatchRow& batch
) {
    Known& known = known_.at(id);
    if (!known.taken.empty() || known.revocations.empty()) {
        return known.taken;
    }
    known.taken = public_clawback(view, id, batch);
    for (const Revocation& one : std::span(known.revocations).subspan(known.taken.size())) {
        known.taken.push_back({.time = one.time, .grams = one.booked.value_or(0)});
    }
    // A scheme without credits books no grams. Once all records are gone, the rest is public.
    // Under rules 4 it has figures instead.
    if (batch.live == 0 && !find_scheme(view, batch.scheme)->credits &&
        !find_batch_figure(view, id)) {
        Int128 rest = batch.grams;
        for (const TakenBack& one : known.taken) {
            rest -= one.grams;
        }
        known.taken.back().grams += rest;
    }
    return known.taken;
}

}  // namespace tanji::api
