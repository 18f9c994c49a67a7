#include "tests/ledger/public_sums.h"

#include "ledger/carbon/parties/member.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/log/batch.h"
#include "ledger/older_rules/queued_corrections.h"
#include "ledger/state/store/schema.h"

#include <algorithm>

#include <gtest/gtest.h>

namespace tanji::ledger::test {
namespace {

Amount in_grams(Int128 micrograms) {
    return static_cast<Amount>(micrograms / 1'000'000);
}

// Whether a registrar says that nobody did what these records tell.
bool is_false(const View& view, const Leaf& revocation) {
    const auto signer = find_key(view, *KeyId::from_hex(revocation.signers.front()));
    return revocation.payload.find("false_data") != std::string::npos &&
           signer->owner == "registry";
}

// What has become public of an amount that waited and grew by `more`: all, nothing, or only `more`.
// The rest still waits.
Known take_public(Known& waiting, const Known& more, Amount waits_now) {
    Known all = waiting;
    all += more;
    if (waits_now == all.grams) {
        waiting = std::move(all);
        return {};
    }
    if (waits_now == 0) {
        waiting = {};
        return all;
    }
    EXPECT_EQ(waits_now, waiting.grams) << "a part of what somebody lost is public";
    return more;
}

}  // namespace

void PublicSums::read(const View& view) {
    for (; next_ < view.head().size; ++next_) {
        const Leaf leaf = *read_leaf(*view.leaf_text(next_));
        if (!leaf.applied) {
            continue;
        }
        if (leaf.type == "credit.retire" || leaf.type.starts_with("redemption.")) {
            spent(view, leaf.time);  // what somebody spends is public
            continue;
        }
        Told told = leaf.type == "activity.submit"   ? submitted(view, leaf)
                    : leaf.type == "activity.attest" ? issued(view, leaf)
                    : leaf.type == "activity.revoke" ? corrected(view, leaf)
                                                     : Told();
        if (leaf.type == "points.mature") {
            told["points from pending to available"] = points_.mature(leaf.time);
        } else if (leaf.type == "points.expire") {
            told["points from available to expired"] = points_.expire(leaf.time);
        }
        add_effects(leaf, told);
    }
}

std::size_t PublicSums::booked() const {
    return static_cast<std::size_t>(std::ranges::count_if(sums_, [](const PublicSum& sum) {
        return sum.name.ends_with("booked");
    }));
}

void PublicSums::add_effects(const Leaf& leaf, Told& told) {
    const Effects& effects = leaf.effects;
    for (const Move& move : effects.credits) {
        add(leaf, fmt::format("from {} to {}", move.from, move.to), move.amount, told);
    }
    for (const Move& move : effects.points) {
        add(leaf, fmt::format("points from {} to {}", move.from, move.to), move.amount, told);
    }
    if (effects.counted_ug) {
        add(leaf, "counted", in_grams(*effects.counted_ug), told);
    }
    if (effects.batch && effects.batch->issue) {
        add(leaf, "grams", effects.batch->issue->grams, told);
        add(leaf, "reserved", effects.batch->issue->reserved, told);
        add(leaf, "points", effects.batch->issue->points, told);
    }
    if (effects.obligation) {
        add(leaf, "owed", effects.obligation->owed, told);
    }
    if (effects.booked) {
        add(leaf, "booked", effects.booked->grams, told);
    }
}

void PublicSums::add(const Leaf& leaf, const std::string& name, Amount amount, Told& told) {
    const Known& known = told[name];
    EXPECT_EQ(known.grams, amount) << "leaf " << next_ << " shows another sum: " << name;
    if (!known.tenths.empty()) {
        sums_.push_back({
            .name = fmt::format("leaf {}, {}: {}", next_, leaf.type, name),
            .grams = amount,
            .tenths = known.tenths,
        });
    }
}

PublicSums::Told PublicSums::submitted(const View& view, const Leaf& leaf) {
    const BatchRow row = *find_batch(view, leaf.id);
    const auto records = *view.records(row);
    const auto results = find_results(view, leaf.id).records;
    Batch& batch = batches_[leaf.id];
    Told told;
    for (std::size_t i = 0; i < records.size(); ++i) {
        const std::string name = records[i].tag.hex();
        const Amount grams = records[i].inputs.front();
        rides_[name] = {.account = records[i].account.hex(), .grams = grams};
        batch.rides.push_back(name);
        batch.counts.push_back(results[i].outcome == static_cast<std::uint8_t>(Outcome::counted));
        const Known ride = {.grams = grams, .tenths = {{name, 10}}};
        told["reported"] += ride;
        if (batch.counts.back()) {
            told["counted"] += ride;
        }
    }
    const BatchHeader header = *header_in(leaf);
    if (header.version() == 1 && leaf.leaf_class == LeafClass::open) {
        add(leaf, "reported", in_grams(header.reduction_ug), told);
    }
    return told;
}

PublicSums::Told PublicSums::issued(const View& view, const Leaf& leaf) {
    const CommandId& id = leaf.effects.batch->id;
    Batch& batch = batches_[id];
    lost_records(view, leaf, batch);
    if (leaf.effects.batch->state != "issued") {
        return {};
    }
    const BatchRow row = *find_batch(view, id);
    const auto programme = find_programme(view, row.programme);
    Known all;
    for (std::size_t i = 0; i < batch.rides.size(); ++i) {
        if (batch.counts[i]) {
            const PublicRide& ride = rides_.at(batch.rides[i]);
            const Account account = *Account::parse(ride.account);
            const Known grams = {.grams = ride.grams, .tenths = {{batch.rides[i], 10}}};
            held_[account] += grams.part(9);
            all += grams;
            if (programme) {
                points_.award(account, grams, *programme, row.provider, leaf.time);
            }
        }
    }
    reserve_ += all.part(1);
    const Known points = programme ? all : Known();
    return {
        {"from issued to held", all.part(9)},
        {"from issued to reserved", all.part(1)},
        {"grams", all},
        {"reserved", all.part(1)},
        {"points", points},
        {"points from awarded to pending", points},
        {"points from awarded to available", points},
    };
}

std::map<Account, Known> PublicSums::lost_records(
    const View& view, const Leaf& leaf, Batch& batch
) {
    const auto results = find_results(view, leaf.effects.batch->id).records;
    std::map<Account, Known> lost;
    for (std::size_t i = 0; i < batch.rides.size(); ++i) {
        if (batch.counts[i] && results[i].later != StoredResult::Later::nothing) {
            batch.counts[i] = false;
            PublicRide& ride = rides_.at(batch.rides[i]);
            ride.is_false = leaf.type == "activity.revoke" && is_false(view, leaf);
            lost[*Account::parse(ride.account)] +=
                {.grams = ride.grams, .tenths = {{batch.rides[i], 10}}};
        }
    }
    return lost;
}

PublicSums::Lost PublicSums::take_back(
    const Account& account, const Known& lost, bool has_points, TimeMs now
) {
    Known& held = held_[account];
    const Known there = less_of(lost.part(9), held);
    Known spent = lost.part(9);
    spent -= there;
    held -= there;
    const Known unbacked = has_points ? points_.take_back(account, lost, now) : Known();
    return {there, spent, lost.part(1), unbacked};
}

PublicSums::Lost PublicSums::published(
    const View& view, const CommandId& corrected, const std::map<Account, Lost>& lost
) {
    Lost sums;
    for (auto& [id, batch] : batches_) {
        const BatchRow row = *find_batch(view, id);
        const std::string programme =
            row.programme.empty() ? "" : row.programme + " " + row.provider;
        if (id == corrected) {
            for (const auto& [account, more] : lost) {
                batch.waiting.try_emplace(account);
            }
        }
        for (auto& [account, waiting] : batch.waiting) {
            const Bytes key = schema::queued_correction(
                row.provider, row.credit_class, programme, id, account.text()
            );
            const auto now = load<older_rules::QueuedCorrection>(view, key).value_or(
                older_rules::QueuedCorrection{}
            );
            const std::array waits = {now.held, now.spent, now.reserved, now.unbacked};
            const auto more = id == corrected ? lost.find(account) : lost.end();
            for (std::size_t i = 0; i < waits.size(); ++i) {
                const Known grown = more == lost.end() ? Known() : more->second[i];
                sums[i] += take_public(waiting[i], grown, waits[i]);
            }
        }
    }
    return sums;
}

PublicSums::Told PublicSums::corrected(const View& view, const Leaf& leaf) {
    const CommandId& id = leaf.effects.batch->id;
    const BatchRow row = *find_batch(view, id);
    std::map<Account, Lost> lost;
    for (const auto& [account, grams] : lost_records(view, leaf, batches_[id])) {
        lost.emplace(account, take_back(account, grams, !row.programme.empty(), leaf.time));
    }
    const auto [held, spent, reserved, unbacked] = published(view, id, lost);
    Known rest = spent;
    rest += reserved;
    const Known covered = less_of(rest, reserve_);
    reserve_ -= covered;
    Known& owed = debts_[row.provider];
    owed += rest;
    owed -= covered;
    rest += held;
    Told told = {
        {"from held to reversed", held},
        {"from reserved to reversed", covered},
        {"owed", owed},
        {"booked", rest},
        {"unbacked", unbacked},
    };
    add(leaf, "unbacked", unbacked_by(view, next_), told);
    return told;
}

// What somebody spends is public, but not who it was. So it hides something, like a false ride.
void PublicSums::spent(const View& view, TimeMs now) {
    for (const std::string& text : view.lines(next_)) {
        const Line line = *read_line(text);
        const bool is_sale = line.from == "held" && line.to != "retired";
        if (!line.from_account || is_sale) {
            continue;  // the points were spent when they were reserved
        }
        const std::string name = fmt::format("spent in leaf {}", next_);
        rides_[name] = {
            .account = line.from_account->text(), .grams = line.amount, .is_false = true
        };
        const Known amount = {.grams = line.amount, .tenths = {{name, 10}}};
        if (line.to == "retired") {
            held_[*line.from_account] -= amount;
        } else {
            points_.spend(*line.from_account, amount, now);
        }
    }
}

}  // namespace tanji::ledger::test
