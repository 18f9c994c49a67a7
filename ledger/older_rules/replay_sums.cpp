#include "ledger/older_rules/replay_sums.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/anonymity_set.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/verify/audit/replay_leaf.h"

#include <algorithm>

namespace tanji::ledger::older_rules {
namespace {

bool only_grows(CreditBucket bucket) {
    return bucket == CreditBucket::retired || bucket == CreditBucket::cancelled ||
           bucket == CreditBucket::exported || bucket == CreditBucket::reversed;
}

}  // namespace

std::array<std::string, 2> possible_classes(const BatchHeader& header, std::uint64_t rules) {
    const auto with_offset = [&](int offset_minutes) {
        return fmt::format(
            "{}:{}:{}:{:04}",
            header.scheme,
            header.methodology,
            lacks_k_anonymity(rules) ? header.region : city_of(header.region),
            civil_from_day(local_day(header.period_start, offset_minutes)).year
        );
    };
    constexpr int farthest = 14 * 60;
    return {with_offset(-farthest), with_offset(farthest)};
}

Status check_accounts(const Leaf& leaf, const Reader& alliance) {
    const std::uint64_t accounts = *leaf.effects.accounts;
    const std::uint64_t min = anonymity_threshold(alliance);
    if (min > 1 && accounts < min) {
        return inconsistent("it has {} accounts, and {} are needed", accounts, min);
    }
    return {};
}

Result<Amount> points_out(const Leaf& leaf, std::string_view programme, PointsBucket from) {
    for (const Move& move : leaf.effects.points) {
        if (move.unit != programme) {
            return inconsistent("it moves points of {}, not of {}", move.unit, programme);
        }
    }
    return points_from(leaf, from);
}

Status SumsReplay::feed_moves(const Leaf& leaf) {
    if (!are_sorted(leaf.effects.credits)) {
        return inconsistent("its moves are not sorted");
    }
    for (const Move& move : leaf.effects.credits) {
        const auto from = credit_bucket_of(move.from);
        const auto to = credit_bucket_of(move.to);
        if (from == CreditBucket::issued && leaf.type != "activity.attest") {
            return inconsistent(
                "{} grams of {} are issued without an attestation", move.amount, move.unit
            );
        }
        if (!from || !to || only_grows(*from) || to == CreditBucket::issued) {
            return inconsistent("nothing may move from {} to {}", move.from, move.to);
        }
        TRY(take_move(classes_[move.unit], move, *from, *to, "grams"));
    }
    return {};
}

Status SumsReplay::feed_issue(const Leaf& leaf, ReplayedBatch& batch, bool net) {
    const auto& issue = leaf.effects.batch->issue;
    if (!issue) {
        return inconsistent("the grams of the issue are missing");
    }
    // Under `net`, losses of some accounts lower the sum of the batch, so the other accounts can
    // get more grams than that sum.
    if (!net && batch.counted_ug &&
        Int128{issue->grams} * micrograms_per_gram > *batch.counted_ug) {
        return inconsistent("it issues {} grams, more than its records allow", issue->grams);
    }
    TRY_ASSIGN(const auto awarded, points_out(leaf, batch.programme, PointsBucket::awarded));
    if (awarded != issue->points) {
        return inconsistent("it awards {} points, but states {}", awarded, issue->points);
    }
    batch.grams = issue->grams;
    const auto scheme = find_scheme(alliance_, batch.scheme);
    const Amount reserved = moved(leaf, "issued", "reserved");
    const Amount booked = moved(leaf, "issued", "held") + reserved;
    if (!scheme || !scheme->credits) {
        return booked == 0 ? Status()
                           : inconsistent("scheme {} does not issue credits", batch.scheme);
    }
    for (const Move& move : leaf.effects.credits) {
        if (move.from == "issued" && std::ranges::count(batch.classes, move.unit) == 0) {
            return inconsistent(
                "it issues {}, but its batch belongs to {}", move.unit, batch.classes[0]
            );
        }
        if (move.from == "issued") {
            batch.credit_class = move.unit;
        }
    }
    if (booked != issue->grams || reserved != issue->reserved) {
        return inconsistent("it states {} grams, but books {}", issue->grams, booked);
    }
    const std::uint64_t people = leaf.effects.allocations ? leaf.effects.allocations->count : 0;
    if (batch.proves_sample && genesis_.k_anonymity > 1 && people < genesis_.k_anonymity) {
        return inconsistent("only {} people are behind its grams", people);
    }
    if (issue->grams == 0) {
        return {};
    }
    uncorrected_[{batch.provider, batch.credit_class}] += issue->grams;
    const Amount issued = classes_[batch.credit_class].issued;
    if (issue->last != issued || issue->first != issued - issue->grams + 1) {
        return inconsistent(
            "serial numbers {}-{} do not follow {}",
            issue->first,
            issue->last,
            issued - issue->grams
        );
    }
    return {};
}

Status SumsReplay::feed_revoke(
    const Leaf& leaf, const Command& command, ReplayedBatch& batch, std::uint64_t rules
) {
    const Amount reversed = moved(leaf, "held", "reversed") + moved(leaf, "reserved", "reversed");
    Amount taken = reversed;
    if (const auto& owed = leaf.effects.obligation) {
        const Amount owed_before = owed_[{owed->scheme, owed->member}];
        if (owed->scheme != batch.scheme || owed->member != batch.provider ||
            owed->owed < owed_before) {
            return inconsistent("{} owes {} in {}", owed->member, owed->owed, owed->scheme);
        }
        owed_[{owed->scheme, owed->member}] = owed->owed;
        taken += owed->owed - owed_before;
    }
    if (waits_for_crowds(rules)) {
        return feed_booking(leaf, command, batch, taken);
    }
    uncorrected_[{batch.provider, batch.credit_class}] -= taken;
    batch.revoked += taken;
    if (batch.revoked > batch.grams) {
        return inconsistent(
            "{} grams were revoked, but only {} were issued", batch.revoked, batch.grams
        );
    }
    return {};
}

Status SumsReplay::feed_booking(
    const Leaf& leaf, const Command& command, const ReplayedBatch& batch, Amount taken
) {
    const BookedEffect booked = leaf.effects.booked.value_or(BookedEffect{});
    if (booked.grams != taken) {
        return inconsistent("it states {} corrected grams, but books {}", booked.grams, taken);
    }
    // A batch of older rules needed no anonymity set, and its sum is public already.
    const bool is_old_and_whole =
        !batch.proves_sample && batch.state == "revoked" && booked.batches == 1;
    const bool needs_anonymity_set =
        leaf.effects.booked && !is_old_and_whole && command.body.text_in("reason") != "false_data";
    if (needs_anonymity_set && booked.accounts < genesis_.k_anonymity) {
        return inconsistent("only {} people are behind its corrections", booked.accounts);
    }
    Amount& left = uncorrected_[{batch.provider, batch.credit_class}];
    if (taken > left) {
        return inconsistent("{} grams were revoked, but only {} were left", taken, left);
    }
    left -= taken;
    return {};
}

Status SumsReplay::feed_cancellation(const Leaf& leaf) {
    const auto& effect = leaf.effects.obligation;
    if (!effect) {
        return {};
    }
    Amount& owed = owed_[{effect->scheme, effect->member}];
    const Amount left = owed - moved(leaf, "held", "reversed");
    if (left < 0 || effect->owed != left) {
        return inconsistent("{} owes {}, not {}", effect->member, left, effect->owed);
    }
    owed = left;
    return {};
}

}  // namespace tanji::ledger::older_rules
