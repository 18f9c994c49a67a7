#include "ledger/carbon/activities/batch_records.h"

#include "ledger/base/radix_sort.h"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace tanji::ledger {

Day counted_day(const Methodology& methodology, TimeS start, TimeS end) {
    const Day first = local_day(start, methodology.utc_offset_minutes);
    const Day last = local_day(end, methodology.utc_offset_minutes);
    return first == last
               ? last
               : std::min(
                     last,
                     day_from_civil({.year = civil_from_day(first).year, .month = 12, .day = 31})
                 );
}

WholeDays whole_days(TimeS start, TimeS end, int utc_offset_minutes) {
    const TimeS first = start_of_day(local_day(start, utc_offset_minutes), utc_offset_minutes);
    const TimeS next = start_of_day(local_day(end, utc_offset_minutes) + 1, utc_offset_minutes);
    return {.start = std::max(first, TimeS{0}), .end = std::min(next - 1, time_s_max)};
}

RecordInputs inputs_of(const Methodology& methodology, const Record& record) {
    return {
        .inputs = record.inputs,
        .keys = record.keys,
        .quality = static_cast<char>(record.quality),
        .day = counted_day(methodology, record.start, record.end),
    };
}

Status check_record(
    const Methodology& methodology, const BatchHeader& header, const Record& record
) {
    if (!region_covers(header.region, record.region)) {
        return refuse_because(
            ErrorCode::record_invalid,
            "region_not_covered",
            "{} is not in {}",
            record.region,
            header.region
        );
    }
    const Day begun = local_day(record.start, methodology.utc_offset_minutes);
    if (record.start < header.period_start || record.end > header.period_end ||
        begun != counted_day(methodology, header.period_start, record.start)) {
        return refuse_because(
            ErrorCode::record_invalid, "outside_period", "the record is outside the period"
        );
    }
    if ((record.source == Source::interval) != methodology.by_interval) {
        return refuse_because(
            ErrorCode::record_invalid,
            "source_kind",
            "{} counts by {}",
            header.methodology,
            methodology.by_interval ? "interval" : "event"
        );
    }
    return check_record_inputs(methodology, inputs_of(methodology, record));
}

Result<std::vector<Evaluated>> evaluate_records(
    Evaluator& evaluator, std::span<const Record> records
) {
    std::vector<Evaluated> all;
    all.reserve(records.size());
    for (const Record& record : records) {
        auto evaluated = evaluator.evaluate(inputs_of(evaluator.methodology(), record));
        if (!evaluated) {
            evaluated.error().index = all.size();
            return refusal(evaluated);
        }
        all.push_back(*evaluated);
    }
    return all;
}

Status check_batch_totals(
    const Methodology& methodology,
    const BatchHeader& header,
    std::span<const Record> records,
    std::span<const Evaluated> evaluated
) {
    const auto mismatch = [](std::string_view what) {
        return refuse_because(
            ErrorCode::batch_totals_mismatch,
            std::string(what),
            "{} does not match the records",
            what
        );
    };
    if (header.count != records.size()) {
        return mismatch("count");
    }
    if (header.version() != 1) {
        return {};
    }
    const auto& inputs = methodology.inputs;
    if (header.inputs.size() != inputs.size()) {
        return mismatch("inputs");
    }
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        Int128 sum = 0;
        for (const Record& record : records) {
            sum += record.inputs[i];
        }
        if (header.inputs[i].name != inputs[i].name || header.inputs[i].sum != sum) {
            return mismatch("inputs");
        }
    }
    Int128 reduction = 0;
    for (const Evaluated& each : evaluated) {
        reduction += each.required ? each.micrograms : 0;
    }
    if (header.reduction_ug != reduction) {
        return mismatch("reduction_ug");
    }
    return {};
}

bool still_counts(const StoredResult& result) {
    const auto outcome = static_cast<Outcome>(result.outcome);
    return (outcome == Outcome::counted || outcome == Outcome::cut) &&
           result.later == StoredResult::Later::nothing;
}

std::vector<AccountShare> shares_of(
    std::span<const Record> records, std::span<const StoredResult> results
) {
    // Sorts small keys instead of shares: the beginning of the account, and the record.
    std::vector<std::pair<std::uint64_t, std::uint32_t>> order;
    order.reserve(records.size());
    for (std::uint32_t i = 0; i < records.size(); ++i) {
        if (still_counts(results[i])) {
            order.emplace_back(read_u64(records[i].account.view()), i);
        }
    }
    radix_sort(order, [&](std::uint32_t a, std::uint32_t b) {
        return records[a].account < records[b].account;
    });
    std::vector<AccountShare> shares;
    shares.reserve(order.size());
    for (const auto& [beginning, i] : order) {
        if (shares.empty() || shares.back().account != records[i].account) {
            shares.push_back({.account = records[i].account});
        }
        shares.back().micrograms += results[i].micrograms;
    }
    return shares;
}

}  // namespace tanji::ledger
