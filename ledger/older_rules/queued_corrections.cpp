#include "ledger/older_rules/queued_corrections.h"

#include "ledger/carbon/activities/figures.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/anonymity_set.h"
#include "ledger/carbon/points/award.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <map>
#include <set>
#include <vector>

namespace tanji::ledger::older_rules {
namespace {

using CorrectedAccounts = std::map<Account, QueuedCorrection>;

// The corrections that are published together: those with the same provider, class and programme.
class QueuedCorrections {
public:
    // REQUIRES: the records of the correction are no longer live in the batch.
    QueuedCorrections(Execution& execution, const BatchEditor& batch, const CommandId& id);

    // Adds what accounts lost of the batch, and publishes what is k-anonymous. With `is_false`, a
    // registrar declared these records false. Then they need no anonymity set, unless a part was
    // spent.
    Status add(const CorrectedAccounts& lost, bool is_false);

private:
    struct Row {
        CommandId batch;
        Account account;
        QueuedCorrection correction;
    };

    CorrectedAccounts queued_in_batch() const;
    std::vector<Row> queued_in_total() const;
    // Keeps so many corrections of the batch private that the rest is k-anonymous. Returns whether
    // it is. `untouched` has the grams that no correction names.
    bool preserve_anonymity_set(
        const std::map<Account, Amount>& untouched, CorrectedAccounts& corrected
    ) const;
    void save(const CommandId& batch, const Account& account, const QueuedCorrection& correction);
    // Books these corrections, and the queued ones that have become k-anonymous.
    Status publish(CorrectedAccounts booked);
    // Books the sums in the present leaf.
    Status book(const CorrectedAccounts& corrected, std::uint64_t batches);

