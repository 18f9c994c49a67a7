#include "ledger/carbon/activities/batch_row.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/activities/cap_windows.h"
#include "ledger/carbon/activities/issue.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/log/entry.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cassert>

namespace tanji::ledger {
namespace {

constexpr std::array<std::string_view, 5> batch_states = {
    "submitted",
    "issued",
    "rejected",
    "lapsed",
    "revoked",
};

template <typename Value>
Value must_load(const Reader& reader, ByteView key) {
    auto value = load<Value>(reader, key);
    assert(value.has_value());
    return std::move(*value);
}

bool used_caps(const StoredResult& result) {
    return result.outcome == static_cast<std::uint8_t>(Outcome::counted) ||
           result.outcome == static_cast<std::uint8_t>(Outcome::cut);
}

// Records of a batch for which a verifier drew a correction and did not accept it. The batch still
// owns their events, so their rows cannot remember the draw.
struct DrawnInCorrections {
    std::vector<std::uint32_t> records;  // sorted

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(counted<std::uint16_t>(records, 10'000));
    }
};

std::vector<std::uint32_t> find_drawn_in_corrections(const Reader& reader, const CommandId& batch) {
    const auto row = load<DrawnInCorrections>(reader, schema::drawn_in_corrections(batch));
    return row.value_or(DrawnInCorrections{}).records;
}

void remember_drawn_in_correction(
    State& state, const CorrectionRow& correction, const std::set<std::uint32_t>& drawn
) {
    const auto before = find_drawn_in_corrections(state, correction.corrects);
    std::set<std::uint32_t> all(before.begin(), before.end());
    for (const std::uint32_t index : drawn) {
        all.insert(correction.replaces[index]);
    }
    const DrawnInCorrections row = {.records = std::vector(all.begin(), all.end())};
    save(state, schema::drawn_in_corrections(correction.corrects), row);
}

}  // namespace

std::string_view name_of(BatchState state) {
    return batch_states.at(static_cast<std::size_t>(state));
}

RecordResult result_entry(
    std::uint32_t index,
    const Record& record,
    const Hash& hash,
    const StoredResult& stored,
    bool has_salt
) {
    return {
        .index = index,
        .record = hash,
        .outcome = static_cast<Outcome>(stored.outcome),
        .ug = stored.micrograms,
        .salt = has_salt ? std::optional(result_salt(record.salt)) : std::nullopt,
    };
}

AllocationRow AllocationRow::lowered_to(Int128 sum, std::int64_t reserve_ppm) const {
    AllocationRow lowered = {.micrograms = sum, .points = points, .unbacked = unbacked};
    lowered.grams = static_cast<Amount>(std::clamp<Int128>(sum / micrograms_per_gram, 0, grams));
    // An account that was closing got nothing, and all its grams went to the reserve.
    lowered.reserved = held == 0 ? lowered.grams : reserve_of(lowered.grams, reserve_ppm);
    lowered.held = lowered.grams - lowered.reserved;
    return lowered;
}

std::optional<BatchRow> find_batch(const Reader& reader, const CommandId& batch) {
    return load<BatchRow>(reader, schema::batch(batch));
}

std::optional<Programme> find_earning_version(
    const Execution& execution, const CommandId& id, const BatchRow& row
) {
    const Reader& reader = execution.state;
    auto newest = find_programme(reader, row.programme);
    if (!newest || older_rules::rates_by_issue_day(execution.rules) || row.is_grant) {
        return newest;
    }
    const auto correction = find_correction(reader, id);
    const std::uint32_t inherited =
        correction ? find_batch(reader, correction->corrects)->programme_version : 0;
    return inherited != 0 ? *find_programme(reader, row.programme, inherited)
                          : version_at(reader, *newest, row.earns_from);
}

std::vector<std::pair<CommandId, BatchRow>> find_batches(
    const Reader& reader,
    const std::optional<CommandId>& after,
    std::size_t limit,
    const std::function<bool(const CommandId&, const BatchRow&)>& wanted
) {
    return rows_by_id<BatchRow>(reader, schema::all_batches, after, limit, wanted);
}

std::vector<CommandId> find_waiting_batches(const Reader& reader, std::size_t limit) {
    std::vector<CommandId> found;
    // A batch has such a deadline until it is attested.
    const Bytes prefix = schema::all_due(schema::Due::lapse);
    reader.scan_reverse(prefix, schema::end_of(prefix), [&](ByteView key, ByteView) {
        found.push_back(*CommandId::from(schema::due_object(key)));
        return found.size() < limit;
    });
    return found;
}

StoredResults find_results(const Reader& reader, const CommandId& batch) {
    return load<StoredResults>(reader, schema::results(batch)).value_or(StoredResults{});
}

std::optional<AllocationRow> find_allocation(
    const Reader& reader, std::string_view account, const CommandId& batch
) {
    return load<AllocationRow>(reader, schema::allocation(account, batch));
}

std::vector<std::pair<CommandId, AllocationRow>> find_allocations(
    const Reader& reader, std::string_view account
) {
    std::vector<std::pair<CommandId, AllocationRow>> rows;
    const Bytes prefix = schema::allocations_of(account);
    for_each_row<AllocationRow>(reader, prefix, [&](ByteView id, const AllocationRow& row) {
        rows.emplace_back(*CommandId::from(id), row);
    });
    return rows;
}

std::optional<CorrectionRow> find_correction(const Reader& reader, const CommandId& batch) {
    return load<CorrectionRow>(reader, schema::correction(batch));
}

TimeMs correctable_until(const Reader& reader, const CommandId& id, const BatchRow& row) {
    const auto scheme = find_scheme(reader, row.scheme);
    assert(scheme.has_value());
    const LeafIndex issued = row.leaves.at(1);  // the attestation follows the submission
    const TimeMs own = row.issued_at + correction_days_at(reader, *scheme, issued) * ms_per_day;
    const auto correction = find_correction(reader, id);
    return correction ? std::min(own, correction->until) : own;
}

bool is_correctable(const Reader& reader, const BatchRow& row) {
    return row.state == BatchState::issued && row.count > 0 &&
           (row.live > 0 || reader.get(schema::keeps_records(row.leaves.front())).has_value());
}

std::optional<BatchSample> find_batch_sample(const Reader& reader, const CommandId& batch) {
    return load<BatchSample>(reader, schema::batch_sample(batch));
}

void save_batch_sample(
    State& state,
    const CommandId& id,
    const Hash& records_root,
    std::span<const SourceMemory> memories
) {
    BatchSample sample{.records_root = records_root, .drawn_before = {}, .issued_before = {}};
    for (std::uint32_t index = 0; index < memories.size(); ++index) {
        if (memories[index].drawn) {
            sample.drawn_before.push_back(index);
        }
        if (memories[index].issued) {
            sample.issued_before.push_back(index);
        }
    }
    save(state, schema::batch_sample(id), sample);
}

BatchEditor::BatchEditor(
    Execution& execution,
    const ActivityTools& tools,
    const CommandId& id,
    BatchRow row,
    std::shared_ptr<const DecodedBatch> batch
)
    : execution_(execution),
      id_(id),
      row_(std::move(row)),
      results_(must_load<StoredResults>(execution.state, schema::results(id))),
      sample_(find_batch_sample(execution.state, id)),
      correction_(find_correction(execution.state, id)),
      drawn_in_corrections_(find_drawn_in_corrections(execution.state, id)),
      batch_(std::move(batch)),
      methodology_(tools.methods.methodology(
          must_load<DocumentRow>(execution.state, schema::methodology(row_.methodology))
      )) {
    assert(batch_->records.size() == results_.records.size());
}

Result<BatchEditor> BatchEditor::find(
    Execution& execution, const ActivityTools& tools, const CommandId& id
) {
    auto row = must_load<BatchRow>(execution.state, schema::batch(id));
    auto records = tools.records(row.block, row.position);
    if (records == nullptr) {
        return refuse(ErrorCode::pruned, "the records of batch {} are pruned", id.hex());
    }
    return BatchEditor(execution, tools, id, std::move(row), std::move(records));
}

bool BatchEditor::is_live(std::uint32_t index) const {
    const StoredResult& result = results_.records[index];
    return used_caps(result) && result.later == StoredResult::Later::nothing;
}

Status BatchEditor::check_ranges(const IndexRanges& ranges) const {
    for (const auto& [first, last] : ranges) {
        if (last >= row_.count) {
            return refuse(
                ErrorCode::index_invalid, "there is no record {} in a batch of {}", last, row_.count
            );
        }
        for (std::uint32_t index = first; index <= last; ++index) {
            if (!is_live(index)) {
                return refuse(
                    ErrorCode::index_invalid,
                    "record {} has no credits that could be revoked",
                    index
                );
            }
        }
    }
    return {};
}

bool BatchEditor::was_issued_before(std::uint32_t index) const {
    return sample_ && std::ranges::binary_search(sample_->issued_before, index);
}

SourceMemory BatchEditor::memory_of(std::uint32_t index) const {
    if (older_rules::lacks_k_anonymity(execution_.rules)) {
        return {};
    }
    const bool was_issued = row_.issued_at != 0 && used_caps(results_.records[index]);
    return {
        .drawn = drawn_.contains(index) ||
                 std::ranges::binary_search(drawn_in_corrections_, index) ||
                 (sample_ && std::ranges::binary_search(sample_->drawn_before, index)),
        .issued = was_issued || was_issued_before(index) ||
                  (!older_rules::has_exact_sums(execution_.rules) && has_public_sums()),
    };
}

void BatchEditor::free_source(std::uint32_t index) {
    if (!owns_sources()) {
        return;
    }
    const ClaimedBy by = {.leaf = row_.leaves.front(), .index = index};
    release_source(execution_.state, methodology_, record(index), by, memory_of(index));
}

void BatchEditor::lower_caps(std::uint32_t index) {
    if (methodology_.caps.empty()) {
        return;
    }
    CapWindowStore windows(execution_.state, row_.scheme);
    lower_windows(methodology_, record(index), results_.records[index].micrograms, windows);
}

void BatchEditor::withdraw(std::uint32_t index, StoredResult::Later later) {
    if (is_live(index)) {
        lower_caps(index);
        --row_.live;
    }
    results_.records[index].later = later;
}

void BatchEditor::free_all_records() {
    // Reading all events at once takes much less time than one by one.
    const auto taken = events_claimed(execution_.state, batch_->records);
    for (std::uint32_t index = 0; index < row_.count; ++index) {
        StoredResult& result = results_.records[index];
        if (result.outcome == static_cast<std::uint8_t>(Outcome::conflict)) {
            continue;
        }
        if (record(index).source == Source::event && owns_sources()) {
            const ClaimedBy by = {.leaf = row_.leaves.front(), .index = index};
            release_event(execution_.state, record(index), by, taken[index], memory_of(index));
        } else {
            free_source(index);
        }
        if (used_caps(result)) {
            lower_caps(index);
        }
        result.later = StoredResult::Later::freed;
    }
    row_.live = 0;
}

void BatchEditor::save_changes() {
    row_.leaves.push_back(execution_.leaf);
    save(execution_.state, schema::batch(id_), row_);
    save(execution_.state, schema::results(id_), results_);
    if (correction_ && !drawn_.empty()) {
        remember_drawn_in_correction(execution_.state, *correction_, drawn_);
    }
    // A reading that was reported as zero can be corrected, too.
    if (!older_rules::lacks_atomic_corrections(execution_.rules) &&
        row_.state == BatchState::issued && row_.live == 0) {
        execution_.state.put(schema::keeps_records(row_.leaves.front()), {});
    }
}

TimeMs deadline_of(const Methodology& methodology, const BatchRow& row) {
    return row.submitted_at + methodology.attest_within_days * ms_per_day;
}

void remove_deadline(
    Execution& execution, const Methodology& methodology, const CommandId& id, const BatchRow& row
) {
    const TimeMs due = deadline_of(methodology, row);
    execution.state.erase(schema::due(schema::Due::lapse, due, id.view()));
}

}  // namespace tanji::ledger
