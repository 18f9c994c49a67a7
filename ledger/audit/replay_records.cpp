// Gives each record its result when its batch is submitted, in the order of the ledger.
#include "ledger/audit/replay_records.h"

#include "ledger/activities/stored_windows.h"
#include "ledger/audit/replay_leaf.h"
#include "ledger/command/erased_entry.h"
#include "ledger/proof/merkle.h"

#include <algorithm>

namespace tanji::ledger {
namespace {

bool has_outcome(const StoredResult& result, Outcome outcome) {
    return result.outcome == static_cast<std::uint8_t>(outcome);
}

StoredResult nothing_for(Outcome outcome) {
    return {
        .outcome = static_cast<std::uint8_t>(outcome),
        .later = StoredResult::Later::nothing,
    };
}

CountsEffect count_outcomes(std::span<const StoredResult> results) {
    std::array<std::uint64_t, outcome_names.size()> counts{};
    for (const StoredResult& result : results) {
        ++counts.at(result.outcome);
    }
    return {
        .counted = counts[0],
        .cut = counts[1],
        .capped = counts[2],
        .zero = counts[3],
        .ineligible = counts[4],
        .conflict = counts[5],
    };
}

bool is_capped_by_subject(const Methodology& methodology) {
    return std::ranges::any_of(methodology.caps, [](const Cap& cap) {
        return cap.per == CapPer::subject;
    });
}

// The outcome of an erased record is unknown.
bool has_right_counts(const Effects& effects, const RecomputedBatch& computed) {
    if (computed.erased == 0) {
        return effects.counts == count_outcomes(computed.results);
    }
    const CountsEffect stated = effects.counts.value_or(CountsEffect{});
    return stated.counted + stated.cut + stated.capped + stated.zero + stated.ineligible +
               stated.conflict ==
           computed.records.size();
}

// The leaf says how many micrograms count. From rules 3 on, it says how many accounts they have.
bool has_right_sum(const Effects& effects, const RecomputedBatch& computed) {
    if (computed.erased > 0) {
        return !effects.accounts ||
               *effects.accounts >= shares_of(computed.records, computed.results).size();
    }
    if (effects.accounts) {
        return *effects.accounts == shares_of(computed.records, computed.results).size();
    }
    Int128 sum = 0;
    for (const StoredResult& result : computed.results) {
        sum += result.micrograms;
    }
    return effects.counted_ug == sum;
}

template <typename Entry>
std::vector<Hash> entry_hashes(std::span<const Entry> entries) {
    std::vector<Hash> hashes;
    hashes.reserve(entries.size());
    for (const Entry& entry : entries) {
        if constexpr (std::is_same_v<Entry, std::string>) {
            hashes.push_back(entry_hash(entry));
        } else {
            hashes.push_back(leaf_hash(to_text(entry)));
        }
    }
    return hashes;
}

}  // namespace

RecordsReplay::RecordsReplay(BatchReader& reader, const Hash& secret)
    : reader_(reader),
      events_(secret),
      intervals_(make_memory_store()) {}

void RecordsReplay::leave_out(LeafIndex index, const CommandId& id, const BatchHeader& header) {
    unread_methodologies_.emplace(id, slug_of(header.methodology));
    unread_.insert(index);
    unread_schemes_.insert(header.scheme);
}

Result<bool> RecordsReplay::feed_submit(
    LeafIndex index,
    const Leaf& leaf,
    const BatchHeader& header,
    const Methodology& methodology,
    RecomputedBatch computed
) {
    // All batches of a scheme share its caps, and losses are carried over from batch to batch.
    if ((!methodology.caps.empty() || methodology.net) && unread_schemes_.contains(header.scheme)) {
        leave_out(index, leaf.id, header);
        return false;
    }
    // Nobody knows any more what an erased record left of a cap that several people share. The
    // results of batches of rules 1 and 2 cannot be proven without it.
    if (computed.erased > 0 &&
        (!computed.has_salts || methodology.net || is_capped_by_subject(methodology))) {
        leave_out(index, leaf.id, header);
        return false;
    }
    Batch batch;
    for (std::uint32_t i = 0; i < computed.records.size(); ++i) {
        if (computed.records[i].is_erased()) {
            erased_.emplace(index, i);
            batch.erased.insert(computed.records[i].account);
            erased_people_.insert(computed.records[i].account);
        }
    }
    batch.leaf = index;
    batch.header = header;
    batch.methodology = &methodology;
    const std::vector<StoredResult> alone = computed.results;
    if (auto claimed = claim(batch, leaf, computed); !claimed) {
        return refusal(claimed);
    }
    if (auto found = find_closed_accounts(leaf, computed); !found) {
        return refusal(found);
    }
    if (auto capped = apply_caps(batch, leaf, computed); !capped) {
        return refusal(capped);
    }
    for (std::uint32_t i = 0; i < alone.size(); ++i) {
        if (computed.results[i].outcome != alone[i].outcome ||
            computed.results[i].micrograms != alone[i].micrograms) {
            batch.changed.emplace(i, computed.results[i]);
        }
    }
    if (!batch.changed.empty()) {
        computed.results_root = results_root(computed);
    }
    if (auto same = compare_results(leaf, computed); !same) {
        return refusal(same);
    }
    batch.shares = shares_of(computed.records, computed.results);
    batches_.emplace(leaf.id, std::move(batch));
    return true;
}

// The conflicts that cannot be computed, because a record is erased or was left out. By record.
Result<std::vector<Conflict>> RecordsReplay::told_conflicts(
    const Leaf& leaf, const RecomputedBatch& computed
) {
    std::vector<Conflict> told;
    if ((unread_.empty() && erased_.empty()) || !leaf.effects.conflicts) {
        return told;
    }
    const auto texts = reader_.conflicts(leaf.id);
    if (!texts) {
        return std::unexpected(texts.error());
    }
    if (tree_root(entry_hashes<std::string>(*texts)) != leaf.effects.conflicts->root) {
        return inconsistent("the conflicts that the node shows are not those of the leaf");
    }
    for (const std::string& text : *texts) {
        const auto conflict = read_conflict(text);
        const bool is_unknown = conflict && conflict->record < computed.records.size() &&
                                (unread_.contains(conflict->leaf) ||
                                 erased_.contains({conflict->leaf, conflict->first}) ||
                                 computed.records[conflict->record].is_erased());
        if (is_unknown) {
            told.push_back(*conflict);
        }
    }
    return told;
}

// Lets each record take its event or interval.
Status RecordsReplay::claim(const Batch& batch, const Leaf& leaf, RecomputedBatch& computed) {
    const auto told = told_conflicts(leaf, computed);
    if (!told) {
        return std::unexpected(told.error());
    }
    std::vector<Conflict> conflicts;
    auto next_told = told->begin();
    State intervals(*intervals_);
    std::vector<TakenEvents::Name> events;
    events.reserve(computed.records.size());
    for (const Record& record : computed.records) {
        events.push_back(events_.name_of(record.tag));
    }
    for (std::uint32_t i = 0; i < computed.records.size(); ++i) {
        const Record& record = computed.records[i];
        const TakenBy by{.leaf = batch.leaf, .index = i};
        std::optional<Conflict> conflict;
        if (next_told != told->end() && next_told->record == i) {
            conflict = *next_told++;
        } else if (record.is_erased()) {
            continue;
        } else if (record.source == Source::interval) {
            conflict = claim_interval(intervals, *batch.methodology, record, by);
        } else if (const auto first = events_.take(events[i], by)) {
            conflict = Conflict{
                .record = i,
                .rule = Conflict::Rule::event,
                .leaf = first->leaf,
                .first = first->index,
            };
        }
        if (conflict) {
            conflicts.push_back(*conflict);
            computed.results[i] = nothing_for(Outcome::conflict);
        }
    }
    intervals.write_to(*intervals_);
    const auto& stated = leaf.effects.conflicts;
    if (conflicts.size() != (stated ? stated->count : 0)) {
        return inconsistent(
            "{} of its records were counted before, but the leaf says {}",
            conflicts.size(),
            stated ? stated->count : 0
        );
    }
    if (stated && tree_root(entry_hashes<Conflict>(conflicts)) != stated->root) {
        return inconsistent("its records were counted before by others than the leaf says");
    }
    return {};
}

Result<std::vector<RecordResult>> RecordsReplay::told_results(const Leaf& leaf) {
    const auto texts = reader_.results(leaf.id);
    if (!texts) {
        return std::unexpected(texts.error());
    }
    if (tree_root(entry_hashes<std::string>(*texts)) != leaf.effects.results_root) {
        return inconsistent("the results that the node shows are not those of the leaf");
    }
    std::vector<RecordResult> results;
    for (const std::string& text : *texts) {
        if (is_erased(text)) {
            results.emplace_back();  // its outcome stays unknown
            continue;
        }
        auto result = read_result(text);
        if (!result) {
            return refusal(result);
        }
        results.push_back(*result);
    }
    return results;
}

// Records of closed accounts are ineligible. Only the ledger knows which accounts were closed, so
// this takes its word. It can only lower what is issued.
Status RecordsReplay::find_closed_accounts(const Leaf& leaf, RecomputedBatch& computed) {
    std::uint64_t found = 0;
    for (std::size_t i = 0; i < computed.results.size(); ++i) {
        const bool is_known = !computed.records[i].is_erased();
        found += is_known && has_outcome(computed.results[i], Outcome::ineligible) ? 1U : 0U;
    }
    if (!leaf.effects.counts || leaf.effects.counts->ineligible <= found) {
        return {};
    }
    const auto told = told_results(leaf);
    if (!told) {
        return std::unexpected(told.error());
    }
    for (std::size_t i = 0; i < std::min(told->size(), computed.results.size()); ++i) {
        StoredResult& result = computed.results[i];
        if (!computed.records[i].is_erased() && (*told)[i].outcome == Outcome::ineligible &&
            !has_outcome(result, Outcome::conflict)) {
            result = nothing_for(Outcome::ineligible);
        }
    }
    return {};
}

// Records that a person had erased have used up a part of its caps. Only the ledger knows how much,
// so this takes its word where it says that a cap was reached. That can only lower what the
// person's other records give. Returns what they give at most, by record.
Result<std::map<std::uint32_t, Amount>> RecordsReplay::told_caps(
    const Leaf& leaf, const RecomputedBatch& computed
) {
    const auto is_unsure = [&](const Record& record) {
        return !record.is_erased() && erased_people_.contains(record.account);
    };
    std::map<std::uint32_t, Amount> most;
    if (std::ranges::none_of(computed.records, is_unsure)) {
        return most;
    }
    const auto told = told_results(leaf);
    if (!told) {
        return std::unexpected(told.error());
    }
    for (std::uint32_t i = 0; i < std::min(told->size(), computed.results.size()); ++i) {
        const RecordResult& stated = (*told)[i];
        const bool is_capped = stated.outcome == Outcome::cut || stated.outcome == Outcome::capped;
        if (is_unsure(computed.records[i]) && is_capped && stated.ug >= 0 &&
            stated.ug < computed.results[i].micrograms) {
            most.emplace(i, static_cast<Amount>(stated.ug));
        }
    }
    return most;
}

Status RecordsReplay::apply_caps(const Batch& batch, const Leaf& leaf, RecomputedBatch& computed) {
    const Methodology& methodology = *batch.methodology;
    if (methodology.caps.empty()) {
        return {};
    }
    const auto most = told_caps(leaf, computed);
    if (!most) {
        return std::unexpected(most.error());
    }
    WindowMap& windows = windows_[batch.header.scheme];
    for (std::uint32_t i = 0; i < computed.records.size(); ++i) {
        StoredResult& result = computed.results[i];
        if (!has_outcome(result, Outcome::counted)) {
            continue;
        }
        const Record& record = computed.records[i];
        const auto told = most->find(i);
        Charged charged = charge(
            methodology,
            told == most->end() ? result.micrograms : told->second,
            record.account.hex(),
            record.tag.hex(),
            date_of(methodology, record),
            windows
        );
        if (told != most->end()) {
            charged.outcome = charged.micrograms > 0 ? Outcome::cut : Outcome::capped;
        }
        result.outcome = static_cast<std::uint8_t>(charged.outcome);
        result.micrograms = charged.micrograms;
    }
    return {};
}

Status RecordsReplay::compare_results(const Leaf& leaf, const RecomputedBatch& computed) {
    const bool same = computed.results_root == leaf.effects.results_root;
    if (same && has_right_counts(leaf.effects, computed) && has_right_sum(leaf.effects, computed)) {
        return {};
    }
    if (same) {
        return inconsistent("its counts, micrograms or accounts are not those of its results");
    }
    const auto told = told_results(leaf);
    if (!told) {
        return std::unexpected(told.error());
    }
    for (std::uint32_t i = 0; i < std::min(told->size(), computed.results.size()); ++i) {
        const RecordResult own = computed.result(i);
        const RecordResult& stated = (*told)[i];
        if (!computed.records[i].is_erased() && !(own == stated)) {
            return inconsistent(
                "record {}: the ledger says {} with {} µg, but it is {} with {} µg",
                i,
                name_of(stated.outcome),
                to_text(stated.ug),
                name_of(own.outcome),
                to_text(own.ug)
            );
        }
    }
    return inconsistent("it has {} results for {} records", told->size(), computed.results.size());
}

}  // namespace tanji::ledger