    Execution& execution_;
    const BatchEditor& batch_;
    CommandId id_;
    std::string programme_;  // slug and sponsor; empty without a programme
    std::uint64_t min_;
};

// The amounts that a booking shows. Each has to be k-anonymous.
constexpr std::array figures = {
    &QueuedCorrection::held,
    &QueuedCorrection::spent,
    &QueuedCorrection::reserved,
    &QueuedCorrection::unbacked,
};
using Figure = Amount QueuedCorrection::*;

Amount grams_of(const QueuedCorrection& correction) {
    return correction.held + correction.spent + correction.reserved;
}

void add_to(QueuedCorrection& sum, const QueuedCorrection& other) {
    for (const Figure figure : figures) {
        sum.*figure += other.*figure;
    }
    sum.records += other.records;
    sum.issued_before = sum.issued_before || other.issued_before;
}

// Whether each amount that is not zero is k-anonymous.
bool is_public_together(const CorrectedAccounts& corrected, std::uint64_t min) {
    return std::ranges::all_of(figures, [&](Figure figure) {
        AnonymitySet crowd;
        for (const auto& [account, correction] : corrected) {
            crowd.add(correction.*figure);
        }
        return crowd.is_empty() || crowd.is_enough(min);
    });
}

// What a correction reveals about an account besides the revoked rides: which amounts are zero.
// Only those that look alike are published together. Otherwise two of the sums would have different
// people behind them, and their difference would expose the few that only one of them has.
using Look = std::array<bool, 3>;
Look look_of(const QueuedCorrection& correction) {
    return {correction.held > 0, correction.spent > 0, correction.unbacked > 0};
}

// Whether the account still had everything. Then the amounts reveal only the revoked rides.
bool had_all(const QueuedCorrection& correction) {
    return correction.spent == 0 && correction.unbacked == 0;
}

// Whether the corrections of a whole batch can be published alone. The sums of the batch are public
// already, so new ones have to be k-anonymous.
bool is_public_alone(const CorrectedAccounts& corrected, std::uint64_t min) {
    if (std::ranges::all_of(corrected, [](const auto& each) { return had_all(each.second); })) {
        return true;
    }
    std::map<Look, CorrectedAccounts> alike;
    for (const auto& [account, correction] : corrected) {
        alike[look_of(correction)].emplace(account, correction);
    }
    return std::ranges::all_of(alike, [&](const auto& each) {
        return is_public_together(each.second, min);
    });
}

// Whether a batch that is revoked whole had only false rides, and none that is part of an older
// sum.
bool are_all_false(const CorrectedAccounts& before, const CorrectedAccounts& now) {
    return std::ranges::all_of(before, [](const auto& each) { return each.second.is_false; }) &&
           std::ranges::none_of(now, [](const auto& each) { return each.second.issued_before; });
}

// What the accounts still have of the batch, for records that are part of no other total.
std::map<Account, Int128> untouched_micrograms(const BatchEditor& batch) {
    std::map<Account, Int128> micrograms;
    for (std::uint32_t index = 0; index < batch.row().count; ++index) {
        if (batch.is_live(index) && !batch.was_issued_before(index)) {
            micrograms[Account(batch.record(index).account)] += batch.results()[index].micrograms;
        }
    }
    return micrograms;
}

// The same in grams. An account that got none is in no anonymity set: it was closing, or had less
// than a gram beside the reserve. Reads no more accounts once these are k-anonymous whatever the
// others have.
std::map<Account, Amount> untouched_grams(
    const Reader& state, const BatchEditor& batch, const CommandId& id, std::uint64_t min
) {
    const auto micrograms = untouched_micrograms(batch);
    Int128 largest = 0;
    for (const auto& [account, each] : micrograms) {
        largest = std::max(largest, each / micrograms_per_gram);
    }
    std::map<Account, Amount> grams;
    Int128 sum = 0;
    for (const auto& [account, each] : micrograms) {
        if (grams.size() >= min && sum >= 2 * largest) {
            break;
        }
        const auto given = load<AllocationRow>(state, schema::allocation(account.text(), id));
        const Amount all = given && given->held > 0 ? given->grams : 0;
        if (const Int128 part = std::min<Int128>(all, each / micrograms_per_gram); part > 0) {
            grams.emplace(account, static_cast<Amount>(part));
            sum += part;
        }
    }
    return grams;
}

// REQUIRES: the batch awarded points.
std::string sponsor_of_batch(const Reader& reader, const BatchRow& row) {
    const auto programme = find_programme(reader, row.programme, row.programme_version);
    assert(programme.has_value());
    return sponsor_of(*programme, row.provider);
}

Status book_sums(Execution& execution, const BatchRow& row, const QueuedCorrection& sum) {
    if (grams_of(sum) > 0) {
        const Correction correction = {
            .scheme = row.scheme,
            .credit_class = row.credit_class,
            .provider = row.provider,
            .reserved = sum.reserved,
            .set_aside = sum.held,
            .spent = sum.spent,
        };
        TRY(correct(execution, correction));
    }
    if (sum.unbacked > 0) {
        add_unbacked(
            execution.state, row.programme, sponsor_of_batch(execution.state, row), sum.unbacked
        );
        save(execution.state, schema::unbacked_by(execution.leaf), sum.unbacked);
    }
    return {};
}

QueuedCorrections::QueuedCorrections(
    Execution& execution, const BatchEditor& batch, const CommandId& id
)
    : execution_(execution),
      batch_(batch),
      id_(id),
      min_(anonymity_threshold(execution.state)) {
    const BatchRow& row = batch.row();
    if (row.programme_version != 0) {
        programme_ = fmt::format("{} {}", row.programme, sponsor_of_batch(execution.state, row));
    }
}

CorrectedAccounts QueuedCorrections::queued_in_batch() const {
    const BatchRow& row = batch_.row();
    CorrectedAccounts waiting;
    for (auto& [account, correction] : named_rows<QueuedCorrection>(
             execution_.state,
             schema::queued_corrections_in(row.provider, row.credit_class, programme_, id_)
         )) {
        waiting.emplace(*Account::parse(account), correction);
    }
    return waiting;
}

std::vector<QueuedCorrections::Row> QueuedCorrections::queued_in_total() const {
    const BatchRow& row = batch_.row();
    std::vector<Row> rows;
    for_each_row<QueuedCorrection>(
        execution_.state,
        schema::queued_corrections_of(row.provider, row.credit_class, programme_),
        [&](ByteView rest, const QueuedCorrection& correction) {
            rows.push_back({
                .batch = *CommandId::from(rest.substr(0, CommandId::length)),
                .account = *Account::parse(text_at_end(rest.substr(CommandId::length))),
                .correction = correction,
            });
        }
    );
    return rows;
}

void QueuedCorrections::save(
    const CommandId& batch, const Account& account, const QueuedCorrection& correction
) {
    const BatchRow& row = batch_.row();
    const Bytes key = schema::queued_correction(
        row.provider, row.credit_class, programme_, batch, account.text()
    );
    if (correction.is_empty()) {
        execution_.state.erase(key);
    } else {
        ledger::save(execution_.state, key, correction);
    }
}

bool QueuedCorrections::preserve_anonymity_set(
    const std::map<Account, Amount>& untouched, CorrectedAccounts& corrected
) const {
    AnonymitySet rest;
    for (const auto& [account, grams] : untouched) {
        rest.add(grams);
    }
    for (auto& [account, correction] : corrected) {
        if (correction.is_false) {
            continue;
        }
        correction.stays = min_ > 1 && (correction.issued_before || !rest.is_enough(min_));
        const bool hides = !correction.issued_before && correction.held + correction.spent > 0;
        if (correction.stays && hides && !untouched.contains(account)) {
            rest.add(grams_of(correction));
        }
    }
    return rest.is_enough(min_);
}

Status QueuedCorrections::add(const CorrectedAccounts& lost, bool is_false) {
    CorrectedAccounts waiting = queued_in_batch();
    CorrectedAccounts all = waiting;
    for (const auto& [account, correction] : lost) {
        add_to(all[account], correction);
    }
    const bool is_whole = batch_.row().live == 0 &&
                          !load<bool>(execution_.state, schema::partly_booked(id_)).value_or(false);
    if (is_whole && is_public_alone(all, min_)) {
        for (const auto& [account, correction] : all) {
            save(id_, account, {});
        }
        return book(all, 1);
    }
    const auto untouched = untouched_grams(execution_.state, batch_, id_, min_);
    // False rides can be known if people are left to hide the others, or if there were none.
    const bool can_be_known = is_false && (preserve_anonymity_set(untouched, waiting) ||
                                           (is_whole && are_all_false(waiting, lost)));
    CorrectedAccounts at_once;
    for (const auto& [account, correction] : lost) {
        if (can_be_known && had_all(correction) && !correction.issued_before) {
            at_once.emplace(account, correction);
            continue;
        }
        const bool is_new = !waiting.contains(account);
        QueuedCorrection& sum = waiting[account];
        add_to(sum, correction);
        sum.is_false =
            min_ > 1 && can_be_known && !correction.issued_before && (is_new || sum.is_false);
    }
    preserve_anonymity_set(untouched, waiting);
    for (const auto& [account, correction] : waiting) {
        save(id_, account, correction);
    }
    return publish(std::move(at_once));
}

Status QueuedCorrections::publish(CorrectedAccounts booked) {
    std::map<CommandId, bool> batches;  // whether more than false rides are public of them
    if (!booked.empty()) {
        batches[id_];
    }
    std::map<Look, std::vector<Row>> alike;
    for (Row& row : queued_in_total()) {
        if (!row.correction.stays) {
            alike[look_of(row.correction)].push_back(std::move(row));
        }
    }
    for (const auto& [look, rows] : alike) {
        CorrectedAccounts people;
        for (const Row& row : rows) {
            if (!row.correction.is_false) {
                add_to(people[row.account], row.correction);
            }
        }
        if (people.empty() || !is_public_together(people, min_)) {
            continue;
        }
        for (const Row& row : rows) {
            add_to(booked[row.account], row.correction);
            batches[row.batch] |= !row.correction.is_false;
            save(row.batch, row.account, {});
        }
    }
    for (const auto& [batch, has_people] : batches) {
        const Bytes key = schema::partly_booked(batch);
        const bool had_people = load<bool>(execution_.state, key).value_or(false);
        ledger::save(execution_.state, key, had_people || has_people);
    }
    // Its own batch always counts. So a leaf with one batch has booked the batch that it names.
    return book(booked, batches.size() + (batches.contains(id_) ? 0 : 1));
}

Status QueuedCorrections::book(const CorrectedAccounts& corrected, std::uint64_t batches) {
    QueuedCorrection sum;
    for (const auto& [account, correction] : corrected) {
        add_to(sum, correction);
    }
    if (sum.is_empty()) {
        return {};
    }
    TRY(book_sums(execution_, batch_.row(), sum));
    execution_.effects.booked = BookedEffect{
        .batches = batches,
        .records = sum.records,
        .accounts = static_cast<std::uint64_t>(std::ranges::count_if(
            corrected, [](const auto& each) { return !each.second.is_empty(); }
        )),
        .grams = grams_of(sum),
    };
    return {};
}

}  // namespace

bool QueuedCorrection::is_empty() const {
    return std::ranges::all_of(figures, [&](Figure figure) { return this->*figure == 0; });
}

// The key has provider, class and programme.
std::string class_of_queued(ByteView key) {
    const std::size_t provider = schema::all_queued_corrections.size() + 1;
    const std::size_t from = key.find('\0', provider) + 1;
    return std::string(key.substr(from, key.find('\0', from) - from));
}

Status correct_in_private(
    Execution& execution,
    const BatchEditor& editor,
    const CommandId& batch,
    const Losses& lost,
    const CorrectionTerms& terms
) {
    const BatchRow& row = editor.row();
    const auto programme = awarding_programme(execution, row);
    CorrectedAccounts corrected;
    for (const auto& [account, loss] : lost) {
        QueuedCorrection each = {.records = loss.records, .issued_before = loss.issued_before};
        const TakeBack take = lower_allocation(
            execution, batch, account, loss.micrograms, terms.reserve_ppm, each.reserved
        );
        if (terms.credits) {
            each.held = segregate_credits(execution, row.credit_class, account, take.held);
            each.spent = take.held - each.held;
        }
        if (programme) {
            each.unbacked = take_points(execution, *programme, row, batch, account).unbacked;
        }
        corrected.emplace(account, each);
    }
    return QueuedCorrections(execution, editor, batch).add(corrected, terms.is_false);
}

std::optional<std::pair<CommandId, std::size_t>> book_queued(
    Execution& execution, const ActivityTools& tools, std::size_t max
) {
    State& state = execution.state;
    constexpr std::size_t account_bytes = 2 * UserId::length + 1;  // at the end of each key
    Bytes batch_prefix;
    std::vector<Bytes> keys;
    QueuedCorrection sum;
    const ByteView all = schema::all_queued_corrections;
    state.scan(all, schema::end_of(all), [&](ByteView key, ByteView value) {
        if (keys.empty()) {
            batch_prefix = key.substr(0, key.size() - account_bytes);
        } else if (!key.starts_with(batch_prefix)) {
            return false;
        }
        keys.emplace_back(key);
        add_to(sum, decoded<QueuedCorrection>(value));
        return keys.size() < max;
    });
    if (keys.empty()) {
        return std::nullopt;
    }
    const auto id = *CommandId::from(batch_prefix.substr(batch_prefix.size() - CommandId::length));
    BatchRow row = *find_batch(state, id);
    if (grams_of(sum) > amount_max - find_scheme_totals(state, row.scheme).revoked) {
        return std::nullopt;  // the only way in which booking fails
    }
    const LoweredBatch lowered = {
        .id = id,
        .row = row,
        .methodology = tools.methods.methodology(*find_methodology(state, row.methodology)),
        .grams = grams_of(sum),
        .accounts = {},
    };
    const bool is_booked = book_sums(execution, row, sum) && report_revocation(execution, lowered);
    assert(is_booked);
    for (const Bytes& key : keys) {
        state.erase(key);
    }
    row.leaves.push_back(execution.leaf);
    save(state, schema::batch(id), row);
    return std::pair(id, keys.size());
}

}  // namespace tanji::ledger::older_rules
