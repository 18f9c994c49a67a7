#include "ledger/verify/audit/recomputed_batch.h"

#include "ledger/base/bytes.h"
#include "ledger/base/crypto.h"
#include "ledger/carbon/activities/batch_records.h"
#include "ledger/log/merkle.h"
#include "ledger/verify/audit/replay_leaf.h"

#include <cassert>
#include <utility>

namespace tanji::ledger {
namespace {

StoredResult result_alone(const Evaluated& evaluated) {
    const Outcome outcome = !evaluated.required         ? Outcome::ineligible
                            : evaluated.micrograms == 0 ? Outcome::zero
                                                        : Outcome::counted;
    return {
        .outcome = static_cast<std::uint8_t>(outcome),
        .later = StoredResult::Later::nothing,
        .micrograms = evaluated.micrograms,
    };
}

// An erased record counts for no account.
StoredResult result_of_erased() {
    return {.outcome = static_cast<std::uint8_t>(Outcome::ineligible)};
}

// The records that are left, each with its index in the batch.
struct WholeRecords {
    std::vector<Record> records;
    std::vector<std::uint32_t> indexes;
};

WholeRecords whole_records(std::span<const Record> records) {
    WholeRecords whole;
    for (std::uint32_t i = 0; i < records.size(); ++i) {
        if (!records[i].is_erased()) {
            whole.records.push_back(records[i]);
            whole.indexes.push_back(i);
        }
    }
    return whole;
}

// A hash table with open addressing: an event is in the first slot from its home on that was free.

constexpr int index_bits = 14;
constexpr int record_bits = 48;  // leaf and index
constexpr std::uint64_t record_mask = (std::uint64_t{1} << record_bits) - 1;
constexpr std::size_t initial_slots = 1024;

}  // namespace

Hash results_root(const RecomputedBatch& batch) {
    std::vector<Hash> entries;
    entries.reserve(batch.records.size());
    for (std::uint32_t i = 0; i < batch.records.size(); ++i) {
        if (batch.records[i].is_erased()) {
            entries.push_back(batch.records[i].erased_result);
            continue;
        }
        entries.push_back(leaf_hash(to_text(batch.result(i))));
    }
    return tree_root(entries);
}

Result<RecomputedBatch> recompute_batch(
    const BatchHeader& header, ByteView attachment, Evaluator& evaluator
) {
    TRY_ASSIGN(auto records, read_attachment(attachment));
    RecomputedBatch batch;
    batch.records = std::move(records);
    batch.hashes = record_hashes(batch.records);
    if (tree_root(batch.hashes) != header.records_root) {
        return inconsistent("its records are not those that its provider signed");
    }
    const Methodology& methodology = evaluator.methodology();
    const WholeRecords whole = whole_records(batch.records);
    batch.erased = batch.records.size() - whole.records.size();
    for (std::size_t i = 0; i < whole.records.size(); ++i) {
        if (auto checked = check_record(methodology, header, whole.records[i]); !checked) {
            checked.error().index = whole.indexes[i];
            return refusal(checked);
        }
    }
    TRY_ASSIGN(const auto evaluated, evaluate_records(evaluator, whole.records));
    if (batch.erased == 0) {
        TRY(check_batch_totals(methodology, header, batch.records, evaluated));
    }
    batch.results.assign(batch.records.size(), result_of_erased());
    for (std::size_t i = 0; i < whole.indexes.size(); ++i) {
        batch.results[whole.indexes[i]] = result_alone(evaluated[i]);
    }
    batch.has_salts = header.version() != 1;  // leaves show no sums under the same rules
    batch.results_root = results_root(batch);
    return batch;
}

bool ClaimedEvents::Slot::is_free() const {
    return (rest & record_mask) == 0;
}

bool ClaimedEvents::Slot::has_name_of(const Slot& other) const {
    return name == other.name && rest >> record_bits == other.rest >> record_bits;
}

ClaimedEvents::ClaimedEvents(const Hash& secret) : secret_(secret), slots_(initial_slots) {}

ClaimedEvents::Name ClaimedEvents::name_of(const Tag& event) const {
    const ShortHash hash = short_hash(secret_, event.view());
    const Name name = {
        .name = read_u64(hash.view()),
        .rest = read_u64(hash.view().substr(8)) & ~record_mask,
    };
    __builtin_prefetch(&slots_[home_of(name)]);
    return name;
}

std::size_t ClaimedEvents::find(const Slot& wanted) const {
    std::size_t slot_index = home_of(wanted);
    while (!slots_[slot_index].is_free() && !slots_[slot_index].has_name_of(wanted)) {
        slot_index = next(slot_index);
    }
    return slot_index;
}

void ClaimedEvents::grow() {
    const std::vector<Slot> before = std::exchange(slots_, std::vector<Slot>(2 * slots_.size()));
    for (const Slot& slot : before) {
        if (!slot.is_free()) {
            slots_[find(slot)] = slot;
        }
    }
}

std::optional<ClaimedBy> ClaimedEvents::take(const Name& event, const ClaimedBy& by) {
    assert(
        by.leaf > 0 && by.leaf >> (record_bits - index_bits) == 0 && by.index >> index_bits == 0
    );
    Slot wanted = event;
    const std::size_t slot_index = find(wanted);
    if (!slots_[slot_index].is_free()) {
        const std::uint64_t record = slots_[slot_index].rest & record_mask;
        return ClaimedBy{
            .leaf = record >> index_bits,
            .index = static_cast<std::uint32_t>(record & ((1U << index_bits) - 1)),
        };
    }
    wanted.rest |= by.leaf << index_bits | by.index;
    slots_[slot_index] = wanted;
    ++count_;
    if (4 * count_ > 3 * slots_.size()) {
        grow();
    }
    return std::nullopt;
}

// Moves later events into the gap, unless that would put them before their home.
void ClaimedEvents::release(const Tag& event) {
    std::size_t gap = find(name_of(event));
    if (slots_[gap].is_free()) {
        return;
    }
    --count_;
    for (std::size_t slot_index = next(gap); !slots_[slot_index].is_free();
         slot_index = next(slot_index)) {
        const std::size_t from_home =
            (slot_index - home_of(slots_[slot_index])) & (slots_.size() - 1);
        const std::size_t from_gap = (slot_index - gap) & (slots_.size() - 1);
        if (from_home >= from_gap) {
            slots_[gap] = slots_[slot_index];
            gap = slot_index;
        }
    }
    slots_[gap] = {};
}

}  // namespace tanji::ledger
